package scenario

import (
	"cmp"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
)

// The views of topics set the user's settings on merged topics, so that they report them as typed. This file keeps what the merge made of them.

// replacedRate returns the key of the throughput in the other scope, which a typed one replaces. It is "" for another setting, and if
// both are typed for the same topics, because that is a mistake.
func replacedRate(p conf.Edit, typed conf.Edits) string {
	other := map[string]string{"produce": "topic.produce", "topic.produce": "produce"}[p.Key]
	if isEarlier(p) || typed.Of(p.Topic).Has(other) {
		return ""
	}
	return other
}

// restoreSteps gives a topic back the series and the steps in which the merge has combined the typed ones with those of a description.
func restoreSteps(d *cluster.Description, in *core.Input, merged core.Input) {
	if len(d.Changes) == 0 {
		return
	}
	if series, given := merged.Given("produce.series"); given {
		in.Reset("produce")
		in.Reset("topic.produce")
		in.PutText(conf.ProduceSeries, series) // it was valid before
	}
	if steps, given := merged.Given("steps"); given {
		in.PutText(conf.Steps, steps) // as above
	}
}

// restoreRates gives a topic back the throughputs that a comparison has derived from the typed ones.
func restoreRates(d *cluster.Description, t *cluster.Topic, in *core.Input) {
	if !cluster.IsRescaled(t) {
		return
	}
	merged := cluster.InputOf(d, t)
	in.Reset("produce")
	for _, key := range append([]string{"topic.produce"}, keyset.OwnRates...) {
		if value, given := merged.Given(key); given {
			_ = in.Set(key, value) // core.NewScenario reports one that is out of range
		}
	}
}

// restoreLoads gives the topics of a request the throughputs of a change. groups is as in [groupsOf].
func restoreLoads(m *cluster.Merged, topics []provider.Topic, groups map[string]string) {
	sources := map[string]*cluster.Topic{}
	for i := range m.Description.Topics {
		t := &m.Description.Topics[i]
		if sources[t.Name] = t; i == m.Selected || cluster.Unnamed(t) {
			sources[""] = t
		}
	}
	for i := range topics {
		if t := sources[cmp.Or(groups[topics[i].Name], topics[i].Name)]; t != nil {
			cluster.SetChangedLoad(&topics[i].Config, m.Description, t)
		}
	}
}

// groupsOf returns, for each numbered topic of a description, the name by which the settings address all of its group.
func groupsOf(d *cluster.Description) map[string]string {
	groups := map[string]string{}
	for _, t := range cluster.WithCreated(d) {
		for n := 1; n <= t.Count && t.Count > 1; n++ {
			groups[t.Name+"-"+strconv.Itoa(n)] = t.Name
		}
	}
	return groups
}
