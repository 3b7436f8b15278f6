package diff

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
	"github.com/partsize/partsize/calc/units"
)

// This file selects the parts of the headline.

// alerts returns what precedes every headline: the most severe thing that a tool does, orphaned segments, and the loss of records.
func (r *Result) alerts(q quote) (alerts []brief.Part) {
	if all := r.departures(q); all != nil && isAlert(all[0].Outcome) {
		alerts = append(alerts, all[0])
	}
	if r.orphans() {
		alerts = append(alerts, fit.OrphansAlert)
	}
	var deletes changes.Deletes
	for _, t := range r.Topics {
		if t.after == nil && !t.isReplaced() { // otherwise its departure says so
			deletes.Whole = append(deletes.Whole, q(t.Name))
		} else if t.loss() != "" {
			deletes.Partly = append(deletes.Partly, q(t.Name))
		}
	}
	if deletes.Whole == nil && deletes.Partly != nil && !r.some((*Topic).losesLocalRecords) {
		return append(alerts, changes.DeletesRemote(deletes.Partly))
	}
	if deletes.Whole != nil || deletes.Partly != nil {
		return append(alerts, deletes)
	}
	if r.defaultsLoss() != "" {
		return append(alerts, brief.DeletesRecords{})
	}
	if r.change.HidesCut || r.cutsOldFiles {
		return append(alerts, r.words().Say("the change may delete records"))
	}
	return alerts
}

// losesLocalRecords reports whether a topic would lose records even if it kept its tiered storage.
func (t *Topic) losesLocalRecords() bool {
	if t.loss() == "" {
		return false
	}
	tiered := t.logAfter()
	tiered.RemoteStorage = t.logToday().RemoteStorage
	return fit.Deletes(t.logToday(), tiered) != ""
}

// finding returns what the change does: first what makes it fail, then its brokers and its main topic. It has no fact if an
// alert or a gap is all there is to say.
// total follows the topics; it is [Result.totalParts], or nil to leave that out.
func (r *Result) finding(q quote, total []brief.Part) brief.Finding {
	var failure []brief.Part
	disk := r.Disk.parts(q)
	if r.Disk != nil && r.Disk.Exceeded {
		failure = disk
	}
	if failure != nil || r.sizeGaps != nil { // a usage that leaves out the change would read as an all-clear
		disk = nil
	}
	parts := r.whatChanges(q, total)
	if isFull := r.Disk != nil && r.Disk.Fullest.Peak >= r.Disk.Fullest.Size; len(parts) == 0 && failure == nil && isFull { // no gap leads then
		failure, disk = r.Disk.parts(q), nil
	}
	if len(parts)+len(failure) == 0 {
		return brief.Finding{}
	}
	parts = slices.Concat(failure, parts, disk)
	return brief.Finding{Fact: parts[0], Also: parts[1:]}
}

// whatChanges returns the parts of [Result.finding] that are not about the disks.
func (r *Result) whatChanges(q quote, total []brief.Part) (parts []brief.Part) {
	for _, b := range r.brokerChanges {
		parts = append(parts, b)
	}
	parts = slices.Concat(parts, r.topicParts(q), r.limitParts(q), total)
	if r.ExceedsMaxIncrease() {
		parts = append(parts, changes.ExceedsIncrease(*r.MaxIncrease))
	}
	parts = append(parts, r.defaultParts(q)...)
	if all := r.departures(q); len(parts) == 0 && all != nil && !isAlert(all[0].Outcome) {
		parts = append(parts, all[0])
	}
	if len(parts) == 0 && r.steps.Len() > 0 {
		parts = append(parts, r.words().Say("%s", textfmt.Count(r.steps.Len(), "scheduled change is added", "scheduled changes are added")))
	}
	if len(parts) == 0 && r.limitsMetadata() {
		parts = append(parts, brief.LimitedMetadata{})
	}
	if r.isEmpty() && len(r.inputGaps) == 0 && !r.orphans() && !r.limitsMetadata() {
		parts = append(parts, changes.Nothing{})
	}
	return parts
}

// isEmpty reports whether no topic and no broker changes, no step is added, and no tool departs from the files.
func (r *Result) isEmpty() bool {
	return len(r.Topics)+len(r.brokerChanges)+len(r.defaults.Settings)+len(r.Departures)+r.steps.Len() == 0
}

// topicParts returns the main topic and the number of the others. The main topic is the one that grows most, or
// else the largest change that no alert has described.
func (r *Result) topicParts(q quote) (parts []brief.Part) {
	undescribed := r.filter(func(t *Topic) bool { return t.after != nil && !t.unchanged() })
	if main := append(r.filter((*Topic).grows), undescribed...); main != nil {
		parts = append(parts, main[0].part(q, r.units()))
		if len(r.Topics) > 1 {
			parts = append(parts, changes.MoreTopics(len(r.Topics)-1))
		}
	}
	return parts
}

// totalParts returns the change of all topics together, or nil if there is none.
func (r *Result) totalParts() []brief.Part {
	if r.Increase() == 0 {
		return nil
	}
	return []brief.Part{r.total()}
}

// grows reports whether the topic may need more space after the change.
func (t *Topic) grows() bool {
	return t.mayGrow() || t.keepsLonger() || t.growsFromUnknown() || t.comparable() && t.After.Bytes > t.Before.Bytes
}

// trend returns what happens to the size of a topic that is not removed, and the ratio if one is known.
func (t *Topic) trend() (changes.Trend, int64) {
	sameBasis := t.Before.Basis == t.After.Basis && t.After.Basis != Unbounded || t.comparable()
	switch {
	case t.before == nil:
		return changes.Added, 0
	case t.losesBound() || t.Before.Basis != Unbounded && t.After.Basis == Unbounded:
		return changes.LosesLimit, 0
	case sameBasis && t.After.Bytes > t.Before.Bytes:
		return changes.Grows, t.ratio()
	case sameBasis && t.After.Bytes < t.Before.Bytes:
		return changes.Shrinks, t.ratio()
	case t.keepsLonger() && t.compactsLess():
		return changes.Differs, 0
	case t.keepsLonger():
		return changes.KeepsLonger, t.retentionRatio()
	case t.Before.Basis != t.After.Basis:
		return changes.GetsLimit, 0
	case t.comparable() && !t.freesLater():
		return changes.KeepsSize, 0
	}
	return changes.Differs, 0
}

// retentionRatio returns the new local retention time in thousandths of the old one, or 0 if there is none.
func (t *Topic) retentionRatio() int64 {
	if !t.after.hasTimeLimit || t.before.retention <= 0 {
		return 0
	}
	return format.Permille(units.Bytes(t.after.retention), units.Bytes(t.before.retention))
}

func (t *Topic) part(q quote, u format.Units) changes.Topic {
	p := changes.Topic{Name: q(t.Name)}
	p.Trend, p.Ratio = t.trend()
	if t.before == nil {
		_, p.Figure, _ = t.cells(u)
	} else if t.Settings != nil {
		p.Settings = t.what(q)
	}
	return p
}

// total returns the sums of the topics that have a figure on both sides.
func (r *Result) total() changes.Total {
	oneSided := r.some(func(t *Topic) bool { return t.Before.addsUp() != t.After.addsUp() && t.before != nil && t.after != nil })
	return changes.Total{Before: r.comparableBefore.Disks, After: r.comparableAfter.Disks, Simulated: r.simulated, OfOthers: oneSided}
}

func (d Dir) amount() brief.Amount {
	return brief.Amount{Bytes: d.Peak, Size: cmp.Or(d.sizeAtPeak, d.Size)}
}

// unknown reports whether no topic has a size.
func (d *Disk) unknown() bool { return d.Fullest.Peak+d.Before.Peak == 0 }

// subject names the log directory that decides.
func (d *Disk) subject(q quote) changes.Dir {
	dir := changes.Dir{Located: d.Located, Broker: d.After.Broker, Lost: cmp.Or(d.After.lost, d.survives)}
	if d.severalDirs {
		dir.Path = q(d.After.Path)
	}
	return dir
}

// parts describes the effect on the brokers, if it is known. d may be nil.
func (d *Disk) parts(q quote) []brief.Part {
	switch {
	case d != nil && d.Filling != nil:
		return []brief.Part{changes.Endless(quoted(d.Filling, q))}
	case d == nil || d.unknown():
		return nil
	}
	u := changes.Usage{
		Dir: d.subject(q), Before: d.Before.amount(), After: d.After.amount(), Rises: d.Exceeded, Reassigned: d.reassigned, Uncounted: len(d.uncounted),
	}
	if d.above(d.After) {
		u.Above = d.Limit
	}
	if changes.Share(d.Fullest.amount()) != changes.Share(u.After) {
		return []brief.Part{u, changes.FullestIs{Broker: d.Fullest.Broker, Usage: d.Fullest.amount()}}
	}
	return []brief.Part{u}
}
