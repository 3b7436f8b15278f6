package engine

import (
	"cmp"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
)

func init() {
	handle(view.CardPanel, (*job).card)
	handle(view.HeadlinePanel, func(j *job) string {
		state, _ := link.Parse(j.Item)
		c, err := card.New(card.Source{State: state, Yield: j.alive})
		if j.check(); err != nil {
			return ""
		}
		return c.Headline.String()
	})
}

func (j *job) card() (v view.Card) {
	c, err := card.New(card.Source{State: link.State{Settings: link.Input(j.Settings), Options: j.Options}, View: card.View(j.Item), Yield: j.alive})
	j.check()
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			v.Problems = append(v.Problems, view.Sentence(line))
		}
		return v
	}
	p := card.Placement{Site: j.Options.Get(view.CardSite), Theme: cmp.Or(chart.Theme(j.Options.Get(link.Theme)), chart.Auto)}
	v.SVG, v.Picture, v.Text, v.Alt = c.SVG(p.Theme), c.DataURL(p.Theme), c.Text(), c.Alt()
	if p.Site != "" {
		p.Lock = strings.FieldsFunc(j.Options.Get(link.Lock), func(r rune) bool { return r == ',' })
		v.HTML = c.HTML(p)
		p.Image = view.CardFile
		v.Markdown = c.Markdown(p)
	}
	return v
}
