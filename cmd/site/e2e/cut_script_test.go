package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestANewTopicBesideACutKeepsTheScriptAndTheOldRetention(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.run(recordExports)
	p.typeAll("today.disk.used=55% today.retention.ms=7d today.replication.factor=3 throughput.factor=3x throughput.for=4d throughput.in=300d " +
		"retention.ms=2d retention.restore=auto")
	p.addTopic(0, "#.topic.produce=1MB/s #.partitions=6")
	p.waitFor(field("topics.0.retention.ms") + `[placeholder="7d"]`)

	p.click("#export")
	p.click("#export-kafka-configs")
	p.wait(`$("#export-text")?.value.includes("step_now")`)
	assert.Regexp(t, `(?s)step_now.*--config retention.ms=604800000\n.*`+
		`step_cut.*not_before \d{4}-.* 604800000 172800000 .*step_restore.*not_before \d{4}-.* 172800000 604800000 `, p.export("#export-copy"))
}
