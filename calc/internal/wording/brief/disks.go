package brief

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts that all questions about disks share.

// Fit is the verdict on the disks.
type Fit struct {
	Status string        // OK or Tight; anything else does not fit
	Lost   usage.Failure // the case that is judged or, if the disks fit, the failure that they survive
	// OrBroker reports that disks which survive a lost rack are fullest after a lost broker.
	OrBroker bool
	Until    units.Millis // if not 0, the usage still grows after this simulated time
	Limit    goal.Limit   // the one that Tight exceeds
}

// Phrase returns words such as "the data fits:".
func (f Fit) Phrase(w Words) Phrase {
	lost := f.Lost != usage.NoFailure
	fits, exceeds := w.Say("the data fits"), w.Say("the data exceeds the %s usage limit", f.Limit)
	if f.Until > 0 {
		fits = w.Say("the data fits %s", ForNext(f.Until))
		exceeds = w.Say("no disk fills up %s, but one exceeds the %s usage limit", ForNext(f.Until), f.Limit)
	}
	switch {
	case f.Status == OK && f.OrBroker:
		return w.Say("%s, even after a lost rack or broker:", fits)
	case f.Status == OK && lost:
		return w.Say("%s, even after %s:", fits, Lost(f.Lost))
	case f.Status == OK:
		return w.Say("%s:", fits)
	case f.Status == Tight && lost:
		return w.Say("%s after %s:", exceeds, Lost(f.Lost))
	case f.Status == Tight:
		return w.Say("%s:", exceeds)
	case lost:
		return w.Say("the data does not fit after %s:", Lost(f.Lost))
	}
	return w.Say("the data does not fit:")
}

// Lost names a failure.
type Lost usage.Failure

// Phrase returns words such as "a lost broker".
func (l Lost) Phrase(w Words) Phrase {
	if usage.Failure(l) == usage.RackLost {
		return w.Say("a lost rack")
	}
	return w.Say("a lost broker")
}

// Label returns the label of the bar for the usage once the lost replicas have been reassigned.
func (l Lost) Label() string {
	if usage.Failure(l) == usage.RackLost {
		return "Lost rack's data moved"
	}
	return "Lost broker's data moved"
}

// SamePeak is a failure after which no disk is fuller than the fullest one before.
type SamePeak struct {
	Lost  Lost
	Moved bool // other brokers take over the replicas
}

// Phrase returns the sentence.
func (p SamePeak) Phrase(w Words) Phrase {
	if p.Moved {
		return w.Say("%s does not raise the peak", p.Lost)
	}
	return w.Say("%s does not raise the peak, because its replicas cannot move", p.Lost)
}

// OnEveryBroker is a failure after which no replica can move.
type OnEveryBroker Lost

// Phrase returns the sentence.
func (lost OnEveryBroker) Phrase(w Words) Phrase {
	return w.Say("%s needs no extra room: every broker already has every partition, so its replicas cannot move", Lost(lost))
}

// Fullest is the disk that decides.
type Fullest uint8

// The kinds of disks.
const (
	TheDisk Fullest = iota
	FullestBroker
	FullestLogDir
	TheInstance // the storage that all brokers of a service share
)

// Phrase returns words such as "the fullest broker".
func (f Fullest) Phrase(w Words) Phrase {
	return w.Say([...]string{"the disk", "the fullest broker", "the fullest log directory", "the instance"}[f])
}

// Label returns the label of the disk's bar.
func (f Fullest) Label() string {
	return [...]string{"Disk", "Fullest broker", "Fullest log directory", "Instance"}[f]
}

// LogDir is a log directory of a planned cluster. Path is "" if no broker has several.
type LogDir struct {
	Broker int32
	Path   string
}

// Phrase returns words such as "/data/a on broker 1".
func (d LogDir) Phrase(w Words) Phrase {
	if d.Path == "" {
		return w.Say("broker %d", d.Broker)
	}
	return w.Say("%s on broker %d", textfmt.Clip(d.Path, 50), d.Broker)
}

// Amount is the usage of a disk. Size is 0 if it is unknown.
type Amount struct{ Bytes, Size units.Bytes }

// Phrase returns words such as "90 % (626 GiB of 700 GiB)".
func (a Amount) Phrase(w Words) Phrase {
	if a.Size == 0 {
		return w.Say("%s", a.Bytes)
	}
	return w.Say("%s (%s of %s)", format.ShareBeside(a.Bytes, a.Size, w.threshold), format.OnDisk(w.Units, a.Bytes, a.Size), format.Disk(w.Units, a.Size))
}

// Basis says what kind of figure a usage is.
type Basis uint8

// The kinds of figures.
const (
	Peak         Basis = iota // simulated
	LowerBound                // without the topics of unknown size
	Measured                  // today's usage
	AtLimits                  // the topics count at their size limits
	WithinLimits              // likewise, and that is below max.disk.usage
	Settles                   // the peak once new records have replaced today's
)

// Usage is how full a disk gets.
type Usage struct {
	Disk Part // a [Fullest] or a [LogDir]
	Amount
	Basis Basis
	Lost  usage.Failure // the case, if no verdict names it
	Grown units.Millis  // the time for which the figure includes disk.growth, or 0
}

// Phrase returns words such as "the fullest broker peaks at 90 % (626 GiB of 700 GiB)".
func (u Usage) Phrase(w Words) Phrase {
	p := w.Say([...]string{
		Peak:         "%s peaks at %s",
		LowerBound:   "%s needs at least %s",
		Measured:     "%s is at %s now",
		AtLimits:     "the size limits let %s reach %s",
		WithinLimits: "the size limits keep %s at %s",
		Settles:      "%s settles at %s",
	}[u.Basis], u.Disk, u.Amount)
	if u.Grown > 0 && u.Basis == Peak {
		p = w.Say("%s reaches %s within %s", u.Disk, u.Amount, Horizon(u.Grown))
	} else if u.Grown > 0 {
		p = w.Say("%s, with %s of the observed growth", p, Horizon(u.Grown))
	}
	if u.Lost != usage.NoFailure {
		return w.Say("after %s, %s", Lost(u.Lost), p)
	}
	return p
}

// FullAt is the time at which a disk is full.
type FullAt struct {
	At          units.Millis
	Within      bool // At is only the end of the interval in which it fills up
	Now         bool // it was full when it was measured
	Reassigning bool // At is 0, because the disk receives replicas
	IsLatest    bool // the figures leave out a topic that may grow
	// Ceiling is what the disk reaches then, if that is not its size.
	Ceiling usage.Ceiling

	distant string // the [DistantDate], if a chart shows that, or a rough date
	instead string // the date without a change, or ""
	during  string // words such as "on day 3 of the load", which replace the date
}

// Phrase returns words such as "full after 22 h".
func (f FullAt) Phrase(w Words) Phrase {
	if f.Ceiling.Proviso == usage.IfLongPause {
		return w.Say("may be %s", f.state(w))
	}
	return f.state(w)
}

// state is [FullAt.Phrase] for a sentence that has the condition of the date.
func (f FullAt) state(w Words) Phrase {
	switch {
	case !f.isFull():
		return w.Join(" ", Acted(f.Ceiling.Action), f.when(w))
	case f.Now:
		return w.Say("full now")
	case f.Reassigning:
		return w.Say("full during the reassignment")
	case f.Within:
		return w.Say("full within %s", f.At)
	case f.At == 0:
		return w.Say("full from the start")
	}
	return w.Say("full %s", f.after(w, cmp.Or(f.distant, format.Date(f.At))))
}

// FillsUp is a disk that gets full.
type FillsUp struct {
	Disk Part
	FullAt
}

// Phrase returns words such as "broker 1 is full after 22 h".
func (f FillsUp) Phrase(w Words) Phrase { return f.on(w, f.Disk) }

// Month is the period of produce.growth.
const Month = 30 * units.Day

// Outgrown is a disk that a growing throughput takes above the maximum usage.
type Outgrown struct {
	Disk     Fullest
	Limit    goal.Limit
	At, Full units.Millis // Full is 0 if the disk does not fill up within the horizon
}

// Phrase returns words such as "the fullest broker reaches the 80 % limit in 7 months, and is full in 11 months".
func (o Outgrown) Phrase(w Words) Phrase {
	reaches := w.Say("%s reaches the %s limit in %s", o.Disk, o.Limit, o.Text(o.At))
	if o.Full == 0 {
		return reaches
	}
	return w.Say("%s, and is full in %s", reaches, o.Text(o.Full))
}

// Text formats one of its times: in months, unless it is soon or that would make both equal.
func (o Outgrown) Text(t units.Millis) string {
	if o.At < 3*Month || o.At/Month == o.Full/Month {
		return format.Date(t)
	}
	return textfmt.Count(int64(t/Month), "month", "months")
}

// DistantDate returns a time in months, unless the other date of the same disk is in that month. It is "" for a time that is soon.
func DistantDate(at, other units.Millis) string {
	if at < 3*Month {
		return ""
	}
	return Outgrown{At: at, Full: other}.Text(at)
}

// MoreFillUp is the number of further disks that get full.
type MoreFillUp int

// ShownBelow marks it as a count that the bars have.
func (MoreFillUp) ShownBelow() {}

// Phrase returns words such as "1 more disk fills up too".
func (n MoreFillUp) Phrase(w Words) Phrase {
	return w.Say("%s", textfmt.Count(int(n), "more disk fills up too", "more disks fill up too"))
}

// IfKeysUnique is a fact that is the worst case of a compacted topic.
type IfKeysUnique struct{ Fact Part }

// Phrase returns the fact with its condition.
func (k IfKeysUnique) Phrase(w Words) Phrase { return w.Say("if every key is unique, %s", k.Fact) }

// AtSizeLimits is the condition that the topics count at their size limits.
type AtSizeLimits struct{}

// Phrase returns the condition.
func (AtSizeLimits) Phrase(w Words) Phrase { return w.Say("at the size limits") }

// StillGrowing is a peak that is only that of the simulated time.
type StillGrowing struct {
	Fact  Part
	After units.Millis // 0 if the verdict has the time
	Tight bool         // the fact is itself a warning
}

// Phrase returns the fact with its condition.
func (g StillGrowing) Phrase(w Words) Phrase {
	if g.After == 0 {
		return w.Say("%s, and is still growing", g.Fact)
	}
	if g.Tight {
		return w.Say("%s, and is still growing after %s", g.Fact, Horizon(g.After))
	}
	return w.Say("%s, but is still growing after %s", g.Fact, Horizon(g.After))
}

// CleanerKeepsUp qualifies the highest throughput of a compacted topic.
type CleanerKeepsUp struct{}

// Phrase returns the assumption.
func (CleanerKeepsUp) Phrase(w Words) Phrase { return w.Say("the log cleaner is assumed to keep up") }

// Assuming is the assumptions that a favourable verdict depends on.
type Assuming struct {
	Values    []string // such as "retention.ms=7d"
	Decisive  []string // those of them that the size is proportional to; a long headline keeps these
	OnlyWhere bool     // some topics specify their own
}

// Phrase returns words such as "assuming retention.ms=7d".
func (a Assuming) Phrase(w Words) Phrase {
	switch {
	case len(a.Values) == 0:
		return Phrase{}
	case a.OnlyWhere:
		return w.Say("assuming %s where not specified", textfmt.And(a.Values))
	}
	return w.Say("assuming %s", textfmt.And(a.Values))
}

// DeletesRecords says that a change deletes records.
type DeletesRecords struct{}

// Phrase returns the warning.
func (DeletesRecords) Phrase(w Words) Phrase { return w.Say("the change deletes records") }

// AboveLimit is a disk of a running cluster that exceeds the maximum usage, and does not fill up.
type AboveLimit struct {
	Usage Usage
	Limit goal.Limit
	At    units.Millis // 0 if it does so from the start
	Until units.Millis // if not 0, the usage still grows after this simulated time

	FirstDayOnly bool // all disks are within the limit afterwards
}

// Phrase returns words such as "above the 80 % limit: /data/a on broker 2 reaches 96 %".
func (a AboveLimit) Phrase(w Words) Phrase {
	reaches := w.Say("%s reaches %s", a.Usage.Disk, format.Share(a.Usage.Bytes, a.Usage.Size))
	if a.FirstDayOnly {
		return w.Say("above the %s limit only on the first day: %s, and then its usage falls", a.Limit, reaches)
	}
	if a.Until > 0 {
		reaches = w.Say("%s within %s", reaches, Horizon(a.Until))
	}
	if a.At == 0 || a.At == units.Never {
		return w.Say("above the %s limit: %s", a.Limit, reaches)
	}
	return w.Say("above the %s limit in %s: %s", a.Limit, format.Date(a.At), reaches)
}

// UsedShare is [format.Share] for a measured volume. One that is full is at least 100 %.
func UsedShare(used, size units.Bytes) string {
	if measured.IsFull(used, size) {
		used = max(used, size)
	}
	return format.Share(used, size)
}

// Shown returns the name of a bar on a screen.
func (b Bar) Shown() string { return cmp.Or(b.Caption, b.Label) }

// Share returns the percentage of a bar: that of its measured usage, or else that of its peak.
func (b Bar) Share() string {
	if b.Used > 0 {
		return UsedShare(b.Used, b.SizeToday())
	}
	return format.Share(b.Peak, b.SizeAtPeak())
}
