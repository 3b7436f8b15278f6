package ui

import (
	"github.com/partsize/partsize/app/internal/browser"
)

// Fold returns a section that is closed until the user needs it. hint says what it contains, and may be empty.
// content is called only while it is shown, so its panels are not computed before that.
func (p *Page) Fold(id, title, hint string, content func() any) Node {
	var body any
	if p.Shows(id) {
		body = El("div.fold-body", content())
	}
	return El("details.fold", Attrs{"id", id, "open", If(p.open[id], "true")},
		El("summary", Attrs{"id", id + "-open"}, El("h2", title), " ", Text("span.cap", hint)), body)
}

// OpenWhen opens a fold each time that a condition starts to hold. The user may close it again.
func (p *Page) OpenWhen(id string, condition bool) {
	if condition && !p.openedFor[id] {
		p.open[id] = true
	}
	p.openedFor[id] = condition
}

// Unfold opens a fold, scrolls to it and focuses it.
func (p *Page) Unfold(id string) {
	p.open[id] = true
	p.AfterRender(func() { browser.ScrollTo(id + "-open") })
}
