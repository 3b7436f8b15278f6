package brief

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// This file has the facts that lead the answer about a running cluster, their causes, and the sentences of the next line.

// EachBroker is the subject of a fact that is the same on all brokers.
type EachBroker struct{}

// Phrase returns the subject.
func (EachBroker) Phrase(w Words) Phrase { return w.Say("each broker") }

// Name is the name of a log directory, as the subject of a sentence.
type Name string

// Phrase returns the name.
func (n Name) Phrase(w Words) Phrase { return w.Say("%s", string(n)) }

// FullestDisk is the subject of a fact that is not about the same disk throughout.
type FullestDisk struct{}

// Phrase returns the subject.
func (FullestDisk) Phrase(w Words) Phrase { return w.Say("the fullest disk") }

// Level is an [Amount] as one figure: a percentage, or else a size.
type Level Amount

// Phrase returns words such as "91 %" or "846 GiB".
func (l Level) Phrase(w Words) Phrase {
	if l.Size == 0 {
		return w.Say("%s", l.Bytes)
	}
	return w.Say("%s", format.Share(l.Bytes, l.Size))
}

// IsBelow reports whether a level is lower than another by over a hundredth. Either both have a size, or none.
func (l Level) IsBelow(other Level) bool {
	limit := other.Bytes - other.Bytes/100
	if l.Size > 0 && other.Size > 0 {
		limit = units.Bytes(intmath.MulDiv(int64(max(limit, 0)), int64(l.Size), int64(other.Size)))
	}
	return l.Bytes < limit
}

// Stored is what a disk stores today.
type Stored struct {
	Disk Part
	Level
	Partial bool // the input does not show all its replicas
}

// Phrase returns words such as "each broker is 88 % full" or "/data on broker 2 stores 846 GiB".
func (s Stored) Phrase(w Words) Phrase {
	switch {
	case s.Size > 0 && s.Partial && s.Bytes >= s.Size/100:
		return w.Say("%s is at least %s full", s.Disk, s.Level)
	case s.Size > 0 && !s.Partial:
		return w.Say("%s is %s full", s.Disk, s.Level)
	case s.Partial:
		return w.Say("%s stores at least %s", s.Disk, s.Bytes)
	}
	return w.Say("%s stores %s", s.Disk, s.Level)
}

// Emptiest is the other end of uneven disks.
type Emptiest Level

// Phrase returns words such as "the emptiest disk is at 51 %".
func (e Emptiest) Phrase(w Words) Phrase {
	if e.Size == 0 {
		return w.Say("the emptiest disk stores %s", Level(e))
	}
	return w.Say("the emptiest disk is at %s", Level(e))
}

// TopicShare is the share of the largest topic.
type TopicShare struct {
	Topic        string
	Bytes, Total units.Bytes
	Partial      bool // the input does not show all replicas
}

// Phrase returns words such as "clicks uses 60 % of the data".
func (t TopicShare) Phrase(w Words) Phrase {
	name, share := textfmt.Clip(t.Topic, 60), format.Share(t.Bytes, t.Total)
	if t.Partial {
		return w.Say("%s uses %s of the listed data", name, share)
	}
	return w.Say("%s uses %s of the data", name, share)
}

// Listed is all that is known of a cluster whose input has no sizes.
type Listed struct{ Topics, Partitions int }

// Phrase returns words such as "the input lists 4 topics with 36 partitions".
func (l Listed) Phrase(w Words) Phrase {
	topics := textfmt.Count(l.Topics, "topic", "topics")
	if l.Partitions == 0 {
		return w.Say("the input lists %s", topics)
	}
	return w.Say("the input lists %s with %s", topics, textfmt.Count(l.Partitions, "partition", "partitions"))
}

// Due is the outlook of a disk, with its subject.
type Due struct{ Disk, Outlook Part }

// Phrase returns words such as "/data/a on broker 2 fills up in 3 to 6 d".
func (d Due) Phrase(w Words) Phrase { return w.Say("%s %s", d.Disk, d.Outlook) }

// DailyGrowth is the value of disk.growth.
type DailyGrowth units.Bytes

// Phrase returns words such as "40 GB per day", in the units in which it was probably written.
func (g DailyGrowth) Phrase(w Words) Phrase {
	return w.Say("%s per day", format.UnitsOf(units.Bytes(g), w.Units).Size(units.Bytes(g)))
}

// FreeSpace is the room on a disk.
type FreeSpace struct {
	Bytes  units.Bytes
	Growth DailyGrowth // 0 unless it decides when the disk is full
}

// Phrase returns words such as "165 GiB is free, and usage grows by 40 GB per day".
func (f FreeSpace) Phrase(w Words) Phrase {
	if f.Growth == 0 {
		return w.Say("%s is free", f.Bytes)
	}
	return w.Say("%s is free, and usage grows by %s", f.Bytes, f.Growth)
}

// FullAtGrowth is when disk.growth fills the first disk, if that does not decide the verdict.
type FullAtGrowth struct {
	Disk   Part
	Growth DailyGrowth
	In     units.Millis
}

// Phrase returns words such as "at 40 GB per day, the disk fills up in about 50 d".
func (f FullAtGrowth) Phrase(w Words) Phrase {
	return w.Say("at %s, %s fills up in about %s", f.Growth, f.Disk, format.RoundedDown(f.In))
}

// IfRetentionAllows is the condition of a forecast that lets topics of unknown retention grow.
type IfRetentionAllows struct{}

// Phrase returns the condition.
func (IfRetentionAllows) Phrase(w Words) Phrase { return w.Say("if the unknown retention allows it") }

// RetentionGuessed names the topics of [IfRetentionAllows].
type RetentionGuessed string

// Phrase returns the sentence.
func (r RetentionGuessed) Phrase(w Words) Phrase {
	return w.Say("the input does not show the retention of %s, so the forecast deletes nothing there", string(r))
}

// PeaksAt is the upper end of the forecast for a log directory whose capacity is unknown.
type PeaksAt struct {
	Bytes   units.Bytes
	Horizon units.Millis
}

// Phrase returns words such as "usage peaks at up to 1.31 TiB within 30 d".
func (p PeaksAt) Phrase(w Words) Phrase {
	return w.Say("usage peaks at up to %s within %s", p.Bytes, Horizon(p.Horizon))
}

// Shift is the usage of a disk before and after a change.
type Shift struct {
	Disk     Part
	From, To Level
	Exact    bool         // To is a sum of measured sizes, and no forecast
	Within   units.Millis // for a rise
	Still    Outlook      // if the disk fills up anyway
	Again    Level        // the peak, if the usage rises again after a drop; otherwise its Bytes are 0
}

// Shows reports whether the two figures differ once they are rounded.
func (s Shift) Shows(w Words) bool { return s.From.Phrase(w) != s.To.Phrase(w) }

// Phrase returns words such as "each broker drops from 1.28 TiB to about 749 GiB".
func (s Shift) Phrase(w Words) Phrase {
	if s.Within > 0 {
		return w.Say("%s grows from %s to about %s within %s", s.Disk, s.From, s.To, Horizon(s.Within))
	}
	drops := w.Say("%s drops from %s to about %s", s.Disk, s.From, s.To)
	if s.Exact {
		drops = w.Say("%s drops from %s to %s", s.Disk, s.From, s.To)
	}
	if s.Again.Bytes > 0 {
		return w.Say("%s, but rises again to %s", drops, s.Again)
	}
	return Still{Fact: drops, Outlook: s.Still}.Phrase(w)
}

// Still is an improvement, and when the disk fills up nevertheless.
type Still struct {
	Fact    Part
	Outlook Outlook
}

// Phrase returns words such as "…, but it still fills up in 5 to 9 d".
func (s Still) Phrase(w Words) Phrase {
	switch s.Outlook.Chance {
	case Certain:
		return w.Say("%s, but it still %s", s.Fact, s.Outlook)
	case Possible:
		return w.Say("%s, but it %s", s.Fact, s.Outlook)
	}
	return s.Fact.Phrase(w)
}

// NoneFullWithin is [NoneFillsUp] without the peak.
type NoneFullWithin units.Millis

// Phrase returns the sentence.
func (n NoneFullWithin) Phrase(w Words) Phrase {
	return w.Say("no log directory fills up within %s", Horizon(n))
}

// MayStillFill says why a fact does not show that the disks are safe.
type MayStillFill struct {
	Because Uncertainty
	Several bool
}

// Uncertainty is what keeps a scan of files from ruling out a full disk.
type Uncertainty uint8

// The uncertainties.
const (
	Estimated         Uncertainty = iota
	EstimatedDeletion             // the estimate also decides how much a change frees
	OnlyGrowth                    // there is no forecast but that of disk.growth
)

// Phrase returns words such as "the throughput is estimated from the sizes, so the disk may still fill up".
func (m MayStillFill) Phrase(w Words) Phrase {
	disks := TheDisk.Phrase(w)
	if m.Several {
		disks = w.Say("the disks")
	}
	return w.Say([...]string{
		Estimated:         "the throughput is estimated from the sizes, so %s may still fill up",
		EstimatedDeletion: "the throughput is estimated from the sizes. A higher one frees less, and %s may still fill up",
		OnlyGrowth:        "this input does not confirm the growth, so %s may fill up sooner",
	}[m.Because], disks)
}

// Partial follows a fact if missing input can turn the verdict. The gaps and the list of outputs have the details.
type Partial struct{}

// Phrase returns the sentence.
func (Partial) Phrase(w Words) Phrase {
	return w.Say("this answer is partial, because the input is incomplete")
}

// OfGap lets a step replace the sentence.
func (Partial) OfGap() {}

// Unchecked is the brokers whose disks have no verdict, beside some that have one.
type Unchecked Some

// Phrase returns words such as "brokers 1 and 3 were not checked".
func (u Unchecked) Phrase(w Words) Phrase {
	return w.Say(textfmt.Plural(u.Count, "broker %s was not checked", "brokers %s were not checked"), u.Names)
}

// RecordsStay is the usual reason why topics fill a disk without any fault.
type RecordsStay struct {
	IsKnown bool   // the input shows the retention
	Largest string // the largest topic on the disk; may be ""
}

// Phrase returns the sentence.
func (r RecordsStay) Phrase(w Words) Phrase {
	stay := w.Say("records stay for their topic's retention, even after they were consumed")
	if !r.IsKnown {
		stay = w.Say("records stay for their topic's retention, 7 days by default, even after they were consumed")
	}
	if r.Largest == "" {
		return stay
	}
	return w.Say("the largest topic there is %s, and %s", r.Largest, stay)
}

// PastRetention is how far the oldest closed segment is past a retention that the user has entered.
type PastRetention units.Millis

// Phrase returns the fact and its usual causes.
func (p PastRetention) Phrase(w Words) Phrase {
	return w.Say("closed segments are up to %s past that retention. If it applies already, the usual causes are a future timestamp, "+
		"and a cleanup.policy without delete", format.RoundedDown(units.Millis(p)))
}

// LimitPerPartition is a size limit whose partitions together exceed a disk.
type LimitPerPartition struct {
	Topic, Key string
	Total      units.Bytes // of the replicas on the disk
}

// Phrase returns words such as "the retention.bytes of events applies to each partition, and allows 400 GiB on this disk".
func (l LimitPerPartition) Phrase(w Words) Phrase {
	return w.Say("the %s of %s applies to each partition, and allows %s on this disk", l.Key, l.Topic, l.Total)
}

// Remedy is the first thing to do about a disk that is too full. Its text is whole sentences.
type Remedy struct {
	Text, Loss, Note string
	Balances         bool
	Free             units.Bytes // with On, the question for the ways to free space; 0 if there is none
	On               string
	Settles          gap.Next // the step of the gaps that it completes too
	InFree           bool     // the answer to that question has the commands of this step
	Command          string   // its output is further input; "" for most steps
	Check            string   // a command that only reads, and whose output the user judges; may be ""
	Step             Step     // for a terminal; empty if there is nothing to do
	Fallback         Step     // for a terminal: what to do if Step does not help, which is also the end of Note; may be empty
}

// Tried is the effect of the what-ifs of a scan.
type Tried struct{ Text, Loss, Unread, UnknownToday string }

// Frees returns the text of a [Tried] change that frees some space.
func Frees(amount string, deletes bool) string {
	if deletes {
		return fmt.Sprintf("Frees about %s, and deletes records", amount)
	}
	return fmt.Sprintf("Frees about %s", amount)
}
