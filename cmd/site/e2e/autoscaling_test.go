package e2e

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

func TestAutoscalingFromTheStartPageToTheBrokers(t *testing.T) {
	journey(t)
	const today = "--service amazon-msk brokers=6 disk=4TB disk.used=2.6TB disk.growth=15GB/day"
	const scaled = today + " disk.max=16TB"
	p := typeDashboard(t)
	says := func(name, text string) {
		t.Helper()
		p.waitText("#sentence .title", text)
		if os.Getenv("PARTSIZE_SHOTS") != "" {
			p.saveScreenshots("autoscaling " + name)
		}
	}
	saysAsCLI := func(name, arguments string) string {
		t.Helper()
		headline := strings.Join(strings.Fields(askCLI(t, repo, arguments).Headline), " ")
		says(name, headline)
		return headline
	}
	assertCard := func(figure string) {
		t.Helper()
		p.click("#share")
		p.wait(`$("#share-card")?.value`)
		f := newTab(t).navigate(hostPage(t, p.value("#share-card"))).makeInteractive(0, "view=card")
		f.wait(cardSays(figure), `$("#card-picture").alt`)
		p.press(kb.Escape)
	}

	assert.Zero(t, p.count(field("today.disk.max")), "only a service has autoscaling")
	p.fill("service", "amazon-msk")
	saysAsCLI("off", "size "+today)
	p.waitText("#sentence", "assumes no autoscaling")
	assert.True(t, p.is(`$("#f-today-disk-max").checkVisibility()`), "the maximum is in no fold")

	p.typeAll("today.disk.max=16TB")
	level := figureWithUnit.FindString(strings.Join(strings.Fields(askCLI(t, repo, "size "+scaled).Headline), " "))
	says("fits", "fits at "+level) // the page has the short form of that headline
	p.waitText(curve, "16 TB")

	p.typeAll("today.retention.ms=7 retention.ms=21")
	const longer = scaled + " retention=7d --with retention=21d"
	assert.Contains(t, saysAsCLI("longer", "compare "+longer), "maximum of 16 TB")
	p.waitText(".plan-fixes", "brokers")
	assertCard("maximum of 16 TB")

	p.click(solveFor("brokers"))
	brokers := saysAsCLI("brokers", "compare --for brokers "+longer)
	assertCard(figureWithUnit.FindString(brokers))
}
