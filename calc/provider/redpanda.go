package provider

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

var (
	redpandaProps = Source{Title: "Redpanda: cluster properties", URL: "https://docs.redpanda.com/current/reference/properties/cluster-properties/", Edition: "v26.2.1, docs 3e7b662", Read: ReadOn, Confidence: PageRead}
	redpandaDisk  = Source{Title: "Redpanda: manage disk space", URL: "https://docs.redpanda.com/current/manage/cluster-maintenance/disk-utilization/", Edition: "docs 3e7b662", Read: ReadOn, Confidence: PageRead}
)

// The sources disagree on the default segment size: the disk page says 1 GiB and the property reference says 128 MiB.
// The value from the reference is used.
var redpanda = Service{
	ID:            "redpanda",
	Name:          "Redpanda",
	Defaults:      conf.Edits{conf.SegmentBytes.ToText("128MiB"), conf.SegmentMs.ToText("14d")},
	TopicDefaults: []TopicDefault{{Tiered, "local.retention.ms", "1d"}, {Compacting, "segment.bytes", "256MiB"}},
	Aliases: []core.Pair{
		{Key: "redpanda.remote.write", Value: "remote.storage.enable"},
		{Key: "retention.local.target.ms", Value: "local.retention.ms"}, {Key: "retention.local.target.bytes", Value: "local.retention.bytes"},
	},
	LocalTarget: true,
	Rules: []Rule{
		{ID: "segment.bytes", Says: "The minimum segment.bytes is 1 MiB. A smaller value is raised to the minimum.", Effect: Changed,
			Bound: &Bound{Key: "segment.bytes", Least: int64(units.MiB), Most: noMost}, Source: redpandaProps,
			Pass: "segment.bytes=1MiB", Break: "kafka.version=3.9 segment.bytes=100KiB"},
		{ID: "segment.ms", Says: "segment.ms is limited to between 10 minutes and one year.", Effect: Changed,
			Bound: &Bound{Key: "segment.ms", Least: int64(10 * units.Minute), Most: int64(365 * units.Day)}, Source: redpandaProps,
			Pass: "segment.ms=14d", Break: "segment.ms=1min"},
		{ID: "disk.use", Says: "Redpanda reserves 25 % of the disk, and logs may use 80 % of the rest (60 % of the disk). Above that, it trims tiered topics down to the active segment. It moves partitions at 80 % and alerts at 95 %. With less than 5 GiB free, all brokers reject writes.",
			Ladder: &Ladder{Whose: "broker", Rungs: []Rung{
				{Percent: 60, Effect: Noted, Trims: true, Action: "Redpanda trims the local data of tiered topics, down to the active segment", Beat: "Usage is checked every 30 s"},
				{Percent: 80, Effect: Advised, Action: "the balancer moves partitions to other brokers"},
				{Percent: 95, Effect: Advised, Action: "Redpanda alerts that the disk is nearly full"},
				{Free: 5 * units.GiB, Effect: Blocked, Action: "all brokers reject writes"},
			}}, Source: redpandaProps,
			Pass: "disk=1000GiB retention.bytes=100GiB partitions=3 replication.factor=3", Break: "disk=1000GiB retention.bytes=100GiB partitions=10 replication.factor=3"},
		{ID: "tiered.local", Says: "Local retention is only a target. With retention_local_strict=false (the default), Redpanda keeps more local data while the disk has room. It uploads the active segment every hour.", When: Tiered, Effect: Noted,
			Tier: &Tier{If: IfTiered}, Source: redpandaDisk,
			Pass: "retention.ms=7d", Break: "remote.storage.enable=true retention.ms=7d"},
	},
}

const redpandaMode = "redpanda.storage.mode"

// setRedpanda handles the Redpanda topic properties that are more than another name for one of Kafka's.
//
// Source: Redpanda's page on tiered storage. A storage mode other than unset overrides redpanda.remote.write.
func (t *Topic) setRedpanda(key, value string) (handled bool, err error) {
	switch key {
	case "redpanda.remote.read": // does not affect disk usage
		return true, nil
	case "redpanda.remote.write":
		return t.storageMode, nil // ignored after a storage mode; otherwise it is an alias of remote.storage.enable
	case redpandaMode:
		switch strings.ToLower(strings.TrimSpace(value)) {
		case "unset":
			return true, nil
		case "tiered", "cloud":
			t.storageMode = true
			t.Config.Put(conf.RemoteStorageEnable, true)
			return true, nil
		case "local":
			t.storageMode = true
			t.Config.Put(conf.RemoteStorageEnable, false)
			return true, nil
		}
		return true, &units.FieldError{Key: key, Value: value, Problem: "is not a storage mode", Hint: "use tiered, cloud, local or unset"}
	}
	return false, nil
}

// applyLocalTarget turns the settings of a tiered topic into the closest that Kafka accepts. See [Service.LocalTarget].
func (r *Request) applyLocalTarget(t *Topic, in *core.Input) {
	const sameAsTotal = -2 // Kafka rejects a local limit above the total
	exceedsTotal := func(key conf.ID) bool {
		total, _ := r.number(t, key)
		local, _ := r.number(t, conf.IDOf("local."+key.String()))
		return more(local, total)
	}
	if exceedsTotal(conf.RetentionMs) {
		in.Put(conf.LocalRetentionMs, sameAsTotal)
	}
	if exceedsTotal(conf.RetentionBytes) {
		in.Put(conf.LocalRetentionBytes, sameAsTotal)
	}
	// Kafka cannot tier a compacted topic, so the simulation keeps all of it on the disk.
	if compact, _ := r.policy(t); compact {
		in.Put(conf.RemoteStorageEnable, false)
	}
}
