package e2e

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const curve = "#picture .outlook"

// typeToday enters a cluster into a new plan, and declares it to be today's.
func (p *tab) typeToday() {
	p.fill("topic.name", "clicks")
	p.fill("retention.ms", "3")
	p.click("#declare-today")
	p.enter("#today-brokers", "6")
	p.enter("#today-disk", "2")
	p.click("#start-today")
	p.waitText("#case-time", "66 %")
}

// typedCluster starts a change to the cluster of typedToday.
func typedCluster(t *testing.T) *tab {
	p := visit(t, planLink)
	p.click("#add-topic")
	p.enter("#f-topics-1-topic-produce", "1kB/s")
	p.typeToday()
	return p
}

const typedToday = "clicks:throughput=10MB/s clicks:retention=3d topic-2:throughput=1kB/s topic-2:retention=7d partitions=24 replicas=3 brokers=6 disk=2TB"

func TestChangeFromTypedFiguresIsKept(t *testing.T) {
	journey(t)
	const overflow = "Full after 8 d"
	p := visit(t, planLink)
	p.run(recordExports)
	p.typeToday()
	p.fill("topic.produce", "2")
	p.fill("retention.ms", "12")
	p.waitText(curve, overflow)
	assert.Contains(t, p.text("#sentence"), "full after 8 days")
	assert.Contains(t, p.text("#changes"), "Retention time changed from 3d to 12d")

	p.click("#undo")
	p.waitText(curve, "Settles at 14 %")
	p.click("#redo")
	p.waitText(curve, overflow)
	file := p.export("#plan-save")
	p.waitLink("baseline.plan=", "retention.ms=12d")
	p.reload().waitText(curve, overflow)
	p.click("#plan-new")
	p.waitGone("#changes")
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

// assertLevels waits until the page has the levels and the time until full of a comparison.
func (p *tab) assertLevels(c compared) {
	p.t.Helper()
	percent := func(bytes float64) string { // shares are whole thousandths
		return fmt.Sprint(math.Round(math.Round(1000*bytes/c.Bars[0].Size) / 10))
	}
	p.waitText("#case-time", fmt.Sprintf("%s → %s %%", percent(c.Bars[0].Used), percent(c.Transition.Highest)))
	p.waitIdle()
	assert.Contains(p.t, p.text(curve), "Today "+percent(c.Bars[0].Used)+" %")
	assert.Regexp(p.t, `[Ss]ettles? at `+percent(c.Transition.Settled)+" %", p.text(curve))
	full := regexp.MustCompile(`ull after( \d+ (days?|hours?|minutes?))+`).FindString(strings.Join(strings.Fields(c.Headline), " "))
	assert.Contains(p.t, p.text("#sentence"), full)
	short := strings.NewReplacer(" days", " d", " day", " d", " hours", " h", " hour", " h", " minutes", " min", " minute", " min")
	assert.Contains(p.t, p.text(curve), short.Replace(full))
	assert.Equal(p.t, full != "", strings.Contains(p.text(curve), "Full after"))
}

func TestChangesHaveTheLevelsOfTheCLI(t *testing.T) {
	detail(t)
	dir, files := t.TempDir(), []string{"kafka-1.txt", collected(1, 12, nineteenDays), "kafka-2.txt", collected(2, 12, nineteenDays)}
	for file := range slices.Chunk(files, 2) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, file[0]), []byte(file[1]), 0o644))
	}
	for name, c := range map[string]struct {
		start               func(*testing.T) *tab
		today, rate, longer string // the throughput of a new topic, and a longer retention
		replicas, newRate   string
	}{
		"typed": {typedCluster, typedToday, "1MB/s", "12d", "partitions=24 new:replicas=3", "#f-topics-2-topic-produce"},
		"collected": {func(t *testing.T) *tab {
			p := visit(t, runningLink+"&files=none")
			p.drop(files...)
			p.waitFor("#running-chart")
			p.click("#plan-from-cluster")
			p.waitFor("#changes")
			return p
		}, "kafka-1.txt kafka-2.txt", "50kB/s", "50d", "partitions=12 new:replicas=2", "#f-topics-1-topic-produce"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := c.start(t)
			p.run(recordExports)
			try := func(with string, edits ...func()) {
				t.Helper()
				before := p.text("#changes")
				for _, edit := range edits {
					edit()
				}
				want := askCLI(t, dir, "compare "+c.today+" --with "+with)
				p.assertLevels(want)
				require.NoError(t, os.WriteFile(filepath.Join(dir, name+".json"), []byte(p.export("#plan-save")), 0o644))
				assert.Equal(t, want.Transition, askCLI(t, dir, "cluster "+name+".json").Transition, "the saved plan")
				for range edits {
					p.click("#undo")
				}
				p.waitText("#changes", before)
			}
			try("new:throughput="+c.rate+" new:retention=7d new:"+c.replicas, func() { p.click("#add-topic") }, func() { p.enter(c.newRate, c.rate) })
			try("clicks:retention="+c.longer, func() { p.fill("retention.ms", c.longer) })
			try("throughput=2x", func() { p.fill("throughput.factor", "2") })
			try("clicks:throughput=0.2x clicks:retention="+c.longer, func() { p.fill("topic.produce", "0.2x") }, func() { p.fill("retention.ms", c.longer) })
		})
	}
}

func TestChangeIsAccessible(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), visit(t, "")
	p.click(`a[href*="baseline.plan"]`)
	p.waitText(curve, "Would settle")
	p.assertState(axe, "a change")
	p.click("#edit-today")
	p.waitFocus("#show-change")
	p.assertState(axe, "today's cluster")
	p.click("#show-change")
	p.click("#start-empty")
	p.waitFocus("#declare-today")
	p.click("#plan-new")
	p.click("#declare-today")
	p.enter("#today-disk-used", "60")
	p.click("#start-today")
	p.waitFocus("#today-disk")
	p.assertState(axe, "the dialog for today's cluster")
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
