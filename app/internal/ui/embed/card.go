package embed

import (
	"cmp"
	"slices"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// CardRequest returns the request for a card. name is empty for that of the current view.
func CardRequest(p *ui.Page, name, theme string) view.Request {
	state := p.Scenario()
	return view.Request{Item: name, Settings: state.Entered(), Options: state.Options.With(link.Theme, theme)}
}

// Picture draws a card's image.
func Picture(id string, c *view.Card) ui.Node {
	return app.ElemSelfClosing("img").Attr("id", id).Attr("src", c.Picture).Attr("alt", c.Alt)
}

// Card is the live card: the static card's picture, with up to three fields in its last row.
type Card struct {
	shown *view.Card // the last card without problems

	edits, valid view.Pairs   // of the chosen fields: as typed, and those of shown
	authored     view.Request // that the edits belong to
}

// request returns the request for the card with the reader's edits. Another address discards them.
func (c *Card) request(p *ui.Page) view.Request {
	name := cmp.Or(ui.If(p.Embed.Has(link.PartMetadata), link.PartMetadata), ui.If(p.Embed.Has(link.PartLog), link.PartLog))
	r := CardRequest(p, name, p.Embed.Theme)
	r.Options = r.Options.With(view.CardFields, chosenFields(p))
	if name == link.PartLog && p.Cursor != view.AutoCursor {
		r.Options = r.Options.With(link.At, p.Cursor.Text())
	}
	if !store.SameRequest(r, c.authored) {
		c.authored, c.edits = r, nil
	}
	r.Options = r.Options.With(view.CardEdits, link.Encode(c.sentEdits()))
	return r
}

// Render draws the card. Until the first answer it has no height, which tells web/card.js to keep the static picture.
func (c *Card) Render(p *ui.Page) any {
	r := c.request(p)
	result := store.Use(p.Store, view.CardPanel, r)
	if result.Data == nil && (p.Busy() || !app.IsClient) {
		return nil
	}
	problems := p.LinkProblems
	if result.Data != nil {
		if problems = slices.Concat(problems, result.Data.Problems); len(problems) == 0 {
			c.shown = result.Data
		}
	}
	notices := p.Status()
	for _, problem := range problems[:min(len(problems), 3)] {
		notices = append(notices, view.Noticef(view.Error, "%s", c.withLabel(problem)))
	}
	if c.shown == nil {
		return failedCard(notices)
	}
	var fields any
	if chosenFields(p) == "" {
		fields = cardFields(p, p.Embed.Has(link.PartMetadata))
	} else {
		fields = c.renderChosen(p, r, !result.Stale && len(problems) == 0, !result.Stale && len(problems) > 0)
	}
	return ui.El("div.live-card", ui.Attrs{"class", ui.If(result.Stale || len(problems) > 0, "outdated")}, Picture("card-picture", c.shown),
		ui.El("div#card-notices", ui.Attrs{"role", "status"}, ui.Each(notices, ui.Notice), ui.When(len(notices) == 0, ui.El("span.vh", c.shown.Text))),
		fields)
}

// failedCard draws why there is no first answer. Its low height tells web/card.js to show it below the static picture.
func failedCard(notices []view.Notice) ui.Node {
	return ui.El("div.live-card.failed", ui.El("div#card-notices", ui.Attrs{"role", "status"}, ui.Each(notices, ui.Notice)))
}

func cardFields(p *ui.Page, metadata bool) ui.Node {
	keys := cardKeys(p, metadata)
	if showsSeveralTopics(p) && !metadata { // a field of a topic would change only the first one
		if keys = slices.DeleteFunc(keys, link.IsTopicSetting); len(keys) == 0 && view.InstanceOf(p.Options).Limits().Scope == view.ReservedStorage {
			keys = []string{"storage"}
		}
	}
	keys = slices.DeleteFunc(keys, p.IsLocked)
	return ui.El("div.card-fields", ui.Each(keys, func(key string) ui.Node { return cardField(p, key) }), OpenLink(p))
}

// showsSeveralTopics reports whether the card is about a plan with further topics.
func showsSeveralTopics(p *ui.Page) bool {
	hasOwnTopics := p.ViewName() == link.ClusterView && p.Text(link.ClusterSource) != link.FromScenario // the settings apply to all of them
	return view.IsPlan(p.ViewName()) && !p.Embed.Has(link.PartLog) && !hasOwnTopics && p.Text(link.MoreTopics) != ""
}

// LogCard draws the live card of the row of segment files. Like [Card.Render], it has no height until the first answer.
func LogCard(p *ui.Page, parts Parts) any {
	row := parts.Part(p, link.PartLog)
	hasAnswer := store.Shown(p.Store, view.FramePanel).Data != nil
	if !hasAnswer && (p.Busy() || !app.IsClient) {
		return nil
	}
	problems := slices.DeleteFunc(p.Notices(), func(n view.Notice) bool { return n.Level != view.Error && n.Level != view.Progress })
	for i := range problems {
		problems[i].Actions = p.Usable(problems[i].Actions)
	}
	if !hasAnswer && len(problems) > 0 {
		return failedCard(problems)
	}
	return ui.El("div.live-card", row, ui.El("div#card-notices", ui.Each(problems[:min(len(problems), 3)], ui.Notice)), cardFields(p, p.IsTiered()))
}

// shortLabels fit above a field that is 80 pixels wide.
var shortLabels = map[string]string{
	store.PerTopic: "Topic throughput", store.PerPartition: "Partition throughput", "retention.bytes": "Retention size",
	store.TopicSize: "Topic size", store.PartitionSize: "Replica size",
	"local.retention.ms": "Local retention", link.ClusterBrokers: "Brokers", link.ClusterSize: "Log directory size", "storage": "Instance storage",
}

func cardField(p *ui.Page, key string) ui.Node {
	f := view.Field{ID: view.FieldID(key), Text: link.ClusterOption(p.Options, key)}
	if store.IsSetting(key) {
		f = p.Field(key)
	}
	return ui.El("label", ui.El("span", cmp.Or(shortLabels[key], f.Label)),
		ui.Input(f.ID, key, f.Text, ui.LikeAttribute, ui.If(key == link.ClusterSize, "disk"), "placeholder", f.Placeholder, "aria-invalid", ui.Bool(f.Problem != ""), "title", key))
}

// cardKeys returns the three inputs that a view's card depends on most.
func cardKeys(p *ui.Page, metadata bool) []string {
	throughput := p.ThroughputKey(store.PerPartition)
	authored := p.Home
	if !authored.HasThroughput() { // a measured size takes its place
		throughput = homeHas(p, store.TopicSize, homeHas(p, store.PartitionSize, throughput))
	}
	ifSet := func(key, otherwise string) string {
		if p.Text(key) != "" {
			return key
		}
		return otherwise
	}
	switch name := p.ViewName(); {
	case metadata:
		return []string{view.MetadataRetention, "retention.ms", throughput}
	case name != link.SizingView && !authored.HasThroughput() && view.InstanceOf(p.Options).Limits().Scope == view.ReservedStorage:
		return []string{"retention.bytes", "segment.bytes", "partitions"} // the terms of the reservation
	case name == link.TieredView:
		return []string{throughput, "local.retention.ms", "retention.ms"}
	case name == link.SizingView && p.Text(link.SolveFor) == "throughput",
		name == link.SizingView && p.Text(link.SolveFor) == "" && authored.IsSet("disk") && !view.HasVolume(link.State{Settings: authored}.Entered()):
		return []string{"disk", "retention.ms", "brokers"}
	case name == link.SizingView && p.Text(link.SolveFor) == "brokers":
		return []string{throughput, "retention.ms", "disk"}
	case name == link.SizingView && p.Text(link.SolveFor) == "retention":
		return []string{throughput, "brokers", "disk"}
	case name == link.SizingView:
		return []string{throughput, "retention.ms", "brokers"}
	case name == link.ClusterView && p.Text(link.ClusterSource) == link.FromScenario:
		return []string{throughput, "retention.ms", ifSet(link.ClusterBrokers, "brokers")}
	case name == link.ClusterView:
		return []string{link.ClusterBrokers, link.ClusterSize, "retention.ms"}
	case name == link.ServiceView:
		return []string{throughput, "partitions", homeHas(p, "retention.bytes", "retention.ms")}
	case p.IsCompacted():
		return []string{throughput, "record.keys", "segment.bytes"}
	}
	return []string{throughput, "retention.ms", homeHas(p, "retention.bytes", "segment.bytes")}
}

// homeHas returns key if the author of the embed set it. A field must not vanish when a reader clears it.
func homeHas(p *ui.Page, key, otherwise string) string {
	if p.Home.IsSet(key) {
		return key
	}
	return otherwise
}
