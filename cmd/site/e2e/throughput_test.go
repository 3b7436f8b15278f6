package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMeasuredSizeStandsForTheThroughput(t *testing.T) {
	exhaustive(t)
	p := visit(t, "#v=1&retention.ms=1d&disk=50GB")
	p.waitFor("#sentence[data-verdict=unknown]")
	assert.NotContains(t, p.text("#sentence"), "full after")

	p.typeOver(field("partition.size"), "39GB")
	p.waitText("#f-produce-read", "427")
	p.assertStillTyping("39GB")
	p.waitText(sentence, "newest record is only")

	p.typeOver(field("produce"), "450kB/s")
	p.waitText("#f-partition-size-mark", "Agrees")
	p.click(`.scope [data-value="topic.produce"]`)
	p.waitLink("topic.size=39GB", "!partition.size")

	// An emptied size keeps its field and the focus.
	p.fill("topic.produce", "")
	p.focus(field("topic.size"))
	p.fill("topic.size", "")
	p.waitText("#sentence", "Unknown")
	p.waitFocus(field("topic.size"))
}

func TestSizingSolvesForTheThroughput(t *testing.T) {
	journey(t)
	p := visit(t, "#v=1&view=sizing&retention.ms=3d")
	p.waitText("#sentence", "1 MB/s")
	p.click(solveFor("throughput"))
	p.waitText("#sentence", "Enter a disk size")
	p.fill("disk", "2TB")
	p.waitText("#sentence", "Up to 6.15")

	// Without a choice, a disk size asks for the throughput until the user enters one.
	p.follow("#v=1&view=sizing&retention.ms=3d&disk=4TB")
	p.waitFor(solveFor("throughput") + "[aria-pressed=true]")
	p.typeOver(field("topic.produce"), "5MB/s")
	p.waitText("#sentence", "Fits: the disk peaks at 33 %")
	p.assertStillTyping("5MB/s")

	// An emptied disk size keeps its field.
	p.follow("#v=1&view=sizing&for=throughput&disk=4TB")
	p.fill("disk", "")
	p.waitText("#sentence", "Enter a disk size")
	p.waitFor(field("disk"))
}

func TestEmbeddedChartLabelsItsExample(t *testing.T) {
	exhaustive(t)
	for _, part := range []string{"chart", "film", "table"} {
		visit(t, "embed/#v=1&retention.ms=1d&view="+part).waitText("[data-part]", "Example at 1")
	}
}
