package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const balanced = "#placement [data-value=balanced]"

// emptyCluster returns the snapshot of brokers with one disk of 4 TB each. Their IDs start at 101.
func emptyCluster(count int) string {
	var brokers []string
	for i := range count {
		brokers = append(brokers, fmt.Sprintf(`{"id":%d,"state":"running","address":"kafka-%[1]d:9092",
			"log_dirs":[{"path":"/data","total_bytes":4000000000000,"usable_bytes":4000000000000}]}`, 101+i))
	}
	return `{"format":"partsize-snapshot/1","taken_at_ms":1791900600000,"brokers":[` + strings.Join(brokers, ",") + `],"topics":[]}`
}

func TestTwoWaysToEvenDisks(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), visit(t, planLink)
	p.run(recordExports)
	p.drop("plan.json", projectFile(t, engineData+"uneven-plan.json"))
	p.waitText("#sentence", "16 brokers, with balanced")
	p.waitText(useAnswer, "16 brokers")
	p.click("#placement [data-value=kafka]")
	p.waitText("#placed", "without regard")
	assert.Zero(t, p.count(useAnswer), "these disks are too full")
	p.click(balanced)
	p.waitText(useAnswer, "16 brokers")
	promised := p.text("#more-partitions + span b")
	p.pressOn("#more-partitions", kb.Enter)
	p.waitText(useAnswer, promised)
	p.waitFocus("#more-partitions[aria-pressed=true]")
	p.press(kb.Enter)
	p.waitText("#sentence", "16 brokers, with balanced")

	p.click("#export")
	p.click("#export-menu [data-act=export-open]")
	p.click("#export-unbalanced")
	p.waitText("#export-notices", "the fullest disk can reach")
	p.press(kb.Escape)

	p.pressOn("#export-balanced", kb.Enter)
	p.waitText("#h-exporting", "25 balanced topics on 16 brokers")
	p.assertAccessible(axe, "dark", 390)
	p.set("#cluster-text", emptyCluster(12))
	p.click("#cluster-use")
	p.waitFor("#export-notices .warn")
	assert.NotContains(t, p.text("#exporting"), "--create")
	p.drop("cluster.json", emptyCluster(16))
	assert.Equal(t, 25, strings.Count(p.export("[data-act=export-step-save]"), "--replica-assignment 1"))

	p.press(kb.Escape)
	p.waitFor(balanced + "[aria-pressed=true]")
	assert.Equal(t, "12", p.value(field("brokers")), "the scan does not change the plan")
}

func TestFromAnEmptyBrokerToItsMoves(t *testing.T) {
	detail(t)
	p := visit(t, runningLink)
	p.drop("log-dirs.txt", projectFile(t, engineData+"idle-broker-a.txt"))
	p.pressOn("#sentence + .ask #each-disk", "1TB"+kb.Enter)
	p.waitText("#sentence", "86 %")
	p.waitFor("#request .script")
	assert.Zero(t, p.count("main .gap"))

	p.click("#plan-moves")
	p.waitText("#sentence", "from 86 % to 65 %")
	p.waitText("#placed", "no racks")
	p.click(".acts [data-act=export-open]")
	p.waitText("#balancing .figures", "65 %")
	p.click(noRacks)
	p.waitText("#export-collect", "kafka-topics.sh")
	assert.NotContains(t, p.text("#exporting"), "--execute", "this listing does not prove the replicas of a partition")
	assert.Zero(t, p.count("#start-brokers"))

	p.press(kb.Escape)
	p.fill("brokers", "9")
	p.waitIdle()
	p.click(".acts [data-act=export-open]")
	p.waitFor("#start-brokers")
}
