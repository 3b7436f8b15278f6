package engine

import (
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
	v = view.Remedy{Text: withAllMarks(forPage(r.Text)), Loss: markKeys(forPage(r.Loss)), Command: r.Command, Check: r.Check,
		Balances: r.Balances, InFree: r.InFree, FreeIn: r.On}
	if r.Note != "" {
		v.Notes = append(v.Notes, markKeys(forPage(r.Note)))
	}
	return v
}
