package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file writes a plan of manifests as one without files, for a link and for a new cluster.

// typedPlan returns a plan that has the values of its files in its fields. If the files declare topics, those exist today.
func typedPlan(plan view.Document, files *view.FileRows) view.Document {
	declared := map[string]view.Row{}
	for _, row := range files.Topics {
		declared[row.Name] = row
	}
	side := func(d view.Document) view.Document {
		typed := view.Document{Question: d.Question, Cluster: link.Override(files.Cluster, d.Cluster.Without(view.DiskTodayKey, view.MeasuredRetention))}
		for _, row := range d.Topics {
			if len(row.Today) > 0 {
				row = typedRow(row, declared[row.Name], d.Cluster)
			}
			typed.Topics = append(typed.Topics, row)
		}
		return typed
	}
	typed := side(plan)
	if before, isChange := plan.BeforeChange(); isChange {
		before.Cluster, before.Topics = before.Cluster.Without(view.GoalKeys...), slices.Concat(before.Topics, files.Removed)
		typed.Baseline = new(side(before))
	}
	return typed
}

// typedRow returns a declared topic with the values that were entered in its row.
func typedRow(row, declared view.Row, cluster view.Pairs) view.Row {
	entered := row.Settings.Without(view.MeasuredRetention)
	if row.LacksRetention() && cluster.Get("retention.ms") == "" {
		entered = entered.With("retention.ms", cmp.Or(entered.Get("retention.ms"), row.Settings.Get(view.MeasuredRetention), cluster.Get(view.MeasuredRetention)))
	}
	typed := updated(declared, view.Row{Settings: entered})
	typed.Name, typed.Chosen = row.Name, row.Chosen
	typed.Origins = link.Override(typed.Origins, row.Origins.Only(view.TriedKey, view.TypedMessages))
	return typed
}

// linkOfFiles is [Store.SharedLink] for a plan of manifests, before the answer of the link is checked.
func (t *PlanTab) linkOfFiles() sharedPlan {
	switch files := t.store.Use(view.FileRowsPanel, t.Request()); {
	case files.Stale:
		return sharedPlan{}
	case !files.Data.AreWhole:
		return sharedPlan{of: t.Document, link: SharedLink{NoLink: "a link cannot hold all that the files say or leave open", Differs: true, LosesFiles: true}}
	default:
		return sharePlan(t.Document, view.LinkOfDocument(typedPlan(*t.Document, files.Data)))
	}
}

// openFilesAsNewCluster opens the column Today of a plan of manifests as a plan of its own. The open plan stays among the kept ones.
func (t *PlanTab) openFilesAsNewCluster() {
	plan, id := t.Document, t.ID
	t.store.Ask(view.FileRowsPanel, t.Request(), func(files *view.FileRows) {
		if t.Document != plan {
			return
		} else if !files.AreWhole {
			t.store.LinkProblems = []string{"A new cluster cannot keep all that these files say or leave open. Complete the missing input first, or select New."}
			return
		}
		change := typedPlan(*plan, files)
		t.openThen(newClusterOf(change), func() {
			t.leftID, t.leftFor = id, t.Document
			t.notes.Change = string(view.EncodeDocument(change))
		})
	})
}
