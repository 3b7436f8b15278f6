package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
)

func init() {
	handle(view.ScanExportPanel, (*job).exportScan)
	handle(view.WhatIfExportPanel, (*job).exportWhatIfs)
}

const exampleNote = "This is an invented example cluster."

// exportScan returns the CLI's report for what the view shows, and a card.
func (j *job) exportScan() (v view.ScanExport) {
	s, invalid := j.scanned(answer.Scan{})
	if invalid != nil {
		return v
	}
	a := s.answer
	if q, _ := j.freeQuestion(s); q.Free > 0 {
		withFree, _ := j.scan(j.Settings, q)
		a = cmp.Or(withFree, a)
	}
	var text strings.Builder
	var err error
	if format := answer.Format(cmp.Or(j.Item, string(answer.Markdown))); format == answer.Markdown {
		r := s.report()
		r.Written = j.reportDay()
		err = a.WriteReport(&text, r)
	} else {
		err = a.WriteFile(&text, format)
	}
	if err != nil {
		panic(err)
	}
	if v.Text = text.String(); j.Item == view.ExportJSON {
		return v
	}
	if s.now == 0 {
		v.Text += "\n" + exampleNote + "\n"
	}
	c, theme := j.scanCard(s), cmp.Or(chart.Theme(j.Options.Get(link.Theme)), chart.Auto)
	v.Card = view.Card{SVG: c.SVG(theme), Picture: c.DataURL(theme), Text: c.Text(), Alt: c.Alt()}
	return v
}

// report returns what the page adds to the report of a scan: the commands of its what-ifs, and the present time.
func (s *scanned) report() answer.Report {
	r := answer.Report{Now: s.now}
	if len(s.answer.Brief().WhatIf) > 0 {
		script, moves := answer.ExportWhatIfs(s.answer, s.measured.answer)
		if r.Commands = script; moves.Steps != nil {
			r.Commands.Moves = &answer.Moves{}
		}
	}
	return r
}

// exportWhatIfs returns the commands of the what-ifs, and the steps of their moves.
func (j *job) exportWhatIfs() view.Export {
	s, invalid := j.scanned(answer.Scan{})
	if invalid != nil {
		return j.shownExport(answer.Exported{}, invalid)
	}
	script, moves := answer.ExportWhatIfs(s.answer, s.measured.answer)
	v := j.shownExport(script, nil)
	for _, step := range moves.Steps {
		v.Steps = append(v.Steps, view.BalancingStep(step))
	}
	for i, step := range moves.Back {
		title := fmt.Sprintf("To move back, step %d: %s", i+1, strings.TrimSpace(step.Text+" "+step.Note))
		v.Undo = append(v.Undo, view.Undo{Title: title, Commands: strings.Split(step.Code, "\n")})
	}
	return v
}

// scanCard returns the brief and the worst log directories as one picture.
func (j *job) scanCard(s *scanned) *card.Card {
	const maxRows = 6
	b, dirs := j.brief(s.answer), s.result.LogDirs[:min(len(s.result.LogDirs), maxRows)]
	c := chart.Card{Headline: b.Headline, Summary: slices.Concat(b.Causes[:min(len(b.Causes), 1)]...), Legend: s.legend(dirs), Inputs: b.Question.String() + "."}
	c.Status = map[view.Level]chart.Status{view.OK: chart.OK, view.Warning: chart.Warning, view.Error: chart.Error, view.Unknown: chart.Unknown}[b.Level]
	for i := range dirs {
		if d := &dirs[i]; d.Used != nil {
			value := cmp.Or(s.when(d), s.size(*d.Used))
			c.Rows = append(c.Rows, chart.Row{Label: labelOf(d), Value: value, Emphasized: s.level(d) == view.Error, Bar: s.bar(d, false)})
		}
	}
	if tried := s.tried(); tried != nil && len(tried.Loss) > 0 {
		c.Headline = slices.Concat(c.Headline, view.Plain(". "+view.DeletesRecords))
	}
	note := j.oldScan(nil)
	if len(s.result.Findings) > 0 && !s.result.Findings[0].Minor {
		note = strings.TrimSpace(note + " " + s.result.Findings[0].Title + ".")
	}
	if note != "" {
		c.Note = view.Plain(note)
	}
	if s.now == 0 {
		c.Inputs = exampleNote + " " + c.Inputs
	}
	for _, p := range s.measured.settings {
		c.Inputs += " " + p.Key + "=" + view.Clip(p.Value)
	}
	if len(s.result.Assumed) > 0 {
		c.Assumptions = s.result.Assumed[0].Why
	}
	return &card.Card{Card: c}
}
