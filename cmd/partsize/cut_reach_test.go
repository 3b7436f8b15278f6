package main

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The restore ends only what the cut has lowered. Any other topic would keep the cut's retention permanently.
func TestGuardsACutThatEndsReachesOnlyTopicsThatKeepMore(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(222, 5))
	for i := range testsize.Pick(3, 12) {
		days := map[string]int{"orders": 5 + r.IntN(5), "clicks": 1 + r.IntN(8), "logs": 1}
		short, table, today, named := 2+r.IntN(3), "topic,throughput,retention.ms\n", "", ""
		for _, topic := range []string{"orders", "clicks", "logs"} {
			table += fmt.Sprintf("%s,4MB/s,%dd\n", topic, days[topic])
			today += fmt.Sprintf(" %s:throughput=4MB/s %[1]s:retention=%dd", topic, days[topic])
			if days[topic] > short {
				named += fmt.Sprintf(" %s:retention=%dd", topic, short)
			}
		}
		if i%2 == 0 {
			today = filepath.Join(tree(t, "topics.csv", table), "topics.csv")
		}
		change := "compare brokers=6 disk=9TB replicas=3 partitions=12 " + today + " --with fraud:throughput=3MB/s fraud:partitions=6 restore=5d"
		forAll := fmt.Sprintf("%s retention=%dd", change, short)
		assert.Equal(t, briefOfLine(t, change+named).Transition.Highest, briefOfLine(t, forAll).Transition.Highest, forAll)
	}
}

func TestGuardsANewTopicGetsOnlyACutThatStays(t *testing.T) {
	t.Parallel()
	const change = "export brokers=6 disk=4TB replicas=3 disk.used=55% retention=10d --with fraud:throughput=1MB/s "
	for settings, days := range map[string]int64{"retention=2d restore=5d": 10, "retention=2d restore=5d fraud:retention=1d": 1, "retention=2d": 2} {
		_, script, warnings := runIn(t, strings.Fields(change+settings)...)
		assert.Contains(t, script, fmt.Sprintf("--config retention.ms=%d\n", days*86_400_000), "%s: %s", settings, warnings)
		assert.Contains(t, script, "change TOPIC_NAME retention.ms 864000000 172800000", settings)
	}
}
