package wire

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type point struct {
	on bool
	x  float64
}

type sample struct {
	n           int64
	texts       [2]string
	points      []point
	none, empty []string
	more        []*sample
}

var full = sample{
	n: -1 << 63, texts: [2]string{"", "\xff<é>"}, points: []point{{true, 0.1}, {false, -3}}, empty: []string{},
	more: []*sample{nil, {n: 7, none: []string{"a"}}},
}

func TestComesBackTheSame(t *testing.T) {
	bytes := Encode(&full)
	got, ok := Decode[sample](bytes)
	require.True(t, ok)
	clear(bytes) // it shares nothing with them
	assert.Equal(t, &full, got)
}

func TestCutOrLongerIsRefused(t *testing.T) {
	bytes := Encode(&full)
	for n := range bytes {
		_, ok := Decode[sample](bytes[:n])
		assert.False(t, ok, "%d bytes", n)
	}
	_, ok := Decode[sample](append(bytes, 0))
	assert.False(t, ok)
}

func TestOnlyPlainData(t *testing.T) {
	assert.Panics(t, func() { Encode(&struct{ m map[int]int }{}) })
	assert.Panics(t, func() { Encode(&struct{ e error }{}) })
}
