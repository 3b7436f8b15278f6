package brief_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

var (
	tooSmall = brief.Finding{
		Verdict: brief.Fit{Status: brief.Fails},
		Fact:    brief.Usage{Disk: brief.FullestBroker, Amount: brief.Amount{Bytes: 120e9, Size: 100e9}},
	}
	throughput = gap.Gap{Missing: "the throughput", Next: gap.Set("", "topic.produce=RATE")}
	unread     = gap.Gap{Missing: "the file orders.yaml"}
)

const tooSmallText = "The data does not fit: the fullest broker peaks at 120 % (120 GB of 100 GB)"

// words returns a part of some length.
func words(word string, n int) brief.Part { return brief.Text(strings.Repeat(word+" ", n)) }

func TestLongHeadlineLosesWholeParts(t *testing.T) {
	five := func(word string) string { return strings.TrimSpace(strings.Repeat(word+" ", 5)) }
	for name, c := range map[string]struct {
		only, also      brief.Part
		premise, price  brief.Part
		headline, below string
	}{
		"all fit": {
			only: brief.Text("if"), also: brief.Text("also"), premise: brief.Text("assuming"), price: brief.Text("cost"),
			headline: ", if, assuming; also; cost",
		},
		"the premise is first": {
			also: words("also", 5), premise: words("assuming", 20), price: brief.Text("cost"),
			headline: "; " + five("also") + "; cost",
		},
		"then the price": {
			also: words("also", 5), price: words("cost", 20),
			headline: "; " + five("also"), below: "cost.",
		},
		"then a further fact": {
			only: words("if", 5), also: words("also", 20),
			headline: ", " + five("if"), below: "also.",
		},
		"a condition is last, and is repeated with its fact": {
			only:  words("if", 40),
			below: "The fullest broker peaks at 120 % (120 GB of 100 GB), if if",
		},
	} {
		found := tooSmall
		found.Only, found.Also = []brief.Part{c.only}, []brief.Part{c.also}
		b := with(brief.Draft{Units: format.Decimal, Premise: c.premise, Price: c.price}, answer(found)).Brief()
		assert.Equal(t, tooSmallText+c.headline, b.Headline, name)
		assert.Equal(t, "The data does not fit", b.Lead, name)
		assert.Contains(t, b.Cause, c.below, name)
		assert.Equal(t, c.below == "", b.Cause == "", name)
	}
}

func TestClauseOutlastsConditionsAndGaps(t *testing.T) {
	found := tooSmall
	found.Only, found.Also = []brief.Part{words("if", 25)}, []brief.Part{words("also", 20)}
	d := with(brief.Draft{Units: format.Decimal}, answer(found), brief.Entry{Clause: brief.Text("a future timestamp blocks retention")})
	assert.Equal(t, tooSmallText+"; a future timestamp blocks retention", d.Brief().Headline)
	d.Gaps = []gap.Gap{throughput}
	assert.Equal(t, "The result is unknown without the throughput; a future timestamp blocks retention", d.Brief().Headline)
}

func TestOutlineReplacesALongFact(t *testing.T) {
	d := with(brief.Draft{}, answer(brief.Finding{
		Verdict: brief.Verdict("A rejects this input."),
		Fact:    brief.Outline{Long: words("rule", 40), Short: brief.Rule{Key: "retention.ms"}},
	}))
	b := d.Brief()
	assert.Equal(t, "A rejects this input. The cause is retention.ms", b.Headline)
	assert.Equal(t, 40, strings.Count(b.Cause, "rule"))
}

func TestHeadlineThatHoldsForMissingInput(t *testing.T) {
	own := answer(verdict)
	own.Holds.Fact, own.Despite = brief.Title("Records stay for 1 d"), []brief.Open{{Gap: throughput, Tells: "for the disk usage"}}
	d := with(brief.Draft{}, own)
	b := d.Brief()
	assert.Equal(t, brief.Unknown, b.Status)
	assert.Equal(t, "Records stay for 1 day", b.Headline)
	assert.Contains(t, b.Screen(brief.Style{}), "Add      throughput=RATE  for the disk usage")

	d.Gaps = append(d.Gaps, unread)
	assert.Equal(t, "The result is unknown without the file orders.yaml. So far, records stay for 1 day", d.Brief().Headline)

	d.Add(brief.Entry{Rank: brief.Risk, Holds: brief.Finding{Fact: words("long", 30)}, Despite: own.Despite})
	b = d.Brief()
	assert.Equal(t, "The result is unknown without the file orders.yaml", b.Headline)
	assert.Equal(t, 30, strings.Count(b.Cause, "long"))
}

func TestNoGapHidesAnAlert(t *testing.T) {
	d := brief.Draft{Gaps: []gap.Gap{unread}, WhatIf: []string{"retention.ms=1d"}}
	b := with(d, answer(tooSmall), brief.Entry{Rank: brief.Loss, Alerts: []brief.Part{brief.DeletesRecords{}}}).Brief()
	assert.Equal(t, "With retention.ms=1d (what-if): The change deletes records. The result is unknown without the file orders.yaml", b.Headline)
	assert.Equal(t, "With retention.ms=1d (what-if):", b.WhatIfLead)
	assert.Equal(t, "The change deletes records", b.Lead)
}

func TestNamesKeepTheirCase(t *testing.T) {
	w := brief.Words{Units: format.Decimal}
	assert.Equal(t, "orders needs 2 GB.", w.Sentences(w.Say("%s needs %s", "orders", units.Bytes(2e9))))
	assert.Equal(t, "The disk is full after 1 d.", w.Sentences(brief.FillsUp{Disk: brief.TheDisk, At: units.Day}))
	assert.Equal(t, "Ánd the disk.", w.Sentences(w.Say("ánd %s", brief.TheDisk)))
	assert.Equal(t, "The disk: orders.", w.Sentences(w.Say("%[2]s: %[1]s", "orders", brief.TheDisk)), "a translation may reorder the values")
}

func TestMeasuredVolumeIsFullWithoutRoomForABatch(t *testing.T) {
	const size = units.Bytes(500e9)
	for free, want := range map[units.Bytes]struct{ status, share string }{
		20 * units.KiB:  {brief.Fails, "100 %"},
		units.MiB + 11:  {brief.Fails, "100 %"},
		units.MiB + 12:  {brief.Tight, "99 %"},
		200 * units.GiB: {brief.OK, "57 %"},
	} {
		b := brief.Draft{Limit: goal.LimitAt(80), Bars: []brief.Bar{{Label: "Disk", Used: size - free, Size: size}}}.Brief()
		assert.Equal(t, want.status, b.Status, "%d free", free)
		assert.Contains(t, b.Screen(brief.Style{}), " "+want.share, "%d free", free)
	}
	planned := brief.Draft{Limit: goal.LimitAt(80), Bars: []brief.Bar{{Peak: size - 1, Size: size}}}
	assert.Equal(t, brief.Tight, planned.Brief().Status, "a simulation counts every byte")
}

func TestWorstStatus(t *testing.T) {
	order := []string{brief.OK, brief.Tight, brief.Unknown, brief.Fails}
	for i, worse := range order {
		for _, better := range order[:i+1] {
			assert.Equal(t, worse, brief.Worst(better, worse))
			assert.Equal(t, worse, brief.Worst(worse, better))
		}
	}
}

func TestUsageAboveTheLimitComesBeforeAGap(t *testing.T) {
	for used, want := range map[units.Bytes]string{
		80e9: "The result is unknown without the throughput. So far, the disk is at 80 % (80 GB of 100 GB) now",
		81e9: "The disk is at 81 % (81 GB of 100 GB) now; the rest is unknown without the throughput",
	} {
		d := brief.Draft{Limit: goal.LimitAt(80), Units: format.Decimal, Bars: []brief.Bar{{Used: used, Size: 100e9}}, Gaps: []gap.Gap{throughput}}
		d.Add(brief.Entry{Holds: brief.Finding{Fact: brief.Usage{Disk: brief.TheDisk, Amount: brief.Amount{Bytes: used, Size: 100e9}, Basis: brief.Measured}}})
		assert.Equal(t, want, d.Brief().Headline)
	}
}
