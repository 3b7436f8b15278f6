package report

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Receipt is the breakdown of a figure. Its lines add up to the total exactly.
type Receipt struct {
	Title string
	Unit  string // of the amounts; "" if each amount has its own
	Lines []ReceiptLine
	Total ReceiptLine
	Notes []Words // remarks; without lines, the reason why there is no breakdown
	of    quantity
	at    units.Millis // the time whose configuration the lines refer to
}

// ReceiptLine is one term of a breakdown, or a factor that multiplies the lines above it.
type ReceiptLine struct {
	What   string
	Note   string // an explanatory phrase; Key follows it
	Key    string // the setting responsible, or ""
	Set    string // the setting's value if a scheduled change has altered it, or ""
	Rule   Rule
	Value  int64  // bytes, milliseconds or a count
	Times  bool   // Value is a factor
	Amount string // Value in the breakdown's unit, rounded so that the amounts add up
}

// quantity is the dimension of a breakdown.
type quantity uint8

const (
	ofBytes quantity = iota
	ofMillis
	ofThings
)

// The figures that have a breakdown.
const (
	OfPeak     = "peak"
	OfLow      = "low"  // steady-state minimum
	OfHigh     = "high" // steady-state maximum
	OfYoungest = "youngest"
	OfOldest   = "oldest"
	OfAll      = "all" // all partitions and replicas
	OfSegments = "segments"
	OfFiles    = "files"
	OfMaps     = "maps"
	OfIndexes  = "indexes"
	OfLengths  = "lengths" // apparent size
	OfBound    = "bound"
)

// ReceiptOf returns the breakdown of a figure, named by one of the Of constants.
func ReceiptOf(a *core.Answer, of string) (r Receipt) {
	switch of {
	case OfPeak:
		r = peakReceipt(a)
	case OfLow, OfHigh:
		r = bandReceipt(a, of == OfHigh)
	case OfYoungest, OfOldest:
		r = ageReceipt(a, of == OfOldest)
	case OfAll:
		r = allReceipt(a)
	case OfSegments, OfFiles, OfMaps:
		r = filesReceipt(a, of)
	case OfIndexes:
		r = indexReceipt(a)
	case OfLengths:
		r = lengthReceipt(a)
	case OfBound:
		r = boundReceipt(a)
	}
	r.amounts(outcome.SizesOf(a).Units)
	first, then := a.Scenario.Log(), outcome.ConfigAt(a, r.at)
	for i := range r.Lines {
		if l := &r.Lines[i]; valueOf(&then, l.Key) != valueOf(&first, l.Key) {
			l.Set = valueOf(&then, l.Key)
		}
	}
	return r
}

// valueOf formats the value of a retention setting, and returns "" for any other key. Roll and index settings
// are left out because the segments on disk may have been written under several values.
func valueOf(c *sim.LogConfig, key string) string {
	switch conf.IDOf(key) {
	case conf.RetentionMs:
		return c.RetentionMs.Text()
	case conf.RetentionBytes:
		return c.RetentionBytes.ShortText()
	case conf.LocalRetentionMs:
		return c.LocalRetentionMs.Text()
	case conf.LocalRetentionBytes:
		return c.LocalRetentionBytes.ShortText()
	case conf.FileDeleteDelayMs:
		return c.FileDeleteDelayMs.Text()
	}
	return ""
}

func (r *Receipt) add(what, note, key string, rule Rule, value int64) {
	if value != 0 {
		r.Lines = append(r.Lines, ReceiptLine{What: what, Note: note, Key: key, Rule: rule, Value: value})
	}
}

func (r *Receipt) times(what, key string, rule Rule, by int64) {
	r.Lines = append(r.Lines, ReceiptLine{What: what, Key: key, Rule: rule, Value: by, Times: true})
}

func (r *Receipt) note(text string, v ...any) {
	var w Words
	w.say(fmt.Sprintf(text, v...))
	r.Notes = append(r.Notes, w)
}

// amounts formats the values of the lines and the total.
func (r *Receipt) amounts(units format.Units) {
	if r.of == ofBytes {
		r.sizes(units)
	}
	for i := range r.Lines {
		if l := &r.Lines[i]; l.Times {
			l.Amount = "×" + space + Number(l.Value)
		} else if r.of != ofBytes {
			l.Amount = r.of.text(l.Value)
		}
	}
	if r.of != ofBytes {
		r.Total.Amount = r.of.text(r.Total.Value)
	}
}

func (q quantity) text(n int64) string {
	if q != ofMillis {
		return Number(n)
	}
	// A time may break between its parts, not before a unit.
	parts := strings.Split(clock(units.Millis(n), 1, true), space)
	for i := 1; i < len(parts); i += 2 {
		parts[i/2] = parts[i-1] + space + parts[i]
	}
	return strings.Join(parts[:len(parts)/2], " ")
}

// sizes formats the parts in thousandths of the total's unit, rounded so that they add up.
func (r *Receipt) sizes(sizeUnits format.Units) {
	unit := sizeUnits.UnitFor(units.Bytes(r.Total.Value))
	r.Unit = unit.Name
	if unit.Size == 1 {
		for i := range r.Lines {
			r.Lines[i].Amount = Number(r.Lines[i].Value)
		}
		r.Total.Amount = Number(r.Total.Value)
		return
	}
	thousandths := func(b int64) int64 {
		return int64(float64(b)/float64(unit.Size)*1000 + 0.5)
	}
	var sum, shown int64
	for i := range r.Lines {
		l := &r.Lines[i]
		if l.Times {
			continue
		}
		sum += l.Value
		n := thousandths(sum) - shown
		shown += n
		l.Amount = fmt.Sprintf("%d.%03d", n/1000, n%1000)
		if n == 0 && l.Value > 0 {
			l.Amount = "<" + space + "0.001"
		}
	}
	n := thousandths(r.Total.Value)
	r.Total.Amount = fmt.Sprintf("%d.%03d", n/1000, n%1000)
}

// Exactly returns the total in bytes, or "" if the breakdown is not of a size.
func (r *Receipt) Exactly() string {
	if r.of == ofBytes {
		return units.Bytes(r.Total.Value).Exact()
	}
	return ""
}

func peakReceipt(a *core.Answer) (r Receipt) {
	at, u := AtPeak(a.Timeline)
	r = diskReceipt(a, at, u)
	r.Title, r.Total.What = "Peak disk usage per partition", "Peak, at "+Clock(at, 1)
	r.short(a)
	return r
}

// bandReceipt breaks down the minimum or maximum of the steady state.
func bandReceipt(a *core.Answer, most bool) (r Receipt) {
	band, ok := a.Timeline.Band()
	if !ok {
		r.Title = "No steady state"
		r.note("Disk usage does not settle into a repeating pattern within the simulated time.")
		return r
	}
	at, bytes, title := band.LeastAt, band.Allocated.Low, "Steady-state minimum per partition"
	if most {
		at, bytes, title = band.MostAt, band.Allocated.High, "Steady-state maximum per partition"
	}
	r = diskReceipt(a, at, usageAt(a.Timeline, at, bytes))
	r.Title, r.Total.What = title, "First reached at "+Clock(at, 1)
	return r
}

// diskReceipt breaks down the disk usage at a point in time, as du reports it.
func diskReceipt(a *core.Answer, at units.Millis, u sim.Usage) (r Receipt) {
	s := sampleOf(at, u)
	r.Total.Value = int64(s.total())
	overhead := func() {
		r.add(overheadLabel, "for "+count(u.Segments, "live segment", "live segments")+"; index size depends on", "index.interval.bytes", ruleIndex, int64(s.rest))
	}
	if u.Log > 0 && u.Clean+u.Dirty == u.Log && outcome.ConfigAt(a, at+1).Compact {
		r.at = at
		r.addCompacted(u)
		overhead()
		return r
	}
	last, ok := lastCheck(a, at)
	local := outcome.LocalRetention(outcome.ConfigAt(a, last.at))
	r.at, last.reason = last.at, outcome.RootReason(a, outcome.ConfigAt(a, last.at), last.reason)
	since := u.Log - last.log
	left, came, until, key, rule := "Retained after the last retention check", "Written since then", "; checks run every", outcome.CheckKey, ruleCheck
	if b := a.Bound; b.OK && at-last.at > a.Scenario.Broker().RetentionCheckInterval {
		// Later checks had nothing to delete.
		left, came, until, key, rule = "Retained after the last deletion", "Written since then", "; no whole segment has expired, see", b.Terms[1].Keys[0], ruleDeletable
	}
	switch {
	case !ok || since < 0:
		r.add("Live segments", "all data written in "+Span(at)+" at the rate of", throughputKey(a.Scenario), ruleAppend, int64(s.log))
	case outcome.IsSizeReason(last.reason) && local.Bytes >= 0 && last.log >= local.Bytes:
		r.add("Retention size", "", local.BytesKey, ruleBySize, int64(local.Bytes))
		r.add("Partial segment above the limit", "Kafka deletes only whole segments of", "segment.bytes", ruleDeletable, int64(last.log-local.Bytes))
		r.add("Written since the last deletion", "in the "+Span(at-last.at)+" since "+Clock(last.at, units.Second)+until, key, rule, int64(since))
	default:
		r.add(left, "at "+Clock(last.at, units.Second)+"; whole segments within", outcome.KeyOf(last.reason), ruleOf(last.reason), int64(last.log))
		r.add(came, "in "+Span(at-last.at)+until, key, rule, int64(since))
	}
	if n := u.OpenFiles - u.Segments; s.wait > 0 {
		r.add(count(n, "deleted segment", "deleted segments"), "files remain on disk for", "file.delete.delay.ms", ruleRemove, int64(s.wait))
	}
	overhead()
	return r
}

// short adds the rule-of-thumb formula and the reasons why the simulation differs from it.
func (r *Receipt) short(a *core.Answer) {
	f := a.Short
	if !f.OK {
		return
	}
	var w Words
	w.say("Quick estimate: " + f.Formula + " = ")
	w.figure(sizeText(a, f.OnDisk))
	w.say(".")
	if f.Differs {
		w.say(" " + estimateDiffers(f))
	}
	r.Notes = append(r.Notes, w)
}

// estimateDiffers explains why the simulated peak differs from the rule-of-thumb formula.
func estimateDiffers(f core.ShortFormula) string {
	text := "The simulated peak differs by more than 10" + space + "%."
	for _, why := range f.Why {
		text += " " + format.Sentence(why)
	}
	return text
}

// allReceipt breaks down the peak of all partitions and replicas.
func allReceipt(a *core.Answer) (r Receipt) {
	r.Title = "All partitions and replicas"
	peak := outcome.ReplicaPeak(a)
	p, n := a.Scenario.Partitions(), a.Scenario.ReplicationFactor()
	r.Total = ReceiptLine{What: "Total across all brokers", Value: int64(TopicPeak(a))}
	if TopicPeak(a) == outcome.MaxBytes {
		r.note("The total is too large to calculate.")
		return r
	}
	if a.Scenario.Skewed() {
		r.add("Peak of all partitions together", "one replica each; throughput is uneven by", "skew", rulePerLog, int64(outcome.PartitionsPeak(a)))
	} else {
		r.add("Peak of one replica", "limits apply per partition, including", "retention.bytes", rulePerLog, int64(peak))
		r.times("Partitions", "partitions", rulePerLog, p)
	}
	r.times("Replication factor", "replication.factor", rulePerLog, n)
	r.note("Assumes that all replicas peak at the same time. Some tools report only the leaders of a topic, which use %s.",
		sizeText(a, outcome.PartitionsPeak(a)))
	return r
}

// AtPeak returns the time of peak disk usage and the usage at that time.
func AtPeak(t *sim.Timeline) (units.Millis, sim.Usage) {
	return t.Peak().Allocated.At, t.AtPeak()
}

// usageAt returns the usage within millisecond at whose allocated size equals bytes.
func usageAt(t *sim.Timeline, at units.Millis, bytes units.Bytes) sim.Usage {
	return stateAt(t, at, func(u *sim.Usage) bool { return u.Allocated == bytes }).Usage()
}

// stateAt returns the state within millisecond at that satisfies holds, or else the state at its end.
func stateAt(t *sim.Timeline, at units.Millis, holds func(*sim.Usage) bool) *sim.Simulation {
	sim := t.At(at)
	if u := sim.Usage(); holds(&u) {
		return sim
	}
	// The state changed again within the same millisecond.
	sim = t.At(at - 1)
	for {
		if u := sim.Usage(); holds(&u) {
			return sim
		}
		next, ok := sim.Next()
		if !ok || next > at {
			return sim
		}
		sim.StepBefore(at+1, true)
	}
}

// check records a deletion: its time, its reason and the log size that remained.
type check struct {
	at     units.Millis
	reason sim.Reason
	log    units.Bytes
}

// lastCheck returns the last deletion at or before a time.
func lastCheck(a *core.Answer, at units.Millis) (last check, ok bool) {
	t := a.Timeline
	if first := t.Counts().FirstDeletion; first == units.Never || first > at {
		return last, false
	}
	// Search backwards, in growing steps, for the time at which the oldest segment last changed.
	low := max(at-cycle(a), 0)
	before := t.At(low) // just after everything of low
	now := before.Clone()
	t.PlayOn(now, low, at, nil)
	oldest := now.Oldest()
	for back := 8 * cycle(a); low > 0 && before.Oldest() == oldest; back *= 8 {
		low = max(at-back, 0)
		before = t.At(low)
	}
	for at > low+1 {
		middle := low + (at-low)/2
		sim := before.Clone()
		if t.PlayOn(sim, low, middle, nil); sim.Oldest() == oldest {
			at = middle
		} else {
			low, before = middle, sim
		}
	}
	if low == at {
		before = t.At(at - 1)
	}
	return lastDeletion(before, at)
}

// lastDeletion simulates one millisecond and returns its last deletion.
func lastDeletion(simulation *sim.Simulation, at units.Millis) (last check, ok bool) {
	for {
		if next, more := simulation.Next(); !more || next > at {
			return last, ok
		}
		for _, e := range simulation.StepBefore(at+1, true) {
			if e.Kind == sim.Delete {
				last, ok = check{e.At, e.Reason, simulation.Usage().Log}, true
			}
		}
	}
}
