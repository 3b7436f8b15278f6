package e2e

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTodaysThroughputLeavesTheUsedSpaceInTheAnswer(t *testing.T) {
	journey(t)
	p := startChange(t)
	p.typeAll("today.disk.used=70% today.replication.factor=3 today.retention.ms=2d today.disk.growth=0 today.topic.produce=15MB/s")
	p.waitText("#sentence", "explains only 46 %")

	p.typeAll("disk=2TB retention.ms=1d")
	p.waitText("#sentence .title", "108 % if the unexplained data stays, or 70 %")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("two readings")
	}

	p.typeAll("disk= retention.ms=")
	p.addTopic(0, "#.topic.name=fraud #.topic.produce=12MB/s #.retention.ms=3d")
	p.waitText(field("disk.used"), "109 %")
	p.waitText("#sentence .title", "full after 2 days")
}

func TestTheAgeOfTheOldestRecordSettlesAFastGrowth(t *testing.T) {
	journey(t)
	const step = `.gap [data-key$="oldest.record"]`
	p := startChange(t)
	p.typeAll("today.brokers=3 today.disk=500GB today.disk.used=90% today.disk.growth=25GB/day today.retention.ms=30d")
	p.waitText("#findings", "disks of 1.5 TB are enough")
	assert.Zero(t, p.count(field("today.oldest.record")))

	p.click(step)
	p.waitFocus(field("today.oldest.record"))
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("age of the oldest record")
	}
	p.typeAll("today.oldest.record=18d disk=2TB")
	p.waitText("#sentence .title", "38 %")
	p.waitGone(step)
}
