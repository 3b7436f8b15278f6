package cluster

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/inventory"
)

// addSeries applies a traffic series to the selected topic, or else to the only topic without a throughput.
func (l *loader) addSeries() {
	all := l.Inventory.Series
	if l.Series != nil {
		all = append(slices.Clone(all), *l.Series)
	}
	scope := calc.FieldError{Key: "--series-scope", Value: l.SeriesScope}
	t := l.seriesTopic()
	switch {
	case l.SeriesScope != "" && l.SeriesScope != "partition" && l.SeriesScope != "topic":
		scope.Problem, scope.Hint = "unknown scope", "use partition or topic"
		l.reject("", &scope)
		return
	case len(all) > 1:
		l.Use.Parts |= inventory.TrafficSeries
		l.reject("", &calc.FieldError{Key: "--series", Value: all[1].File, Problem: "only one throughput series can be simulated", Hint: "remove this file or " + all[0].File})
		return
	case t == nil && l.Series != nil:
		l.reject("", &calc.FieldError{Key: "--series", Value: l.Series.File, Problem: "describes one topic, which must be the only one without a throughput",
			Hint: "set NAME:topic.produce for the others"})
		return
	case t == nil:
		return // the inventory warns that its series is not used
	}
	fromFile := len(all) == 1 && !hasKey(t.Settings, "produce.series")
	if fromFile {
		l.Use.Parts |= inventory.TrafficSeries
		if _, measured := t.origins["produce"]; measured && !hasKey(l.Use.Overrides, "topic.produce") && !hasKey(l.Use.Overrides, "produce") {
			t.Produce, t.unset.produce = calc.Rate{}, true
		}
		t.Settings = append(slices.Clip(t.Settings), calc.Pair{Key: "produce.series", Value: all[0].Series.Text()})
		if l.Horizon == 0 {
			l.Horizon = all[0].Series.Length()
		}
	}
	series, given := lastValue(t.Settings, "produce.series")
	switch {
	case l.SeriesScope != "" && !given && !l.incomplete:
		scope.Problem, scope.Hint = "no series was specified", "add --series FILE, or remove the flag"
		l.reject("", &scope)
	case t.Partitions <= 1 || !given:
	case l.SeriesScope == "topic":
		t.Settings = append(slices.Clip(t.Settings), calc.Pair{Key: "produce.series", Value: scaleSeries(series, 1, int64(t.Partitions))})
	case l.SeriesScope == "" && fromFile:
		l.assume("--series-scope", "partition", fmt.Sprintf("The series was read as the throughput of one partition. If it measures the whole topic, "+
			"as BytesInPerSec does, the throughput is %d times too high. Use --series-scope topic.", t.Partitions))
	}
}

// seriesTopic returns the topic that a series describes, or nil.
func (l *loader) seriesTopic() *Topic {
	if l.Selected >= 0 {
		return &l.Topics[l.Selected]
	}
	var open []*Topic
	for i := range l.Topics {
		t := &l.Topics[i]
		if !t.HasThroughput() || len(l.Topics) == 1 && t.unset.produce {
			open = append(open, t)
		}
	}
	if len(open) == 1 {
		return open[0]
	}
	return nil
}
