package cluster

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// SeriesScopeFlag is the key of problems and assumptions about what a series measures.
const SeriesScopeFlag = "--series-scope"

// addSeries gives the topics their traffic series.
func (l *loader) addSeries() {
	l.addSeriesOfFile()
	for i := range l.Description.Topics {
		l.takeWholeSeries(&l.Description.Topics[i])
	}
	for i, c := range l.Description.Changes { // [loader.override] has copied them
		if create, creates := c.Do.(Create); creates {
			l.takeWholeSeries(&create.Topic)
			l.Description.Changes[i].Do = create
		}
	}
}

// takeWholeSeries divides a series that says itself that it is for the whole topic.
func (l *loader) takeWholeSeries(t *Topic) {
	series, isOwn := lastValue(t.Settings, "produce.series")
	if !isOwn {
		series = valueOf(l.Description.Settings, "produce.series")
	}
	if entries, isWhole := core.CutWholeTopic(series); isWhole {
		t.wholeSeries, t.Settings = entries, append(slices.Clip(t.Settings), conf.ProduceSeries.To(entries))
		t.shareSeries()
	}
	if _, measured := t.origins.of("produce"); series != "" && measured && !l.isTyped(t.Name, "topic.produce", "produce") {
		t.Produce, t.unset.produce = units.Rate{}, true // a series replaces the average in the files
	}
}

// WholeSeries returns a topic's series for all partitions together as a value of produce.series, or "" if it was not specified so.
func WholeSeries(t *Topic) string {
	if t.wholeSeries == "" || !t.Settings.Has("produce.series") {
		return ""
	}
	return core.WholeTopic + t.wholeSeries
}

// addSeriesOfFile applies a traffic series to the selected topic, or else to the only topic without a throughput.
func (l *loader) addSeriesOfFile() {
	all := l.Inventory.Series
	if l.Series != nil {
		all = append(slices.Clone(all), *l.Series)
	}
	scope := units.FieldError{Key: SeriesScopeFlag, Value: l.SeriesScope}
	t := l.seriesTopic()
	switch {
	case l.SeriesScope != "" && l.SeriesScope != "partition" && l.SeriesScope != "topic":
		scope.Problem, scope.Hint = "unknown scope", "use partition or topic"
		l.reject("", &scope)
		return
	case len(all) > 1:
		l.Use.Parts |= inventory.TrafficSeries
		l.reject("", &units.FieldError{Key: "--series", Value: all[1].File, Problem: "only one throughput series can be simulated", Hint: "remove this file or " + all[0].File})
		return
	case t == nil && l.Series != nil:
		l.reject("", &units.FieldError{Key: "--series", Value: l.Series.File, Problem: "describes one topic, which must be the only one without a throughput",
			Hint: "set NAME:topic.produce for the others"})
		return
	case t == nil:
		return // the inventory warns that its series is not used
	}
	fromFile := len(all) == 1 && !t.Settings.Has("produce.series")
	if fromFile {
		l.Use.Parts |= inventory.TrafficSeries
		l.Description.series = continuationOf(all[0].Series)
		t.Settings = append(slices.Clip(t.Settings), conf.ProduceSeries.To(continued(all[0].Series, l.Description.series)))
	}
	series, given := lastValue(t.Settings, "produce.series")
	switch {
	case l.SeriesScope != "" && !given && !l.incomplete:
		scope.Problem, scope.Hint = "no series was specified", "add --series FILE, or remove the flag"
		l.reject("", &scope)
	case !given:
	case l.SeriesScope == "topic":
		t.wholeSeries, _ = core.CutWholeTopic(series)
		t.shareSeries()
	case l.SeriesScope == "" && fromFile && all[0].Series.TopicMetric != "" && (t.Partitions > 1 || t.unset.partitions):
		l.reject("", &units.FieldError{Key: "--series", Value: all[0].File,
			Problem: fmt.Sprintf("column '%s' needs a scope, because Kafka has no such metric per partition", all[0].Series.TopicMetric),
			Hint:    "add --series-scope topic, or --series-scope partition if you have divided it by the partition count"})
	case l.SeriesScope == "" && fromFile && t.Partitions > 1:
		l.Description.assume(SeriesScopeFlag, "partition", fmt.Sprintf("The series was read as the throughput of one partition. If it measures the whole topic, "+
			"as BytesInPerSec does, the throughput is %d times too high. Use --series-scope topic.", t.Partitions))
	}
}

// omitEarlyTraffic records a gap if a backlog or the start of a series lies before the step that creates its topic. Both count
// from time 0, so their records may have expired by then.
func (l *loader) omitEarlyTraffic() {
	for _, c := range l.Description.Changes {
		create, creates := c.Do.(Create)
		if !creates || c.At == 0 {
			continue
		}
		backlog, _ := units.ParseBytes(valueOf(create.Topic.Settings, "backlog")) // 0 without one
		changes := units.Never
		if points := seriesEntries(valueOf(create.Topic.Settings, "produce.series")); len(points) > 1 {
			at, _, _ := strings.Cut(strings.TrimSpace(points[1]), ":")
			changes, _ = units.ParseMillis(at)
		}
		if backlog > 0 || changes < c.At {
			l.omit(fmt.Sprintf("the traffic of %s before its creation", TopicList([]string{create.Topic.Name})),
				gap.Do("write it as produce.series, with times that count from the start of the simulation"), 0)
		}
	}
}

// seriesTopic returns the topic that a series describes, or nil.
func (l *loader) seriesTopic() *Topic {
	if l.Selected >= 0 {
		return &l.Description.Topics[l.Selected]
	}
	var open []*Topic
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		if !t.HasThroughput() || len(l.Description.Topics) == 1 && t.unset.produce {
			open = append(open, t)
		}
	}
	if len(open) == 1 {
		return open[0]
	}
	return nil
}

// shareSeries divides a series of the whole topic among its partitions.
func (t *Topic) shareSeries() {
	if t.wholeSeries == "" || !t.Settings.Has("produce.series") { // a question may have replaced it
		return
	}
	share := conf.ProduceSeries.To(t.wholeSeries)
	if t.Partitions > 1 {
		share.Value = scaleSeries(t.wholeSeries, 1, int64(t.Partitions))
	}
	t.Settings = append(slices.DeleteFunc(slices.Clone(t.Settings), func(p conf.Edit) bool { return p.Key == share.Key }), share)
}

// highestRate returns the highest throughput in a value of produce.series.
func highestRate(series string) (highest units.Rate) {
	for _, point := range seriesEntries(series) {
		_, value, _ := strings.Cut(point, ":")
		if rate, err := units.ParseRate(value); err == nil && (highest.Zero() || rate.Above(highest)) {
			highest = rate
		}
	}
	return highest
}
