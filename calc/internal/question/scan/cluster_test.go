package scan_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

const (
	now         = units.Millis(1_791_900_600_000) // 2026-10-13 14:10 UTC
	recordBytes = 1000
	day, hour   = units.Day, units.Hour
	GiB, TiB    = units.GiB, units.TiB
)

// cluster builds the snapshot that a scan of an invented cluster would take.
type cluster struct {
	snapshot.Snapshot
	capacity units.Bytes
	outside  map[[2]int32]units.Bytes // by broker and log directory
	placed   int
}

func newCluster(brokers, dirs int, capacity units.Bytes) *cluster {
	c := &cluster{capacity: capacity, outside: map[[2]int32]units.Bytes{},
		Format: snapshot.Format, TakenAt: now, BootstrapServer: "kafka-1:9092", Topics: []snapshot.Topic{},
		BrokerDefaults: map[string]string{"log.retention.hours": "168", "remote.log.storage.system.enable": "true"}}
	for id := 1; id <= brokers; id++ {
		b := snapshot.Broker{
			ID: int32(id), State: snapshot.Running, Address: fmt.Sprintf("kafka-%d:9092", id), Rack: fmt.Sprint("zone-",
				(id-1)%3+1), VersionGuess: "v4.3",
		}
		for k := range dirs {
			b.LogDirs = append(b.LogDirs, snapshot.LogDir{Path: "/data/" + string(rune('a'+k))})
		}
		c.Brokers = append(c.Brokers, b)
	}
	return c
}

// topic is written at an even rate.
type topic struct {
	name                 string
	partitions, replicas int
	rate                 units.Bytes  // per second and partition
	age                  units.Millis // of the oldest record
	config               string       // key=value …, with Partsize's units
	young                bool         // nothing was deleted yet
	history              bool         // it is among the largest topics
	edit                 func(*snapshot.Partition)
}

func (c *cluster) add(t topic) *cluster {
	into := snapshot.Topic{Name: t.name, PartitionCount: int32(max(t.partitions, 1)), Config: map[string]string{}}
	retention := 7 * day
	for setting := range strings.FieldsSeq(t.config) {
		key, value, _ := strings.Cut(setting, "=")
		if ms, err := units.ParseMillis(value); err == nil && strings.HasSuffix(key, ".ms") && value != "-1" {
			if value = fmt.Sprint(int64(ms)); key == "retention.ms" {
				retention = ms
			}
		} else if size, err := units.ParseBytes(value); err == nil && strings.HasSuffix(key, ".bytes") {
			value = fmt.Sprint(int64(size))
		}
		into.Config[key] = value
	}
	start := units.Offset(1_000_000)
	if t.young {
		start = 0
	}
	offsetAt := func(at units.Millis) units.Offset {
		return start + units.Offset(int64(t.rate)*int64(at-now+t.age)/1000/recordBytes)
	}
	for id := range into.PartitionCount {
		p := snapshot.Partition{ID: id, Newest: &snapshot.Record{Offset: offsetAt(now) - 1, Timestamp: now}}
		for _, at := range []units.Millis{now - 10_000, now - 5000, now} {
			end := offsetAt(at)
			p.Readings = append(p.Readings, snapshot.Reading{At: at, Start: start, End: end, Stable: end,
				Bytes: units.Bytes(end-start) * recordBytes})
		}
		times := []units.Millis{0}
		if t.age > retention {
			times = append(times, now-retention)
		}
		for i := units.Millis(1); i < 28 && t.history; i++ {
			times = append(times, now-min(t.age, 7*day)*i/28)
		}
		slices.Sort(times)
		for _, at := range slices.Compact(times) {
			p.Lookups = append(p.Lookups, snapshot.Lookup{Time: at, Offset: offsetAt(max(at, now-t.age)),
				Timestamp: max(at, now-t.age)})
		}
		for k := range cmp.Or(t.replicas, 1) {
			b := &c.Brokers[(c.placed+k)%len(c.Brokers)]
			p.Replicas = append(p.Replicas, b.ID)
			p.Logs = append(p.Logs, snapshot.Log{Broker: b.ID, Dir: int32((c.placed/len(c.Brokers) + k) % len(b.LogDirs)),
				Bytes: p.Readings[2].Bytes})
		}
		c.placed++
		if p.Leader, p.ISR = &p.Replicas[0], p.Replicas; t.edit != nil {
			t.edit(&p)
		}
		into.Partitions = append(into.Partitions, p)
	}
	c.Topics = append(c.Topics, into)
	return c
}

// futureRecord dates the first record of a partition's second thousandth in the future.
func futureRecord(ahead units.Millis) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		last := p.Readings[2]
		p.Newest = &snapshot.Record{Offset: last.Start + (last.End-last.Start)/1000, Timestamp: now + ahead}
		p.Lookups = append(p.Lookups, snapshot.Lookup{Time: now + units.Minute})
		for i := 1; i < len(p.Lookups); i++ {
			p.Lookups[i].Offset, p.Lookups[i].Timestamp = p.Newest.Offset, p.Newest.Timestamp
		}
	}
}

// silentFor moves all timestamps into the past, and stops the writes.
func silentFor(silence units.Millis) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		last := p.Readings[2]
		for i := range p.Readings {
			p.Readings[i].End, p.Readings[i].Stable, p.Readings[i].Bytes = last.End, last.End, last.Bytes
		}
		p.Lookups[0].Timestamp, p.Newest.Timestamp = p.Lookups[0].Timestamp-silence, now-silence
	}
}

// compactedTo removes a partition's older records until it has a size.
func compactedTo(size units.Bytes) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		removed := p.Readings[2].Bytes - size
		for i := range p.Readings {
			p.Readings[i].Bytes -= removed
		}
		for i := range p.Logs {
			p.Logs[i].Bytes = size
		}
	}
}

func (c *cluster) file() inventory.Source {
	used := map[[2]int32]units.Bytes{}
	for _, t := range c.Topics {
		for _, p := range t.Partitions {
			for _, l := range p.Logs {
				used[[2]int32{l.Broker, l.Dir}] += l.Bytes
			}
		}
	}
	for _, b := range c.Brokers {
		for k := 0; k < len(b.LogDirs) && c.capacity > 0; k++ {
			at := [2]int32{b.ID, int32(k)}
			b.LogDirs[k].Total, b.LogDirs[k].Usable = &c.capacity, new(max(c.capacity-used[at]-c.outside[at], 0))
		}
	}
	c.Sort()
	return inventory.Source{Name: "cluster.json", Data: c.JSON()}
}

func load(files []inventory.Source, settings ...string) *answer.Scenario {
	in := answer.Input{Files: files}
	for _, s := range settings {
		key, value, _ := strings.Cut(s, "=")
		in.Settings = append(in.Settings, core.Pair{Key: key, Value: value})
	}
	return answer.Load(in)
}

func ask(t testing.TB, q answer.Scan, files []inventory.Source, settings ...string) *scan.Result {
	t.Helper()
	a, err := answer.Ask(t.Context(), load(files, settings...), q)
	require.NoError(t, err)
	return a.Detail.(*scan.Result)
}

func (c *cluster) scan(t testing.TB, settings ...string) *scan.Result {
	t.Helper()
	return ask(t, answer.Scan{}, []inventory.Source{c.file()}, settings...)
}

func (c *cluster) free(t testing.TB, size units.Bytes, on string) *scan.Result {
	t.Helper()
	return ask(t, answer.Scan{Free: size, On: on}, []inventory.Source{c.file()})
}

func read(t testing.TB, patterns ...string) (files []inventory.Source) {
	for _, pattern := range patterns {
		names, _ := filepath.Glob(pattern)
		require.NotEmpty(t, names, pattern)
		for _, name := range names {
			data, err := os.ReadFile(name)
			require.NoError(t, err)
			files = append(files, inventory.Source{Name: filepath.Base(name), Data: data})
		}
	}
	return files
}

// found returns the findings as "id topic".
func found(r *scan.Result) (all []string) {
	for _, f := range r.Findings {
		all = append(all, strings.TrimSpace(f.ID+" "+*cmp.Or(f.Topic, new(string))))
	}
	return all
}

// example is a small cluster with a log directory that fills up.
func example() *cluster {
	c := newCluster(3, 2, 2*TiB)
	c.add(topic{name: "orders", partitions: 6, replicas: 3, rate: 367_000, age: 7*day + 20*units.Minute, history: true})
	c.add(topic{name: "audit", partitions: 6, replicas: 3, rate: 280_000, age: 6 * day,
		config:  "retention.ms=1d message.timestamp.after.max.ms=9223372036854775807",
		history: true, edit: futureRecord(1600 * day)})
	c.add(topic{name: "clicks", partitions: 12, replicas: 3, rate: 105_000, age: 3*day + 2*hour, config: "retention.ms=3d",
		history: true})
	c.add(topic{name: "payments", partitions: 6, replicas: 3, rate: 17_000, age: 14*day + 5*hour,
		config: "retention.ms=14d", history: true})
	c.add(topic{name: "app-logs", partitions: 6, replicas: 3, rate: 140_000, age: day + hour, config: "retention.ms=1d", history: true})
	c.add(topic{name: "ledger", partitions: 3, replicas: 3, rate: 2000, age: 90 * day, config: "retention.ms=-1",
		young: true, history: true})
	c.add(topic{name: "customers", partitions: 6, replicas: 3, rate: 9000, age: 200 * day, config: "cleanup.policy=compact",
		young:   true,
		history: true, edit: compactedTo(8 * GiB)})
	for i, name := range []string{"emails", "refunds", "shipments"} {
		c.add(topic{name: name, partitions: 3, replicas: 3, rate: units.Bytes(3000 + 1000*i), age: 8 * day, history: true})
	}
	// Broker 2 is out of balance.
	for _, t := range c.Topics[:2] {
		for _, p := range t.Partitions[:4] {
			p.Logs[slices.Index(p.Replicas, 2)].Dir = 0
		}
		for _, p := range t.Partitions[4:] {
			p.Logs[slices.Index(p.Replicas, 2)].Dir = 1
		}
	}
	for id := range int32(3) {
		c.outside[[2]int32{id + 1, 0}], c.outside[[2]int32{id + 1, 1}] = 4*GiB, 3*GiB
	}
	c.outside[[2]int32{1, 0}] = 310 * GiB
	orders := c.Topics[0].Partitions[0].Readings[2]
	c.Groups = []snapshot.Group{
		{Name: "billing", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: orders.End - 100}}}},
		{Name: "warehouse", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: orders.Start + (orders.End-orders.Start)/10}}}},
	}
	return c
}
