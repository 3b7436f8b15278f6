// Package changes has the parts of the brief of a change to a cluster's files. Names in them are already quoted for the
// format that they are written in.
package changes

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Names are topics or pools. A headline names as many as it has room for.
type Names []string

// Phrase returns words such as "orders and clicks".
func (n Names) Phrase(w brief.Words) brief.Phrase {
	const room = 60 // so that what follows the names stays in the headline
	switch {
	case len(strings.Join(n, ", ")) <= room:
		return w.Say("%s", textfmt.And(n))
	case len(n[0]) <= room*2/3:
		return w.Say("%s and %s", n[0], textfmt.Count(len(n)-1, "more topic", "more topics"))
	}
	return w.Say("%s", textfmt.Count(len(n), "topic", "topics"))
}

// CheckFailed begins the comment for a change that must not be merged as it is.
type CheckFailed struct{}

// Phrase returns the verdict.
func (CheckFailed) Phrase(w brief.Words) brief.Phrase { return w.Say("the check failed") }

// Deletes names the topics that lose records. Whole are deleted themselves.
type Deletes struct{ Whole, Partly Names }

// Phrase returns words such as "the change deletes records of ledger".
func (d Deletes) Phrase(w brief.Words) brief.Phrase {
	if d.Partly == nil {
		return w.Say("the change deletes all records of %s", d.Whole)
	}
	return w.Say("the change deletes records of %s", slices.Concat(d.Whole, d.Partly))
}

// NamesTopics implements [brief.LossOfTopics].
func (Deletes) NamesTopics() {}

// DeletesOlder is the shorter retention time of one topic among others.
type DeletesOlder struct {
	Topic string
	Age   units.Millis
	IfAny bool // nobody knows the age of its records
}

// Phrase returns words such as "the change deletes records of ledger older than 1 d".
func (d DeletesOlder) Phrase(w brief.Words) brief.Phrase {
	if d.IfAny {
		return w.Say("the change deletes any records of %s older than %s", Names{d.Topic}, d.Age)
	}
	return w.Say("the change deletes records of %s older than %s", Names{d.Topic}, d.Age)
}

// NamesTopics implements [brief.LossOfTopics].
func (DeletesOlder) NamesTopics() {}

// KeepOwnValue names the topics that a changed default does not reach.
type KeepOwnValue struct {
	Topics  Names
	Setting conf.Edit
}

// Phrase returns words such as "orders keeps its own retention.ms".
func (k KeepOwnValue) Phrase(w brief.Words) brief.Phrase {
	if len(k.Topics) == 1 {
		return w.Say("topic %s keeps its own %s", k.Topics, k.Setting.Key)
	}
	return w.Say("topics %s keep their own %s", k.Topics, k.Setting.Key)
}

// HowToChange returns the sentence with the setting that would reach the first topic.
func (k KeepOwnValue) HowToChange(w brief.Words) brief.Phrase {
	return w.Say("to change a topic's own value, name the topic, as in %s", k.Setting.For(k.Topics[0]).String())
}

// DeletesRemote names the topics whose only loss is that of their remote segments. It is empty for a single, unnamed topic.
type DeletesRemote Names

// Phrase says which records are deleted.
func (u DeletesRemote) Phrase(w brief.Words) brief.Phrase {
	if len(u) == 0 {
		return w.Say("turning off tiered storage deletes records that are only in remote storage")
	}
	return w.Say("turning off tiered storage deletes the remote records of %s", Names(u))
}

// Nothing is a change without an effect on any topic or broker.
type Nothing struct{}

// Phrase returns the result.
func (Nothing) Phrase(w brief.Words) brief.Phrase {
	return w.Say("no topic changes its storage settings")
}

// AddsNothing follows a problem that the disks also have without the change.
type AddsNothing struct{}

// Phrase returns why that does not decide.
func (AddsNothing) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the change adds no data to the disks, so this forecast does not affect its status")
}

// Trend is what a change does to the size of a topic.
type Trend uint8

// The trends.
const (
	Differs Trend = iota // in an unknown direction
	Added
	Grows
	Shrinks
	KeepsSize
	KeepsLonger // its size limit stays
	LosesLimit
	GetsLimit
)

// Topic is the change of one topic.
type Topic struct {
	Name     string
	Trend    Trend
	Ratio    int64    // of the sizes or retention times, in thousandths; 0 if unknown
	Settings []string // such as "retention.ms 1 d → 7 d"
	Figure   string   // of an added topic, such as "397 GiB limit"
}

// Phrase returns words such as "topic invoices grows 7 times (retention.ms 1 d → 7 d)".
func (t Topic) Phrase(w brief.Words) brief.Phrase {
	topic := w.Say("topic %s", t.Name)
	if t.Name == "topic" { // the name of a topic that has none
		topic = w.Say("the topic")
	} else if t.Trend == KeepsLonger {
		topic = w.Say("%s", t.Name)
	}
	p := w.Say([...]string{
		Differs:     "%[1]s changes",
		Added:       "%[1]s is added",
		Grows:       "%s grows%s",
		Shrinks:     "%s shrinks%s",
		KeepsSize:   "%[1]s needs the same disk space",
		KeepsLonger: "the retention time of %s grows%s, within its size limit",
		LosesLimit:  "%[1]s loses its limit",
		GetsLimit:   "%[1]s gets a limit",
	}[t.Trend], topic, byHowMuch(t.Ratio))
	if t.Figure != "" {
		return w.Say("%s (%s)", p, t.Figure)
	}
	if t.Settings != nil {
		return w.Say("%s (%s)", p, strings.Join(textfmt.First(t.Settings, 3), ", "))
	}
	return p
}

// Abridged returns the change without its settings.
func (t Topic) Abridged() brief.Part {
	if t.Settings == nil {
		return nil
	}
	t.Settings = nil
	return t
}

// MoreTopics is the number of changed topics that a headline does not name.
type MoreTopics int

// ShownBelow marks it as a count that the question has.
func (MoreTopics) ShownBelow() {}

// Phrase returns words such as "2 more topics change".
func (n MoreTopics) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s", textfmt.Count(int(n), "more topic changes", "more topics change"))
}

// Total is the sum of the size limits and simulated peaks.
type Total struct {
	Before, After units.Bytes
	Simulated     bool // some figure is a peak
	OfOthers      bool // it leaves out topics that have a figure on one side only
}

// Phrase returns words such as "the total size limit changes by +348 GiB (492 GiB → 840 GiB)".
func (t Total) Phrase(w brief.Words) brief.Phrase {
	subject := w.Say("the total size limit")
	if t.Simulated {
		subject = w.Say("peak disk usage")
	}
	if t.OfOthers {
		subject = w.Say("%s of the other topics", subject)
	}
	return w.Say("%s changes by %s (%s → %s)", subject, Signed(w.Units, t.After-t.Before), t.Before, t.After)
}

// ExceedsIncrease is the value of --max-increase that a change exceeds.
type ExceedsIncrease units.Bytes

// Phrase returns words such as "this exceeds the allowed increase of 500 GiB".
func (e ExceedsIncrease) Phrase(w brief.Words) brief.Phrase {
	return w.Say("this exceeds the allowed increase of %s", units.Bytes(e))
}

// Brokers is a change of the brokers. Key is one of brokers, disk, volumes, racks, disk.total and disk.dir.
type Brokers struct {
	Key           string
	Before, After int64
}

// Phrase returns words such as "the number of brokers goes from 3 to 6".
func (b Brokers) Phrase(w brief.Words) brief.Phrase {
	size := func(n int64) string { return format.UnitsOf(units.Bytes(n), format.Binary).Size(units.Bytes(n)) }
	switch b.Key {
	case "disk":
		return w.Say("the disk per broker goes from %s to %s", size(b.Before), size(b.After))
	case "disk.max":
		return w.Say("the maximum disk size goes from %s to %s", size(b.Before), size(b.After))
	case "disk.total":
		return w.Say("the disks of all brokers go from %s to %s", size(b.Before), size(b.After))
	case "disk.dir":
		return w.Say("a log directory goes from %s to %s", size(b.Before), size(b.After))
	case "volumes":
		return w.Say("the number of log directories per broker goes from %d to %d", b.Before, b.After)
	}
	return w.Say("the number of %s goes from %d to %d", b.Key, b.Before, b.After)
}

// Defaults are the changed settings that topics inherit, such as "retention.ms 1 d → 2 d".
type Defaults []string

// Phrase returns words such as "the default changes: retention.ms 1 d → 2 d".
func (d Defaults) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the %s: %s", textfmt.Plural(len(d), "default changes", "defaults change"), strings.Join(d, ", "))
}

// DefaultTopic is the effect of changed defaults, if the files declare no topic that shows it.
type DefaultTopic struct {
	Trend Trend // Grows, Shrinks or LosesLimit
	Ratio int64
}

// Phrase returns words such as "a topic that uses the defaults grows 2 times".
func (t DefaultTopic) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a %s", Topic{Name: "that uses the defaults", Trend: t.Trend, Ratio: t.Ratio}) //text:yes
}

// Dir is the log directory that decides.
type Dir struct {
	Located bool // it is the same one on both sides
	Broker  int32
	Path    string // "" if no broker has several
	Lost    usage.Failure
}

// Phrase returns words such as "the fullest broker".
func (d Dir) Phrase(w brief.Words) brief.Phrase {
	var p brief.Part = brief.FullestBroker
	switch {
	case d.Located && d.Path != "":
		p = w.Say("log directory %s of broker %d", d.Path, d.Broker)
	case d.Located:
		p = w.Say("broker %d", d.Broker)
	case d.Path != "":
		p = brief.FullestLogDir
	}
	if d.Lost != usage.NoFailure {
		return w.Say("after %s, %s", brief.Lost(d.Lost), p)
	}
	return p.Phrase(w)
}

// Usage is what a change does to the log directory that decides.
type Usage struct {
	Dir           Dir
	Before, After brief.Amount
	Rises         bool       // even if the percentages are equal
	Above         goal.Limit // that After exceeds, or zero
	Reassigned    bool       // After needs a reassignment to added brokers or volumes
	Uncounted     int        // topics of unknown size
}

// Phrase returns words such as "the fullest broker goes from 44 % to 88 % of its disk".
func (u Usage) Phrase(w brief.Words) (p brief.Phrase) {
	old, now := Share(u.Before), Share(u.After)
	switch {
	case old != now:
		p = w.Say("%s goes from %s to %s of its disk", u.Dir, old, now)
	case u.Rises:
		p = w.Say("%s rises slightly and is at %s of its disk", u.Dir, now)
	default:
		p = w.Say("%s stays at %s of its disk", u.Dir, now)
	}
	if u.Reassigned {
		p = w.Say("%s after a reassignment", p)
	}
	if u.Above.Share > 0 {
		p = w.Say("%s, above the maximum of %s", p, u.Above.String())
	}
	if u.Uncounted > 0 {
		p = w.Say("%s, not counting %s of unknown size", p, textfmt.Count(u.Uncounted, "topic", "topics"))
	}
	return p
}

// Abridged returns only the new usage, if that is above the maximum.
func (u Usage) Abridged() brief.Part {
	if u.Above.Share == 0 || u.Reassigned {
		return nil
	}
	if u.Uncounted > 0 {
		return brief.Words{}.Say("%s needs at least %s of its disk", u.Dir, Share(u.After))
	}
	return brief.Words{}.Say("%s needs %s of its disk", u.Dir, Share(u.After))
}

// FullestIs names the fullest broker, if another one decides.
type FullestIs struct {
	Broker int32
	Usage  brief.Amount
}

// Phrase returns words such as "the fullest is broker 1, at 91 %".
func (f FullestIs) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the fullest is broker %d, at %s", f.Broker, Share(f.Usage))
}

// Endless are topics that the change makes grow without end.
type Endless Names

// Phrase returns the result.
func (e Endless) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the disks will fill up, because nothing limits %s", Names(e))
}

// StayEmpty says that added brokers or volumes get none of the existing replicas.
type StayEmpty struct{}

// Phrase returns the cause.
func (StayEmpty) Phrase(w brief.Words) brief.Phrase {
	return w.Say("existing replicas stay where they are: Kafka moves none to an added broker or volume until you reassign them")
}

// AlsoBefore qualifies a risk that the change does not cause.
type AlsoBefore struct{}

// Phrase returns the condition.
func (AlsoBefore) Phrase(w brief.Words) brief.Phrase { return w.Say("also without this change") }

// DataCost is the monthly cost of the data on both sides, in cents.
type DataCost struct{ Before, After brief.Cost }

// Phrase returns words such as "the data costs 10 → 20 per month".
func (c DataCost) Phrase(w brief.Words) brief.Phrase {
	c.After.WithoutRemote = c.After.WithoutRemote || c.Before.WithoutRemote
	return w.Say("the data costs %s → %s, for %s", c.After.Money(c.Before.Cents), c.After.Monthly(), c.After.Since(c.Before).Sizes())
}

// Share returns a usage as a percentage.
func Share(a brief.Amount) string { return format.Share(a.Bytes, a.Size) }

// Signed returns a difference of sizes with its sign.
func Signed(u format.Units, b units.Bytes) string {
	if b > 0 {
		return "+" + u.Size(b)
	}
	return u.Size(b)
}

// byHowMuch completes "grows" or "shrinks" with a ratio, in thousandths. 0 is an unknown one.
func byHowMuch(ratio int64) string {
	switch {
	case ratio == 0 || ratio == 1000:
		return ""
	case ratio >= 2000:
		return " " + Factor(ratio) + " times"
	}
	return " by " + textfmt.Decimal(max(ratio-1000, 1000-ratio), 1) + " %"
}

// Factor formats thousandths with about three digits.
func Factor(permille int64) string {
	switch {
	case permille >= 100_000:
		return textfmt.Number(intmath.Add(permille, 500) / 1000)
	case permille >= 10_000:
		permille = (permille + 50) / 100 * 100
	case permille < 10:
		return fmt.Sprintf("0.%03d", permille)
	}
	return textfmt.Decimal((permille+5)/10, 2)
}
