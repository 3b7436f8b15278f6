package plan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// differences are the sentences about the values in which two plans differ. Only the first few are written.
type differences struct {
	named []view.Words
	count int
}

const mostDifferences = 3

func (d *differences) add(format string, values ...any) {
	if d.count++; d.count <= mostDifferences {
		d.named = append(d.named, view.Sprintf(format, values...))
	}
}

func (d *differences) addValue(label, before, after string) {
	if before != after {
		d.add("%s changed from %s to %s.", label, view.Strong(view.Clip(cmp.Or(before, notSet))), view.Strong(view.Clip(cmp.Or(after, notSet))))
	}
}

// addValues compares the settings of a topic or of the cluster. fallback returns what an empty field stands for.
func (d *differences) addValues(suffix string, before, after view.Pairs, fallback func(key string) string) {
	for _, p := range slices.Concat(after, slices.DeleteFunc(slices.Clone(before), func(p view.Pair) bool { return after.Get(p.Key) != "" })) {
		label, old, now := cmp.Or(labels[p.Key], p.Key)+suffix, before.Get(p.Key), after.Get(p.Key)
		d.addValue(label, cmp.Or(old, fallback(p.Key)), cmp.Or(now, fallback(p.Key)))
	}
}

// differencesOf compares two plans. rows has the earlier row of each later one, as in [view.MatchRows].
func (v *View) differencesOf(before, after *view.Document, rows []int) (d differences) {
	isKept := make([]bool, len(before.Topics))
	for i, row := range after.Topics {
		if rows[i] < 0 {
			d.add("Topic %s is new.", view.Strong(view.Clip(row.Label())))
			continue
		}
		if isKept[rows[i]] = true; !slices.Equal(before.Topics[rows[i]].Settings, row.Settings) {
			d.addValues(ui.If(len(after.Topics) > 1, " ("+view.Clip(row.Label())+")"), store.ValuesOf(before.Topics[rows[i]]), store.ValuesOf(row), v.fallback)
		}
	}
	for i, row := range before.Topics {
		if !isKept[i] {
			d.add("Topic %s is removed.", view.Strong(view.Clip(row.Label())))
		}
	}
	cluster := func(d *view.Document) view.Pairs {
		return link.Override(d.Today, d.Cluster).Without(after.Question, link.ClusterSteps)
	}
	d.addValues("", cluster(before), cluster(after), func(key string) string { return ui.If(key == view.LogDirs, "1") })
	oldSteps := link.ParseSteps(before.Cluster.Get(link.ClusterSteps))
	for _, step := range link.ParseSteps(after.Cluster.Get(link.ClusterSteps)) {
		isSame := func(old link.Step) bool {
			return link.FormatSteps([]link.Step{old}) == link.FormatSteps([]link.Step{step})
		}
		if !slices.ContainsFunc(oldSteps, isSame) {
			d.add("Scheduled for day %s: %s.", view.Clip(step.Day), view.Strong(link.KindOf(step.Kind).Label))
		}
	}
	if len(oldSteps) > len(link.ParseSteps(after.Cluster.Get(link.ClusterSteps))) {
		d.add("There are fewer scheduled changes.")
	}
	return d
}

// words returns the named differences, and counts the others.
func (d differences) words() (words view.Words) {
	for _, sentence := range d.named {
		words = slices.Concat(words, sentence, view.Plain(" "))
	}
	if more := d.count - len(d.named); more > 0 {
		words = append(words, view.Plain(view.Count(more, "There is %s more change.", "There are %s more changes."))...)
	}
	return words
}
