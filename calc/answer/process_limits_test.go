package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

// onSmallSegments describes topics that each open 26,000 files on a broker, and map twice as many.
func onSmallSegments(topics int, limits string) *answer.Scenario {
	return loadAny("", fmt.Sprintf(`{"format":"partsize-cluster/1",%s"brokers":[{"count":3,"log.dirs":"/a","size":"2TB"}],
		"topics":[{"name":"a","count":%d,"produce":"1MB/s","partitions":6,"replication.factor":3,"settings":{"retention.ms":"3d","segment.bytes":"10MB"}}]}`,
		limits, topics))
}

func TestASpecifiedLimitOfTheProcessCounts(t *testing.T) {
	t.Parallel()
	for limits, want := range map[string]string{
		`"ulimit":50000,`: "tight", `"ulimit":60000,`: "ok", `"max_map_count":100000,`: "tight", `"max_map_count":262144,`: "ok",
	} {
		assert.Equal(t, want, ask(t, onSmallSegments(2, limits), answer.Cluster{AnswerOnly: true}).Brief().Status, limits)
	}
}

func TestOtherQuestionsSayThatTheyCheckNoLimit(t *testing.T) {
	t.Parallel()
	for _, q := range []answer.Question{answer.Size{For: "disk"}, answer.Service{ID: "apache-kafka"}} {
		a := ask(t, onSmallSegments(1, `"ulimit":1024,`), q)
		assert.Contains(t, fmt.Sprint(a.Warnings), "ulimit and max_map_count are not checked", "%T", q)
	}
}

func TestTheMemoryMapsOfAllTopicsAddUp(t *testing.T) {
	t.Parallel()
	warns := func(topics int, limits string) bool {
		b := ask(t, onSmallSegments(topics, limits), answer.Cluster{AnswerOnly: true}).Brief()
		return strings.Contains(fmt.Sprint(b.Findings), "index files")
	}
	assert.False(t, warns(1, ""))
	assert.True(t, warns(2, ""))
	assert.True(t, warns(2, `"max_map_count":65530,`))
	assert.False(t, warns(2, `"max_map_count":262144,`))
}

func TestExhaustedInodesWithholdOKInAPlan(t *testing.T) {
	t.Parallel()
	const inodes = "$ df -i\nFilesystem Inodes IUsed IFree IUse%% Mounted on\n/dev/sdb 1000 %d %d %d%% /data\n"
	for used, want := range map[int]bool{1000: true, 100: false} {
		s := loadAny("orders:topic.produce=1MB/s brokers=3 disk=1TB", ordersKeptFor(3, 1, ""), fmt.Sprintf(inodes, used, 1000-used, used/10)+"$ du -sh /data/*\n1G /data/orders-0\n")
		assert.Equal(t, want, strings.Contains(ask(t, s, answer.Cluster{AnswerOnly: true}).Brief().Headline, "free inodes"), used)
	}
}
