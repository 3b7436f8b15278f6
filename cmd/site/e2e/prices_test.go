package e2e

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPricesAndUnevenDisksStayWithAPlan(t *testing.T) {
	detail(t)
	const list, cost = "85%,62%,60%,41%,50%,50%", "4,400 EUR per month, not 3,900 EUR (+500 EUR)"
	p := typeDashboard(t)
	p.typeOver(field("today.disk"), "2000 GiB")
	p.typeOver(field("today.disk.used"), list)
	p.waitText("#sentence", "21 days")
	p.waitText("main", "Evening out the disks")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("uneven disks")
	}

	p.unfold("more-settings")
	p.typeOver(field("disk.price"), "0.125 EUR")
	p.typeOver(field("broker.price"), "400 USD")
	p.waitText("main", "is in USD, but")
	p.typeOver(field("broker.price"), "400")
	p.typeOver(field("disk"), "2666.67 GiB")
	answers := func(p *tab) {
		p.t.Helper()
		p.waitText("main", cost)
		assert.NotContains(p.t, p.text("#sentence .title"), "EUR")
		p.waitValue(field("today.disk.used"), list)
	}
	answers(p)
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("prices")
	}
	p.run(recordExports)
	file := p.export("#plan-save")
	p.click("#share")
	p.wait(`$("#share-card")?.value.includes("broker.price")`)
	link, card := p.value("#share-link"), p.value("#share-card")

	t.Run("link", func(t *testing.T) { answers(newTab(t).load(link)) })
	t.Run("saved plan", func(t *testing.T) {
		p := visit(t, planLink)
		p.drop("plan.json", file)
		answers(p)
	})
	t.Run("card", func(t *testing.T) {
		f := newTab(t).navigate(hostPage(t, card)).makeInteractive(0, "view=card")
		f.wait(cardSays("4,400 EUR"), `$("#card-picture").alt`)
	})
}
