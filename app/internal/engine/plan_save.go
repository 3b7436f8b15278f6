package engine

import (
	"encoding/json"
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

func init() { handle(view.SavedPlanPanel, (*job).savePlan) }

func (j *job) savePlan() view.SavedPlan {
	_, scenario := j.loadPlan(*j.Plan)
	files, err := scenario.Extracts()
	if err != nil {
		return view.SavedPlan{Error: core.Printable(err.Error())}
	}
	if j.Options.Get(view.RequestedOutput) != "" { // otherwise nothing proves which output is the newer one
		files = withoutReplaced(files)
	}
	plan := *j.Plan
	plan.Files = files
	return view.SavedPlan{File: string(plan.Encode())}
}

// withoutReplaced returns the extracts without those that later ones replace. One stays if it shows anything that the others do not.
func withoutReplaced(files []inventory.Source) (kept []inventory.Source) {
	numbered := slices.Clone(files) // the outputs of a paste share its name
	for i := range numbered {
		numbered[i].Name = strconv.Itoa(i)
	}
	all := inventory.Read(numbered, inventory.Options{})
	facts := factsOf(*all)
	for _, n := range all.Warnings {
		if n.Kind != kafkaconf.Replaced {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(numbered), func(f inventory.Source) bool { return f.Name == n.Other.File })
		if factsOf(*inventory.Read(others, inventory.Options{})) == facts {
			numbered = others
		}
	}
	for _, f := range numbered {
		i, _ := strconv.Atoi(f.Name)
		kept = append(kept, files[i])
	}
	return kept
}

// factsOf returns a text that is equal for two inventories that say the same about a cluster.
func factsOf(inv inventory.Inventory) string {
	listed := inv.LogDirs
	inv.Files, inv.Warnings, inv.LogDirs = nil, nil, nil
	for i, d := range listed { // only the last listing of each counts
		if !slices.ContainsFunc(listed[i+1:], func(later inventory.LogDir) bool { return later.Broker == d.Broker && later.Path == d.Path }) {
			inv.LogDirs = append(inv.LogDirs, d)
		}
	}
	data, _ := json.Marshal(inv) // plain data
	return string(data)
}
