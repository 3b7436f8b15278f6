package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMeasuredSizeStandsForTheThroughput(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&retention.ms=1d&disk=50GB")
	p.waitFor("#sentence[data-verdict=unknown]")
	assert.NotContains(t, p.text("#sentence"), "full after")

	p.typeOver(field("partition.size"), "39GB")
	p.waitFor(`#f-produce[placeholder="444kB/s"]`)
	p.assertStillTyping("39GB")
	p.waitText(sentence, "newest record is only")

	p.typeOver(field("produce"), "450kB/s")
	p.waitText("#sentence", "40.2 GB of 50 GB")

	// An emptied size keeps its field and the focus.
	p.fill("produce", "")
	p.focus(field("partition.size"))
	p.fill("partition.size", "")
	p.waitText("#sentence", "Writes above")
	p.waitFocus(field("partition.size"))
}

func TestSizingSolvesForTheThroughput(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=sizing&retention.ms=3d")
	p.waitText("#sentence", "1 MB/s")
	p.click(solveFor("throughput"))
	p.waitText("#sentence", "How large is each disk?")
	p.fill("disk", "2TB")
	p.waitText("#sentence", "allow up to 6.15")

	// Without a choice, a disk size asks for the throughput until the user enters one.
	p.follow("#v=1&view=sizing&retention.ms=3d&disk=4TB")
	p.waitFor(solveFor("throughput") + "[aria-pressed=true]")
	p.typeOver(field("topic.produce"), "5MB/s")
	p.waitText("#sentence", "The data fits: the disk peaks at 33 %")
	p.assertStillTyping("5MB/s")

	// An emptied disk size keeps its field.
	p.follow("#v=1&view=sizing&for=throughput&disk=4TB")
	p.fill("disk", "")
	p.waitText("#sentence", "How large is each disk?")
	p.waitFor(field("disk"))
}

func TestEmbeddedChartLabelsItsExample(t *testing.T) {
	detail(t)
	for _, part := range []string{"chart", "film", "table"} {
		t.Run(part, func(t *testing.T) {
			visit(t, "embed/#v=1&retention.ms=1d&view="+part).waitText("[data-part]", "Example at 1")
		})
	}
}
