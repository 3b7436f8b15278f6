package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func jsonOfLine(t *testing.T, line string) (result any) {
	_, out, _ := runWords(t, line+" --json")
	require.NoError(t, json.Unmarshal([]byte(out), &result), line)
	return result
}

// formsOfTopic returns one topic as typed, beside another, and in a table. kept is the number of days that its brokers have.
func formsOfTopic(t *testing.T, partitions, dailyGB, days, kept int) []string {
	table := filepath.Join(t.TempDir(), "topics.csv")
	row := fmt.Sprintf("topic,partitions,replicas,retention,size,GB/day\na,%d,3,%dd,%dGB,%d\n", partitions, days, 3*dailyGB*kept, dailyGB)
	require.NoError(t, os.WriteFile(table, []byte(row), 0o600))
	typed := fmt.Sprintf("partitions=%d replicas=3 retention=%dd", partitions, days)
	return []string{
		fmt.Sprintf("%s throughput=%dGB/d", typed, dailyGB), fmt.Sprintf("%s a:throughput=%[2]dGB/d b:throughput=%[2]dGB/d", typed, dailyGB/2), table,
	}
}

func TestAHorizonNeverChangesTodaysDisks(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 4))
	for range 3 {
		days := 4 + r.IntN(20)
		for _, form := range formsOfTopic(t, 5+r.IntN(20), 100+2*r.IntN(100), days, days) {
			today := fmt.Sprintf("compare %s brokers=%d disk=30TB today=steady-state", form, 3+r.IntN(5))
			short := fmt.Sprintf("%s horizon=%dd --with throughput=2x", today, 1+r.IntN(days-1))
			const level = "brief.transition.today_bytes"
			want := jsonAt(jsonOfLine(t, today+" --with throughput=2x"), level)
			assert.InEpsilon(t, want, jsonAt(jsonOfLine(t, short), level), 0.01, short)
		}
	}
}

func TestRemoteStorageHasTodaysDataAtAnyHorizon(t *testing.T) {
	t.Parallel()
	const tiering = "remote.storage.enable=true local.retention.ms=2d"
	row := regexp.MustCompile(`Remote storage after (\d+) days ([\d.]+ \w?B) → ([\d.]+ \w?B)`)
	gigabytes := func(text string) float64 {
		size, err := units.ParseBytes(text)
		require.NoError(t, err)
		return float64(size) / 1e9
	}
	r := rand.New(rand.NewPCG(2, 4))
	for i := range 4 {
		daily, days, horizon := 200+2*r.IntN(100), 40+r.IntN(100), 5+r.IntN(20)
		before, change, kept, was := "", tiering, days, 0
		if isTiered := i%2 == 1; isTiered {
			before, change, kept, was = tiering, "", 2, daily*days
		}
		for _, form := range formsOfTopic(t, 5+r.IntN(8), daily, days, kept) {
			line := fmt.Sprintf("compare %s %s brokers=5 disk=90TB horizon=%dd --with %s throughput=2x", form, before, horizon, change)
			_, out, _ := runWords(t, line)
			if m := row.FindStringSubmatch(out); assert.NotNil(t, m, "%s\n%s", line, out) {
				assert.Equal(t, fmt.Sprint(horizon), m[1], line)
				assert.InDelta(t, was, gigabytes(m[2]), float64(was)/50, line)
				assert.InEpsilon(t, daily*(days+horizon), gigabytes(m[3]), 0.02, line)
			}
		}
	}
}
