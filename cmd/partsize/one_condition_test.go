package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the laws of a retention cut beside disk.used, of which some part may be data that the cut does not shrink.

// retentionCut is such a change on disks of 2 TB. Levels are in percent.
type retentionCut struct {
	brokers, used     int
	hours, newHours   int
	added             float64 // by a new topic
	newDisk           int     // in GB
	confirmsSteadyUse bool
}

func drawRetentionCut(r *rand.Rand) retentionCut {
	c := retentionCut{brokers: oneOfThese(r, 6, 9), used: 50 + r.IntN(46), hours: 24 * oneOfThese(r, 5, 7, 14), newDisk: oneOfThese(r, 2000, 2000, 1400)}
	c.newHours = c.hours * (25 + r.IntN(65)) / 100
	c.added, c.confirmsSteadyUse = oneOfThese(r, 0, 0, 15.0, 35), r.IntN(4) > 0
	return c
}

// level returns the usage after the change, if a share of the used space does not shrink.
func (c retentionCut) level(other float64) float64 {
	return (float64(c.used)*(other+(1-other)*float64(c.newHours)/float64(c.hours)) + c.added) * 2000 / float64(c.newDisk)
}

func (c retentionCut) command() string {
	line := fmt.Sprintf("compare brokers=%d disk=2TB replicas=3 disk.used=%d%% retention=%dh", c.brokers, c.used, c.hours)
	if c.confirmsSteadyUse {
		line += " today=steady-state"
	}
	line += fmt.Sprintf(" --with retention=%dh", c.newHours)
	if c.newDisk != 2000 {
		line += fmt.Sprintf(" disk=%dGB", c.newDisk)
	}
	if c.added > 0 {
		line += fmt.Sprintf(" new:throughput=%.0fGB/day new:retention=5d new:replicas=3 new:partitions=%d", c.added*20*float64(c.brokers)/3/5, 4*c.brokers)
	}
	return line
}

var (
	anyCondition = regexp.MustCompile(`(?i)\b(if|unless)\b`)
	leastShare   = regexp.MustCompile(`below 80 %[^.]* if at least (\d+) % of the used space`)
)

// assertEachDoubtOnce checks a first screen: one sentence of conditions at most follows the headline, and none of them is repeated.
func assertEachDoubtOnce(t *testing.T, line string) {
	t.Helper()
	b, screen := briefOfLine(t, line), wordsOfScreen(t, line)
	below, _, _ := strings.Cut(strings.TrimPrefix(screen, plainSpaces(b.Headline)), " Fix ")
	var conditions int
	for sentence := range strings.SplitSeq(below, ". ") {
		if anyCondition.MatchString(sentence) {
			conditions++
		}
	}
	assert.LessOrEqual(t, conditions, 1, "%s\n%s", line, screen)
	for _, doubt := range []string{"has this retention|follows this change", "stopped growing|Assumed today=", "is younger than", "growth is in these"} {
		assert.LessOrEqual(t, len(regexp.MustCompile(doubt).FindAllString(screen, -1)), 1, "%s\n%s", line, screen)
	}
}

func TestACutHasOneReadingAndOneCondition(t *testing.T) {
	t.Parallel()
	var needsSpace, fitsAnyway, exceeds int
	for seed := range uint64(testsize.Pick(16, 48)) {
		c := drawRetentionCut(rand.New(rand.NewPCG(seed, 201)))
		line := c.command()
		b := briefOfLine(t, line)
		headline, screen := plainSpaces(b.Headline), wordsOfScreen(t, line)
		assertEachDoubtOnce(t, line)
		assert.Contains(t, screen, "has this retention", "the assumption is never dropped: %s", line)

		switch {
		case c.level(0) > 82:
			exceeds++
			assert.Contains(t, []string{answer.StatusTight, answer.StatusFails}, b.Status, line)
			assert.NotRegexp(t, "stopped growing|to remove the condition", screen, line)
		case c.level(1) < 77:
			fitsAnyway++
			assert.NotContains(t, headline, "has this retention", line)
			assert.Equal(t, c.confirmsSteadyUse, b.Status == answer.StatusOK, line)
		case c.level(1) > 81 && c.level(0) < 77:
			needsSpace++
			assert.Equal(t, answer.StatusUnknown, b.Status, line)
			if found := leastShare.FindStringSubmatch(headline); found == nil {
				assert.Contains(t, headline, "if all used space", line)
			} else {
				share, _ := strconv.Atoi(found[1])
				assert.InDelta(t, 79, c.level(1-float64(share)/100), 1.5, "%s\n%s", line, headline)
				assert.NotContains(t, headline, "fits at", "the share does not reach that level: %s", line)
			}
		}
		for _, fix := range b.Fixes {
			applied := line + " " + strings.Join(fix.Settings, " ")
			assert.Contains(t, []string{answer.StatusOK, answer.StatusUnknown}, briefOfLine(t, applied).Status, applied)
		}
	}
	assert.Positive(t, min(needsSpace, fitsAnyway, exceeds), "the draws have all three verdicts")
}

func TestCompareAcceptsTheDiskThatIsSolvedForACut(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(3, 12)) {
		c := drawRetentionCut(rand.New(rand.NewPCG(seed, 202)))
		c.newDisk, c.confirmsSteadyUse = 2000, true
		line := c.command() + " --for disk"
		var solved struct {
			Brief answer.Brief
			Disk  int `json:"disk_bytes"`
		}
		_, out, _ := runWords(t, line+" --json")
		require.NoError(t, json.Unmarshal([]byte(out), &solved), line)
		assertEachDoubtOnce(t, line)

		c.newDisk = (solved.Disk + 999_999_999) / 1_000_000_000
		compared := briefOfLine(t, c.command())
		assert.Equal(t, solved.Brief.Status, compared.Status, c.command())
		if c.level(1) > 82 {
			assert.Equal(t, answer.StatusUnknown, solved.Brief.Status, line)
		}
	}
}

func TestNoSilentVerdictOnARunningCluster(t *testing.T) {
	t.Parallel()
	const (
		spike = "compare brokers=3 disk=1TB disk.used=88% disk.growth=10GB/h retention=7d replicas=3 "
		today = "compare brokers=6 disk=2TB replicas=3 retention=7d "
		named = today + "today=steady-state disk.used=70% orders:throughput=3MB/s orders:partitions=48 --with retention=3d "
	)
	for _, c := range []struct{ line, status, says, neverSays string }{
		{spike + "partitions=30 --with retention=3d", "unknown", `younger than 7 days Otherwise, .* needs 11\d %.* Add oldest.record=AGE`, ""},
		{spike + "--with retention=3d", "unknown", `fits at 7\d %, if the cluster is younger than 7 days`, "only a guess"},
		{spike + "partitions=30 oldest.record=88h --with retention=3d", "unknown", `7\d %`, "younger"},
		{today + "disk.used=70% disk.growth=20GB/day --with retention=3d", "fails", `The figures apply if all used space has this retention`, "Add "},
		{today + "today=steady-state disk.used=70% --with retention=3d throughput=4x for=1d", "unknown", `at least 9[0-2] % of`, ""},
		{today + "today=steady-state disk.used=86% --with retention=156h", "tight", "only falls from 86 % to just over 80 %", ""},
		{today + "disk.used=50% throughput=9.9MB/s partitions=48 --with disk=3TB", "fails", `would store 18.0 TB, but disk.used shows 6.00 TB`, ""},
		{today + "today=steady-state disk.used=50% throughput=9.9MB/s partitions=48 --with disk=3TB", "ok", `fits at 3\d %.* stays 2.3 days on average`, "would store"},
		{today + "today=steady-state disk.used=50% throughput=3.3MB/s partitions=48 --with disk=3TB", "ok", "fits at 3", "would store"},
		{named + "brokers=3", "unknown", `reaches up to (8[89]|90) %, or 6[12] % at best`, ""},
		{named + "brokers=4", "ok", `fits at 4[67] % to 6[67] %.* Assumed all other data has this retention`, "equally full"},
		{today + "disk.used=50% growth=2%/month today=steady-state --with throughput=2.2x for=2d in=0 in=10months", "tight", "Load starts .* in 10 months Peak .* 82 %", ""},
		{"size throughput=5000msg/s message.size=500 retention=7d replicas=3 brokers=3 disk=10TB", "ok", "^The data fits.* 16 %", ""},
		{"size brokers=3 disk=1TB disk.used=88% disk.growth=10GB/h retention=7d replicas=3", "fails", "full after 12 hours", `(Fix|or) disk=|brokers=\d\d|Disk needed`},
		{"size brokers=3 disk=1TB disk.used=99% disk.growth=20GB/day retention=7d replicas=3", "fails", `full after 12 hours.* Fix partsize compare .* --with retention.ms=`, `disk=\d\d|brokers=\d\d`},
	} {
		screen := wordsOfScreen(t, c.line)
		assert.Equal(t, c.status, briefOfLine(t, c.line).Status, c.line)
		assert.Regexp(t, c.says, screen, c.line)
		if c.neverSays != "" {
			assert.NotRegexp(t, c.neverSays, screen, c.line)
		}
		assertEachDoubtOnce(t, c.line)
	}
}

func TestThePrintedCommandAppliesAFixOfARunningCluster(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"size brokers=6 disk=2TB disk.used=88% retention=7d replicas=3 today=steady-state",
		"cluster brokers=6 disk=4TB disk.used=2.6TB disk.growth=15GB/day",
		"check --service msk brokers=3 disk=1000GiB disk.used=90% retention=3d replicas=3 today=steady-state",
	} {
		found := regexp.MustCompile(`.*partsize (compare .*) to try a fix`).FindStringSubmatch(strings.ReplaceAll(wordsOfScreen(t, line), `\ `, ""))
		require.NotNil(t, found, line)
		assert.Equal(t, answer.StatusOK, briefOfLine(t, found[1]).Status, found[1])
	}
	assert.NotContains(t, wordsOfScreen(t, "size brokers=6 disk=1TB throughput=5MB/s retention=7d replicas=3 partitions=12"), "partsize compare")
}
