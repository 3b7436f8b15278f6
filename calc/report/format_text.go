package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// WriteText writes the details of a simulation for a terminal of 80 columns. judged is the question's own topic, so the details have
// no second verdict and no other fixes. The memory use does not depend on the number of events.
func WriteText(w io.Writer, judged *fit.Topic, a *core.Answer, o Options) error {
	l := new(layout.Terminal)
	overruled := judged.Overruled()
	if overruled == "" {
		writeScope(l, a)
	} else {
		l.Paragraph(notShown(overruled))
	}
	writeSettings(l, judged.WithoutImitation(o.Input), outcome.SizesOf(a))
	layout.Assumptions(l, append(outcome.StatedAssumptions(a), o.Assumed...))
	findings, _ := withRemedies(judged, forDetails(judged))
	writeFindings(l, findings)
	if overruled != "" {
		writeNotSimulated(l, a.NotFollowed)
		_, err := io.WriteString(w, plainSpaces(l.String()))
		return err
	}
	writeMeasuredParts(l, a)
	writeMeasuredToday(l, a)
	isExample := outcome.IsExample(a)
	if !isExample {
		writeSimulation(l, a)
	}
	writeNotSimulated(l, a.NotFollowed)
	if isExample && o.Events > 0 { // they have been asked for
		l.Heading(atExample(a) + ":")
	}
	if _, err := io.WriteString(w, plainSpaces(l.String())); err != nil || isExample && o.Events <= 0 {
		return err
	}
	return listEvents(w, a.Timeline, o.Events)
}

// NotShownOn returns the sentence that replaces the figures of a topic whose service deletes segments by disk usage.
func NotShownOn(service *provider.Service) string { return notShown(fit.OverruledBy(service)) }

// notShown returns the sentence that replaces the figures of a topic, for the reason why they do not apply.
func notShown(reason string) string {
	return fmt.Sprintf("Sizes and ages per partition are not shown, because %s.", reason)
}

// writeScope writes what was simulated, or why nothing is predicted.
func writeScope(l layout.Writer, a *core.Answer) {
	t := layout.Table{Remarks: true}
	if outcome.IsExample(a) {
		t.Add("Throughput:", whyNoThroughput(a))
		t.Add("Rules of:", "Kafka "+a.Scenario.Version().String())
	} else {
		t.Add("Limited by:", limitedBy(a).String())
		t.Add("Simulated:", format.Horizon(a.Timeline.Until())+", Kafka "+a.Scenario.Version().String())
	}
	l.Table(t)
}

// longestValue is the most columns that a table gives to the value of a setting.
const longestValue = 21

// shortValue prepares the value of a setting for a table.
func shortValue(text string) string { return textfmt.Clip(core.Printable(text), longestValue) }

// writeSettings writes the settings that differ from the defaults, with their parsed values.
func writeSettings(l layout.Writer, in core.Input, sizes format.Sizes) {
	t := layout.Facts("Settings")
	t.Words = []int{1}
	for key, text := range in.Changed() {
		exact, rounded := inBothUnits(key, text, sizes)
		t.Add(key, shortValue(text), strings.TrimSuffix(exact+", "+rounded, ", "))
	}
	l.Table(t)
}

func writeFindings(l layout.Writer, findings []Finding) {
	if len(findings) > 0 {
		l.Heading("Findings")
	}
	for _, f := range findings {
		title := "Note: " + f.Title
		if f.Warn {
			title = "Warning: " + f.Title
		}
		l.Item("-", title, textfmt.Sentences(f.Words.String(), f.NoRemedy), nil)
		marker := "Fix:"
		if onlyHorizon(f.Fixes) {
			marker = "To see it:"
		}
		for _, r := range f.Remedies {
			l.Item("  "+marker, settingsText(r.Settings), r.Effect, nil)
			marker = "Or: "
		}
	}
}

// writeNotSimulated lists the settings that were specified and have no effect on the result.
func writeNotSimulated(l layout.Writer, settings []core.NotFollowed) {
	if len(settings) > 0 {
		l.Heading("Not simulated")
	}
	for _, n := range settings {
		l.Item("-", textfmt.Clip(core.Printable(n.Key+"="+n.Value), layout.Columns-2), format.Sentence(n.Why), nil)
	}
}

// settingsText formats fixes as command-line arguments.
func settingsText(fixes []Fix) string {
	var all []string
	for _, fix := range fixes {
		all = append(all, fix.Key+"="+fix.Value)
	}
	return strings.Join(all, " ")
}

// inBothUnits returns a setting's exact value in bytes or milliseconds, and a size in the units of the disk.
// Without a disk, that size is decimal.
func inBothUnits(key, text string, sizes format.Sizes) (exact, rounded string) {
	row, synonym, ok := core.SettingOf(key)
	if !ok {
		return "", ""
	}
	if synonym != nil && synonym.Unit > 1 {
		n, err := strconv.ParseInt(text, 10, 32)
		if err != nil || n < 0 {
			return "", ""
		}
		return units.Millis(n * synonym.Unit).Exact(), ""
	}
	switch n := core.Parsed(key, text).(type) {
	case units.Bytes:
		if row.Kind == core.KindSize {
			if n < 1000 {
				return n.Exact(), ""
			}
			if sizes.HasDisk {
				return n.Exact(), sizes.Size(n)
			}
			return n.Exact(), n.Decimal()
		}
	case units.Millis:
		if text == n.Text() {
			return n.Exact(), ""
		}
		return n.String(), ""
	}
	return "", ""
}

// ProblemText formats an invalid setting and its fix as one line.
func ProblemText(e *units.FieldError) string { return core.Printable(plainSpaces(e.Error())) }
