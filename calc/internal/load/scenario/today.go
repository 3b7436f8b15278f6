package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Today is what the input says about the running cluster: how full its disks are, how fast they grow, and what its topics have. All
// changes and fixes of a cluster have the same account of its used space.
type Today struct {
	measurements
	topic  func(name string) TopicToday
	addDir string                              // the value of [cluster.AddDirKey] before any change
	merged func(oneTopic bool) *cluster.Merged // the cluster before any change
}

// measurements are the part of [Today] that needs no merge, so a merge may read them.
type measurements struct {
	used       *diskUsage
	growth     usage.DailyGrowth // see [Goals.Growth]
	isSteady   bool              // see [Goals.SteadyToday]
	files      *inventory.Inventory
	settings   conf.Edits
	isCompared bool
}

// Today returns that of the scenario, which may be nil.
func (s *Scenario) Today() Today {
	if s == nil {
		return Today{used: new(diskUsage)}
	}
	before := s.unchanged()
	return Today{measurements: s.Input.measurements(s.Goals), topic: s.topicToday, addDir: before.Input.AddDir, merged: before.mergeAll}
}

func (in *Input) measurements(goals Goals) measurements {
	return measurements{
		used: &in.used, growth: goals.Growth, isSteady: goals.SteadyToday, files: in.Inventory, settings: in.Settings, isCompared: in.IsCompared(),
	}
}

// Topic returns what the files show of a topic.
func (t Today) Topic(name string) TopicToday { return t.topic(name) }

// Brokers returns the number of brokers in the baseline of a comparison, or 0 without one.
func (t Today) Brokers() int {
	if !t.isCompared {
		return 0
	}
	return len(cluster.BrokersOf(t.merged(false).Description).Brokers)
}

// IsRunning reports whether the input has a measurement of a running cluster: a size, a used space or a growth.
func (t measurements) IsRunning() bool {
	return t.HasMeasuredSizes() || t.DiskUsed() != "" || t.growth > 0
}

// IsNew reports whether the input is a plan for a cluster that starts with empty disks.
func (t measurements) IsNew() bool { return !t.isCompared && !t.IsRunning() }

// HasMeasuredSizes reports whether a listing, a table or a setting has a measured size.
func (t measurements) HasMeasuredSizes() bool {
	inTable := func(topic inventory.Topic) bool {
		return slices.ContainsFunc(topic.Settings, func(v inventory.Setting) bool { return keyset.Measurement.Has(v.Key) })
	}
	return len(t.files.Sizes) > 0 || setsSize(t.settings) || slices.ContainsFunc(t.files.Topics, inTable)
}

// DiskUsed returns the value of [UsedKey] as it was typed, or "".
func (t measurements) DiskUsed() string { return t.used.Typed.Value }

// HasOtherData reports whether the topics of the input leave a part of that unexplained; see [cluster.IsDiskUsage].
func (t Today) HasOtherData() bool { return t.used.Topic != "" }

// UsedBytes returns what [UsedKey] says that the fullest disk holds today, or the whole instance if the service sells its storage that way.
// It is 0 without that setting, and for a share of disks that differ in size.
func (t Today) UsedBytes() units.Bytes {
	return cmp.Or(t.used.bytes, units.Bytes(intmath.MulDiv(int64(t.used.disk), t.used.share, figure.Whole)))
}

// UsedShare returns the value of [UsedKey] as a part of [figure.Whole], or 0.
func (t Today) UsedShare() int64 { return t.used.share }

// UsedText returns the value of [UsedKey] as it was read. A size is followed by its share, and a plain number by its size.
func (t Today) UsedText(units format.Units) string {
	u := t.used
	if u.levels != nil {
		return fmt.Sprintf("%s to %s", shareText(slices.Min(u.levels)), shareText(u.share))
	}
	if u.bytes > 0 && u.disk == 0 {
		return units.Size(u.bytes)
	}
	if u.bytes > 0 {
		return fmt.Sprintf("%s (%s)", format.OnDisk(units, u.bytes, u.disk), format.Share(u.bytes, u.disk))
	}
	if _, isPlain := plainNumber(u.Typed.Value); isPlain && u.disk > 0 {
		return fmt.Sprintf("%s (%s)", shareText(u.share), format.OnDisk(units, t.UsedBytes(), u.disk))
	}
	return shareText(u.share)
}

// UsedLevels returns the list in [UsedKey] if its disks differ, or nil.
func (t Today) UsedLevels() Levels {
	if t.used.Account.Sized == nil {
		return nil
	}
	return t.used.Account.Sized.Levels
}

// ExceedsReservation reports that the service acts on reservations, and that today's topics reserve less than [UsedKey] says is in use.
func (t Today) ExceedsReservation() bool { return t.used.exceedsReservation }

// StartingSizeGaps returns the gap of a percentage in [UsedKey] that was taken to be of the starting size. On disks that have grown, it
// stands for more data, which is closer to their maximum.
func (t Today) StartingSizeGaps() []gap.Gap {
	if !t.used.isOfStartingSize {
		return nil
	}
	size := format.Disk(format.Binary, t.used.disk)
	return []gap.Gap{{
		Missing: "the size of today's disks", Next: gap.Set("", "disk=SIZE"), About: gap.Usage | gap.Capacity, Small: true, OfToday: true,
		If:   fmt.Sprintf("if the disks still have %s", size),
		Says: fmt.Sprintf("This assumes that the disks still have their starting size of %s. If they have grown, set disk.", size),
	}}
}

// StartsSteady reports whether the cluster is running, because it grows, and only its simulated steady state can stand for today's usage.
func (t Today) StartsSteady(d *cluster.Description) bool {
	return t.growth > 0 && t.DiskUsed() == "" && cluster.LacksSizes(d)
}

// MayBeFillingUp reports whether such a cluster may not have reached that state: a disk grows by at least half of its writes.
func (t Today) MayBeFillingUp(svc *Service, d *cluster.Description) bool {
	if !t.StartsSteady(d) {
		return false
	}
	writes, disks := cluster.DailyWrites(d)
	if svc.Limits.Scope == provider.InstanceStorage {
		disks = 1
	}
	return writes == 0 || !t.isSteady && intmath.Mul(int64(t.growth), 2*int64(disks)) >= int64(writes)
}

// CountedGrowth returns disk.growth, or 0 if the service has no disks to fill, or if nothing says how full they are today.
func (t Today) CountedGrowth(svc *Service, d *cluster.Description) usage.DailyGrowth {
	if t.growth == 0 || !svc.HasDisks() || t.MayBeFillingUp(svc, d) {
		return 0
	}
	return t.growth
}

// ObservedGrowth returns [Today.CountedGrowth] for a description. dirs are its log directories; those of a baseline take their place.
func (t Today) ObservedGrowth(svc *Service, d *cluster.Description, dirs int) cluster.ObservedGrowth {
	if delta := cluster.DeltaOf(d); delta != nil {
		dirs = delta.Start.Dirs
	}
	return cluster.ObservedGrowth{Daily: t.CountedGrowth(svc, d), Disks: t.grownDirs(dirs)}
}

// grownDirs returns on how many of today's log directories [GrowthKey] was observed. That of add_dir did not exist yet.
func (t Today) grownDirs(dirs int) int {
	if t.addDir == "" {
		return dirs
	}
	all := cluster.BrokersOf(t.merged(false).Description)
	return dirs * withoutDir(all, t.addDir).DirCount() / max(all.DirCount(), 1)
}
