package report

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// TieredSentence summarizes the answer for a tiered partition. If effect is not nil, it describes that outage instead.
func TieredSentence(a *core.Answer, effect *sim.OutageEffect) (w Words) {
	t := a.Timeline
	if outcome.IsExample(a) {
		w.say(atExample(a) + ": ")
	}
	if effect != nil {
		w.outage(a, effect)
		return w
	}
	w.say("Peak local disk usage is ")
	w.figure(sizeText(a, t.Peak().Allocated.Bytes))
	w.say(" per partition.")
	w.remoteUsage(a)
	if ages := t.Ages(); t.Counts().RemoteDeletions > 0 && !ages.Readable.Empty() {
		w.say(" Records stay readable for up to ")
		w.figure(Span(ages.Readable.High))
		w.say(".")
	}
	return w
}

// remoteUsage states the peak in remote storage.
func (w *Words) remoteUsage(a *core.Answer) {
	t := a.Timeline
	switch peak := t.Peak().Remote.Bytes; {
	case peak == 0:
		w.say(" No segment is uploaded to remote storage within " + Span(t.Until()) + ".")
	case t.Counts().RemoteDeletions == 0:
		w.say(" Remote storage reaches ")
		w.figure(sizeText(a, peak))
		w.say(" per partition after " + Span(t.Until()) + ", before any remote segment expires.")
	default:
		w.say(" Remote storage peaks at ")
		w.figure(sizeText(a, peak))
		w.say(" per partition.")
	}
}

// outage describes the effect of a remote storage outage on the local disk.
func (w *Words) outage(a *core.Answer, e *sim.OutageEffect) {
	t := a.Timeline
	if e.To == units.Never {
		w.say("Local disk usage reaches ")
		w.figure(sizeText(a, e.Peak.Bytes))
		w.say(" per partition by " + Span(t.Until()) + " if remote storage fails permanently at ")
		w.figure(Span(e.From))
		w.say(".")
	} else {
		w.say("Local disk usage reaches ")
		w.figure(sizeText(a, e.Peak.Bytes))
		w.say(" per partition during a remote storage outage of ")
		w.figure(Span(e.To - e.From))
		w.say(".")
	}
	factor := ratio(e.Peak.Bytes, e.Healthy)
	if factor == "" {
		w.say(" That is about the same as the normal peak.")
		return
	}
	w.say(" That is ")
	w.figure(factor + " times")
	w.say(" the normal peak.")
	switch {
	case e.To == units.Never:
	case e.Back == units.Never:
		w.say(" Usage does not return to normal within the simulated " + Span(t.Until()) + ".")
	default:
		w.say(" Usage returns to normal ")
		w.figure(Span(e.Back - e.To))
		w.say(" after the outage ends.")
	}
}

// OutageDisk states when a disk fills up during an outage that starts at from. If stays is true, full is the time for an
// outage that never ends. The result starts with a space, to follow [TieredSentence].
func OutageDisk(size units.Bytes, from, full units.Millis, stays bool, until units.Millis) (w Words) {
	disk := " The " + format.SizesFor(size).Text(size)
	switch {
	case full == units.Never:
		w.say(disk + " disk is not full within " + Span(until) + ", even if the outage never ends.")
	case full < from:
		w.say(disk + " disk is full after ")
		w.figure(format.NoBreak(format.Duration(full)))
		w.say(", before the outage starts.")
	case stays:
		w.say(disk + " disk would be full if the outage lasted ")
		w.figure(format.NoBreak(format.Duration(full - from)))
		w.say(".")
	default:
		w.say(disk + " disk is full ")
		w.figure(format.NoBreak(format.Duration(full - from)))
		w.say(" after the outage starts.")
	}
	return w
}

// ratio formats b/of with one decimal, or returns "" if b exceeds of by 5 % or less.
func ratio(b, of units.Bytes) string {
	if of <= 0 || b <= of+of/20 {
		return ""
	}
	tenths := int64(float64(b)/float64(of)*10 + 0.5)
	if tenths >= 1000 {
		return Number(tenths / 10)
	}
	return fmt.Sprintf("%d.%d", tenths/10, tenths%10)
}
