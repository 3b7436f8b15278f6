package diff

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// Dir is the peak of a log directory.
type Dir struct {
	Broker     int32
	Path       string
	Peak, Size units.Bytes

	sizeAtPeak units.Bytes   // 0 without autoscaling. With it, Size is the maximum.
	lost       usage.Failure // that the peak is after
}

// share returns the usage in a unit that is fine enough to show any increase of a few kilobytes.
func (d Dir) share() int64 { return intmath.MulDivUp(int64(d.Peak), 1<<32, int64(max(d.Size, 1))) }

// Disk is the effect of a change on the brokers.
type Disk struct {
	// Before and After are the log directory that decides the result. If the replicas have no known location, they are the
	// fullest one of each side.
	Before, After Dir
	Located       bool // Before and After are the same log directory
	Fullest       Dir  // after the change
	Limit         goal.Limit
	Exceeded      bool
	// Filling names the topics that the change makes grow without end, at a known throughput.
	Filling []string

	tally
	severalDirs bool
	lags        bool // the change outruns autoscaling
	// Of a change that adds brokers or volumes, stayEmpty reports that existing replicas stay off them, and reassigned that
	// the figures are those after a reassignment.
	stayEmpty, reassigned bool
	survives              usage.Failure
}

// tally is what a change does to all topics together.
type tally struct {
	uncounted     []*state    // have no figure and no measured size
	atCurrentSize int         // topics that have no figure, and count with their measured size
	grows         bool        // some topic needs more space, or its replicas move
	increase      units.Bytes // of all topics that are counted
	unproven      units.Bytes // the saving in increase that is the space of disk.used, which may not follow the change
}

func (d *Disk) above(dir Dir) bool {
	return dir.Peak > d.Limit.Of(dir.Size)
}

// addDisk places both sides on their brokers, if a disk size is known.
func (r *Result) addDisk(before, after *side, sizes *usage.Workload, progress func(done, all int) bool) error {
	old, now := r.brokersOf(before, after)
	l := layout{Workload: sizes, flat: map[units.Bytes]int{}}
	oldTopics, newTopics := l.topics(before, after)
	if r.hasUsedSpace { // it includes the topics that stay as they are
		l.uncounted = slices.DeleteFunc(l.uncounted, func(s *state) bool { return s.was != nil && !s.isMoved() && changedSettings(s.was, s) == nil })
	}
	r.brokers, r.uncounted = now, l.uncounted
	if now.Disk() == 0 {
		if after.Usage.Share > 0 {
			r.Warnings = append(r.Warnings, "max.disk.usage is not checked, because no disk size is known; set brokers and disk")
		}
		return nil
	}
	d := &Disk{Limit: after.UsageLimit(), survives: after.OfDisks().Survive, Filling: r.fillingTopics()}
	located := slices.ContainsFunc(oldTopics, func(t usage.Topic) bool { return t.Assignment != nil })
	existing := existingPart(old, now, located, r.change.Rebalances)
	d.reassigned = now.Balanced && now.DirCount() > old.DirCount() || r.change.Rebalances && len(now.Brokers) > len(old.Brokers)
	now.Balanced = now.Balanced || d.reassigned && located // the operator moves the replicas whose place is known too
	if after.relocates {
		forgetPlaces(newTopics)
	}
	kept := keepReplicas(newTopics, before, now)
	if len(existing.Brokers) > 0 && existing.DirCount() < now.DirCount() && !now.Balanced {
		var err error
		newTopics, d.stayEmpty, err = l.stay(existing, newTopics, r.existingPartitions(before), progress)
		if err != nil {
			return err
		}
		r.facts.Places = map[string]usage.Topic{}
		for _, t := range slices.Backward(newTopics) { // the added partitions of a topic follow its existing ones
			r.facts.Places[t.Name] = t
		}
	}
	r.facts.Balanced = d.reassigned
	r.oneReplicaAssumed = cluster.AssumesOneReplica(after.Description)

	settled := layout{Workload: l.Settled()}
	oldPlaced := settled.evaluate(old, oldTopics, progress)
	today, err := r.baseline.StartOn(oldPlaced.Workload, old, d.survives, oldPlaced.Alive)
	if err != nil {
		return placementError(err)
	}
	if today.IsFull() { // the cluster cannot have reached such a steady state
		l.Workload = settled.Workload
	}
	placements := []*usage.Evaluation{l.evaluate(now, newTopics, progress)}
	if kept != nil && !now.Balanced {
		placements = append(placements, l.evaluate(now, kept, progress))
	}
	newDirs, err := r.takeFullest(placements, today, after)
	if err != nil {
		return err
	}
	oldDirs, err := peaks(oldPlaced, d.survives)
	if err != nil {
		return err
	}

	d.tally = l.tally
	d.grows = d.grows || r.transition.IsJudged && r.transition.Overshoots()
	d.selectDirs(oldDirs, newDirs, now, located)
	d.Exceeded = r.exceedsLimit(d, old, now)
	r.Disk = d
	r.Assumed = cluster.MergeAssumptions(r.Assumed, cluster.Assumed(after.Description))
	if r.delta != nil && !today.IsFull() {
		r.Assumed = cluster.MergeAssumptions(r.Assumed, r.delta.Assumed)
	}
	return nil
}

// fillingTopics returns the topics that the change makes grow without end, at a known throughput.
func (r *Result) fillingTopics() (names []string) {
	for _, t := range r.filter(func(t *Topic) bool { return t.After.Basis == Unbounded && t.after.grows }) {
		if (t.before == nil || t.Before.Basis != Unbounded) && !t.after.log.Compact {
			names = append(names, t.Name)
		}
	}
	return names
}

// forgetPlaces leaves the placement of all replicas to the controller.
func forgetPlaces(topics []usage.Topic) {
	for i := range topics {
		topics[i].Assignment, topics[i].Dirs = nil, nil
	}
}

// takeFullest continues each possible placement from today's usage, and keeps the one with the fullest log directory. It
// returns the log directories of that placement.
func (r *Result) takeFullest(placements []*usage.Evaluation, today usage.Start, after *side) (worst []Dir, err error) {
	for _, placement := range placements {
		placed, transition, err := placement.Transition(today, after.OfDisks())
		if err != nil {
			return nil, placementError(err)
		}
		dirs, err := peaks(placed, after.OfDisks().Survive)
		if err != nil {
			return nil, err
		}
		if worst == nil || fullest(dirs).share() > fullest(worst).share() {
			r.placed, r.transition, worst = placed, transition, dirs
		}
	}
	return worst, nil
}

// selectDirs selects the log directories that decide the result. located reports that today's replicas have a known place.
func (d *Disk) selectDirs(before, after []Dir, now usage.Cluster, located bool) {
	d.severalDirs = len(after) > len(now.Brokers) || now.FewestDirs() > 1
	d.Located = !now.Balanced && d.survives == usage.NoFailure && located
	d.Fullest = fullest(after)
	if d.Located {
		d.compareEach(before, after)
	} else {
		d.Before, d.After = fullest(before), d.Fullest
	}
}

// exceedsLimit reports whether the change is what takes a log directory above the usage limit, or further above it.
func (r *Result) exceedsLimit(d *Disk, old, now usage.Cluster) bool {
	rises := d.After.share() > d.Before.share()
	switch {
	case d.Filling != nil:
		return true
	case !d.above(d.After):
		return false
	case reflect.DeepEqual(old.Brokers, now.Brokers): // random placements differ between the sides, and that alone must not decide
		return rises && d.grows || !d.Located && d.increase > 0
	case d.stayEmpty && !d.grows && !r.losesStorage():
		return false
	}
	return rises
}

// existingPartitions returns the number of partitions of each old topic that is not replaced.
func (r *Result) existingPartitions(before *side) map[string]int {
	counts := map[string]int{}
	for _, t := range before.topics {
		counts[t.Name] = t.Partitions
	}
	for _, d := range r.Departures {
		if d.Outcome.Destroys() {
			delete(counts, d.Topic)
		}
	}
	return counts
}

// brokersOf returns the brokers of both sides. A side that does not define them has those of the other.
func (r *Result) brokersOf(before, after *side) (old, now usage.Cluster) {
	old = cluster.BrokersOf(before.Description)
	now = cluster.BrokersOf(after.Description)
	isOutside := func(t *state) bool { return !isWithin(t.Assignment, now) }
	// A listing may show some brokers only through topics whose partition count changes.
	if len(before.Description.Brokers) > 0 && !after.relocates && slices.ContainsFunc(before.topics, isOutside) {
		disk := now.Disk()
		now.Brokers = old.Resized(max(len(old.Brokers), len(now.Brokers))).Brokers
		if disk != old.Disk() {
			now = now.WithDisk(disk)
		}
	}
	old, now = r.change.SharingBrokers(old, now)
	return old, now
}

func fullest(dirs []Dir) Dir {
	return slices.MaxFunc(dirs, func(a, b Dir) int { return cmp.Compare(a.share(), b.share()) })
}

// compareEach selects the fullest log directory that rises, or else the fullest that changes, or else the fullest.
func (d *Disk) compareEach(before, after []Dir) {
	type id struct {
		broker int32
		path   string
	}
	old := map[id]Dir{}
	for _, dir := range before {
		old[id{dir.Broker, dir.Path}] = dir
	}
	rank := func(dir Dir) int {
		return [...]int{1, 0, 2}[1+cmp.Compare(dir.share(), old[id{dir.Broker, dir.Path}].share())]
	}
	d.After = slices.MaxFunc(after, func(a, b Dir) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a.share(), b.share())) })
	d.Before = cmp.Or(old[id{d.After.Broker, d.After.Path}], Dir{Broker: d.After.Broker, Path: d.After.Path, Size: d.After.Size})
}

// layout turns the topics of both sides into those of package usage.
type layout struct {
	*usage.Workload                     // has the profiles
	flat            map[units.Bytes]int // the profile of each constant size
	tally
}

// topics returns the topics of both sides. Their order decides a random placement, so a topic that moves to another file
// has its new position on both sides.
func (l *layout) topics(before, after *side) (old, now []usage.Topic) {
	var kept [][]usage.Topic
	for _, s := range after.topics {
		was := s.was
		profiles, counted := l.profilesOf(s, was, true)
		if !counted {
			l.uncounted = append(l.uncounted, s)
		} else if s.measured != nil && !s.figure().addsUp() {
			l.atCurrentSize++
		}
		now = append(now, place(s, was, profiles)...)
		growth := sizeOf(l.Workload, profiles, s.Replication)
		if was != nil {
			profiles, _ = l.profilesOf(was, s, false)
			kept = append(kept, place(was, nil, profiles))
			growth -= sizeOf(l.Workload, profiles, was.Replication)
			l.grows = l.grows || moves(was, s)
		}
		l.grows = l.grows || growth > 0
		l.increase += growth
		if cluster.IsDiskUsage(&s.Topic) {
			l.unproven = max(-growth, 0)
		}
	}
	for _, was := range before.topics {
		if after.byName[was.Name] == nil {
			profiles, _ := l.profilesOf(was, nil, false)
			old = append(old, place(was, nil, profiles)...)
			l.increase -= sizeOf(l.Workload, profiles, was.Replication)
		} else {
			old = append(old, kept[0]...)
			kept = kept[1:]
		}
	}
	return old, now
}

// moves reports whether both sides assign a partition, and it gets another broker.
func moves(before, after *state) bool {
	for n, ids := range after.Assignment[:min(len(before.Assignment), len(after.Assignment))] {
		if old := before.Assignment[n]; len(old) > 0 && slices.ContainsFunc(ids, func(id int32) bool { return !slices.Contains(old, id) }) {
			return true
		}
	}
	return false
}

// profilesOf returns the profile of each partition. other is the topic on the other side, or nil. counted is false if
// nothing is known about the size.
//
// A topic without a figure counts with its measured size. It also counts with its figure on the other side, unless it may be
// smaller: to remove a limit frees no space, and to add one needs none, unless it replaces compaction. A topic within disk.used adds
// nothing to that. If it has a size limit, the cluster bounds what it can gain.
func (l *layout) profilesOf(s, other *state, isAfter bool) (profiles []int, counted bool) {
	if s.profiles != nil {
		return s.profiles, true
	}
	overhead := usage.OverheadOf(s.input.Given)
	each := overhead.On(s.sizeLimit)
	if s.isUnsized {
		each = 0
	} else if !s.hasSizeLimit && other != nil && other.figure().addsUp() {
		keptAsLong := !s.hasTimeLimit || other.hasTimeLimit && other.atOneMBPerSecond() <= s.atOneMBPerSecond()
		if isAfter || keptAsLong && (!s.log.Compact || other.log.Compact) {
			each = other.figure().Bytes / units.Bytes(other.Replication*s.Partitions)
			if other.profiles == nil { // a simulated peak already has it
				each = overhead.On(each)
			}
		}
	}
	profiles = make([]int, s.Partitions)
	for i := range profiles {
		size := each
		if i < len(s.measured) && !s.hasSizeLimit {
			size = max(size, overhead.On(s.measured[i]))
		}
		if _, known := l.flat[size]; !known {
			l.flat[size] = len(l.Profiles)
			l.Profiles = append(l.Profiles, usage.Profile{Peak: size})
		}
		profiles[i] = l.flat[size]
	}
	return profiles, each > 0 || s.measured != nil || s.hasSizeLimit
}

// place returns a topic's partitions that keep their brokers, followed by those that the controller places. before is the
// topic before the change, or nil.
func place(s, before *state, profiles []int) (topics []usage.Topic) {
	brokers, dirs := assigned(s)
	if before != nil && s.Partitions >= before.Partitions {
		if oldBrokers, oldDirs := assigned(before); len(oldBrokers) > len(brokers) {
			brokers, dirs = oldBrokers, oldDirs
		}
	}
	if before != nil && s.Replication != before.Replication {
		if slices.ContainsFunc(brokers, func(ids []int32) bool { return len(ids) < s.Replication }) {
			brokers = nil
		}
		brokers = firstOfEach(brokers, s.Replication)
		dirs = firstOfEach(dirs, s.Replication)
	}
	n := len(brokers)
	if n > 0 {
		most := len(slices.MaxFunc(brokers, func(a, b []int32) int { return len(a) - len(b) }))
		topics = append(topics, usage.Topic{Name: s.Name, Replication: most, Profiles: profiles[:n], Assignment: brokers, Dirs: dirs})
	}
	if n < len(profiles) {
		drawn := usage.Topic{Name: s.Name, Replication: s.Replication, Profiles: profiles[n:]}
		if n == 0 && before != nil && s.Replication == before.Replication {
			drawn.Initial = before.Partitions
		}
		topics = append(topics, drawn)
	}
	return topics
}

// assigned returns the brokers and log directories of the partitions up to the last one that has any.
func assigned(s *state) (brokers [][]int32, dirs [][]string) {
	n := len(s.Assignment)
	for n > 0 && len(s.Assignment[n-1]) == 0 {
		n--
	}
	if s.Dirs != nil {
		dirs = s.Dirs[:n]
	}
	return s.Assignment[:n], dirs
}

func firstOfEach[T any](lists [][]T, n int) (shortened [][]T) {
	for _, list := range lists {
		shortened = append(shortened, list[:min(n, len(list))])
	}
	return shortened
}

func (l *layout) evaluate(c usage.Cluster, topics []usage.Topic, progress func(done, all int) bool) *usage.Evaluation {
	e := usage.Evaluate(&usage.Workload{Axis: l.Axis, Topics: topics, Profiles: l.Profiles}, usage.NewPlacement(c, topics))
	e.Alive = func() bool { return progress == nil || progress(0, 1) }
	return e
}

// peaks returns the log directories of known size, each in its worst placement. The one that is fullest after a failure has
// that peak.
func peaks(e *usage.Evaluation, survive usage.Failure) ([]Dir, error) {
	var worst usage.Case
	peaks, err := e.Peaks()
	if err == nil && survive != usage.NoFailure {
		worst, err = e.Worst(usage.LogDir, survive)
	}
	if err != nil {
		return nil, placementError(err)
	}
	var dirs []Dir
	for i, dir := range e.Placement.Dirs {
		id := e.Placement.Brokers[dir.Broker].ID
		one := Dir{Broker: id, Path: dir.Path, Peak: peaks[i], Size: dir.Size}
		if id == worst.Broker && dir.Path == worst.Path {
			one.Peak, one.lost = max(one.Peak, worst.Peak), worst.Failure
		}
		if dir.Size > 0 {
			dirs = append(dirs, one)
		}
	}
	return dirs, nil
}

func placementError(err error) error {
	if err == usage.ErrStopped {
		return err
	}
	return cluster.InputError("brokers", "the replicas cannot be placed: %v", err)
}
