package sim

import (
	"cmp"
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// Simulation runs a [Plan]. It jumps from one instant at which something can happen to the next.
//
// Within one millisecond, the scheduled tasks run first and together: retention check, producer
// expiry, upload and removal of files. The log cleaner's pass follows, and then the plan's steps in
// their order. This is the order of the recorded traces; the threads of a real broker may differ by
// one check.
type Simulation struct {
	plan  Plan
	log   *log
	tasks tasks

	steps StepSource
	ahead Step // the next step that has not begun
	more  bool // ahead is valid
	runs  []appendRun
	err   error

	turn    Turn
	down    Millis  // the broker is down until this time
	stopped bool    // it is down now
	remote  *remote // nil if remote storage is not simulated
	dirGone Millis  // when the directory of the deleted topic is removed; Never until the topic is deleted
	buffer  []Event
	sorted  int // number of this step's events that are already sorted

	task, step Millis // cached result of Due
	known      bool
	passFirst  bool // the task that is due next is a round of the cleaner

	// skipsBySize skips idle retention checks also under a size limit. The log is the same, but the steps are longer, which
	// would move the figures of a caller that interpolates between them.
	skipsBySize bool
	// hurries is set by a caller that wants only extremes, or a later state. After a step that only appends, the time of the
	// next task is then reused, although that task may have become idle. Appends may also be made after the tasks of remote
	// storage that they precede; see [Simulation.defersAppends].
	hurries bool
}

// Turn is the kind of work that a step of a [Simulation] did.
type Turn uint8

// The kinds of turns.
const (
	TaskTurn     Turn = iota // ran the scheduled tasks that were due
	CallTurn                 // made append calls, or began a run of them
	OtherTurn                // did another step of the plan
	StopTurn                 // stopped the broker
	StartTurn                // started it again
	CleaningTurn             // cleaned the log; the next step ends the cleaner's round
)

// NewSimulation returns a simulation at time 0, just after the partition was created.
func NewSimulation(p Plan) *Simulation {
	s := &Simulation{plan: p, log: newLog(p), steps: p.Steps.Clone(), dirGone: Never, remote: newRemote(p.Remote)}
	s.tasks.start(0, s.log.broker, true)
	s.ahead, s.more = s.steps.Next()
	return s
}

// Clone returns an independent copy.
func (s *Simulation) Clone() *Simulation {
	c := *s
	c.log = s.log.clone()
	c.steps = s.steps.Clone()
	c.runs = slices.Clone(s.runs)
	c.remote = s.remote.clone()
	c.buffer = nil
	c.hurries = false
	c.known = c.known && !s.hurries // a simulation that hurries may have cached the time of an idle task
	return &c
}

// Now returns the time of the last step.
func (s *Simulation) Now() Millis { return s.log.now }

// Turn returns the kind of the last step.
func (s *Simulation) Turn() Turn { return s.turn }

// Usage returns the current disk usage.
func (s *Simulation) Usage() (u Usage) {
	s.use(&u)
	return u
}

// use writes the usage to u. It avoids the copy that Usage makes, which is slow in WebAssembly.
func (s *Simulation) use(u *Usage) {
	s.log.use(u)
	if r := s.remote; r != nil {
		u.Remote, u.RemoteStored, u.RemoteSegments = r.log, r.stored, int64(r.segments.len())
	}
}

// Oldest returns the base offset of the oldest segment that is not deleted, or −1 once the topic is
// gone. Only retention advances it.
func (s *Simulation) Oldest() Offset {
	if s.log.segments.len() == 0 {
		return -1
	}
	return s.log.segments.get(0).base
}

// Directory returns the current files in the partition's directory.
func (s *Simulation) Directory() Directory {
	return s.log.directory(s.log.segments.len()+s.log.deleted.len(), 0)
}

// DirectoryEnds is like [Simulation.Directory], but lists only the given numbers of oldest and
// newest segments, live and deleted. Those in between are counted.
func (s *Simulation) DirectoryEnds(first, last int) Directory { return s.log.directory(first, last) }

// Offsets returns the log start offset, the local log start offset of a tiered log, the log end offset and the high
// watermark.
func (s *Simulation) Offsets() (logStart, localStart, logEnd, highWatermark Offset) {
	return s.log.logStart, s.log.localStart, s.log.logEnd, s.log.highWatermark
}

// Config returns the log's current configuration.
func (s *Simulation) Config() LogConfig { return s.log.config }

// Err returns the failure of Kafka itself that ended the simulation, or nil.
func (s *Simulation) Err() error { return s.err }

// Next returns the next time at which something can happen. ok is false if nothing does before the end of the plan.
func (s *Simulation) Next() (at Millis, ok bool) {
	task, step := s.Due()
	at = min(task, step)
	return at, at <= s.plan.Until && s.err == nil
}

// Due returns when the next scheduled task and the next step of the plan are due, or [Never].
func (s *Simulation) Due() (task, step Millis) {
	if !s.known {
		s.task, s.step, s.known = s.nextTask(), s.nextStep(), true
	}
	return s.task, s.step
}

// Step advances to the next instant at which something can happen, and returns its events, if any.
// Appends between two such instants are made together, so the cost grows with segments and not with
// batches. The slice is valid until the next call.
func (s *Simulation) Step() []Event { return s.StepBefore(Never, false) }

// StepBefore is like Step, but its appends end before limit. The call that is due next is made even if it is not before
// limit. If alone is true, it returns right after an append that rolls a segment.
func (s *Simulation) StepBefore(limit Millis, alone bool) []Event {
	s.log.events = s.buffer[:0]
	s.sorted = 0
	task, step := s.Due()
	s.known = false
	cleaner := s.log.cleaner
	// A task runs before a step of the same millisecond.
	switch {
	case task <= step && s.passFirst:
		s.runCleaner(task)
	case task <= step, s.hurries && s.remote != nil && s.defersAppends(task, limit):
		// In the second case, a task of remote storage runs before earlier appends, so that one later step makes them all.
		// The log then lacks those appends for a while, which only a caller that hurries accepts.
		s.runTasks(task)
	default:
		continues := s.hurries && s.continuesSegment() // must be asked before the step changes the log
		// A roll can make an upload or a cleaning due, so with either of them the appends stop at each roll.
		s.runStep(min(task, limit, intmath.Add(s.plan.Until, 1)), alone || s.remote != nil || cleaner != nil)
		if cleaner != nil {
			cleaner.passed = s.log.now // a pass runs before the steps of its millisecond
		}
		if s.remote != nil {
			s.remote.after = s.log.now // so do the remote tasks
		}
		// After an event, such as a roll, a task may be due sooner. After the end of the run, more checks may be skipped.
		onlyAppended := len(s.runs) == 1 && len(s.log.events) == 0 && s.err == nil
		if continues && onlyAppended {
			// No task has become due sooner, so s.task stays valid.
			s.step = s.nextStep()
			s.known = true
		}
	}
	if cleaner != nil {
		s.log.scan() // Usage reads the clean and the dirty bytes without scanning
	}
	s.sortEvents()
	if s.err != nil {
		s.log.event(KafkaFails, -1, "")
	}
	s.buffer = s.log.events
	return s.buffer
}

// continuesSegment reports whether the next step appends behind the records of the active segment, which is not the oldest.
// Unless it rolls, no task can then become due sooner.
func (s *Simulation) continuesSegment() bool {
	l := s.log
	if len(s.runs) != 1 || !s.runs[0].plain {
		return false // only within one plain run do timestamps never decrease
	}
	callIsNext := !s.more || s.runs[0].due <= s.ahead.At
	return callIsNext && l.segments.len() > 1 && !l.active().empty()
}

// defersAppends reports whether the task at a time may run before the appends that precede it. That holds for a task of remote
// storage that ignores the active segment, if a further append to that segment follows before anything else happens. Local usage
// then only rises meanwhile, so one step can make all those appends.
func (s *Simulation) defersAppends(task, limit Millis) bool {
	l := s.log
	others := min(s.tasks.next(), l.nextRemoval(), limit, s.plan.Until)
	if s.more {
		others = min(others, s.ahead.At)
	}
	if task >= others || len(s.runs) != 1 || l.cleaner != nil {
		return false // something else happens first, runs interleave, or the cleaner would see the missing appends
	}
	if l.held || s.remote.held {
		return false // the high watermark or the last stable offset does not follow the appends
	}
	if l.config.RetentionBytes >= 0 || l.config.CopyLagMs != 0 {
		return false // remote retention by size and a copy lag can count the bytes of the active segment
	}
	f := &s.runs[0]
	// The run must have written the whole active segment, so that its next roll is known. A call must add at least one
	// block, or the peak could be reached by an earlier call than the last.
	if !f.fills(l.active()) || f.bytes < blocks(1) {
		return false
	}
	// The first call from the task on must exist, fit in the active segment, and precede everything else.
	next := f.callAt(task)
	return next < min(f.uniform.from+f.uniform.full, f.Count) && f.arrival(next) < others
}

// nextTask returns when the next task that can have an effect is due.
func (s *Simulation) nextTask() Millis {
	s.passFirst = false
	switch {
	case s.stopped:
		return s.down // the only task is the start of the broker
	case s.log.gone:
		return s.dirGone // the topic is deleted, so only the removal of its directory is left
	case s.log.cleaner == nil:
		return s.nextScheduled(Never)
	case s.log.cleaner.midRound: // the log was just cleaned, and the same round now applies retention
		s.passFirst = true
		return s.log.now
	}
	pass := s.nextPass()
	at := s.nextScheduled(pass)
	s.passFirst = pass < at
	return min(at, pass)
}

// nextScheduled returns when the broker's scheduler next runs a task that can have an effect. After the time pass, it
// may also return the time of a task that has none.
func (s *Simulation) nextScheduled(pass Millis) Millis {
	others := s.log.nextRemoval()
	if s.remote != nil {
		others = min(others, s.nextRemote())
	}
	t := &s.tasks
	for {
		at := min(t.next(), others)
		if at > pass {
			return at // the cleaner's pass comes first and may change the log, so nothing can be skipped yet
		}
		// A check is considered for skipping only when it is the next task, because nothing else can then change the
		// log before it.
		if at == t.retention.at {
			s.skipRetention()
		}
		if at == t.expiry.at {
			s.skipExpiry()
		}
		if at == min(t.next(), others) {
			return at // a task at this time was not skipped
		}
	}
}

// skipRetention skips retention checks that cannot delete anything, whatever is appended until then. It finds quiet, the
// time before which the oldest segment stays. If in doubt, it skips nothing.
func (s *Simulation) skipRetention() {
	l := s.log
	if l.config.Compact {
		// The check ignores a compacted log, until a step changes its cleanup.policy.
		quiet := Never
		if s.more {
			quiet = s.ahead.At
		}
		s.tasks.skip(&s.tasks.retention, quiet)
		return
	}
	ms, bytes := l.config.localRetention()
	if bytes >= 0 && (!s.skipsBySize || l.cleaner != nil) {
		// Under a size limit, checks are skipped only on request; see [Simulation.skipsBySize]. Leaving out a log with a cleaner,
		// which is compacted at another time of the plan, is only a cautious limit. Running every check costs only time.
		return
	}
	if l.config.RemoteStorage && !s.expiresLater(ms) {
		return // remote retention may move the log start offset past a local segment
	}
	if l.segments.len() == 0 || !l.active().hasTimes {
		return // the directory is removed, or a check can create the active segment's time index, as after a roll by retention
	}
	start := l.logStart
	if l.config.RemoteStorage {
		start = l.localStart // the local segments of a tiered log are compared with the local log start offset
	}
	oldest := l.segments.at(0)
	next := l.logEnd // a lower bound, if the oldest segment has not rolled yet
	if l.segments.len() > 1 {
		next = l.segments.at(1).base
	}
	// In an empty log, the base offset, next and start are equal. The first term lets its checks be skipped.
	if oldest.base < start && next <= start {
		return // the log start offset has passed the oldest segment, so the next check may delete it
	}
	quiet := Never
	switch {
	case l.segments.len() == 1 && oldest.empty():
		quiet = s.nextStep() // an empty active segment is never deleted
	case ms >= 0 && oldest.maxTs >= 0:
		quiet = intmath.Add(oldest.maxTs-l.epoch+1, ms) // with retention.ms=1000, a timestamp of 0 expires at 1001
	case ms >= 0:
		// A segment without timestamps ages from its file's modification time.
		quiet = intmath.Add(oldest.mtime+1, ms)
		if l.segments.len() == 1 {
			quiet = min(quiet, s.nextStep()) // it is the active segment, so the step may append an old timestamp to it
		}
	}
	if s.more {
		quiet = min(quiet, s.ahead.At) // the step may change the configuration
	}
	if bytes >= 0 { // the oldest segment stays until the others reach the limit
		quiet = min(quiet, s.appendedBy(bytes-(l.size()-oldest.size)))
	}
	s.tasks.skip(&s.tasks.retention, quiet)
}

// appendedBy returns a time before which the runs in progress append less than the amount bytes.
func (s *Simulation) appendedBy(bytes Bytes) Millis {
	if bytes <= 0 {
		return s.log.now // the limit is reached already
	}
	if len(s.runs) != 1 || !s.runs[0].plain {
		return s.nextStep() // the calls differ in size or interleave, so the very next one may suffice
	}
	f := &s.runs[0]
	// With calls of 100 bytes, 2 calls stay below 300 bytes, so this is the time of the third.
	return f.arrival(f.done + min(int64((bytes-1)/f.bytes), f.Count-f.done))
}

// skipExpiry skips producer expiry checks until the oldest producer can expire, or until the next
// step.
func (s *Simulation) skipExpiry() {
	l := s.log
	age := l.broker.ProducerExpiration
	quiet := l.producers.quiet(age)
	for i := range s.runs {
		f := &s.runs[i]
		switch {
		case f.Producer < 0 || f.due == Never: // the run has no idempotent producers, or has ended
		case !f.plain || f.stamps.absent:
			return // producers age by record timestamp, so one with an old timestamp or none may expire at any check
		default: // timestamps do not decrease, so the next call has the oldest one to come
			quiet = min(quiet, intmath.Add(f.stamp(f.done, f.due), age))
		}
	}
	if quiet != Never {
		quiet -= l.epoch // from wall clock time to simulated time
	}
	if s.more {
		quiet = min(quiet, s.ahead.At)
	}
	s.tasks.skip(&s.tasks.expiry, quiet)
}

// nextStep returns when the next step or call is due.
func (s *Simulation) nextStep() Millis {
	at := Never
	if s.more {
		at = s.ahead.At
	}
	for i := range s.runs {
		at = min(at, s.runs[i].due)
	}
	return at
}

// runTasks runs all tasks that are due.
func (s *Simulation) runTasks(at Millis) {
	l := s.log
	l.now = max(l.now, at)
	s.turn = TaskTurn
	if s.stopped {
		s.startBroker()
		return
	}
	if l.gone { // the only task of a deleted topic removes its directory
		l.segments.clear()
		l.deleted.clear()
		l.producers.strays = nil
		s.dirGone = Never
		l.event(DirGone, -1, ByTopic)
		return
	}
	s.runDue()
}

// runDue runs the tasks that are due in the order of their scheduling, including those that become due as a result.
func (s *Simulation) runDue() {
	l := s.log
	for {
		l.armed = s.tasks.retention.armed
		switch s.tasks.pop(l.now) {
		case retentionTask:
			if l.cleaner != nil {
				l.retainAmongRemovals()
			} else {
				l.retain()
			}
		case expiryTask:
			l.producers.expire(l.epoch+l.now, l.broker.ProducerExpiration)
		case copyTask:
			l.copyClosed()
		default: // no periodic task is left, so remote storage and the removal of files follow
			if s.remote != nil {
				s.runRemote()
			}
			l.remove("")
			return
		}
	}
}

// copyClosed copies everything below the newest segment that begins at or below the high watermark.
func (l *log) copyClosed() {
	next := Offset(0)
	for i := l.segments.len() - 1; i >= 0; i-- {
		if base := l.segments.at(i).base; base <= l.highWatermark {
			next = base
			break
		}
	}
	if next-1 > l.copied {
		l.copiedTo(next - 1)
	}
}

// copiedTo marks the offsets up to o as uploaded.
func (l *log) copiedTo(o Offset) {
	l.copied = max(l.copied, o)
	l.event(Copied, o, "")
}

// runStep applies the next step of the plan, or makes calls of the run that is due first. limit and alone are those of
// [Simulation.StepBefore].
func (s *Simulation) runStep(limit Millis, alone bool) {
	at, which := Never, -1
	for i := range s.runs {
		if t := s.runs[i].due; t < at {
			at, which = t, i
		}
	}
	if !s.more || s.ahead.At >= at {
		// Every run was started by an earlier step, so its calls precede a step with the same time.
		s.continueRun(which, limit, alone)
		return
	}
	step := s.ahead
	s.ahead, s.more = s.steps.Next()
	l := s.log
	if a, ok := step.Do.(Append); ok {
		s.turn = CallTurn
		s.startRun(step.At, a)
		return // a run begins even while the broker is down, because its later calls may succeed
	}
	s.turn = OtherTurn
	if l.gone || step.At < s.down {
		return // the topic is deleted or the broker is down, so the step is lost
	}
	l.now = max(l.now, step.At)
	switch do := step.Do.(type) {
	case Configure:
		s.configure(do.Log)
	case DeleteRecords:
		l.deleteRecords(do.Before)
	case HighWatermark:
		s.holdHighWatermark(do.Offset)
	case CopiedTo:
		l.copiedTo(do.Offset)
		if s.remote != nil {
			s.remote.hasGaps = true
		}
	case CopyEvery:
		// Without simulated remote storage, a periodic task marks the closed segments as uploaded.
		if s.remote == nil {
			s.tasks.copyEvery(l.now, do.Period)
		} else if do.Period > 0 { // the tasks of simulated remote storage cannot be stopped, only given another interval
			s.remote.config.TaskInterval = do.Period
			s.remote.start(l.now)
		}
	case RemoteStore: // a positive Down starts an outage, and 0 ends it; both need simulated remote storage
		if s.remote != nil && do.Down > 0 {
			s.remote.goDown(l, do.Down)
		} else if s.remote != nil {
			s.remote.goUp(l)
		}
	case LastStable: // only simulated uploads observe the last stable offset; the cleaner does not, see [log.scan]
		if s.remote != nil {
			s.remote.hold(l, do.Offset)
		}
	case Restart:
		s.stopBroker(do.Down)
		return // a stopped broker removes no files
	case DeleteTopic:
		l.gone = true
		if s.remote != nil {
			s.remote.forget(l)
		}
		// The task that removes directories first runs with the first retention check.
		s.dirGone = max(intmath.Add(l.now, l.broker.SegmentDeleteDelay), s.tasks.began)
		l.event(TopicGone, -1, "")
	}
	if l.nextRemoval() <= l.now {
		l.remove("") // with file.delete.delay.ms=0, files are removed in the millisecond of their deletion
	}
}

// configure applies new settings, and recalculates what was derived from the old ones: which segments the cleaner may clean
// or merge, and whether the runs in progress are accepted and can be appended in bulk.
func (s *Simulation) configure(c LogConfig) {
	s.log.config = c
	if cleaner := s.log.cleaner; cleaner != nil {
		cleaner.dirty.reset()
		cleaner.settled = settledPrefix{}
		s.log.scan()
	}
	for i := range s.runs {
		f := &s.runs[i]
		done := f.done
		*f = s.log.newAppendRun(f.at, f.Append)
		f.skipTo(done)
	}
}

// holdHighWatermark applies a [HighWatermark] step. A negative offset other than releaseOffset freezes the high watermark.
func (s *Simulation) holdHighWatermark(o Offset) {
	l := s.log
	l.held = o != releaseOffset
	switch {
	case o == releaseOffset:
		l.follow()
	case o >= 0: // it never moves back, or beyond the log end offset
		l.highWatermark = min(max(o, l.highWatermark), l.logEnd)
	}
}

// startRun begins a run of appends. Calls are lost while the broker is down.
func (s *Simulation) startRun(at Millis, a Append) {
	f := s.log.newAppendRun(at, a)
	if at < s.down {
		f.skipTo(f.callAt(s.down))
	}
	if f.done < f.Count {
		s.runs = append(s.runs, f)
	}
}

// stopBroker stops the broker for a time. Calls during the downtime are dropped.
func (s *Simulation) stopBroker(down Millis) {
	s.turn = StopTurn
	s.log.stop()
	if s.remote != nil {
		s.remote.stop()
	}
	s.stopped = true
	s.down = intmath.Add(s.log.now, down)
	for i := range s.runs {
		f := &s.runs[i]
		f.skipTo(f.callAt(s.down))
		f.uniform.base = -1 // the segment is reopened
	}
	s.dropFinished()
}

// startBroker ends the downtime: it reloads the log, schedules the tasks again, and runs those that are due at once, as with
// log.initial.task.delay.ms=0.
func (s *Simulation) startBroker() {
	s.turn = StartTurn
	s.stopped = false
	s.err = s.log.start()
	s.tasks.start(s.log.now, s.log.broker, false)
	if s.remote != nil {
		s.remote.start(s.log.now)
	}
	if s.err == nil && s.tasks.next() <= s.log.now {
		s.sortEvents() // removals during the start precede the deletions of an immediate check
		s.runDue()
	}
}

// dropFinished drops the runs that have made all their calls.
func (s *Simulation) dropFinished() {
	s.runs = slices.DeleteFunc(s.runs, func(f appendRun) bool { return f.done >= f.Count })
}

// continueRun makes the next call of s.runs[which]. For a plain run, it also makes the further calls that precede limit, the
// next step of the plan and the calls of other runs.
func (s *Simulation) continueRun(which int, limit Millis, alone bool) {
	s.turn = CallTurn
	l := s.log
	f := &s.runs[which]
	if l.gone {
		f.skipTo(f.Count) // the calls to a deleted topic are lost
		s.dropFinished()
		return
	}
	at := f.due
	before := limit
	if s.more {
		before = min(before, intmath.Add(s.ahead.At, 1)) // calls precede a step with the same time
	}
	// Calls of one millisecond are made run by run, so only a later run lets this one finish that millisecond.
	for i := range s.runs {
		if i < which {
			before = min(before, s.runs[i].due)
		} else if i > which {
			before = min(before, intmath.Add(s.runs[i].due, 1))
		}
	}
	done, end := f.done, l.logEnd
	if f.plain && before > at { // a plain run has equal batches whose timestamps do not decrease
		s.err = l.appendMany(f, before, alone)
	} else {
		// The calls differ, or the caller's limit is not after the call that is due, which leaves no time for a second one.
		l.now = at
		s.err = l.appendCall(f, false)
	}
	if l.cleaner != nil && l.logEnd > end { // a rejected call adds no records
		l.cleaner.contents.add(l, f, done, f.done-done)
	}
	if l.nextRemoval() <= l.now {
		l.remove("") // a roll can replace an empty segment, and file.delete.delay.ms can be 0
	}
	if f.done >= f.Count {
		s.dropFinished()
	}
}

// sortEvents sorts the events of one instant as traces do: other events in their original order, then rolls, deletions
// and removals, each by base offset. Events before the last start stay in front of it.
func (s *Simulation) sortEvents() {
	if events := s.log.events[s.sorted:]; len(events) > 1 && !inOrder(events) {
		sort.SliceStable(events, func(i, k int) bool { return compareEvents(&events[i], &events[k]) < 0 })
	}
	s.sorted = len(s.log.events)
}

// inOrder reports whether events are already sorted, which is the usual case.
func inOrder(events []Event) bool {
	for i := 1; i < len(events); i++ {
		if compareEvents(&events[i-1], &events[i]) > 0 {
			return false
		}
	}
	return true
}

func compareEvents(a, b *Event) int {
	if a.At != b.At {
		return cmp.Compare(a.At, b.At)
	}
	ra, rb := a.Kind.rank(), b.Kind.rank()
	if ra != rb || ra == 0 { // events of rank 0 compare as equal, and so keep their order
		return cmp.Compare(ra, rb)
	}
	return cmp.Compare(a.Base, b.Base)
}

// rank returns the sort position of an event kind within an instant: other events, rolls, deletions, removals.
func (k EventKind) rank() int {
	switch k {
	case Roll, Replace:
		return 1
	case Delete:
		return 2
	case Remove:
		return 3
	}
	return 0
}
