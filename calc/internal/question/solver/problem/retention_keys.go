package problem

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// This file says which setting limits a topic on the brokers.

// RetentionKey returns the setting that limits how long a topic's data stays on a broker's disk. It
// is "" for a topic that is only compacted.
func RetentionKey(in core.Input) string {
	switch {
	case !in.Value(conf.CleanupPolicy).Deletes():
		return ""
	// A tiered topic stays on the broker for its local retention. If copying is disabled, Kafka applies retention.ms instead.
	case in.Value(conf.RemoteStorageEnable) && !in.Value(conf.RemoteLogCopyDisable):
		return "local.retention.ms"
	}
	return "retention.ms"
}

// SizeKey is [RetentionKey] for the size limit.
func SizeKey(in core.Input) string { return strings.Replace(RetentionKey(in), ".ms", ".bytes", 1) }

// SolvedKey returns the setting of a topic that gets the solved retention time or size limit.
func (p *Problem) SolvedKey(in core.Input) string {
	if p.target == SizeLimit {
		return SizeKey(in)
	}
	return RetentionKey(in)
}

// TimeOnDisk returns the value of [RetentionKey] for a topic that deletes, or Unlimited if that setting is no limit.
func TimeOnDisk(in core.Input) units.Millis {
	if RetentionKey(in) == "local.retention.ms" {
		return max(in.Value(conf.LocalRetentionMs), units.Unlimited) // -2 leaves the limit to retention.ms
	}
	return in.Value(conf.RetentionMs)
}

// SolvesFor reports whether a key is retention.ms or retention.bytes, and that limit is solved for.
func (p *Problem) SolvesFor(key string) bool {
	return p.target == Retention && key == "retention.ms" || p.target == SizeLimit && key == "retention.bytes"
}
