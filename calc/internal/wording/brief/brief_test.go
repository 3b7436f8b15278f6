package brief_test

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

var verdict = brief.Finding{Fact: brief.Text("Verdict")}

func disk(gigabytes units.Bytes, gaps ...gap.Gap) brief.Draft {
	return with(brief.Draft{
		Question: "Input", Limit: goal.LimitAt(80), Units: format.Decimal, Gaps: gaps,
		Bars: []brief.Bar{{Label: "1 /data", Peak: gigabytes * 1e9, Size: 100e9}, {Label: "Rack lost", Peak: 200e9, Size: 100e9, Aside: true}},
	}, answer(verdict))
}

func answer(headline brief.Finding) brief.Entry {
	return brief.Entry{Rank: brief.Answer, Headline: headline}
}

func with(d brief.Draft, entries ...brief.Entry) brief.Draft {
	for _, e := range entries {
		d.Add(e)
	}
	return d
}

func TestStatus(t *testing.T) {
	open := gap.Gap{Missing: "the throughput of audit", About: gap.Usage}
	small, other := gap.Gap{Missing: "a", AtMost: 30e9}, gap.Gap{Missing: "b", AtMost: 30e9}
	sizing := disk(50, gap.Gap{Missing: "df", About: gap.Capacity})
	sizing.Ignores = gap.Capacity
	for name, c := range map[string]struct {
		draft brief.Draft
		want  string
	}{
		"at the limit":              {disk(80), brief.OK},
		"above the limit":           {disk(81), brief.Tight},
		"full":                      {disk(100), brief.Fails},
		"open gap":                  {disk(10, open), brief.Unknown},
		"open gap on a tight disk":  {disk(90, open), brief.Unknown},
		"open gap on a full disk":   {disk(120, open), brief.Fails},
		"failure that is assumed":   {disk(120, gap.Gap{Missing: "a", MayExcuse: true}), brief.Unknown},
		"small gap":                 {disk(50, small), brief.OK},
		"small gaps add up":         {disk(50, small, other), brief.Unknown},
		"gap about something else":  {sizing, brief.OK},
		"failure without any disks": {with(brief.Draft{}, brief.Entry{Status: brief.Fails, Headline: verdict}), brief.Fails},
	} {
		b := c.draft.Brief()
		assert.Equal(t, c.want, b.Status, name)
		assert.Equal(t, c.want == brief.Unknown, b.Headline != "Verdict", name)
	}
}

func TestHeadlineNamesWhatIsMissingAndWhatIsAssumed(t *testing.T) {
	d := disk(40, gap.Gap{Missing: "the throughput of audit", Next: gap.Set("audit", "topic.produce=RATE")})
	d.Add(brief.Entry{Holds: brief.Finding{Fact: brief.Text("the disk needs at least 40\u00a0%")}})
	d.WhatIf = []string{"retention.ms=2d"}
	assert.Equal(t, `With retention.ms=2d (what-if): The result is unknown without the throughput of
audit. So far, the disk needs at least 40 %
Input

  1 /data    ▒▒▒▒▒▒▒▒············   40 %   40 GB
  Rack lost  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▶ 200 %  200 GB

Add      audit:throughput=RATE
`, d.Brief().Screen(brief.Style{}))
	assert.Contains(t, string(d.Brief().Report(brief.Handover{})), "\n**With retention time 2 days (what-if): The result is unknown")
}

func TestAnyDraftFitsTheWidthOfTheScreen(t *testing.T) {
	long := strings.Repeat("word \x1b ", 200)
	d := disk(120)
	d.Add(brief.Entry{Status: brief.Fails, Headline: brief.Finding{Fact: brief.Text(long)}, Causes: []brief.Part{brief.Text(long)}})
	d.Question, d.Extra = long, strings.Repeat("x\n", 9)
	for i := range 50 {
		d.Bars = append(d.Bars, brief.Bar{Label: "1 " + strings.Repeat("/directory", 12), Used: 1e9, Peak: 2e9, Size: 3e9, Note: "full in 3 to 6 d"})
		d.Assumed = append(d.Assumed, core.Assumption{Key: "retention.ms", Value: "7d"})
		fix := brief.Fix{Settings: conf.Edits{conf.Disk.ToText(fmt.Sprintf("%dTB", i+2))}, Effect: "peaks at 80 %", Change: effect.Effect{Loss: effect.Retained}}
		d.Add(brief.Entry{Says: brief.Text(fmt.Sprint(i, long)), Fixes: []brief.Fix{fix}})
	}
	screen := d.Brief().Screen(brief.Style{})
	assert.Equal(t, 3, strings.Count(screen, "\n! "), "the cause, and two findings")
	assert.Equal(t, 3, strings.Count(screen, "deletes records"), "three fixes")
	assert.NotContains(t, screen, "\x1b")
	assert.Contains(t, screen, "Fix      disk=2TB  peaks at 80 %; deletes records")
	for line := range strings.SplitSeq(screen, "\n") {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), layout.Columns, line)
	}
	assert.Contains(t, d.Brief().Screen(brief.Style{Color: true}), "\x1b[31m▒")
}
