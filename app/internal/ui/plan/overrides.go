package plan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// draft is a text of overrides that is not yet key=value, so the plan cannot hold it.
type draft struct {
	field, text string
	problems    []view.Problem
}

// overridesOf returns the settings of a topic, or of the cluster, that have no field.
func (v *View) overridesOf(row int) view.Pairs {
	if row != view.ClusterRow {
		return slices.DeleteFunc(slices.Clone(v.plan.Topics[row].Settings.Without(v.rowKeys(row)...)), view.IsLongSeries)
	}
	fields := slices.Concat(v.clusterFields(), v.otherFields())
	return slices.DeleteFunc(v.plan.Cluster.Without(link.ClusterSteps, view.SteadyKey, view.DayKey), func(p view.Pair) bool { return hasField(fields, p.Key) })
}

// overrides returns the field for those settings.
func (v *View) overrides(row int, label string) field {
	f, settings := v.field(row, ui.Overrides, label, ui.OverridesHint), v.overridesOf(row)
	f.Text, f.Wide, f.Look = store.OverridesText(settings), true, "mono"
	if v.draft.field == f.Key {
		f.Text = v.draft.text
	}
	for _, p := range settings {
		f.Problem = cmp.Or(f.Problem, store.SettingProblem(p.Key, p.Value), v.problemOf(view.FieldName(row, p.Key)))
	}
	v.page.NoteProblem(f.Key, f.Problem)
	return f
}

func (v *View) handleOverrides(e ui.Event) bool {
	row, key := view.ParseField(e.Key)
	if e.Act != ui.ActInput || key != ui.Overrides || row >= len(v.plan.Topics) {
		return false
	}
	accepts := store.IsSetting
	if row == view.ClusterRow {
		accepts = store.IsClusterKey
	}
	changes, problem := store.OverrideChanges(v.overridesOf(row), e.Value, accepts)
	if v.draft = (draft{}); problem != "" {
		v.draft = draft{e.Key, e.Value, []view.Problem{{Field: e.Key, Text: problem}}}
	}
	for i := range changes {
		changes[i].Key = view.FieldName(row, changes[i].Key)
	}
	v.page.Store.Plan.SetFields(e.Key, changes...)
	return true
}

// promptFor appends a key to the overrides for the user to complete, unless it has a field or a value.
func (v *View) promptFor(row int, key string) {
	shown := hasField(slices.Concat(v.clusterFields(), v.otherFields()), key)
	if row != view.ClusterRow {
		shown = slices.Contains(v.rowKeys(row), key)
	}
	if settings := v.overridesOf(row); !shown && store.IsClusterKey(key) && settings.Get(key) == "" && v.draft.problems == nil {
		v.draft = draft{field: view.FieldName(row, ui.Overrides), text: store.OverridesText(append(settings, view.Pair{Key: key}))}
	}
}
