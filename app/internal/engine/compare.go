package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
)

// baseline returns the simulation of the pinned scenario, or nil if there is none.
func (j *job) baseline() (*run, error) {
	fragment := j.Options.Get(link.Baseline)
	if fragment == "" {
		return nil, nil
	}
	state, _ := link.Parse(fragment)
	return j.runOf(j.inputOf(state.Entered()))
}

// comparedFigures maps the ID of a figure to its row in a report.Comparison.
var comparedFigures = map[string]string{
	"peak": "peak", "broker": "fullest_broker", "all": "topic", "oldest": "oldest_record", "segments": "segments",
}

// compare adds the differences from the baseline to an answer.
func (j *job) compare(v *view.Answer, current *run) {
	baseline, err := j.baseline()
	if err != nil {
		v.Notices = append(v.Notices, view.Noticef(view.Warning, "The baseline cannot be simulated: %s.", err))
	}
	if baseline == nil {
		return
	}
	c := report.Compare(&baseline.Answer, &current.Answer)
	if len(c.Settings) == 0 {
		v.Notices = append(v.Notices, view.Noticef(view.Progress, "This scenario is the baseline. Change a setting to compare."))
		return
	}
	v.Before, v.After, v.Comparison = comparison(c, "Baseline", "Current")
	for i := range v.Figures {
		f := &v.Figures[i]
		at := slices.IndexFunc(c.Figures, func(change report.FigureChange) bool { return change.ID == comparedFigures[f.ID] })
		if at >= 0 && c.Figures[at].Changed {
			f.Delta, f.Caption = c.Figures[at].Difference, view.Parts(fmt.Sprintf("from %s", c.Figures[at].Before))
		}
	}
}

// comparison returns the settings that differ between two scenarios, and the table of their figures.
func comparison(c report.Comparison, first, second string) (before, after view.Pairs, t *view.Table) {
	t = &view.Table{Caption: "All figures of both scenarios", Columns: view.Columns(1, 5, "Figure", first, second, "Difference", "Change")}
	for _, f := range c.Figures {
		t.Rows = append(t.Rows, view.Cells(f.Label, f.Before, f.After, f.Difference, f.Percent))
	}
	for _, s := range c.Settings {
		before = append(before, view.Pair{Key: s.Key, Value: cmp.Or(s.Before, "–")})
		after = append(after, view.Pair{Key: s.Key, Value: cmp.Or(s.After, "–")})
	}
	return before, after, t
}
