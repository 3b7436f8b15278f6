package answer_test

import (
	"context"
	"fmt"
	"strings"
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

func TestASolvedSizeLimitCutsACompactedTopicOnlyIfItsKeysReachIt(t *testing.T) {
	t.Parallel()
	const plan = "throughput=2MB/s cleanup.policy=compact,delete retention=7d partitions=12 replicas=3 brokers=3 disk=1TB "
	for keys, cuts := range map[string]bool{"record.keys=10000": false, "record.keys=1000000": false, "record.keys=1000000000": true, "": true} {
		b := ask(t, load(plan+keys), answer.Size{For: "retention.bytes"}).Brief()
		assert.Equal(t, cuts, strings.Contains(b.Headline, "The change deletes records"), b.Headline)
		assert.Equal(t, !cuts, strings.Contains(fmt.Sprint(b.Cause, b.Findings), "If a partition exceeds the limit"), keys)
	}
}

func TestTopicsThatFitAreNotBlamedIfNoSizeLimitIsSafe(t *testing.T) {
	t.Parallel()
	const plan = "throughput=200MB/s retention=7d partitions=12 replicas=3 brokers=3 "
	for settings, headline := range map[string]string{
		"disk=150GB cleanup.policy=compact,delete record.keys=100000": "today's data fits without a limit",
		"disk=50GB": "The data does not fit with any retention.bytes",
	} {
		assert.Contains(t, ask(t, load(plan+settings), answer.Size{For: "retention.bytes"}).Brief().Headline, headline)
	}
}

func TestAFixWithASizeLimitSaysWhatItKeepsDuringThePeak(t *testing.T) {
	t.Parallel()
	fixes := ask(t, load("throughput=10MB/s peak=60MB/s peak.hours=3 retention=6h partitions=12 replicas=3 brokers=3 disk=800GB"), answer.Cluster{}).Brief().Fixes
	last := fixes[len(fixes)-1]
	assert.Equal(t, []string{"retention.bytes=50.1GB"}, last.Settings)
	assert.Contains(t, last.Effect, "2 h 47 min, not 6 h") // 50.1 GB at 5 MB/s per partition
}

func TestAFixWhoseAnswerShortensTheRetentionSaysSo(t *testing.T) {
	t.Parallel()
	const table = "Topic,Partitions,Replicas,Throughput (MB/s),Retention (hours)\na,12,3,10,168\nb,12,3,20,%d\n"
	for today, deletes := range map[int]bool{500: true, 1: false} {
		fixes := ask(t, load("brokers=6 disk=2TB", fmt.Sprintf(table, today)), answer.Size{For: sizing.Retention, Topic: "b"}).Brief().Fixes
		assert.NotEmpty(t, fixes, today)
		for _, fix := range fixes {
			assert.Equal(t, deletes, fix.DeletesRecords, fix)
		}
	}
}
