package diff

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/load/pullrequest"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/changes"
	"github.com/partsize/partsize/calc/inventory"
)

// This file has what the tools do in place of what the files suggest.

// isReplaced reports whether the topic is deleted and created again.
func (t *Topic) isReplaced() bool {
	return slices.ContainsFunc(t.outcomes, pullrequest.Outcome.Destroys)
}

// IsRefused reports whether a tool refuses a part of the change, or certainly destroys a topic whose resource stays.
func (r *Result) IsRefused() bool {
	return slices.ContainsFunc(r.Departures, func(d pullrequest.Departure) bool {
		return isAlert(d.Outcome) && d.Outcome != pullrequest.Renamed
	})
}

// mayStay reports whether an outcome can leave the topic as it was.
func mayStay(o pullrequest.Outcome) bool {
	return slices.Contains([]pullrequest.Outcome{pullrequest.TieringRefused, pullrequest.Rejected, pullrequest.MayReplace, pullrequest.ConfigsStay, pullrequest.Unaltered}, o)
}

// mayApply reports whether an outcome leaves open that the tool applies the new configs, and so deletes records.
func mayApply(o pullrequest.Outcome) bool {
	return o == pullrequest.MayReplace || o == pullrequest.ConfigsStay
}

// hasLowerLimit reports whether the time or the size for which the disks keep records is below that of another state.
func (s *state) hasLowerLimit(other *state) bool {
	return s.hasTimeLimit && (!other.hasTimeLimit || s.retention < other.retention) ||
		s.hasSizeLimit && (!other.hasSizeLimit || s.sizeLimit < other.sizeLimit)
}

// dropUncertainSavings gives each topic that may stay as it was its old settings, unless the change makes it grow. It notes
// those in unapplied, and returns the topics whose change would free space.
func dropUncertainSavings(topics []Topic, unapplied map[string]bool) map[string]bool {
	saving := map[string]bool{}
	for i := range topics {
		t := &topics[i]
		if t.Settings == nil || !slices.ContainsFunc(t.outcomes, mayStay) {
			continue
		}
		t.Before = t.before.figure()
		t.After = t.after.figure()
		if t.grows() || t.after.Partitions > t.before.Partitions {
			saving[t.Name] = t.loss() != "" || t.after.Replication < t.before.Replication || t.after.hasLowerLimit(t.before)
			continue
		}
		saving[t.Name], unapplied[t.Name] = true, true
		if slices.ContainsFunc(t.outcomes, mayApply) && !slices.Contains(t.outcomes, pullrequest.TieringRefused) {
			t.written = &t.after.log
		} else {
			t.today = nil
		}
		*t.after = *t.before
		t.after.was = t.before
		t.Settings = nil
	}
	return saving
}

// departureGaps returns the gaps of the topics whose outcome is open. If a tool does not alter a topic that only grows, the
// figures are for the worse outcome already.
func (r *Result) departureGaps(saving map[string]bool) (gaps []gap.Gap) {
	for _, d := range r.Departures {
		add := func(missing string, next gap.Next) {
			gaps = append(gaps, gap.Gap{Missing: missing, Of: d.Topic, Next: next})
		}
		switch {
		case d.Outcome == pullrequest.MayReplace:
			add(fmt.Sprintf("the effect of another replication factor on %s", d.Topic), pullrequest.NextStep(d.Tool))
		case d.Outcome == pullrequest.ConfigsStay && saving[d.Topic]:
			add(fmt.Sprintf("the values of the configs that are removed from %s", d.Topic),
				gap.Advise("the new values in the files, instead of removing the configs"))
		case d.Outcome == pullrequest.Unaltered && saving[d.Topic]:
			add(fmt.Sprintf("a command that alters %s", d.Topic), gap.Do("alter the topic with Kafka's tools"))
		case d.Outcome != pullrequest.Renamed:
		case d.Tool != inventory.ToolTerraform:
			add(fmt.Sprintf("the protection of %s against deletion", d.From),
				gap.Do("keep the name of the resource, or detach it from the topic in an earlier change"))
		case d.LeavesState:
			add(fmt.Sprintf("a removed block for %s", d.From),
				gap.Advise(fmt.Sprintf("a removed block for %s with destroy = false, and import the topic", d.From)))
		default:
			add(fmt.Sprintf("a moved block for %s", d.From), gap.Advise(fmt.Sprintf("a moved block from %s to %s", d.From, d.To)))
		}
	}
	return gaps
}

// departures returns one part for each outcome and tool, the most severe first. Each pool has its own.
func (r *Result) departures(q quote) (parts []changes.Departure) {
	for _, d := range r.Departures {
		name := q(cmp.Or(d.Topic, d.Pool))
		i := slices.IndexFunc(parts, func(p changes.Departure) bool {
			return p.Outcome == d.Outcome && p.Tool == d.Tool && p.Pool+d.Pool == ""
		})
		if i >= 0 {
			parts[i].Names = append(parts[i].Names, name)
			continue
		}
		d.From = q(d.From)
		d.To = q(d.To)
		d.Cause = q(d.Cause)
		parts = append(parts, changes.Departure{Departure: d, Names: changes.Names{name}})
	}
	slices.SortStableFunc(parts, func(a, b changes.Departure) int { return cmp.Compare(a.Outcome, b.Outcome) })
	return parts
}

// isAlert reports whether an outcome belongs in every headline.
func isAlert(o pullrequest.Outcome) bool { return o.Destroys() || o.IsRefusal() }
