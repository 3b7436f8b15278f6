package diff

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// This file has the wording that the text and the Markdown share. Only names and paths come from the input, and a quote
// function makes them safe.

type quote func(string) string

const notCompared = "Not compared:"

// Summary returns the result in a few sentences.
func (r *Result) Summary() string { return r.headline(calc.Printable) }

func (r *Result) headline(q quote) string { return strings.Join(r.sentences(q), " ") }

// sentences returns the result, the most important part first.
func (r *Result) sentences(q quote) (sentences []string) {
	add := func(format string, args ...any) { sentences = append(sentences, fmt.Sprintf(format, args...)) }
	if r.Disk != nil && r.Disk.Exceeded {
		add("%s", r.Disk.sentences(q))
	}
	if n := r.count((*Topic).losesBound); n > 0 {
		add("%s, so the disk usage can grow by an unknown amount.", textfmt.Count(n, "topic loses its limit", "topics lose their limits"))
	}
	sentences = append(sentences, r.brokerSentences()...)
	if len(r.Topics)+len(r.Cluster) == 0 {
		add("No topic changes its storage settings.")
	} else if r.count((*Topic).comparable) > 0 {
		add("%s", r.total())
	}
	if longer := r.filter((*Topic).keepsLonger); longer != nil {
		var ratios []int64
		for _, t := range longer {
			old, _ := t.before.log.LocalRetention()
			now, _ := t.after.log.LocalRetention()
			if ratios = append(ratios, 0); t.after.hasTimeLimit && old > 0 {
				ratios[len(ratios)-1] = format.Permille(calc.Bytes(now), calc.Bytes(old))
			}
		}
		add("The retention time of %s with a size limit grows%s.", textfmt.Count(len(longer), "topic", "topics"), byHowMuch(ratios))
	}
	if r.ExceedsMaxIncrease() {
		add("This exceeds the allowed increase of %s.", r.units().Size(*r.MaxIncrease))
	}
	sentences = slices.Concat(sentences, r.uncounted(), r.defaultSentences(q))
	if r.Disk != nil && !r.Disk.Exceeded && !r.Disk.unknown() {
		add("%s", r.Disk.sentences(q))
	}
	if sentences == nil {
		add("No size changes.")
	}
	for _, g := range r.Gaps[:r.inputGaps] {
		add("%s %s.", notCompared, q(g.Missing))
	}
	return sentences
}

// units returns the units of all sizes, apart from those per MB/s.
func (r *Result) units() format.Units {
	if r.Disk != nil {
		return format.UnitsOf(r.Disk.After.Size, format.Binary)
	}
	return format.Binary
}

func signed(u format.Units, b calc.Bytes) string {
	if b > 0 {
		return "+" + u.Size(b)
	}
	return u.Size(b)
}

// total returns the sentence about the sums.
func (r *Result) total() string {
	u, subject := r.units(), "Disk limit"
	if r.simulated {
		subject = "Peak disk usage"
	}
	if r.count(func(t *Topic) bool { return t.Before.addsUp() != t.After.addsUp() && t.before != nil && t.after != nil }) > 0 {
		subject += " of the other topics"
	}
	if r.Increase() == 0 {
		return fmt.Sprintf("%s stays at %s.", subject, u.Size(r.comparableAfter))
	}
	return fmt.Sprintf("%s %s (%s → %s).", subject, signed(u, r.Increase()), u.Size(r.comparableBefore), u.Size(r.comparableAfter))
}

// uncounted returns sentences about the changed topics that are not in the sums.
func (r *Result) uncounted() (sentences []string) {
	timed := func(t *Topic) bool { return t.Before.Basis == TimeLimit && t.After.Basis == TimeLimit }
	rest := r.filter(func(t *Topic) bool { return !t.comparable() && !t.losesBound() })
	for _, group := range []struct {
		test      func(*Topic) bool
		one, many string
	}{
		{func(t *Topic) bool { return t.Before.Basis == TimeLimit && t.After.Basis == Unbounded }, "loses its time limit", "lose their time limits"},
		{func(t *Topic) bool { return timed(t) && t.After.Bytes > t.Before.Bytes }, "grows", "grow"},
		{func(t *Topic) bool { return t.before == nil }, "is added", "are added"},
		{func(t *Topic) bool { return timed(t) && t.After.Bytes < t.Before.Bytes }, "shrinks", "shrink"},
		{func(t *Topic) bool { return t.after == nil }, "is deleted", "are deleted"},
		{func(t *Topic) bool { return t.Before.Basis != t.After.Basis }, "gets a limit", "get a limit"},
		{func(*Topic) bool { return true }, "has other changes", "have other changes"},
	} {
		var ratios []int64
		n := len(rest)
		rest = slices.DeleteFunc(rest, func(t *Topic) bool {
			if group.test(t) && timed(t) && t.Before.Bytes != t.After.Bytes {
				ratios = append(ratios, t.ratio())
			}
			return group.test(t)
		})
		if n -= len(rest); n > 0 {
			sentences = append(sentences, fmt.Sprintf("%s without a size limit %s%s.",
				textfmt.Count(n, "topic", "topics"), textfmt.Plural(n, group.one, group.many), byHowMuch(ratios)))
		}
	}
	return sentences
}

// ratio returns the size after the change in thousandths of that before, or 0 if that was 0.
func (t *Topic) ratio() int64 {
	if t.Before.Bytes == 0 {
		return 0
	}
	return max(1, format.Permille(t.After.Bytes, t.Before.Bytes))
}

// byHowMuch completes "grows" or "shrinks" with the most extreme of some ratios.
func byHowMuch(ratios []int64) string {
	if len(ratios) == 0 || slices.Contains(ratios, 0) {
		return ""
	}
	low, high := slices.Min(ratios), slices.Max(ratios)
	prefix := " "
	if low != high {
		prefix = " up to "
	}
	switch {
	case high >= 2000:
		return prefix + factor(high) + " times"
	case high > 1000:
		return " by" + prefix + percent(10*(high-1000))
	case low < 1000:
		return " by" + prefix + percent(10*(1000-low))
	}
	return ""
}

// factor formats thousandths with about three digits.
func factor(permille int64) string {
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

// percent formats hundredths of a percent exactly.
func percent(n int64) string { return textfmt.Decimal(n, 2) + " %" }

func (d Dir) percent() string { return format.Percent(format.Permille(d.Peak, d.Size)) }

// unknown reports whether no topic has a size.
func (d *Disk) unknown() bool { return d.Fullest.Peak+d.Before.Peak == 0 }

// subject names the log directory that decides.
func (d *Disk) subject(q quote) string {
	subject := "The fullest broker"
	switch {
	case d.Located && d.severalDirs:
		subject = fmt.Sprintf("Log directory %s of broker %d", q(d.After.Path), d.After.Broker)
	case d.Located:
		subject = fmt.Sprintf("Broker %d", d.After.Broker)
	case d.severalDirs:
		subject = "The fullest log directory"
	}
	if d.survives != usage.NoFailure {
		subject = fmt.Sprintf("After %s, %s", fit.Lost(d.survives), fit.Clause(subject))
	}
	return subject
}

// sentences describes the effect on the brokers.
func (d *Disk) sentences(q quote) string {
	if d.Filling != nil {
		return fmt.Sprintf("The disks will fill up, because nothing limits %s.", nameList(d.Filling, q))
	}
	subject := d.subject(q)
	var text string
	switch old, now := d.Before.percent(), d.After.percent(); {
	case old != now:
		text = fmt.Sprintf("%s goes from %s to %s of its disk", subject, old, now)
	case d.Exceeded:
		text = fmt.Sprintf("%s rises slightly and is at %s of its disk", subject, now)
	default:
		text = fmt.Sprintf("%s stays at %s of its disk", subject, now)
	}
	if d.above(d.After) {
		text += ", above the maximum of " + percent(d.MaxUsage)
	}
	if d.Uncounted > 0 {
		text += ", not counting " + textfmt.Count(d.Uncounted, "topic", "topics") + " of unknown size"
	}
	if d.Fullest.percent() != d.After.percent() {
		text += fmt.Sprintf(". The fullest is broker %d, at %s", d.Fullest.Broker, d.Fullest.percent())
	}
	return text + "."
}

// nameList names the first few topics.
func nameList(names []string, q quote) string {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, q(name))
	}
	return textfmt.And(textfmt.First(quoted, 10))
}

// losses says which records the change deletes from the topics that remain.
func (r *Result) losses(q quote) (all []string) {
	for _, t := range r.filter(func(t *Topic) bool { return t.before != nil && t.after != nil }) {
		if loss := fit.Deletes(t.before.log, t.after.log); loss != "" {
			all = append(all, fmt.Sprintf("%s (%s)", q(t.Name), loss))
		}
	}
	if loss := fit.Deletes(r.defaults.before.log, r.defaults.after.log); loss != "" && all == nil && r.Unchanged+len(r.Topics) == 0 {
		all = []string{fmt.Sprintf("topics that use the defaults (%s)", loss)}
	}
	return all
}

// alerts returns a paragraph about the records that are deleted, and one for each other flag that a topic has.
func (r *Result) alerts(q quote) (paragraphs []string) {
	var deleted, lost []string
	for _, t := range r.filter(func(t *Topic) bool { return t.after == nil }) {
		deleted = append(deleted, t.Name)
	}
	if deleted != nil {
		lost = append(lost, fmt.Sprintf("Deleted, with all records: %s.", nameList(deleted, q)))
	}
	if losses := r.losses(q); losses != nil {
		lost = append(lost, fmt.Sprintf("The change deletes records of %s.", textfmt.And(textfmt.First(losses, 3))))
	}
	if lost != nil {
		paragraphs = []string{strings.Join(lost, " ")}
	}
	for _, alert := range []struct {
		flag Flag
		text string
	}{
		{LimitRemoved, "Retention limit removed: %s."},
		{TieringRemoved, "Tiered storage removed: %s. The brokers' disks then hold the whole retention."},
		{FewerPartitions, "Fewer partitions: %s. Kafka rejects fewer partitions, so the topic must be deleted and created again."},
	} {
		var names []string
		for _, t := range r.filter(func(t *Topic) bool { return slices.Contains(t.Flags, alert.flag) }) {
			names = append(names, t.Name)
		}
		if names != nil {
			paragraphs = append(paragraphs, fmt.Sprintf(alert.text, nameList(names, q)))
		}
	}
	return paragraphs
}

// notes explains the kinds of figure that the changed topics have.
func (r *Result) notes() (notes []string) {
	for _, note := range []struct {
		basis Basis
		text  string
	}{
		{Throughput, "A peak is simulated with the topic's throughput."},
		{SizeLimit, "A limit is replicas × (retention.bytes + segment.bytes + 2 × segment.index.bytes). Writes between two retention checks come on top."},
		{TimeLimit, "A size per MB/s is replication factor × local retention time. It is not in any total until you set TOPIC:topic.produce."},
	} {
		if r.count(func(t *Topic) bool { return t.Before.Basis == note.basis || t.After.Basis == note.basis }) > 0 {
			notes = append(notes, note.text)
		}
	}
	if r.looseLimit {
		notes = append(notes, "The brokers' retention.bytes is larger than a disk, so it does not count as a size limit.")
	}
	if r.Disk != nil && r.Disk.unknown() {
		notes = append(notes, "The usage of the brokers is unknown, because no topic has a size limit or a throughput.")
	}
	if r.Disk != nil && r.Disk.atCurrentSize > 0 {
		notes = append(notes, fmt.Sprintf("On the brokers, %s without a limit or a steady state %s with the current size.",
			textfmt.Count(r.Disk.atCurrentSize, "topic", "topics"), textfmt.Plural(r.Disk.atCurrentSize, "counts", "count")))
	}
	if r.Unchanged > 0 {
		notes = append(notes, textfmt.Count(r.Unchanged, "topic is", "topics are")+" unchanged.")
	}
	return notes
}

// cells returns a topic's size before and after the change, and the difference.
func (t *Topic) cells(u format.Units) (before, after, difference string) {
	cell := func(f Figure, s *state) string {
		switch {
		case s == nil:
			return "none"
		case f.Basis == Throughput:
			return u.Size(f.Bytes) + " peak"
		case f.Basis == SizeLimit:
			return u.Size(f.Bytes) + " limit"
		case f.Basis == TimeLimit:
			return format.Decimal.Size(f.Bytes) + " per MB/s"
		case s.log.Compact:
			return "no limit (compacted)"
		}
		return "no limit"
	}
	timed := func(f Figure) bool { return f.Basis == TimeLimit || f.Basis == "" }
	switch change := t.After.Bytes - t.Before.Bytes; {
	case !t.comparable() && !(timed(t.Before) && timed(t.After)):
		difference = "unknown"
	case change == 0:
		difference = "same"
	case t.comparable():
		difference = signed(u, change)
	case t.Before.Bytes > 0 && t.After.Bytes > 0:
		difference = fmt.Sprintf("%s per MB/s (×%s)", signed(format.Decimal, change), factor(t.ratio()))
	default:
		difference = signed(format.Decimal, change) + " per MB/s"
	}
	return cell(t.Before, t.before), cell(t.After, t.after), difference
}

// change returns added, removed or changed.
func (t *Topic) change() string {
	switch {
	case t.before == nil:
		return "added"
	case t.after == nil:
		return "removed"
	}
	return "changed"
}

// what lists the changed settings, or says that the topic is added or removed.
func (t *Topic) what(q quote) []string {
	if t.Settings == nil {
		return []string{t.change()}
	}
	var all []string
	for _, s := range t.Settings {
		before, after := readable(s.Key, s.Before), readable(s.Key, s.After)
		if before == after { // the difference is rounded away
			before, after = s.Before, s.After
		}
		all = append(all, q(fmt.Sprintf("%s %s → %s", s.Key, before, after)))
	}
	return all
}

// readable returns a value in Kafka's notation with a unit.
func readable(key, value string) string {
	row, _, _ := calc.SettingOf(key)
	switch n, err := strconv.ParseInt(value, 10, 64); {
	case value == "" || value == "-2" && strings.HasPrefix(key, "local."):
		return "not set"
	case err == nil && n > 0 && row.Kind == calc.KindSize:
		return calc.Bytes(n).String()
	case err == nil && n > 0 && row.Kind == calc.KindDuration:
		return format.Duration(calc.Millis(n))
	}
	return textfmt.Clip(value, 40)
}

func assumptionText(a calc.Assumption) string { return fmt.Sprintf("%s=%s: %s", a.Key, a.Value, a.Why) }
