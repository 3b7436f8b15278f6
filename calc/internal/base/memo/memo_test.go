package memo

import (
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTableKeepsTheMostRecentlyUsedWithinItsLimit(t *testing.T) {
	table := New(4, func(_, value string) int { return len(value) })
	calculated := func(keys ...string) (missing []string) {
		for _, key := range keys {
			assert.Equal(t, strings.ToUpper(key), table.Get(key, func() string {
				missing = append(missing, key)
				return strings.ToUpper(key)
			}))
		}
		return missing
	}
	assert.Equal(t, []string{"a", "b", "cc"}, calculated("a", "b", "cc", "a"))
	assert.Equal(t, []string{"d"}, calculated("d", "a", "cc"))
	assert.Equal(t, []string{"large", "large"}, calculated("large", "large", "d", "a", "cc"), "too large a value displaces nothing")
	assert.Equal(t, []string{"b"}, calculated("b"))
	ClearAll()
	assert.Equal(t, []string{"b"}, calculated("b", "b"))
}

func TestFindReturnsTheMostRecentMatchAndKeepsIt(t *testing.T) {
	table := New(3, func(_, _ int) int { return 1 })
	add := func(n int) { table.Get(n, func() int { return n }) }
	find := func(divisor int) int {
		n, isFound := table.Find(func(n int) bool { return n%divisor == 0 })
		assert.Equal(t, n != 0, isFound)
		return n
	}
	add(6)
	add(4)
	add(5)
	assert.Equal(t, []int{4, 6, 0}, []int{find(2), find(3), find(7)})
	add(7)
	assert.Equal(t, []int{6, 4, 0}, []int{find(3), find(4), find(5)})
}

// In make test-race, this fails if any method lacks the lock.
func TestTableIsSafeForConcurrentUse(t *testing.T) {
	table := New(8, func(int, int) int { return 1 })
	var all sync.WaitGroup
	for worker := range 4 {
		all.Go(func() {
			for i := range 1000 {
				key := (i + worker) % 12
				assert.Equal(t, 2*key, table.Get(key, func() int { return 2 * key }))
				table.Find(func(value int) bool { return value == key })
				if i%100 == 0 {
					ClearAll()
				}
			}
		})
	}
	all.Wait()
	assert.LessOrEqual(t, len(table.entries), 8)
}

func TestAPassThatOverflowsKeepsItsFirstValues(t *testing.T) {
	table := New(4, func(rune, rune) int { return 1 })
	calculated := func(keys string) (missing string) {
		var pass Pass
		for _, key := range keys {
			assert.Equal(t, key, table.GetIn(&pass, key, func() (rune, bool) {
				missing += string(key)
				return key, true
			}))
		}
		return missing
	}
	assert.Equal(t, "abcdef", calculated("abcdef"))
	assert.Equal(t, "ef", calculated("abcdef"))
	assert.Equal(t, "xdef", calculated("xbcdef"), "a new first value displaces only the last one")
	assert.Equal(t, "ef", calculated("xbcdef"))
	assert.Equal(t, "pqrs", calculated("pqrspqrs"), "another pass gets the whole table")
}
