package embed

import (
	"cmp"
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Picture draws a card's image.
func Picture(id string, c *view.Card) ui.Node {
	return app.ElemSelfClosing("img").Attr("id", id).Attr("src", c.Picture).Attr("alt", c.Alt)
}

// Card is the live card: the static card's picture, with up to three fields in its last row.
type Card struct {
	shown  *view.Card // the last card without problems
	hasRow bool       // [Card.RenderLog] has drawn it

	edits, valid view.Pairs   // of the chosen fields: as typed, and those of shown
	authored     view.Request // that the edits belong to
}

// request returns the request for the card with the reader's edits. Another address discards them.
func (c *Card) request(p *ui.Page) view.Request {
	name := cmp.Or(ui.If(p.Embed.Has(link.PartMetadata), link.PartMetadata), ui.If(p.Embed.Has(link.PartLog), link.PartLog))
	state := p.Store.Scenario()
	r := view.Request{Item: name, Settings: state.Entered(), Options: state.Options.With(link.Theme, p.Embed.Theme)}
	r.Options = r.Options.With(view.CardFields, chosenFields(p))
	if name == link.PartLog && p.Store.Partition.Cursor != view.AutoCursor {
		r.Options = r.Options.With(link.At, p.Store.Partition.Cursor.Text())
	}
	if !store.SameRequest(r, c.authored) {
		c.authored, c.edits = r, nil
	}
	switch {
	case !hasDefaultFields(p):
	case c.edits == nil:
		r.Options = r.Options.With(view.CardDefaultFields, "true")
	default: // the first answer has chosen them
		var names []string
		for _, f := range c.shown.Fields {
			names = append(names, f.Name)
		}
		r.Options = r.Options.With(view.CardFields, strings.Join(names, ","))
	}
	if len(c.edits) > 0 {
		r.Options = append(r.Options.With(view.CardEdits, link.Encode(c.sentEdits())), store.PresentDay())
	}
	return r
}

// Render draws the card. Until the first answer it has no height, which tells web/card.js to keep the static picture.
func (c *Card) Render(p *ui.Page) any {
	r := c.request(p)
	result := p.Store.Use(view.CardPanel, r)
	if result.Data == nil && (p.Store.Busy() || !app.IsClient) {
		return nil
	}
	problems := p.Store.LinkProblems
	if result.Data != nil {
		if len(problems)+len(result.Data.Problems) == 0 {
			c.shown = result.Data
		}
		if !result.Stale { // earlier problems are about text that is gone
			problems = slices.Concat(problems, result.Data.Problems)
		}
	}
	notices := p.Store.Status()
	for _, problem := range problems[:min(len(problems), 3)] {
		notices = append(notices, view.Noticef(view.Error, "%s", p.NoteProblem("", c.withLabel(problem))))
	}
	if c.shown == nil {
		return failedCard(notices)
	}
	var fields any
	if chosenFields(p) == "" && !hasDefaultFields(p) {
		fields = cardFields(p, p.Embed.Has(link.PartMetadata))
	} else {
		fields = c.renderChosen(p, r, !result.Stale && len(problems) == 0, !result.Stale && len(problems) > 0)
	}
	return ui.El("div.live-card", ui.Attrs{"class", ui.If(result.Stale || len(problems) > 0, "outdated")}, Picture("card-picture", c.shown),
		ui.El("div#card-notices", ui.Attrs{"role", "status"}, ui.Each(notices, ui.Notice), ui.When(len(notices) == 0 && !result.Stale, ui.El("span.vh", c.shown.Text))),
		fields)
}

// failedCard draws why there is no first answer. Its low height tells web/card.js to show it below the static picture.
func failedCard(notices []view.Notice) ui.Node {
	return ui.El("div.live-card.failed", ui.El("div#card-notices", ui.Attrs{"role", "status"}, ui.Each(notices, ui.Notice)))
}

// cardFields draws the usual fields of a partition's card. They edit the scenario itself, as the form of the page does.
func cardFields(p *ui.Page, metadata bool) ui.Node {
	keys := slices.DeleteFunc(cardKeys(p, metadata), p.Store.IsLocked)
	return ui.El("div.card-fields", ui.Each(keys, func(key string) ui.Node { return cardField(p, key) }), OpenLink(p))
}

// RenderLog draws the live card of the row of segment files. Like [Card.Render], it has no height until the first answer. If the
// static card has the disk of an instance in place of the row, it draws that card.
func (c *Card) RenderLog(p *ui.Page, parts Parts) any {
	row := parts.Part(p, link.PartLog)
	frame, log := p.Store.Shown(view.FramePanel).Data, p.Store.Shown(view.LogPanel).Data
	hasAnswer := frame != nil && log != nil
	if !hasAnswer && (p.Store.Busy() || !app.IsClient) {
		return nil
	}
	if hasAnswer && log.Instance != nil && frame.Parts[view.PartToday] == "" {
		if picture := c.Render(p); picture != nil || !c.hasRow { // the fields must stay while a reader types
			return picture
		}
	}
	c.hasRow = true
	problems := slices.DeleteFunc(p.Store.Notices(), func(n view.Notice) bool { return n.Level != view.Error && n.Level != view.Progress })
	for i := range problems {
		problems[i].Actions = p.Usable(problems[i].Actions)
	}
	if !hasAnswer && len(problems) > 0 {
		return failedCard(problems)
	}
	return ui.El("div.live-card", row, ui.El("div#card-notices", ui.Each(problems[:min(len(problems), 3)], ui.Notice)), cardFields(p, p.Store.Partition.IsTiered()))
}

// shortLabels fit above a field that is 80 pixels wide.
var shortLabels = map[string]string{
	store.PerTopic: "Topic throughput", store.PerPartition: "Partition throughput", "retention.bytes": "Retention size",
	store.TopicSize: "Topic size", store.PartitionSize: "Replica size",
	"local.retention.ms": "Local retention", "storage": "Instance storage",
}

func cardField(p *ui.Page, key string) ui.Node {
	f := p.Store.Partition.Field(key)
	return ui.El("label", ui.El("span", cmp.Or(shortLabels[key], f.Label)),
		ui.Input(f.ID, key, f.Text, "placeholder", f.Placeholder, "aria-invalid", ui.Bool(f.Problem != ""), "title", key))
}

// cardKeys returns the three inputs that a partition's card depends on most.
func cardKeys(p *ui.Page, metadata bool) []string {
	throughput := p.Store.Partition.ThroughputKey(store.PerPartition)
	authored := p.Store.Partition.Home
	if !authored.HasThroughput() { // a measured size takes its place
		throughput = homeHas(p, store.TopicSize, homeHas(p, store.PartitionSize, throughput))
	}
	switch {
	case metadata:
		return []string{view.MetadataRetention, "retention.ms", throughput}
	case !authored.HasThroughput() && view.InstanceOf(p.Store.Partition.Options).Limits().Scope == view.ReservedStorage:
		return []string{"retention.bytes", "segment.bytes", "partitions"} // the terms of the reservation
	case p.Store.ViewName() == link.TieredView:
		return []string{throughput, "local.retention.ms", "retention.ms"}
	case p.Store.Partition.IsCompacted():
		return []string{throughput, "record.keys", "segment.bytes"}
	}
	return []string{throughput, "retention.ms", homeHas(p, "retention.bytes", "segment.bytes")}
}

// homeHas returns key if the author of the embed set it. A field must not vanish when a reader clears it.
func homeHas(p *ui.Page, key, otherwise string) string {
	if p.Store.Partition.Home.IsSetByName(key) {
		return key
	}
	return otherwise
}
