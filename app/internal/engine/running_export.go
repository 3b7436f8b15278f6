package engine

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
)

func init() { handle(view.ScanExportPanel, (*job).exportScan) }

const exampleNote = "This is an invented example cluster."

// exportScan returns the CLI's report for what the view shows, and a card.
func (j *job) exportScan() (v view.ScanExport) {
	a, invalid := j.scan(answer.Scan{})
	if invalid != nil {
		return v
	}
	s := j.scannedOf(a)
	if q, _ := j.freeQuestion(s); q.Free > 0 {
		withFree, _ := j.scan(q)
		a = cmp.Or(withFree, a)
	}
	var text strings.Builder
	if err := a.Write(&text, answer.Format(cmp.Or(j.Item, string(answer.Markdown)))); err != nil {
		panic(err)
	}
	if v.Text = text.String(); j.Item == view.ExportJSON {
		return v
	}
	if inputs := whatIfText(j.Settings); inputs != "" {
		v.Text += "\n" + fmt.Sprintf("What-ifs: `%s`", strings.ReplaceAll(inputs, "`", "'")) + "\n"
	}
	if s.example {
		v.Text += "\n" + exampleNote + "\n"
	}
	c, theme := s.card(j.Settings), cmp.Or(chart.Theme(j.Options.Get(link.Theme)), chart.Auto)
	v.Card = view.Card{SVG: c.SVG(theme), Picture: c.DataURL(theme), Text: c.Text(), Alt: c.Alt()}
	return v
}

func whatIfText(settings view.Pairs) string {
	var all []string
	for _, p := range settings {
		all = append(all, p.Key+"="+view.Clip(p.Value))
	}
	return strings.Join(all, ", ")
}

// card returns the headline and the worst log directories as one picture.
func (s *scanned) card(settings view.Pairs) *card.Card {
	const maxRows = 6
	r, dirs := s.result(), s.LogDirs[:min(len(s.LogDirs), maxRows)]
	c := chart.Card{Status: chart.OK, Headline: r.Headline, Summary: r.Summary, Legend: s.legend(dirs), Inputs: s.scope() + "."}
	if s.AtRisk {
		c.Status = chart.Error
	} else if !s.Decided() {
		c.Status = chart.Unknown
	}
	for i := range dirs {
		if d := &dirs[i]; d.Used != nil {
			value := cmp.Or(s.when(d), s.size(*d.Used))
			c.Rows = append(c.Rows, chart.Row{Label: labelOf(d), Value: value, Emphasized: isAlarming(d), Bar: s.bar(d, false)})
		}
	}
	if len(s.Findings) > 0 && !s.Findings[0].Minor {
		c.Note = view.Plain(s.Findings[0].Title + ".")
	}
	if s.example {
		c.Inputs = exampleNote + " " + c.Inputs
	} else if s.TakenAt != nil {
		c.Inputs += " " + fmt.Sprintf("Snapshot of %s.", time.UnixMilli(int64(*s.TakenAt)).UTC().Format(view.TimeLayout))
	}
	if inputs := whatIfText(settings); inputs != "" {
		c.Inputs += " " + fmt.Sprintf("What-ifs: %s.", inputs)
	}
	if len(s.Assumed) > 0 {
		c.Assumptions = s.Assumed[0].Why
	}
	return &card.Card{Card: c}
}
