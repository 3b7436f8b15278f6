package fit_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/testsize"
)

func TestTheLargestLongIsNoSizeLimit(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, line := range []string{
		"simulate topic.produce= disk=1TB", "cluster topic.produce= disk=1TB", "cluster topic.produce= retention.ms=-1 disk=1TB",
		"cluster retention.ms=-1 disk=1GB",
	} {
		unlimited, largest := ask(t, line+" retention.bytes=-1"), ask(t, line+" retention.bytes=9223372036854775807")
		assert.Equal(t, unlimited.Brief().Status, largest.Brief().Status, line)
		assert.Equal(t, unlimited.Brief().Headline, largest.Brief().Headline, line)
		assert.NotContains(t, screenOf(t, largest), "not forever", line)
	}
}

func TestBoundsFollowTheOverheadAndTheSteps(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const (
		open      = " topic.produce= "
		held      = open + "disk=1TB steps=1d~hold-high-watermark"
		compacted = " cleanup.policy=compact,delete segment.bytes=1MiB retention.bytes=10MB "
	)
	for _, c := range []struct{ line, says, never string }{
		{line: "cluster" + open + "overhead=50%", says: "needs 519 GB"},
		{line: "simulate" + open + "overhead=50%", says: "484 GiB for each 1 MB/s"},
		{line: "compare topic.produce=1MB/s segment.bytes=1GiB disk.price=1 --with overhead=100%", says: "costs 656 per month, not 328"},
		{line: "simulate" + held, never: "Writes above"},
		{line: "cluster" + held, says: "any throughput fills the disks"},
		{line: "cluster" + held + ";~60d~follow-high-watermark disk=", never: "1 MB/s"},
		{line: "cluster" + open + "disk=1TB steps=1d~retention.ms=-1", says: "any throughput fills the disks"},
		{line: "cluster" + open + "disk=1TB retention.ms=-1 steps=1d~retention.ms=1d", never: "ever deleted"},
		{line: "cluster" + open + "disk=1TB retention.ms=-1", says: "and the fixes"},
		{line: "simulate produce.growth=10% retention.bytes=1TB disk=800MB", says: "full after 477 days"},
		{line: "simulate" + compacted + "topic.keys=100000", says: "not 2 days"},
		{line: "cluster" + compacted + "topic.keys=100000", says: "not 2 days"},
		{line: "cluster" + compacted + "topic.keys=100", never: "not 2 days"},
		{line: "cluster retention.ms=30d retention.bytes=400MB produce.stop=8d horizon=10d", never: "not 30 days"},
		{line: "cluster" + open + "segment.bytes= retention.ms=7d brokers=4 replication.factor=3 partitions=12 disk=1.2TB survive=broker", says: "After a lost broker, writes above 1.95 MB/s"},
		{line: "simulate steps=3d~retention.bytes=2MB", says: "reaches 6.19 MB per partition"},
	} {
		t.Run(c.line, func(t *testing.T) {
			screen := screenOf(t, ask(t, c.line))
			assert.Contains(t, screen, c.says)
			if c.never != "" {
				assert.NotContains(t, screen, c.never)
			}
		})
	}
}
