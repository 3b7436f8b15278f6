package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file has the sizes of the log directories, and keeps them through a change. The setting disk may be a broker's total or one volume,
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
		in.Settings = s.Input.withOneDirCount(before)
	})
	offer := s.Input.service()
	joinsDirs := offer != nil && !offer.Fills && !changed.Input.Settings.Has("volumes") // a managed broker has one disk
	if s.Input.dirs.givesSize || joinsDirs || s.Input.addsFileWithSizes(before) {
		return changed
	}
	old := before.Description()
	was := cluster.BrokersOf(old)
	if cluster.NamesDirs(old) {
		changed.Input.dirs.kept = old.Brokers
	}
	now := changed.Description()
	is := cluster.BrokersOf(now)
	repeatsTotal := changed.Input.dirs.kept == nil && !cluster.HasTypedSizes(now) && is.FewestDirs() > was.FewestDirs() && is.SmallestDir() == was.SmallestDir()
	if cluster.AssumesNewDisk(now) || repeatsTotal {
		changed.Input.dirs.newDisk = was.SmallestDir()
	}
	return changed
}

// withOneDirCount returns the settings without today's log.dirs or volumes, if the change has another count under the other key.
func (in *Input) withOneDirCount(before *Scenario) conf.Edits {
	all := in.Settings
	count := func(key string) int { return planfile.Document{Cluster: link.PairsOf(all.Only(key))}.DisksPerBroker() }
	unchanged := without(all.Only("log.dirs", "volumes"), func(p conf.Edit) bool { return !slices.Contains(before.Input.Settings, p) })
	if all.Get("log.dirs") == "" || all.Get("volumes") == "" || len(unchanged) != 1 || count("log.dirs") == count("volumes") {
		return all
	}
	return all.Without(unchanged[0].Key)
}

// addsFileWithSizes reports whether a file of the change has disk sizes, as a manifest does.
func (in *Input) addsFileWithSizes(before *Scenario) bool {
	if len(in.Files) <= len(before.Input.Files) {
		return false
	}
	added := Load(Request{Files: in.Files[len(before.Input.Files):], Read: in.Read})
	return cluster.BrokersOf(added.Description()).SmallestDir() > 0
}

// AssumedDisk returns the size that [Scenario.KeepingDisks] has assumed for an added log directory, or 0.
func (c *Change) AssumedDisk() units.Bytes { return c.dirs.newDisk }

// EmptiedDirs returns the log directories with listed replicas that a change removes.
func (s *Scenario) EmptiedDirs() []string {
	if !s.Input.dirs.isChange {
		return nil
	}
	return cluster.EmptiedDirs(s.Description())
}

// KeepsDisks reports whether [Scenario.KeepingDisks] has taken the sizes from the baseline.
func (c *Change) KeepsDisks() bool { return c.dirs.kept != nil }

// WithoutAddedDir returns some brokers with the log directories that the setting disk describes. With placement=balanced, they also have that
// of add_dir, which is a further disk. The scenario may be nil.
func (s *Scenario) WithoutAddedDir(c usage.Cluster) usage.Cluster {
	if s == nil || s.Input.AddDir == "" {
		return c
	}
	return withoutDir(c, s.Input.AddDir)
}

// withoutDir returns some brokers without the log directory of a value of add_dir.
func withoutDir(c usage.Cluster, addDir string) usage.Cluster {
	path := cluster.AddedPath(addDir)
	c.Brokers = slices.Clone(c.Brokers)
	for i, b := range c.Brokers {
		if last := len(b.Dirs) - 1; last > 0 && b.Dirs[last].Path == path {
			c.Brokers[i].Dirs = b.Dirs[:last:last]
		}
	}
	return c
}

// AddsDiskLikeOthers reports whether add_dir has no size, so that its disk follows the setting disk.
func (in *Input) AddsDiskLikeOthers() bool {
	return in.AddDir != "" && !strings.Contains(in.AddDir, ":")
}

// resizeDirs applies such settings to a cluster.
func resizeDirs(d *cluster.Description, settings conf.Edits) (problems []*cluster.Problem) {
	sizes := map[string]*units.Bytes{} // by BROKER:PATH
	for i, b := range d.Brokers {
		d.Brokers[i].Dirs = slices.Clone(b.Dirs)
		for k, dir := range b.Dirs {
			sizes[fmt.Sprintf("%d:%s", b.ID, dir.Path)] = &d.Brokers[i].Dirs[k].Size //text:no
		}
	}
	for _, p := range settings {
		problem := &units.FieldError{Key: p.Target(), Value: p.Value}
		switch size, err := units.ParseBytes(p.Value); {
		case sizes[p.Topic] == nil:
			problem.Problem = "no such log directory; name it as BROKER:PATH"
		case err != nil || size < units.MiB:
			problem.Problem = "is not the size of a disk; specify one with a unit, such as 2TiB"
		default:
			*sizes[p.Topic] = size
			continue
		}
		problems = append(problems, &cluster.Problem{Text: problem.Error(), Setting: p.Target()})
	}
	return problems
}
