package answer_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
)

// oneTopicKeptFor returns a description of one topic. rest are further fields, with a leading comma.
func oneTopicKeptFor(retention, rest string) string {
	return fmt.Sprintf(`{"format":"partsize-cluster/1","brokers":[{"count":3,"log.dirs":"/a","size":"2TB"}],
		"topics":[{"name":"o","produce":"2MB/s","partitions":6,"replication.factor":3,"settings":{"retention.ms":%q}}]%s}`, retention, rest)
}

func TestSizesInLogDirsWinOverDiskInTheSearchForBrokers(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=1MB/s retention.ms=3d partitions=12 replication.factor=3 log.dirs=/a:100GB,/b:100GB "
	for _, disk := range []string{"", "disk=4TB"} {
		assert.Contains(t, ask(t, load(plan+disk), answer.Size{For: sizing.Brokers}).Brief().Headline, "6 brokers", disk)
	}
}

func TestASolvedSizeLimitKeepsLessAfterATrafficStep(t *testing.T) {
	t.Parallel()
	s := loadAny("", oneTopicKeptFor("-1", `,"steps":[{"at":"60d","traffic":5}]`))
	assert.Contains(t, ask(t, s, answer.Size{For: "retention.bytes"}).Brief().Headline, "keeps 1 day 19 hours")
}

func TestASolvedLocalRetentionNamesTheTopicsThatRejectIt(t *testing.T) {
	t.Parallel()
	const plan = "a:topic.produce=10MB/s b:topic.produce=10MB/s remote.storage.enable=true b:retention.ms=30d disk=8TB partitions=6 replication.factor=3 brokers=3 "
	findings := func(settings string) string {
		return fmt.Sprint(ask(t, load(plan+settings), answer.Size{For: sizing.Retention}).Brief().Findings)
	}
	assert.Contains(t, findings("a:retention.ms=1d"), "For topic a, set local.retention.ms=-2")
	assert.NotContains(t, findings("a:retention.ms=30d"), "local.retention.ms=-2")
}

func TestAStepThatCannotBeSimulatedNamesItsCause(t *testing.T) {
	t.Parallel()
	const traffic = `{"at":"60d","traffic":5}`
	for _, c := range []struct{ settings, step, want string }{
		{"produce.growth=5%", traffic, "produce.growth cannot be combined with a step"},
		{"produce.series=0:1MB/s,1d:2MB/s", traffic, "produce.series"},
		{"", `{"at":"1d","add_dir":"/a/","broker":1}`, "/a"},
	} {
		_, err := answer.Ask(context.Background(), loadAny(c.settings, oneTopicKeptFor("-1", `,"steps":[`+c.step+`]`)), answer.Cluster{})
		assert.ErrorContains(t, err, c.want, c.step)
	}
}
