// Package fit says whether disks fit, why not, and what makes them fit. All questions use its words and its limit, so that
// they give one verdict.
package fit

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/input/gap"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// Disks are the disks of a scenario.
type Disks struct {
	*scenario.Scenario
	Goals   scenario.Goals // those that apply
	Cluster usage.Cluster
	Units   format.Units

	limited bool // the topics count at their size limits, so nothing is predicted
}

func (d Disks) limit() brief.Limit { return brief.Limit(d.Goals.UsageLimit()) }

// Draft returns the parts of a draft that all questions about disks share. unused are the keys that the merge has not used.
func (d Disks) Draft(unused []string) brief.Draft {
	draft := brief.Draft{Limit: d.limit(), Units: d.Units, Unused: slices.Clone(unused)}
	switch survive := d.Goals.OfDisks().Survive; {
	case len(d.Cluster.Brokers) == 0:
		draft.Unused = append(draft.Unused, d.Given("survive", "max.disk.usage", "disk.price")...)
	case survive == usage.RackLost && len(d.Cluster.Racks()) < 2:
		draft.Gaps = []gap.Gap{{Missing: "the number of racks", Next: "racks=N", About: gap.Usage}}
		fallthrough
	default:
		if d.Cluster.Disk() == 0 {
			draft.Unused = append(draft.Unused, d.Given("max.disk.usage", "disk.price")...)
		}
	}
	return draft
}

// notFollowed returns the keys of the user's settings that have no effect on a simulation.
func (d Disks) notFollowed(s calc.Scenario) (keys []string) {
	for _, n := range s.NotFollowed() {
		if n.Key != "remote.storage.enable" && n.Key != "steps" { // they apply in part
			keys = append(keys, d.Given(n.Key)...)
		}
	}
	return keys
}

// subject names the fullest disk, in a sentence and as the label of a bar.
func (d Disks) subject() (subject, label string) {
	switch {
	case slices.ContainsFunc(d.Cluster.Brokers, hasSeveralDirs):
		return "the fullest log directory", "Fullest log directory"
	case len(d.Cluster.Brokers) > 1:
		return "the fullest broker", "Fullest broker"
	}
	return "the disk", "Disk"
}

// Amount formats the usage of a disk, such as "90 % (626 GiB of 700 GiB)".
func (d Disks) Amount(peak, size calc.Bytes) string {
	if size == 0 {
		return d.Units.Size(peak)
	}
	return fmt.Sprintf("%s (%s of %s)", format.Share(peak, size), d.Units.Size(peak), d.Units.Size(size))
}

// Lost names a failure, or returns "" for none.
func Lost(f usage.Failure) string {
	return map[usage.Failure]string{usage.BrokerLost: "a lost broker", usage.RackLost: "a lost rack"}[f]
}

// Verdict returns the headline for the worst case.
func (d Disks) Verdict(c usage.Case) string {
	subject, _ := d.subject()
	status, amount := d.limit().Status(c.Peak, c.Size), d.Amount(c.Peak, c.Size)
	lost, survives := Lost(c.Failure), Lost(d.Goals.OfDisks().Survive)
	switch {
	case c.Size == 0 && lost != "":
		return fmt.Sprintf("After %s, %s needs %s", lost, subject, amount)
	case c.Size == 0:
		return strings.TrimSuffix(format.Sentence(fmt.Sprintf("%s peaks at %s", subject, amount)), ".")
	case status == brief.Fails && lost != "":
		return fmt.Sprintf("Does not fit after %s: %s needs %s", lost, subject, amount)
	case status == brief.Fails:
		return fmt.Sprintf("Does not fit: %s needs %s", subject, amount)
	case status == brief.Tight && lost != "":
		return fmt.Sprintf("Fits, but after %s %s peaks at %s", lost, subject, amount)
	case status == brief.Tight:
		return fmt.Sprintf("Fits, but %s peaks at %s", subject, amount)
	case survives != "":
		return fmt.Sprintf("Fits, also after %s: %s peaks at %s", survives, subject, amount)
	}
	return fmt.Sprintf("Fits: %s peaks at %s", subject, amount)
}

// atLeast returns what holds for a case whatever input is missing.
func (d Disks) atLeast(c usage.Case) string {
	subject, _ := d.subject()
	return fmt.Sprintf("%s needs at least %s", subject, d.Amount(c.Peak, c.Size))
}

// atLimits returns the headline for topics that count at their size limit.
func (d Disks) atLimits(c usage.Case) string {
	subject, _ := d.subject()
	switch amount := d.Amount(c.Peak, c.Size); {
	case c.Failure != usage.NoFailure:
		return fmt.Sprintf("%s, at the size limits", d.Verdict(c))
	case c.Size == 0:
		return fmt.Sprintf("The size limits let %s reach %s", subject, amount)
	case c.Peak >= c.Size:
		return fmt.Sprintf("Does not fit: the size limits let %s reach %s", subject, amount)
	case c.Peak > d.limit().Of(c.Size):
		return fmt.Sprintf("Fits, but the size limits let %s reach %s", subject, amount)
	default:
		return fmt.Sprintf("Fits: the size limits keep %s at %s", subject, amount)
	}
}

// Bar returns the bar of a case. full is when it is full in normal operation, or Never.
func (d Disks) Bar(c usage.Case, full calc.Millis) brief.Bar {
	bar := brief.Bar{Peak: c.Peak, Size: c.Size}
	if _, bar.Label = d.subject(); c.Failure != usage.NoFailure {
		bar.Label = map[usage.Failure]string{usage.BrokerLost: "Broker lost, moved", usage.RackLost: "Rack lost, moved"}[c.Failure]
	}
	switch status := d.limit().Status(c.Peak, c.Size); {
	case full != calc.Never:
		bar.Status, bar.Note = brief.Fails, fullAfter(full)
	case status == brief.Fails:
		bar.Note = "full" //text:yes
	case status == brief.Tight:
		bar.Note = fmt.Sprintf("above %s", d.limit())
	}
	return bar
}

func fullAfter(at calc.Millis) string {
	if at == 0 {
		return "full from the start"
	}
	return fmt.Sprintf("full after %s", format.Duration(at))
}

// LostCause explains the usage after a failure.
func LostCause(c usage.Case) string {
	return fmt.Sprintf("Once you reassign the lost replicas, the fullest disk grows from %d to %d replicas. Kafka moves none by itself.",
		len(c.Partitions), len(c.Partitions)+c.Received)
}

// Cost returns a clause about the monthly cost of all disks, or "" without a price or a size.
func (d Disks) Cost() string {
	var total calc.Bytes
	for _, b := range d.Cluster.Brokers {
		for _, dir := range b.Dirs {
			total = intmath.Add(total, dir.Size)
		}
	}
	return Cost(total, d.Goals.Price)
}

// Cost returns a clause about the monthly cost of some storage, or "" without a price or a size.
func Cost(storage calc.Bytes, price int64) string {
	if storage == 0 || price == 0 {
		return ""
	}
	return fmt.Sprintf("the storage costs %s per month", format.Money(format.Cents(storage, 1, price)))
}

// qualify adds the cost, and ends a favourable headline with its assumptions if there is room.
func (d Disks) qualify(draft *brief.Draft, favourable bool, topics int) {
	draft.Cost = d.Cost()
	if premise := cluster.Premise(draft.Assumed, topics); favourable && len(draft.Headline+premise+draft.Cost) < 145 {
		draft.Headline += premise
	}
}

// Clause turns a sentence into the continuation of another.
func Clause(sentence string) string {
	if first, _, _ := strings.Cut(sentence, " "); first != "" && first != "Kafka" && unicode.IsUpper(rune(first[0])) &&
		!strings.ContainsFunc(first[1:], unicode.IsUpper) { // such as LOG_DIR
		sentence = strings.ToLower(sentence[:1]) + sentence[1:]
	}
	return strings.TrimSuffix(sentence, ".")
}

// ThroughputGap is the gap for topics without a throughput. several reports whether the scenario has more than one topic.
func ThroughputGap(names []string, several bool) gap.Gap {
	if !several {
		return gap.Gap{Missing: "the throughput", Next: "topic.produce=RATE", About: gap.Usage}
	}
	next := names[0] + ":topic.produce=RATE"
	if len(next) > 60 { // it would not fit on a line
		next = "TOPIC:topic.produce=RATE"
	}
	return gap.Gap{Missing: fmt.Sprintf("the throughput of %s", cluster.TopicList(names)), Next: next, About: gap.Usage}
}

// keysGap is the gap for a compacted topic whose keys are assumed to be unique, which is the worst case.
func keysGap(mayExcuse bool) gap.Gap {
	return gap.Gap{Missing: "the number of keys per partition", Next: "record.keys=N", About: gap.Usage, MayExcuse: mayExcuse}
}

// horizonGap is the gap for a disk usage that is still growing at the default horizon.
var horizonGap = gap.Gap{Missing: "the time to plan for", Next: "horizon=TIME", About: gap.Usage}

func isEmpty(text string) bool { return text == "" }
