package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestThePictureOfANewClusterHasTheDateOfItsHeadline(t *testing.T) {
	t.Parallel()
	const cluster = "v=1&view=service&service=amazon-msk&spread=auto&brokers=3&disk.max=8000GiB&produce.growth=5%25&topic.produce=10MB/s&retention.ms=7d" +
		"&partitions=24&replication.factor=3&disk="
	v := visit(t, cluster+"1000GiB")
	assert.Contains(t, v.text("sentence"), "full after 1 day 8 hours")
	assert.Contains(t, v.text("picture"), "1 d 8 h full")
	assert.NotContains(t, v.text("picture"), "216")

	v = visit(t, cluster+"7000GiB") // the steps keep up
	assert.NotContains(t, v.text("picture"), "1 d 8 h")
	assert.Contains(t, v.text("picture"), "216 days full")
}

func TestTheChartOfAFirstRetentionHasTimes(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=60 today:disk.growth=10GB/day today:retention.ms=-1 retention.ms=30")
	assert.Regexp(t, `Today.* \d+ (d|mo) `, v.text("picture"))
}
