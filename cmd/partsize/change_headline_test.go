package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAHeadlineHasAtMostOneCondition(t *testing.T) {
	t.Parallel()
	condition := regexp.MustCompile(`(?i)\b(if|assuming) \w+ ?\w*`)
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	conditional := 0
	for range 40 {
		line := fmt.Sprintf("compare brokers=%d %s %s big:throughput=2MB/s big:partitions=%d small:throughput=50kB/s small:partitions=9 --with %s %s",
			3+random.IntN(3), pick("disk=1TB", "disk=1TB volumes=2", "disk=4TB disk.used=55%"), pick("", "replicas=3", "retention=5d"), 2+random.IntN(4),
			pick("throughput=1.2x", "throughput=3x", "brokers=7", "new:throughput=1MB/s"), pick("", "", "--for disk"))
		headline := briefOfLine(t, line).Headline
		count := 0
		for _, words := range condition.FindAllString(headline, -1) {
			if words != "if you do" { // it is the other half of "if you balance"
				count++
			}
		}
		assert.LessOrEqual(t, count, 1, "%s: %s", line, headline)
		conditional += count
	}
	assert.Greater(t, conditional, 10)
}

func TestASecondConditionFollowsTheHeadline(t *testing.T) {
	t.Parallel()
	const today, change = "compare brokers=6 disk=4TB disk.used=30% replicas=3 a:throughput=1MB/s", " --with throughput=1.1x"
	b := briefOfLine(t, today+change)
	assert.Equal(t, "The change fits at 33 %, if today's usage has stopped growing", b.Headline)
	assert.Equal(t, "This assumes retention.ms=7d where not specified.", b.Cause)
	assert.Contains(t, briefOfLine(t, today+" today=steady-state"+change).Headline, "assuming retention.ms=7d")
}

func TestTheHeadlineAndTheChartOfAChangeHaveTheSameDates(t *testing.T) {
	t.Parallel()
	date := regexp.MustCompile(`after (\d+) (months|d)`)
	for _, growth := range []int{2, 4, 5, 9, 20} {
		line := fmt.Sprintf("compare brokers=6 disk=4TB throughput=8MB/s partitions=36 replicas=3 retention=7d produce.growth=%d%% --with throughput=9MB/s", growth)
		dates := date.FindAllStringSubmatch(briefOfLine(t, line).Headline, -1)
		assert.NotEmpty(t, dates, line)
		_, picture, _ := runWords(t, "render "+line)
		for _, d := range dates {
			assert.Regexp(t, `class=.(harm|past)-text strong.>`+d[1]+"."+d[2], picture, line)
		}
	}
}

func TestAChangeThatEndsEarlyDeletionLeadsWithTheInstance(t *testing.T) {
	t.Parallel()
	const topic = "compare --service apsaramq partitions=12 produce=1.3MB/s retention=72h "
	fixed := briefOfLine(t, topic+"disk=900GB --with disk=23.2TB")
	assert.Equal(t, "ok", fixed.Status)
	assert.Contains(t, fixed.Headline, "the instance peaks at 70 %")
	assert.Contains(t, fixed.Cause, "Without the change, ApsaraMQ for Kafka deletes records early")
	assert.Equal(t, "fails", briefOfLine(t, topic+"disk=900GB --with disk=9TB").Status)
	assert.Equal(t, "The topic stays at 16.2 TB", briefOfLine(t, topic+"disk=30TB --with disk=40TB").Headline)
}
