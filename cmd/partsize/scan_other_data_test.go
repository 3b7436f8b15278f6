package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

// A disk without replicas has a forecast, unlike the others, and so comes last among the log directories.
func TestScanShowsTheDiskThatOtherFilesFill(t *testing.T) {
	t.Parallel()
	const brokers = 12
	cluster := make(storedReplicas, brokers)
	cluster[brokers-1] = map[string]int{}
	for i := range brokers - 1 {
		cluster[i] = map[string]int{fmt.Sprintf("a-%d", i): 200}
	}
	files := []string{"sizes", cluster.logDirs()}
	for id := 1; id < brokers; id++ {
		files = append(files, fmt.Sprintf("broker-%d.txt", id), cluster.df(id))
	}
	files = append(files, fmt.Sprintf("broker-%d.txt", brokers), pastedDf)
	a, err := scanTexts(t, answer.Scan{Remedy: true}, files...)
	require.NoError(t, err)
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	assert.Regexp(t, `usage now\n  12 /data .* 90.%`, screen.String())
	require.NotNil(t, a.Brief().Remedy)
	assert.Regexp(t, `Find out what uses the 90.GiB`, a.Brief().Remedy.Text)
	assert.Regexp(t, `script\s+on\s+broker\s+12`, screen.String())
}

func TestScanNamesTheLargerOfStrayReplicasAndOtherData(t *testing.T) {
	t.Parallel()
	const date = " 2026-03-09 01:10:00.000000000 +0000 "
	for strayGiB, cause := range map[int64]string{2: "is not in replicas", 70: "tray replicas use"} {
		stray := fmt.Sprintf("\n/data/b-0.49f3fc97c2994a22b50864a766fcfc97-stray:\n-rw-r--r-- 1 k k %d%s00000000000000000000.log\n", strayGiB<<30, date)
		_, brief := mustScan(t, "broker-1.txt", storedReplicas{{"a-0": 1}}.ls(1)+stray+pastedDf)
		assert.Contains(t, brief.Headline+brief.Cause, cause)
	}
}
