package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the size of each disk through a change of the log directories. The setting disk may be a broker's total or one volume,
// so its text would mean other disks afterwards.

// changedDirs is what a change says about the log directories.
type changedDirs struct {
	// from is the scenario whose log directories may have changed. It is nil once [Scenario.KeepingDisks] has set the last three fields.
	from      *Scenario
	givesSize bool

	isChange bool                   // see [cluster.Edits.ChangesDirs]
	kept     []placement.BrokerSpec // see [cluster.Edits.Disks]
	newDisk  units.Bytes            // see [Change.AssumedDisk]
}

// noteChangedDirs records what the files and the settings of a change do to the disks of its baseline.
func (r *reader) noteChangedDirs(files []cluster.File, settings conf.Edits) {
	if len(files) > 0 || settings.Has("log.dirs", "volumes") {
		r.in.dirs = changedDirs{from: r.baseline}
	}
	if settings.Has("disk") {
		r.in.dirs = changedDirs{from: r.in.dirs.from, isChange: r.in.dirs.isChange, givesSize: true}
	}
}

// notePlannedDirs is [reader.noteChangedDirs] for a plan, whose disk is the size of each log directory on both sides.
func (in *Input) notePlannedDirs(baseline *Scenario) {
	old, now := baseline.Input.Document.Cluster, in.Document.Cluster
	if in.dirs.from != nil || slices.Equal(old.Only("log.dirs", "volumes"), now.Only("log.dirs", "volumes")) {
		return
	}
	disk := now.Get("disk")
	isTodays := disk == old.Get("disk") || disk == in.plan.before.Cluster.Get("disk") // the latter is as typed, such as 3x1TB
	in.dirs.from = baseline
	in.dirs.givesSize = in.dirs.givesSize || !isTodays || planfile.DiskSizes(disk) != nil || in.arguments.Has("disk")
}

// KeepingDisks returns the scenario as a change of running brokers: each disk keeps its size, unless the change gives one.
func (s *Scenario) KeepingDisks() *Scenario {
	if s.Input.dirs.from == nil {
		return s
	}
	before := s.Input.dirs.from.KeepingDisks()
	changed := s.Edited(func(in *Input) {
		in.dirs.from, in.dirs.isChange = nil, true
		in.Settings = s.withOneDirCount(before)
	})
	offer := s.Input.service()
	joinsDirs := offer != nil && !offer.Fills && !changed.Input.Settings.Has("volumes") // a managed broker has one disk
	if s.Input.dirs.givesSize || joinsDirs || s.addsFileWithSizes(before) {
		return changed
	}
	old := before.mergeAll(false).Description
	was := cluster.BrokersOf(old)
	if cluster.NamesDirs(old) {
		changed.Input.dirs.kept = old.Brokers
	}
	now := changed.mergeAll(false).Description
	is := cluster.BrokersOf(now)
	repeatsTotal := changed.Input.dirs.kept == nil && !cluster.HasTypedSizes(now) && is.FewestDirs() > was.FewestDirs() && is.SmallestDir() == was.SmallestDir()
	if cluster.AssumesNewDisk(now) || repeatsTotal {
		changed.Input.dirs.newDisk = was.SmallestDir()
	}
	return changed
}

// withOneDirCount returns the settings without today's log.dirs or volumes, if the change has another count under the other key.
func (s *Scenario) withOneDirCount(before *Scenario) conf.Edits {
	all := s.Input.Settings
	count := func(key string) int { return planfile.Document{Cluster: link.PairsOf(all.Only(key))}.DisksPerBroker() }
	unchanged := without(all.Only("log.dirs", "volumes"), func(p conf.Edit) bool { return !slices.Contains(before.Input.Settings, p) })
	if all.Get("log.dirs") == "" || all.Get("volumes") == "" || len(unchanged) != 1 || count("log.dirs") == count("volumes") {
		return all
	}
	return all.Without(unchanged[0].Key)
}

// addsFileWithSizes reports whether a file of the change has disk sizes, as a manifest does.
func (s *Scenario) addsFileWithSizes(before *Scenario) bool {
	if len(s.Input.Files) <= len(before.Input.Files) {
		return false
	}
	added := Load(Request{Files: s.Input.Files[len(before.Input.Files):], Read: s.Input.Read})
	return cluster.BrokersOf(added.mergeAll(false).Description).SmallestDir() > 0
}

// AssumedDisk returns the size that [Scenario.KeepingDisks] has assumed for an added log directory, or 0.
func (c *Change) AssumedDisk() units.Bytes { return c.dirs.newDisk }

// EmptiedDirs returns the log directories with listed replicas that a change removes.
func (s *Scenario) EmptiedDirs() []string {
	if !s.Input.dirs.isChange {
		return nil
	}
	return cluster.EmptiedDirs(s.mergeAll(false).Description)
}

// KeepsDisks reports whether [Scenario.KeepingDisks] has taken the sizes from the baseline.
func (c *Change) KeepsDisks() bool { return c.dirs.kept != nil }
