package planlink

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/link"
)

// Write returns the link to a plan without files. [Read] returns the same plan for it.
func Write(d planfile.Document) link.State {
	if len(d.Topics) == 0 {
		d.Topics = []planfile.Row{{}}
	}
	forAll := slices.DeleteFunc(slices.Clone(d.Cluster), func(p core.Pair) bool { return !isTopicSetting(p) })
	rates, _ := planfile.WithoutFactors(d) // the views about one topic read these keys too
	rates.Topics = withoutOptions(rates.Topics)
	if d.Baseline != nil {
		rates.Cluster = rates.Cluster.Without(planfile.UsedKey, cluster.TotalKey) // they do not know those
	}
	rates.Cluster = withHorizonInDays(rates.Cluster)
	state := meaningOf(rates.Resolved(), spreadOf(d)).With(forAllOption, link.Encode(forAll))
	plan := Read(state)
	if plan.Cluster.Get(spreadOption) == planfile.Listed && d.Cluster.Get(spreadOption) != planfile.Listed {
		plan.Cluster = plan.Cluster.Without(spreadOption) // that default is added after the entries are applied
	}
	typed := differences("", plan.Cluster, d.Cluster)
	if d.Cluster.Get(spreadOption) != plan.Cluster.Get(spreadOption) { // it decides which rows get a default count
		plan = Read(state.With(typedOption, link.Encode(typed)))
	}
	for i, row := range plan.Topics {
		typed = append(typed, differences(strconv.Itoa(i), nil, d.Topics[i].Origins.Only(typedMessages, planfile.TriedKey))...)
		if want := d.Topics[i]; row.Name != want.Name || !slices.Equal(row.Settings, want.Settings) {
			typed = append(typed, differences(strconv.Itoa(i), row.Settings.With(nameKey, row.Name), want.Settings.With(nameKey, want.Name))...)
		}
	}
	return state.With(typedOption, link.Encode(typed)).With(BaselineOption, baselineOf(d))
}

// withHorizonInDays returns a cluster with a time in place of the date of its horizon. The views about one topic know no calendar, and
// [typedOption] restores the date.
func withHorizonInDays(shared link.Pairs) link.Pairs {
	c, date := calendar.Calendar{Origin: calendar.Parse(shared.Get(planfile.DayKey))}, calendar.Parse(shared.Get("horizon"))
	if c.Origin.IsZero() || !date.After(c.Origin) {
		return shared
	}
	return shared.With("horizon", c.Until(date).Text())
}

// withoutOptions returns rows without the keys that a link would read as options of the whole plan. [typedOption] restores them.
func withoutOptions(rows []planfile.Row) []planfile.Row {
	rows = slices.Clone(rows)
	for i, row := range rows {
		if slices.ContainsFunc(row.Settings, isOption) {
			rows[i].Settings = slices.DeleteFunc(slices.Clone(row.Settings), isOption)
		}
	}
	return rows
}

func isOption(p core.Pair) bool { return link.IsOption(p.Key) }

// baselineOf returns the value of [BaselineOption], or "".
func baselineOf(d planfile.Document) string {
	if d.Baseline == nil {
		return ""
	}
	state := Write(*d.Baseline)
	return link.Encode(slices.Concat(state.Options, state.Entered()))
}

// meaningOf returns the link that has the answer of a resolved plan.
//
//text:no
func meaningOf(d planfile.Document, spread string) link.State {
	first, disk := d.Topics[0], d.Cluster.Get("disk")
	options := link.Override(d.Cluster.Only(planOptions...), first.Origins).With(scenario.TodayOption, d.Cluster.Get(planfile.SteadyKey))
	switch {
	case d.Cluster.Get(link.Service) == planfile.AllServices:
		options = options.Without(link.Service).With(link.SolveFor, planfile.AllServices)
	case d.Question != planfile.Fit:
		options = options.With(link.SolveFor, d.Question).With(link.SolveTopic, d.ChosenTopic())
	case d.View() == link.ClusterView:
		options = options.With(link.ClusterSource, link.FromScenario)
	}
	if sizes := planfile.DiskSizes(disk); sizes != nil {
		options = options.With(link.ClusterSize, disk)
		disk = slices.Min(sizes).ShortText()
	}
	options = options.With(spreadOption, spread)
	var further []link.Topic
	for _, row := range d.Topics[1:] {
		if first.Settings.Get("produce.growth") != "" { // a link applies the growth of its first topic to those without their own
			row.Settings = row.Settings.With("produce.growth", cmp.Or(row.Settings.Get("produce.growth"), d.Cluster.Get("produce.growth"), "0%"))
		}
		further = append(further, link.MoreList.NewTopic(row.Label(), slices.Concat(row.Settings, row.Origins)))
	}
	shared := slices.DeleteFunc(slices.Clone(d.Cluster), isOption)
	settings := slices.Concat(shared.With("disk", ScaledSize(disk, sharingDirs(options), 1)), first.Settings.With(nameKey, first.Name))
	options = slices.Concat(link.Pairs{{Key: link.View, Value: d.View()}}, options).With(link.MoreTopics, link.MoreList.Format(further))
	return link.State{Settings: link.Input(settings), Options: options}
}
