// Package remedy is the one search for fixes. It proposes settings for a finding of package why, simulates them within a
// budget, and keeps those that remove the finding and cause nothing worse.
package remedy

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// Kind is what the search must know about a finding.
type Kind uint8

// The kinds.
const (
	Fault Kind = iota // of the topic's settings
	DiskFull
	DiskFullLater // after the simulated time
	DiskTight
	SizeLimits // of a topic without a throughput, against its disk
	ShortHorizon
)

// IsOfDisk reports whether the finding is a simulated disk that is too full.
func (k Kind) IsOfDisk() bool { return k == DiskFull || k == DiskFullLater || k == DiskTight }

// Problem is a finding.
type Problem struct {
	Row   int // in the table of findings, where the most severe comes first
	Kind  Kind
	Warn  bool
	Fault explain.Fault
}

// Trial is a topic that was simulated on its disks. In a cluster, the outcome is that of the topic's hottest partition.
type Trial struct {
	*outcome.Outcome
	Problems []Problem
	Worst    usage.Case // without a Size if there is no disk
	TooFull  bool       // a disk exceeds max.disk.usage, now or later
	// Largest has the logs at their largest. It is nil without disks, or if no disk holds the logs, because they keep growing.
	Largest *usage.Evaluation
	// GrowsAfter is the simulated time, if usage is still rising at its end. Otherwise it is 0.
	GrowsAfter units.Millis
}

// Hardware proposes fixes that change no topic, and verifies them itself.
type Hardware func(*usage.Evaluation) []brief.Fix

// Search finds fixes for one topic, alone or in a cluster.
type Search struct {
	*Trial            // the settings that were asked about
	Today  core.Input // those of the running topic, or the same
	Units  format.Units

	// Try simulates changed settings. s is the scenario of the outcome with them. It returns nil if that fails or is canceled.
	Try func(s core.Scenario, change conf.Edits) *Trial
	// Compare returns the verdict of a comparison on changed settings. It may be nil.
	Compare func(change conf.Edits) infer.LimitProbe
	// Refuses reports whether the service does not accept a change.
	Refuses        func(change conf.Edits) bool
	KeepsRetention bool  // the topic gets no advice on its retention
	Paused         bool  // retention does not run on one of its replicas, so it gets no lower limit
	Topics         int64 // that each trial simulates

	Hardware, LargerDisk Hardware
	Goals                usage.Goals
	Placed               *usage.Evaluation // nil without disks
	Own                  []int             // the topic's indexes in Placed
	Room                 units.Bytes       // that the hottest replica may use within max.disk.usage
	// InTime is the disk that a size limit must fit if autoscaling falls behind, and otherwise 0.
	InTime units.Bytes
}

// Room returns what the fullest log directory may store in normal operation, so that it is within max.disk.usage in the worst
// case. peak is what it stores today.
func Room(goals usage.Goals, worst usage.Case, peak units.Bytes) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(goals.Limit().Of(worst.Size)), int64(max(peak, 1)), int64(max(worst.Peak, 1))))
}

// Candidates proposes the approaches to a finding, the least harmful first.
type Candidates func(*Search) []Option

// Option is one approach to a finding. Unless it is the hardware, it yields at most one fix.
type Option struct {
	attempts   []conf.Edits // from the smallest change to the largest; a pair without a value is left out
	preferred  conf.Edits   // precedes the attempts, but only if it adds no finding and hardly raises the peak; may be nil
	hardware   bool
	bound      *bound      // for a topic without a throughput
	inOrder    bool        // the first attempt that passes is taken, even if a later one has fewer side effects
	lastResort bool        // tried only if no other Kafka setting helps
	needsSpace bool        // if an attempt fills the disk, it is retried with a larger disk
	loss       effect.Loss // that neither the settings nor the simulation show
	caveat     brief.Part
}

// Fix is a change that Kafka and the service accept, that removes its finding, and that causes no more severe one.
type Fix struct {
	Settings conf.Edits
	Change   effect.Effect
	After    *Trial // nil for the hardware and for a bound, which have an Effect
	Effect   brief.Part
	Added    []Problem    // less severe findings that it causes
	Caveat   brief.Part   // may be nil
	Until    units.Millis // the time for which its peak holds, if usage keeps rising; otherwise 0

	// Estimate is the same fix with a shorter retention time, in case this one leaves too little room. It may be nil.
	Estimate *Fix

	// Guaranteed is the size limit that fits even if every partition reaches it, or "" unless Settings has a larger one.
	Guaranteed string

	// These are as in [brief.Fix], and only the hardware has them.
	OfExisting string
	Peak       brief.Amount
	Remarks    []string
}

// WorstAfter returns the worst case with a fix of settings. It is empty for the hardware and for a bound.
func (f *Fix) WorstAfter() usage.Case {
	if f.After == nil {
		return usage.Case{}
	}
	return f.After.Worst
}

// OnlyHorizon reports whether the fix changes only the simulated time.
func (f *Fix) OnlyHorizon() bool {
	return len(f.Settings) == 1 && f.Settings[0].SetsUnnamed(conf.Horizon)
}

// ChangesKafka reports whether the fix has a Kafka config, as opposed to hardware or the simulation itself.
func (f *Fix) ChangesKafka() bool {
	return slices.ContainsFunc(f.Settings, func(p conf.Edit) bool {
		row, _, known := core.SettingOf(p.Key)
		return known && !row.Own
	})
}
