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
	return While(n, func(int) bool { return proceed == nil || proceed() }, func(func() bool) func(int) { return newWorker() })
}

// While is [Each] for long items. A worker calls alive now and then, and abandons its item if that returns false. proceed
// receives 1 for a finished item, and 0 for such a call.
func While(n int, proceed func(finished int) bool, newWorker func(alive func() bool) func(i int)) bool {
	var next, done atomic.Int64
	var canceled atomic.Bool
	run := func(alive func() bool, after func()) {
		work := newWorker(alive)
		for i := next.Add(1); i <= int64(n) && !canceled.Load(); i = next.Add(1) {
			work(int(i - 1))
			done.Add(1)
			after()
		}
	}
	var others sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), n) - 1 {
		others.Go(func() { run(func() bool { return !canceled.Load() }, func() {}) })
	}
	ask := func(finished int) bool {
		if !canceled.Load() && !proceed(finished) {
			canceled.Store(true)
		}
		return !canceled.Load()
	}
	reported := int64(0)
	report := func() {
		for reported < done.Load() && ask(1) {
			reported++
		}
	}
	run(func() bool { return ask(0) }, report)
	others.Wait()
	report()
	return !canceled.Load()
}

// For is [Each] for work that needs no scratch space.
func For(n int, proceed func() bool, work func(i int)) bool {
	return Each(n, proceed, func() func(int) { return work })
}
