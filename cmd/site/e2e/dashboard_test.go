package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// typeDashboard leads from the start page to six brokers that use 2.6 of 4 TB, and grow by 15 GB a day.
func typeDashboard(t *testing.T) *tab {
	p := visit(t, "")
	p.click(`a[href*="baseline.plan"]`)
	p.waitText("#sentence", "Enter your cluster as it is today")
	for _, typed := range [][2]string{{"brokers", "6"}, {"disk", "4 TB"}, {"disk.used", "2.6 TB"}, {"disk.growth", "15 GB a day"}} {
		p.pressOn(field("today."+typed[0]), typed[1])
	}
	p.waitText("#sentence", "93 days")
	return p
}

func TestFourFiguresGiveADateAndADiskSize(t *testing.T) {
	journey(t)
	const diskSize = `/10\.[12]\sTB/`
	answers := func(p *tab) {
		t.Helper()
		p.waitText("#sentence", "93 days")
		p.waitText(curve, "Full after")
		p.waitValue(field("today.disk.used"), "2.6 TB")
		p.waitValue(field("today.disk.growth"), "15 GB a day")
		p.click(solveFor("disk"))
		p.wait(diskSize+`.test(textOf("#sentence .title"))`, `textOf("#sentence")`)
	}
	p := typeDashboard(t)
	p.run(recordExports)
	file := p.export("#plan-save")
	p.click("#share")
	for _, key := range []string{"disk.used", "disk.growth"} {
		p.waitFor(`[name="share-field:` + key + `"]`)
		p.click(`[name="share-field:` + key + `"]`)
	}
	p.wait(`$("#share-card").value.includes('fields="disk.used,disk.growth"')`)
	link, card := p.value("#share-link"), p.value("#share-card")
	answers(p.reload())
	p.click("#share")
	p.wait(diskSize+`.test($("#share-card")?.value)`, `$("#share-card")?.value.slice(-600)`)

	t.Run("link", func(t *testing.T) { answers(newTab(t).load(link)) })
	t.Run("saved plan", func(t *testing.T) {
		p := visit(t, planLink)
		p.drop("plan.json", file)
		answers(p)
	})
	t.Run("card", func(t *testing.T) {
		f := newTab(t).navigate(hostPage(t, card)).makeInteractive(0, "view=card")
		const alt = `$("#card-picture").alt`
		f.wait(cardSays("93 days"), alt)
		f.set("#card-field-1", "3")
		f.set("#card-field-2", "20")
		f.wait(cardSays("50 days"), alt)
		assert.Contains(t, f.text(".card-fields"), "Disk growth")
	})
}

func TestGrowingDisksAreAccessible(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), typeDashboard(t)
	for _, c := range []struct{ growth, says string }{{"15", "93 days"}, {"1", "74 %"}} {
		p.typeAll("today.disk.growth=" + c.growth)
		p.waitText("#sentence", c.says)
		for _, theme := range []string{"light", "dark"} {
			p.assertAccessible(axe, theme, 390)
			p.assertAccessible(axe, theme, 1366)
		}
	}
}
