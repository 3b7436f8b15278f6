package scan_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func TestFindingsOfATopic(t *testing.T) {
	stable := func(behind units.Offset, lookupAge units.Millis) func(*snapshot.Partition) {
		return func(p *snapshot.Partition) {
			for i := range p.Readings {
				p.Readings[i].Stable = p.Readings[0].End - behind
			}
			p.Lookups = append(p.Lookups, snapshot.Lookup{Time: now - lookupAge,
				Offset: p.Readings[2].End - units.Offset(lookupAge/10), Timestamp: now - lookupAge})
		}
	}
	uploaded := func(behind units.Bytes) func(*snapshot.Partition) {
		return func(p *snapshot.Partition) {
			p.Lookups, p.LocalStart, p.LastTiered = nil, new(p.Readings[0].Start), new(p.Readings[2].End-units.Offset(behind/recordBytes))
		}
	}
	follower := func(size units.Bytes) func(*snapshot.Partition) {
		return func(p *snapshot.Partition) { compactedTo(5 * GiB)(p); p.Logs[1].Bytes = size }
	}
	datedBack := func(by units.Millis) func(*snapshot.Partition) {
		return func(p *snapshot.Partition) {
			p.Lookups[0].Timestamp, p.Newest.Timestamp = p.Lookups[0].Timestamp-by, now-by
		}
	}
	const tiered, compacted = "remote.storage.enable=true local.retention.ms=1d", "cleanup.policy=compact"
	for name, c := range map[string]struct {
		topic
		want string
	}{
		"defaults, just before a deletion":       {topic{rate: 100, age: 14*day - hour}, ""},
		"still filling":                          {topic{rate: 1e5, age: day, young: true}, ""},
		"limited by size only":                   {topic{rate: 1e5, age: day, config: "retention.ms=-1 retention.bytes=9GB"}, ""},
		"clock 2 min ahead":                      {topic{rate: 1e5, age: 7 * day, edit: futureRecord(2 * units.Minute)}, ""},
		"future record":                          {topic{rate: 1e5, age: day, edit: futureRecord(day)}, scan.RetentionBlocked},
		"future record, compacted":               {topic{rate: 1e5, age: day, config: compacted, edit: futureRecord(day)}, ""},
		"expired segments":                       {topic{rate: 1e5, age: 9 * day}, scan.RetentionPending},
		"expired segments, no largest timestamp": {topic{rate: 1e5, age: 9 * day, edit: func(p *snapshot.Partition) { p.Newest = nil }}, scan.RetentionBlocked},
		"old timestamps":                         {topic{rate: 1e5, age: hour, edit: datedBack(8 * day)}, scan.ExpiresOnArrival},
		"old timestamps within the retention":    {topic{rate: 1e5, age: hour, edit: datedBack(6 * day)}, ""},
		"old timestamps, compacted":              {topic{rate: 1e5, age: hour, config: compacted, edit: datedBack(8 * day)}, ""},
		"old timestamps, no largest timestamp": {topic{rate: 1e5, age: hour, edit: func(p *snapshot.Partition) {
			datedBack(8 * day)(p)
			p.Newest, p.Lookups = nil, append(p.Lookups, snapshot.Lookup{Time: now - 7*day, Offset: snapshot.None, Timestamp: snapshot.None})
		}}, scan.ExpiresOnArrival},
		"no retention":                  {topic{rate: 1e5, age: day, config: "retention.ms=-1"}, scan.UnlimitedGrowth},
		"no retention, idle":            {topic{age: day, config: "retention.ms=-1"}, ""},
		"slow topic":                    {topic{rate: 100, age: 4 * day, config: "retention.ms=1d"}, scan.SegmentNotRolled},
		"running transaction":           {topic{rate: 1e5, age: day, edit: stable(1000, 15*units.Minute)}, ""},
		"hanging transaction":           {topic{rate: 1e5, age: day, edit: stable(200_000, 15*units.Minute)}, scan.OpenTransaction},
		"uploading":                     {topic{rate: 1e5, age: day, config: tiered, edit: uploaded(GiB + GiB/2)}, ""},
		"not uploading":                 {topic{rate: 1e5, age: day, config: tiered, edit: uploaded(5 * GiB)}, scan.UploadLags},
		"a replica is due for cleaning": {topic{rate: 1e5, age: 9 * day, config: compacted, edit: follower(12 * GiB)}, ""},
		"a replica is not cleaned": {topic{rate: 1e5, age: 9 * day, config: compacted, edit: follower(40 * GiB)},
			scan.CleanerStalled},
		"a replica is not assigned": {topic{rate: 1e5, age: day,
			edit: func(p *snapshot.Partition) { p.Replicas = p.Replicas[:1] }}, scan.StrayDirectory},
	} {
		c.name, c.replicas = "t", 2
		assert.Equal(t, c.want, strings.TrimSuffix(strings.Join(found(newCluster(2, 1, TiB).add(c.topic).scan(t)), ", "), " t"), name)
	}
}

func TestAStalledReplicaWithoutAListingIsComparedWithASmallerOne(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 103))
	for range 20 {
		middle, largest := units.Bytes(10+random.IntN(19))*GiB, units.Bytes(30+random.IntN(30))*GiB
		sizes := func(p *snapshot.Partition) {
			compactedTo(10 * GiB)(p)
			p.Logs[1].Bytes, p.Logs[2].Bytes = middle, largest
		}
		r := newCluster(3, 1, TiB).add(topic{name: "t", replicas: 3, rate: 1e5, age: 9 * day, config: "cleanup.policy=compact", edit: sizes}).scan(t)
		require.Equal(t, []string{"cleaner-stalled t"}, found(r))
		peer := 10 * GiB
		if middle < largest/2 {
			peer = middle
		}
		assert.Contains(t, spaced(r.Findings[0].Evidence), fmt.Sprintf("has %d GiB; another replica has %d GiB.", largest/GiB, peer/GiB))
	}
}

func TestACopyLagExcusesLateUploadsOnlyIfNeitherLimitIsZero(t *testing.T) {
	fiveGiBWait := func(p *snapshot.Partition) {
		p.Lookups, p.LocalStart, p.LastTiered = nil, new(p.Readings[0].Start), new(p.Readings[2].End-units.Offset(5*GiB/recordBytes))
	}
	for _, ms := range []string{"0", "-1", "20h"} {
		for _, bytes := range []string{"0", "-1", "6GiB"} {
			config := "remote.storage.enable=true local.retention.ms=1d remote.copy.lag.ms=" + ms + " remote.copy.lag.bytes=" + bytes
			c := newCluster(1, 1, TiB).add(topic{name: "t", rate: 1e5, age: day, config: config, edit: fiveGiBWait})
			c.Brokers[0].VersionGuess = "v4.4"
			r := c.scan(t)
			assert.Equal(t, ms == "0" || bytes == "0", slices.Contains(found(r), scan.UploadLags+" t"), config)
		}
	}
}

func TestFaultsLastInTheForecast(t *testing.T) {
	table := topic{name: "t", replicas: 2, rate: 1e5, age: 9 * day, config: "cleanup.policy=compact", edit: compactedTo(5 * GiB)}
	c := newCluster(2, 1, 100*GiB).add(table)
	c.Brokers[1].Config = map[string]string{"log.cleaner.threads": "0"}
	r := c.scan(t)
	assert.Equal(t, []string{"cleaner-stalled t"}, found(r))
	assert.Equal(t, []scan.Verdict{scan.Fills, scan.Fits}, []scan.Verdict{r.LogDirs[0].Verdict, r.LogDirs[1].Verdict})
	assert.EqualValues(t, 2, *r.LogDirs[0].Broker)
}

func TestSpaceOutsideReplicas(t *testing.T) {
	c := newCluster(1, 1, 1000*GiB).add(topic{name: "t", rate: 1e5, age: day})
	c.outside[[2]int32{1, 0}] = 55 * GiB
	assert.Empty(t, found(c.scan(t)), "ext4 reserves 5 %")
	c.outside[[2]int32{1, 0}] = 300 * GiB
	assert.Equal(t, []string{scan.NotInReplicas}, found(c.scan(t)))

	// The listing that the finding asks for explains the space.
	const line = "-rw-r--r-- 1 kafka kafka %d 2026-10-13 14:10:00.123456789 +0000 %s\n"
	listing := "/data/a:\n" + fmt.Sprintf(line, 9, "replication-offset-checkpoint") +
		"\n/data/a/old-3.0123456789abcdef0123456789abcdef-stray:\n" + fmt.Sprintf(line, 290*GiB, "00000000000000000000.log") +
		"\n/data/a/t-0:\n" + fmt.Sprintf(line, 8_640_000_000, "00000000000001000000.log")
	r := ask(t, answer.Scan{}, []inventory.Source{c.file(), {Name: "ls.txt", Data: []byte(listing)}})
	assert.Equal(t, []string{"stray-directory old"}, found(r))
}

func TestMetadataAtRisk(t *testing.T) {
	c := newCluster(3, 1, TiB).add(topic{name: "t", replicas: 3, rate: 1e5, age: day,
		config: "remote.storage.enable=true local.retention.ms=1d retention.ms=30d"})
	c.add(topic{name: core.MetadataTopicName, replicas: 3, rate: 1, age: day, config: "retention.ms=-1"})
	assert.Empty(t, found(c.scan(t)))
	r := c.scan(t, core.MetadataTopicName+":retention.ms=7d")
	assert.Equal(t, "metadata-at-risk __remote_log_metadata", found(r)[0])
	assert.True(t, r.AtRisk)
}

func TestPartialSnapshot(t *testing.T) {
	r := ask(t, answer.Scan{}, read(t, "../../model/snapshot/testdata/collected.json"))
	assert.Equal(t, "/data/b on broker 1 is offline. Broker 2 is down. Partition __consumer_offsets-0 has no leader. "+
		"/data/b on broker 0 is full. The disk usage of broker 2 is unknown.", r.Summary, "its other disk is cordoned")
	assert.True(t, r.AtRisk)
	assert.True(t, slices.ContainsFunc(r.NotChecked, func(s string) bool { return strings.Contains(s, "topic salaries") }),
		r.NotChecked)
}

func TestServiceThatHidesSizes(t *testing.T) {
	c := newCluster(1, 1, 0).add(topic{name: "t", rate: 1e5, age: day, edit: func(p *snapshot.Partition) {
		futureRecord(day)(p)
		for i := range p.Readings {
			p.Readings[i].Bytes, p.Logs = snapshot.None, nil
		}
	}})
	c.Brokers[0].LogDirs = nil
	r := c.scan(t)
	assert.Nil(t, r.Topics[0].Bytes)
	assert.Nil(t, r.Topics[0].Produce)
	assert.EqualValues(t, 100, *r.Topics[0].Records)
	assert.Equal(t, []string{"retention-blocked t"}, found(r))
}

func TestLoweredRetentionDecidesNoVerdict(t *testing.T) {
	lowered := topic{name: "t", rate: 1e5, age: 3 * day, config: "retention.ms=1d", history: true}
	for capacity, want := range map[units.Bytes]scan.Verdict{TiB: scan.Fits, 100 * GiB: scan.Unknown} {
		r := newCluster(1, 1, capacity).add(lowered).free(t, GiB, "")
		assert.Equal(t, want, r.LogDirs[0].Verdict)
		assert.False(t, r.AtRisk)
		assert.Empty(t, r.Free, "nothing more is deleted before the next check")
	}
}

func TestMinorFindingsStayOffTheFirstScreen(t *testing.T) {
	c := newCluster(1, 1, TiB).add(topic{name: "history", rate: 100, age: day, config: "retention.ms=-1"})
	r := c.scan(t)
	assert.True(t, r.Findings[0].Minor)
	assert.NotContains(t, string(r.Text()), "grows without limit")
	assert.Contains(t, string(r.DetailedText()), "grows without limit")
	for i := range 40 {
		c.add(topic{name: fmt.Sprint("t", i), rate: 100, age: day, config: "retention.ms=-1"})
	}
	assert.False(t, c.scan(t).Findings[0].Minor, "many small topics add up")
}
