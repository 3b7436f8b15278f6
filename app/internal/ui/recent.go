package ui

import (
	"fmt"
	"time"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

const (
	actDeleteKept  = "kept-delete"
	actRestoreKept = "kept-restore"
	recentTitleID  = "recent-title"
)

// RecentList draws the plans that the browser keeps, and then the links that the user has copied. It may return nil.
func (p *Page) RecentList() any {
	deleted, links := p.Store.Plan.Deleted(), p.RecentLinks()
	if len(p.Store.Plan.Kept)+len(links) == 0 && deleted.ID == "" {
		return nil
	}
	titles := p.Store.Plan.KeptTitles()
	entry := func(k store.KeptPlan) Node {
		remove := view.Action{Label: "Delete", Act: actDeleteKept, Key: k.ID}
		return El("li.kept", Anchor("#"+store.KeptAddress(k.ID), titles[k.ID]), " ", El("span.cap", KeptFacts(k)), " ",
			Button(".bare", remove, "aria-label", fmt.Sprintf("Delete %s", titles[k.ID])))
	}
	return El("section.block#recent", El("h2#"+recentTitleID, Attrs{"tabindex", "-1"}, "Your recent scenarios"),
		When(deleted.ID != "", El("p.small", Attrs{"role", "status"}, fmt.Sprintf("Deleted: %s.", deleted.Title), " ",
			Button(".bare#"+actRestoreKept, view.Action{Label: "Restore it", Act: actRestoreKept}))),
		El("ul.lines", Each(p.Store.Plan.Kept, entry), Each(links, func(c view.Choice) Node { return El("li", Anchor("#"+c.Value, c.Label)) })))
}

func (p *Page) handleKept(e Event) bool {
	switch e.Act {
	case actDeleteKept:
		if e.DOM.Get("detail").Int() < 2 { // the second click of a double click would hit another entry
			p.Store.Plan.DeleteKept(e.Key)
			p.Focus(actRestoreKept)
		}
	case actRestoreKept:
		p.Store.Plan.RestoreKept()
		p.Focus(recentTitleID)
	default:
		return false
	}
	return true
}

// KeptFacts returns the size and the age of a kept plan.
func KeptFacts(k store.KeptPlan) string {
	changed := k.Time.Local()
	when := changed.Format(time.DateOnly)
	switch when {
	case time.Now().Format(time.DateOnly):
		when = fmt.Sprintf("today %s", changed.Format("15:04")) //text:yes
	case time.Now().AddDate(0, 0, -1).Format(time.DateOnly):
		when = "yesterday" //text:yes
	}
	return view.Count(k.Topics, "%s topic", "%s topics") + ", " + when
}
