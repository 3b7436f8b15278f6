package ui

import (
	"slices"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// OtherSettingsID is the ID of the fold "All other settings".
const OtherSettingsID = "more-settings"

// Overrides is the name of a field for settings as key=value.
const Overrides = "overrides"

// otherSettings is the state of that fold in the form of one topic.
type otherSettings struct {
	keys []string // that have a field, which must not vanish when it is cleared
	set  int      // how many of them had a value in the last render

	text, problem string     // of the field [Overrides], until the user has finished it
	typed         view.Pairs // what that text has set
}

// reveal gives a setting a field.
func (o *otherSettings) reveal(key string) {
	if key = store.RowKey(key); store.IsSetting(key) && !slices.Contains(o.keys, key) {
		o.keys = append(o.keys, key)
	}
}

// OtherSettings draws the fold with the settings that are set and not in shown, and a field for any other. top, which may be
// nil, draws what precedes them. The fold opens when one of its settings is first set, and the user may close it again.
func (p *Page) OtherSettings(shown []string, hint string, top func() any) Node {
	o, set := &p.others, p.Store.Partition.OtherKeys(shown)
	isAuthored := p.Embed != nil && !slices.ContainsFunc(set, func(key string) bool { return !p.Store.Partition.Home.IsSetByName(key) }) // no iframe has room for them
	if len(set) > o.set && !p.Store.Partition.ShowsScannedTopic() && !isAuthored {
		p.open[OtherSettingsID] = true
	}
	if o.set = len(set); o.set > 0 {
		hint = view.Count(o.set, "%s changed", "%s changed")
	}
	for _, key := range append([]string{view.CheckInterval, "horizon", "kafka.version"}, set...) {
		o.reveal(key)
	}
	return p.Fold(OtherSettingsID, "All other settings", hint, func() any {
		var first any
		if top != nil {
			first = top()
		}
		keys := slices.DeleteFunc(slices.Clone(o.keys), func(key string) bool {
			isIgnored := key == view.CheckInterval && view.InstanceOf(p.Store.Partition.Options).Service.Cleans && !p.Store.Partition.Settings.IsSetByName(key)
			return isIgnored || slices.Contains(shown, key)
		})
		add := Cell(view.Field{ID: view.FieldID(Overrides), Key: Overrides, Label: "Add any setting", Text: o.text, Placeholder: OverridesHint, Problem: p.NoteProblem(Overrides, o.problem)})
		return []any{first, El("div", Each(keys, p.otherSetting)),
			El("div", add).On("keydown", p.finishOverrides).On("focusout", p.finishOverrides),
			El("p.cap", AllKeysLink())}
	})
}

func (p *Page) otherSetting(key string) Node {
	if text := p.Store.Text(key); view.IsLongSeries(view.Pair{Key: key, Value: text}) {
		return El("div", SeriesLine{Series: view.SeriesOf(text), Field: If(!p.Store.IsLocked(key), key)}.Draw())
	}
	return Field(p.Store.Partition.Field(key))
}

// OverridesHint is the placeholder of a field [Overrides].
const OverridesHint = "key=value key=value" //text:no

// AllKeysLink leads to the keys that such a field accepts.
func AllKeysLink() Node { return Anchor("docs/settings.html", "All keys in the manual") }

// FoldSettings closes the other settings if one of them has opened the fold. It opens again if one is still set.
func (p *Page) FoldSettings() {
	if p.others.set > 0 {
		p.open[OtherSettingsID] = false
	}
	p.others, p.keptRows = otherSettings{}, keptRows{}
}

// finishOverrides empties the field [Overrides] on Enter, or when the user leaves it. Its settings keep their own fields, so
// that the next text does not replace them.
func (p *Page) finishOverrides(ctx app.Context, e app.Event) {
	o := &p.others
	isKey := browser.Text(e.Get("type")) == "keydown" //text:no
	if o.problem != "" || o.text == "" || isKey && browser.Text(e.Get("key")) != "Enter" {
		ctx.PreventUpdate()
		return
	}
	e.PreventDefault() // web/host.js then lets the page change the field
	o.text, o.typed = "", nil
}

// handleOverrides takes the text of the field [Overrides], and empties it when another field is edited.
func (p *Page) handleOverrides(e Event) bool {
	o := &p.others
	if e.Key != Overrides {
		o.text, o.problem, o.typed = "", "", nil
		return false
	}
	changes, problem := store.OverrideChanges(o.typed, e.Value, store.IsSetting)
	o.text, o.problem, o.typed = e.Value, problem, view.WithChanges(o.typed, changes)
	p.Store.Change(Overrides, changes)
	return true
}
