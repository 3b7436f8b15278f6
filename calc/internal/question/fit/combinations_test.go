package fit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
)

// screenOf returns the first screen of an answer on one line.
func screenOf(t *testing.T, a *answer.Answer) string {
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	return strings.Join(strings.Fields(screen.String()), " ")
}

func askFile(t *testing.T, q answer.Question, name, text, settings string) *answer.Answer {
	s := answer.Load(answer.Input{Files: []inventory.Source{{Name: name, Data: []byte(text)}}, Settings: pairs(settings)})
	a, err := answer.Ask(t.Context(), s, q)
	require.NoError(t, err)
	return a
}

func TestTopicAndClusterAgreeOnCombinedSettings(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const (
		limited = "topic.produce= retention.bytes=10MB disk=1TB "
		tiered  = "remote.storage.enable=true "
	)
	for _, c := range []struct{ settings, status, says, detail, never string }{
		{settings: limited + "steps=1d~retention.bytes=20MB", status: "ok"},
		{settings: limited + "steps=1d~retention.bytes=600GB", status: "fails", says: "120 %"},
		{settings: limited + "disk=1GB steps=1d~retention.bytes=-1", status: "unknown", never: "size limit"},
		{settings: limited + tiered + "segment.bytes=1GiB steps=1d~remote-down~5d", status: "unknown"},
		{settings: limited + tiered + "segment.bytes=1GiB remote.upload.rate=1MB/s", status: "unknown"},
		{settings: limited + "overhead=100%", status: "ok", detail: "below 1.38 GB/s"},
		{settings: tiered + "local.retention.ms=1h segment.bytes=1MiB retention.bytes=22.5MB", says: "not 2 days"},
		{settings: "retention.ms=2h retention.bytes=18MB segment.bytes=1MiB topic.peak=20kB/s topic.peak.hours=4h", says: "not 2 hours"},
		{settings: "retention.bytes=40MB produce.stop=6h", never: "not 2 days"},
		{settings: "topic.size=380MB disk=232MB", status: "tight", says: "82 %"},
		{settings: "topic.size=380MB disk=189MB", status: "fails"},
		{settings: "timestamps=Fixed", says: "one timestamp"},
	} {
		for _, question := range []string{"simulate ", "cluster "} {
			t.Run(question+c.settings, func(t *testing.T) {
				a := ask(t, question+c.settings)
				if c.status != "" {
					assert.Equal(t, c.status, a.Brief().Status)
				}
				assert.Contains(t, screenOf(t, a), c.says)
				assert.Contains(t, strings.Join(a.Brief().Findings, " "), c.detail)
				if c.never != "" {
					assert.NotContains(t, a.Brief().Headline, c.never)
				}
			})
		}
	}
}

func TestFiguresOfCombinedSettings(t *testing.T) {
	t.Parallel()
	const unexplained = "simulate topic.produce=10/s record.value=1000 topic.size=14GB "
	for line, want := range map[string]string{
		"simulate disk=250MB overhead=80%":                                                "132 % 329 MB",
		"simulate topic.produce=10B/s retention.ms=-1 disk=1TB overhead=100%":             "adds 6.31 GB",
		"cluster topic.produce= timestamp.shift=30d message.timestamp.type=LogAppendTime": "needs 346 GB",
		"cluster topic.produce= steps=1d~retention.ms=20d":                                "needs 3.46 TB",
		unexplained + "skew=weights~9~1":                                                  "throughput is about 40.",
	} {
		assert.Contains(t, screenOf(t, ask(t, line)), want, line)
	}
}

func TestMeasuredDataIsNoLateCheck(t *testing.T) {
	t.Parallel()
	screen := screenOf(t, ask(t, "simulate topic.size=1980MB oldest.record=1d disk=1GB"))
	assert.Contains(t, screen, "that these settings explain")
	assert.NotContains(t, screen, "first retention check")
}

func TestFixOfANamedTopicChangesOnlyThatTopic(t *testing.T) {
	t.Parallel()
	const settings = "a:topic.produce=1kB/s b:topic.produce=100B/s a:retention.ms=20d segment.bytes=4MiB partitions=2 replication.factor=2 brokers=2 disk=1GB"
	askWith := func(more ...string) *answer.Answer {
		in := answer.Input{Topic: "a", Settings: pairs(settings + " " + strings.Join(more, " "))}
		a, err := answer.Ask(t.Context(), answer.Load(in), answer.Partition{})
		require.NoError(t, err)
		return a
	}
	fixes := askWith().Brief().Fixes
	require.NotEmpty(t, fixes)
	last := fixes[len(fixes)-1]
	assert.Contains(t, last.Settings[0], "a:retention.")
	assert.Equal(t, "ok", askWith(last.Settings...).Brief().Status)
}

func TestVerdictsOnDescriptions(t *testing.T) {
	t.Parallel()
	const (
		description = `{"format": "partsize-cluster/1", "brokers": [{"count": 6, "racks": ["a", "b", "c"], "log.dirs": "/d", "size": "4GB"}],
			"topics": [%s], "steps": [%s]}`
		orders = `{"name": "orders", "partitions": 6, "replication.factor": 2, "produce": "4kB/s"}`
	)
	for name, c := range map[string]struct{ topics, steps, settings, status, says string }{
		"a partition with one replica":  {`{"name": "a", "assignment": [[1, 2], [3]], "produce": "10B/s"}`, "", "survive=broker", "fails", "only one replica"},
		"a lost broker is no lost rack": {orders, `{"at": "1d", "lose_broker": 1}`, "survive=rack", "unknown", "a step that loses a rack"},
		"a longer name is no copy": {
			`{"name": "orders", "count": 2, "produce": "10B/s"}, {"name": "orders-audit", "partitions": 6, "produce": "60kB/s"}`,
			"", "", "fails", "orders-audit:retention.",
		},
		"a topic that is created late": {
			orders, `{"at": "300d", "create": {"name": "late", "partitions": 1, "produce": "1kB/s", "settings": {"retention.ms": "7d", "retention.bytes": "86.4MB"}}}`,
			"horizon=310d", "ok", "Topic late keeps only",
		},
	} {
		a := askFile(t, answer.Cluster{}, "cluster.json", fmt.Sprintf(description, c.topics, c.steps), "segment.bytes=16MiB "+c.settings)
		assert.Equal(t, c.status, a.Brief().Status, name)
		assert.Contains(t, screenOf(t, a), c.says, name)
	}
}

func TestServicesSeeWhatFillsTheDisks(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const table = "name,partitions,replicas,retention,throughput,size\n"
	unlimited := askFile(t, answer.Service{ID: "amazon-msk"}, "topics.csv", table+"ledger,6,3,-1,,5.5TB\n", "disk=2TB")
	assert.Contains(t, screenOf(t, unlimited), "is at 92 %")

	const tiered = "all disk=1TB remote.storage.enable=true local.retention.ms=1h partitions=30 topic.produce=30MB/s retention.ms=6h remote.log.manager.copy.max.bytes.per.second=5MB segment.bytes=100MB"
	for name, a := range map[string]*answer.Answer{
		"measured size": askFile(t, answer.Service{ID: "all", FirstScreen: true}, "topics.csv", table+"orders,6,3,1d,1kB/s,5.5TB\n", "disk=1TB brokers=3"),
		"upload quota":  ask(t, tiered),
	} {
		effects := map[string]provider.Effect{}
		for _, row := range a.Detail.([]provider.Row) {
			effects[row.Service.ID] = row.Verdict.Effect
		}
		assert.Equal(t, provider.Blocked, effects["apache-kafka"], name)
	}
}
