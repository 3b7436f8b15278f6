package scan_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// risen multiplies the traffic of a partition with a history by a factor, from an age on.
func risen(age units.Millis, factor units.Offset) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		from := p.Lookups[slices.IndexFunc(p.Lookups, func(l snapshot.Lookup) bool { return l.Time >= now-age })].Offset
		raise := func(o *units.Offset) { *o += max(*o-from, 0) * (factor - 1) }
		for i := range p.Lookups {
			raise(&p.Lookups[i].Offset)
		}
		for i := range p.Readings {
			r := &p.Readings[i]
			raise(&r.End)
			r.Stable, r.Bytes = r.End, units.Bytes(r.End-r.Start)*recordBytes
		}
		raise(&p.Newest.Offset)
		for i := range p.Logs {
			p.Logs[i].Bytes = p.Readings[2].Bytes
		}
	}
}

// The log holds 7.5 days of the usual traffic, gains 2 per day, and has room for 11.5.
func TestRiseIsNamedAndDrawn(t *testing.T) {
	r := newCluster(1, 1, 11.5*86_400e6).add(topic{name: "orders", rate: 1e6, age: 7 * day, history: true, edit: risen(6*hour, 3)}).scan(t)
	d := r.LogDirs[0]
	assert.InEpsilon(t, int64(2*day), int64(*d.FullIn.Earliest), 0.03)
	assert.Contains(t, r.Summary, "orders has received 3 times its usual traffic for 6 h.")
	today := slices.Index(d.Series.Times, 0)
	for _, past := range d.Series.High[:today] {
		assert.InEpsilon(t, 7*86_400e6, int64(past), 0.001)
	}
	assert.InEpsilon(t, 7.5*86_400e6, int64(d.Series.High[today]), 0.001)
}

func TestPurgedTopics(t *testing.T) {
	hollow := func(p *snapshot.Partition) {
		for i := range p.Readings {
			p.Readings[i].Bytes += 40 * units.MiB
		}
		p.Logs[0].Bytes = p.Readings[2].Bytes
	}
	const streams = "retention.ms=-1 segment.bytes=50MiB"
	for name, c := range map[string]struct {
		topic
		want scan.Verdict
	}{
		"Kafka Streams":                    {topic{age: 20 * units.Second, config: streams}, scan.Fits},
		"with a retention":                 {topic{age: 20 * units.Second, config: "retention.ms=7d segment.bytes=50MiB", edit: hollow}, scan.Fits},
		"the application has stopped":      {topic{age: 3 * hour, config: streams}, scan.Fills},
		"a new topic":                      {topic{age: 20 * units.Second, config: streams, young: true}, scan.Fits},
		"never purged":                     {topic{age: 5 * units.Minute, config: streams, young: true}, scan.Unknown},
		"purged once":                      {topic{name: "t", age: 20 * units.Second, config: "retention.ms=7d", edit: hollow}, scan.Fills},
		"purged once, without a retention": {topic{name: "t", age: 20 * units.Second, config: streams}, scan.Unknown},
		"a batch after everything expired": {topic{age: 20 * units.Second, config: "retention.ms=3d"}, scan.Fills},
	} {
		c.name, c.rate = cmp.Or(c.name, "app-repartition"), 1e6
		r := newCluster(1, 1, 100*GiB).add(c.topic).scan(t)
		assert.Equal(t, c.want, r.LogDirs[0].Verdict, name)
		if c.want == scan.Fits {
			assert.Empty(t, found(r), name)
			assert.Less(t, *r.LogDirs[0].PeakHigh, GiB, name)
		}
	}
}

func TestPausedProducersGiveNoAllClear(t *testing.T) {
	verdict := func(silence units.Millis, disk units.Bytes) scan.Verdict {
		pause := func(p *snapshot.Partition) {
			for i := range p.Readings {
				at := p.Readings[i].At
				p.Readings[i] = p.Readings[2]
				p.Readings[i].At = at
			}
			p.Lookups = p.Lookups[:1]
			p.Lookups[0].Timestamp -= silence
			p.Newest.Timestamp -= silence
		}
		return newCluster(1, 1, disk).add(topic{name: "t", rate: 1e6, age: hour / 2, young: true, edit: pause}).scan(t).LogDirs[0].Verdict
	}
	assert.Equal(t, scan.Unknown, verdict(hour, 400*GiB))
	assert.Equal(t, scan.Unknown, verdict(8*hour, 400*GiB))
	assert.Equal(t, scan.Fits, verdict(hour, TiB), "a week at that rate fits")
	assert.Equal(t, scan.Fits, verdict(10*hour, 400*GiB), "it was a single load")
}

func TestTableShowsASurge(t *testing.T) {
	surge := func(p *snapshot.Partition) {
		for i := range p.Readings {
			seconds := int64((p.Readings[2].At - p.Readings[i].At) / units.Second)
			p.Readings[i].End = p.Readings[2].End - units.Offset(60*seconds)
			p.Readings[i].Bytes = p.Readings[2].Bytes - units.Bytes(60_000*seconds)
		}
	}
	r := newCluster(1, 1, TiB).add(topic{name: "t", rate: 2e3, age: 5 * hour, config: "cleanup.policy=compact", edit: surge}).scan(t)
	assert.Equal(t, "58.6 KiB/s now", r.ThroughputText(&r.Topics[0]))
	assert.NotRegexp(t, "≤|–", r.ExpectedText(&r.Topics[0]))
}

func TestKeyCountBeforeTheFirstCompactionDecidesNoVerdict(t *testing.T) {
	changelog := topic{name: "t", rate: 1e5, age: hour, config: "cleanup.policy=compact", young: true}
	r := newCluster(1, 1, 100*GiB).add(changelog).scan(t)
	assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict)
	assert.False(t, r.AtRisk)
	assert.Contains(t, r.Summary, "topic.keys")
	assert.Equal(t, scan.Fits, newCluster(1, 1, 100*GiB).add(changelog).scan(t, "t:topic.keys=400").LogDirs[0].Verdict)
	assert.Equal(t, scan.Fits, newCluster(1, 1, TiB).add(changelog).scan(t).LogDirs[0].Verdict, "even if every key is new")
	assert.True(t, newCluster(1, 1, GiB/2).add(changelog).scan(t).AtRisk, "the active segment alone is too large")
}

func TestHiddenTopicsGrow(t *testing.T) {
	hidden := func(p *snapshot.Partition) {
		for _, r := range p.Readings {
			p.Sizes = append(p.Sizes, snapshot.Size{At: r.At, Bytes: r.Bytes})
		}
		*p = snapshot.Partition{ID: p.ID, Sizes: p.Sizes, Logs: p.Logs}
	}
	c := newCluster(1, 1, 90*60e6).add(topic{name: "t", rate: 1e6, age: hour, edit: hidden})
	c.Topics[0].Hidden, c.Topics[0].Config, c.Topics[0].PartitionCount = true, nil, 0
	r := c.scan(t)
	require.True(t, r.AtRisk)
	assert.InEpsilon(t, int64(25*units.Minute), int64(*r.LogDirs[0].FullIn.Earliest), 0.05)
}

func TestStorageOfOtherSystemsIsUnknown(t *testing.T) {
	growing := topic{name: "t", rate: 1e6, age: day, young: true, history: true}
	tiered := growing
	tiered.config = "confluent.tier.enable=true"
	objects := newCluster(1, 1, 0).add(growing)
	objects.Brokers[0].LogDirs[0].Total, objects.Brokers[0].LogDirs[0].Usable = new(50*GiB), new(45*GiB)
	for reason, c := range map[string]*cluster{"confluent.tier.enable=true": newCluster(1, 1, 100*GiB).add(tiered), "larger than": objects} {
		r := c.scan(t)
		assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict, reason)
		assert.Equal(t, scan.Period{}, r.LogDirs[0].FullIn, reason)
		assert.EqualValues(t, 86_400e6, *r.LogDirs[0].Used, reason)
		assert.Contains(t, r.Summary, reason)
	}
}

func TestRedpandasAnswers(t *testing.T) {
	c := newCluster(1, 1, 0).add(topic{name: "t", rate: 1e5, age: day, config: "retention.ms=1d", history: true})
	p := &c.Topics[0].Partitions[0]
	c.Brokers[0].LogDirs = []snapshot.LogDir{{Path: "remote://bucket"}, {Path: "/data"}}
	p.Logs = []snapshot.Log{{Broker: 1, Bytes: 10 * TiB}, {Broker: 1, Dir: 1, Bytes: p.Logs[0].Bytes}}
	r := c.scan(t, "disk=100GB")
	require.Len(t, r.LogDirs, 1)
	assert.EqualValues(t, 8640e6, *r.LogDirs[0].Used)

	p.Logs = nil // without the Describe right
	assert.False(t, c.scan(t, "disk=100GB").Decided())
}

func TestReportedTieringBeatsTheGuessedVersion(t *testing.T) {
	c := newCluster(1, 1, 200*GiB).add(topic{name: "t", rate: 1e6, age: day, config: "remote.storage.enable=true local.retention.ms=1d retention.ms=90d"})
	c.Brokers[0].VersionGuess = "v2.8"
	r := c.scan(t)
	assert.True(t, r.Topics[0].Tiered)
	assert.Equal(t, scan.Fits, r.LogDirs[0].Verdict)
}

func TestAChangeOfTrafficIsStatedOnce(t *testing.T) {
	for _, capacity := range []units.Bytes{TiB, 10 * TiB} { // it fills the disk, or does not
		c := newCluster(1, 1, capacity).add(topic{name: "orders", rate: 1e6, age: 7 * day, history: true, edit: risen(6*hour, 3)})
		a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), answer.Scan{})
		require.NoError(t, err)
		said := fmt.Sprint(a.Brief().Headline, a.Brief().Cause, a.Brief().Findings)
		assert.Equal(t, 1, strings.Count(said, "its usual traffic"), said)
	}
}
