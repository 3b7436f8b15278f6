package main

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the laws of scheduled changes: a report names each, and one that loses records leads the answer.

var wordsOfLoss = regexp.MustCompile(`(?i)deletes (any |all )?records|records of [^.|]* (are|can be) lost`)

// lineWith returns the first line of a command's report that has all the given texts, or "".
func lineWith(t *testing.T, args []string, texts ...string) string {
	_, report, _ := runIn(t, slices.Insert(slices.Clone(args), 1, "--format", "md")...)
	for line := range strings.Lines(report) {
		line = singleSpaced(strings.ReplaceAll(line, `\`, ""))
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(line, text) }) {
			return line
		}
	}
	return ""
}

// assertStatesStep checks that the report has a step with its day, and that the answer speaks of a loss exactly if there is one.
func assertStatesStep(t *testing.T, args []string, day int, word string, loses bool) judged {
	t.Helper()
	when := fmt.Sprintf("fter %d days", day)
	a, row := judge(t, args...), lineWith(t, args, "| A"+when, word)
	assert.NotEmpty(t, row, args)
	assert.Equal(t, loses, wordsOfLoss.MatchString(row), "%s\n%s", args, row)
	assert.Equal(t, loses, wordsOfLoss.MatchString(a.Brief.Headline), "%s\n%s", args, a.Brief.Headline)
	if said := singleSpaced(a.Brief.Headline + " " + a.Brief.Cause); loses {
		assert.Contains(t, said, when, args)
		assert.Contains(t, said, "orders", args)
	}
	return a
}

func TestAStepOfATopicIsReportedAndItsLossLeads(t *testing.T) {
	t.Parallel()
	for i, step := range []struct {
		typed, word string
		loses       bool
	}{
		{"retention.ms=5d", "5 days", true}, {"retention.bytes=7GB", "7 GB", true}, {"cleanup.policy=compact,delete", "compact", true},
		{"delete-records 5037", "5037", true}, {"delete-topic", "deleted", true},
		{"retention.ms=45d", "45 days", false}, {"segment.bytes=2GB", "2 GB", false}, {"restart 47s", "restarts", false},
	} {
		for seed := range uint64(testsize.Pick(1, 3)) {
			r := rand.New(rand.NewPCG(seed, uint64(i)))
			day, verb := 11+r.IntN(19), []string{"compare", "cluster", "size"}[(i+int(seed))%3]
			args := strings.Fields(fmt.Sprintf("%s brokers=6 replicas=3 orders:throughput=2MB/s orders:partitions=12 orders:retention=%dd "+
				"audit:throughput=1MB/s audit:retention=10d audit:partitions=6", verb, 31+r.IntN(10)))
			if verb != "size" {
				args = append(args, "disk=20TB")
			}
			if verb == "compare" {
				args = append(args, oneOfThese(r, "disk.used=45%", "max.disk.usage=80%"), "today=steady-state", "--with")
			}
			args = append(args, fmt.Sprintf("orders:steps=%dd %s", day, step.typed))
			assert.Equal(t, exitDone, assertStatesStep(t, args, day, step.word, step.loses).exit, args)
		}
	}
}

// planWithSteps writes a description of six roomy brokers.
func planWithSteps(t *testing.T, replicas int, steps string) string {
	return filepath.Join(tree(t, "plan.json", fmt.Sprintf(`{"format": "partsize-cluster/1",
		"brokers": [{"count": 6, "log.dirs": "/a,/b", "size": "20TB", "racks": ["x", "y", "z"]}],
		"topics": [{"name": "orders", "partitions": 24, "replication.factor": %d, "produce": "2MB/s", "settings": {"retention.ms": "35d"}},
			{"name": "audit", "partitions": 6, "replication.factor": 3, "produce": "1MB/s", "settings": {"retention.ms": "10d"}}],
		"steps": [%s]}`, replicas, steps)), "plan.json")
}

func TestAStepOfAClusterIsReportedAndItsLossLeads(t *testing.T) {
	t.Parallel()
	for i, step := range []struct {
		typed, word string
		replicas    int
		loses       bool
	}{
		{`"topic": "orders", "settings": {"retention.ms": "5d"}`, "5 days", 3, true}, {`"delete": "orders"`, "deleted", 3, true},
		{`"lose_broker": 2`, "roker 2", 1, true}, {`"fail_dir": "/a", "broker": 2`, "/a", 1, true}, {`"lose_rack": "y"`, "ack y", 1, true},
		{`"lose_broker": 2`, "roker 2", 3, false}, {`"lose_rack": "y"`, "ack y", 3, false}, {`"topic": "orders", "traffic": "3/2"`, "3/2", 3, false},
	} {
		day := 11 + rand.New(rand.NewPCG(1, uint64(i))).IntN(19)
		plan := planWithSteps(t, step.replicas, fmt.Sprintf(`{"at": "%dd", %s}`, day, step.typed))
		a := assertStatesStep(t, []string{"cluster", plan}, day, step.word, step.loses)
		assert.Equal(t, step.replicas == 1, a.Brief.Status == answer.StatusFails, "%s: %s", step.typed, a.Brief.Headline)

		request := []string{"compare", plan, "--before", planWithSteps(t, step.replicas, "")}
		added := judge(t, request...)
		assert.Equal(t, step.loses, added.Deletes, step.typed)
		assert.Equal(t, a.exit, added.exit, step.typed)
		assert.Equal(t, step.loses, wordsOfLoss.MatchString(added.Brief.Headline), added.Brief.Headline)
		assert.Equal(t, step.loses, lineWith(t, request, fmt.Sprintf("fter %d days", day), "orders") != "", "the comment on a pull request: %s", step.typed)
		assert.False(t, judge(t, "compare", plan, "--before", plan).Deletes, "the old files have the same step")
	}
}

func TestAStepAtTheStartIsAPlainChangeAndALaterOneWaits(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(2, 6)) {
		r := rand.New(rand.NewPCG(seed, 3))
		cut, percent := fmt.Sprintf("retention.ms=%dd", 2+r.IntN(5)), oneOfThese(r, 45, 88)
		ask := func(change string) judged {
			today := fmt.Sprintf("compare brokers=6 replicas=3 throughput=3MB/s partitions=12 retention=20d today=steady-state disk=%dGB --with", 2592*100/percent)
			return judge(t, append(strings.Fields(today), change)...)
		}
		plain, atOnce, later := ask(cut), ask("steps=0d "+cut), ask("steps=12d "+cut)
		assert.Equal(t, plain.Brief.Status, atOnce.Brief.Status, cut)
		assert.InDelta(t, plain.highest(), atOnce.highest(), 2, cut)
		assert.Equal(t, map[int]string{45: answer.StatusOK, 88: answer.StatusTight}[percent], later.Brief.Status, later.Brief.Headline)
		assert.NotContains(t, singleSpaced(later.Brief.Cause), "highest after", "the usage is level until the step")
	}
}

func TestAReportNamesEachTrafficPattern(t *testing.T) {
	t.Parallel()
	for setting, words := range map[string]string{"produce.stop=12d": "12 days", "produce.daily=43,157": "43, 157", "skew=zipf 0.61": "0.61"} {
		args := append(strings.Fields("cluster brokers=6 disk=20TB replicas=3 throughput=2MB/s partitions=12 retention=20d"), setting)
		assert.NotEmpty(t, lineWith(t, args, "Traffic", words), setting)
	}
}
