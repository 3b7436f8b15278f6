package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the break-even points of a disk.

// Scope is what a throughput is that of.
type Scope uint8

// The scopes.
const (
	OfTopic Scope = iota
	OfEachTopic
	OfDisk // the writes of all replicas to the fullest disk
)

// Throughput is a throughput with its scope.
type Throughput struct {
	Rate  measured.PerDay
	Scope Scope
}

// Phrase returns words such as "10 MB/s for the topic".
func (t Throughput) Phrase(w brief.Words) brief.Phrase {
	return w.Say([...]string{OfTopic: "%s for the topic", OfEachTopic: "%s for each topic", OfDisk: "%s per disk"}[t.Scope], rate(t.Rate))
}

// LimitsLabel is the label of a bar for topics at their size limits.
const LimitsLabel = "Size limits"

// Overrun is a disk that holds the size limits of its topics, but not the writes that come on top.
type Overrun struct {
	AtLimits   brief.Usage
	Holds      // nobody has asked for a throughput, so it is a detail
	Window     units.Millis
	Partitions int64 // that fill the disk at their limit, if one was assumed; otherwise 0
}

// Phrase returns words such as "the size limits let the disk reach 79 %, plus the writes between two retention checks".
func (o Overrun) Phrase(w brief.Words) brief.Phrase {
	if o.Partitions > 0 {
		return w.Say("%s is per partition, so the disk fills up with %s partitions on it", "retention.bytes", textfmt.Number(o.Partitions))
	}
	return w.Say("%s, plus the writes between two retention checks", o.AtLimits)
}

// Explain names the settings.
func (o Overrun) Explain(w brief.Words) Explanation {
	return Explanation{
		Tells: w.Say("the highest that lasts for %s, for a verdict", about(o.Window)).String(),
		Detail: w.Say("%s. A size limit waits for the next retention check (log.retention.check.interval.ms) and for file.delete.delay.ms",
			o.Holds),
	}
}

// Holds is the throughput that fills disks, of topics that have none.
type Holds struct {
	Throughput
	Within  measured.PerDay // keeps the disks within Limit; 0 if it is unknown
	Limit   goal.Limit
	Several bool // disks
	Lost    usage.Failure
	Disk    *PerRate // may be nil
}

// Phrase returns words such as "writes above 1.89 MB/s for the topic fill the disks; 1.51 MB/s keeps them below 80 %".
func (h Holds) Phrase(w brief.Words) brief.Phrase {
	var p brief.Phrase
	switch {
	case h.Within == 0 && h.Several:
		p = w.Say("writes above %s fill the disks", h.Throughput)
	case h.Within == 0:
		p = w.Say("writes above %s fill the disk", h.Throughput)
	case h.Several:
		p = w.Say("writes above %s fill the disks; %s keeps them below %s", h.Throughput, rate(h.Within), h.Limit)
	default:
		p = w.Say("writes above %s fill the disk; %s keeps it below %s", h.Throughput, rate(h.Within), h.Limit)
	}
	if h.Lost != usage.NoFailure {
		return w.Say("after %s, %s", brief.Lost(h.Lost), p)
	}
	return p
}

// Explain shows the size per throughput.
func (h Holds) Explain(w brief.Words) Explanation {
	e := Explanation{Tells: "for a verdict", OrSize: true}
	if h.Disk != nil {
		e.Figures = [][]string{{"Disk usage", h.Disk.perRate(w).String()}}
	}
	return e
}

// IfSettled is the condition of a figure for measured topics of unknown age.
type IfSettled struct{ Several bool }

// Phrase returns words such as "if the topic has stopped growing".
func (c IfSettled) Phrase(w brief.Words) brief.Phrase {
	if c.Several {
		return w.Say("if the topics have stopped growing")
	}
	return w.Say("if the topic has stopped growing")
}

// FillsIfYoung is a disk that holds a measured topic only if the topic has some age.
type FillsIfYoung struct {
	Topic   string // in words
	Younger units.Millis
}

// Phrase returns words such as "a disk can fill up if the topic is younger than 15 h".
func (f FillsIfYoung) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a disk can fill up if %s is younger than %s", f.Topic, f.Younger)
}

// OfGap lets a step replace the sentence.
func (FillsIfYoung) OfGap() {}

// TellsAge is what the age of the oldest record adds to a measured size.
const TellsAge = "to see whether the topic is still growing"

// FillsIfReplicated is a disk that holds the topics only with the one replica that was assumed.
type FillsIfReplicated struct {
	brief.Amount
	Replicas int
}

// Phrase returns words such as "the disk fills up with 3 replicas, and peaks at 40 % with one".
func (f FillsIfReplicated) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the disks fill up with %d replicas, and peak at %s with one", f.Replicas, format.Share(f.Bytes, f.Size))
}

// UpTo is the condition under which disks hold the size limits of topics without a throughput.
type UpTo measured.PerDay

// Phrase returns words such as "the size limits hold while writes stay below 2.5 GB/s per disk".
func (u UpTo) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the size limits hold while writes stay below %s", Throughput{Rate: measured.PerDay(u), Scope: OfDisk})
}
