package estimate_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func load(t testing.TB, path string) []byte {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return data
}

func scanned(t testing.TB, name string) *snapshot.Snapshot {
	s, err := snapshot.Read(load(t, "../../model/snapshot/testdata/"+name))
	require.NoError(t, err)
	return s
}

// listed returns the snapshot of the recorded files that match a pattern, after edit has changed their text.
func listed(t testing.TB, pattern string, edit func(string) string) *snapshot.Snapshot {
	paths, err := filepath.Glob("../../load/observe/testdata/cluster/" + pattern)
	require.NoError(t, err)
	var sources []inventory.Source
	for _, path := range paths {
		sources = append(sources, inventory.Source{Name: filepath.Base(path), Data: []byte(edit(string(load(t, path))))})
	}
	o, err := observe.Split(sources, nil).Scan(nil, inventory.Options{}, nil, false)
	require.NoError(t, err)
	return o.Cluster.Snapshot
}

func of(s *snapshot.Snapshot, name string) estimate.Topic {
	i, _ := s.TopicIndex(name)
	return estimate.Topics(s)[i]
}

// assertMeasured compares the throughput with the bytes per second that were appended after the snapshot.
func assertMeasured(t *testing.T, s *snapshot.Snapshot, run string, tolerance float64) {
	t.Helper()
	var measured map[string]map[string]int64
	require.NoError(t, json.Unmarshal(load(t, "testdata/measured.json"), &measured))
	require.Len(t, measured[run], 16)
	for name, want := range measured[run] {
		got := of(s, name).Throughput
		assert.True(t, got.Known(), name)
		if name != "wave" && name != "larger-records" { // their traffic changes after the snapshot
			assert.InDelta(t, want, got.Mean.PerSecond(), float64(want)*tolerance, name)
		}
	}
}

func TestScansOfRealBrokers(t *testing.T) {
	for name, tolerance := range map[string]float64{"early.json": 0.03, "steady.json": 0.02} {
		s := scanned(t, name)
		assertMeasured(t, s, name, tolerance)
		for _, topic := range estimate.Topics(s) {
			assert.Equal(t, strings.Contains(topic.Name, "future"), topic.Future > 40*units.Minute, topic.Name)
			assert.Equal(t, topic.Name == "future-clock", topic.ClockAhead, topic.Name)
		}
	}
	s := scanned(t, "steady.json")
	for name, source := range map[string]estimate.Source{"steady-keyed": estimate.Offsets, "compacted": estimate.Offsets, "replay": estimate.Readings, "idle": estimate.Idle} {
		assert.Equal(t, source, of(s, name).Throughput.Source, name)
	}
	assert.InDelta(t, 3_000_000, int64(of(s, "future-clock").Future), 2000)
	assert.InDelta(t, 310_000, int64(of(s, "unlimited").Oldest.Low), 2000)
	assert.EqualValues(t, 150, of(s, "steady-keyed").Records.Mean.PerSecond())

	// The wave is between 20 % and 180 % of 56,000 B/s.
	wave := of(s, "wave")
	assert.Less(t, wave.Throughput.Low.PerSecond(), int64(25_000))
	assert.Greater(t, wave.Throughput.High.PerSecond(), int64(87_000))
	assert.Len(t, wave.History, 28)
	assert.Nil(t, of(s, "one-future-record").History)
}

func TestListingsOfRealBrokers(t *testing.T) {
	wholeSeconds := func(text string) string { return regexp.MustCompile(`\.\d{9} `).ReplaceAllString(text, " ") }
	for _, pattern := range []string{"*", "ls-*"} {
		assertMeasured(t, listed(t, pattern, strings.Clone), "listings", 0.02)
		assertMeasured(t, listed(t, pattern, wholeSeconds), "listings", 0.1)
	}
	age := of(listed(t, "*", strings.Clone), "unlimited").Oldest
	assert.True(t, age.Low < 400*units.Second && 400*units.Second < age.High, age)
}

func TestKeysOfRealBrokers(t *testing.T) {
	const keys, recordBytes = 9000, 631
	for _, s := range []*snapshot.Snapshot{scanned(t, "steady.json"), listed(t, "*", strings.Clone), listed(t, "ls-*", strings.Clone)} {
		k := of(s, "compacted").Keys
		assert.True(t, keys/10 < k.Low && k.Low <= keys && keys <= k.High && k.High < keys*5/2, k)
		assert.True(t, k.LowBytes <= keys*(recordBytes+61) && keys*recordBytes <= k.HighBytes, k)
		assert.Nil(t, of(s, "unlimited").Keys)
	}
}

func TestUnknownIsNotZero(t *testing.T) {
	for _, topic := range estimate.Topics(listed(t, "[^l]*", strings.Clone)) {
		assert.False(t, topic.Throughput.Known() || topic.Records.Known(), topic.Name)
	}
	assert.False(t, of(listed(t, "log-dirs.txt", strings.Clone), "idle").Throughput.Known())
	minutes := func(text string) string { return regexp.MustCompile(`:\d\d\.\d{9} \+0000`).ReplaceAllString(text, "") }
	assert.False(t, of(listed(t, "ls-1.txt", minutes), "idle").Throughput.Known())

	// Broker 1 has three of the six partitions.
	partial := of(listed(t, "*[1s].txt", strings.Clone), "steady-keyed")
	assert.False(t, partial.Throughput.Known())
	assert.Equal(t, 3, partial.Unmeasured)
	assert.InEpsilon(t, 155_400/2, partial.AtLeast.PerSecond(), 0.02)

	collected := scanned(t, "collected.json")
	for _, name := range []string{"salaries", "__consumer_offsets", "archive"} {
		assert.False(t, of(collected, name).Throughput.Known(), name)
	}
}

func edited(t *testing.T, edit func(*snapshot.Topic, *snapshot.Partition)) *snapshot.Snapshot {
	s := scanned(t, "steady.json")
	for i := range s.Topics {
		for j := range s.Topics[i].Partitions {
			edit(&s.Topics[i], &s.Topics[i].Partitions[j])
		}
	}
	return s
}

func TestPartialScans(t *testing.T) {
	hidden := edited(t, func(_ *snapshot.Topic, p *snapshot.Partition) {
		p.Logs = nil
		for i := range p.Readings {
			p.Readings[i].Bytes = snapshot.None
		}
	})
	for name, records := range map[string]int64{"steady-keyed": 150, "compacted": 140, "replay": 20, "future-clock": 40} {
		topic := of(hidden, name)
		assert.False(t, topic.Throughput.Known(), name)
		assert.InDelta(t, records, topic.Records.Mean.PerSecond(), 1, name)
	}
	assert.InDelta(t, 150, of(hidden, "steady-keyed").History[9].Rate.PerSecond(), 5)

	assertMeasured(t, edited(t, func(t *snapshot.Topic, _ *snapshot.Partition) { t.Config = nil }), "steady.json", 0.02)
	assertMeasured(t, edited(t, func(_ *snapshot.Topic, p *snapshot.Partition) { p.Lookups = p.Lookups[:min(len(p.Lookups), 1)] }), "steady.json", 0.02)
}

// FuzzTopics checks that no snapshot that can be read gives a negative or an inverted figure.
func FuzzTopics(f *testing.F) {
	f.Add(load(f, "../../model/snapshot/testdata/collected.json"))
	for _, s := range []*snapshot.Snapshot{scanned(f, "steady.json"), listed(f, "ls-1.txt", strings.Clone)} {
		for _, topic := range s.Topics {
			topic.Partitions = topic.Partitions[:1]
			small := snapshot.Snapshot{Format: s.Format, TakenAt: s.TakenAt, Topics: []snapshot.Topic{topic}}
			for _, b := range s.Brokers {
				small.Brokers = append(small.Brokers, snapshot.Broker{ID: b.ID, LogDirs: []snapshot.LogDir{{Path: "a"}, {Path: "b"}}})
			}
			f.Add(small.JSON())
		}
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if s, err := snapshot.Read(data); err == nil {
			assertConsistent(t, s)
		}
	})
}

func assertConsistent(t require.TestingT, s *snapshot.Snapshot) {
	check := func(traffic estimate.Traffic) {
		for _, r := range []estimate.Rate{traffic.Throughput, traffic.Records} {
			require.True(t, 0 <= r.Low && r.Low <= r.Mean && r.Mean <= r.High && r.Span >= 0 && (r.Known() || r == estimate.Rate{}), "%+v", r)
		}
		if age := traffic.Oldest; age != nil {
			require.True(t, 0 <= age.Low && age.Low <= age.High, "%+v", age)
		}
		if k := traffic.Keys; k != nil {
			require.True(t, 0 <= k.Low && k.Low <= k.High && 0 <= k.LowBytes && k.LowBytes <= k.HighBytes, "%+v", k)
		}
	}
	for _, topic := range estimate.Topics(s) {
		check(topic.Traffic)
		for _, p := range topic.Partitions {
			check(p.Traffic)
		}
	}
}
