package shell

import (
	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
)

// Render draws the page. Call Rendered once it is on screen.
//
// Most values are invalid on the way, such as 15 G. While the user types or clicks, a page with a new problem is therefore not shown.
// The last one stays, with a grey answer, so nothing moves.
func (sh *Shell) Render() ui.Node { return sh.render(browser.HoldsProblems()) }

func (sh *Shell) render(holdsProblems bool) ui.Node {
	sh.Page.HoldsProblems = holdsProblems && sh.onScreen != nil
	sh.Page.NoteProblems(sh.Page.Store.Partition.Problems())
	page := sh.draw()
	if isHeld := !sh.Page.AcceptRender(); isHeld != sh.isHeld {
		sh.isHeld = isHeld
		browser.Outdate(isHeld)
	}
	if !sh.isHeld {
		sh.onScreen = page
	}
	return sh.onScreen
}

// showHeld shows the problem that has waited.
func (sh *Shell) showHeld() {
	if sh.isHeld {
		sh.Page.Dispatch(func() {})
	}
}
