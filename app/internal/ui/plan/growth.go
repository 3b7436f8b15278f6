package plan

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has the growth of the throughput of all topics, for both kinds of plan, and the observed growth of the disks.

const growthKey = "produce.growth"

// growthFallback returns what applies to some topics while the field is empty.
func growthFallback(topics []view.Row) string {
	if slices.ContainsFunc(topics, func(r view.Row) bool { return r.Settings.Get(growthKey) != "" }) {
		return "by topic"
	}
	return "0%"
}

// allowsGrowth reports false beside a scheduled change of the load, with which the engine cannot combine it.
func (v *View) allowsGrowth() bool {
	return !slices.ContainsFunc(link.ParseSteps(v.page.Store.Text(link.ClusterSteps)), func(s link.Step) bool { return s.Kind == "create" || s.Kind == "traffic" })
}

func (v *View) growthField() field {
	f := v.field(view.ClusterRow, growthKey, labels[growthKey], growthFallback(v.plan.Topics))
	if !v.allowsGrowth() {
		f.Hint = "not with these changes"
	}
	return f.enabledIf(v.allowsGrowth())
}

func (v *View) growthPair() pair {
	p := v.clusterPair(growthKey, growthFallback(v.plan.Topics))
	if p.Today.IsOutput { // a default would pass for a measurement
		p.Today.Placeholder = ""
	}
	p.Today, p.Try = p.Today.enabledIf(v.allowsGrowth()), p.Try.enabledIf(v.allowsGrowth())
	return p
}

func (v *View) diskGrowthPair() pair {
	p := v.clusterPair(view.DiskGrowth, optional)
	if p.Hint = "of each disk"; p.Entry.Today == "" {
		p.Hint = "such as 15 GB a day"
	} else if !v.hasBrokers() {
		p.Hint = "of the whole instance"
	} else if view.ListsDisks(v.change.Today(view.ClusterRow).Get(view.UsedKey)) {
		p.Hint = "of the fullest disk"
	}
	return p
}

// misplacedGrowth returns the problem of a size in the field for the growth of the throughput, or "". Its usual error would have the user
// convert it to a percentage, which compounds.
func (v *View) misplacedGrowth(key, text string) string {
	if key != growthKey {
		return ""
	}
	text = strings.TrimLeft(text, "+ ")
	isSizePerPeriod := view.IsByteRate(text) && !store.IsPlainNumber(text)
	switch {
	case !isSizePerPeriod && !view.IsSize(text):
		return ""
	case v.change == nil:
		return "This is a percentage of the throughput. For a size, select “Change a running cluster”, and enter it under “Disk growth”."
	}
	return "This is a percentage of the throughput. Enter a size under “Disk growth”, with its period."
}
