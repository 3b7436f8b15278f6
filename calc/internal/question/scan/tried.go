package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file calculates the space that the what-ifs free: the difference between the forecasts with and without them, just after the deletion.

// After is a log directory just after the what-ifs have deleted records.
type After struct {
	Freed  units.Bytes   // on its volume
	Shares []units.Bytes // in the order of [LogDir.Shares]
}

// tried is the effect of the what-ifs that lower a retention. The zero value has none.
type tried struct {
	freed     map[*logDir][layers]units.Bytes
	total     units.Bytes
	estimated bool   // a freed size rests on an estimated throughput
	unknown   bool   // the input does not show what some change frees
	obstacle  string // a sentence about the largest topic on which retention does not run, or ""
	lowered   bool
}

func (t *tried) freedIn(d *logDir) units.Bytes {
	freed := t.freed[d]
	return sum(freed[:]...)
}

func (t *tried) freedOn(v *volume) (freed units.Bytes) {
	for _, d := range v.dirs {
		freed = sum(freed, t.freedIn(d))
	}
	return freed
}

// after returns the shares of a log directory once the records are deleted, or nil if nothing is freed on its volume.
func (t *tried) after(d *logDir, shares []Share) *After {
	a := &After{Freed: t.freedOn(d.volume)}
	if a.Freed == 0 {
		return nil
	}
	for k, share := range shares {
		a.Shares = append(a.Shares, share.Bytes-t.freed[d][k])
	}
	return a
}

// lowersRetention reports whether the what-ifs tighten a limit of the local log. A setting for a limit that no file shows only completes
// the input, and so lowers nothing.
func (t *topic) lowersRetention() bool {
	ms, bytes := t.today.log.LocalRetention()
	newMs, newBytes := t.planned.log.LocalRetention()
	lowersTime := t.today.timeKnown && isTighter(newMs, ms)
	lowersSize := t.today.sizeKnown && isTighter(newBytes, bytes)
	addsDelete := t.today.policyKnown && t.planned.log.Delete && !t.today.log.Delete
	return lowersTime || lowersSize || addsDelete
}

// isTighter compares two limits, of which a negative one is none.
func isTighter[T ~int64](limit, other T) bool { return limit >= 0 && (other < 0 || limit < other) }

// try measures the effect of the what-ifs. It needs the times of the forecast.
func (m *model) try() {
	effect := tried{freed: map[*logDir][layers]units.Bytes{}}
	without, with := m.newForecaster(), m.newForecaster()
	for _, t := range m.largest {
		if !t.lowersRetention() {
			continue
		}
		effect.lowered = true
		before, paused := effect.total, pause{}
		for r := range t.replicas {
			// Retention does not run on this replica, so a lower one frees nothing there. The reason is kept for the sentence about the
			// topic.
			if r.skipsRetention() {
				paused = r.pause
				continue
			}
			if r.keepsSize() { // an orphan, or a replica whose throughput or storage is unknown
				// It is not simulated, so "frees nothing" could be untrue. That is certain only without the delete policy, for an orphan,
				// or for an empty replica.
				mayShrink := t.planned.log.Delete && !r.orphan && r.Bytes > 0
				effect.unknown = effect.unknown || mayShrink
				continue
			}
			freed := deletedBy(without, with, r, &t.today, &t.planned)
			shares := effect.freed[r.dir]
			shares[t.layer] += freed
			effect.freed[r.dir] = shares
			effect.total = sum(effect.total, freed)
		}
		effect.estimated = effect.estimated || t.estimated && effect.total > before // an estimate matters only if this topic frees something
		effect.obstacle = cmp.Or(effect.obstacle, t.retentionStops(paused, effect.total > before))
	}
	m.tried = effect
}

// deletedBy returns what a config deletes of a replica, once the next retention check has run and its files are gone. What today's config deletes
// anyway does not count, nor do records that are not written yet. The forecasters have the same times.
func deletedBy(without, with *forecaster, r *replica, today, planned *config) units.Bytes {
	at := afterDeletion(with.model.times, planned)
	kept := min(without.usageOf(r, today)[at].mean, r.size())
	return max(kept-with.usageOf(r, planned)[at].mean, 0)
}

// afterDeletion returns the index of the first usage after that check. A usage is the peak since the previous time.
func afterDeletion(times []units.Millis, c *config) int {
	at, _ := slices.BinarySearch(times, c.deletionTime())
	return min(at+1, len(times)-1)
}

// retentionStops says why a lower retention does not apply to some replicas of a topic, or returns "".
func (t *topic) retentionStops(paused pause, frees bool) string {
	switch {
	case !t.planned.log.Delete:
		return fmt.Sprintf("Retention does not run on topic %s, because its cleanup.policy does not include delete.", t.Name)
	case paused.movesTo != nil:
		return fmt.Sprintf("Retention does not run on the replicas of %s that are moving between log directories, so it frees nothing there.", t.Name)
	case paused.skipsRetention():
		return fmt.Sprintf("Retention may not run on the replicas of %s that exceed their size limit, so nothing counts as freed there.", t.Name)
	case !frees && t.isBlocked():
		return fmt.Sprintf("Retention by time is blocked in topic %s.", t.Name)
	}
	return ""
}

// freedText returns the freed size with its scope, such as "560 GiB per broker".
func (r *Result) freedText() string {
	t := &r.model.tried
	switch {
	case len(r.LogDirs) == 1:
		return r.Units.Size(t.total)
	case r.Brokers > 1 && r.model.isAlikeOnAllBrokers(t.freedIn):
		return fmt.Sprintf("%s per broker", r.Units.Size(t.total/units.Bytes(r.Brokers)))
	}
	return fmt.Sprintf("%s in total", r.Units.Size(t.total))
}

// isAlikeOnAllBrokers reports whether the sum of some size is within a twentieth on all brokers.
func (m *model) isAlikeOnAllBrokers(size func(*logDir) units.Bytes) bool {
	sums := map[*snapshot.Broker]units.Bytes{}
	for _, d := range m.dirs {
		sums[d.Broker] = sum(sums[d.Broker], size(d))
	}
	least, most := units.Bytes(units.Never), units.Bytes(0)
	for _, bytes := range sums {
		least = min(least, bytes)
		most = max(most, bytes)
	}
	return len(sums) == m.brokerCount() && most-least <= most/20
}

// effect says what the what-ifs free and lose. It is nil without any, or without a forecast.
func (r *Result) effect() *brief.Tried {
	if len(r.WhatIf) == 0 || !r.HasForecast() {
		return nil
	}
	t, e := &r.model.tried, &brief.Tried{UnknownToday: r.model.unknownRetentionToday()}
	e.Loss, e.Unread, _ = r.model.whatIfLoss()
	e.Loss = format.SpellOut(e.Loss)
	switch {
	case t.total > 0:
		e.Text = brief.Frees(r.freedText(), e.Loss != "")
	case t.unknown:
		e.Text = "The input does not show what this frees"
	case t.lowered || e.Loss != "":
		e.Text = "Frees nothing now"
	}
	return e
}

// hidesEffect reports whether only retentions are tried, and the input does not show what they free. The levels are then today's.
func (r *Result) hidesEffect() bool {
	m := r.model
	isOtherSetting := func(p conf.Edit) bool { return !strings.Contains(p.Key, "retention.") }
	return r.HasForecast() && m.tried.total == 0 && !slices.ContainsFunc(m.whatIf(), isOtherSetting) &&
		(m.tried.unknown || m.topicsWhere((*topic).replacesUnknownRetention) != "")
}

// unfreed returns the sentences about what a lower retention does not free, or "".
func (t *tried) unfreed() string {
	switch {
	case !t.lowered || t.total > 0:
		return t.obstacle
	case t.unknown:
		return sentences("The input does not show what the change frees.", t.obstacle)
	}
	return sentences("The change frees nothing now.", cmp.Or(t.obstacle, "No whole segment is beyond the new limit."))
}

// shift returns the usage of the disk that matters most, before and after the what-ifs. ok is false if they do not change it.
func (r *Result) shift() (s brief.Shift, ok bool) {
	m, w := r.model, brief.Words{Units: r.Units}
	if len(r.WhatIf) == 0 || !r.HasForecast() {
		return s, false
	}
	moved := m.movedFrom()
	// The volumes already count the moves as done, and the deletions as not yet done.
	before := func(d *LogDir) units.Bytes { return d.dir.volume.used() + moved[d.dir.volume] }
	after := func(d *LogDir) units.Bytes { return d.dir.volume.used() - m.tried.freedOn(d.dir.volume) }
	from, to := r.fullestBy(before), r.fullestBy(after)
	if worst := &r.LogDirs[0]; worst.fillsUp() { // a disk that still fills up matters more than the fullest
		from, to = worst, worst
		s.Still = r.outlook(worst.Verdict, worst.FullIn)
	}
	s.From = from.levelOf(before(from))
	s.To = to.levelOf(after(to))
	s.Exact = m.tried.total == 0 // a move has a known size, and a deletion is simulated
	switch {
	// The outlook in s.Still is that of one disk, so "each broker" is used only without it.
	case !from.fillsUp() && r.isSameOnEachBroker(before) && r.isSameOnEachBroker(after):
		s.Disk = brief.EachBroker{}
	case from == to:
		s.Disk = r.subject(from)
	default: // another disk is the fullest afterwards
		s.Disk = brief.FullestDisk{}
	}
	// A drop counts only if the two figures differ as they are printed: "drops from 80 % to 80 %" says nothing. A move can also make the
	// fullest disk fuller, which is no drop.
	if s.Shows(w) && m.fullness(to, after(to)) < m.fullness(from, before(from)) {
		if !from.fillsUp() {
			if from != to || s.Disk == (brief.EachBroker{}) { // the headline names no single disk
				to = r.fullestBy(m.peakAfterDrop)
			}
			s.Again = r.riseAfter(s.To, to)
		}
		return s, true
	}
	return r.rise()
}

// riseAfter returns the peak of a disk, which a plan of the same change shows, unless it is about the level after a drop.
func (r *Result) riseAfter(dropped brief.Level, d *LogDir) (none brief.Level) {
	peak := d.levelOf(r.model.peakAfterDrop(d))
	isAboveLimit := peak.Size > 0 && r.model.limit().Status(peak.Bytes, peak.Size) != brief.OK
	level := dropped.Bytes
	if dropped.Size > 0 && peak.Size > 0 { // they may be of different disks
		level = scaled(dropped.Bytes, peak.Size, dropped.Size)
	}
	isHigher := peak.Bytes > level && (brief.Shift{From: dropped, To: peak}).Shows(brief.Words{Units: r.Units})
	tolerance := cmp.Or(peak.Size/100, level/10) // one percentage point, if the size is known
	if len(d.dir.volume.guessed) > 0 || !isHigher || !isAboveLimit && peak.Bytes <= sum(level, tolerance) {
		return none
	}
	return peak
}

// peakAfterDrop returns the highest usage of a volume once the what-ifs have freed their space, or 0 without a forecast. The forecast
// itself starts with today's usage.
func (m *model) peakAfterDrop(d *LogDir) units.Bytes {
	peak, _ := m.peaksAfterDrop(d)
	return peak
}

// peaksAfterDrop is [model.peakAfterDrop] with the upper end.
func (m *model) peaksAfterDrop(d *LogDir) (likely, high units.Bytes) {
	if d.Peak == nil {
		return 0, 0
	}
	v := d.dir.volume
	later, halfway := v.usage, v.replicas-m.tried.freedOn(v)/2
	for len(later) > 1 && halfway < v.replicas && later[0].likely() > halfway {
		later = later[1:]
	}
	for len(later) > 1 && later[1].likely() < later[0].likely() { // the topics are checked one after another
		later = later[1:]
	}
	likely, _ = later.peak()
	for len(later) > 1 && later[1].highest() < later[0].highest() { // at the upper end, the check runs later
		later = later[1:]
	}
	_, high = later.peak()
	return sum(v.used()-v.replicas, likely), sum(v.used()-v.replicas, max(high, likely))
}

// peak returns the highest usage of the volume in the forecast, or 0 if there is none.
func (d *LogDir) peak() units.Bytes { return valueOf(cmp.Or(d.VolumePeak, d.Peak)) }

// rise is [Result.shift] for what-ifs that let a disk grow by over a tenth, if the forecast gives no verdict.
func (r *Result) rise() (s brief.Shift, ok bool) {
	changed := func(t *topic) bool { return t.planned != t.today && t.today.limitKnown() }
	if r.LogDirs[0].Verdict != Unknown || !slices.ContainsFunc(r.model.topics, changed) {
		return s, false
	}
	// Each disk needs a peak, and one that rests on an unknown retention would be no effect of the what-ifs.
	if slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Peak == nil || len(d.dir.volume.guessed) > 0 }) {
		return s, false
	}
	d := r.fullestBy((*LogDir).peak)
	s = brief.Shift{Disk: r.subject(d), From: d.levelOf(d.used()), To: d.levelOf(d.peak()), Within: r.Horizon}
	return s, d.peak() > sum(d.used(), d.used()/10)
}

// movedFrom returns the bytes that the moves among the what-ifs take from each volume. They are negative for a destination.
func (m *model) movedFrom() map[*volume]units.Bytes {
	moved := map[*volume]units.Bytes{}
	for _, mv := range m.moved {
		moved[mv.to.volume] -= mv.size()
		if i := slices.IndexFunc(m.dirs, func(d *logDir) bool { return d.Broker.ID == mv.Broker && d.Index == mv.Dir }); i >= 0 {
			moved[m.dirs[i].volume] += mv.size()
		}
	}
	return moved
}
