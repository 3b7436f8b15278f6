package sim

import "sort"

// Life is the state of one segment at an instant.
type Life struct {
	Base    Offset
	Bytes   Bytes  // size of its batches
	First   Millis // when its first batch was appended; [Never] while it is empty
	Newest  Millis // its largest timestamp, or else its file's modification time, relative to the start of the scenario
	Active  bool
	Deleted bool
	Gone    Millis // when its files were renamed, if it is deleted
	Due     Millis // when its files are to be removed, if it is deleted

	Dirty    bool // a log cleaner runs, and has not covered all of the segment yet
	Replaced bool // it is deleted because a cleaning replaced it
}

// Lives returns the segments that have files on disk, oldest first. Those that wait for removal
// come before those of the log.
func (s *Simulation) Lives() []Life {
	all, _, _ := s.LivesBut(s.log.segments.len())
	return all
}

// LivesBut is like [Simulation.Lives], but after the first most segments of the log it omits a run
// of equal ones. left is the number omitted, and gap their position.
func (s *Simulation) LivesBut(most int) (all []Life, gap, left int) {
	l := s.log
	n := l.segments.len()
	all = make([]Life, 0, l.deleted.len()+min(n, most+l.segments.written()))
	deleted, _ := l.listedDeleted()
	for _, d := range deleted {
		all = append(all, Life{Base: d.base, Bytes: d.size, First: d.firstAt, Deleted: true, Gone: d.made, Due: d.due, Replaced: d.replaced})
	}
	for i := 0; i < n; i++ {
		// alike counts the equal segments from an index on. Those that follow an equal one are omitted, so one of them stays listed.
		if i >= most && i > 0 && l.segments.alike(i-1) > 1 {
			gap, left = len(all), l.segments.alike(i)
			i += left
		}
		all = append(all, l.life(i))
	}
	return all, gap, left
}

// LifeOf returns the live segment with a base offset. ok is false if there is none.
func (s *Simulation) LifeOf(base Offset) (life Life, ok bool) {
	l := s.log
	i := sort.Search(l.segments.len(), func(i int) bool { return l.segments.get(i).base >= base })
	if i == l.segments.len() || l.segments.get(i).base != base {
		return Life{}, false
	}
	return l.life(i), true
}

// life returns the state of segment i.
func (l *log) life(i int) Life {
	g := l.segments.get(i)
	life := Life{Base: g.base, Bytes: g.size, First: g.firstAt, Newest: g.mtime, Active: i == l.segments.len()-1}
	if g.maxTs >= 0 { // the segment has timestamps, which are wall clock times
		life.Newest = g.maxTs - l.epoch
	}
	if l.cleaner != nil {
		life.Dirty = life.Active || l.segments.get(i+1).base > l.cleaner.checkpoint // the last cleaning ended at the checkpoint
	}
	if g.empty() {
		life.First = Never
	}
	return life
}
