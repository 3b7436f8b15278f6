package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// This file has what the answer to a change adds to that of a plan.

func init() {
	handle(view.FileTopicsPanel, func(j *job) []view.Row { return j.scanPlan().Document.Topics })
}

var courseLabels = map[sizing.Kind]string{
	sizing.Normal:     "Fullest disk",
	sizing.BrokerLost: "Fullest disk, broker lost",
	sizing.RackLost:   "Fullest disk, rack lost",
}

// courseHeights are those of the charts for [view.CourseWidths].
var courseHeights = []float64{212, 320, 396}

// addCourse adds the deciding case of a change over time, and today's throughputs.
func (j *job) addCourse(v *view.PlanAnswer, p *planned, c answer.PlanCase) {
	v.Course = &view.Course{Label: courseLabels[c.Kind], IsRough: c.Change.HasRoughDates()}
	if j.Plan.Grows() || view.HasDiskGrowth(j.Plan) || j.Plan.Cluster.Get("horizon") != "" {
		v.Course.Period = plannedTime(c)
	}
	// A solved value is for the whole time, and a load on a later day meets the growth until then.
	if used, size := c.Change.After(); size > 0 && p.target == "" && !c.Change.HasLaterLoad() {
		v.Course.After = answer.Percent(used, size)
	}
	if used, size := c.Change.WithCut(); size > 0 {
		v.Course.WithCut = answer.Percent(used, size)
	}
	if used, size := c.Change.Restored(); size > 0 {
		v.Course.Restored = answer.Percent(used, size)
	}
	drawing := outlookOf(p, c)
	for i, width := range view.CourseWidths {
		drawing.Width, drawing.Height = width, courseHeights[i]
		v.Course.Charts = append(v.Course.Charts, drawing.Chart())
	}
	if c.Kind == sizing.Normal { // otherwise it is the level after a failure
		v.UsageToday = c.Change.Today
	}
	j.addRatesToday(v, p, c.Change.RatesToday)
	j.matchRatesToToday(v, p)
}

// rateUnits returns the units for the throughputs of a change: those of the first one under Today. The answer's follow the disks.
func (j *job) rateUnits(p *planned) answer.Units {
	for _, row := range cmp.Or(j.Plan.Baseline, j.Plan).Topics {
		rate := strings.ToLower(cmp.Or(row.Today.Get("topic.produce"), row.Settings.Get("topic.produce")))
		switch {
		case strings.Contains(rate, "ib"):
			return answer.Units{}
		case strings.Contains(rate, "b"):
			return answer.DecimalUnits()
		}
	}
	return p.answer.Units()
}

// matchRatesToToday states each simulated throughput in today's units, and per day if today's is, so that the two can be compared.
func (j *job) matchRatesToToday(v *view.PlanAnswer, p *planned) {
	change, rows, sizeUnits := view.ChangeOf(j.Plan), rowsByName(j.Plan), j.rateUnits(p)
	for _, t := range p.plan.Topics {
		row, hasRow := rows[t.Name]
		if !hasRow || t.Rate == 0 {
			continue
		}
		result := v.Topics[t.Name]
		result.Rate = typedRate(sizeUnits, t.Rate)
		if today := change.Today(row).Get("topic.produce"); strings.HasSuffix(today, "d") || strings.HasSuffix(today, "day") {
			result.Rate = strings.TrimSuffix(typedRate(sizeUnits, t.Rate*units.ByteRate(units.Day/units.Second)), "/s") + "/d"
		}
		v.Topics[t.Name] = result
	}
}

func (j *job) addRatesToday(v *view.PlanAnswer, p *planned, rates map[string]units.ByteRate) {
	var total units.ByteRate
	sizeUnits := j.rateUnits(p)
	for name, rate := range rates {
		result := v.Topics[name]
		result.RateToday = typedRate(sizeUnits, rate)
		v.Topics[name], total = result, total+rate
	}
	if !j.hasUsage() && total > 0 { // the throughput of the remainder is only inferred
		v.RateToday = sizeUnits.Size(units.Bytes(total)) + "/s"
	}
}

// addMeasured adds what the files of a plan show of today.
func (j *job) addMeasured(v *view.PlanAnswer, p *planned) {
	if len(j.Plan.Today) == 0 || p.plan == nil {
		return
	}
	if v.Course == nil && p.target != "throughput" { // nothing is changed, so nothing was compared
		rates := map[string]units.ByteRate{}
		for _, t := range p.plan.Topics {
			rates[t.Name] = t.Rate
		}
		j.addRatesToday(v, p, rates)
	}
	if v.UsageToday != "" || p.target != "" {
		return
	}
	fullest := 0.0
	for _, bar := range p.answer.Brief().Bars {
		if share := float64(bar.Used) / float64(bar.Size); bar.Size > 0 && share > fullest {
			v.UsageToday, fullest = answer.Percent(bar.Used, bar.Size), share
		}
	}
}

// solvedFields returns the fields of a solution. In a change, the highest throughput of all topics is one factor.
func (j *job) solvedFields(p *planned) view.Pairs {
	fields, change := j.fieldsOf(p.solved), view.ChangeOf(j.Plan)
	if change == nil || fields == nil || p.plan == nil || p.plan.SolvedFactor == "" || j.Plan.ChosenRow() >= 0 {
		return fields
	}
	own := slices.DeleteFunc(slices.Clone(fields), func(f view.Pair) bool {
		row, _ := view.ParseField(f.Key)
		return row == view.ClusterRow || !change.HasOwnRate(row)
	})
	if len(own) == len(fields) {
		return fields
	}
	return own.With(view.FactorKey, p.plan.SolvedFactor)
}

// addConditions adds what the user can confirm or enter to make the answer to a change more exact.
func (j *job) addConditions(v *view.PlanAnswer, p *planned) {
	b := p.answer.Brief()
	v.IfSteady, v.MayBeMixed = b.IfSteady, b.MayBeMixed
	hasOtherGap := slices.ContainsFunc(b.Gaps, func(g answer.Gap) bool { return g.Decides && !g.IfSteady })
	if b.IfSteady && !hasOtherGap && v.Level == view.Unknown && p.plan != nil { // the headline has a verdict
		v.Level = view.OKIfSteady
		if slices.ContainsFunc(p.plan.Cases, func(c answer.PlanCase) bool { return c.Deciding && levels[c.Status] != view.OK }) {
			v.Level = view.Warning
		}
	}
	if v.Course != nil && b.Undated && (v.Level == view.Warning || v.Level == view.Error) {
		v.Course.Undated = view.TodayField("retention.ms")
	}
}

// hasUsage reports whether the usage of today's disks was typed.
func (j *job) hasUsage() bool {
	return j.Plan.Baseline != nil && j.Plan.Baseline.Cluster.Get(view.UsedKey) != ""
}

// isRemainder reports whether a topic of the answer stands for the used space that no row explains. The fields for all topics describe it.
func (j *job) isRemainder(topic string) bool {
	name := view.Row{}.Label()
	hasRow := func(r view.Row) bool { return r.Label() == name }
	return j.hasUsage() && cmp.Or(topic, name) == name && !slices.ContainsFunc(view.TopicsOf(j.Plan), hasRow)
}

// factorProblem returns the page's text for a factor where there is nothing to multiply, or "".
func (j *job) factorProblem(row int, key string) string {
	if key != "topic.produce" || row == view.ClusterRow || !view.IsFactor(j.valuesOf(row).Get(key)) {
		return ""
	}
	switch change := view.ChangeOf(j.Plan); {
	case !change.Exists(row):
		return "Enter a rate. A factor needs a topic that exists today."
	case view.IsFactor(change.Today(row).Get(key)):
		return "Enter a rate. A factor belongs under Try."
	}
	return ""
}

// durationProblem returns the page's text for a problem of the time for which the throughput of a row or of the cluster lasts.
func (j *job) durationProblem(row int, text string) string {
	switch change := view.ChangeOf(j.Plan); {
	case change == nil || !change.TriesRate(row):
		return "Enter a throughput under Try, or clear this field. A shorter retention ends with “Restore after”, and a longer one with a scheduled change."
	case j.Plan.Question == "throughput":
		return "Clear this field, or select “Does it fit?”. If the load is too high, a fix there has the highest that fits."
	}
	return view.WithoutKey(text, view.DurationSetting)
}

// startProblem returns the page's text for a problem of the time until the loads start.
func (j *job) startProblem(text string) string {
	if change := view.ChangeOf(j.Plan); change != nil {
		if _, ends := change.FirstDuration(); ends {
			return view.WithoutKey(text, view.StartSetting)
		}
	}
	return "Enter how long the load lasts, or clear this field. Other changes start today."
}

// restoreProblem returns the page's text for a problem of the time after which a shorter retention ends.
func (j *job) restoreProblem(text string) string {
	if change := view.ChangeOf(j.Plan); change != nil {
		switch _, isCut := change.FirstCut(); {
		case j.Plan.Question != view.Fit && j.Plan.Question != "disk" && j.Plan.Question != "brokers":
			return "Clear this field, or select “Does it fit?”."
		case isCut:
			return view.WithoutKey(text, view.RestoreSetting)
		}
	}
	return "Enter a shorter retention under Try, or clear this field. A longer one ends with a scheduled change."
}

// fixInWords names one setting of a fix in the words of the form, or returns "".
func (j *job) fixInWords(setting, value string) (label, figure string) {
	topic, key := splitKey(setting)
	name := view.Clip(topic)
	if topic == "" && len(view.TopicsOf(j.Plan)) == 1 && !j.hasUsage() {
		name = view.Clip(j.Plan.Topics[0].Label())
	} else if topic == "" || j.isRemainder(topic) {
		name = "all topics"
	}
	switch time, err := units.ParseMillis(value); {
	case value == "":
	case key == "storage" || key == "disk" && view.InstanceOf(j.Plan.Cluster).Limits().Scope == view.InstanceStorage:
		figure = withSpacedUnit(value)
		label = fmt.Sprintf("Storage of %s", figure)
	case (key == "disk" || key == view.LogDirs) && strings.Contains(value, ",") && smallestOf(value) != "":
		figure = withSpacedUnit(smallestOf(value))
		label = fmt.Sprintf("Disks of at least %s", figure)
	case key == "disk":
		figure = withSpacedUnit(j.eachDisk(value))
		label = fmt.Sprintf("Disks of %s", figure)
	case key == "disk.max":
		figure = withSpacedUnit(value)
		label = fmt.Sprintf("Autoscaling up to %s", figure)
	case key == "auto.scaling.target":
		figure = value + "\u00a0%"
		label = fmt.Sprintf("Autoscaling at %s", figure)
	case key == "brokers":
		label, figure = fmt.Sprintf("%s brokers", value), value
	case key == "retention.ms" && err == nil && time > 0:
		figure = spelledOut(time)
		label = fmt.Sprintf("Keep %s for %s", name, figure)
	case key == view.RestoreSetting && err == nil:
		figure = spelledOut(time)
		label = fmt.Sprintf("Restore after %s", figure)
	case key == view.RestoreSetting:
		label = "Restore on the safe day"
	case key == view.DurationSetting && err == nil && topic == "":
		figure = spelledOut(time)
		label = fmt.Sprintf("End the load after %s", figure)
	case key == view.DurationSetting && err == nil:
		figure = spelledOut(time)
		label = fmt.Sprintf("End the load on %s after %s", name, figure)
	case key == "retention.bytes" && strings.HasSuffix(value, "B"):
		figure = withSpacedUnit(value)
		label = fmt.Sprintf("Retention size of %s per partition for %s", figure, name)
	case key == "throughput" || key == "topic.produce":
		figure = withSpacedUnit(value)
		label = fmt.Sprintf("Limit %s to %s", name, figure)
	}
	return label, figure
}

// smallestOf returns the smallest size in a list of sizes, or of paths with their sizes. It returns "" if an item has none.
func smallestOf(list string) (smallest string) {
	var least units.Bytes
	for item := range strings.SplitSeq(list, ",") {
		text := item[strings.LastIndexByte(item, ':')+1:]
		size, err := units.ParseBytes(text)
		if err != nil {
			return ""
		} else if smallest == "" || size < least {
			smallest, least = text, size
		}
	}
	return smallest
}

// withSpacedUnit returns a size or a rate as it is printed, such as 2 TB.
func withSpacedUnit(value string) string {
	unit := strings.TrimLeft(value, "0123456789.")
	if !strings.Contains(unit, "B") {
		return value
	}
	return strings.TrimSuffix(value, unit) + "\u00a0" + unit
}
