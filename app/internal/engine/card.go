package engine

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
)

func init() {
	handle(view.CardPanel, (*job).card)
	handle(view.CardFixesPanel, (*job).cardFixes)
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
	figure, err := card.NewFigure(j.variants())
	j.check()
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			v.Problems = append(v.Problems, view.Sentence(line))
		}
		return v
	}
	p := card.Placement{Site: j.Options.Get(view.CardSite), Theme: cmp.Or(chart.Theme(j.Options.Get(link.Theme)), chart.Auto)}
	c := figure.Cards[0]
	if shown := j.answerOf(j.Plan); shown != nil && !c.AgreesWith(shown) {
		return view.Card{Problems: []string{"The card would show another answer than this page."}}
	}
	v.SVG, v.Picture, v.Text, v.Alt = c.SVG(p.Theme), c.DataURL(p.Theme), c.Text(), c.Alt()
	chosen, offered := c.Fields()
	v.Link, v.Fields = c.Fragment, cardFields(chosen)
	if p.Site == "" {
		return v
	}
	if len(figure.Cards) == 1 { // the buttons of several load no simulator
		v.Offered = cardFields(offered)
	}
	v.HTML = figure.HTML(p)
	// The checksum keeps the pictures of different figures apart in one directory.
	p.Image = fmt.Sprintf("partsize-%s-%08x.svg", c.View, crc32.ChecksumIEEE([]byte(v.HTML))) //text:no
	v.Markdown = figure.Markdown(p)
	for i, c := range figure.Cards {
		v.Files = append(v.Files, view.Download{Name: figure.Image(p.Image, i), URL: c.DataURL(p.Theme)})
	}
	return v
}

func cardFields(fields []card.Field) (all []view.CardField) {
	for _, f := range fields {
		all = append(all, view.CardField{Name: f.Name, Key: f.Key, Value: f.Value, IsChange: f.IsChange})
	}
	return all
}

func (j *job) cardFixes() (fixes []view.Action) {
	figure, err := card.NewFigure(j.variants())
	j.check()
	if err != nil {
		return nil // the card reports it
	}
	chosen, _ := figure.Cards[0].Fields()
	for _, f := range chosen {
		value, label := f.Fix()
		j.check()
		if value != "" {
			fixes = append(fixes, view.Action{Label: label, Act: view.ActFix, Key: f.Name, Value: value})
		}
	}
	return fixes
}

// variants returns the scenario of a card. For the snippets of a log, Try follows. key is the setting that it changes, if
// that is only one.
func (j *job) variants() (key string, variants []card.Variant) {
	variant := func(value string, changes view.Pairs) card.Variant {
		options := j.Options
		if value != "" { // the others are a reader's edits
			changes, options = asOptions(changes, options)
		}
		state := link.State{Settings: link.Input(j.Settings), Options: options}
		return card.Variant{Value: value, Source: card.Source{State: state, View: card.View(j.Item), Yield: j.alive, Changes: changes, Today: j.Options.Get(view.TodayOption)}}
	}
	changes := view.Tried(j.Options)
	if len(changes) == 0 || j.Item != link.PartLog || j.Options.Get(view.CardSite) == "" {
		return "", []card.Variant{variant("", link.Decode(j.Options.Get(view.CardEdits)))}
	}
	ctx, today, tried := j.scenarios()
	before, after := j.topicOf(ctx, today), j.topicOf(ctx, tried)
	if key = changes[0].Key; len(changes) > 1 || before.Get(key) == after.Get(key) {
		key, variants = "", []card.Variant{variant("Today", nil), variant("Try", changes)}
	} else {
		variants = []card.Variant{variant(cmp.Or(before.Get(key), "Not set"), nil), variant(cmp.Or(after.Get(key), "Not set"), changes)}
	}
	if compared, invalid := j.ask(ctx, today, answer.Compare{With: tried}); invalid == nil && compared.Effect().LosesData {
		variants[1].Source.Loss = "The change deletes records."
	}
	return key, variants
}
