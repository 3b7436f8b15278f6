package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// typeDashboard leads from the start page to six brokers that use 2.6 of 4 TB, and grow by 15 GB a day.
func typeDashboard(t *testing.T) *tab {
	p := visit(t, "")
	p.click("#running a")
	p.waitText("#sentence", "75 days")
	for _, typed := range [][2]string{{"brokers", "6"}, {"disk", "4 TB"}, {"disk.used", "2.6 TB"}, {"disk.growth", "15 GB a day"}} {
		p.waitFor("#is-example")
		p.typeOver(field("today."+typed[0]), typed[1])
	}
	p.waitText("#sentence", "93 days")
	p.waitGone("#is-example")
	return p
}

func TestFourFiguresGiveADateAndADiskSize(t *testing.T) {
	journey(t)
	const diskSize = `/10\.[12]\sTB/`
	answers := func(p *tab) {
		t.Helper()
		p.waitText("#sentence", "93 days")
		p.waitText(curve, "93 days full")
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

func TestTheExampleDateNeedsNoProgram(t *testing.T) {
	detail(t)
	s, p := loading(t, "")
	assert.Contains(t, p.text("#running"), "75 days", "900 GB are free, and 12 GB are added each day")
	p.run(`setTimeout(() => $("#running a").click())`)
	p.until(`$("#sentence")?.checkVisibility()`)
	assert.Regexp(t, "Example: .*full after 75 days", p.text("#sentence"))
	assert.True(t, p.is(`$$("#picture [role=img]").some((chart) => chart.checkVisibility() && chart.textContent.includes("75 days full"))`))

	p.set(field("today.disk.growth"), "9GB/day")
	s.release()
	p.ready().waitText("#sentence", "100 days")
	assert.NotContains(t, p.text("#example-figures"), "growth")
}

func TestTheExampleLeavesAKeptPlanAndShareNamesItsFigures(t *testing.T) {
	detail(t)
	p := typeDashboard(t)
	p.click(".brand")
	p.click("#running a")
	p.waitText("#sentence", "75 days")
	p.typeAll("today.disk=5TB today.disk.growth=30")
	p.waitText("#sentence", "50 days")
	p.click("#share")
	for _, place := range []string{"#example-figures", "#share-example"} {
		p.waitText(place, "Still from the example: number of brokers, disk usage.")
	}
	p.press(kb.Escape)
	p.click(".brand")
	const keptLinks = `$$("main a[href*='document=']")`
	p.wait(keptLinks + `.length === 2`)
	p.run(keptLinks + `[1].click()`)
	p.waitText("#sentence", "93 days")
}

func TestTheReportNamesTheFiguresOfTheExample(t *testing.T) {
	detail(t)
	p := visit(t, "")
	p.click("#running a")
	p.waitText("#sentence", "75 days")
	p.typeAll("today.disk=5TB today.disk.growth=30")
	p.waitText("#sentence", "50 days")
	p.run(recordExports)
	p.pressOn("#export", kb.Enter)
	assert.Contains(t, p.export("#export-copy-report"), "**Warning:** Still from the example: number of brokers, disk usage.")
}

func TestTheGrowthFitsItsFieldOnAPhone(t *testing.T) {
	detail(t)
	p := visit(t, "growth.html").resize(390, 844)
	p.fill("today.disk.growth", "9 GiB per week")
	p.waitText("#sentence", "651 days")
	assert.True(t, p.is(`(f => f.scrollWidth <= f.clientWidth)($("#f-today-disk-growth"))`))
}

func TestGrowingDisksAreAccessible(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), typeDashboard(t)
	visit(t, "growth.html").assertAccessible(axe, "dark", 390)
	for _, c := range []struct{ growth, says string }{{"15", "93 days"}, {"1", "74 %"}} {
		p.typeAll("today.disk.growth=" + c.growth)
		p.waitText("#sentence", c.says)
		for _, theme := range []string{"light", "dark"} {
			p.assertAccessible(axe, theme, 390)
			p.assertAccessible(axe, theme, 1366)
		}
	}
}
