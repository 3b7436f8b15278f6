package engine

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
)

// Row limits of the Service view's tables.
const (
	maxTopicRows = 20
	maxEventRows = 100
)

// storageText formats a size in the units of the instance's storage.
func (i *instance) storageText(b calc.Bytes) string {
	if b == math.MaxInt64 {
		return "Unlimited"
	}
	return sizeText(i.Units, b)
}

// retentionFigures returns what a service that cleans its disks does to the main topic.
func (i *instance) retentionFigures() []view.Figure {
	d := i.Disk
	if d == nil {
		return nil
	}
	kept, early := d.Kept[0], int64(0)
	retained := view.Figure{ID: "kept", Label: "Minimum retention", Value: view.Parts(report.Span(kept.Most)), Caption: view.Parts("no segment is deleted")}
	if kept.Least != calc.Never {
		low, high := report.Spans(kept.Least, kept.Most)
		retained.Value, retained.Caption = view.Parts(low), view.Parts(fmt.Sprintf("maximum %s, configured %s", high, report.RetentionText(kept.Configured)))
	}
	for _, k := range d.Kept {
		early += k.Forced
	}
	return []view.Figure{
		retained,
		{ID: "early", Label: "Segments deleted early", Value: view.Parts(report.Number(early)), Caption: view.Parts("before their retention time")},
	}
}

// dailyVolume converts the options daily.volume and keep to a retention size.
func (j *job) dailyVolume(i *instance, partitions int64) []view.Notice {
	volume, volumeErr := calc.ParseBytes(j.Options.Get("daily.volume"))
	keep, keepErr := calc.ParseMillis(j.Options.Get("keep"))
	if volumeErr != nil || keepErr != nil {
		return nil
	}
	each := provider.RetentionBytes(volume, keep, partitions)
	n := view.Noticef(view.Info, "%s per day, retained for %s, needs %s per partition.", i.storageText(volume), report.Span(keep), view.Strong(i.storageText(each)))
	given := j.Settings.Get("retention.bytes")
	if size, err := calc.ParseBytes(given); err == nil && size == each {
		return []view.Notice{n}
	}
	if given != "" {
		n.Text = append(n.Text, view.Sprintf(" The result uses %s instead.", view.Code("retention.bytes="+given))...)
	}
	return []view.Notice{n.With(setAction(fmt.Sprintf("Set retention.bytes to %s", provider.SizeText(each)), "retention.bytes", provider.SizeText(each)))}
}

func (j *job) plots(i *instance) (plots []view.Plot) {
	if i.Disk != nil {
		plots = append(plots, i.diskPlot(i.Disk))
	} else if i.replica.Scenario.Input().HasThroughput() { // an example would seem to reach the thresholds, or to stay below them
		look := i.Units.Look(&i.replica.Answer)
		levels := look.Levels(provider.ChartLines(i.Request))
		plot := thresholdPlot("service-chart", "Disk usage per partition", &levels, i.Units)
		if j.Index == 1 {
			plot.Data = j.usageTable(&run{Answer: i.replica.Answer, look: look}, levels.Window)
		}
		plots = append(plots, plot)
	}
	for _, rule := range i.Service.Rules {
		if rule.Staircase != nil && slices.Contains(rule.Plans, i.Plan().ID) {
			return append(plots, growthPlot(i, rule.Staircase))
		}
	}
	return plots
}

// thresholdPlot returns a chart with the table of its thresholds. units are those of the chart.
func thresholdPlot(id, title string, levels *report.LevelPlot, units answer.Units) view.Plot {
	t := view.Table{Caption: "Thresholds of the service", Columns: view.Columns(1, 2, "Threshold", "Size", "Effect")}
	for n, level := range slices.Concat(levels.Above, levels.Levels) {
		row := view.Cells(level.Name, sizeText(units, level.Bytes), view.Sentence(level.Says))
		if level.Breach {
			row[0].Level = view.Error
		}
		if n < len(levels.Above) {
			row[1].Note = "Above the chart"
		}
		t.Rows = append(t.Rows, row)
	}
	return view.Plot{ID: id, Title: title, Chart: chart.Thresholds(levels), Tables: []view.Table{t}}
}

func (i *instance) diskPlot(d *provider.Disk) view.Plot {
	levels := report.DiskLevels(d)
	plot := thresholdPlot("disk", "Disk usage of the instance", &levels, i.Units)
	plot.Decisive = true
	for _, assumed := range d.Assumed {
		plot.Assumed = append(plot.Assumed, markKeys(view.Sentence(assumed)))
	}
	if d.Cut {
		plot.Notices = append(plot.Notices, view.Noticef(view.Warning, "The simulation stops early, at %s, because it has too many events.", report.Span(d.Until)))
	}

	retention := view.Table{Caption: "Retention per topic", Columns: view.Columns(3, 4, "Topic", "Actual retention", "Configured", "Segments deleted early")}
	for _, k := range d.Kept[:min(len(d.Kept), maxTopicRows)] {
		actual := fmt.Sprintf("No deletion in %s", report.Span(k.Most))
		if k.Least != calc.Never {
			low, high := report.Spans(k.Least, k.Most)
			actual = fmt.Sprintf("%s to %s", low, high)
		}
		retention.Rows = append(retention.Rows, view.Cells(topicLabel(k.Topic), actual, report.RetentionText(k.Configured), report.Number(k.Forced)))
	}
	if len(d.Kept) > 1 { // the figures are those of the first topic
		plot.Tables = append(plot.Tables, retention)
	}

	plot.Data = view.Table{Caption: "Cleanups of the disk", Columns: view.Columns(2, 4, "Time", "Event", "Freed", "Usage afterwards")}
	for _, m := range d.Marks[:min(len(d.Marks), maxEventRows)] {
		freed, used := i.storageText(m.Freed), i.storageText(m.Used)
		if m.FreedMost > m.Freed { // the service does not document the amount
			freed = fmt.Sprintf("%s to %s", freed, i.storageText(m.FreedMost))
			used = fmt.Sprintf("%s to %s", i.storageText(m.Used-(m.FreedMost-m.Freed)), used)
		}
		plot.Data.Rows = append(plot.Data.Rows, view.Cells(report.Clock(m.At, calc.Minute), view.Capitalize(m.Kind.String()), freed, used))
	}
	if len(d.Marks) > maxEventRows {
		plot.Data.Note = fmt.Sprintf("Only the first %d events are listed.", maxEventRows)
	}
	return plot
}

func growthPlot(i *instance, stairs *provider.Staircase) view.Plot {
	const title = "Does the disk grow fast enough?"
	c, ok := provider.ChaseOf(i.Request)
	if target, _ := strconv.Atoi(view.Pairs(i.Given()).Get("auto.scaling.target")); !ok && target > 0 {
		return view.Plot{ID: "growth", Title: title, Notices: []view.Notice{view.Noticef(view.Unknown, "This needs the disk size and the throughput of every topic.")}}
	} else if !ok {
		target := strconv.FormatInt(stairs.Target, 10)
		return view.Plot{ID: "growth", Title: title, Notices: []view.Notice{view.Noticef(view.Info, "Storage autoscaling is off.").
			With(setAction(fmt.Sprintf("Enable it at %s %% usage", target), "auto.scaling.target", target))}}
	}
	levels := report.ChaseLevels(&c)
	plot := view.Plot{ID: "growth", Title: title, Decisive: true, Chart: chart.Thresholds(&levels), Notices: []view.Notice{view.Noticef(view.Info,
		"The fullest broker receives %s/s. Its initial disk can grow by %s/s on average. %s", calc.Bytes(c.Rate).Decimal(), calc.Bytes(c.Pace).Decimal(), levels.Summary)}}
	plot.Data = view.Table{Caption: "Expansions of the disk", Columns: view.Columns(1, 4, "Time", "Old size", "New size", "Usage")}
	for _, step := range c.Steps[:min(len(c.Steps), maxEventRows)] {
		plot.Data.Rows = append(plot.Data.Rows, view.Cells(report.Clock(step.At, calc.Minute), i.storageText(step.From), i.storageText(step.To), i.storageText(c.Use(step.At))))
	}
	return plot
}
