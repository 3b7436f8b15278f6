package logview

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Row is a partition at one moment. Positions in it are distances in bytes from the newest record.
type Row struct {
	At    units.Millis
	Usage sim.Usage
	// Remote and Metadata are empty unless the topic is tiered. Then Wait is usually about the oldest remote segment.
	Local, Remote, Metadata Lane
	Wait                    Wait

	log    *Log
	config sim.LogConfig
}

// Lane is a row of files, oldest first, with the retention limit that deletes them.
type Lane struct {
	Files []File
	Limit Limit
}

// File is a segment, or a stack of neighbours in the same state.
type File struct {
	State   State
	Base    units.Offset
	Count   int64       // segments in the stack; for metadata, the remote segments that it lists
	Bytes   units.Bytes // of its records
	Indexes units.Bytes // used bytes of its two index files; 0 if unknown
	Near    units.Bytes // position of its newest end

	oldest, newest units.Millis // its timestamps
}

// Far returns the position of the file's oldest end.
func (f *File) Far() units.Bytes { return f.Near + f.Bytes }

// State is the state of a file.
type State uint8

// The states.
const (
	Active  State = iota
	Closed        // and within retention
	Expired       // the next retention check deletes it
	Deleted       // its files wait for removal
	Cleaned
	Dirty
	Future // one of its records is from the future, so it keeps all later segments
	Uploaded
	AtRisk // it is in remote storage, but its metadata is deleted
	Orphaned
	Listed // a segment of __remote_log_metadata
	Lost   // the same, deleted
)

// Limit is a retention limit. The zero Limit is none.
type Limit struct {
	Key    string
	BySize bool
	Time   units.Millis
	Size   units.Bytes
	Line   units.Bytes // records beyond this position are past the limit

	among []File // the files whose timestamps place a time limit
}

// Bytes returns the size of the files in the given states, or of all files.
func (n *Lane) Bytes(states ...State) (sum units.Bytes) {
	for _, f := range n.only(states...) {
		sum += f.Bytes
	}
	return sum
}

// Count returns the number of segments in the given states, or of all segments.
func (n *Lane) Count(states ...State) (sum int64) {
	for _, f := range n.only(states...) {
		sum += f.Count
	}
	return sum
}

func (n *Lane) only(states ...State) []File {
	return slices.DeleteFunc(slices.Clone(n.Files), func(f File) bool { return len(states) > 0 && !slices.Contains(states, f.State) })
}

// Row returns the partition just after a time.
func (l *Log) Row(at units.Millis) *Row {
	at = max(l.source.Now, min(at, l.answer.Timeline.Until()))
	sim := l.seek(at).Clone() // the searches below seek too
	r := &Row{At: at, Usage: sim.Usage(), log: l, config: sim.Config()}
	r.addLocal(sim)
	if l.Tiered() {
		r.addRemote(sim)
	}
	r.Wait = r.wait(sim)
	r.Local.Limit = r.localLimit()
	return r
}

// shownAtEnds is the number of files that stay apart at each end of a run of files in one state. The others are stacked,
// so that a row has the same cost for any number of segments.
const shownAtEnds = 40

// addLocal lists the segments on the broker's disk.
func (r *Row) addLocal(sim *sim.Simulation) {
	kept := sim.CheckAt(r.At + 1)
	lives, gap, omitted := sim.LivesBut(shownAtEnds)
	for most := 4 * shownAtEnds; omitted > 0 && lives[gap-shownAtEnds/2].Base < kept; most *= 4 {
		lives, gap, omitted = sim.LivesBut(most)
	}
	var live, deleted units.Bytes
	for _, life := range lives {
		if life.Deleted {
			deleted += life.Bytes
		} else {
			live += life.Bytes
		}
	}
	var all stacker
	if rest := r.Usage.AwaitingLog - deleted; rest > 0 { // the simulation does not list unchanged segments that a cleaning replaced
		all.add(File{State: Deleted, Base: -1, Count: max(sim.DirectoryEnds(0, 0).DeletedLeft.Segments-int64(countDeleted(lives)), 1), Bytes: rest})
	}
	_, cleaning := sim.CleanerState()
	outlier, hasOutlier := sim.SegmentOf(r.log.dates.Outlier)
	hasOutlier = hasOutlier && r.log.dates.Outlier >= 0
	for i, life := range lives {
		if i == gap && omitted > 0 {
			all.addEqual(lives[i-1], life, omitted, r.Usage.Log-live, sim)
		}
		end := r.At
		if i+1 < len(lives) && (i+1 != gap || omitted == 0) {
			end = min(end, lives[i+1].First)
		}
		f := File{State: stateOf(life, kept, cleaning), Base: life.Base, Count: 1, Bytes: life.Bytes, oldest: oldestTimestamp(life, end), newest: life.Newest}
		if life.Base < r.log.dates.End {
			f.oldest = min(r.log.dates.At(life.Base), life.Newest)
		}
		if hasOutlier && life == outlier && f.State != Expired {
			f.State = Future
		}
		all.add(f)
	}
	r.Local.Files = all.placed(0)
	if r.log.source.Basis < present.Scanned { // a scan does not see batches
		r.addIndexes(sim)
	}
}

func countDeleted(lives []sim.Life) int {
	return max(slices.IndexFunc(lives, func(life sim.Life) bool { return !life.Deleted }), 0)
}

// stateOf returns the state of a segment. kept is the first offset that a retention check would keep.
func stateOf(life sim.Life, kept units.Offset, cleaning bool) State {
	switch {
	case life.Deleted:
		return Deleted
	case life.Base < kept:
		return Expired
	case life.Active:
		return Active
	case !cleaning:
		return Closed
	case life.Dirty:
		return Dirty
	}
	return Cleaned
}

// oldestTimestamp estimates the timestamp of a segment's first record. The segment was written until end at the latest.
func oldestTimestamp(life sim.Life, end units.Millis) units.Millis {
	if life.First == units.Never {
		return life.Newest
	}
	oldest := life.Newest - max(end-life.First, 0)
	if life.Newest >= life.First {
		return max(oldest, life.First)
	}
	return oldest
}

// addIndexes fills in the sizes of the index files.
func (r *Row) addIndexes(s *sim.Simulation) {
	const mostToAddUp = 5000 // the used part of the active indexes costs a visit to each segment
	directory := s.DirectoryEnds(shownAtEnds, shownAtEnds)
	for i := range r.Local.Files {
		f := &r.Local.Files[i]
		listed := directory.Segments
		if f.State == Deleted {
			listed = directory.Deleted
		}
		if i == len(r.Local.Files)-1 {
			if r.Usage.Segments <= mostToAddUp {
				parts := s.Parts()
				f.Indexes = sim.OffsetIndexEntry*units.Bytes(parts.ActiveIndex.Entries) + sim.TimeIndexEntry*units.Bytes(parts.ActiveTimes.Entries)
			}
		} else if at := slices.IndexFunc(listed, func(files sim.Files) bool { return files.Base == f.Base }); at >= 0 && f.Count == 1 {
			f.Indexes = max(listed[at].Index, 0) + max(listed[at].TimeIndex, 0)
		}
	}
}

// stacker collects files, and stacks the middle of each long run in one state.
type stacker struct {
	files []File
	run   int // files at the end that have the same state
}

func (s *stacker) add(f File) {
	if n := len(s.files); n == 0 || s.files[n-1].State != f.State {
		s.run = 0
	}
	s.files = append(s.files, f)
	s.run = s.run + 1
	if s.run > 2*shownAtEnds+1 {
		middle := len(s.files) - s.run + shownAtEnds
		s.files[middle].absorb(&s.files[middle+1])
		s.files = slices.Delete(s.files, middle+1, middle+2)
		s.run = s.run - 1
	}
}

// addEqual adds a run of equal segments that the simulation has omitted between two others. The last ones stay apart.
func (s *stacker) addEqual(before, after sim.Life, count int, bytes units.Bytes, sim *sim.Simulation) {
	const apart = 3
	state, each := s.files[len(s.files)-1].State, bytes/units.Bytes(count)
	var last []File // newest first
	for life := after; len(last) <= apart && len(last) < count; {
		life, _ = sim.SegmentOf(life.Base - 1)
		last = append(last, File{State: state, Base: life.Base, Count: 1, Bytes: each, newest: life.Newest})
	}
	stack := &last[len(last)-1]
	stack.Count = int64(count - len(last) + 1)
	stack.Bytes = each * units.Bytes(stack.Count)
	oldest := before.Newest
	for _, f := range slices.Backward(last) {
		f.oldest, oldest = oldest, f.newest
		s.add(f)
	}
}

// absorb adds the next newer file to a stack.
func (f *File) absorb(next *File) {
	f.Count = f.Count + next.Count
	f.Bytes = f.Bytes + next.Bytes
	f.Indexes = 0
	f.Near = next.Near
	f.newest = max(f.newest, next.newest)
}

// placed returns the files with their positions. The newest one ends at near.
func (s *stacker) placed(near units.Bytes) []File {
	for i := len(s.files) - 1; i >= 0; i-- {
		s.files[i].Near = near
		near += s.files[i].Bytes
	}
	return s.files
}

// localLimit returns the limit that deletes the oldest local segment.
func (r *Row) localLimit() Limit {
	if !r.config.Delete && !r.config.TieredCopy() {
		return Limit{}
	}
	time, size := r.config.LocalRetention()
	timeKey, sizeKey := r.config.LocalRetentionKeys()
	by, tally := r.Wait.DeletedBy, r.log.answer.Timeline.Counts().DeletionsBy
	sizeFirst := by == sim.BySize || by == sim.ByLocalSize
	if r.log.source.Undated {
		time = -1
	}
	byTime := r.timeLimit(timeKey, time, r.Local.only(Active, Closed, Expired, Cleaned, Dirty, Future))
	if r.Wait.Reason == Unpredicted || size >= 0 && r.Local.Count(Expired) > 1 { // the limit that cuts off more
		sizeFirst = size < byTime.Line
	} else if by == "" {
		sizeFirst = 2*(tally.Of(sim.BySize)+tally.Of(sim.ByLocalSize)) > r.log.answer.Timeline.Counts().Deletions
	}
	if size >= 0 && (time < 0 || sizeFirst) {
		return Limit{Key: sizeKey, BySize: true, Size: size, Line: size}
	}
	return byTime
}

// timeLimit places a time limit among files.
func (r *Row) timeLimit(key string, time units.Millis, files []File) Limit {
	if time < 0 {
		return Limit{}
	}
	return Limit{Key: key, Time: time, Line: r.positionOf(time, files), among: files}
}

// positionOf returns where the records of some age are. Within a file, and beyond the oldest one, it assumes a constant throughput.
func (r *Row) positionOf(age units.Millis, files []File) units.Bytes {
	cutoff := r.At - age
	oldest := r.At
	var far units.Bytes
	for _, f := range slices.Backward(files) {
		if f.State == Future {
			f.newest = oldest
		}
		switch {
		case f.newest <= cutoff:
			return f.Near
		case f.oldest < cutoff:
			return f.Near + max(1, units.Bytes(float64(f.Bytes)*float64(f.newest-cutoff)/float64(f.newest-f.oldest)))
		}
		oldest = f.oldest
		far = f.Far()
	}
	return far + r.log.written(intmath.Add(oldest-r.At, age))
}

// age returns that of the oldest record that is not deleted.
func (r *Row) age() units.Millis {
	if i := slices.IndexFunc(r.Local.Files, func(f File) bool { return f.State != Deleted && f.Bytes > 0 }); i >= 0 {
		return r.At - r.Local.Files[i].oldest
	}
	return 0
}

// written returns the bytes that are written within a time on average.
func (l *Log) written(time units.Millis) units.Bytes {
	const farOutside = 1 << 60
	daily := float64(l.source.Daily)
	if daily == 0 && l.dates.End > 0 { // as fast as the stored records
		daily = float64(l.peak()) * float64(units.Day) / float64(max(l.source.Now-l.dates.At(0), 1))
	}
	return units.Bytes(min(daily*float64(time)/float64(units.Day), farOutside))
}
