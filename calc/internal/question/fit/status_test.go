package fit_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// askTyped is [ask] without a file or further settings. service may be empty.
func askTyped(t *testing.T, q answer.Question, service, settings string) *answer.Answer {
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Settings: pairs(settings), Service: service}), q)
	require.NoError(t, err, settings)
	return a
}

func TestASingleReplicaIsJudgedForEachTopic(t *testing.T) {
	t.Parallel()
	const topics = "a:topic.produce=1kB/s b:topic.produce=1kB/s partitions=3 brokers=3 disk=5TB survive=broker "
	for settings, want := range map[string]string{
		"":                       "unknown",
		"b:replication.factor=3": "unknown",
		"b:replication.factor=1": "fails",
		"a:replication.factor=1": "fails",
	} {
		assert.Equal(t, want, askTyped(t, answer.Cluster{}, "", topics+settings).Brief().Status, settings)
	}

	const single = topics + "replication.factor=2 b:replication.factor=1 "
	var d brief.Draft
	fit.Survive(&d, usage.BrokerLost, nil, []usage.Topic{{Name: "a", Replication: 2}, {Name: "b", Replication: 1}}, nil)
	step := d.Brief().Next[0].Type
	assert.Equal(t, "b:replication.factor=3", step)
	assert.Equal(t, "ok", askTyped(t, answer.Cluster{}, "", single+step).Brief().Status)
}

func TestUnknownKeysExcuseOnlyAFullDisk(t *testing.T) {
	t.Parallel()
	const compacted = "a:topic.produce=10kB/s a:cleanup.policy=compact partitions=3 replication.factor=3 brokers=3 disk=10GB "
	for _, c := range []struct{ service, settings, status, headline string }{
		{"", "", "unknown", "If every key is unique"},
		{"", "replication.factor=1 survive=broker disk=5GB", "fails", "does not survive"},
		{"", "b:topic.produce=30MB/s b:remote.storage.enable=true b:local.retention.ms=1min b:retention.ms=6h b:segment.bytes=100MB b:partitions=30 disk=25GB " +
			"remote.log.manager.copy.max.bytes.per.second=5MB", "fails", "quota"},
		{"amazon-msk", "b:topic.produce=1kB/s b:remote.storage.enable=true b:retention.ms=1d", "fails", "rejects"},
	} {
		b := askTyped(t, answer.Cluster{}, c.service, compacted+c.settings).Brief()
		assert.Equal(t, c.status, b.Status, c.settings)
		assert.Contains(t, b.Headline, c.headline)
		assert.NotContains(t, strings.Join(b.Findings, " "), "does not fit", c.settings)
	}
}

func TestCheckAndSizeAgreeOnADefaultSizeLimit(t *testing.T) {
	t.Parallel()
	const service = "ibm-event-streams"
	for settings, want := range map[string]string{
		"topic.produce=20MB/s retention.ms=-1":                      "unknown",
		"topic.produce=20MB/s retention.ms=7d retention.bytes=1GiB": "ok",
		"topic.produce=20MB/s":                                      "ok",
		"topic.produce=1kB/s retention.ms=7d":                       "ok",
	} {
		settings += " partitions=30"
		assert.Equal(t, want, askTyped(t, answer.Service{ID: service}, "", settings+" storage=2TB").Brief().Status, settings)
		assert.Equal(t, want, askTyped(t, answer.Size{FirstScreen: true}, service, settings).Brief().Status, settings)
	}
}

func TestASizeLimitDependsOnTheBroker(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const limited = "retention.bytes=1GiB partitions=1 replication.factor=3 brokers=3 disk=10TB "
	for settings, want := range map[string]units.Bytes{
		"preallocate=true":                         2*units.GiB + 20*units.MiB,
		"preallocate=true disk.sparse.files=false": 3*units.GiB + 20*units.MiB,
	} {
		assert.Equal(t, want, askTyped(t, answer.Cluster{}, "", limited+settings).Fullest.Peak, settings)
		assert.Equal(t, want, askTyped(t, answer.Partition{}, "", limited+settings).Brief().Bars[0].Peak, settings)
	}
	const cleanerOff = limited + "log.cleaner.enable=false "
	assert.Equal(t, brief.Tight, askTyped(t, answer.Cluster{}, "", cleanerOff).Brief().Status)
	assert.Equal(t, brief.Unknown, askTyped(t, answer.Cluster{}, "", cleanerOff+"cleanup.policy=compact,delete").Brief().Status)
}

func TestTheSizePerThroughputIncludesFutureTimestamps(t *testing.T) {
	t.Parallel()
	a := askTyped(t, answer.Cluster{}, "", "retention.ms=7d timestamp.shift=30d message.timestamp.after.max.ms=60d replication.factor=3 brokers=3")
	var details strings.Builder
	require.NoError(t, answer.Terminal{Details: true}.Write(&details, a))
	assert.Contains(t, strings.Join(strings.Fields(details.String()), " "), "Each 1 MB/s for the topic needs 9.59 TB")
}
