package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file forecasts the writes that a listing cannot tell from the end of a replica's copy. They are no throughput, so they give only a
// time: that of an alarm, or of an early notice if something speaks for a copy.

// flood is when such writes fill a volume if they last.
type flood struct {
	topic  *topic // with the fastest of them
	fullIn units.Millis
}

// possibleFlood returns the writes of that kind to a replica. Its pace is 0 if there are none, or if the throughput is known otherwise.
func (r *replica) possibleFlood() estimate.Copy {
	p, found := r.partition, r.partition.estimate.CopyOf(r.Log)
	// The dates of another replica do not refute a second size, so its listing must not remove this alarm.
	isUndated := found.Sign == estimate.Slowed && p.topic.mayHaveSurged() && p.topic.estimate.Surge == 0 && p.rate.Source != sourceSetting
	if r.orphan || p.rate.Known() && !isUndated {
		return estimate.Copy{}
	}
	return found
}

// mayBeFlooded reports whether a replica has such writes. The size and the retention then say nothing about the throughput.
func (p *partition) mayBeFlooded() bool {
	return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.possibleFlood().Pace > 0 })
}

// findFloods sets the flood of a volume that raises the alarm, and its early notice.
func (m *model) findFloods(v *volume) {
	// A lagging replica ends at the size of its leader, unless there is a flood. So that is excused only while there is room to spare.
	isTight := sum(v.used(), v.moved.toReceive) > m.limit().Of(v.total)
	isOverfilled := m.lackedByMove(v, v.usage) > 0 // that has an alarm of its own
	alarms := func(s estimate.Sign) bool {
		return s == estimate.NoSign || s == estimate.Lagging && isTight && !isOverfilled
	}
	// Weaker evidence is enough if there is no time for another scan.
	v.flood = m.floodOn(v, func(s estimate.Sign) bool { return alarms(s) || s == estimate.Slowed })
	if v.flood != nil && v.flood.fullIn > units.Day {
		v.flood = m.floodOn(v, alarms)
	}
	if f := m.floodOn(v, func(estimate.Sign) bool { return true }); f != nil && (v.notice == nil || f.fullIn < v.notice.FullIn) {
		v.floodNotice = &EarlyNotice{Topic: f.topic.Name, Change: ChangeRise, FullIn: f.fullIn, mayBeCopy: true}
	}
}

// floodOn returns when the possible floods with some signs fill a volume, or nil if they do not.
func (m *model) floodOn(v *volume, counts func(estimate.Sign) bool) *flood {
	var added []units.Bytes
	paces := map[*topic]estimate.PerDay{}
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			f, t := r.possibleFlood(), r.partition.topic
			if f.Pace == 0 || !counts(f.Sign) {
				continue
			}
			if added == nil {
				added = make([]units.Bytes, len(m.times))
			}
			paces[t] = sum(paces[t], f.Pace)
			for i, at := range m.times {
				added[i] = sum(added[i], r.growthAt(f.Pace, at))
			}
		}
	}
	if added == nil || v.total == 0 {
		return nil
	}
	full := m.reach(v.room(), func(i int) units.Bytes { return sum(v.usage[i].likely(), added[i]) })
	if full == nil {
		return nil
	}
	return &flood{slices.MaxFunc(m.largest, func(a, b *topic) int { return cmp.Compare(paces[a], paces[b]) }), *full}
}

// growthAt returns what some writes add to a replica within a period, as far as its retention keeps them.
func (r *replica) growthAt(pace estimate.PerDay, period units.Millis) units.Bytes {
	c := &r.partition.topic.planned
	size := sum(r.Bytes, written(pace, period))
	if retention, limited := c.localTime(); limited && period > retention { // today's records have expired by then
		size = sum(written(pace, retention), c.log.SegmentBytes)
	}
	if _, limit := c.log.LocalRetention(); limit >= 0 && c.log.Delete {
		size = min(size, sum(limit, c.log.SegmentBytes))
	}
	return max(size-r.Bytes, 0)
}

// judgeFlood brings the forecast of a volume forward to the time of its flood.
func (v *volume) judgeFlood(verdict Verdict, full Period) (Verdict, Period) {
	sooner := cmp.Or(full.Earliest, full.Latest)
	if v.flood == nil || verdict != Unknown && sooner != nil && *sooner <= v.flood.fullIn {
		return verdict, full
	}
	if verdict != Fills {
		verdict = MayFill
	}
	return verdict, Period{&v.flood.fullIn, full.Latest} // see [LogDir.flood]
}

// flood returns the one that gives a log directory its earliest time, or nil.
func (d *LogDir) flood() *flood {
	if d.dir == nil || d.dir.volume.flood == nil || d.FullIn.Earliest != &d.dir.volume.flood.fullIn {
		return nil
	}
	return d.dir.volume.flood
}

// aboutFlood returns the statement for a log directory whose time is that of a possible flood.
func (r *Result) aboutFlood(d *LogDir, s summary, isOld bool) statement {
	w, name := brief.Words{}, core.Printable(d.flood().topic.Name)
	s.state.OneSentence = true
	st := statement{Fact: s.state, dir: d}
	if !isOld {
		st.Fact = brief.Due{Disk: r.subject(d), Outlook: s.state.Outlook}
	}
	st.Only = []brief.Part{w.Say("if the fast writes to %s last", name)}
	if r.unconfirmedSurge() != d.flood().topic { // otherwise its doubt says what was seen
		st.next = []brief.Part{w.Say("the fast writes to %s are either a flood or a replica's copy, and this input does not show which", name)}
	}
	return st
}

const liveScan = "partsize scan --bootstrap-server HOST:PORT" //text:no

// checkFlood returns the step that tells a flood from a copy.
func (a *adviser) checkFlood() *FirstStep {
	return &FirstStep{
		Kind: FirstCheck, Text: "Scan the running cluster, which tells a flood from a copy.", Commands: []string{liveScan},
		Note:  fmt.Sprintf("If it is a flood, throttle or pause the producers of %s.", a.d.flood().topic.Name),
		typed: liveScan, settles: gap.Run(liveScan),
	}
}
