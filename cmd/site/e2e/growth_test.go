package e2e

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGrowthIsInSightAndItsCurveCanBeRead(t *testing.T) {
	detail(t)
	const today = "brokers=6 disk=4TB throughput=8MB/s partitions=36 replicas=3 retention=7d produce.growth=5%"
	const change = " --with throughput=9MB/s"
	p := startChange(t).resize(1366, 768)
	saysAsCLI := func(arguments string) {
		t.Helper()
		p.waitText("#sentence .title", strings.Join(strings.Fields(askCLI(t, repo, arguments).Headline), " "))
	}
	p.addTopic(0, "today.#.topic.produce=8 today.#.retention.ms=7 today.#.partitions=36 #.topic.produce=9 today.produce.growth=5")
	saysAsCLI("compare " + today + change)
	for _, label := range []string{"3 months above 80 %", "7 months full", "With it: would reach", "Without it: full after 10 months"} {
		p.waitText(curve, label)
	}
	p.waitText("#cluster", "within 1 year")

	readsAsCLI := func(chart string, months int) {
		t.Helper()
		p.waitText(chart+" [data-readings]", fmt.Sprintf("After %d months", months))
		bars := askCLI(t, repo, fmt.Sprintf("compare %s horizon=%dh%s", today, 730*months, change)).Bars
		var percent float64
		_, err := fmt.Sscan(p.text(chart+" [data-readings] .try-text"), &percent)
		require.NoError(t, err)
		assert.InDelta(t, math.Round(100*bars[len(bars)-1].Used/4e12), percent, 1)
	}
	const narrow, wide, slider = curve + " figure:first-child", curve + " figure:last-child", " [role=slider]"
	p.pressOn(wide+slider, kb.End+kb.ArrowLeft+kb.ArrowLeft)
	readsAsCLI(wide, 10)
	p.press(kb.Escape)
	p.waitGone(wide + " [data-readings] text")
	x, y := p.center(wide + slider)
	p.mouse(input.DispatchMouseEventTypeMouseMoved, x, y)
	readsAsCLI(wide, 6)
	x, y = p.resize(390, 844).center(narrow + slider)
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: "touchStart", TouchPoints: []*input.TouchPoint{{X: x, Y: y}}})
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: "touchEnd", TouchPoints: []*input.TouchPoint{}})
	readsAsCLI(narrow, 6)
	p.assertFits("growth")
	p.assertPicture(axeSource(t), "growth")

	p.click("#solve [data-value=disk]")
	saysAsCLI("compare --for disk " + today + change)
	p.waitText(curve, "Full: 4 TB →")
	p.waitText(curve, "Without it: full after 10 months")
	p.assertPicture(axeSource(t), "solved growth")

	p.click("#kind [data-value=new]")
	p.waitValue("#cluster "+field("produce.growth"), "5%")
	saysAsCLI("cluster " + today)
	p.waitText("#picture", "10 months full")
	p.assertChangeState("new cluster")
}

// unevenLogDirs returns the output of kafka-log-dirs.sh for four brokers with two to five equal replicas.
func unevenLogDirs() string {
	var brokers []string
	partition := 0
	for broker, count := range []int{5, 3, 2, 2} {
		var replicas []string
		for range count {
			replicas = append(replicas, fmt.Sprintf(`{"partition":"orders-%d","size":200000000000,"offsetLag":0,"isFuture":false}`, partition))
			partition++
		}
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, broker+1, strings.Join(replicas, ",")))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}"
}

func TestSolveForKeepsThePlacementWithoutADiskSize(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=running&files=none")
	p.drop("dirs.txt", unevenLogDirs())
	p.waitFor("#sentence + .ask input")
	p.waitIdle()
	p.click("#plan-from-cluster")
	p.waitFor(field("today.topics.0.retention.ms"))
	p.typeAll("today.topics.0.retention.ms=5 topics.0.retention.ms=14")
	p.waitIdle()
	asPlaced := p.text("#sentence .title")
	p.click(solveFor("disk"))
	p.waitText("#placement [aria-pressed=true]", "As placed today")
	p.click(solveFor("fit"))
	p.waitText("#sentence .title", asPlaced)
}

func TestSolveForKeepsThePlacementOfPastedReplicas(t *testing.T) {
	detail(t)
	dir, output := t.TempDir(), unevenLogDirs()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dirs.txt"), []byte(output), 0o644))
	p := visit(t, "#v=1&view=running&files=none")
	p.drop("dirs.txt", output)
	p.waitFor("#sentence + .ask input")
	p.assertChangeState("asks for the disk size")
	p.pressOn("#sentence + .ask input", "1.5") // the plan takes it without Enter
	p.waitIdle()
	p.click("#plan-from-cluster")
	p.waitFor(field("today.topics.0.retention.ms"))
	p.typeAll("today.topics.0.retention.ms=5 topics.0.retention.ms=14")
	for _, question := range []string{"retention", "brokers", "fit", "brokers", "retention", "disk"} {
		p.waitChange("#sentence", func() { p.click(solveFor(question)) })
		if question == "brokers" {
			p.waitText("#sentence", "after a reassignment")
			continue
		}
		p.waitText("#placement [aria-pressed=true]", "As placed today")
	}
	const arguments = "compare --for disk dirs.txt disk=1.5TB retention=5d --with retention=14d placement=kafka"
	size, _, _ := strings.Cut(askCLI(t, dir, arguments).Headline, ",")
	p.waitText("#sentence", strings.Join(strings.Fields(size), " "))

	// Added brokers would stay empty with that placement.
	p.click(solveFor("brokers"))
	p.waitText("#use-answer", "brokers")
	p.click("#use-answer")
	p.waitIdle()
	p.click(solveFor("fit"))
	p.waitText("#sentence", "fits")
}
