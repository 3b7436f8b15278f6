package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts of an answer of "size". A size or a throughput is a string here, because the solver rounds it so that
// it can be ordered or set.

// Sought is what "size" solves for.
type Sought uint8

// The values that can be sought.
const (
	DiskPerBroker Sought = iota
	Storage              // of a service's whole instance
	BrokerCount
	Retention
	LocalRetention
	Throughput
	SizeLimit
)

// Solved is the value that fits.
type Solved struct {
	Sought Sought
	Value  string       // a size, a throughput, or a size limit as key=value
	Count  int          // of brokers
	Time   units.Millis // of retention; it may be unlimited

	About    bool   // it depends on Kafka's random placement
	Chosen   string // the name of the one topic that the question is about
	AtLeast  bool   // some topics are left out, or higher values were not tried
	Topics   string // those that it applies to, unless that is all
	AtLimits bool   // the topics count at their size limits
	ByQuota  bool   // the upload quota limits the throughput, and not the disks
}

// Phrase returns words such as "each broker needs 8.14 TB".
func (s Solved) Phrase(w Words) (p Phrase) {
	value := w.Say("%s", s.Value)
	if s.Sought == BrokerCount {
		value = w.Say("%s", textfmt.Count(s.Count, "broker", "brokers"))
	}
	if s.AtLeast {
		value = w.Say("at least %s", value)
	} else if s.About {
		value = w.Say("about %s", value)
	}
	switch {
	case s.Chosen != "" && s.Sought == LocalRetention:
		return w.Say("topic %s can keep %s of data on the brokers", s.Chosen, s.Time)
	case s.Chosen != "":
		return w.Say("topic %s can keep %s of data", s.Chosen, s.Time)
	case s.Sought == DiskPerBroker:
		p = w.Say("each broker needs %s", value)
	case s.Sought == SizeLimit:
		p = w.Say("%s per partition keeps %s of data", value, s.Time)
	case s.Sought == Storage:
		p = w.Say("the instance needs %s of storage", value)
	case s.Sought == BrokerCount:
		p = w.Say("the cluster needs %s", value)
	case s.Sought == Throughput && s.ByQuota:
		p = w.Say("the upload quota allows up to %s", value)
	case s.Sought == Throughput && s.AtLeast:
		p = w.Say("the disks allow %s", value)
	case s.Sought == Throughput:
		p = w.Say("the disks allow up to %s", value)
	case s.Time == units.Unlimited:
		p = w.Say("the disks allow any retention time")
	case s.Sought == LocalRetention:
		p = w.Say("the disks allow %s of local retention", s.Time)
	default:
		p = w.Say("the disks allow %s of retention", s.Time)
	}
	if s.Topics != "" {
		p = w.Say("%s for %s", p, s.Topics)
	}
	if s.AtLimits {
		p = w.Say("%s for partitions at their size limit", p)
	}
	return p
}

// Priced is a solution with its monthly cost.
type Priced struct {
	Fact Part
	Cost Cost
}

// Phrase returns words such as "each broker needs 8.14 TB (3,638.00 per month in total)".
func (p Priced) Phrase(w Words) Phrase {
	return w.Say("%s (%s)", p.Fact, p.Cost.InTotal())
}

// StorageToOrder is the solution for a service that reserves storage. The size to order is often much larger.
type StorageToOrder struct{ Reserved, Storage string }

// Phrase returns the reservation first.
func (r StorageToOrder) Phrase(w Words) Phrase {
	return w.Say("the topics reserve %s, so the instance needs %s of storage", r.Reserved, r.Storage)
}

// Stores is the solution for a service that has no disk or storage to order.
type Stores struct {
	Service            string
	Data, WithReplicas units.Bytes
}

// Phrase returns words such as "Confluent Cloud stores 3.03 TB, or 9.1 TB with replicas".
func (s Stores) Phrase(w Words) Phrase {
	if s.WithReplicas <= s.Data {
		return w.Say("%s stores %s", s.Service, s.Data)
	}
	return w.Say("%s stores %s, or %s with replicas", s.Service, s.Data, s.WithReplicas)
}

// OnlyWith is a solution that needs another setting.
type OnlyWith struct{ Answer, Key, Value string }

// Phrase returns the solution with its condition.
func (o OnlyWith) Phrase(w Words) Phrase {
	return w.Say("the disks allow %s, but only with %s=%s", o.Answer, o.Key, o.Value)
}

// NothingFits is the verdict for a question without a solution.
type NothingFits struct {
	Sought  Sought
	Service string // if it is the service that rejects every value
	UpTo    int    // the most brokers that were tried, if the search stopped there
}

// Phrase returns words such as "no available disk is large enough".
func (n NothingFits) Phrase(w Words) Phrase {
	switch {
	case n.Service != "":
		return w.Say("nothing fits the limits of %s", n.Service)
	case n.UpTo > 0:
		return w.Say("the data does not fit on up to %s brokers", textfmt.Number(n.UpTo))
	case n.Sought == BrokerCount:
		return w.Say("the data does not fit on any number of brokers")
	case n.Sought == Retention:
		return w.Say("the data does not fit with any retention time")
	case n.Sought == SizeLimit:
		return w.Say("the data does not fit with any retention.bytes")
	case n.Sought == Throughput:
		return w.Say("the data does not fit at any throughput")
	}
	return w.Say("no available disk is large enough")
}

// NoSafeSizeLimit is a question for retention.bytes without an answer, about topics that need no limit today.
type NoSafeSizeLimit struct{}

// Phrase returns the verdict.
func (NoSafeSizeLimit) Phrase(w Words) Phrase {
	return w.Say("no retention.bytes can keep these disks from filling up, but today's data fits without a limit")
}

// InLogDirs is the division of a broker's disk.
type InLogDirs struct {
	Count int
	Size  units.Bytes
}

// Phrase returns words such as "in 2 log directories of 4 TB".
func (d InLogDirs) Phrase(w Words) Phrase {
	return w.Say("in %d log directories of %s", d.Count, d.Size)
}

// Keeps is the time for which a solved size limit keeps records.
type Keeps struct {
	Time  units.Millis
	Topic string // the one that keeps the least, if there are several
	// IsInLoss reports that the sentence about the lost records has this time too.
	IsInLoss bool
	IsLocal  bool // the topic is tiered, so remote storage keeps more
}

// Phrase returns words such as "which keeps 3 d of data".
func (k Keeps) Phrase(w Words) Phrase { return w.Say("which keeps %s", k.amount(w)) }

// amount returns words such as "3 d of topic orders".
func (k Keeps) amount(w Words) Phrase {
	p := w.Say("%s of data", k.Time)
	if k.Topic != "" {
		p = w.Say("%s of topic %s", k.Time, k.Topic)
	}
	if k.IsLocal {
		p = w.Say("%s on the brokers", p)
	}
	return p
}

// sentence is [Keeps.Phrase] for the line below the headline.
func (k Keeps) sentence(w Words) Phrase { return w.Say("this limit keeps %s", k.amount(w)) }

// KeptBySize is [Keeps] for a limit that was not solved for.
type KeptBySize Keeps

// Phrase returns the condition.
func (k KeptBySize) Phrase(w Words) Phrase {
	return w.Say("but the size limit keeps %s", Keeps(k).amount(w))
}

// InRecords is a solved throughput in records per day.
type InRecords int64

// Phrase returns words such as "or about 5,200 records/s".
func (perDay InRecords) Phrase(w Words) Phrase {
	count, period := format.PerPeriod(int64(perDay))
	return w.Say("or about %s records%s", count, period)
}

// BeforeCompression is a solved throughput as the producers see it.
type BeforeCompression string

// Phrase returns words such as "or 49.2 MB/s before compression".
func (rate BeforeCompression) Phrase(w Words) Phrase {
	return w.Say("or %s before compression", string(rate))
}

// FullWithoutIt is when a disk is full if the solved setting is not made.
type FullWithoutIt units.Millis

// Phrase returns the clause.
func (at FullWithoutIt) Phrase(w Words) Phrase {
	return w.Say("without this setting, a disk is %s", FullAt{At: units.Millis(at)})
}

// IfDefaultRetention is the condition of a throughput that was inferred from an assumed retention.
type IfDefaultRetention struct{}

// Phrase returns the condition.
func (IfDefaultRetention) Phrase(w Words) Phrase {
	return w.Say("if today's retention is Kafka's default")
}

// IfNoGrowth is the topics of unknown throughput, which count at their size.
type IfNoGrowth Some

// Phrase returns the condition.
func (g IfNoGrowth) Phrase(w Words) Phrase {
	return w.Say(textfmt.Plural(g.Count, "if %s does not grow", "if %s do not grow"), g.Names)
}

// OnlyUntil is the horizon of a solution for topics that keep growing.
type OnlyUntil units.Millis

// Phrase returns the condition.
func (t OnlyUntil) Phrase(w Words) Phrase { return w.Say("%s only", ForNext(t)) }

// ForUploads follows a number of brokers that the upload quota decides.
type ForUploads struct{}

// Phrase returns the condition.
func (ForUploads) Phrase(w Words) Phrase { return w.Say("to stay within the upload quota") }

// WithRoomFor is the failure that decides a solution.
type WithRoomFor Lost

// Phrase returns words such as "with room for a lost rack's data".
func (r WithRoomFor) Phrase(w Words) Phrase { return w.Say("with room for %s's data", Lost(r)) }

// DeletesRecordsOf is the cause of [DeletesRecords].
type DeletesRecordsOf struct {
	Topics string // such as "topic orders"
	Loss   string // a clause that says which records
}

// Phrase names the records.
func (d DeletesRecordsOf) Phrase(w Words) Phrase {
	return w.Say("this deletes records of %s: %s", d.Topics, d.Loss)
}

// StoredToday is the measured data of topics that are planned with a lower retention.
type StoredToday struct {
	Bytes     units.Bytes // with all replicas
	PerBroker units.Bytes // on average; 0 if the number of brokers is open
	Exceeds   bool        // the disks of the answer cannot hold it
}

// Phrase says what the disks must hold until the lower retention applies.
func (s StoredToday) Phrase(w Words) Phrase {
	if s.Exceeds {
		return w.Say("today's %s (%s per broker) does not fit on these disks until the retention is lowered", s.Bytes, s.PerBroker)
	}
	return w.Say("the disks must hold today's %s until the retention is lowered", s.Bytes)
}

// SetOnTopic is the purpose of the step that applies a solved retention.
type SetOnTopic struct {
	Deletes   bool // records that the topic has
	MayDelete bool // if the topic exists, and has a longer retention
	// Threshold is that of a size limit, and may be nil.
	Threshold *Threshold
}

// Phrase returns the step with its loss.
func (s SetOnTopic) Phrase(w Words) Phrase {
	switch {
	case s.Deletes:
		return w.Say("set this on the topic; deletes records")
	case s.Threshold != nil:
		return w.Say("set this on the topic; %s", s.Threshold.Caution(w))
	case s.MayDelete:
		return w.Say("set this on the topic; deletes any older records")
	}
	return w.Say("set this on the topic")
}

// DoesNotSurvive is the verdict for a failure that takes all replicas of a partition.
type DoesNotSurvive Lost

// Phrase returns words such as "the cluster does not survive a lost broker:".
func (d DoesNotSurvive) Phrase(w Words) Phrase {
	return w.Say("the cluster does not survive %s:", Lost(d))
}

// AllReplicasLost is the topic that loses data in a failure.
type AllReplicasLost struct {
	Topic   string // such as "topic orders"
	OneRack bool   // it has several replicas, in one rack
}

// Phrase says why the data is lost.
func (l AllReplicasLost) Phrase(w Words) Phrase {
	if l.OneRack {
		return w.Say("one rack holds all replicas of a partition of %s, so data is lost", l.Topic)
	}
	return w.Say("%s has only one replica, so data is lost", l.Topic)
}

// TodaysDisksFill is when the first disk of a running cluster is full, unless it gets the solved value.
type TodaysDisksFill struct {
	FullAt
	IsChanged bool // the date includes the rest of a change
}

// Phrase returns the clause.
func (f TodaysDisksFill) Phrase(w Words) Phrase {
	fact := f.on(w, w.Say("one of today's disks"))
	if f.Ceiling.IsThreshold() {
		fact = w.Say("with today's disks, %s", fact)
	}
	if f.At == 0 && !f.Now {
		fact = w.Say("today's disks are too small")
	}
	if f.IsChanged {
		return w.Join(", ", WithChange{}, fact)
	}
	return fact
}

// TooSmallToday precedes a highest throughput that is below the measured one.
type TooSmallToday struct {
	Quota bool // the upload quota is the limit, and not the disks
}

// Phrase returns the sentence.
func (t TooSmallToday) Phrase(w Words) Phrase {
	if t.Quota {
		return w.Say("today's throughput is too high")
	}
	return w.Say("the disks are too small for today's throughput")
}
