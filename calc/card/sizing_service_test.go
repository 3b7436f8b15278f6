package card_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
)

func TestASizingDrawsTheReservationOfTheNeededSizeLimit(t *testing.T) {
	t.Parallel()
	const topic = "service=ibm-event-streams&topic.produce=5MB/s&retention.ms=7d&partitions=12"
	text := inspect(t, mustDraw(t, card.Sizing, topic).SVG(chart.Light))
	assert.Contains(t, text, "Used at the peak")
	assert.Contains(t, text, "3.15")
	assert.NotContains(t, text, "20.1", "that is the reservation in GB with the default limit")
}

func TestCaptionHasTheRetentionThatAnInstanceApplies(t *testing.T) {
	t.Parallel()
	const topics = "service=apsaramq&disk=20TB&topic.produce=1MB/s&retention.ms=1d&more.topics=clicks,,,1MB/s,,retention.ms%3D5d"
	for _, view := range []card.View{card.Service, card.Log} {
		c := mustDraw(t, view, topics)
		assert.Contains(t, c.Inputs, "retention.ms=5d for all topics", view)
		assert.NotRegexp(t, "Set per topic|retention.ms=1d", c.Inputs+c.Assumptions, view)
	}
	assert.Contains(t, mustDraw(t, card.Service, topics+"&plan=local-storage").Assumptions, "Set per topic: retention.ms")
}
