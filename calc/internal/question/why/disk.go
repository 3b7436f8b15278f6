package why

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the rows about the disks of one topic.

func (t *Topic) failure() *Finding {
	if !t.Fails {
		return nil
	}
	return &Finding{Headline: t.Verdict, Subject: Disk}
}

func (d Disks) tooFull() bool { return d.Limit.Status(d.Worst.Peak, d.Worst.Size) != brief.OK }

// tight keeps a disk above max.disk.usage ahead of the rows that say that something is expected.
func (t *Topic) tight() *Finding {
	if !t.tooFull() {
		return nil
	}
	return t.verdict()
}

// verdict answers for a disk and a throughput, and for size limits that no plausible throughput overruns.
func (t *Topic) verdict() *Finding {
	if t.Worst.Size == 0 || t.Overruns() {
		return nil
	}
	return &Finding{Headline: t.Verdict, Subject: Disk}
}

// Overruns reports whether the topic has no throughput, and a plausible one fills a disk that holds its size limits.
func (t *Topic) Overruns() bool {
	l, limited := t.sizeLimits()
	_, plausible := t.overrunRate(l.Window)
	return limited && !t.hasRate() && (plausible || t.copies() != nil)
}

// room returns the data that the fullest disk can take on top of its peak.
func (d Disks) room() units.Bytes {
	free := max(d.Worst.Size-d.Worst.Peak, 0)
	return free - d.Overhead.In(free)
}

// overrunRate returns the writes to the fullest disk that fill it within some time.
func (d Disks) overrunRate(window units.Millis) (rate measured.PerDay, plausible bool) {
	perSecond, plausible := limit.Overrun(d.room(), window)
	return measured.Over(units.Bytes(perSecond), units.Second), plausible && d.Worst.Peak < d.Worst.Size
}

// overrun returns the break-even point of size limits. If no search has found one, it is that of the writes to the fullest disk.
func (d Disks) overrun(found explain.Throughput, window units.Millis) explain.Overrun {
	if found.Rate == 0 {
		found.Scope = explain.OfDisk
		found.Rate, _ = d.overrunRate(window)
		found.Rate = found.Rate.Down(d.Units)
	}
	return explain.Overrun{
		AtLimits:   brief.Usage{Disk: d.Fullest, Amount: brief.Amount{Bytes: d.Worst.Peak, Size: d.Worst.Size}, Basis: brief.AtLimits, Lost: d.Worst.Failure},
		Throughput: found, Limit: d.Limit, Several: d.Fullest != brief.TheDisk, Lost: d.Worst.Failure, Window: window,
	}
}

// highest returns the throughput of the topic that fills a disk in the worst case, or 0 if none was found.
func (t *Topic) highest() measured.PerDay {
	normal := outcome.HighestThroughput(t.Simulated, t.Run)
	switch {
	case normal == 0 || t.placed().Survive == usage.NoFailure:
		return normal
	case t.Fails && !outcome.Settles(t.Simulated):
		return 0
	case t.afterFailure == nil:
		t.afterFailure = new(t.found(infer.HighestWithin(t.scenario().Input(), 10_000, normal, t.Run)))
	}
	return *t.afterFailure
}

// highestWithin returns the throughput that keeps the disks within max.disk.usage, or 0. full fills them.
func (t *Topic) highestWithin(full measured.PerDay) measured.PerDay {
	if t.withinLimit == nil {
		guess := measured.PerDay(intmath.MulDiv(int64(full), t.Limit.Share, 10_000))
		t.withinLimit = new(t.found(infer.HighestWithin(t.scenario().Input(), t.Limit.Share, guess, t.Run)))
	}
	if *t.withinLimit < full {
		return *t.withinLimit
	}
	return 0
}

func (t *Topic) found(rate measured.PerDay) measured.PerDay {
	if rate == measured.Unbounded {
		return 0
	}
	return rate.Down(t.Units)
}

// overrun answers for a disk that holds the size limits.
func (t *Topic) overrun() *Finding {
	if !t.Overruns() || t.copies() != nil {
		return nil
	}
	l, _ := t.sizeLimits()
	fact := t.Disks.overrun(explain.Throughput{Rate: t.highest()}, l.Window)
	if fact.Scope == explain.OfTopic && !t.tooFull() {
		fact.Within = t.highestWithin(fact.Rate)
	}
	if !t.isSet(conf.Partitions) && t.Worst.Peak < t.Worst.Size/2 && t.placed().OtherTopics == 0 && t.Worst.Failure == usage.NoFailure {
		fact.Partitions = intmath.MulDivUp(int64(t.Worst.Size), 1, int64(t.onDisk(l.Replica)))
	}
	a := say(Disk, fact).about(sizeLimit)
	a.Bars = []brief.Bar{{Label: explain.LimitsLabel, Peak: t.Worst.Peak, Size: t.Worst.Size}}
	return a
}

// holds answers for a disk without a throughput, unless it holds the size limits.
func (t *Topic) holds() *Finding {
	if _, limited := t.sizeLimits(); limited && !t.Fails || t.highest() == 0 {
		return nil
	}
	fact := explain.Holds{Rate: t.highest(), Limit: t.Limit, Several: t.Fullest != brief.TheDisk, Lost: t.placed().Worst.Failure}
	if !t.Fails {
		fact.Within = t.highestWithin(fact.Rate)
	}
	if limit.Expires(t.Log) && !t.hasSteps() && !t.Log.Compact {
		fact.Disk = new(t.perRate())
	}
	a := say(Disk, fact)
	if t.Log.Compact {
		a.Headline.Also = []brief.Part{brief.CleanerKeepsUp{}}
	}
	return a
}
