package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyUnreadBucketsGo(t *testing.T) {
	const at, functions = 1000, 300
	linked, want := []byte("before"), []byte("before")
	for function := range functions {
		buckets := bucketsOf(function)
		linked = append(linked, buckets...)
		clear(buckets[bucketSize:])
		want = append(want, buckets...)
	}
	linked, want = append(linked, "after"...), append(want, "after"...)

	memory, size := make([]byte, len(linked)), 0
	for _, piece := range withoutBuckets(segment{at, linked}) {
		size += copy(memory[piece.at-at:], piece.bytes)
	}
	assert.Equal(t, want, memory)
	assert.Less(t, size, len(linked)/funcBuckets)

	other := segment{at, linked[:leastBuckets*bucketSize]}
	assert.Equal(t, []segment{other}, withoutBuckets(other), "what is not the table stays")
}
