package scan

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// maxOptions is the number of options that delete records which have not expired.
const maxOptions = 3

// WithFree returns a copy of a result of [Forecast] with the ways to free a size. on names the log directory as
// BROKER:PATH, BROKER or PATH; the default is one that has failed, or else the fullest. The error is a [*units.FieldError] or
// [ErrStopped].
func (r *Result) WithFree(size units.Bytes, on string, progress Progress) (*Result, error) {
	d, err := r.target(on)
	if err != nil {
		return nil, err
	}
	// If nothing can be planned for the log directory that has failed, the answer says so, and offers no deletion in a healthy one. The
	// user can still choose one with --on, and another failed directory with a listing gets its plan.
	if unlisted := r.model.unlistedFailure(); unlisted != nil && on == "" && !r.isPlannableFailure(d) {
		with := *r
		with.Target = unlisted
		with.Target.Bytes = size
		with.Target.First = []FirstStep{}
		with.Free = []Option{}
		return &with, nil
	}
	p := &planner{forecaster: r.model.newForecaster(), dir: r.model.dirAt(d.at), need: size, down: r.model.isDown(d.at), progress: progress}
	with := *r
	with.Target = &Target{Broker: d.Broker, Path: d.Path, Name: d.Name, Bytes: size, First: []FirstStep{}}
	with.Free = []Option{}
	if !p.down { // Kafka serves the log directory, so moves and config changes free space in it
		a := r.newAdviser(d, r.causesOn(d.dir.volume), nil, progress)
		if r.Failure == nil { // otherwise, the recovery steps come first
			with.Target.First = a.stepsBeforeOptions()
		}
		p.dir, p.blamed = a.planner.dir, a.planner.blamed
		p.stopped = a.planner.stopped // the user may have cancelled during the first steps
		with.Free = p.options(p.moves())
		with.Target.First = slices.Insert(withoutRepeats(with.Target.First, with.Free), 0, p.stepsOfMove()...)
		for i := 0; i < len(with.Free) && p.proceed(); i++ {
			with.Free[i].forecast()
		}
	} else {
		// Kafka deletes nothing in a log directory that is down, so there are no options, and the recovery steps make the room.
		var others []place
		if on == "" { // then all log directories that lack room get a plan
			others = p.model.newOutage(r.Failure).short
		}
		plans, tried := p.plansByHand(d.at, others)
		with.Target.Name = placeList(tried)
		with.Failure = new(*r.Failure) // a copy, because r must not change
		with.Failure.Steps = p.model.recoverySteps(r.Failure, plans)
	}
	with.Target.Notes = append([]string{}, p.notes...)
	if p.stopped {
		return nil, ErrStopped
	}
	return &with, nil
}

// isPlannableFailure reports whether a log directory is full or down, and the input has what a plan for it needs.
func (r *Result) isPlannableFailure(d *LogDir) bool {
	return r.distress(d) != notFailed && (!r.model.isDown(d.at) || d.at.Listed)
}

// unlistedFailure returns a log directory that is down and has no listing, or nil. Nothing can be planned for it. The ways to
// free another one would not help it, and would delete the only records that are still served.
func (m *model) unlistedFailure() *Target {
	notes := []string{
		"Nothing can be planned without a listing. Add one, as the steps above say.",
		"Do not lower a retention for this. That frees nothing there, and deletes the other copies.",
		"For another log directory, add --on BROKER:PATH.",
	}
	if m.platform == inMSK {
		notes[0] = "Amazon MSK does not show the brokers' files, so only more storage makes room."
	}
	for i := range m.Brokers {
		b := &m.Brokers[i]
		for _, d := range placesOf(b) {
			if m.isDown(d) && !d.Listed {
				return &Target{Broker: idOf(b), Path: d.Path, Name: d.name(), Notes: notes}
			}
		}
		if b.State == snapshot.Stopped && len(b.LogDirs) == 0 { // a stopped broker cannot report its log directories
			return &Target{Broker: idOf(b), Name: fmt.Sprintf("the log directories of %s", brokerName(b)), Notes: notes}
		}
	}
	return nil
}

// distress says how urgently a log directory needs space.
type distress int

const (
	notFailed distress = iota
	downWithRoom
	fullButNotDown
	downWithoutRoom // or not measured
)

func (r *Result) distress(d *LogDir) distress {
	m := r.model
	down := m.isDown(d.at)
	switch {
	case down && (!d.at.isMeasured() || m.lacksRoom(d.at)):
		return downWithoutRoom
	case down:
		return downWithRoom
	case m.isFull(d.at):
		return fullButNotDown
	}
	return notFailed
}

// isMoreUrgent reports whether a log directory needs space more than another.
func (r *Result) isMoreUrgent(d, other *LogDir) bool {
	return cmp.Or(cmp.Compare(r.distress(d), r.distress(other)), cmp.Compare(d.permille(), other.permille()),
		cmp.Compare(valueOf(d.Used), valueOf(other.Used))) > 0
}

// target returns the most urgent of the log directories that a name matches. An offline one needs a listing.
func (r *Result) target(on string) (*LogDir, error) {
	var fullest *LogDir
	var names []string // the values that --on accepts
	for i := range r.LogDirs {
		d := &r.LogDirs[i]
		if d.dir == nil && !d.at.Listed { // dir is nil if it is offline
			continue
		}
		matches := on == "" || d.isNamed(on)
		if matches && (fullest == nil || r.isMoreUrgent(d, fullest)) {
			fullest = d
		}
		names = append(names, d.at.flag())
	}
	switch {
	case names == nil:
		return nil, &units.FieldError{Key: "--free", Problem: "the input shows no log directory that is online",
			Hint: "add a listing of the broker's log directories"}
	case fullest == nil && r.Failure != nil && len(r.Failure.Stopped)+len(r.Failure.Offline) > 0: // the name may mean one of those
		return nil, &units.FieldError{Key: "--on", Value: on, Problem: "no such log directory is online",
			Hint: "for a stopped broker or an offline directory, add the output of collect.sh, which partsize scan --script prints"}
	case fullest == nil:
		slices.Sort(names)
		return nil, &units.FieldError{Key: "--on", Value: on, Problem: "no such log directory is online",
			Hint: "the log directories are " + firstOf(names, 6)}
	}
	return fullest, nil
}

// isNamed reports whether a name means a log directory, as "2:/data", "2", "/data" and "/data on broker 2" do.
func (d *LogDir) isNamed(name string) bool {
	if name == d.Name || path.Clean(name) == path.Clean(d.Path) {
		return true
	}
	id, rest, _ := strings.Cut(name, ":")
	isBroker := d.Broker != nil && id == strconv.Itoa(int(*d.Broker))
	return isBroker && (rest == "" || path.Clean(rest) == path.Clean(d.Path))
}

// sharesRoom reports whether two online log directories are the same, or those of one broker on one volume.
func (d *logDir) sharesRoom(other *logDir) bool {
	return d.LogDir == other.LogDir || d.volume == other.volume && d.Broker == other.Broker && !d.volume.mayBeSeveral
}

// withNeighbors returns an online log directory with the replicas of all that share its room.
func (d *logDir) withNeighbors() *logDir {
	return d.withReplicasOf(slices.DeleteFunc(slices.Clone(d.volume.dirs), func(other *logDir) bool { return !d.sharesRoom(other) }))
}

// withReplicasOf returns a copy of a log directory that has the replicas of some log directories instead of its own.
func (d *logDir) withReplicasOf(dirs []*logDir) *logDir {
	with := *d
	with.replicas, with.Replicas = nil, 0
	for _, other := range dirs {
		with.replicas = append(with.replicas, other.replicas...)
		with.Replicas += other.Replicas
	}
	return &with
}

// planner finds the ways to free space in one log directory.
type planner struct {
	*forecaster
	dir    *logDir // with the replicas of the broker's other log directories on its volume, which make room too
	need   units.Bytes
	down   bool   // see [model.isDown]
	blamed *topic // the cause on the volume, or nil
	notes  []string

	leastToMove units.Bytes // see [planner.leastWorthMoving]
	foreign     []place     // as in [plan]

	progress Progress
	steps    int
	stopped  bool
}

// proceed reports progress, and whether to go on. The total is a guess.
func (p *planner) proceed() bool {
	p.steps++
	p.stopped = p.stopped || !p.progress(p.steps, p.steps+20)
	return !p.stopped
}

// options returns the options that free enough, best first. If there is none, it returns those that free less, in the same order.
func (p *planner) options(moves []Option) []Option {
	all := slices.Concat(moves, p.retentionChanges())
	// If no option frees enough, one note says why: replicas that are not shown, a size above all replicas, or no better way.
	if slices.ContainsFunc(all, func(o Option) bool { return o.Enough }) {
		p.noteLossless(all)
		all = slices.DeleteFunc(all, func(o Option) bool { return !o.Enough })
	} else if v := p.dir.volume; p.model.isPartial(v) {
		p.notes = append(p.notes, fmt.Sprintf("The input does not show all replicas. For more options, add the output of %s.", p.model.collector()))
	} else if p.need > p.dir.Replicas && len(v.dirs) > 1 {
		p.notes = append(p.notes, fmt.Sprintf("The replicas of this broker use only %s of the volume.", p.model.units.Size(p.dir.Replicas)))
	} else if p.need > p.dir.Replicas {
		p.notes = append(p.notes, fmt.Sprintf("The replicas in this log directory use only %s.", p.model.units.Size(p.dir.Replicas)))
	} else if !p.model.lacksInput(p.dir) { // otherwise the notes of the moves and of the topics say what is missing
		p.notes = append(p.notes, "No option frees enough. Enlarge the volume, or ask for less.")
	}
	// Only a running broker carries out an option, and a listing does not show that it runs.
	if at := (place{p.dir.Broker, p.dir.LogDir}); at.broker.State != snapshot.Running && len(all) > 0 && !p.model.scriptShowsRunning(at) {
		p.notes = append(p.notes, "Check that the broker is running. If it is stopped, these options free nothing there.")
		if p.model.lacksRoom(at) {
			p.notes = append(p.notes, fmt.Sprintf("Do not start it with less than %s free, because a start on a full disk can erase records.",
				p.model.units.Size(p.model.roomSize(p.model.roomAt(at, nil)))))
		}
	} else if len(all) > 0 && p.model.anyHasFailed() {
		p.notes = append(p.notes, "These options free nothing on a stopped broker or in an offline directory. Follow the recovery steps first.")
	}
	// The volume is full, and no scan has seen it online, so the broker may have stopped. A start on a full disk can erase records. Amazon
	// MSK has no shell for collect.sh.
	if at := (place{p.dir.Broker, p.dir.LogDir}); p.model.isFull(at) && !at.isServed() && p.model.platform != inMSK {
		p.notes = append(p.notes, "If the broker has stopped, do not start it to read its configs. "+
			"Add the output of collect.sh for the ways that work without it.")
	}
	// The kinds that lose nothing come first. Within a kind, an option for the blamed topic precedes the others, so each kind has two
	// ranks. The smaller loss, and then the fewer topics, decide a tie.
	kinds := []string{KindMove, KindLocal, KindExpired, KindRetention}
	rank := func(o *Option) int {
		if o.ofCause {
			return 2 * slices.Index(kinds, o.Kind)
		}
		return 2*slices.Index(kinds, o.Kind) + 1
	}
	stable.Sort(all, func(a, b Option) int {
		return cmp.Or(cmp.Compare(rank(&a), rank(&b)), cmp.Compare(a.lost, b.lost), cmp.Compare(len(a.Topics), len(b.Topics)))
	})
	options, lossy := []Option{}, 0
	for i, o := range all {
		if o.Kind == KindRetention {
			lossy++
		}
		// An option is unbounded if nothing shows the age of the records that it deletes. Within a rank, such options come last, so maxOptions
		// could hide them all. The first is shown even beyond that limit, because it may be for a topic that fills the disk.
		if lossy <= maxOptions || !o.Bounded && all[i-1].Bounded {
			options = append(options, o)
		}
	}
	return options
}

// noteLossless says so if only a loss frees enough, although the options without one, which are then hidden, add up to the size. They may
// count the same records, so that is not certain.
func (p *planner) noteLossless(all []Option) {
	total, least := units.Bytes(0), p.need
	for _, o := range all {
		if o.Kind != KindRetention && o.Enough {
			return
		} else if o.Kind != KindRetention {
			total = sum(total, o.Freed)
			least = min(least, o.Freed)
		}
	}
	if total >= p.need {
		p.notes = append(p.notes, fmt.Sprintf("Options that delete no unexpired record may be enough together. Ask for %s to see them, "+
			"and scan again after each.", p.model.units.Size(least)))
	}
}

// finish sets what an option frees. forecast returns the usage of the target's volume afterwards; see [Option.forecast].
func (p *planner) finish(o *Option, freed units.Bytes, forecast func() trajectory) {
	o.Freed = p.model.units.Down(freed)
	o.Enough = freed >= p.need
	if o.Enough {
		o.Freed = max(o.Freed, p.need) // rounding down must not show less than was asked for
	}
	v := p.dir.volume
	if v.total > 0 { // the capacity is known
		o.VolumeUsed = new(v.used() - freed)
	}
	if soonest := p.model.firstFull(v, v.usage); v.total > 0 && soonest < o.Within {
		o.noteFirst("The disk can be full before this takes effect, so pause or throttle the producers first.")
	}
	o.estimated = p.model.restsOnEstimate(o)
	if o.estimated {
		o.noteFirst("The freed size is an estimate, and a higher throughput frees less.")
	}
	within := o.Within
	o.judge = func() (Verdict, Period) {
		after := forecast()
		after[0].low, after[0].high = v.replicas-freed, v.replicas-freed
		// The verdict is about the time after the option has taken effect, so the usage until then is capped at the freed level. The
		// note above warns if the disk can be full sooner.
		for i := 1; i < len(after) && p.model.times[i-1] < within; i++ {
			after[i].low = min(after[i].low, after[0].low)
			after[i].high = min(after[i].high, after[0].high)
		}
		return p.model.judge(v, after)
	}
}

// forecast sets when the volume is full after an option. That takes a simulation, so it is left until the option is shown.
func (o *Option) forecast() {
	if o.judge != nil {
		o.Verdict, o.FullIn = o.judge()
		o.judge = nil
	}
}

// roundTime rounds a time down to the largest unit of which it has at least five, which takes less than a fifth from it. For
// example, 5.5 days become 5 days, and 4.5 days stay 108 h.
func roundTime(t units.Millis) units.Millis {
	for _, unit := range []units.Millis{units.Day, units.Hour, units.Minute, units.Second} {
		if t >= 5*unit || t >= unit && t%unit == 0 {
			return t / unit * unit
		}
	}
	return t
}

// UnreadText names the consumer groups that have not read what an option deletes. It returns "" if it deletes nothing.
func (r *Result) UnreadText(o *Option) string {
	if o.Kind == KindMove || o.Kind == KindLocal {
		return ""
	}
	return r.model.unreadText(o.Unread)
}

// WithinText returns how soon an option frees the space, such as "within 6 min".
func (r *Result) WithinText(o *Option) string {
	if o.needsPause {
		return fmt.Sprintf("in about %s at %s, if the producers are paused", roundedUp(o.Within), format.Binary.Rate(o.speed))
	} else if o.Kind == KindMove {
		return fmt.Sprintf("in about %s at %s", roundedUp(o.Within), format.Binary.Rate(o.speed))
	}
	return fmt.Sprintf("within %s", roundedUp(o.Within))
}

// outcome describes the effect of an option in a sentence or two.
func (r *Result) outcome(o *Option) string {
	text := fmt.Sprintf("Frees at least %s %s.", r.Units.Size(o.Freed), r.WithinText(o))
	if o.estimated {
		text = fmt.Sprintf("Frees about %s %s.", r.Units.Size(o.Freed), r.WithinText(o))
	}
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.Name == r.Target.Name })
	if o.VolumeUsed == nil {
		return text
	}
	return fmt.Sprintf("%s Then it is %s full%s.", text, format.Share(*o.VolumeUsed, *r.LogDirs[i].Capacity),
		r.prospect(", and ", o.Verdict, o.FullIn))
}

// Amount suggests the size to free in a log directory, or returns 0 for an unknown name. In one that is down, it is what a start needs,
// because the last resort deletes segments. Otherwise it is the excess over the usage limit, with a minimum: a tenth of the
// capacity, or a quarter of the replicas if that is less. Half of that minimum applies above the limit, unless the disk fills up.
func Amount(r *Result, name string) units.Bytes {
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.Name == name })
	if i < 0 || r.LogDirs[i].Reserve == nil && r.LogDirs[i].Used == nil { // an offline one that was not measured has neither
		return 0
	}
	d := &r.LogDirs[i]
	if d.Reserve != nil { // it is down
		return *d.Reserve
	}
	// Without a capacity, the tenth is of the replicas. Without replicas, as with df alone, the volume's usage replaces their quarter.
	tenth := max(min(*cmp.Or(d.Capacity, d.Used)/10, cmp.Or(*d.Used/4, d.used())), 1)
	step := r.Units.UnitFor(tenth).Size
	for step <= tenth/10 {
		step *= 10
	}
	tenth = tenth / step * step // one significant digit: 372 GiB become 300 GiB
	if !r.isAboveLimit(*d) {
		return tenth
	}
	least := tenth / 2
	if d.Verdict != Fits && d.Verdict != Unknown {
		least = tenth
	}
	return r.Units.Up(max(*d.VolumeUsed-r.model.limit().Of(*d.Capacity), least, 1))
}

// lacksInput reports whether more input, or the end of a move, can give further ways to free space in a log directory.
func (m *model) lacksInput(d *logDir) bool {
	return slices.ContainsFunc(d.replicas, func(r *replica) bool {
		p, t := r.partition, r.partition.topic
		lacksFacts := !t.today.timeKnown || m.unknownStorage(t.Topic) == notRead || !p.rate.Known()
		mayLoseRecords := !t.holdsState() && lacksFacts
		mayMove := !slices.Contains(p.Replicas, r.Broker) // once its assignment is known
		usesSpace := r.Bytes > 0 && !r.orphan
		mayFreeSpace := usesSpace && (mayMove || mayLoseRecords)
		return isMovingReplica(r) || mayFreeSpace
	})
}
