package engine

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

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

// reservedFigures returns the figures that the gauges do not show.
func (i *instance) reservedFigures(a *provider.Account) []view.Figure {
	if a.Known && a.Reserved > a.Limit {
		return nil // the verdict has both
	}
	each := a.Topics[0].Each
	figures := []view.Figure{figureIn(i.Units, "reserved-each", "Reserved per partition", each, "", "")}
	if a.Known {
		figures = append(figures, view.Figure{ID: "fit", Label: "Room for more partitions", Value: view.Parts(report.Number(a.Fit(each)))})
	}
	return figures
}

func (i *instance) gauge(g chart.Gauge, note string) view.Gauge {
	total := calc.Bytes(0)
	for _, part := range g.Parts {
		total += part
	}
	v := view.Gauge{Label: g.Label, Note: note, Amount: i.storageText(total), Chart: chart.Bar(g)}
	if g.Capacity > 0 {
		v.Share = fmt.Sprintf("%s of %s", answer.Percent(total, g.Capacity), i.storageText(g.Capacity))
	}
	return v
}

// reservedGauges compares the reserved storage with the simulated usage, if the throughput is known.
func reservedGauges(i *instance, a *provider.Account) []view.Gauge {
	used, note := calc.Bytes(0), "all topics, one replica"
	if use, ok := provider.ReservedUse(i.Request); ok {
		used = use.Simulated
	} else if traffic := i.Topics[0].Traffic; traffic != nil {
		used, note = report.Times(traffic.Peak, max(i.Topics[0].Partitions, 1)), "this topic, one replica"
	}
	reserved := chart.Gauge{Label: "Reserved", Light: true, Scale: max(a.Storage, a.Reserved, used)}
	if a.Known {
		reserved.Capacity, reserved.Limit = a.Storage, a.Limit
	}
	simulated := reserved
	simulated.Label, simulated.Light, simulated.Limit, simulated.Parts = "Simulated peak", false, 0, splitAt(used, reserved.Capacity)

	// This topic's partitions are separate blocks while they can be told apart.
	const maxBlocks = 60
	if own := a.Topics[0]; own.Partitions <= maxBlocks {
		reserved.Parts = slices.Repeat([]calc.Bytes{own.Each}, int(own.Partitions))
	} else {
		reserved.Parts = splitAt(own.Total, reserved.Limit)
	}
	for n, t := range a.Topics[1:] {
		if n < maxBlocks {
			reserved.Parts = append(reserved.Parts, 0)
		}
		reserved.Parts[len(reserved.Parts)-1] += t.Total
	}
	limit := "by the service"
	if a.Known {
		limit = fmt.Sprintf("dashed: limit of %s", i.storageText(a.Limit))
	}
	if used == 0 {
		return []view.Gauge{i.gauge(reserved, limit)}
	}
	return []view.Gauge{i.gauge(reserved, limit), i.gauge(simulated, note)}
}

// countsLimits reports whether some topic has no throughput, and so counts at its size limit.
func (i *instance) countsLimits() bool {
	return slices.ContainsFunc(i.Topics, func(t provider.Topic) bool { return t.Traffic == nil })
}

func (i *instance) usageGauges() []view.Gauge {
	usage, ok := i.DiskUsage()
	if !ok || usage.Size == 0 {
		return nil
	}
	label, note := "Peak disk usage", "of the instance"
	if i.countsLimits() {
		label = "Maximum disk usage"
	}
	if usage.Scope == provider.BrokerStorage {
		note = "of the fullest disk"
	}
	return []view.Gauge{i.gauge(chart.Gauge{Label: label, Parts: splitAt(usage.Used, usage.Size), Capacity: usage.Size, Limit: usage.Size, Scale: max(usage.Size, usage.Used)}, note)}
}

func (i *instance) usageFigures() []view.Figure {
	d := i.Disk
	if d == nil {
		var figures []view.Figure
		if a := &i.replica.Answer; a.Scenario.Input().HasThroughput() {
			label := "Peak for the topic"
			if len(i.Topics) > 1 {
				label = "Peak, selected topic"
			}
			figures = []view.Figure{peakFigureIn(i.Units, a), figureIn(i.Units, "all", label, report.TopicPeak(a), "", report.Copies(a.Scenario))}
		}
		if usage, ok := i.DiskUsage(); ok && usage.Scope == provider.BrokerStorage && usage.Size == 0 { // else a gauge has it
			caption := view.Count(usage.Brokers, "with %s broker", "with %s brokers")
			if len(i.Topics) > 1 {
				caption = view.Count(usage.Brokers, "all topics on %s broker", "all topics on %s brokers")
			}
			label := "Peak per broker"
			if i.countsLimits() {
				label = "Maximum per broker"
			}
			figures = append(figures, figureIn(i.Units, "broker", label, usage.Used, "", caption))
		}
		return figures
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

func (j *job) reservation(i *instance, a *provider.Account) *view.Reservation {
	own := a.Topics[0]
	r := &view.Reservation{PerPartition: view.Breakdown{Title: "Reservation per partition", Total: view.BreakdownLine{Label: "Total", Amount: "Unlimited"}}}
	for _, term := range own.Terms {
		r.PerPartition.Lines = append(r.PerPartition.Lines, view.BreakdownLine{Label: term.Formula, Amount: i.storageText(term.Bytes)})
	}
	if own.Each != math.MaxInt64 {
		r.PerPartition.Total.Amount, r.PerPartition.Total.Note = i.storageText(own.Each), own.Each.Exact()
	}
	r.PerPartition.Notes = []view.Words{view.Sprintf("The service reports the reserved share as %s.", view.Code("ibm_eventstreams_instance_reserved_disk_space_percent"))}
	if a.Endless {
		r.Notices = append(r.Notices, view.Noticef(view.Warning, "A partition without %s would reserve unlimited storage. The service requires a limit.", view.Code("retention.bytes")))
	}
	if use, ok := provider.ReservedUse(i.Request); ok {
		r.Notices = append(r.Notices, view.Notice{Level: view.Info, Text: markKeys(use.Sentence)})
	}
	r.Notices = append(r.Notices, j.dailyVolume(i, max(i.Topics[0].Partitions, 1))...)

	r.Topics = view.Table{Title: "Reservation per topic", Caption: "Reservation per topic",
		Columns: view.Columns(1, 6, "Topic", "Partitions", "Per partition", "Total", "% of storage", "Room for more")}
	topics := slices.Clone(a.Topics)
	slices.SortStableFunc(topics, func(x, y provider.Reserved) int { return cmp.Compare(y.Total, x.Total) })
	for _, t := range topics[:min(len(topics), maxTopicRows)] {
		row := view.Cells(topicLabel(t.Topic), report.Number(t.Partitions), i.storageText(t.Each), i.storageText(t.Total), "–", "–")
		if a.Known && t.Each != math.MaxInt64 {
			row[4].Text, row[5].Text = a.PercentOf(t), report.Number(a.Fit(t.Each))
		}
		if len(t.Ignored) > 0 {
			row[0].Note = fmt.Sprintf("No effect: %s", strings.Join(t.Ignored, ", "))
		}
		if t.Assumed {
			row[1].Note = "Assumed"
		}
		r.Topics.Rows = append(r.Topics.Rows, row)
	}
	if more := len(topics) - maxTopicRows; more > 0 {
		r.Topics.Note = view.Count(more, "%s smaller topic is not listed.", "%s smaller topics are not listed.")
	}
	return r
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
