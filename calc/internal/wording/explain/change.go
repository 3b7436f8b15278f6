package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file says what a change of settings does.

// Figure is a size that a change affects.
type Figure uint8

// The figures.
const (
	TopicPeak Figure = iota
	PartitionPeak
	BrokerPeak
	LogDirPeak
	RemotePeak
	TopicLimit
	BrokerLimit
	WholeSegments
)

// SizeChange is a size before and after a change.
type SizeChange struct {
	Figure   Figure
	From, To units.Bytes
	Lost     usage.Failure // the case that To is for
	// AsPeaks is for a measured topic, whose size today is neither of the two.
	AsPeaks bool

	short bool
}

// Abridged leaves out both sizes, which the table has.
func (c SizeChange) Abridged() brief.Part {
	if c.short || c.AsPeaks {
		return nil
	}
	c.short = true
	return c
}

// Phrase returns words such as "the topic grows by 108 GiB, from 24.2 GiB to 132 GiB".
func (c SizeChange) Phrase(w brief.Words) brief.Phrase {
	if lost := brief.Lost(c.Lost); c.Lost != usage.NoFailure {
		c.Lost = usage.NoFailure
		return w.Say("after %s, %s", lost, c)
	}
	messages := [...]struct{ same, up, down string }{
		TopicPeak:     {"the topic stays at %s", "the topic grows by %s", "the topic shrinks by %s"},
		PartitionPeak: {"peak disk usage stays at %s per partition", "peak disk usage rises by %s per partition", "peak disk usage falls by %s per partition"},
		BrokerPeak:    {"the fullest broker stays at %s", "the fullest broker's peak rises by %s", "the fullest broker's peak falls by %s"},
		LogDirPeak:    {"the fullest log directory stays at %s", "the fullest log directory's peak rises by %s", "the fullest log directory's peak falls by %s"},
		RemotePeak:    {"remote storage stays at %s", "remote storage grows by %s", "remote storage shrinks by %s"},
		TopicLimit:    {"the topic can still reach %s", "the topic can grow by %s", "the size limits allow the topic %s less"},
		BrokerLimit:   {"a broker can still reach %s", "a broker can grow by %s", "the size limits allow a broker %s less"},
		WholeSegments: {"whole segments still add up to %s", "whole segments can add %s more", "whole segments can add %s less"},
	}[c.Figure]
	difference, sign := w.Say(messages.up, c.To-c.From), "+"
	if c.To < c.From {
		difference = w.Say(messages.down, c.From-c.To)
		sign = "−"
	}
	amount := max(c.From, c.To) - min(c.From, c.To)
	switch {
	case w.Units.Size(c.From) == w.Units.Size(c.To):
		return w.Say(messages.same, c.To)
	case c.AsPeaks:
		return w.Say("the topic will peak at %s instead of %s", c.To, c.From)
	case c.From == 0:
		return difference
	case !c.short:
		difference = w.Say("%s, from %s to %s", difference, c.From, c.To)
	}
	if amount <= c.From/100 {
		return difference
	}
	return w.Say("%s (%s)", difference, sign+format.Share(amount, c.From))
}

// AgeChange is the highest age of a record before and after a change.
type AgeChange struct{ From, To units.Millis }

// Phrase returns words such as "records stay for up to 1 h 15 min instead of 7 d 1 h".
func (c AgeChange) Phrase(w brief.Words) brief.Phrase {
	return w.Say("records stay for up to %s instead of %s", about(c.To), about(c.From))
}

// Ratio is a size after a change, in thousandths of the size before.
type Ratio int64

// Phrase returns words such as "shrinks by 86 %".
func (r Ratio) Phrase(w brief.Words) brief.Phrase {
	switch {
	case r >= 2000:
		return w.Say("grows to %s times its size", textfmt.Decimal((int64(r)+50)/100, 1))
	case r > 1005:
		return w.Say("grows by %s", format.Percent(int64(r)-1000))
	case r < 995:
		return w.Say("shrinks by %s", format.Share(units.Bytes(1000-max(r, 1)), 1000))
	}
	return w.Say("keeps its size")
}

// RatioChange is what a change does to a topic of unknown throughput. The segments of a quiet topic roll by time.
type RatioChange struct {
	Busy, Quiet Ratio
	Limited     bool // a size limit applies too
}

// Phrase returns words such as "a busy topic shrinks by 86 %, and a quiet one shrinks by 43 %".
func (c RatioChange) Phrase(w brief.Words) brief.Phrase {
	p := w.Say("a busy topic %s, and a quiet one %s", c.Busy, c.Quiet)
	if max(c.Busy-c.Quiet, c.Quiet-c.Busy) <= c.Busy/100 {
		p = w.Say("the topic %s", c.Busy)
	}
	if c.Limited {
		return w.Say("below the size limit, %s", p)
	}
	return p
}

// StopsGrowing is a change that limits a topic.
type StopsGrowing struct{ Peak Peak }

// Phrase returns the new peak.
func (s StopsGrowing) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the growth stops: %s", s.Peak)
}

// AfterTime is the condition that both sides of a comparison are still growing.
type AfterTime units.Millis

// Phrase returns the condition.
func (t AfterTime) Phrase(w brief.Words) brief.Phrase {
	return w.Say("after %s of growth", brief.Horizon(about(units.Millis(t))))
}

// DeletesAnyOlder is [DeletesOlder] for data whose age nobody knows.
type DeletesAnyOlder units.Millis

// Phrase returns the alert.
func (d DeletesAnyOlder) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the change deletes records if any are older than %s", units.Millis(d))
}

// DeletesOlder is a change that shortens the retention time.
type DeletesOlder units.Millis

// Phrase returns words such as "the change deletes records older than 1 d".
func (d DeletesOlder) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the change deletes records older than %s", units.Millis(d))
}

// NoneIsOldEnough is a loss by a shorter retention time that no record has reached yet.
type NoneIsOldEnough struct{ Loss brief.Part }

// Phrase returns the warning.
func (n NoneIsOldEnough) Phrase(w brief.Words) brief.Phrase {
	return w.Say("no record is old enough yet, but later %s", n.Loss)
}

// Deletes introduces the records that a change deletes.
const Deletes brief.Verdict = "the change deletes records:"

// Loss is any other change that deletes records.
type Loss struct {
	Expired bool // they are past their retention or superseded
}

// Phrase returns the warning.
func (l Loss) Phrase(w brief.Words) brief.Phrase {
	if l.Expired {
		return w.Say("the change deletes records sooner")
	}
	return brief.DeletesRecords{}.Phrase(w)
}

// The words for changes that could delete records, and do not.
const (
	TimeNotReached     brief.Verdict = "at this throughput, the size limit deletes records before the new retention time ends"
	TimeCutsLater      brief.Text    = "At a lower throughput, the new retention time deletes records sooner than before."
	RemoteDataSafe     brief.Verdict = "the remote data stays safe"
	LongerTieredTopics brief.Text    = "The metadata is shared by all tiered topics, so check the one with the longest retention."
)

// Bounds are the figures of a topic that need no throughput. A figure that does not apply is 0.
type Bounds struct {
	Limit, PerRate, Segments units.Bytes
	Least, Most              units.Millis
	Compacted                bool // so that none of them holds
}

// BoundsTable returns the bounds before and after a change, as rows of a label, two figures and an arrow.
func BoundsTable(w brief.Words, before, after Bounds) (rows [][]string) {
	if before.Compacted || after.Compacted {
		return nil
	}
	add := func(label string, value func(Bounds) string) {
		if from, to := value(before), value(after); from != to {
			rows = append(rows, []string{label, from, "→", to})
		}
	}
	size := func(b units.Bytes) string {
		if b == 0 {
			return "unlimited" //text:yes
		}
		return cell(w, b)
	}
	add("Size limit of the topic", func(b Bounds) string { return size(b.Limit) })
	add("Disk usage per 1 MB/s", func(b Bounds) string { return size(b.PerRate) })
	switch {
	case before.Segments == 0 || after.Segments == 0:
	case before.PerRate != after.PerRate:
		rows = append(rows, []string{"plus whole segments, up to", cell(w, before.Segments), "→", cell(w, after.Segments)})
	case before.Limit == 0 || after.Limit == 0: // a size limit includes them
		add("Whole segments add up to", func(b Bounds) string { return size(b.Segments) })
	}
	add("Records stay for", func(b Bounds) string {
		switch {
		case b.Most == 0:
			return "unlimited" //text:yes
		case b.Least == 0:
			return w.Say("up to %s", about(b.Most)).String()
		}
		return w.Say("%s to %s", b.Least, about(b.Most)).String() //text:yes
	})
	return rows
}

// CompareWith is the step that shows what a setting would change.
func CompareWith(setting, result string, change effect.Effect) brief.Step {
	step := brief.Step{Type: "compare … --with " + setting, For: result} //text:no
	if caution := advice.Caution(change); caution != "" {
		step.For += "; " + caution
	}
	return step
}

// TryOnMeasured is the step for trying a fix. Beside a measurement, a new setting would count as the one that led to it.
var TryOnMeasured = CompareWith("KEY=VALUE", "to try a fix on the measured topic", effect.Effect{})

// Simulated are the figures of a topic with a throughput. A figure that does not apply is 0.
type Simulated struct {
	Replica, Topic, Record units.Bytes
	Remote                 usage.RemoteSize
	Age                    units.Millis
	Segments               int64
}

// SimulatedTable is [BoundsTable] for simulated figures. The headline has the percentage.
func SimulatedTable(w brief.Words, before, after Simulated) (rows [][]string) {
	add := func(label string, from, to any) {
		if from, to := cell(w, from), cell(w, to); from != to {
			rows = append(rows, []string{label, from, "→", to})
		}
	}
	add("Peak disk usage per partition", before.Replica, after.Replica)
	if before.Topic != before.Replica || after.Topic != after.Replica {
		add("Total for all replicas", before.Topic, after.Topic)
	}
	rows = append(rows, remoteRows(w, before.Remote, after.Remote)...)
	if before.Age > 0 && after.Age > 0 {
		add("Maximum record age", about(before.Age), about(after.Age))
	}
	add("Bytes per record on disk", before.Record, after.Record)
	add("Segments per partition", textfmt.Number(before.Segments), textfmt.Number(after.Segments))
	return rows
}
