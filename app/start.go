package app

import (
	"runtime"
	"runtime/debug"
	"time"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// starting is true in a browser until the page is drawn for the first time. Each function is compiled when it is first called,
// so all takes three times as long as later. The reader has the rendered page meanwhile, and what is drawn is not in it yet.
var starting bool

// below is what the first drawing leaves out because it lies below the window. Each part follows in a task of its own.
type below struct {
	drawings bool // the chart and all that goes with it, but for its heading
	charted  bool // the chart is worked out, and waits for the rest
	groups   int  // so many groups of settings, from the last one
}

// belowNow looks at the page as it was rendered, which has so many groups of settings.
func belowNow(groups int) below {
	return below{drawings: reached(".overview") == 0, groups: groups - reached("#settings > fieldset")}
}

// Go's collector would run at once, for the slack of [Main], where nothing is garbage yet. It waits for 32 MB, eight times its
// least heap, until the start is a while ago.
const (
	startGCPercent = 800
	usualGCPercent = 100
	collectAfter   = time.Second
)

// beginStart and endStart are around the first drawing.
func beginStart() {
	if starting = app.IsClient; starting {
		giveWay()
		debug.SetGCPercent(startGCPercent)
	}
}

func endStart() {
	if !starting {
		return
	}
	starting = false
	time.AfterFunc(collectAfter, func() {
		breathe()
		runtime.GC()
		debug.SetGCPercent(usualGCPercent)
	})
}

// giveWay lets the browser hear the reader, if the start has held it for a slice. Not by a timer, as [breathe] does: that would
// wait 4 ms each time, and a second in a tab behind others.
func giveWay() {
	if !starting || time.Since(turn) <= slice {
		return
	}
	over := make(chan bool, 1)
	app.Window().Get("partsize").Call("nextTask").Then(func(app.Value) { over <- true })
	<-over
	turn = time.Now()
}
