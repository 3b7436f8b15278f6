package store

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// titleOf names the first topics and the cluster of a plan.
func titleOf(plan *view.Document) string {
	const mostNames = 3
	var words []string
	topics := plan.Topics
	if plan.Baseline != nil {
		topics = view.TopicsOf(plan)
	}
	for _, row := range topics[:min(len(topics), mostNames)] {
		words = append(words, strings.TrimSpace(view.Clip(row.Label())+" "+view.Clip(row.Settings.Get(PerTopic))))
	}
	for _, p := range link.Override(plan.Today, plan.Cluster).Only(link.Service, "brokers", "disk", view.UsedKey, view.DiskGrowth).Without(plan.Question) {
		words = append(words, p.Key+"="+view.Clip(p.Value))
	}
	if len(plan.Files) > 0 {
		words = append(words, fmt.Sprintf("from %s", view.FileName(plan.Files[0])))
	} else if plan.Baseline != nil {
		words = append(words, "from today") //text:yes
	}
	return strings.Join(words, ", ")
}

// KeptTitles returns the titles of the kept plans by ID. Equal ones get the values in which their plans first differ.
func (t *PlanTab) KeptTitles() map[string]string {
	if slices.Equal(t.titled, t.Kept) {
		return t.titles
	}
	t.titled, t.titles = slices.Clone(t.Kept), map[string]string{}
	alike := map[string][]string{}
	for _, k := range t.Kept {
		t.titles[k.ID], alike[k.Title] = k.Title, append(alike[k.Title], k.ID)
	}
	for _, ids := range alike {
		if len(ids) > 1 {
			t.tellApart(ids)
		}
	}
	return t.titles
}

// tellApart adds values to the titles of some plans, as long as one distinguishes two of them.
func (t *PlanTab) tellApart(ids []string) {
	var keys []string
	values := map[[2]string]string{} // by ID and key
	for _, id := range ids {
		for _, p := range t.keptValues(id) {
			keys, values[[2]string{id, p.Key}] = append(keys, p.Key), view.Clip(p.Value)
		}
	}
	for _, key := range keys {
		value := func(id string) string { return values[[2]string{id, key}] }
		if !slices.ContainsFunc(ids, func(a string) bool {
			return slices.ContainsFunc(ids, func(b string) bool { return t.titles[a] == t.titles[b] && value(a) != value(b) })
		}) {
			continue
		}
		for _, id := range ids {
			if value(id) == "" {
				t.titles[id] += ", " + fmt.Sprintf("%s not set", key)
			} else {
				t.titles[id] += ", " + key + "=" + value(id)
			}
		}
	}
}

// keptValues returns all that is entered in a kept plan, as settings of the CLI.
func (t *PlanTab) keptValues(id string) view.Pairs {
	plan, _ := t.storedPlan(id)
	if plan == nil {
		return nil
	}
	values := plan.Cluster.With(link.SolveFor, plan.Question)
	for _, row := range plan.Topics {
		for _, p := range row.Settings {
			if len(plan.Topics) > 1 {
				p.Key = view.Clip(row.Label()) + ":" + p.Key
			}
			values = append(values, p)
		}
	}
	return values
}
