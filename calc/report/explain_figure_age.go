package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// ageReceipt breaks down the minimum or maximum age of the oldest readable record.
//
// The maximum is the age of a segment's first record just before the segment is deleted. The minimum is the
// age of the next segment's first record just after. Time retention deletes a segment at the first check at
// which its newest record is older than retention.ms. Size retention deletes it at the first check after
// retention.bytes were written behind it.
func ageReceipt(a *core.Answer, most bool) (r Receipt) {
	t := a.Timeline
	ages := t.Ages()
	r.of = ofMillis
	r.Title = "Minimum age of the oldest record"
	at, age := ages.LeastAt, ages.Readable.Low
	if most {
		r.Title = "Maximum age of the oldest record"
		at, age = ages.MostAt, ages.Readable.High
	}
	if ages.Readable.Empty() {
		r.Title = "No records"
		r.note("The log never contains a readable record.")
		return r
	}
	r.at = at
	r.Total = ReceiptLine{What: "At " + Clock(at, 1), Value: int64(age)}
	if age == 0 {
		r.note("The log is empty at that time: %s.", whyEmpty(t, at))
		return r
	}
	o := ageSearch{r: &r, t: t, sizes: outcome.SizesOf(a), at: at, first: at - age}
	if outcome.ConfigAt(a, at).Compact {
		o.why = "on a compacted topic, the age depends on when the record's key is written again, and on how cleanings merge segments"
	}
	if o.why != "" || !o.find(most) || !o.explain(most) {
		r.Lines = nil
		r.add("Current time", "", "", ruleNone, int64(at))
		r.add("Minus the time the record was written", "", "", ruleNone, -int64(o.first))
		r.note("No detailed breakdown is available: %s.", o.why)
	}
	return r
}

func whyEmpty(t *sim.Timeline, at units.Millis) string {
	if t.Counts().Deletions == 0 {
		return "no records have been written yet"
	}
	return "retention deleted all records at " + Clock(at, 1)
}

// ageSearch finds the segment and the deletion that determine a record's age.
type ageSearch struct {
	r         *Receipt
	t         *sim.Timeline
	sizes     format.Sizes
	at, first units.Millis
	gone      sim.Life // the segment that is deleted at that time
	next      sim.Life // the following segment
	last      bool     // there is no following segment
	reason    sim.Reason
	config    sim.LogConfig
	why       string // the reason why there is no breakdown
}

// find locates the deleted segment: the record's own, or the one before it.
func (o *ageSearch) find(most bool) bool {
	simulation := o.t.At(o.at - 1)
	var live []sim.Life
	for _, l := range simulation.Lives() {
		if !l.Deleted {
			live = append(live, l)
		}
	}
	o.config = simulation.Config()
	i := 0
	for i < len(live) && live[i].First != o.first {
		i++
	}
	if !most {
		i--
	}
	if i < 0 || i >= len(live) {
		o.why = "the record's segment is in remote storage, or was created in the same millisecond"
		return false
	}
	o.gone = live[i]
	if o.last = i+1 == len(live); !o.last {
		o.next = live[i+1]
	}
	for e := range o.t.Events(o.at, o.at) {
		if e.Kind == sim.Delete && e.Base == o.gone.Base {
			o.reason = e.Reason
		}
	}
	if o.reason == "" {
		o.why = "the simulation ends or the topic is deleted before retention deletes the record"
	}
	return o.reason != ""
}

// explain adds the lines.
func (o *ageSearch) explain(most bool) bool {
	c := &o.config
	switch {
	case outcome.KeyOf(o.reason) == "retention.ms" && c.RetentionMs >= 0:
		o.byTime(most, c.RetentionMs)
	case o.reason == sim.BySize && c.RetentionBytes >= 0:
		o.bySize(c.RetentionBytes)
	default:
		o.why = "the deletion reason is " + string(o.reason)
		return false
	}
	return true
}

func (o *ageSearch) byTime(most bool, limit units.Millis) {
	newest := o.gone.Newest
	check := int64(o.at - newest - limit)
	if most {
		by, note := sim.Reason(""), "from the first to the newest record of the active segment"
		if !o.last {
			by, note = o.rolledBy(), "from its first to its newest record; rolled by"
		}
		o.r.add("Segment is active", note, outcome.KeyOf(by), ruleRoll, int64(newest-o.first))
	}
	o.r.add("Retention time", "measured from the segment's newest record:", "retention.ms", ruleByTime, int64(limit))
	o.r.add("Wait for the next retention check", "checks run every", outcome.CheckKey, ruleCheck, check)
	if !most {
		o.r.add("Gap to the next segment's first record", "after the newest record of the deleted segment; see", "segment.bytes", ruleNewest, int64(newest-o.first))
	}
}

// rolledBy returns the reason why the deleted segment rolled.
func (o *ageSearch) rolledBy() (by sim.Reason) {
	if o.next.First == units.Never {
		return ""
	}
	for e := range o.t.Events(o.next.First, o.next.First) {
		if e.Kind == sim.Roll && e.Base == o.next.Base {
			by = e.Reason
		}
	}
	return by
}

func (o *ageSearch) bySize(limit units.Bytes) {
	full := o.filled(limit)
	o.r.add("Time until newer segments reach "+settingText(o.sizes, limit), "the older segment can then be deleted by", "retention.bytes", ruleBySize, int64(full-o.first))
	o.r.add("Wait for the next retention check", "checks run every", outcome.CheckKey, ruleCheck, int64(o.at-full))
}

// filled returns the time at which the segments after the deleted one reached limit.
func (o *ageSearch) filled(limit units.Bytes) units.Millis {
	behind := func(sim *sim.Simulation) (sum units.Bytes) {
		for _, l := range sim.Lives() {
			if !l.Deleted && l.Base > o.gone.Base {
				sum += l.Bytes
			}
		}
		return sum
	}
	// The limit was not reached at the previous check, or the segment would have been deleted then.
	low, high := max(o.first, o.at-2*units.Hour), o.at
	from := o.t.At(low)
	if behind(from) >= limit {
		low = o.first
		from = o.t.At(low)
	}
	for low+1 < high {
		middle := low + (high-low)/2
		sim := from.Clone()
		for {
			next, ok := sim.Next()
			if !ok || next > middle {
				break
			}
			sim.StepBefore(middle+1, false)
		}
		if behind(sim) >= limit {
			high = middle
		} else {
			low, from = middle, sim
		}
	}
	return high
}
