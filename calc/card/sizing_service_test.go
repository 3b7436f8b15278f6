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
