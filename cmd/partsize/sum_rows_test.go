package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// rowOfSum is a row of the table "How it adds up".
type rowOfSum struct {
	item, sign, unit string
	size             float64
}

var sizeOfRow = regexp.MustCompile(`^\| (.*?) \| ([-+]?) ?([\d,.]+) (\w+) \|`)

// rowsOfSum returns the sum in the report of a command, and checks that its last part adds up.
func rowsOfSum(t *testing.T, command string) (rows []rowOfSum) {
	t.Helper()
	report, _ := runCommand(t, strings.Fields(command+" --format md"))
	_, table, _ := strings.Cut(strings.ReplaceAll(report, "*", ""), "## How it adds up")
	table, _, _ = strings.Cut(table, "##")
	for line := range strings.Lines(table) {
		if m := sizeOfRow.FindStringSubmatch(line); m != nil {
			size, _ := strconv.ParseFloat(m[2]+strings.ReplaceAll(m[3], ",", ""), 64)
			rows = append(rows, rowOfSum{m[1], m[2], m[4], size})
		}
	}
	require.NotEmpty(t, rows, "%s\n%s", command, report)
	var sum float64
	for _, row := range rows[:len(rows)-1] {
		if row.sign == "" {
			sum = 0
		}
		sum += row.size
	}
	assert.InDelta(t, rows[len(rows)-1].size, sum, 0.001, "%s\n%s", command, table)
	return rows
}

func TestASumStartsWithWhatWasMeasured(t *testing.T) {
	t.Parallel()
	const examples = "../../docs/examples/"
	assert.Equal(t, rowOfSum{"Measured today", "", "GiB", 46}, rowsOfSum(t, "compare "+examples+"kafka-2.txt --with disk=80GiB")[0])

	rows := rowsOfSum(t, "compare "+examples+"snapshot.json --with orders:retention=3d")
	assert.Equal(t, rowOfSum{"Measured today", "", "TiB", 1.65}, rows[0])
	assert.Equal(t, rowOfSum{"Deleted by the change", "-", "TiB", -0.47}, rows[1])
}

func TestTodayIsNotTheSizeLimit(t *testing.T) {
	t.Parallel()
	for _, growth := range []string{"", "disk.growth=1GB/day"} {
		command := "compare brokers=3 disk=1TB disk.used=77% rf=3 retention.bytes=30GB partitions=36 retention=forever " + growth + " --with disk=2TB"
		screen := wordsOfScreen(t, command)
		assert.Regexp(t, `Today \S+ 77 %`, screen)
		assert.Contains(t, screen, "112 %")
		assert.Contains(t, wordsOfScreen(t, command+" --format md"), "77 % today")
	}
}

func TestTheSumOfAnInstanceHasAllItsBrokers(t *testing.T) {
	t.Parallel()
	rows := rowsOfSum(t, "compare --service apsaramq disk=900GB disk.used=70% disk.growth=2GB/day retention=3d --with disk=2000GB")
	assert.InDelta(t, (0.63+0.73)/0.7, rows[len(rows)-1].size, 0.03, "today's 630 GB and a year of growth, below 70 %")
}

// Today's data is no throughput. It belongs neither to the growth, nor to what doubles.
func TestMeasuredSizesDoNotCountAsGrowth(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(2, 12)) {
		r := rand.New(rand.NewPCG(seed, 45))
		orders, events, growth := 1+r.IntN(4), 4+r.IntN(4), 20+r.IntN(60)
		table := fileWith(t, "sizes.csv", fmt.Sprintf("topic,partitions,replicas,size,retention\norders,24,3,%dTB,14d\nevents,48,3,%dTB,7d\n", orders, events))
		today := fmt.Sprintf("size %s brokers=6 disk=4TB growth=%d%%/year horizon=1y", table, growth)

		days := 1 + r.IntN(6)
		rows := rowsOfSum(t, fmt.Sprintf("%s events:retention=%dd", today, days))
		for _, row := range rows {
			assert.False(t, row.size < 0 && row.item != "Staggered peaks", "%s: %v", today, row)
		}
		average := rows[slices.IndexFunc(rows, func(row rowOfSum) bool { return row.item == "Average per disk" })].size
		grown := rows[slices.IndexFunc(rows, func(row rowOfSum) bool { return row.item == "Growth" })].size
		assert.InEpsilon(t, average*float64(growth)/100, grown, 0.1, today)

		var solved struct {
			Peak     float64 `json:"fullest_broker_bytes"`
			Failures []struct {
				Kind string
				Peak float64 `json:"fullest_broker_bytes"`
			}
		}
		require.NoError(t, json.Unmarshal([]byte(outputIn(t, nil, today+" --for disk --json")), &solved))
		doubled := solved.Failures[len(solved.Failures)-1]
		require.Equal(t, "traffic", doubled.Kind)
		assert.InEpsilon(t, 2*solved.Peak, doubled.Peak, 0.03, today)
	}
}

func TestAScreenRepeatsNothing(t *testing.T) {
	t.Parallel()
	table := fileWith(t, "sizes.csv", "topic,partitions,replicas,size,retention\norders,24,3,4TB,14d\nevents,48,3,9TB,7d\n")
	screen := wordsOfScreen(t, "size "+table+" brokers=6 disk=4TB growth=45%/year horizon=18mo disk.price=0.08")
	assert.Contains(t, screen, "growing by 45 % per year for 18 months")
	assert.NotContains(t, screen, "times the throughput")
	assert.Equal(t, 1, strings.Count(screen, "1,788"))

	assert.Equal(t, 1, strings.Count(wordsOfScreen(t, "size --service msk throughput=100MB/s retention=7d"), "brokers=15"))

	const today = " brokers=4 disk=2TB disk.used=52% rf=3 throughput=1MB/s retention=7d --json"
	assert.NotContains(t, outputIn(t, nil, "cluster"+strings.Replace(today, "1MB/s", "2.29MB/s", 1)), "add new traffic with", "it explains the used space")
	assert.Contains(t, outputIn(t, nil, "cluster"+today), "add new traffic with")
	assert.NotContains(t, outputIn(t, nil, "compare"+today+" --with fraud:throughput=1MB/s"), "add new traffic with")
}
