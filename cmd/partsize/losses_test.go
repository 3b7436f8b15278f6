package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// describedOrders returns the output of kafka-topics.sh for a topic with three replicas.
func describedOrders(t *testing.T, partitions, days int) string {
	text := fmt.Sprintf("Topic: orders\tPartitionCount: %d\tReplicationFactor: 3\tConfigs: retention.ms=%d\n", partitions, int64(days)*int64(units.Day))
	for n := range partitions {
		text += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n", n)
	}
	return fileWith(t, "topics.txt", text)
}

func TestAFixDeletesRecordsExactlyIfEnteringItDoes(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(10, 40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(uint64(seed), 1))
			partitions, days := 2+random.IntN(4), 2+random.IntN(5)
			forms := []string{
				fmt.Sprintf("throughput=1MB/s partitions=%d replicas=3 retention=%dd", partitions, days),
				fmt.Sprintf("orders:throughput=1MB/s clicks:throughput=50kB/s partitions=%d replicas=3 retention=%dd", partitions, days),
				fileWith(t, "sizes.csv", fmt.Sprintf("topic,partitions,replicas,retention,size\norders,%d,3,%dd,%dGB\n", partitions, days, 260*days)),
				describedOrders(t, partitions, days) + " throughput=1MB/s",
				fmt.Sprintf("disk.used=43%% replicas=3 retention=%dd", days),
			}
			change := []string{fmt.Sprintf("retention=%dd", 15*days), "throughput=3x"}[seed%2]
			line := fmt.Sprintf("compare %s brokers=3 disk=%dGB today=steady-state --with %s", forms[seed%len(forms)], 200*days, change)
			fixes := briefOfLine(t, line).Fixes
			require.NotEmpty(t, fixes, line)
			for _, fix := range append(fixes, briefOfLine(t, line+" --for brokers").Fixes...) {
				entered := line + " " + strings.Join(fix.Settings, " ")
				assert.Equal(t, fix.DeletesRecords, strings.Contains(briefOfLine(t, entered).Headline, "deletes"), entered)
			}
		})
	}
}

func TestALossIsMeasuredAgainstWhatTheTopicKeepsToday(t *testing.T) {
	t.Parallel()
	running := "compare " + describedOrders(t, 1, 7) + " throughput=1MB/s disk=400GB "
	for change, deletes := range map[string]bool{
		"retention=1d --with throughput=1.1MB/s --for retention": true,
		"retention=1d --with retention=3d":                       true,
		"retention=1d --with retention=7d":                       false,
		"retention=1d --with retention=7d retention.bytes=200GB": true,
		"retention=30d --with retention=10d":                     true, // the file may be outdated
		"--with retention=10d":                                   false,
	} {
		headline := briefOfLine(t, running+change).Headline
		assert.Equal(t, deletes, strings.Contains(headline, "deletes records"), "%s: %s", change, headline)
	}
}

func TestALossLeadsOnlyIfARecordIsOldEnough(t *testing.T) {
	t.Parallel()
	for _, others := range []string{"", "clicks:throughput=1kB/s"} {
		line := "compare orders:topic.size=900GB orders:oldest.record=6d retention=30d partitions=6 replicas=3 brokers=3 disk=2TB " + others + " --with orders:retention="
		later := briefOfLine(t, line+"18d")
		assert.NotContains(t, later.Headline, "deletes")
		assert.Contains(t, strings.Join(later.Findings, " "), "No record is old enough yet, but later the change deletes records")
		assert.Contains(t, briefOfLine(t, line+"5d").Headline, "deletes records")
	}
}
