package engine

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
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
	if j.Options.Get(view.CardSide) == view.TrySide {
		c = figure.Cards[len(figure.Cards)-1]
	}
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

// variants returns the scenario of a card. For the snippets and the downloads of a log, Try follows. key is the setting that it
// changes, if that is only one.
func (j *job) variants() (key string, variants []card.Variant) {
	changes := view.Tried(j.Options)
	if len(changes) == 0 || j.Item != link.PartLog || j.Options.Get(view.CardSite)+j.Options.Get(view.CardSide) == "" {
		return "", []card.Variant{{Source: j.cardSource(j.Options, link.Decode(j.Options.Get(view.CardEdits)))}}
	}
	trial, edition := j.trialOnScreen()
	options := link.Override(j.Options, edition)
	today, tried := card.Variant{Value: "Today", Source: j.cardSource(options, nil)}, card.Variant{Value: "Try", Source: j.cardSource(options, nil)}
	if trial.Player == nil {
		settings, options := asOptions(changes, options)
		tried.Source = j.cardSource(options, settings)
	}
	today.Source.Trial, tried.Source.Trial = card.Trial{Changes: changes, Loss: trial.Loss}, trial

	ctx, was, becomes := j.scenarios()
	before, after := j.topicOf(ctx, was), j.topicOf(ctx, becomes)
	if only := changes[0].Key; len(changes) == 1 && before.Get(only) != after.Get(only) {
		key, today.Value, tried.Value = only, cmp.Or(before.Get(only), "Not set"), cmp.Or(after.Get(only), "Not set")
	}
	return key, []card.Variant{today, tried}
}

func (j *job) cardSource(options, changes view.Pairs) card.Source {
	state := link.State{Settings: link.Input(j.Settings), Options: options}
	return card.Source{State: state, View: card.View(j.Item), Yield: j.alive, Changes: changes, Today: j.Options.Get(view.TodayOption)}
}

// trialOnScreen returns what the Partition tab shows of the changes that are tried, and the edition that it assumes for both sides.
func (j *job) trialOnScreen() (_ card.Trial, edition view.Pairs) {
	ofCard := j.Options
	defer func() { j.Options = ofCard }()
	j.Options = j.Options.Only(slices.Concat(view.LogOptions, view.ClusterOptions, link.PasteKeys)...)
	trial := card.Trial{Changes: view.Tried(j.Options), IsAfter: true}
	if _, err := j.runOf(j.input()); err != nil { // the card reports it
		return trial, nil
	}
	s := j.stage()
	if s.trial == nil {
		return trial, nil
	}
	if _, effect := j.outcomeOfTrial(s); effect.LosesData {
		trial.Loss = view.DeletesRecords
	}
	if isAtRisk(s.player) && !isAtRisk(s.trial) {
		trial.Remains = view.StillAtRisk
	}
	if s.player.ChangesStoredLog() {
		trial.Player = s.player
		if check := j.checkAtService(j.triedSettings()); check != nil && j.brief(check).Level == view.Error {
			trial.Verdict = check
		} else if !s.player.Track(false).Unexplained {
			trial.Verdict = j.comparison()
		}
	}
	return trial, s.edition
}
