package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTodaysThroughputSettlesASale(t *testing.T) {
	detail(t)
	const condition = "if today's throughput is at most"
	p := startChange(t)
	p.typeAll("today.disk.used=55 today.retention.ms=7 today.replication.factor=3 throughput.factor=3x throughput.for=1d")
	p.waitText("#sentence", condition)

	p.click(`#gaps [data-act=go][data-key$="topic.produce"]`)
	p.waitFocus(field("today.topic.produce"))
	p.typeAll("today.topic.produce=10MB/s")
	p.click("#steady")
	p.waitText("#sentence", "The load fits at")
	assert.NotContains(t, p.text("#sentence"), condition)
	assert.Contains(t, p.text("#sentence"), "on average")
}
