package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The laws in this file say which cluster a date belongs to, and what a smaller size rests on.

var (
	todaysDate   = regexp.MustCompile(`(?:Today [^a-z]*|Without the change, a disk is )full after (\d+) d`)
	changedDate  = regexp.MustCompile(`(?:With the change[^.]*|days\. Then [^.]*|After [^a-z]*)full after \d+ d`)
	anyFullAfter = regexp.MustCompile(`full after \d+ d`)
)

func TestEveryRemedyHasTodaysDeadline(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	for range testsize.Pick(1, 4) {
		brokers, disk, used, days := 3+random.IntN(4), 1+random.IntN(4), 62+random.IntN(30), 25+random.IntN(125)
		cluster := fmt.Sprintf("brokers=%d disk=%dTB replicas=3 retention=7d", brokers, disk)
		filling := fmt.Sprintf("%s disk.used=%d%% disk.growth=%dMB/day", cluster, used, disk*10_000*(100-used)/days)
		lasting := fmt.Sprintf("%s disk.used=30%% disk.growth=%dMB/day", cluster, disk*500)
		for _, remedy := range []string{
			"size %s --for disk", "size %s --for brokers", "size %s --for retention",
			fmt.Sprintf("compare %%s --with disk=%dTB", 2*disk), fmt.Sprintf("compare %%s --with disk=%dTB", 20*disk), fmt.Sprintf("compare %%s --with brokers=%d", 2*brokers),
			"compare %s --with retention=2d", "export %s --with retention=2d --topic orders", fmt.Sprintf("export %%s --with disk=%dTB", 20*disk),
		} {
			line := fmt.Sprintf(remedy, filling)
			_, out, warnings := runWords(t, line)
			text := out + " " + warnings
			if remedy == "size %s --for retention" && !todaysDate.MatchString(text) { // nothing fits, so there is no change to speak of
				text = regexp.MustCompile(`One of today's disks is`).ReplaceAllString(text, "Without the change, a disk is")
			}
			found := todaysDate.FindStringSubmatch(text)
			require.NotNil(t, found, "%s\n%s", line, text)
			shown, _ := strconv.Atoi(found[1])
			assert.InDelta(t, days, shown, 1, line)
			assert.NotRegexp(t, anyFullAfter, changedDate.ReplaceAllString(todaysDate.ReplaceAllString(text, ""), ""), "a date names no cluster: %s", line)

			_, out, warnings = runWords(t, fmt.Sprintf(remedy, lasting))
			assert.NotRegexp(t, todaysDate, out+" "+warnings, remedy)
		}
	}
}

func TestASimulatedDeadlineIsThatOfTheUnchangedCluster(t *testing.T) {
	t.Parallel()
	const young = "brokers=3 disk=4TB replicas=3 partitions=12 retention=30d topic.size=3TB oldest.record=3d"
	for _, today := range []string{young, "other:topic.size=1GB " + young} {
		date := anyFullAfter.FindString(briefOfLine(t, "cluster "+today).Bars[0].Note)
		require.NotEmpty(t, date, today)
		for _, line := range []string{"compare " + today + " --with disk=30TB", "size " + today + " --for retention", "export " + today + " --with disk=30TB"} {
			_, out, warnings := runWords(t, line)
			assert.Contains(t, out+" "+warnings, date, line)
		}
	}
	_, losses, _ := runWords(t, "size ../../docs/examples/snapshot.json --for retention.bytes")
	assert.Contains(t, losses, "One of today's disks is full after 3 days", "several losses do not displace it")
	// Typed traffic that overfills the disks says nothing about their level today.
	_, out, _ := runWords(t, "compare throughput=10MB/s retention=7d replicas=3 brokers=3 disk=4TB partitions=12 --with disk=12TB")
	assert.NotRegexp(t, anyFullAfter, out)
}

// The page has no bars, so the sentence with the distant dates starts with today's.
func TestAChangeThatFitsHasBothDatesInOneFinding(t *testing.T) {
	t.Parallel()
	b := briefOfLine(t, "compare brokers=6 disk=4TB disk.used=92% disk.growth=10GB/day --with disk=12TB")
	require.NotEmpty(t, b.Findings)
	assert.Regexp(t, `^Without the change, a disk is full after 32.days.*With the change, .*full after 2\.2.years`, b.Findings[0])
}

func TestTheDateOfAGrowingDiskLeadsAlone(t *testing.T) {
	t.Parallel()
	for used, limit := range map[string]string{
		"70%": "above the 80 % limit after 25 days", "80%": "at the 80 % limit today", "2.4TB": "at the 80 % limit today", "90%": "above the 80 % limit today",
	} {
		line := "size brokers=8 disk=3TB disk.growth=12GB/day disk.price=0.08 disk.used=" + used
		b := briefOfLine(t, line)
		assert.Regexp(t, `^At this growth, the fullest broker is full after \d+ days$`, b.Headline, line)
		assert.Equal(t, "fails", b.Status, line)
		_, out, _ := runWords(t, line)
		assert.Contains(t, out, b.Headline+" The usage is "+limit+".", line)
	}
}

func TestASmallerUsedSpaceNamesItsCondition(t *testing.T) {
	t.Parallel()
	const condition = "if all used space follows this change"
	const needsSpace = `if (at least \d+ % of the|all) used space (has this retention|follows this change)`
	random := rand.New(rand.NewPCG(5, 6))
	for range testsize.Pick(1, 3) {
		brokers, used, days, size := 3+random.IntN(3), 82+random.IntN(14), 6+2*random.IntN(5), 400+random.IntN(500)
		today := fmt.Sprintf("brokers=%d disk=2TB replicas=3 retention=%dd disk.used=%d%%", brokers, days, used)
		named, half := fmt.Sprintf("%s t:topic.size=%dGB partitions=12", today, size), fmt.Sprintf("retention=%dd", days/2)
		for _, change := range []string{half, "replicas=2", "throughput=0.5x", "remote.storage.enable=true local.retention.ms=1d"} {
			assert.Regexp(t, needsSpace, plainSpaces(briefOfLine(t, "compare "+today+" --with "+change).Headline), "%s --with %s", today, change)
		}
		assert.Regexp(t, needsSpace, briefOfLine(t, "size "+today+" --for retention").Headline, today)
		for _, fix := range briefOfLine(t, "compare "+today+" --with throughput=1.2x").Fixes {
			assert.Equal(t, fix.DeletesRecords, regexp.MustCompile(condition).MatchString(fix.Effect), "%s: %v", today, fix)
		}

		out := wordsOfScreen(t, "compare "+named+" --with "+half)
		found := regexp.MustCompile(`(?:reaches up to|fits at \d+ % to) (\d+) %`).FindStringSubmatch(out)
		require.NotNil(t, found, out)
		level, _ := strconv.Atoi(found[1])
		assert.InDelta(t, used-size/2/brokers/20, level, 2, named)

		for _, line := range []string{"compare " + named + " --with t:" + half, "compare " + today + " --with disk=4TB", "compare " + today + " --with disk=6TB retention=20d"} {
			_, out, _ = runWords(t, line)
			assert.NotRegexp(t, "used space|other data (has|follows)", out, line)
		}
	}
}
