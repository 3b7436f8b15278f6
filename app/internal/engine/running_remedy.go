package engine

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

func init() { handle(view.RemedyPanel, (*job).remedy) }

func (j *job) remedy() (v view.Remedy) {
	a, invalid := j.scan(j.Settings, answer.Scan{Remedy: true})
	if invalid != nil { // the other panels report the problems
		return v
	}
	r := a.Brief().Remedy
	if j.check(); r == nil {
		return v
	}
	v = view.Remedy{Text: withAllMarks(forPage(r.Text)), Loss: markKeys(forPage(r.Loss)), Balances: r.Balances}
	if r.Note != "" {
		v.Notes = append(v.Notes, markKeys(forPage(r.Note)))
	}
	canBeTried := func(t answer.ScanTopic) bool { return t.Produce != nil && t.RetentionMs != nil }
	if r.Free > 0 {
		v.FreeIn = r.On
	} else if !r.Balances && slices.ContainsFunc(a.Detail.(*answer.ScanResult).Topics, canBeTried) {
		v.Notes = append(v.Notes, view.Plain("To see what a shorter retention frees, type over it in the table below."))
	}
	return v
}
