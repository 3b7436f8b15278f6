package engine

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

func init() {
	handle(view.AnswerPanel, (*job).answer)
	handle(view.BriefPanel, (*job).topicBrief)
	handle(view.BreakdownPanel, (*job).breakdown)
	handle(view.FixesPanel, (*job).fixes)

}

func (j *job) topicBrief() view.Brief {
	if j.Item == view.TryItem {
		ctx, today, tried := j.scenarios()
		a, invalid := j.ask(ctx, today, answer.Compare{With: tried})
		if invalid != nil {
			return noAnswer(invalid)
		}
		return j.brief(a)
	}
	ctx, scenario := j.load(j.Settings, j.Options.Without(link.Baseline))
	var q answer.Question = answer.Partition{}
	if pinned, _ := link.Parse(j.Options.Get(link.Baseline)); j.Options.Get(link.Baseline) != "" && !slices.Equal(pinned.Entered(), j.Settings) {
		if _, err := core.NewScenario(pinned.Settings); err == nil { // the answer reports an invalid one
			q = answer.Compare{With: scenario}
			ctx, scenario = j.load(pinned.Entered(), j.Options.Without(link.Baseline))
		}
	}
	a, invalid := j.ask(ctx, scenario, q)
	if invalid != nil {
		return noAnswer(invalid)
	}
	b := j.brief(a)
	if age := a.AgeHeadline(); age != "" {
		b.Age = withStrongFigures(age)
	}
	return b
}

func (j *job) answer() view.Answer {
	r := j.run()
	a := &r.Answer
	v := view.Answer{
		Figures: []view.Figure{peakFigure(a), totalFigure(a), oldestFigure(a), segmentsFigure(a)},
		Example: exampleLabel(a), Notices: notSimulated(a), Assumptions: report.Assumptions(a),
	}
	if v.Overruled = j.overruled(); v.Overruled != nil {
		v.Figures = nil
		return v
	}
	markExample(a, v.Figures)
	j.compare(&v, r)
	return v
}

// notSimulated lists the settings that the user gave and the model does not follow.
func notSimulated(a *core.Answer) (notices []view.Notice) {
	for _, n := range a.NotFollowed {
		if _, _, known := core.SettingOf(n.Key); known { // the store reports unknown keys
			level := view.Warning
			if n.Key == "remote.storage.enable" { // it is simulated, apart from the details that Why names
				level = view.Info
			}
			notices = append(notices, view.Noticef(level, "%s: %s.", view.Code(n.Key+"="+view.Clip(n.Value)), strings.TrimSuffix(n.Why, ".")))
		}
	}
	return notices
}

func peakFigure(a *core.Answer) view.Figure {
	peak, label := a.Timeline.Peak().Allocated, "Peak per partition"
	if a.Scenario.Skewed() {
		label = "Peak, hottest partition"
	}
	return figureIn(answer.UnitsOf(a), "peak", label, peak.Bytes, "", fmt.Sprintf("first reached at %s", report.Clock(peak.At, units.Minute)))
}

// totalFigure is the peak per broker if there is a broker count or a disk, and the topic's peak otherwise.
func totalFigure(a *core.Answer) view.Figure {
	if _, given := a.Scenario.Brokers(); !given && a.Disk == nil {
		return topicFigure(a)
	}
	caption := view.Count(a.Scenario.ReplicasPerDisk(), "%s replica", "%s replicas")
	if full := report.FullDisk(a); full != "" {
		caption += " · " + full
	} else if drawn(a).Disk != nil {
		caption += fmt.Sprintf(" · %s of the disk", answer.Percent(a.Disk.Most.Bytes, a.Disk.Size))
	}
	return figureIn(answer.UnitsOf(a), "broker", "Peak per broker", report.BrokerPeak(a), "", caption)
}

func topicFigure(a *core.Answer) view.Figure {
	return figureIn(answer.UnitsOf(a), "all", "Peak for the topic", report.TopicPeak(a), report.OfAll, report.Copies(a.Scenario))
}

func oldestFigure(a *core.Answer) view.Figure {
	f := view.Figure{ID: "oldest", Label: "Oldest record", Value: view.Parts("–"), Caption: view.Parts("no segment expires")}
	if ages := a.Timeline.Ages().Readable; !ages.Empty() {
		low, high := report.Spans(ages.Low, ages.High)
		if f.Value = []view.Part{{Text: high, Breakdown: report.OfOldest}}; a.Timeline.Counts().Deletions > 0 {
			f.Caption = view.Parts("maximum")
		}
		// The age of measured data counts from the start of the simulation, so only the maximum holds for it.
		if a.Timeline.Counts().Deletions > 0 && !slices.ContainsFunc(view.SizeKeys, a.Scenario.Input().IsSetByName) {
			f.Caption = []view.Part{{Text: "minimum "}, {Text: low, Breakdown: report.OfYoungest}}
		}
	}
	return f
}

func segmentsFigure(a *core.Answer) view.Figure {
	counts := a.Timeline.Counts()
	return view.Figure{ID: "segments", Label: "Segments per partition",
		Value:   []view.Part{{Text: report.Number(counts.Segments), Breakdown: report.OfSegments}},
		Caption: []view.Part{{Text: view.Count(counts.OpenFiles, "%s open file", "%s open files"), Breakdown: report.OfFiles}},
	}
}

func steadyFigure(a *core.Answer) view.Figure {
	f := view.Figure{ID: "steady", Label: "Steady-state range"}
	band, ok := a.Timeline.Band()
	if !ok {
		f.Value, f.Caption = []view.Part{{Text: "None", Breakdown: report.OfLow}}, view.Parts("not reached in the simulation")
		return f
	}
	numbers, unit := answer.UnitsOf(a).Range(band.Allocated.Low, band.Allocated.High)
	f.Value = []view.Part{{Text: numbers, Breakdown: report.OfHigh}}
	if low, high, isRange := strings.Cut(numbers, "–"); isRange {
		f.Value = []view.Part{{Text: strings.TrimSpace(low), Breakdown: report.OfLow}, {Text: "–"}, {Text: strings.TrimSpace(high), Breakdown: report.OfHigh}}
	}
	f.Unit, f.Caption = unit, view.Parts(fmt.Sprintf("after %s", report.Span(band.Since)))
	return f
}

// betweenUnits matches the no-break spaces at which a long time may wrap.
var betweenUnits = regexp.MustCompile(`\x{a0}(\d)`)

// milliseconds matches them at the end of a longer time, where they only distract.
var milliseconds = regexp.MustCompile(`(\x{a0}s)\x{a0}\d+\x{a0}ms$`)

func (j *job) breakdown() view.Breakdown {
	r := report.ReceiptOf(&j.run().Answer, j.Item)
	b := view.Breakdown{Title: r.Title, Unit: r.Unit, Notes: r.Notes, Total: view.BreakdownLine{Label: betweenUnits.ReplaceAllString(milliseconds.ReplaceAllString(r.Total.What, "$1"), " $1"), Amount: r.Total.Amount, Note: r.Exactly()}}
	in := j.input()
	for _, l := range r.Lines {
		line := view.BreakdownLine{Label: l.What, Note: l.Note, Amount: l.Amount, Setting: view.Pair{Key: l.Key, Value: view.Clip(cmp.Or(l.Set, in.Get(l.Key)))}}
		if l.Key == view.CheckInterval && view.InstanceOf(j.Options).Service.Cleans { // no setting changes the service's own interval
			line.Note, line.Setting = l.Note+" "+line.Setting.Value, view.Pair{}
		}
		b.Lines = append(b.Lines, line)
		if l.Rule == "" {
			continue
		}
		if source := (view.Link{Text: l.Rule.Name(), URL: l.Rule.Source()}); !slices.Contains(b.Sources, source) {
			b.Sources = append(b.Sources, source)
		}
	}
	return b
}

func (j *job) fixes() []view.Notice {
	ctx, scenario := j.load(j.Settings, j.Options)
	a, invalid := j.ask(ctx, scenario, answer.Partition{})
	if invalid != nil {
		return nil // the brief says why
	}
	return j.findingNotices(a.Findings(polling{ctx, j}))
}

func (j *job) findingNotices(findings []report.Finding) (notices []view.Notice) {
	for _, f := range findings {
		n := view.Notice{Level: view.Info, ID: f.ID, Title: f.Title, Text: f.Words, Links: f.Links}
		if f.Warn {
			n.Level = view.Warning
		}
		for _, remedy := range f.Remedies {
			var pairs view.Pairs
			for _, fix := range remedy.Settings {
				pairs = append(pairs, view.Pair(fix))
			}
			action := applyAction(remedy.Label, j.settingsFor(pairs...)...)
			action.Effect = remedy.Effect
			n = n.With(action)
		}
		if f.NoRemedy != "" {
			n.Details = append(n.Details, view.Plain(f.NoRemedy))
		}
		if f.Ask != "" {
			n = n.With(view.Action{Label: "Enter " + f.Ask, Act: view.ActGo, Key: f.Ask})
		}
		notices = append(notices, n)
	}
	return notices
}
