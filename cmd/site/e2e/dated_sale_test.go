package e2e

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
)

// tabOn returns a tab whose clock runs from noon of a day.
func tabOn(t *testing.T, day string) *tab {
	return newTab(t).beforeLoad(fmt.Sprintf(`{
		const shift = new Date("%sT12:00").getTime() - Date.now();
		globalThis.Date = class extends Date {
			constructor(...args) { args.length ? super(...args) : super(new.target.now()); }
			static now() { return super.now() + shift; }
		};
	}`, day))
}

func TestADateStaysWhenThePlanIsOpenedTenMonthsLater(t *testing.T) {
	detail(t)
	const typedOn, openedOn, starts, restores = "2031-01-09", "2031-11-20", "2031-11-26", "2031-12-03"
	// datesOf returns the dates of the report and its script, from the sale on.
	datesOf := func(p *tab) []string {
		p.run(recordExports)
		p.click("#export")
		return regexp.MustCompile(`203(1-11-2[1-9]|1-11-30|1-12-\d\d|2-\d\d-\d\d)`).FindAllString(p.export("#export-copy-report"), -1)
	}
	p := tabOn(t, typedOn).load(siteURL())
	p.run(recordExports)
	p.click(`.also a[href*="baseline.plan"]`)
	p.waitText("#sentence", "Enter your cluster as it is today")
	p.typeAll("today.brokers=6 today.disk=4 today.disk.used=55% today.disk.growth=1GB/day today.retention.ms=7d today.replication.factor=3")
	p.typeAll("throughput.factor=3x throughput.for=4 throughput.in=" + starts + " retention.ms=65h retention.restore=" + restores)
	p.waitText("main", "The cut starts with the load")
	p.waitText(curve, "restore")
	p.settle()
	assert.NotContains(t, p.text("main"), "today.date")
	headline, file := p.text("#sentence .title"), p.export("#plan-save")
	p.click("#share")
	p.wait(`$("#share-link")?.value`)
	address := p.value("#share-link")
	want := datesOf(tabOn(t, typedOn).load(address))
	assert.Contains(t, want, starts)
	assert.Contains(t, want, restores)

	linked, saved := tabOn(t, openedOn).load(address), tabOn(t, openedOn).load(siteURL()+planLink)
	saved.drop("plan.json", file)
	for _, later := range []*tab{linked, saved} {
		later.waitText("main", "figures are 315 days old")
		later.waitValue(field("throughput.in"), starts)
		later.waitValue(field("retention.restore"), restores)
		later.waitText("#sentence .title", headline)
		if later == linked && os.Getenv("PARTSIZE_SHOTS") != "" {
			later.saveScreenshots("dated-sale")
		}
		assert.Equal(t, want, datesOf(later))
	}
}
