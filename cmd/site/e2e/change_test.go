package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const curve = "#picture .course"

// typeAll types into some fields with the keyboard. They are key=text, separated by spaces, with the keys of [field].
func (p *tab) typeAll(fields string) {
	p.t.Helper()
	for one := range strings.FieldsSeq(fields) {
		key, text, _ := strings.Cut(one, "=")
		p.focus(field(key))
		p.run(`document.activeElement.select()`)
		p.press(cmp.Or(text, kb.Backspace))
		p.waitIdle()
	}
}

// addTopic adds a row, and types into its fields. # stands for the row's part of their keys.
func (p *tab) addTopic(row int, fields string) {
	p.t.Helper()
	p.click("#add-topic")
	p.waitIdle()
	p.typeAll(strings.ReplaceAll(fields, "#", fmt.Sprint("topics.", row)))
}

const sixBrokers = "compare brokers=6 disk=4TB "

// startChange leads from the start page to a change of sixBrokers.
func startChange(t *testing.T) *tab {
	p := visit(t, "")
	p.click(`.also a[href*="baseline.plan"]`)
	p.waitText("#sentence", "Enter your cluster as it is today")
	p.typeAll("today.brokers=6 today.disk=4")
	return p
}

func TestChangeFromTypedFiguresIsKept(t *testing.T) {
	journey(t)
	const overflow = "8 days full"
	p := visit(t, planLink)
	p.run(recordExports)
	p.click("#kind [data-value=change]")
	p.typeAll("today.brokers=6 today.disk=2")
	p.addTopic(0, "today.#.topic.produce=10 today.#.retention.ms=3 today.#.partitions=24 #.topic.produce=2 #.retention.ms=12")
	p.waitText(curve, overflow)
	assert.Contains(t, p.text("#sentence"), "full after 8 days")

	p.click("#undo")
	p.waitText(curve, "settles at 14 %")
	p.click("#redo")
	p.waitText(curve, overflow)
	file := p.export("#plan-save")
	p.click("#kind [data-value=new]")
	p.waitValue(field("retention.ms"), "3d")
	p.reload().click("#kind [data-value=change]")
	p.waitText(curve, overflow)
	p.click("#plan-new")
	p.waitGone(curve)
	p.drop("plan.json", file)
	p.waitText(curve, overflow)
}

var builtCLI = sync.OnceValues(func() (string, error) {
	path := filepath.Join(temp, "partsize")
	_, err := command(repo, "go", "build", "-trimpath", "-o", path, "./cmd/partsize")
	return path, err
})

// compared is the brief of partsize compare.
type compared struct {
	Headline string
	Bars     []struct {
		Used float64 `json:"peak_bytes"`
		Size float64 `json:"size_bytes"`
	}
	Transition struct {
		Today   float64 `json:"today_bytes"`
		Highest float64 `json:"highest_bytes"`
		Settled float64 `json:"settled_bytes"`
	}
}

func askCLI(t *testing.T, dir, arguments string) compared {
	cli, err := builtCLI()
	require.NoError(t, err)
	out, _ := command(dir, cli, append(strings.Fields(arguments), "--json")...) // a full disk has the exit code 1
	var answer struct{ Brief compared }
	require.NoError(t, json.Unmarshal([]byte(out), &answer), out)
	require.NotEmpty(t, answer.Brief.Bars, out)
	return answer.Brief
}

// assertAsCLI checks that the page has the headline and the levels of a comparison.
func (p *tab) assertAsCLI(dir, arguments string) compared {
	p.t.Helper()
	c := askCLI(p.t.(*testing.T), dir, arguments)
	percent := func(bytes float64) string { // shares are whole thousandths
		return fmt.Sprint(math.Round(math.Round(1000*bytes/c.Bars[0].Size)/10), " %")
	}
	p.waitText("#sentence .title", strings.Join(strings.Fields(c.Headline), " "))
	p.waitText(field("disk.used"), percent(c.Transition.Highest))
	p.waitIdle()
	assert.Regexp(p.t, `(?i)(settles at|would reach|would end at) `+percent(c.Transition.Settled)+"|"+percent(c.Transition.Settled)+" After", p.text(curve))
	return c
}

// assertChangeState checks a state on a phone and on a laptop.
func (p *tab) assertChangeState(name string) {
	p.t.Helper()
	axe := axeSource(p.t.(*testing.T))
	p.assertAccessible(axe, "dark", 390)
	p.assertFits(name)
	p.assertAccessible(axe, "light", 1366)
}

func TestChangeFromTheUsage(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.assertChangeState("empty")
	p.typeAll("today.disk.used=70 throughput.factor=+30%")
	p.assertAsCLI(repo, sixBrokers+"disk.used=70% --with throughput=+30%")
	p.waitText(curve, "Above 80 % from here")
	p.assertChangeState("usage")
	p.click("#undated")
	p.waitFocus(field("today.retention.ms"))

	p.typeAll("retention.ms=5")
	p.waitText("#sentence", "What is the retention time today?")
	p.waitText(curve, "70 % Today")
	p.assertChangeState("asks")
	p.typeAll("today.retention.ms=3")
	p.assertAsCLI(repo, sixBrokers+"disk.used=70% retention=3d --with throughput=+30% retention=5d")
}

func TestChangeFromPastedDf(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.drop("df.txt", "Filesystem Size Used Avail Use% Mounted on\n/dev/sdb 800G 600G 200G 75% /data\n")
	p.waitText("#paste-read", "like /data")
	p.click("#paste-add")
	p.waitValue(field("today.disk.used"), "75%")
	p.typeAll("throughput.factor=+20%")
	p.assertAsCLI(repo, "compare brokers=6 disk=800GiB disk.used=75% --with throughput=+20%")
}

func TestChangeOfTypedTopics(t *testing.T) {
	detail(t)
	p, today := startChange(t), sixBrokers+"partitions=24 replicas=3"
	for row, topic := range [][]any{{"orders", 6, 3}, {"clicks", 8, 2}, {"logs", 2, 7}} {
		p.addTopic(row, fmt.Sprintf("#.topic.name=%s today.#.topic.produce=%d today.#.retention.ms=%d today.#.partitions=24", topic...))
		today += fmt.Sprintf(" %[1]s:throughput=%[2]dMB/s %[1]s:retention=%[3]dd", topic...)
	}
	p.addTopic(3, "#.topic.name=fraud #.topic.produce=1.5 #.retention.ms=3 #.partitions=24")
	p.typeAll("throughput.factor=+20% topics.0.topic.produce=8 topics.0.retention.ms=7")
	const change = " --with throughput=+20% orders:throughput=8MB/s fraud:throughput=1.5MB/s fraud:retention=3d orders:retention="
	p.assertAsCLI(repo, today+change+"7d")
	p.waitText(curve, "4 d 21 h full")
	p.waitText("[data-topic=orders]", "instead of +20%")
	p.waitFor("[data-topic=clicks] [placeholder='9.6MB/s']")

	p.click(".plan-fixes [data-act=fix]")
	p.waitValue(field("topics.0.retention.ms"), "4d")
	p.assertAsCLI(repo, today+change+"4d")

	p.click("[data-topic=logs] [data-act=remove-topic]")
	p.waitText("[data-removed=logs]", "Restore")
	p.click("[data-topic=orders] [data-act=open-topic]")
	p.click("[data-topic=orders] [data-act=expand-topic]")
	p.openDetails()
	p.assertChangeState("topics")
	p.click("[data-act=restore-topic]")
	p.assertAsCLI(repo, today+change+"4d")
}

func TestChangeOfMeasuredTopics(t *testing.T) {
	detail(t)
	dir, sizes := t.TempDir(), "topic,topic.size,retention,partitions,replicas\nclicks,6600GB,3d,24,3\norders,2400GB,7d,24,3\n"
	for i := range 18 {
		sizes += fmt.Sprintf("service-%d,200GB,7d,6,3\n", i)
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "sizes.csv"), []byte(sizes), 0o644))
	p := startChange(t)
	p.drop("sizes.csv", sizes)
	p.click("#paste-replace")
	p.waitText("#more-topics", "15 smaller topics")
	p.typeAll("topics.1.retention.ms=14")
	p.assertAsCLI(dir, sixBrokers+"sizes.csv --with orders:retention=14d")
	p.assertChangeState("measured")
	p.click("#steady")
	p.waitFor("#sentence .i-ok")
	p.assertAsCLI(dir, sixBrokers+"sizes.csv today=steady-state --with orders:retention=14d")

	p.drop("newer.csv", strings.Replace(sizes, "2400GB", "2500GB", 1))
	p.click("#paste-add")
	p.waitText("#sentence", "if today's usage has stopped growing")
	assert.Equal(t, "14d", p.value(field("topics.1.retention.ms")))
}

func TestExampleOfAChangeMakesWay(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.click("#sentence a")
	p.waitText("#sentence", "Example: A disk is full after 8 days")
	p.assertChangeState("example")
	p.click("#clear-example")
	p.waitFocus(field("today.brokers"))
	assert.Zero(t, p.count("#settings .given"))
	p.click("#undo")
	p.waitFor("#is-example")
}

func TestChangeFromTheScriptWithSchemas(t *testing.T) {
	detail(t)
	const name = "broker-1.txt"
	_, output, _ := strings.Cut(projectFile(t, "cmd/partsize/testdata/cases/size/script-with-schemas.txtar"), "-- "+name+" --\n")
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(output), 0o644))
	p := visit(t, runningLink+"&files=none")
	p.run(recordExports)
	p.drop(name, output)
	p.waitFor("#running-chart")
	p.click("#plan-from-cluster")
	p.waitFor("[data-topic=_schemas]")
	try := func(with string) {
		t.Helper()
		want := p.assertAsCLI(dir, "compare "+name+" --with "+with)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "plan.json"), []byte(p.export("#plan-save")), 0o644))
		assert.Equal(t, want.Transition, askCLI(t, dir, "cluster plan.json").Transition, "the saved plan")
	}
	p.typeAll("throughput.factor=2x")
	try("throughput=2x")
	p.typeAll("throughput.factor= topics.0.retention.ms=10")
	try("gps:retention=10d")
	p.addTopic(4, "#.topic.name=new #.topic.produce=1 #.retention.ms=7 #.partitions=12")
	try("gps:retention=10d new:throughput=1MB/s new:retention=7d new:partitions=12 new:replicas=3")
	p.waitText(".plan-fixes", "Disks of")
	p.click(solveFor("disk"))
	p.waitText("#sentence", "Each broker needs")
}

func TestAmbiguousNumbersOfATableNeedOneAnswer(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.pasteAt("#f-topic-produce", "Topic\tGB/day\tPartitions\na\t1,500\t6\nb\t2,250\t6\n")
	p.waitFocus("#paste-thousands")
	assert.Zero(t, p.count("#paste-table .err:not(:empty)"))
	p.click("#paste-thousands")
	p.waitGone("#paste-thousands")
	p.click("#paste-replace")
	p.waitValue("#f-topic-produce", "1500GB/d")
}
