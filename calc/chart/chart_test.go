package chart

import (
	"encoding/xml"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/sizing"
)

//lint:file-ignore SA1019 the released sizing.Solve must keep working

func TestTextIsEscaped(t *testing.T) {
	t.Parallel()
	c := Bar(Gauge{Label: `<b>'&"`, Parts: []calc.Bytes{1, 2}, Limit: 2, Scale: 4})
	for _, markup := range []string{c.HTML(), c.SVG(600)} {
		assert.NoError(t, xml.Unmarshal([]byte(markup), new(struct{})))
		assert.NotContains(t, markup, "<b>")
	}
}

func TestSizing(t *testing.T) {
	t.Parallel()
	r, err := sizing.Solve(sizing.Request{Input: fleet.Input{Settings: []calc.Pair{
		{Key: "topic.produce", Value: "10MB/s"}, {Key: "partitions", Value: "6"}, {Key: "brokers", Value: "3"},
		{Key: "retention.ms", Value: "3d"}, {Key: "horizon", Value: "10d"}, {Key: "survive", Value: "broker"},
	}}}, nil)
	require.NoError(t, err)
	svg := Sizing(r).SVG(800)
	assert.NoError(t, xml.Unmarshal([]byte(svg), new(struct{})))
	for _, want := range []string{"a-more", ">8\u00a0d<", ">1\u00a0TB<"} {
		assert.Contains(t, svg, want)
	}
	assert.Zero(t, Sizing(&sizing.Result{}).Height)
}
