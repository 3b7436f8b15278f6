package view

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLongTextsSurviveEncoding(t *testing.T) {
	const drawing = "<svg class=\"ü\">\n</svg>"
	plan := func() *PlanAnswer {
		return &PlanAnswer{Source: "a\x00b", Cases: []Case{{}, {Drawing: "c\x00d"}, {Drawing: drawing}, {ID: "last"}}}
	}
	encoded, err := EncodeData(plan())
	require.NoError(t, err)
	assert.Contains(t, encoded, drawing, "it is not escaped")

	var decoded PlanAnswer
	require.NoError(t, DecodeData(encoded, &decoded))
	assert.Equal(t, plan(), &decoded)
}
