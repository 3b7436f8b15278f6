package e2e

import (
	"fmt"
	"math"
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
	for _, label := range []string{"Above 80 % after 3 months", "Full after 7 months", "69 % after 7 d", "Without it: 110 %"} {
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
	readsAsCLI(wide, 7)
	x, y = p.resize(390, 844).center(narrow + slider)
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: "touchStart", TouchPoints: []*input.TouchPoint{{X: x, Y: y}}})
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: "touchEnd", TouchPoints: []*input.TouchPoint{}})
	readsAsCLI(narrow, 6)
	p.assertChangeState("growth")

	p.click("#solve [data-value=disk]")
	saysAsCLI("compare --for disk " + today + change)
	p.waitText(curve, "Today's disks: 4 TB")
	p.waitText(curve, "Without it: full after 10 months")
	p.assertChangeState("solved growth")

	p.click("#kind [data-value=new]")
	p.waitValue("#cluster "+field("produce.growth"), "5%")
	saysAsCLI("cluster " + today)
	p.waitText("#picture", "Full after 10 months")
	p.assertChangeState("new cluster")
}
