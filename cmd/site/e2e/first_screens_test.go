package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const noRacks = `#has-racks [data-value="1"]`

// assertInSight checks that an element needs no scrolling.
func (p *tab) assertInSight(css string) {
	p.t.Helper()
	p.waitFor(css)
	assert.True(p.t, p.is(fmt.Sprintf(`(r => r.height > 0 && r.bottom + scrollY <= innerHeight)($(%s).getBoundingClientRect())`, quote(css))), css)
}

func TestTwoLinksOfTheStartPageOpenOnTheirPictures(t *testing.T) {
	journey(t)
	for _, c := range []struct{ link, picture, label, headline string }{
		{"log.dirs", "#picture", "0 → 4", "gets"},
		{"remote.storage", "#lifetimes", "at risk for up to 23 d", "At risk"},
	} {
		t.Run(c.link, func(t *testing.T) {
			p := visit(t, "").resize(1366, 850)
			p.click(`.start .also a[href*="` + c.link + `"]`)
			p.waitText(c.picture, c.label)
			p.waitText(headline, c.headline)
			p.assertInSight(c.picture)
		})
	}
}

func TestFixesAreUnderTheHeadline(t *testing.T) {
	detail(t)
	for name, c := range map[string]struct{ link, values string }{
		"plan":      {"#v=1&view=service", "partitions=30"},
		"partition": {"#v=1&view=tiered", "retention.ms=120d " + metadataRetention + "=21d"},
	} {
		t.Run(name, func(t *testing.T) {
			p := visit(t, c.link).resize(1366, 850)
			p.typeAll(c.values)
			p.waitIdle()
			p.assertInSight(".lead #fixes")
			p.pressOn("#fixes button", kb.Enter)
			p.waitIdle()
			p.waitFocus("#fixes [aria-pressed=true]")
			p.assertPicture(axeSource(t), name)
		})
	}
}

func TestGrowthKeepsItsMonthsWithoutARetention(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=running&files=none").resize(1366, 850)
	p.click(".estimate a")
	p.click("#clear-example")
	p.typeAll("today.brokers=5 today.disk=3TB today.disk.used=58% today.produce.growth=3% throughput.factor=+25%")
	p.waitText(headline, "full after about 10 months")
	figure := strings.ReplaceAll(figureCLI(t)("render compare brokers=5 disk=3TB disk.used=58% growth=3%/month --with throughput=+25%"), "\u00a0", " ")
	for date, what := range map[string]string{"10 months": "full", "3 months": "above 80 %"} {
		p.waitText(curve, date+" "+what)
		assert.Regexp(t, ">"+date+"</text> <text[^>]*>"+what+"<", figure)
	}
	p.typeAll("throughput.factor=2x")
	p.waitText(headline, "including a year's growth")
	p.waitText(curve, "Full from here")
}

func TestTheGrowthOfANewClusterHasNamedLinesAndAReadout(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=sizing&topic.produce=15MB/s&retention.ms=3d&replication.factor=3&partitions=24&brokers=4")
	p.typeAll("produce.growth=4%")
	for _, label := range []string{"Full: 5.91 TB", "80 % limit", "Peak 4.72 TB"} {
		p.waitText("#picture figure", label)
	}
	assert.Zero(t, p.count("#picture .key"))
	p.pressOn("#picture [role=slider]", kb.End+strings.Repeat(kb.ArrowLeft, 6))
	p.waitText("#picture [data-readings]", "After 6 months")
	p.waitText("#picture [data-readings]", "63 %")
}

func TestEachBoxOfATopicHasItsNameOnAPhone(t *testing.T) {
	detail(t)
	p := startChange(t).resize(390, 844)
	p.click("#add-topic")
	p.waitFor("[data-topic] .box-name")
	const names = `[...document.querySelectorAll("[data-topic] .box-name")].filter(e => e.offsetHeight).map(e => e.innerText.replace(/\s+/, " "))`
	assert.Equal(t, []string{"Throughput Today", "Throughput Try", "Retention Today", "Retention Try"}, eval[[]string](p, names))
	assert.Empty(t, eval[[]string](p.resize(1366, 850), names))
}

func TestTheExportAsksAboutRacksBeforeThePaste(t *testing.T) {
	detail(t)
	topics := "\nTopic: orders\tPartitionCount: 12\tReplicationFactor: 1\tConfigs: retention.ms=259200000\n"
	for partition, broker := range "111112223344" {
		topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %[2]c\tReplicas: %[2]c\tIsr: %[2]c\n", partition, broker)
	}
	p := visit(t, "#v=1&view=running&files=none")
	p.drop("four.txt", unevenLogDirs()+topics)
	p.waitFor("#sentence + .ask input")
	p.pressOn("#sentence + .ask input", "1.5")
	p.waitIdle()
	p.click("#plan-from-cluster")
	p.waitFor(field("today.brokers"))
	p.typeAll("brokers=5")
	p.waitIdle()
	p.click(balanced)
	p.waitText(".acts", "Export the moves")
	p.click(".acts [data-act=export-open]")
	p.waitText("#has-racks [aria-pressed=true]", "Yes")
	p.waitText("#export-collect", "partsize scan")
	assert.Empty(t, p.text("#export-notices"))

	p.click(noRacks)
	p.waitText("#export-collect", "kafka-log-dirs.sh")
	p.drop("five.txt", strings.TrimSuffix(unevenLogDirs(), "]}")+`,{"broker":5,"logDirs":[{"logDir":"/data","error":null,"partitions":[]}]}]}`+topics)
	p.waitText("#balancing .way-out", "--execute")
	assert.NotContains(t, p.text("#export-notices")+p.text(".lead"), "earlier output")
}
