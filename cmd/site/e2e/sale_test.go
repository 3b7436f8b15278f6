package e2e

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASaleIsTriedAndShared(t *testing.T) {
	journey(t)
	const sale = "compare brokers=6 disk=2TB replicas=3 disk.used=50% retention=5d --with throughput=3x for=2d"
	p := startChange(t)
	p.typeAll("today.disk=2TB today.replication.factor=3 today.disk.used=50% today.retention.ms=5d")
	assert.Zero(t, p.count(field("throughput.for")))
	p.typeAll("throughput.factor=3x throughput.for=2")

	headline := strings.Join(strings.Fields(askCLI(t, repo, sale).Headline), " ")
	require.Contains(t, headline, "90 %", "half of the disk, and twice its 10 % per day for 2 days")
	p.waitText("#sentence .title", headline)
	p.waitText(curve, "7 days back to 50 %")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("sale")
	}
	levels := eval[[]float64](p, `JSON.parse($("`+curve+` [data-readings]").dataset.readings).map((r) => parseFloat(r.Level))`)
	require.Greater(t, len(levels), 4)
	assert.InDelta(t, 90, slices.Max(levels), 1)
	assert.InDelta(t, 50, levels[len(levels)-1], 1)

	p.click("#share")
	p.wait(`$("#share-card")?.value`)
	linked := newTab(t).load(p.value("#share-link"))
	linked.waitText("#sentence .title", headline)
	linked.waitValue(field("throughput.for"), "2d")
	card := newTab(t).navigate(hostPage(t, p.value("#share-card"))).makeInteractive(0, "view=card")
	card.wait(cardSays(headline), `$("#card-picture").alt`)
}

func TestASaleInTenMonthsOnAGrowingCluster(t *testing.T) {
	detail(t)
	const sale = "compare brokers=6 disk=2TB replicas=3 disk.used=50% retention=5d growth=2%/month --with throughput=2x for=2d in=10months"
	p := startChange(t)
	p.typeAll("today.disk=2TB today.replication.factor=3 today.disk.used=50% today.retention.ms=5d produce.growth=2%/month throughput.factor=2x")
	assert.Zero(t, p.count(field("throughput.in")))
	p.typeAll("throughput.for=2")
	p.waitText("#sentence .title", "if it comes after the growth")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("sale-undated")
	}
	p.typeAll("throughput.in=10months")

	headline := strings.Join(strings.Fields(askCLI(t, repo, sale).Headline), " ")
	require.Contains(t, headline, "86 %", "half of the disk grows to 61 %, and the sale adds two fifths")
	p.waitText("#sentence .title", headline)
	p.waitFor(curve + ` [aria-label*="Load starts in 10"]`)
	p.waitText(curve, "Load peaks at 86 %")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("sale-later")
	}

	p.click("#share")
	p.wait(`$("#share-card")?.value`)
	linked := newTab(t).load(p.value("#share-link"))
	linked.waitText("#sentence .title", headline)
	linked.waitValue(field("throughput.in"), "10months")
	card := newTab(t).navigate(hostPage(t, p.value("#share-card"))).makeInteractive(0, "view=card")
	card.wait(cardSays(headline), `$("#card-picture").alt`)
}
