package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the laws of one verdict: it depends neither on how a change is written, nor on the output that is read.

// judged is the JSON of a command.
type judged struct {
	exit    int
	Brief   answer.Brief
	Figures []struct {
		ID    string
		After *int64
	}
	Added   []struct{ ID string } `json:"findings_added"`
	Deletes bool                  `json:"deletes_records"`
}

func judge(t *testing.T, args ...string) (j judged) {
	t.Helper()
	exit, stdout, stderr := runIn(t, slices.Insert(slices.Clone(args), 1, "--json")...)
	require.NotEqual(t, exitBad, exit, "%s\n%s%s", args, stdout, stderr)
	require.NoError(t, json.Unmarshal([]byte(stdout), &j), args)
	j.exit, j.Brief.Headline = exit, singleSpaced(j.Brief.Headline)
	return j
}

// highest returns the percentage of the fullest disk.
func (j judged) highest() (percent float64) {
	for _, bar := range j.Brief.Bars {
		if !bar.Aside && bar.Size > 0 {
			percent = max(percent, 100*float64(bar.Peak)/float64(bar.Size))
		}
	}
	return percent
}

// sharedDisks have the topics orders and clicks, which has half of its throughput.
type sharedDisks struct {
	input        []string
	rate, days   int
	percent      float64 // of a disk today
	ordersOnDisk float64 // the percentage that the throughput of orders explains
}

var kindsOfInput = []string{"plan", "sized", "unexplained", "used", "growth", "service"}

func drawSharedDisks(t *testing.T, r *rand.Rand, kind string) sharedDisks {
	c := sharedDisks{rate: oneOfThese(r, 5, 10, 20), days: oneOfThese(r, 2, 3, 7), percent: float64(35 + r.IntN(36))}
	brokers, explained := oneOfThese(r, 3, 6, 9), float64(c.rate)*86.4*float64(c.days)*3 // in GB
	orders := explained
	if kind == "unexplained" {
		orders *= oneOfThese(r, 1.6, 2, 2.5)
	}
	disk := (orders + explained/2) / float64(brokers) / c.percent * 100
	c.ordersOnDisk = 100 * explained / float64(brokers) / disk
	sizes := []string{"", "", ""}
	if kind == "sized" || kind == "unexplained" {
		sizes = []string{",size", fmt.Sprintf(",%.0fGB", orders), fmt.Sprintf(",%.0fGB", explained/2)}
	}
	table := fmt.Sprintf("topic,partitions,replication.factor,throughput,retention.ms%s\norders,%d,3,%dMB/s,%dd%s\nclicks,%[2]d,3,%[6]dkB/s,%[4]dd%[7]s\n",
		sizes[0], 4*brokers, c.rate, c.days, sizes[1], 500*c.rate, sizes[2])
	c.input = []string{filepath.Join(tree(t, "topics.csv", table), "topics.csv"), fmt.Sprintf("brokers=%d", brokers), fmt.Sprintf("disk=%.0fGB", disk)}
	switch kind {
	case "growth":
		c.input = append(c.input, fmt.Sprintf("disk.growth=%.0fGB/day", max(1, disk*(95-c.percent)/100/float64(30+r.IntN(220)))))
		fallthrough
	case "used":
		c.percent += 5
		c.input = append(c.input, "today=steady-state", fmt.Sprintf("disk.used=%.0f%%", c.percent))
	case "service":
		c.input = append(c.input, "--service", "msk")
	}
	return c
}

func (c sharedDisks) ask(t *testing.T, verb string, more ...string) judged {
	t.Helper()
	return judge(t, slices.Concat([]string{verb}, c.input, more)...)
}

func eachKindOfInput(t *testing.T, law func(t *testing.T, r *rand.Rand, kind string, c sharedDisks)) {
	t.Parallel()
	for k, kind := range kindsOfInput {
		for seed := range uint64(testsize.Pick(1, 3)) {
			t.Run(fmt.Sprint(kind, seed), func(t *testing.T) {
				t.Parallel()
				r := rand.New(rand.NewPCG(seed, uint64(k)))
				law(t, r, kind, drawSharedDisks(t, r, kind))
			})
		}
	}
}

func TestAChangeHasOneVerdictInEverySpelling(t *testing.T) {
	eachKindOfInput(t, func(t *testing.T, r *rand.Rand, kind string, c sharedDisks) {
		factor := oneOfThese(r, 1.25, 1.5, 2, 3)
		longer := fmt.Sprintf("retention=%.0fh", float64(24*c.days)*factor)
		other := oneOfThese(r, "retention=1d", "throughput=0.7x", fmt.Sprintf("throughput=%gx", factor), "throughput=3x for=1d")
		for _, change := range []string{longer, other} {
			named := c.ask(t, "compare", strings.Fields("--with orders:"+strings.ReplaceAll(change, " ", " orders:"))...)
			selected := c.ask(t, "compare", strings.Fields("--topic orders --with "+change)...)
			assert.Equal(t, named.Brief.Status, selected.Brief.Status, change)
			assert.Equal(t, named.exit, selected.exit, change)
			assert.Equal(t, named.Brief.Full, selected.Brief.Full, change)
			assert.InDelta(t, named.highest(), selected.highest(), 1, change)
			selected.assertFollowsBrief(t)
			if change == longer {
				retention := strings.TrimPrefix(change, "retention=")
				step := c.ask(t, "compare", "--with", "orders:steps=0 retention.ms="+retention)
				for spelling, other := range map[string]judged{"--before": c.inPullRequest(t, retention), "a step": step} {
					assertSameVerdict(t, named.Brief, other.Brief, spelling)
					assert.InDelta(t, named.highest(), other.highest(), 2, spelling)
				}
			}
			if change == longer {
				assert.Greater(t, selected.highest(), c.percent+(factor-1)*c.ordersOnDisk-6, "the other data and the longer retention both count")
			}
			if change == longer && kind == "growth" {
				assert.Equal(t, answer.StatusFails, selected.Brief.Status, "the growth alone fills a disk")
			}
		}
	})
}

// assertFollowsBrief checks the figures of a comparison against its first screen.
func (j judged) assertFollowsBrief(t *testing.T) {
	t.Helper()
	for _, f := range j.Figures {
		if isFull := j.Brief.Full.IsKnown && j.Brief.Full.At != units.Never; f.ID == "disk_full_after" && isFull {
			assert.Equal(t, new(int64(j.Brief.Full.At)), f.After)
		} else if f.ID == "disk_full_after" {
			assert.Nil(t, f.After)
		}
		i := slices.IndexFunc(j.Brief.Bars, func(b answer.Bar) bool { return b.Label == "After" })
		if f.ID == "fullest_broker" && i >= 0 {
			assert.InEpsilon(t, int64(j.Brief.Bars[i].Peak), *f.After, 0.02)
		}
	}
}

func TestOneTopicNeverHasAMilderStatusThanItsCluster(t *testing.T) {
	severity := []string{answer.StatusOK, answer.StatusTight, answer.StatusUnknown, answer.StatusFails}
	eachKindOfInput(t, func(t *testing.T, r *rand.Rand, kind string, c sharedDisks) {
		if kind == "used" { // without a change or a growth, the used space may or may not include the topics
			exit, _, _ := runIn(t, slices.Concat([]string{"simulate", "--topic", "clicks"}, c.input)...)
			assert.Equal(t, exitBad, exit)
			return
		}
		limit := oneOfThese(r, "max.disk.usage=30%", "max.disk.usage=80%")
		whole, own := c.ask(t, "cluster", limit), c.ask(t, "simulate", limit, "--topic", "clicks")
		assert.GreaterOrEqual(t, slices.Index(severity, own.Brief.Status), slices.Index(severity, whole.Brief.Status), own.Brief.Headline)
		assert.Equal(t, whole.exit, own.exit)
	})
}

func TestARecordBeyondTheRetentionWithholdsOKInEverySpelling(t *testing.T) {
	t.Parallel()
	table := filepath.Join(tree(t, "topics.csv", "topic,partitions,replicas,throughput,retention\norders,24,3,5MB/s,3d\nclicks,24,3,5MB/s,1d\n"), "topics.csv")
	for _, question := range []string{
		"cluster disk=4TB", "size", "simulate disk=4TB --topic orders", "simulate disk=4TB --topic clicks", "compare disk=4TB --with orders:retention=4d",
		"compare disk=4TB --with clicks:retention=2d", "compare disk=4TB --topic orders --with retention=4d", "compare disk=4TB --with disk=5TB",
	} {
		for age, status := range map[string]string{"20d": answer.StatusUnknown, "3d": answer.StatusOK} {
			args := slices.Insert(strings.Fields(question), 1, table, "brokers=6", "today=steady-state", "orders:oldest.record="+age)
			assert.Equal(t, status, judge(t, args...).Brief.Status, args)
		}
	}
}

func TestATotalThatEndsReachesAllTopicsBesideASelectedOne(t *testing.T) {
	t.Parallel()
	c := drawSharedDisks(t, rand.New(rand.NewPCG(1, 1)), "plan")
	total := fmt.Sprintf("cluster.produce=%dMB/s", 3*c.rate)
	assert.InDelta(t, c.ask(t, "compare", "--with", total, "for=1d").highest(), c.ask(t, "compare", "--topic", "orders", "--with", total, "for=1d").highest(), 0.1)
}

func TestAChangedTopicKeepsItsFixBesideALargerOne(t *testing.T) {
	t.Parallel()
	table := filepath.Join(tree(t, "topics.csv", "topic,partitions,replicas,throughput,retention\norders,24,3,1MB/s,6h\nclicks,24,3,1MB/s,1d\n"), "topics.csv")
	for _, change := range []string{"--topic orders --with partitions=48", "--with orders:partitions=48"} {
		fixes := judge(t, append([]string{"compare", table, "brokers=6", "disk=80GB"}, strings.Fields(change)...)...).Brief.Fixes
		assert.Contains(t, fmt.Sprint(fixes), "orders:segment.bytes=", change)
	}
}

func TestALongerHorizonDoesNotMoveAnEarlyDate(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(2, 6)) {
		r := rand.New(rand.NewPCG(seed, 2))
		// The logs swing by whole segments, so the sum of their peaks in a long interval is well above their real sum.
		input := strings.Fields(fmt.Sprintf("brokers=3 disk=%dGB replicas=3 clicks:throughput=1MB/s clicks:partitions=12 clicks:retention=6h "+
			"orders:throughput=%dkB/s orders:partitions=6 orders:retention=20d", 70+r.IntN(30), 100+r.IntN(100)))
		for _, question := range [][]string{{"cluster"}, {"simulate", "--topic", "orders"}} {
			usual := judge(t, slices.Concat(question, input, []string{"horizon=30d"})...).Brief.Full
			require.Less(t, usual.At, 15*units.Day, input)
			for _, horizon := range []string{"horizon=1y", "horizon=3y"} {
				assert.Equal(t, usual, judge(t, slices.Concat(question, input, []string{horizon})...).Brief.Full, "%s %s %s", question, input, horizon)
			}
		}
	}
}

func TestEveryQuestionHasTheDateOnWhichAServiceBlocksWrites(t *testing.T) {
	t.Parallel()
	plan := strings.Fields("--service aiven brokers=3 disk=900GB replicas=3 partitions=12 throughput=4MB/s")
	for _, verb := range []string{"simulate", "cluster", "size", "check"} {
		blocked := judge(t, slices.Concat([]string{verb}, plan, []string{"retention=60h"})...)
		assert.Equal(t, exitFinding, blocked.exit, verb)
		assert.InDelta(t, 0.95*900e9/4e6/86400, daysUntilEnd(blocked.Brief.Headline), 0.1, blocked.Brief.Headline)
		assert.Equal(t, answer.StatusOK, judge(t, slices.Concat([]string{verb}, plan, []string{"retention=1d"})...).Brief.Status, verb)
	}
}
