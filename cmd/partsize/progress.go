package main

import (
	"fmt"
	"os"
	"time"

	"github.com/partsize/partsize/calc/core"
)

// progress is a status line for long work. It is shown only if standard error is a terminal.
type progress struct {
	out   *os.File // nil if it is not a terminal
	what  string
	began time.Time
	last  time.Time
	shown bool
}

// The line appears after progressAfter, and is updated at most once per progressEvery.
const (
	progressAfter = 400 * time.Millisecond
	progressEvery = 100 * time.Millisecond
)

func (t *terminal) progress(what string) *progress {
	p := &progress{what: what, began: time.Now()}
	if info, err := t.err.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 && os.Getenv("TERM") != "dumb" {
		p.out = t.err
	}
	return p
}

// due reports whether the line should be updated now.
func (p *progress) due() bool {
	return p.out != nil && time.Since(p.last) >= progressEvery && time.Since(p.began) >= progressAfter
}

// show updates the line.
func (p *progress) show(far string) {
	if p.due() {
		p.last, p.shown = time.Now(), true
		fmt.Fprintf(p.out, "\r\x1b[Kpartsize: %s, %s", core.Printable(p.what), core.Printable(far))
	}
}

// end clears the line.
func (p *progress) end() {
	if p.shown {
		fmt.Fprint(p.out, "\r\x1b[K")
	}
}

// showProgress shows how far the answer to a question is.
func (t *terminal) showProgress(done, total int64) {
	if t.working == nil {
		t.working = t.progress("simulating")
	}
	if t.working.due() { // a large question calls this a million times
		t.working.show(fmt.Sprintf("%.0f %%", 100*float64(done)/float64(max(total, 1))))
	}
}

func (t *terminal) endProgress() {
	if t.working != nil {
		t.working.end()
		t.working = nil
	}
}
