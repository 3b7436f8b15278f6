package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// FitsWithBrokers is the fullest disk with more brokers than were assumed.
type FitsWithBrokers struct {
	Brokers    int
	Peak, Size units.Bytes
}

// Phrase returns words such as "with 3 brokers, it fits at 54 %".
func (f FitsWithBrokers) Phrase(w Words) Phrase {
	return w.Say("with %d brokers, it fits at %s", f.Brokers, format.Share(f.Peak, f.Size))
}

// IfSpread is the fullest disk with and without enough partitions to use all disks.
type IfSpread struct{ Spread, One Amount }

// Phrase returns the likely case first.
func (s IfSpread) Phrase(w Words) Phrase {
	return w.Say("disks peak at %s with a partition per disk, but at %s with Kafka's default of one partition",
		format.Share(s.Spread.Bytes, s.Spread.Size), format.Share(s.One.Bytes, s.One.Size))
}

// Writes is the load that goes with a number of brokers.
type Writes usage.Load

// Phrase returns words such as "each writing 12.5 MB/s".
func (l Writes) Phrase(w Words) Phrase {
	switch {
	case l.Rate == 0:
		return w.Say("at an unknown throughput")
	case l.Grown:
		return w.Say("each writing %s after the growth", w.Units.Rate(l.Rate))
	}
	return w.Say("each writing %s", w.Units.Rate(l.Rate))
}

// OnlyDiskSized qualifies a number of brokers.
const OnlyDiskSized = "Network, CPU and memory are not sized."

// OnMoreBrokers is the effect of a fix that adds brokers.
type OnMoreBrokers struct {
	Effect     string
	Unbalanced int  // the brokers that Kafka's own placement needs instead, or 0
	IsToday    bool // the fix keeps the brokers that a change would remove
}

// Phrase returns the effect with its conditions.
func (m OnMoreBrokers) Phrase(w Words) Phrase {
	if m.Unbalanced > 0 {
		return w.Say("%s if balanced; Kafka's own placement needs %d brokers", m.Effect, m.Unbalanced)
	}
	if m.IsToday {
		return w.Say("%s; these are today's brokers", m.Effect)
	}
	return w.Say("%s%s", m.Effect, ExistingTopicsStay)
}

// ExistingTopicsStay is the [Fix.OfExisting] of more brokers.
const ExistingTopicsStay = "; existing topics need a reassignment" //text:yes

// AsKafkaPlaces is a verdict that a reassignment turns.
type AsKafkaPlaces struct{ Fact Part }

// Phrase returns the fact with its condition.
func (k AsKafkaPlaces) Phrase(w Words) Phrase { return w.Say("%s with Kafka's own placement", k.Fact) }

// Reassigned is the condition of a figure for replicas that are not where Kafka has put them.
type Reassigned struct{}

// Phrase returns the condition.
func (Reassigned) Phrase(w Words) Phrase { return w.Say("after a reassignment") }

// NeedsReassignment is [Reassigned] as a clause.
type NeedsReassignment struct {
	// AfterDeletion reports that the figures hold only if a shorter retention takes effect before replicas are copied.
	AfterDeletion bool
}

// Phrase returns the clause.
func (n NeedsReassignment) Phrase(w Words) Phrase {
	if n.AfterDeletion {
		return w.Say("reassign after the old records are deleted")
	}
	return w.Say("this needs a reassignment")
}

// condition returns the same as words that continue a fact.
func (n NeedsReassignment) condition(w Words) Phrase {
	if n.AfterDeletion {
		return w.Say("when you reassign after the deletion")
	}
	return Reassigned{}.Phrase(w)
}

// AfterBalancing begins a headline about the balanced placement.
type AfterBalancing struct{}

// Phrase returns the condition.
func (AfterBalancing) Phrase(w Words) Phrase { return w.Say("after balancing") }

// NeedsMoves qualifies the result of a log directory strategy that Kafka does not have.
type NeedsMoves struct{}

// Phrase returns the clause.
func (NeedsMoves) Phrase(w Words) Phrase {
	return w.Say("Kafka does not place replicas like this")
}

// InTotal is the data of all replicas, before a solution for an assumed number of brokers.
type InTotal struct {
	Data    units.Bytes
	Brokers int
	Fact    Part
}

// Phrase returns words such as "the data totals 15.8 TB; with 3 brokers, each broker needs 6.59 TB".
func (t InTotal) Phrase(w Words) Phrase {
	if disk, plain := t.Fact.(Solved); plain && t.Brokers == 1 && disk == (Solved{Sought: DiskPerBroker, Value: disk.Value}) {
		return w.Say("the data totals %s, so a single broker needs %s", t.Data, disk.Value)
	}
	return w.Say("the data totals %s; with %s, %s", t.Data, textfmt.Count(t.Brokers, "broker", "brokers"), t.Fact)
}
