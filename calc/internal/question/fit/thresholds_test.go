package fit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

func TestStatusTurnsAtTheExactByte(t *testing.T) {
	t.Parallel()
	for _, question := range []string{"simulate", "cluster"} {
		peak := ask(t, question+" disk=1GB").Fullest.Peak
		for disk, want := range map[units.Bytes]string{peak * 2: "ok", peak*2 - 1: "tight", peak + 1: "tight", peak - 1: "fails"} {
			a := ask(t, fmt.Sprintf("%s max.disk.usage=50%% disk=%dB", question, disk))
			assert.Equal(t, want, a.Brief().Status, "%s: %d of %d", question, peak, disk)
			assert.Equal(t, want == "fails", a.Status == answer.Fails)
		}
	}
}

func TestMissingUnit(t *testing.T) {
	for setting, meant := range map[string]string{
		"retention.ms=7": "7d", "retention.ms=23": "23d", "retention.ms=24": "24h", "retention.ms=25": "25h", "a:retention.ms=90": "90d",
		"retention.ms=120": "120h", "segment.ms=3599": "3599h", "segment.ms=3600": "3600s", "local.retention.ms=59999": "59999s",
		"disk=10": "10GB", "disk=90": "90GB", "disk=100": "100GB", "retention.bytes=4000": "4000GB",
		"retention.ms=60001": "", "retention.ms=1000": "", "retention.ms=100": "", "retention.ms=-1": "", "retention.ms=7d": "", "partitions=7": "",
	} {
		_, got, _ := strings.Cut(fit.MissingUnit(link.Pairs(pairs(setting)).Edits()), "did you mean ")
		assert.Equal(t, meant, strings.TrimSuffix(got, "?"), setting)
	}
}

func TestSurvive(t *testing.T) {
	in := func(racks ...string) (brokers []placement.BrokerSpec) {
		for i, rack := range racks {
			brokers = append(brokers, placement.BrokerSpec{ID: int32(i), Rack: rack, Racked: rack != ""})
		}
		return brokers
	}
	for name, c := range map[string]struct {
		failure  usage.Failure
		brokers  []placement.BrokerSpec
		replicas int
		placed   [][]int32
		want     string
	}{
		"no failure":              {usage.NoFailure, in("", ""), 1, nil, "ok"},
		"one replica":             {usage.BrokerLost, in("", ""), 1, [][]int32{{0}}, "fails"},
		"one planned broker":      {usage.BrokerLost, in(""), 1, nil, "fails"},
		"one listed broker":       {usage.BrokerLost, in(""), 1, [][]int32{{0}}, "unknown"},
		"a broker of one rack":    {usage.BrokerLost, in("a", "a"), 2, nil, "ok"},
		"the only rack":           {usage.RackLost, in("a", "a"), 2, nil, "fails"},
		"racks are unknown":       {usage.RackLost, in("", ""), 2, nil, "ok"},
		"no brokers":              {usage.RackLost, nil, 2, nil, "ok"},
		"replicas in one rack":    {usage.RackLost, in("a", "a", "b"), 2, [][]int32{{0, 1}}, "fails"},
		"replicas in two racks":   {usage.RackLost, in("a", "a", "b"), 2, [][]int32{{0, 2}}, "ok"},
		"a replica is not listed": {usage.RackLost, in("a", "a", "b"), 3, [][]int32{{0, 1}}, "ok"},
	} {
		var d brief.Draft
		fit.Survive(&d, c.failure, c.brokers, []usage.Topic{{Name: "t", Replication: c.replicas, Assignment: c.placed}}, nil)
		assert.Equal(t, c.want, d.Brief().Status, name)
	}
}

func TestEveryQuestionNamesAFault(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"timestamp.shift=-3d": "expired", "retention.bytes=20MB": "retention.bytes", "segment.bytes=1GiB": "segment.ms",
		"cleanup.policy=compact record.keys=100": "cleanup.policy", "segment.ms=1h partitions=700 topic.produce=700kB/s": "memory maps",
	} {
		for _, question := range []string{"simulate disk=1TB", "cluster disk=1TB", "apache-kafka disk=1TB", "size"} {
			b := ask(t, question+" "+settings).Brief()
			assert.Contains(t, fmt.Sprint(b.Headline, b.Cause, b.Findings), want, "%s %s", question, settings)
			assert.Equal(t, "ok", b.Status, "%s %s", question, settings)
		}
	}
}

func TestAPurgedTopicIsNotSaidToKeepGrowing(t *testing.T) {
	t.Parallel()
	for name, grows := range map[string]bool{"app-x-repartition": false, "audit": true} {
		for _, question := range []string{"cluster disk=10GB horizon=30d", "size horizon=30d", "apache-kafka disk=10GB horizon=30d"} {
			b := ask(t, question+" orders:retention.ms=1d "+name+":retention.ms=-1").Brief()
			assert.Equal(t, grows, strings.Contains(fmt.Sprint(b.Findings), "never stops growing"), "%s %s", question, name)
		}
	}
}

func TestEveryFormatStatesTheVerdictOnce(t *testing.T) {
	t.Parallel()
	const input = " brokers=3 partitions=3 disk=170MB survive=broker"
	for _, line := range []string{"simulate" + input, "cluster" + input, "compare" + input + " retention.ms=1d --with retention.ms=2d"} {
		a := ask(t, line)
		const verdict = "does not fit after a lost broker"
		assert.Contains(t, a.Summary, verdict)
		for format, times := range map[answer.Format]int{answer.Text: 1, answer.Markdown: 1, answer.JSON: 2} {
			var out strings.Builder
			require.NoError(t, a.Write(&out, format))
			assert.Equal(t, times, strings.Count(out.String(), verdict), "%s as %s", line, format)
		}
	}
}

func TestNoTextDescribesAnInventedThroughput(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"simulate topic.produce= segment.bytes=", "compare topic.produce= segment.bytes= --with retention.ms=3d"} {
		for _, format := range []answer.Format{answer.Text, answer.Markdown} {
			var out strings.Builder
			require.NoError(t, ask(t, line).Write(&out, format))
			assert.NotRegexp(t, `example|1.?MiB/s|Peak`, out.String())
		}
	}
}

func TestOnlyKnownSettingsAreSimulatedForFaults(t *testing.T) {
	t.Parallel()
	suspect := func(name, more string) fit.Suspect {
		s := fit.Suspect{Name: name}
		for _, p := range pairs("produce=1kB/s " + more) { // a segment is active for 7 d
			require.NoError(t, s.Input.Set(p.Key, p.Value))
		}
		return s
	}
	faults := func(s fit.Suspect) []brief.Entry { return fit.Faults([]fit.Suspect{s}, 1, 0) }
	assert.NotEmpty(t, faults(suspect("a", "retention.ms=1h")))
	assert.Empty(t, faults(suspect("a-x-repartition", "retention.ms=1h")))
	assert.Empty(t, faults(suspect("", "retention.ms=1h topic.name=a-x-repartition")))

	hidden := suspect("a", "retention.bytes=1MB")
	known := len(faults(hidden))
	hidden.Input.MarkUnknown("retention.ms", "The file omits it.")
	assert.Less(t, len(faults(hidden)), known)
}

func TestEveryQuestionFollowsUnlimitedRetentionForTenYears(t *testing.T) {
	t.Parallel()
	const unlimited = " retention.ms=-1 segment.bytes= partitions=1 " + // 315 GB in ten years
		"log.retention.check.interval.ms=6h producer.id.expiration.check.interval.ms=1d "
	for disks, want := range map[string]string{
		"disk=300GB": "fails", "disk=350GB": "tight", "disk=500GB": "ok", "disk=2TB": "ok", "disk=100TB": "ok",
		"disk=100GB brokers=8": "fails",
		"disk=400GB a:retention.ms=-1 b:retention.ms=20d b:topic.produce=100kB/s": "fails",
	} {
		for _, question := range []string{"simulate", "cluster", "apache-kafka"} {
			assert.Equal(t, want, ask(t, question+unlimited+disks).Brief().Status, "%s %s", question, disks)
		}
	}
}

func TestAFailureOfKafkaFailsOnAnyDisk(t *testing.T) {
	t.Parallel()
	const fullIndex = " role=follower fetch.batches=10 segment.index.bytes=24 index.interval.bytes=1 horizon=1h"
	for _, disks := range []string{" brokers=", " disk=1TB"} {
		a := ask(t, "simulate"+fullIndex+disks)
		assert.Equal(t, "fails", a.Brief().Status, disks)
		assert.Equal(t, answer.Fails, a.Status, disks)
	}
	// A check does not use fetch.batches, so its simulation must not end there.
	assert.Greater(t, ask(t, "apache-kafka disk=1TB"+fullIndex).Fullest.Peak, units.Bytes(3_600_000))
}
