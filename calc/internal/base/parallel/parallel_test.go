package parallel_test

import (
	"runtime"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/parallel"
)

func TestEveryItemIsDoneAndReportedOnce(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, cores := range []int{1, 2, 8} {
		runtime.GOMAXPROCS(cores)
		for _, n := range []int{0, 1, 1000} {
			calls, reports := make([]int, n), 0
			assert.True(t, parallel.For(n, func() bool { reports++; return true }, func(i int) { calls[i]++ }))
			assert.Equal(t, slices.Repeat([]int{1}, n), calls)
			assert.Equal(t, n, reports)
		}
	}
}

// The page depends on this: it yields to the browser, and learns of a newer request, between two items.
func TestOneCoreStopsAtOnce(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	var order []int
	assert.False(t, parallel.For(100, func() bool { return len(order) < 3 }, func(i int) { order = append(order, i) }))
	assert.Equal(t, []int{0, 1, 2}, order)
}

func TestCancelingEndsAllWorkers(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	var workers atomic.Int64
	finished := parallel.Each(1<<31-1, func() bool { return false }, func() func(int) {
		workers.Add(1)
		return func(int) { runtime.Gosched() }
	})
	assert.False(t, finished)
	assert.LessOrEqual(t, workers.Load(), int64(4))
}
