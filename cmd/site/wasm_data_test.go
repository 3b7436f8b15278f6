package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOneSegmentWritesTheSameMemory(t *testing.T) {
	const before, after = wasmHeader + "\x00\x02\x01a", "\x00\x02\x01z" // custom sections
	// "ab" at address 2, and "c" at 64, which needs a second byte for its sign.
	const split = "\x0b\x0f\x02" + "\x00\x41\x02\x0b\x02ab" + "\x00\x41\xc0\x00\x0b\x01c"
	want := before + "\x0b\x47\x01\x00\x41\x00\x0b\x41" + "\x00\x00ab" + string(make([]byte, 60)) + "c" + after

	for _, program := range []string{before + split + after, want} {
		joined, err := withOneSegment([]byte(program))
		require.NoError(t, err)
		assert.Equal(t, want, string(joined))
	}
}

func TestOneSegmentRefusesOtherPrograms(t *testing.T) {
	for name, program := range map[string]string{
		"no preamble":       "wasm",
		"a section is cut":  wasmHeader + "\x0b\x0f\x02",
		"a segment is cut":  wasmHeader + "\x0b\x07\x01\x00\x41\x02\x0b\x02a",
		"a passive segment": wasmHeader + "\x0b\x05\x01\x01\x02ab",
	} {
		_, err := withOneSegment([]byte(program))
		assert.Error(t, err, name)
	}
}
