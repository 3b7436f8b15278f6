package ui

import (
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

const actCopyCommand = "copy-command"

// copyStatus is the outcome of the last attempt to copy commands.
type copyStatus struct {
	text     string
	ok       bool
	revision int // of the input
}

// Commands draws shell commands with a button that copies them. name tells the button from others. It returns nil
// without commands.
func (p *Page) Commands(name string, commands ...string) any {
	if len(commands) == 0 {
		return nil
	}
	text, status := strings.Join(commands, "\n"), ""
	if p.copied.text == text && p.copied.revision == p.Store.Revision {
		if status = "Copied."; !p.copied.ok {
			status = "The browser blocked copying. Select the text instead."
		}
	}
	return El("div.cmd", CommandLines(commands),
		Button("", view.Action{Label: "Copy", Act: actCopyCommand, Value: text}, "aria-label", view.EscapeBidi("Copy: "+name)), //text:yes
		El("p.cap", Attrs{"role", "status"}, status))
}

// UndoCommands draws the commands that undo an exported change.
func (p *Page) UndoCommands(undo []view.Undo) any {
	return Each(undo, func(u view.Undo) Node { return El("div", El("p.small", u.Title), p.Commands(u.Title, u.Commands...)) })
}

// CommandLines draws the text of [Page.Commands].
func CommandLines(commands []string) Node { return Memo(commands, drawCommands) }

// breaks marks where a command may wrap: before a flag or a redirection, which stays on one line with its value.
var breaks = strings.NewReplacer(" --", "\x00--", " < ", "\x00< ", " > ", "\x00> ") //text:no

func drawCommands(commands []string) Node {
	return El("pre", Each(commands, func(command string) Node {
		var parts []any
		for i, part := range strings.Split(breaks.Replace(command), "\x00") {
			parts = append(parts, If(i > 0, " "), El("span", part))
		}
		return El("code", parts)
	}))
}

func (p *Page) handleCommand(e Event) bool {
	if e.Act == actCopyCommand {
		browser.Copy(e.Value, func(ok bool) { p.Dispatch(func() { p.copied = copyStatus{e.Value, ok, p.Store.Revision} }) })
	}
	return e.Act == actCopyCommand
}
