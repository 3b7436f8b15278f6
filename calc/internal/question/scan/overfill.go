package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file is about a running reassignment that copies more to a disk than fits there, and its cancellation.

// moveUrgency is how soon a disk must fill up by itself to matter more than such a move.
const moveUrgency = units.Day

// lackedByMove returns the space that a volume lacks for a running reassignment, if its replicas have the usage u, which may be nil.
// It counts on no replica that is to leave, because Kafka removes one only after its successor is in sync.
func (m *model) lackedByMove(v *volume, u trajectory) units.Bytes {
	if v.total == 0 || v.moved.toReceive == 0 {
		return 0
	}
	needed := sum(v.replicas, v.moved.toReceive)
	if u != nil { // the forecast has a copy at its full size from its first interval on
		needed = max(sum(u[0].low, v.moved.toReceive), u[1].highest())
	}
	return max(needed-v.room(), 0)
}

// judgeOverfilled is [model.judge] for a volume that lacks space for a move. The speed of the copy is unknown, so there is no earliest
// time. There is a latest one if the volume soon fills up without the move too.
func (m *model) judgeOverfilled(v *volume, u trajectory) (Verdict, Period) {
	without := slices.Clone(u)
	if u != nil {
		without.add(v.incoming, v.incoming[0].low, -1)
	}
	verdict, full := v.judgeFlood(m.judgeWithGrowth(v, without))
	soonest := cmp.Or(full.Earliest, full.Latest)
	switch {
	case verdict == Unknown || soonest == nil || *soonest > moveUrgency:
		return MayFill, Period{}
	case m.isByGrowth(full) || v.flood != nil && soonest == &v.flood.fullIn: // these times state their conditions
		return verdict, full
	}
	return Fills, Period{Latest: cmp.Or(full.Latest, soonest)}
}

// overfillOf returns the space that a log directory lacks for a running reassignment, if that is the main cause of its alarm. Otherwise it is 0.
func (m *model) overfillOf(d *LogDir) units.Bytes {
	if d.Verdict != MayFill || d.FullIn != (Period{}) {
		return 0
	}
	return m.lackedByMove(d.dir.volume, d.dir.volume.usage)
}

// aboutOverfill returns the statement for such a log directory.
func (r *Result) aboutOverfill(d *LogDir, s summary, isOld bool) statement {
	w, v := brief.Words{Units: r.Units}, d.dir.volume
	s.state.OneSentence = true
	st := statement{Fact: s.state, dir: d, isOfSizes: true}
	if !isOld {
		st.Fact = brief.Due{Disk: r.subject(d), Outlook: s.state.Outlook}
	}
	st.next = []brief.Part{w.Say("the move has yet to copy %s there, and %s is free", v.moved.toReceive, v.usable)}
	if v.moved.toRemove >= r.model.overfillOf(d) {
		st.next = append(st.next, w.Say("it fits only if the replicas that it takes off that disk leave first"))
	}
	return st
}

// endOverfill returns the cancellation, with a larger disk as its alternative.
func (a *adviser) endOverfill() *FirstStep {
	step, larger := a.result.model.cancellation(a.d.dir.volume), a.enlarge()
	if step.Kind != FirstCancel {
		larger.Note = step.Note
		return larger
	}
	step.fallBackOn(larger, "to let the move finish, %s") //text:yes
	return step
}

// cancellation returns the step that cancels the copies to a volume. If none can be cancelled, the step is to enlarge the disk.
func (m *model) cancellation(v *volume) *FirstStep {
	var cancelled []advice.Original
	var kept []string
	var freed units.Bytes
	seen := map[*partition]bool{} // a replica that also changes its log directory has two logs
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			p := r.partition
			if r.isIncoming() && p.mayCancelMove() {
				freed = sum(freed, r.Bytes, r.toReceive())
			}
			if !r.isIncoming() || seen[p] {
				continue
			}
			if seen[p] = true; p.mayCancelMove() {
				cancelled = append(cancelled, advice.Original{Topic: p.topic.Name, Partition: p.ID, Replicas: p.originalReplicas()})
			} else {
				kept = append(kept, r.name())
			}
		}
	}
	leftOut := ""
	if kept != nil {
		leftOut = fmt.Sprintf("Do not cancel the move of %s, because that may remove a replica that is needed.", firstOf(kept, 5))
	}
	if cancelled == nil {
		return &FirstStep{Kind: FirstEnlarge, Text: "Enlarge the disk, which the running move overfills.", Note: leftOut}
	}
	if freed < m.lackedByMove(v, v.usage) {
		leftOut = sentences(leftOut, "The disk is still too small, so enlarge it too.")
	}
	a := m.printer().CancelReassignment(cancelled)
	return &FirstStep{
		Kind: FirstCancel, Text: sentences(advice.StopMover, "Then cancel the copies to this disk."),
		Note: sentences(leftOut, a.Note()), Commands: a.Commands,
		typed: "--details", onScreen: sentences(leftOut, "This flag prints the commands."),
	}
}

// originalReplicas returns the replicas from before a running reassignment.
func (p *partition) originalReplicas() []int32 {
	return slices.DeleteFunc(slices.Clone(p.Replicas), func(id int32) bool { return slices.Contains(p.Adding, id) })
}

// mayCancelMove reports whether a partition keeps its in-sync replicas if its reassignment is cancelled. Kafka then deletes all added
// replicas, also those that are in sync. Kafka: PartitionReassignmentRevert.
func (p *partition) mayCancelMove() bool {
	isInSync := func(id int32) bool { return slices.Contains(p.ISR, id) }
	lags := func(id int32) bool { return !isInSync(id) }
	hasLeader := len(p.ISR) > 0 && valueOf(p.Leader) >= 0 // files show only that a leader is missing
	return hasLeader && (!slices.ContainsFunc(p.Adding, isInSync) || !slices.ContainsFunc(p.originalReplicas(), lags))
}

// writeCancellations writes the cancellation for each volume that a move overfills. The ways to free space have that of their own.
func (r *Result) writeCancellations(l layout.Writer) {
	if r.model == nil { // the result was read from JSON
		return
	}
	for _, v := range r.model.volumes {
		isTarget := r.Target != nil && len(r.Target.First) > 0 && slices.ContainsFunc(v.dirs, func(d *logDir) bool { return d.name() == r.Target.Name })
		if r.model.lackedByMove(v, v.usage) > 0 && !isTarget {
			step := r.model.cancellation(v)
			l.Heading(fmt.Sprintf("The move does not fit into %s", v.dirs[0].name()))
			l.Item("-", step.Text, step.Note, step.Commands)
		}
	}
}
