package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

var newYear = time.Date(2027, time.January, 1, 0, 0, 0, 0, time.UTC)

func setDay(t *testing.T, day int) {
	t.Setenv("SOURCE_DATE_EPOCH", strconv.FormatInt(newYear.AddDate(0, 0, day).Unix(), 10))
}

func dateOfDay(day int) string { return newYear.AddDate(0, 0, day).Format(time.DateOnly) }

// savedFromReport saves the plan that the link of a command's report opens, and returns its path.
func savedFromReport(t *testing.T, line string) string {
	t.Helper()
	_, report, _ := runIn(t, strings.Fields(line+" --format md")...)
	found := regexp.MustCompile(`\[Open this answer\]\([^#]*#([^)]*)\)`).FindStringSubmatch(report)
	require.NotNil(t, found, report)
	state, problems := link.Parse(found[1])
	require.Empty(t, problems)
	path := filepath.Join(t.TempDir(), "plan.json")
	require.NoError(t, os.WriteFile(path, answer.DocumentOfLink(state).Encode(), 0o600))
	return path
}

func TestADateIsItsNumberOfDaysWheneverThePlanIsOpened(t *testing.T) {
	random := rand.New(rand.NewPCG(11, 26))
	for range 3 {
		starts, cut, later := 30+random.IntN(300), 6+random.IntN(4), 1+random.IntN(400)
		today := fmt.Sprintf("compare brokers=6 disk=4TB replicas=3 retention=7d disk.used=%d%% disk.growth=%dGB/day", 30+random.IntN(15), 1+random.IntN(2))
		const line = "%s horizon=%s --with throughput=3x for=4d retention=3d in=%s restore=%s"
		setDay(t, 0)
		want := briefOfLine(t, fmt.Sprintf(line, today, "400d", strconv.Itoa(starts)+"d", strconv.Itoa(cut)+"d"))
		dated := fmt.Sprintf(line, today, dateOfDay(400), dateOfDay(starts), dateOfDay(starts+cut))
		typed, plan := briefOfLine(t, dated), savedFromReport(t, dated)

		setDay(t, later)
		for _, got := range []answer.Brief{typed, briefOfLine(t, "size "+plan)} {
			assert.Equal(t, want.Cut, got.Cut, dated)
			assert.Equal(t, want.Restore, got.Restore, dated)
			assert.Equal(t, want.Bars, got.Bars, dated)
		}
		_, report, warnings := runIn(t, "size", plan, "--format", "md")
		assert.Contains(t, report, dateOfDay(starts), dated)
		assert.NotContains(t, report, dateOfDay(starts+later), dated)
		assert.Contains(t, report, "figures are from 2027-01-01")
		assert.Contains(t, warnings, "old, and all times count from 2027-01-01")
		assert.Equal(t, later > starts, strings.Contains(warnings, dateOfDay(starts)+", has passed"), warnings)
	}
}

func TestATimeOfASaleIsRefusedWithItsFix(t *testing.T) {
	setDay(t, 0)
	const today = "compare brokers=6 disk=4TB disk.used=55% retention=7d replicas=3 --with "
	const sale = today + "throughput=3x for=4d retention=3d "
	for line, says := range map[string]string{
		sale + "in=20271126":                      "YYYY-MM-DD",
		sale + "in=26.11.2027":                    "YYYY-MM-DD",
		sale + "restore=518400000":                "without a unit",
		sale + "restore=12/02/2027":               "YYYY-MM-DD",
		sale + "horizon=31.12.2027":               "YYYY-MM-DD",
		sale + "horizon=20271231":                 "YYYY-MM-DD",
		sale + "horizon=2026-12-31":               "has passed",
		sale + "in=2047-11-26":                    "within the next 10 years",
		sale + "in=2027-11-26 restore=2027-11-26": "is not after the cut, which starts on 2027-11-26",
		today + "retention=14d for=2w":            "'steps=14d retention.ms=7d'",
		today + "retention=14d restore=2w":        "'steps=14d retention.ms=7d'",
		today + "retention=forever restore=auto":  "'steps=TIME retention.ms=7d'",
		today + "retention=3d for=2w":             "restore=2w",
	} {
		exit, _, problem := runIn(t, strings.Fields(line)...)
		assert.Equal(t, 2, exit, line)
		assert.Contains(t, problem, says, line)
		assert.Equal(t, 1, strings.Count(problem, "partsize: "), problem)
	}
}

func TestAStoredStartInMillisecondsStillOpens(t *testing.T) {
	setDay(t, 0)
	path := savedFromReport(t, "compare brokers=6 disk=4TB disk.used=30% retention=7d replicas=3 --with throughput=3x for=4d retention=3d in=45d restore=6d")
	want := briefOfLine(t, "size "+path)
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	raw := strings.NewReplacer(`"45d"`, `"3888000000"`, `"6d"`, `"518400000"`).Replace(string(data))
	require.NotEqual(t, string(data), raw)
	require.NoError(t, os.WriteFile(path, []byte(raw), 0o600))
	assert.Equal(t, want, briefOfLine(t, "size "+path))
}

func TestAnIncidentLeadsWithTheNextDays(t *testing.T) {
	const disks, asks = "size brokers=6 disk=2TB replicas=3 ", "add today's retention"
	for _, figures := range []string{"disk.used=93% disk.growth=60GB/day", "disk.used=70% disk.growth=100GB/day", "disk.used=93%"} {
		fixes := briefOfLine(t, disks+figures+" retention=7d").Fixes
		require.Greater(t, len(fixes), 1, figures)
		assert.Contains(t, fixes[0].Settings[0], "retention.ms=", figures)
		assert.Contains(t, fixes[1].Settings[0], "disk=", figures)
		screen := wordsOfScreen(t, disks+figures+" retention=7d")
		assert.Contains(t, screen, "deletes records", figures)
		assert.NotContains(t, screen, asks, figures)
		assert.Contains(t, wordsOfScreen(t, disks+figures), asks, figures)
	}
	assert.Regexp(t, `deletes records Later disk=\S+TB, for 1 year of this growth Next`, wordsOfScreen(t, disks+"disk.used=93% disk.growth=60GB/day retention=7d"))

	assert.NotContains(t, wordsOfScreen(t, disks+"disk.used=93% disk.growth=60GB/day retention=7d"), "Disk needed")
	assert.Contains(t, wordsOfScreen(t, disks+"disk.used=93% disk.growth=60GB/day retention=7d --details"), "Disk needed")

	const canWait = disks + "disk.used=85% disk.growth=5GB/day"
	assert.Contains(t, briefOfLine(t, canWait+" retention=7d").Fixes[0].Settings[0], "disk=")
	assert.NotContains(t, wordsOfScreen(t, canWait), asks)
}

const fourTopics = "brokers=6 disk=4TB replicas=3 disk.used=40% disk.growth=1GB/day retention=7d " +
	"a:throughput=2MB/s b:throughput=1MB/s c:throughput=800kB/s d:throughput=700kB/s"

func TestTheRestOfTheUsedSpaceIsNotCountedAsATopic(t *testing.T) {
	assert.Contains(t, wordsOfScreen(t, "size today=steady-state "+fourTopics), "2 more topics and other data")
}

func TestEqualLoadsShareAPhrase(t *testing.T) {
	const sale = "compare " + fourTopics + " --with for=4d in=45d a:throughput=3x "
	assert.Contains(t, wordsOfScreen(t, sale+"b:throughput=3x"), "3 times the throughput of a and b for 4 days")
	assert.Contains(t, wordsOfScreen(t, sale+"b:throughput=2x"), "2 times the throughput of b for 4 days")
}
