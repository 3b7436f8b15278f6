package diff

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/pullrequest"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file has the wording that the text and the Markdown share. Only names and paths come from the input, and a quote
// function makes them safe.

type quote func(string) string

// Summary returns what the change does, and the input that was not compared.
func (r *Result) Summary() string {
	d := brief.Draft{Units: r.units(), Gaps: r.inputGaps}
	found := r.finding(core.Printable, r.totalParts())
	d.Add(brief.Entry{Rank: brief.Answer, Alerts: r.alerts(core.Printable), Headline: found, Holds: found})
	return d.Summary()
}

func (r *Result) words() brief.Words { return brief.Words{Units: r.units()} }

// units returns the units of all sizes.
func (r *Result) units() format.Units {
	if r.Disk != nil {
		return r.unitChoice.For(r.Disk.After.Size, format.Binary)
	}
	return r.unitChoice.For(0, format.Binary)
}

// ratio returns the size after the change in thousandths of that before, or 0 if that was 0.
func (t *Topic) ratio() int64 {
	if t.Before.Bytes == 0 {
		return 0
	}
	return max(1, format.Permille(t.After.Bytes, t.Before.Bytes))
}

func quoted(names []string, q quote) (all []string) {
	for _, name := range names {
		all = append(all, q(name))
	}
	return all
}

// nameList names the first few topics.
func nameList(topics []*Topic, q quote) string {
	var names []string
	for _, t := range topics {
		names = append(names, q(t.Name))
	}
	return textfmt.And(textfmt.First(names, 10))
}

// loss says which records the change deletes from a topic that remains, or returns "".
func (t *Topic) loss() string {
	if t.before == nil || t.after == nil || t.isReplaced() || slices.Contains(t.outcomes, pullrequest.Rejected) {
		return ""
	}
	return fit.Deletes(t.logToday(), t.logAfter())
}

// logToday returns the config against which a loss is measured.
func (t *Topic) logToday() sim.LogConfig {
	log := *cmp.Or(t.today, &t.before.log)
	if t.limit.HasThreshold {
		log.RetentionBytes = t.logAfter().RetentionBytes
	}
	return log
}

// logAfter returns the config that causes a loss.
func (t *Topic) logAfter() sim.LogConfig { return *cmp.Or(t.written, &t.after.log) }

// defaultsLoss is the loss of a topic that uses the defaults, if the files declare no topic that shows it.
func (r *Result) defaultsLoss() string {
	if r.Unchanged+len(r.Topics) > 0 && !r.change.Undeclared && !r.hasUsedSpace || r.some(func(t *Topic) bool { return t.loss() != "" }) {
		return ""
	}
	return r.defaults.loss()
}

// deletesRecords reports whether the change deletes a topic, or records that a topic keeps today, or whether a setting may hide that.
func (r *Result) deletesRecords() bool {
	return r.some(func(t *Topic) bool { return t.after == nil || t.loss() != "" }) || r.defaultsLoss() != "" || r.steps.Losses(r.words()) != nil ||
		r.change.HidesCut || slices.ContainsFunc(r.Departures, func(d pullrequest.Departure) bool { return d.Outcome.Destroys() }) ||
		slices.ContainsFunc(r.change.Gaps, func(g gap.Gap) bool { return g.Loses })
}

// mayLoseRecords reports whether the answer names a loss that depends on the cluster, or on how the change is forced through.
func (r *Result) mayLoseRecords() bool {
	return r.cutsOldFiles || r.some((*Topic).needsRecreation) || slices.ContainsFunc(r.Departures, pullrequest.Departure.MayDetachVolumes)
}

// needsRecreation reports whether a topic gets fewer partitions. With a departure, that says what its tool does instead.
func (t *Topic) needsRecreation() bool {
	return slices.Contains(t.Flags, FewerPartitions) && t.outcomes == nil
}

// lostRecords says which records the change deletes, or returns "".
func (r *Result) lostRecords(q quote) string {
	var sentences, losses []string
	if deleted := r.filter(func(t *Topic) bool { return t.after == nil }); deleted != nil {
		sentences = append(sentences, fmt.Sprintf("Deleted, with all records: %s.", nameList(deleted, q)))
	}
	for _, t := range r.Topics {
		if loss := t.loss(); loss != "" {
			losses = append(losses, fmt.Sprintf("%s (%s)", q(t.Name), loss))
		}
	}
	if loss := r.defaultsLoss(); loss != "" {
		losses = append(losses, fmt.Sprintf("topics that use the defaults (%s)", loss))
	}
	if losses != nil {
		sentences = append(sentences, fmt.Sprintf("The change deletes records of %s.", textfmt.And(textfmt.First(losses, 3))))
	}
	return strings.Join(sentences, " ")
}

// rejectedWrites returns a paragraph for each setting whose change makes Kafka reject writes that it accepted before.
func (r *Result) rejectedWrites(q quote) (paragraphs []string) {
	affected := map[effect.Change][]*Topic{}
	var causes []effect.Change
	for _, t := range r.filter(func(t *Topic) bool { return t.Settings != nil }) {
		for _, c := range effect.OfLogs(t.before.log, t.after.log).Changes {
			cause := effect.Change{Key: c.Key, Side: c.Side}
			if affected[cause] == nil && (c.Side == effect.KeysRequired || c.Side == effect.ProducersRejected) {
				causes = append(causes, cause)
			}
			affected[cause] = append(affected[cause], t)
		}
	}
	for _, c := range causes {
		side := advice.SideEffects(effect.Effect{Changes: []effect.Change{c}})[0]
		paragraphs = append(paragraphs, fmt.Sprintf("The new %s affects the producers of %s. %s", c.Key, nameList(affected[c], q), side))
	}
	return paragraphs
}

// findings returns a paragraph for each departure of a tool, for the metadata, for the records that are deleted, and for each
// other flag that a topic has. It does not repeat the parts that a headline has.
func (r *Result) findings(q quote, headline ...brief.Part) (paragraphs []string) {
	for _, d := range r.departures(q) {
		isShown := slices.ContainsFunc(headline, func(p brief.Part) bool { return reflect.DeepEqual(p, d) })
		if isShown {
			paragraphs = append(paragraphs, r.words().Sentences(changes.Consequence(d)))
		} else {
			paragraphs = append(paragraphs, r.words().Sentences(d, changes.Consequence(d)))
		}
	}
	paragraphs = append(paragraphs, r.metadataFinding(q))
	if r.Disk != nil && r.Disk.stayEmpty {
		paragraphs = append(paragraphs, r.words().Sentences(changes.StayEmpty{}))
	}
	if !slices.ContainsFunc(headline, r.tellsWholeLoss) {
		paragraphs = append(paragraphs, r.lostRecords(q))
	}
	paragraphs = append(append(paragraphs, r.limitFinding(q), r.segmentsFinding()), r.rejectedWrites(q)...)
	for _, f := range []struct {
		flag Flag
		text string
	}{
		{LimitRemoved, "Retention limit removed: %s."},
		{TieringRemoved, "Tiered storage removed: %s. The brokers' disks then hold the whole retention."},
		{FewerPartitions, "Fewer partitions: %s. Kafka rejects that, so the topic must be deleted with all its records, and created again."},
	} {
		flagged := r.filter(func(t *Topic) bool {
			return slices.Contains(t.Flags, f.flag) && (f.flag != FewerPartitions || t.needsRecreation())
		})
		if flagged != nil {
			paragraphs = append(paragraphs, fmt.Sprintf(f.text, nameList(flagged, q)))
		}
	}
	return slices.DeleteFunc(paragraphs, func(p string) bool { return p == "" })
}

// tellsWholeLoss reports whether an alert leaves nothing for [Result.lostRecords] to add. The headline has the retention time of
// an only topic.
func (r *Result) tellsWholeLoss(alert brief.Part) bool {
	switch alert := alert.(type) {
	case changes.Deletes:
		if len(r.Topics) != 1 {
			return false
		}
		t := r.Topics[0]
		return len(alert.Whole) == 1 && r.defaultsLoss() == "" || len(t.Settings) == 1 && t.Settings[0].Key == "retention.ms" && t.today == nil
	case changes.DeletesRemote:
		return len(alert) == 1 && !r.some(func(t *Topic) bool { return t.after == nil })
	}
	return false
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
		if r.some(func(t *Topic) bool { return t.Before.Basis == note.basis || t.After.Basis == note.basis }) {
			notes = append(notes, note.text)
		}
	}
	if len(r.facts.LooseLimit) > 0 {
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
			return u.Size(f.Bytes) + " per MB/s"
		case s.log.Compact:
			return "no limit (compacted)"
		}
		return "no limit"
	}
	timed := func(f Figure) bool { return f.Basis == TimeLimit || f.Basis == "" }
	switch change := t.After.Bytes - t.Before.Bytes; {
	case !t.comparable() && !(timed(t.Before) && timed(t.After)):
		difference = "unknown"
	case change == 0 && t.moreSegments() > 0:
		difference = fmt.Sprintf("up to %s", changes.Signed(u, times(t.moreSegments(), t.after.Replication)))
	case change == 0:
		difference = "same"
	case t.comparable():
		difference = changes.Signed(u, change)
	case t.Before.Bytes > 0 && t.After.Bytes > 0:
		difference = fmt.Sprintf("%s per MB/s (×%s)", changes.Signed(u, change), changes.Factor(t.ratio()))
	default:
		difference = changes.Signed(u, change) + " per MB/s"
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
		before, after := s.readable()
		all = append(all, q(fmt.Sprintf("%s %s → %s", s.Key, before, after)))
	}
	return all
}

// readable returns both values with a unit, unless that would round their difference away.
func (s Setting) readable() (before, after string) {
	if before, after = readable(s.Key, s.Before), readable(s.Key, s.After); before == after {
		return s.Before, s.After
	}
	return before, after
}

// readable returns a value in Kafka's notation with a unit.
func readable(key, value string) string {
	row, _, _ := core.SettingOf(key)
	switch n, err := strconv.ParseInt(value, 10, 64); {
	case value == "" || value == "-2" && strings.HasPrefix(key, "local."):
		return "not set"
	case err == nil && n == int64(units.Never):
		return "unlimited" //text:yes
	case err == nil && n > 0 && row.Kind == core.KindSize:
		return units.Bytes(n).String()
	case err == nil && n > 0 && row.Kind == core.KindDuration:
		return format.Duration(units.Millis(n))
	}
	return textfmt.Clip(value, 40)
}
