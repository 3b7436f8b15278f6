package answer_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// diskQuestions returns the briefs of the planning questions about given disks. It leaves out those that refuse the input.
func diskQuestions(t interface{ Context() context.Context }, s *answer.Scenario) map[string]answer.Brief {
	briefs := map[string]answer.Brief{}
	for name, q := range map[string]answer.Question{
		"simulate": answer.Partition{}, "compare": answer.Compare{With: s.With(nil, pairs("segment.ms=6d")...)}, "cluster": answer.Cluster{},
		"check": answer.Service{ID: "apache-kafka"},
	} {
		if a, err := answer.Ask(t.Context(), s, q); err == nil {
			briefs[name] = a.Brief()
		}
	}
	return briefs
}

func manifest(name, spec string) string {
	return fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: %s}\nspec: {%s}\n", name, spec)
}

func TestGapsOfTheInput(t *testing.T) {
	t.Parallel()
	const (
		disks  = "brokers=3 disk=1TB "
		rate   = disks + "topic.produce=1MB/s"
		broker = "node.id=1\nlog.retention.hours=24\n"
		pool   = "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {name: p}\nspec: {replicas: 3, roles: [broker], storage: {type: persistent-claim, size: lots}}\n"
		header = "Topic: a\tPartitionCount: 2\tReplicationFactor: 1\tConfigs: retention.ms=86400000\n\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
		second = "\tTopic: a\tPartition: 1\tLeader: 1\tReplicas: 1\tIsr: 1\n"
	)
	whole, open := manifest("a", "partitions: 3, replicas: 3, config: {retention.ms: 86400000}"), manifest("a", "partitions: 3, replicas: 3")
	longer := manifest("a", "partitions: 3, replicas: 3, config: {retention.ms: 2592000000}")
	for _, c := range []struct {
		missing, settings string // missing is "" for the status ok
		files             []string
	}{
		{"", rate, []string{whole}},
		{"", rate, []string{open, broker}},
		{"", rate + " partitions=3", nil},
		{"the retention time", rate, []string{open}},
		{"", rate + " retention.ms=7d", []string{open}},
		{"", disks + "topic.produce=10kB/s", []string{open}}, // no retention time fills the disks with it
		{"the replication factor", disks + "topic.produce=8MB/s", []string{manifest("a", "partitions: 3, config: {retention.ms: 129600000}")}},
		{"", disks + "topic.produce=10kB/s", []string{manifest("a", "config: {retention.ms: 86400000}")}},
		{"the partitions and replicas", disks + "produce=10kB/s", []string{manifest("a", "config: {retention.ms: 86400000}")}},
		{"one value of retention.ms", rate, []string{longer, whole}},
		{"", rate + " retention.ms=1d", []string{longer, whole}},
		{"skipped in file1", rate, []string{whole + strings.Replace(manifest("b", "partitions: 3"), "KafkaTopic", "KafkaTopik", 1)}},
		{"skipped in file1", rate, []string{header}},
		{"", rate, []string{header + second}},
		{"disk", "topic.produce=1MB/s", []string{whole + pool}},
		{"", rate, []string{whole + pool}},
		{"", rate, []string{whole, broker + "log.retension.hours=1\n"}}, // Kafka ignores it too
		{"the size of some replicas of topic a", "disk=1TB oldest.record=1d", []string{header + second, "10G\t/data/a-0\n"}},
		{"", "disk=1TB oldest.record=1d", []string{header + second, "10G\t/data/a-0\n10G\t/data/a-1\n"}},
	} {
		briefs := diskQuestions(t, loadAny(c.settings, c.files...))
		require.Len(t, briefs, 4, "%+v", c)
		for name, b := range briefs {
			if c.missing == "" {
				assert.Equal(t, "ok", b.Status, "%s: %s: %+v", name, b.Headline, c)
			} else if assert.Equal(t, "unknown", b.Status, "%s: %s: %+v", name, b.Headline, c) {
				assert.Contains(t, fmt.Sprint(b.Gaps), c.missing, "%s: %+v", name, c)
			}
		}
	}

	assert.Equal(t, "ok", ask(t, loadAny("topic.produce=1MB/s", open), answer.Partition{}).Brief().Status, "without a disk, there is no verdict to turn")
	for file, want := range map[string]string{whole: "ok", whole + pool: "ok", open: "unknown"} {
		assert.Equal(t, want, ask(t, loadAny("topic.produce=1MB/s brokers=3 log.retention.bytes=-1", file), answer.Size{For: sizing.Disk}).Brief().Status, file)
	}
	assert.Equal(t, "unknown", ask(t, loadLink(t, "unknown=retention.ms&topic.produce=1MB/s&disk=1TB"), answer.Partition{}).Brief().Status, "a link keeps the gap")
	assert.Equal(t, "ok", ask(t, loadAny(rate, longer), answer.Compare{With: loadAny(rate, longer, whole)}).Brief().Status, "the added file is the change")
}

func TestMeasuredSizeWithoutAnAgeHasTwoCases(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const topic = "topic.size=180GB retention.ms=1d brokers=1 partitions=1 replication.factor=1 "
	for settings, want := range map[string]string{
		"disk=300GB": "unknown", "disk=200GB": "tight", "disk=100GB": "fails",
		"disk=300GB oldest.record=1d": "ok", "disk=300GB oldest.record=4h": "fails", "disk=300GB topic.produce=2MB/s": "ok",
		"disk=300GB retention.bytes=200GB": "ok", // the limit holds at any age
		"disk=10TB":                        "ok", // only a log of under an hour could fill it
	} {
		briefs := diskQuestions(t, load(topic+settings))
		require.Len(t, briefs, 4, settings)
		for name, b := range briefs {
			assert.Equal(t, want, b.Status, "%s %s: %s", name, settings, b.Headline)
		}
	}
	b := ask(t, load(topic+"disk=300GB"), answer.Partition{}).Brief()
	assert.Regexp(t, `^The disk peaks at 6\d % .*, if the topic has stopped growing$`, b.Headline)
	assert.Contains(t, b.Cause, "can fill up if the topic is younger than 15 h")
	assert.Equal(t, "fails", ask(t, load(topic+"disk=300GB oldest.record=14h"), answer.Partition{}).Brief().Status)
	assert.NotEqual(t, "fails", ask(t, load(topic+"disk=300GB oldest.record=15h"), answer.Partition{}).Brief().Status)

	sized := ask(t, load(topic), answer.Size{}).Brief()
	assert.Equal(t, "unknown", sized.Status)
	assert.Contains(t, sized.Headline, "if today's usage has stopped growing")
	assert.Equal(t, "ok", ask(t, load(topic+"oldest.record=1d"), answer.Size{}).Brief().Status)
	assert.Equal(t, "ok", ask(t, load(topic), answer.Partition{}).Brief().Status, "without a disk")
}

// drawFailingCluster returns the files of a cluster in which topic "big" fills a disk of 1 TB. Either its size or its
// throughput was measured.
func drawFailingCluster(t *rapid.T) (files []string) {
	names := rapid.Permutation([]string{"big", "a", "b"}).Draw(t, "order")
	partitions, byRate := rapid.IntRange(1, 4).Draw(t, "partitions"), rapid.Bool().Draw(t, "by rate")
	ownRetention := rapid.Bool().Draw(t, "own retention") // otherwise it is the brokers' default of 30 d
	var listing, rates string
	sizes := make([]string, 3)
	for _, name := range names {
		config, gib, rate := "retention.ms=86400000", 1, 10_000
		if name == "big" {
			config, gib, rate = map[bool]string{true: "retention.ms=2592000000"}[ownRetention], 80, 900_000 // 2.3 TB in 30 d
		}
		listing += fmt.Sprintf("Topic: %s\tPartitionCount: %d\tReplicationFactor: 3\tConfigs: %s\n", name, partitions, config)
		for n := range partitions {
			listing += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n", name, n)
			for b := range sizes {
				sizes[b] += fmt.Sprintf("%dM\t/data/%s-%d\n", gib<<10/partitions, name, n)
			}
		}
		rates += fmt.Sprintf("kafka_server_brokertopicmetrics_bytesinpersec_oneminuterate{topic=%q} %d\n", name, rate)
	}
	files = []string{listing, "log.retention.hours=720\n"}
	if byRate {
		return append(files, rates)
	}
	return append(files, sizes[:rapid.IntRange(1, 3).Draw(t, "du")]...)
}

func TestIncompleteFilesNeverGiveAnAllClear(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		files, settings := drawFailingCluster(t), "disk=1TB"
		if !strings.Contains(files[2], "bytesinpersec") {
			settings += " oldest.record=1d"
		}
		load := func(files []string) *answer.Scenario {
			in := inputOf(settings, files)
			in.Topic = "big"
			return answer.Load(in)
		}
		whole := diskQuestions(t, load(files))
		require.Len(t, whole, 4)
		for name, b := range whole {
			require.Equal(t, "fails", b.Status, "%s: %s", name, b.Headline)
		}

		var rest []string
		for _, file := range files {
			lines := strings.SplitAfter(file, "\n")
			if keep := rapid.IntRange(-len(lines)/2, 2*len(lines)).Draw(t, "lines"); keep > 0 {
				rest = append(rest, strings.Join(lines[:min(keep, len(lines))], ""))
			}
		}
		if !slices.ContainsFunc(rest, func(file string) bool { return strings.Contains(file, "big") }) {
			return // without a trace of the topic, the files describe a smaller cluster completely
		}
		briefs := diskQuestions(t, load(rest))
		for name, b := range briefs {
			assert.NotEqual(t, "ok", b.Status, "%s: %s\n%s", name, b.Headline, strings.Join(rest, "----\n"))
		}
		settings = strings.Replace(settings, "disk=1TB", "brokers=3", 1)
		if a, err := answer.Ask(t.Context(), load(rest), answer.Size{For: sizing.Disk}); err == nil && a.Brief().Status == "ok" {
			assert.Greater(t, a.Fullest.Size, units.Bytes(1e12), "size: %s", a.Brief().Headline)
		}
	})
}
