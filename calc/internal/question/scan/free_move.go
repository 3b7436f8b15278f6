package scan

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/units"
)

const (
	moveSetup = 30 * units.Second // is added once to the time of an option
	maxMoves  = 50                // in one option
	maxTries  = 200               // replicas for which a destination is searched
	// maxDestinationPercent is how full a move may make its destination.
	maxDestinationPercent = 90
)

type move struct {
	*replica
	to *logDir
}

// moves returns the option to move replicas elsewhere, if any has a place to go.
func (p *planner) moves() []Option {
	moves, freed, destinations := p.planMoves()
	if moves == nil {
		return nil
	}
	if len(moves) >= maxMoves && freed < p.need { // an option that frees enough hides this one, even if it deletes records
		p.notes = append(p.notes, fmt.Sprintf("Moving %d replicas frees %s, and loses nothing. An option lists no more, so ask for that size, "+
			"and scan again after the moves.", len(moves), p.model.units.Size(p.model.units.Down(freed))))
	}
	after := slices.Clone(p.dir.volume.usage)
	for _, m := range moves {
		after.add(p.usageOf(m.replica, &m.partition.topic.planned), m.size(), -1)
	}
	o := p.moveOption(moves)
	p.finish(&o, freed, func() trajectory { return after })
	for v, u := range destinations {
		o.crowds = o.crowds || sum(v.outside(), u.certainPeak()) > p.model.limit().Of(v.total)
	}
	o.noteFirst(p.describeDestinations(moves, destinations))
	return []Option{o}
}

// isMovable reports whether a replica of the target directory is a candidate for a move. From one that is down, its files can also
// move by hand, which needs no reassignment.
func (p *planner) isMovable(r *replica) bool {
	if p.down {
		return !r.partition.isMoving() && r.Bytes >= p.leastToMove
	}
	return p.model.mayReassign(r)
}

// planMoves returns moves that free enough, or as much as they can, and the usage of their destinations afterwards.
func (p *planner) planMoves() (moves []move, freed units.Bytes, destinations map[*volume]trajectory) {
	var candidates []*replica // largest first
	for _, r := range p.dir.replicas {
		if r.Bytes > 0 && !r.orphan && p.isMovable(r) {
			candidates = append(candidates, r)
		}
	}
	if len(p.dir.replicas) == 0 { // as with df alone; there is no replica to write a note about
		return nil, 0, nil
	} else if len(candidates) == 0 && p.dir.Broker.ID < 0 && p.model.Brokers[len(p.model.Brokers)-1].ID >= 0 {
		// The target is from a listing without a broker ID, so no assignment can match it. Brokers are sorted by ID, and unknown IDs are
		// negative, so the last broker shows whether any file names one. If none does, the ID alone would not allow a move, and whyNoneMoves
		// asks for the assignments instead.
		p.notes = append(p.notes, "No replica can be moved until the broker is known. Add a line such as node.id=2 to its file.")
		return nil, 0, nil
	} else if len(candidates) == 0 {
		p.notes = append(p.notes, p.whyNoneMoves())
		return nil, 0, nil
	}
	stable.Sort(candidates, func(a, b *replica) int { return descending(a.Bytes, b.Bytes) })
	// The ledger records the moves so far, and checks each further one against them.
	destinations, ledger := map[*volume]trajectory{}, p.newLedger()
	for tries := 0; freed < p.need && len(candidates) > 0; tries++ {
		if len(moves) >= maxMoves || tries >= maxTries || !p.proceed() { // proceed is false once the user has cancelled
			break
		}
		i := bestFit(candidates, p.need-freed)
		r := candidates[i]
		if to := p.destination(r, destinations, ledger); to != nil {
			moves = append(moves, move{r, to})
			freed += r.Bytes
			// In a log directory that is down, p.need includes room for the records that each replica fetches from its leader after the start. A
			// moved replica fetches them at its destination, so that room counts as freed too.
			if p.down {
				freed += r.missed()
			}
		}
		candidates = slices.Delete(candidates, i, i+1)
	}
	if moves == nil {
		p.notes = append(p.notes, "No other volume can take a replica: it would be over 90 % full, fill up sooner than this one, "+
			"hold a second copy in one broker or rack, or accept no replica safely.")
	}
	return moves, freed, destinations
}

// whyNoneMoves names what keeps the replicas of the log directory in their place.
func (p *planner) whyNoneMoves() string {
	var moving, unlisted, stopped []string
	for _, r := range p.dir.replicas {
		switch part := r.partition; {
		case r.Bytes == 0 || r.orphan: // it is empty, or not assigned to this broker, so no reassignment frees its space
		case part.isMoving():
			moving = append(moving, r.name())
		case p.down: // it is too small to be worth a move, the only other reason in [planner.isMovable]
		case !slices.Contains(part.Replicas, r.Broker): // the input shows its size, but not the partition's assignment
			unlisted = append(unlisted, r.name())
		case !p.model.mayReassign(r): // Kafka's tool needs a leader, and refuses a plan with a stopped broker
			stopped = append(stopped, r.name())
		}
	}
	reason := func(names []string, format string) string {
		if names == nil {
			return ""
		}
		return fmt.Sprintf(format, firstOf(names, 3))
	}
	assignment := ""
	if unlisted != nil {
		assignment = fmt.Sprintf("A move needs the assignment of %s, from the output of %s.", firstOf(unlisted, 3), p.model.collector())
	}
	reasons := sentences(
		reason(moving, "A move of %s is in progress."),
		assignment,
		reason(stopped, "A move of %s needs a known leader, and running brokers."),
	)
	return sentences("No replica can be moved.", cmp.Or(reasons, "The assigned replicas here are too small to free the space."))
}

// bestFit returns the index of the smallest replica that frees a size, or else of the largest. The replicas must be sorted,
// the largest first.
func bestFit(replicas []*replica, size units.Bytes) int {
	return max(sort.Search(len(replicas), func(i int) bool { return replicas[i].Bytes < size })-1, 0)
}

// describeDestinations says when the first destination of some moves fills up, if one does within the horizon.
func (p *planner) describeDestinations(moves []move, planned map[*volume]trajectory) string {
	firstFull := func(m move) units.Millis { return p.model.firstFull(m.to.volume, planned[m.to.volume]) }
	first := slices.MinFunc(moves, func(a, b move) int { return cmp.Compare(firstFull(a), firstFull(b)) })
	if firstFull(first) == units.Never {
		return ""
	}
	return fmt.Sprintf("%s can then fill up in %s.", first.to.name(), roundedDown(firstFull(first)))
}

// destination finds a log directory on another volume for a replica, and adds the replica to the volume's usage and to the ledger. It
// prefers the same broker, then a volume that stays within the usage limit, and then the emptiest. Unless the source is down, the
// destination must not fill up before the source would have.
func (p *planner) destination(r *replica, planned map[*volume]trajectory, ledger *permit.Ledger) *logDir {
	source, size := p.dir.volume, r.size()
	var u trajectory
	deadline := units.Millis(-1)
	if p.down { // any volume with room is better, so there is no deadline, and no forecast
		// The replica also fetches the records that it has missed while it was down.
		size = sum(size, r.missed())
		u = slices.Repeat(trajectory{{low: size, mean: size, high: size}}, len(p.model.times))
	} else {
		u = p.usageOf(r, &r.partition.topic.planned)
		deadline = p.model.firstFull(source, source.usage)
	}
	usageOf := func(v *volume) trajectory { // with the moves that are already planned
		if u, ok := planned[v]; ok {
			return u
		}
		return v.usage
	}
	load := func(v *volume) units.Bytes { // in millionths of the capacity, or in bytes if that is unknown
		if now := usageOf(v)[0].high; v.total > 0 {
			return scaled(sum(v.outside(), now), 1_000_000, v.total)
		}
		return usageOf(v)[0].high
	}
	// A volume with a capacity and one without cannot be compared: the load of one is a share, and that of the other a size.
	dirs := slices.DeleteFunc(slices.Clone(p.model.dirs), func(d *logDir) bool {
		return d.volume == source || (d.volume.total == 0) != (source.total == 0) || !p.mayMove(move{r, d}, ledger)
	})
	isRemote := func(d *logDir) int {
		if d.Broker.ID != r.Broker {
			return 1
		}
		return 0
	}
	isCrowded := func(d *logDir) int { // it is above the usage limit
		if ledger.Crowds(p.model.permitOf(move{r, d})) {
			return 1
		}
		return 0
	}
	stable.Sort(dirs, func(a, b *logDir) int {
		return cmp.Or(cmp.Compare(isRemote(a), isRemote(b)), isCrowded(a)-isCrowded(b), cmp.Compare(load(a.volume), load(b.volume)))
	})
	for _, d := range dirs {
		v, with := d.volume, slices.Clone(usageOf(d.volume))
		with.add(u, size, 1)
		hasRoom := with[0].high <= sum(source.replicas, source.replicas/10) // without capacities: at most a tenth above the source today
		if v.total > 0 {
			full := p.model.firstFull(v, with)
			// If neither volume ever fills up, both times are Never, and full > deadline alone would reject the move.
			hasRoom = sum(v.outside(), with[0].high) <= scaled(v.total, maxDestinationPercent, int64(100)) &&
				(full > deadline || full == units.Never)
		}
		// A typed size may not have been bought yet, and no ledger checks a move by hand. The destination needs its own room for the start.
		if at := (place{d.Broker, d.LogDir}); hasRoom && p.down && d.Broker == p.dir.Broker && at.isMeasured() {
			hasRoom = *at.Usable-(with[0].high-v.usage[0].high) >= p.model.roomSize(p.model.roomAt(at, nil))
		}
		if hasRoom {
			planned[v] = with
			ledger.Add(p.model.permitOf(move{r, d}))
			return d
		}
	}
	return nil
}

// firstFull returns the earliest time at which the measured topics fill a volume, or [units.Never].
func (m *model) firstFull(v *volume, u trajectory) units.Millis {
	measured := *v
	measured.unmeasured = nil // with such topics, judge would give no earliest time
	_, full := m.judge(&measured, u)
	return *cmp.Or(full.Earliest, new(units.Never))
}

// mayMove reports whether a replica can get to a log directory. From one that is down, its files move by hand within the
// broker, or another broker copies them from the leader.
func (p *planner) mayMove(m move, ledger *permit.Ledger) bool {
	switch {
	case !p.down: // an ordinary reassignment, for which the ledger has all rules
	case m.to.volume.total == 0 || len(m.Segments) == 0: // work by hand needs a measured destination, and a listing of the replica
		return false
	case m.to.Broker == p.dir.Broker: // a move within one mount would free nothing
		isOpen := !p.model.IsCordoned(m.to.Broker, m.to.LogDir) && !slices.Contains(p.foreign, place{m.to.Broker, m.to.LogDir})
		return isOpen && !m.to.hasCopyOf(m.replica) && (m.to.Mount == "" || m.to.Mount != p.dir.Mount)
	case !p.model.hasOtherCopy(m.replica):
		return false
	}
	return ledger.Check(p.model.permitOf(m)) == permit.None
}

// hasCopyOf reports whether a listing shows the unfinished copy of a replica in a log directory. Once the replica is assigned to that
// log directory, a start can take the copy for the result of a move, and replace the replica with it.
//
// Kafka: LogManager.recoverAbandonedFutureLogs.
func (d *logDir) hasCopyOf(r *replica) bool {
	return slices.ContainsFunc(d.Other, func(e snapshot.Entry) bool {
		return e.Kind == snapshot.KindFuture && strings.HasPrefix(e.Name, r.name()+".")
	})
}

// assignedTo returns an assignment of a partition that leaves the choice of log directories to the brokers.
func (p *partition) assignedTo(brokers []int32) advice.Assignment {
	return advice.Assignment{
		Topic: p.topic.Name, Partition: p.ID,
		Replicas: slices.Clone(brokers), LogDirs: slices.Repeat([]string{"any"}, len(brokers)),
	}
}

// assignedAt returns the assignment of a replica's partition, with the replica in a log directory of a broker.
func (r *replica) assignedAt(broker int32, dir string) advice.Assignment {
	a := r.partition.assignedTo(r.partition.Replicas)
	i := slices.Index(a.Replicas, r.Broker)
	a.Replicas[i] = broker
	a.LogDirs[i] = dir
	return a
}

// reassign returns the commands for some moves, and for the way back to the log directories that were observed. fullIn is when the
// disk that they relieve is full, or [throttle.NoForecast].
func (m *model) reassign(printer advice.Printer, moves []move, ledger *permit.Ledger, fullIn units.Millis) (advice.Advice, advice.MoveSteps) {
	plan := m.planOf(ledger, fullIn)
	back := m.planOf(ledger.Back(), units.Never)
	for _, mv := range moves {
		plan.Partitions = append(plan.Partitions, mv.assignedAt(mv.to.Broker.ID, mv.to.Path))
		back.Partitions = append(back.Partitions, mv.assignedAt(mv.Broker, m.observedPath(mv.replica)))
	}
	plan.Version = moves[0].partition.topic.today.version
	back.Version = plan.Version
	plan.Minimums = m.minimumsOf(moves)
	back.Minimums = plan.Minimums
	var cautions []string
	for _, minimum := range plan.Minimums {
		if reverts := m.ownerOf(minimum.Topic).Reverts(minimum.Topic); reverts != "" && minimum.StopsWrites() {
			cautions = append(cautions, sentences("Another tool may manage min.insync.replicas.", reverts))
		}
	}
	if slices.ContainsFunc(moves, func(mv move) bool { return m.IsCordoned(mv.dir.Broker, mv.dir.LogDir) }) {
		cautions = append(cautions, "Kafka refuses to move the replicas back while their log directory is cordoned.")
	}
	return printer.Reassign(plan, back, m.units, cautions...)
}

// minimumsOf returns the min.insync.replicas of the topics that move between brokers.
func (m *model) minimumsOf(moves []move) (all []advice.Minimum) {
	const key = "min.insync.replicas"
	for _, mv := range moves {
		t, replicas := mv.partition.topic, len(mv.partition.Replicas)
		switch i := slices.IndexFunc(all, func(other advice.Minimum) bool { return other.Topic == t.Name }); {
		case mv.to.Broker.ID == mv.Broker:
		case i >= 0:
			all[i].Replicas = min(all[i].Replicas, replicas)
		case t.KnowsConfig(key):
			all = append(all, advice.Minimum{Topic: t.Name, Replicas: replicas, Value: m.minInSync(t), Inherited: t.Config[key] == ""})
		default:
			all = append(all, advice.Minimum{Topic: t.Name, Replicas: replicas})
		}
	}
	return all
}

// moveOption describes some moves. Their time is that of the printed command, plus the delay until the old files are deleted.
func (p *planner) moveOption(moves []move) Option {
	o := Option{Kind: KindMove, Loss: "Nothing is lost.", Unread: []string{}, Bounded: true}
	ledger := p.newLedger()
	for _, m := range moves {
		ledger.Add(p.model.permitOf(m))
	}
	o.timeCopies(ledger)
	var names, destinations []string
	for _, m := range moves {
		part := m.partition
		names = append(names, m.name())
		o.Settings = append(o.Settings, m.setting())
		o.Topics = appendNew(o.Topics, part.topic.Name)
		destinations = appendNew(destinations, m.to.name())
	}
	c := &moves[0].partition.topic.today
	o.Within = sum(o.Within, moveSetup, max(c.broker.SegmentDeleteDelay, c.log.FileDeleteDelayMs))
	o.Title = fmt.Sprintf("Move %s%s to %s", textfmt.Plural(len(moves), "replica ", "replicas "), firstOf(names, 3),
		firstOf(destinations, 2))
	a, shown := p.model.reassign(p.reassigner(), moves, ledger, p.fullIn())
	o.Move = shown
	o.Commands = a.Commands
	o.Undo = a.Undo
	o.Note = a.Note()
	if p.dir.volume.total == 0 {
		o.noteFirst("The capacities are unknown, so check that the destination is another volume and has room.")
	}
	// Only a live scan shows that a broker has no rack. With files, a move to another broker may put two replicas in one rack.
	if p.dir.Broker.Rack == "" && p.model.BootstrapServer == "" && slices.ContainsFunc(moves, func(m move) bool { return m.to.Broker != p.dir.Broker }) {
		o.noteFirst("The racks are unknown.")
	}
	return o
}

// timeCopies sets the speed of a move, and the time of its copies.
func (o *Option) timeCopies(ledger *permit.Ledger) {
	load := ledger.Load()
	o.speed = cmp.Or(units.ByteRate(ledger.Precautions().Throttle), load.Unthrottled()) // only a nearly full destination gets a throttle
	o.Within = load.TakesWith(o.speed)
	if o.needsPause = o.Within == units.Never; o.needsPause {
		o.Within = load.WithoutWrites().TakesWith(o.speed)
	}
}

// fullIn returns when the target can be full, or [throttle.NoForecast].
func (p *planner) fullIn() units.Millis {
	v := p.dir.volume
	full := p.model.firstFull(v, v.usage)
	if v.total == 0 || full == units.Never && v.unmeasured != nil {
		return throttle.NoForecast
	}
	return full
}

func appendNew(list []string, item string) []string {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
