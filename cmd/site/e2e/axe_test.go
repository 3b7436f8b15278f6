package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
)

// fiveTopics has a row of every kind, and one that is incomplete.
const fiveTopics = "#v=1&view=sizing&" + largeTopic + "&more.topics=profiles,12,3,2MB/s,,cleanup.policy%3Dcompact;clicks,24,3,20MB/s,zipf,;" +
	"audit,6,3,400GB/d,,remote.storage.enable%3Dtrue%20local.retention.ms%3D1d;logs,6,2,5MB/s,,segment.bytes%3D256MiB"

func axeSource(t *testing.T) string {
	t.Helper()
	source, err := os.ReadFile(filepath.Join(repo, ".ci", "js", "node_modules", "axe-core", "axe.min.js"))
	if err != nil {
		missingTool(t, "axe-core is not installed; run make js-tools")
	}
	return string(source)
}

// assertFits checks that neither the page nor an open dialog scrolls sideways.
func (p *tab) assertFits(context string) {
	p.t.Helper()
	assert.Empty(p.t, eval[[]string](p, `$$(":root, dialog[open]").filter((e) => e.scrollWidth > e.clientWidth)
		.map((e) => e.localName + " is " + e.scrollWidth + " px wide, not " + e.clientWidth)`), context)
}

// assertAccessible checks WCAG 2.2 AA and best practice, as far as axe-core can.
func (p *tab) assertAccessible(axe, theme string, width int64) {
	p.t.Helper()
	context := fmt.Sprintf("%s, %d px, %s", theme, width, eval[string](p, `location.hash.slice(0, 40)`))
	p.media("prefers-color-scheme", theme, "prefers-reduced-motion", "reduce")
	p.resize(width, 900).waitIdle()
	p.until(`await nextFrame(), !document.getAnimations().some((a) => a instanceof CSSTransition)`) // colours are still changing
	if !p.is(`window.axe`) {
		p.do(chromedp.Evaluate[chromedp.Void](axe))
	}
	assert.Empty(p.t, eval[[]string](p, `(await axe.run(document, {resultTypes: ["violations"],
		runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]}))
		.violations.flatMap((v) => v.nodes.slice(0, 3).map((n) => v.id + ": " + n.target + ": " + n.failureSummary))`), context)
	p.assertFits(context)
}

func TestAccessibilityOfEachView(t *testing.T) {
	detail(t)
	axe := axeSource(t)
	p := visit(t, "")
	p.assertAccessible(axe, "light", 1440)
	for _, link := range []string{fiveTopics, "#v=1&retention.ms=soon", tieredLink, ibmLink, clusterLink} {
		p.follow(link)
		p.assertAccessible(axe, "dark", 320)
	}
	p.follow(runningLink)
	p.waitFor("#running-chart svg")
	p.assertAccessible(axe, "dark", 320)
}

func TestAccessibilityOfEveryState(t *testing.T) {
	exhaustive(t)
	axe := axeSource(t)
	click := func(css string) func(*tab) { return func(p *tab) { p.click(css) } }
	open := (*tab).openDetails
	dropFile := func(path string) func(*tab) {
		return func(p *tab) { p.drop("input", projectFile(t, path)); p.waitGone("#running-is-example") }
	}
	const service, tiered, embedded = "#v=1&view=service", "#v=1&view=tiered", "embed/#" + sizedScenario + "&lock=retention.ms&view="
	for name, c := range map[string]struct {
		path  string
		enter func(*tab)
	}{
		"start":             {"", nil},
		"topics":            {fiveTopics, open},
		"share files":       {clusterLink, func(p *tab) { p.pasteAsFiles(logDirs); p.click("#share") }},
		"no snapshot":       {runningLink, click("#running-clear")},
		"snapshot":          {runningLink, open},
		"what-if":           {runningLink, func(p *tab) { p.set(whatIf("orders:retention.ms"), "3d"); p.unfold("running-free") }},
		"managed services":  {runningLink, click("#check-services")},
		"share snapshot":    {runningLink, func(p *tab) { p.click("#share"); p.waitFor("#share-preview") }},
		"old snapshot":      {runningLink, dropFile("calc/internal/model/snapshot/testdata/collected.json")},
		"only a listing":    {runningLink, dropFile("calc/internal/load/observe/testdata/cluster/ls-2.txt")},
		"only sizes":        {runningLink, dropFile(measuredFile + "log-dirs.txt")},
		"unreadable files":  {runningLink, dropFile("go.mod")},
		"offline notice":    {"offline.html", nil},
		"defaults":          {defaults, nil},
		"errors":            {"#v=1&retention.ms=soon&segment.bytes=1&record.headers=x&foo=1", nil},
		"everything open":   {defaults + "&retention.bytes=10GiB", open},
		"cannot simulate":   {"#v=1&produce=1TiB/s&horizon=10y", nil},
		"measured size":     {"#v=1&topic.size=39GB&retention.ms=1d", nil},
		"sizing unknown":    {"#v=1&view=sizing&partitions=3", nil},
		"sizing throughput": {"#v=1&view=sizing&disk=2TB&retention.ms=3d", nil},
		"compacted":         {"#v=1&cleanup.policy=compact&record.keys=100000", nil},
		"try":               {"#v=1&disk=100GiB", func(p *tab) { p.set(tryField("retention.ms"), "1d") }},
		"breakdown":         {defaults + "&retention.bytes=10GiB", click("[popovertarget=why-oldest]")},
		"invalid limit":     {defaults, func(p *tab) { p.typeOver(tryField("retention.ms"), "x") }},
		"help":              {defaults, click("#f-retention-ms-field .help")},
		"record and change": {"#v=1&record=2h%20ago&change=retention.ms%3D1h", nil},
		"paste":             {defaults, func(p *tab) { p.paste("log.retention.hours=24\nlog.retention.byts=5\n") }},
		"share":             {defaults, func(p *tab) { p.click("#share"); p.waitFor("#share-preview") }},
		"tiered off":        {tiered + "&partitions=3", open},
		"tiered at risk":    {tieredLink + "&tiered.topics=orders,retention.ms:30d", open},
		"tiered errors":     {tieredLink + "&topic.name=a%20b&tiered.topics=,produce:x;clicks,x:1", nil},
		"tiered by steps":   {tiered + "&remote.storage.enable=true&steps=1h%20copied-to%205", nil},
		"self-managed":      {service + "&partitions=3", nil},
		"ibm":               {ibmLink + "&topics=orders!12!retention.bytes:10GiB;x!y&ask.set=nonsense&ask.create=a!3&daily.volume=200MB&keep=5d", open},
		"apsaramq":          {service + "&service=apsaramq&disk=300GB&produce=1MB/s&horizon=10d", nil},
		"msk":               {service + "&service=amazon-msk&disk=1000GiB&produce=10MB/s&auto.scaling.target=60&partitions=6", nil},
		"aiven":             {service + "&service=aiven&disk=1TiB&remote.storage.enable=true&local.retention.ms=1d", nil},
		"unknown service":   {service + "&service=ibm&storage=0&plan=gold", nil},
		"service limits":    {"services.html", nil},
		"manual contents":   {"docs/", nil},
		"manual guide":      {"docs/guide.html", nil},
		"manual tables":     {"docs/settings.html", nil},
		"cluster":           {clusterLink, open},
		"many brokers":      {clusterLink + "&c-brokers=30&c-if=lose,10,2", nil},
		"cluster errors":    {clusterLink + "&c-where=1:/data/a", func(p *tab) { p.set(firstThroughput, "fast") }},
		"embedded result":   {embedded + "answer,chart,film", nil},
		"embedded row":      {embedded + "log", nil},
		"embedded chart":    {embedded + "chart", nil},
		"embedded segments": {embedded + "film", nil},
		"embedded table":    {embedded + "table", nil},
		"embedded form":     {embedded + "form", nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := visit(t, c.path)
			if c.enter != nil {
				c.enter(p)
			}
			p.assertAccessible(axe, "light", 1440)
			p.assertAccessible(axe, "dark", 320)
		})
	}
}
