package engine_test

import (
	"encoding/json"
	"fmt"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/view"
)

// BenchmarkTieredYear draws a log with a year of remote segments, moves the cursor, and reports the memory that the worker then keeps.
// The simulation is not timed, because the headline needs it first. The memory is that of the process, so run one case at a time, once.
func BenchmarkTieredYear(b *testing.B) {
	for _, jumps := range []view.Millis{0, 4} {
		b.Run(fmt.Sprintf("%d-jumps", jumps), func(b *testing.B) { drawTieredYear(b, jumps) })
	}
}

func drawTieredYear(b *testing.B, jumps view.Millis) {
	settings := view.Pairs{}.With("retention.ms", "365d").With("remote.storage.enable", "true").With("local.retention.ms", "1d")
	e := new(engine.Engine)
	ask := func(panel string, cursor view.Millis) string {
		return e.Handle(view.Request{Panel: panel, Settings: settings, Cursor: cursor, Stage: view.Stage{Width: 920}}, func(int) bool { return true }).Data
	}
	for edit := 0; b.Loop(); edit++ {
		b.StopTimer()
		settings = settings.With("produce", fmt.Sprintf("%dkB/s", 5000+edit)) // a repeated scenario would be remembered
		require.NotEmpty(b, ask(view.AnswerPanel.Name, view.AutoCursor))
		b.StartTimer()
		var log view.Log
		require.NoError(b, json.Unmarshal([]byte(ask(view.LogPanel.Name, view.AutoCursor)), &log))
		require.Contains(b, ask(view.FramePanel.Name, view.AutoCursor), "svg")
		for i := range jumps {
			require.Contains(b, ask(view.FramePanel.Name, log.Window.To*(i+1)/(jumps+1)), "svg")
		}
	}
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	runtime.KeepAlive(e)
	b.ReportMetric(float64(memory.HeapAlloc)/1e6, "live-MB")
}
