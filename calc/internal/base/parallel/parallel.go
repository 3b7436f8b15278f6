// Package parallel spreads independent calculations over the processor's cores.
package parallel

import (
	"runtime"
	"sync"
	"sync/atomic"
)

// Each does the items from 0 to n−1, and reports whether all are done. Every goroutine calls newWorker once, so a worker can
// keep scratch space. The result is the same on any number of cores if each item writes only its own part of it.
//
// proceed may be nil. It is called once per finished item, always on the caller's goroutine, and cancels the rest by
// returning false. With one core, as in WebAssembly, Each is a plain loop.
func Each(n int, proceed func() bool, newWorker func() func(i int)) bool {
	var next, done atomic.Int64
	run := func(after func()) {
		work := newWorker()
		for i := next.Add(1); i <= int64(n); i = next.Add(1) {
			work(int(i - 1))
			done.Add(1)
			after()
		}
	}
	var others sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), n) - 1 {
		others.Go(func() { run(func() {}) })
	}
	wanted, reported := true, int64(0)
	report := func() {
		for ; wanted && proceed != nil && reported < done.Load(); reported++ {
			if wanted = proceed(); !wanted {
				next.Store(int64(n))
			}
		}
	}
	run(report)
	others.Wait()
	report()
	return wanted
}

// For is [Each] for work that needs no scratch space.
func For(n int, proceed func() bool, work func(i int)) bool {
	return Each(n, proceed, func() func(int) { return work })
}
