package engine_test

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/view"
)

// BenchmarkTieredYear draws a log with a year of remote segments, and reports the memory that the worker keeps for it.
func BenchmarkTieredYear(b *testing.B) {
	settings := view.Pairs{}.With("produce", "5MB/s").With("retention.ms", "365d").With("remote.storage.enable", "true").With("local.retention.ms", "1d")
	var e *engine.Engine
	for b.Loop() {
		e = new(engine.Engine)
		r := e.Handle(view.Request{Panel: view.LogPanel.Name, Settings: settings}, func(int) bool { return true })
		require.Contains(b, string(r.Data), "Remote peak")
	}
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	runtime.KeepAlive(e)
	b.ReportMetric(float64(memory.HeapAlloc)/1e6, "live-MB")
}
