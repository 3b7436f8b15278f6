// Package testsize selects how many cases a test tries, like calc/internal/base/testsize, which app cannot import.
package testsize

import "os"

// Full reports whether PARTSIZE_TESTS asks for the full counts.
func Full() bool {
	size := os.Getenv("PARTSIZE_TESTS")
	return size == "full" || size == "exhaustive"
}

// Pick returns the value for the selected size.
func Pick[T any](small, full T) T {
	if Full() {
		return full
	}
	return small
}

// Draws returns how many cases a slow sweep tries. make test-full tries all, and .ci/run the first quarter.
func Draws(small, all int) int {
	if os.Getenv("PARTSIZE_TESTS") == "exhaustive" {
		return all
	}
	return Pick(small, max(small, all/4))
}

// Slow skips a test that takes seconds, unless the full counts are selected.
func Slow(t interface{ Skip(...any) }) {
	if !Full() {
		t.Skip("needs PARTSIZE_TESTS=full")
	}
}
