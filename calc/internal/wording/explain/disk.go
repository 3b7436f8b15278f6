package explain

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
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

// AtRate is the label of a bar for a throughput.
func AtRate(w brief.Words, r measured.PerDay) string { return w.Say("at %s", rate(r)).Capital() }

// LimitsLabel is the label of a bar for topics at their size limits.
const LimitsLabel = "Size limits"

// Overrun is a disk that holds the size limits of its topics, but not the writes that come on top.
type Overrun struct {
	Disk brief.Fullest
	Throughput
	brief.Amount // at the limits
	Lost         usage.Failure
	Others       bool // Amount includes topics that have a throughput
	Window       calc.Millis
	Partitions   int64 // that fill the disk at their limit, if one was assumed; otherwise 0
}

// Phrase returns words such as "writes above 10 MB/s for the topic can fill the disk before retention.bytes takes effect".
func (o Overrun) Phrase(w brief.Words) brief.Phrase {
	fills := w.Say("writes above %s can fill %s before retention.bytes takes effect", o.Throughput, o.Disk)
	switch {
	case o.Lost != usage.NoFailure:
		return w.Say("after %s, %s", brief.Lost(o.Lost), fills)
	case o.Partitions > 0 && !o.Others:
		return w.Say("%s is per partition, so the disk fills up with %s partitions on it, or with writes above %s", "retention.bytes", textfmt.Number(o.Partitions), rate(o.Rate))
	case o.Bytes > o.Size/10*8 || o.Others:
		return w.Say("%s reaches %s at the size limits, and writes above %s can fill it", o.Disk, format.Share(o.Bytes, o.Size), o.Throughput)
	}
	return fills
}

// Explain names the settings.
func (o Overrun) Explain(w brief.Words) Explanation {
	return Explanation{
		Tells: w.Say("the highest that lasts for %s, for a verdict", about(o.Window)).String(),
		Causes: []brief.Part{
			w.Say("%s is a limit per partition, and the disk is %s full at the limits", "retention.bytes", format.Share(o.Bytes, o.Size)),
			w.Say("the writes of %s come on top, until the next retention check (log.retention.check.interval.ms) and for file.delete.delay.ms", about(o.Window)),
		},
	}
}

// Holds is the throughput that fills disks, of topics that have none.
type Holds struct {
	Throughput
	Within  measured.PerDay // keeps the disks within Limit; 0 if it is unknown
	Limit   brief.Limit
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
	e := Explanation{Tells: "or topic.size=SIZE, for a verdict"}
	if h.Disk != nil {
		e.Figures = [][]string{{"Disk usage", h.Disk.perRate(w).String()}}
	}
	return e
}

// FillsIfYoung is a disk that holds a measured topic only if the topic has stopped growing.
type FillsIfYoung struct {
	Topic   string // in words
	Younger calc.Millis
	brief.Amount
	Solution brief.Part // what was solved for the steady state, or nil
	Room     brief.Part // the failure that the solution has room for, or nil
}

// Phrase returns words such as "the disk peaks at 62 %, but can fill up if the topic is younger than 15 h".
func (f FillsIfYoung) Phrase(w brief.Words) brief.Phrase {
	if f.Room != nil {
		return w.Say("%s, %s; that may not suffice if %s is younger than %s", f.Solution, f.Room, f.Topic, f.Younger)
	}
	if f.Solution != nil {
		return w.Say("%s, which may not suffice if %s is younger than %s", f.Solution, f.Topic, f.Younger)
	}
	return w.Say("the disk peaks at %s, but can fill up if %s is younger than %s", format.Share(f.Bytes, f.Size), f.Topic, f.Younger)
}

// TellsAge is what the age of the oldest record adds to [FillsIfYoung].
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

// Phrase returns words such as "while writes stay below 2.5 GB/s per disk".
func (u UpTo) Phrase(w brief.Words) brief.Phrase {
	return w.Say("while writes stay below %s", Throughput{Rate: measured.PerDay(u), Scope: OfDisk})
}
