package scan_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

const (
	scanned  = "../../model/snapshot/testdata/steady.json"
	recorded = "../../load/observe/testdata/cluster/"
)

// testdata/measured.json has the peaks that the real brokers of the recordings reached afterwards.
func TestForecastOfRealBrokers(t *testing.T) {
	var measured map[string]struct {
		Horizon string
		Peaks   map[string]units.Bytes
	}
	data, err := os.ReadFile("testdata/measured.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &measured))
	for name, files := range map[string]string{"steady.json": scanned, "listings": recorded + "*"} {
		r := ask(t, answer.Scan{}, read(t, files), "horizon="+measured[name].Horizon)
		require.Len(t, r.LogDirs, 8)
		for _, d := range r.LogDirs {
			assert.InEpsilon(t, int64(measured[name].Peaks[fmt.Sprintf("%d:%s", *d.Broker, d.Path)]), int64(*d.Peak), 0.1,
				"%s: %s", name, d.Name)
		}
		assert.ElementsMatch(t, []string{"retention-blocked future-clock", "retention-blocked one-future-record",
			"unlimited-growth unlimited"},
			slices.DeleteFunc(found(r), func(f string) bool { return f == scan.NotInReplicas || f == "hot-partition skewed" }), name)
	}
}

// A healthy log is simulated from its creation, and scanned at a random time. The simulation then goes on.
func TestForecastContinuesASimulation(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	for range testsize.Pick(30, 150) {
		rate, at := units.Bytes(1000<<random.IntN(12)), 2*day+units.Millis(random.Int64N(int64(20*day)))
		configs := []string{
			"retention.ms=" + pick("6h", "1d", "7d", "14d"), "retention.bytes=" + pick("-1", "-1", "10GiB"),
			"segment.bytes=" + pick("100MiB", "1GiB"), "segment.ms=" + pick("3h", "12h"),
		}
		var in core.Input
		for _, setting := range append(configs, fmt.Sprintf("produce=%dB/s", rate), fmt.Sprint("horizon=", int64(at+10*day))) {
			key, value, _ := strings.Cut(setting, "=")
			require.NoError(t, in.Set(key, value))
		}
		scenario, err := core.NewScenario(in)
		require.NoError(t, err)
		s := sim.NewSimulation(scenario.Plan()).Played(at)
		size, peak := s.Usage().Log, units.Bytes(0)
		for _, ok := s.Next(); ok; _, ok = s.Next() {
			s.Step()
			peak = max(peak, s.Usage().Allocated)
		}

		age := units.Millis(size * 1000 / rate)
		c := newCluster(1, 1, 100*TiB).add(topic{name: "t", rate: rate, age: age, config: strings.Join(configs, " "), history: true})
		r, about := c.scan(t, "horizon=10d"), fmt.Sprint(configs, rate, at)
		assert.GreaterOrEqual(t, *r.LogDirs[0].Peak, peak-peak/50, about)
		assert.LessOrEqual(t, *r.LogDirs[0].Peak, peak+peak/100+rate*300, "%s: the next check may be 5 min away", about)
		assert.GreaterOrEqual(t, *r.LogDirs[0].PeakHigh, *r.LogDirs[0].Peak, about)
		assert.Empty(t, found(r), about)
		if e := r.Topics[0].Expected; at > 15*day {
			assert.True(t, *e.Low-*e.Low/50 <= size &&
				size <= *e.High+*e.High/50, "%s: %d is not in %d to %d", about, size, *e.Low, *e.High)
		}
	}
}

func TestTimeToFull(t *testing.T) {
	// 2 days at 1 MB/s are stored, and there is room for 3 more.
	growing := topic{name: "t", rate: 1e6, age: 2 * day, young: true, history: true}
	r := newCluster(1, 1, 5*86_400e6).add(growing).scan(t)
	d := r.LogDirs[0]
	assert.Equal(t, scan.Fills, d.Verdict)
	assert.InEpsilon(t, int64(3*day)*100/101, int64(*d.FullIn.Earliest), 0.01, "1 % more, without noise")
	assert.InEpsilon(t, int64(3*day)*100/99, int64(*d.FullIn.Latest), 0.01)
	assert.True(t, r.AtRisk)

	growing.history = false
	d = newCluster(1, 1, 5*86_400e6).add(growing).scan(t).LogDirs[0]
	assert.InEpsilon(t, int64(3*day)*10/12, int64(*d.FullIn.Earliest), 0.01, "20 % more without a history")
	assert.InEpsilon(t, int64(3*day)*10/8, int64(*d.FullIn.Latest), 0.01)

	for _, setting := range []string{"horizon=2d", "retention.ms=3d", "t:retention.bytes=300GB", "log.retention.hours=48",
		"t:topic.produce=100kB/s", "disk=1TB"} {
		r := newCluster(1, 1, 5*86_400e6).add(growing).scan(t, setting)
		assert.Equal(t, scan.Fits, r.LogDirs[0].Verdict, setting)
		assert.False(t, r.AtRisk, setting)
	}
}

// The log grows for 2 more hours, and its volume is full after 1.
func TestFillTimeDoesNotDependOnTheHorizon(t *testing.T) {
	c := newCluster(1, 1, 3*3600e6).add(topic{name: "t", rate: 1e6, age: 2 * hour, young: true, config: "retention.ms=4h"})
	for _, horizon := range []string{"6h", "30d", "1y", "10y"} {
		full := c.scan(t, "horizon="+horizon).LogDirs[0].FullIn
		assert.InEpsilon(t, int64(hour)*10/12, int64(*full.Earliest), 0.02, horizon)
		assert.InEpsilon(t, int64(hour)*10/8, int64(*full.Latest), 0.02, horizon)
	}
}

// A listing does not show whether a log that has never lost a segment will go on growing.
func TestUnknownRetentionIsNoCertainty(t *testing.T) {
	listing := func(daysOfRoom int64) []inventory.Source {
		const line = "-rw-r--r-- 1 kafka kafka %d 2026-10-%02d 14:10:00.123456789 +0000 %s\n"
		text := "/data:\n" + fmt.Sprintf(line, 9, 14, "replication-offset-checkpoint") + "\n/data/t-0:\n"
		for i := range 4 { // 1 GB per day
			text += fmt.Sprintf(line, int(1e9), 11+i, fmt.Sprintf("%020d.log", i*1e6))
		}
		text += fmt.Sprintf("Filesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %d 4000000000 %d 50%% /data\n",
			(4+daysOfRoom)*1e9, daysOfRoom*1e9)
		return []inventory.Source{{Name: "broker-1.txt", Data: []byte(text)}}
	}
	r := ask(t, answer.Scan{}, listing(12))
	assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict)
	assert.False(t, r.AtRisk)
	assert.Regexp(t, `It has room for at least 9 d\. The forecast lacks the retention of t \(partsize scan --script`, r.Summary)
	assert.Contains(t, r.NoFindings(), "retention was not checked")

	r = ask(t, answer.Scan{}, listing(2))
	assert.Equal(t, scan.MayFill, r.LogDirs[0].Verdict, "sooner than the log is old")
	assert.Contains(t, r.Summary, "The forecast lacks the retention of t")

	assert.Equal(t, scan.Fills, ask(t, answer.Scan{}, listing(12), "retention.ms=-1").LogDirs[0].Verdict)
	assert.Equal(t, scan.Fits, ask(t, answer.Scan{}, listing(12), "retention.ms=7d").LogDirs[0].Verdict)
	assert.Equal(t, scan.Fits, ask(t, answer.Scan{}, listing(100)).LogDirs[0].Verdict)
}

func TestStoppedBrokerLeadsTheSummary(t *testing.T) {
	c := newCluster(2, 1, TiB).add(topic{name: "t", rate: 1e3, age: day})
	c.Brokers[1].State, c.Brokers[1].LogDirs = snapshot.Stopped, nil
	a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), answer.Scan{})
	require.NoError(t, err)
	assert.Equal(t, "Broker 2 is down.", a.Summary)
	assert.Equal(t, answer.Fails, a.Status)
}

func TestListingMuchOlderThanTheSnapshot(t *testing.T) {
	const line = "-rw-r--r-- 1 kafka kafka 1000 2026-10-11 14:10:00.123456789 +0000 %s\n"
	old := inventory.Source{Name: "broker-1.txt", Data: fmt.Appendf(nil, "/data/a:\n"+line+"\n/data/a/t-0:\n"+line,
		"replication-offset-checkpoint", "00000000000000000000.log")}
	c := newCluster(1, 1, TiB).add(topic{name: "t", rate: 1e5, age: 3 * day})
	_, err := answer.Ask(t.Context(), load([]inventory.Source{c.file(), old}), answer.Scan{})
	assert.ErrorContains(t, err, "older than the snapshot")

	c.Brokers[0].State = snapshot.Stopped // since then
	assert.Len(t, ask(t, answer.Scan{}, []inventory.Source{c.file(), old}).LogDirs, 1)
}

func TestDirectoriesShareTheirVolume(t *testing.T) {
	c := newCluster(1, 2, 0).add(topic{name: "t", partitions: 2, rate: 1e6, age: day, young: true, history: true})
	for i := range 2 {
		c.Brokers[0].LogDirs[i].Total, c.Brokers[0].LogDirs[i].Usable = new(units.Bytes(10*86_400e6)), new(units.Bytes(8*86_400e6))
	}
	for _, d := range c.scan(t).LogDirs {
		assert.InEpsilon(t, int64(4*day)*100/101, int64(*d.FullIn.Earliest), 0.01)
		assert.Zero(t, *d.NotInReplicas)
	}
}

func TestFutureTimestampDelaysRetentionUntilItExpires(t *testing.T) {
	blocked := topic{name: "t", rate: 1e6, age: 3 * day, config: "retention.ms=1d", history: true, edit: futureRecord(2 * day)}
	d := newCluster(1, 1, TiB).add(blocked).scan(t).LogDirs[0]
	assert.InEpsilon(t, 6*86_400e6, int64(*d.Peak), 0.01)
	assert.InEpsilon(t, 86_400e6, int64(d.Series.Low[len(d.Series.Low)-1]), 0.25)
}

func TestCompactedTopics(t *testing.T) {
	table := topic{name: "t", rate: 1e5, age: 100 * day, config: "cleanup.policy=compact", young: true, history: true,
		edit: compactedTo(30 * GiB)}
	r := newCluster(1, 1, 200*GiB).add(table).scan(t)
	assert.Equal(t, scan.Fits, r.LogDirs[0].Verdict)
	assert.InEpsilon(t, int64(92*GiB), int64(*r.LogDirs[0].PeakHigh), 0.05, "clean, as much dirty, and the cleaner's copy")
	assert.InEpsilon(t, int64(33*GiB), int64(*newCluster(1, 1, 200*GiB).add(table).scan(t,
		"t:record.keys=1000000").LogDirs[0].PeakHigh), 0.1)

	table.age, table.edit = 5*day, nil // no key has repeated
	r = newCluster(1, 1, 200*GiB).add(table).scan(t)
	assert.Equal(t, scan.MayFill, r.LogDirs[0].Verdict)
	assert.Nil(t, r.Topics[0].Expected.High)
}

func TestUnknownIsNeverSafe(t *testing.T) {
	testsize.Slow(t)
	offline := func(p *snapshot.Partition) { p.Readings, p.Lookups, p.Newest = nil, nil, nil }
	c := newCluster(2, 1, TiB).add(topic{name: "silent", rate: 1e3, age: day, edit: offline}).add(topic{name: "t", rate: 1e3, age: day})
	a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), answer.Scan{})
	require.NoError(t, err)
	r := a.Detail.(*scan.Result)
	assert.Equal(t, answer.InputNeeded, a.Status)
	assert.Equal(t, []scan.Verdict{scan.Unknown, scan.Fits}, []scan.Verdict{r.LogDirs[0].Verdict, r.LogDirs[1].Verdict})
	assert.Nil(t, r.LogDirs[0].Peak)
	assert.Contains(t, r.Summary, "lacks the throughput of silent")
	assert.Equal(t, scan.Fills, c.scan(t, "silent:topic.produce=5MB/s").LogDirs[0].Verdict)

	// The measured topics alone can fill a volume.
	c = newCluster(1, 1, 200*GiB).add(topic{name: "silent", rate: 1e3, age: day, edit: offline}).add(topic{name: "t",
		rate: 1e6, age: day})
	d := c.scan(t).LogDirs[0]
	assert.Equal(t, scan.Fills, d.Verdict)
	assert.Nil(t, d.FullIn.Earliest)
	assert.NotNil(t, d.FullIn.Latest)

	for name, files := range map[string][]inventory.Source{
		"no capacity": read(t, recorded+"*"), "no throughput": read(t, recorded+"log-dirs.txt"), "a listing alone": read(t,
			recorded+"ls-2.txt"),
	} {
		r := ask(t, answer.Scan{Free: units.MiB}, files)
		for _, d := range r.LogDirs {
			assert.Equal(t, scan.Unknown, d.Verdict, name)
		}
		assert.NotRegexp(t, `never|does not fill|No log directory fills`, string(r.Text()), name)
	}
}

func TestLargeClustersLoseLittleAccuracy(t *testing.T) {
	testsize.Slow(t)
	whole := newCluster(1, 1, 1000*TiB)
	var apart int64
	for i := range 40 {
		next := topic{name: fmt.Sprint("t", i), partitions: 20, rate: units.Bytes(90_000 + 700*i),
			age: 3*day + units.Millis(i)*units.Minute, config: "retention.ms=" + []string{"3d", "9d"}[i%2]}
		whole.add(next)
		apart += int64(*newCluster(1, 1, 1000*TiB).add(next).scan(t).LogDirs[0].Peak)
	}
	assert.InEpsilon(t, apart, int64(*whole.scan(t).LogDirs[0].Peak), 0.02)
}

func TestSeries(t *testing.T) {
	d := example().scan(t).LogDirs[0]
	s := d.Series
	today := slices.Index(s.Times, 0)
	assert.True(t, slices.IsSorted(s.Times))
	assert.Equal(t, []units.Millis{-7 * day, 30 * day}, []units.Millis{s.Times[0], s.Times[len(s.Times)-1]})
	assert.Equal(t, *d.VolumeUsed, s.High[today])
	for k, share := range d.Shares {
		assert.Equal(t, share.Bytes, s.Layers[k][today], share.Topic)
	}
	assert.Equal(t, "audit", d.Shares[1].Topic)
	assert.InEpsilon(t, int64(d.Shares[1].Bytes/6), int64(s.Layers[1][0]), 0.01, "it had one day of records before retention stopped")
}

func TestSizesProgressAndCancellation(t *testing.T) {
	files := []inventory.Source{example().file()}
	sizes := ask(t, answer.Scan{SizesOnly: true}, files)
	assert.Nil(t, sizes.LogDirs[0].Peak)
	assert.Equal(t, scan.Unknown, sizes.LogDirs[0].Verdict)
	assert.Equal(t, found(ask(t, answer.Scan{}, files)), found(sizes))

	ctx, cancel := context.WithCancel(t.Context())
	calls := 0
	_, err := answer.Ask(ctx, answer.Load(answer.Input{Files: files, Progress: func(int64, int64) { calls++; cancel() }}),
		answer.Scan{})
	assert.ErrorIs(t, err, context.Canceled)
	assert.Equal(t, 1, calls)
}

func TestInvalidSettingsAreReportedTogether(t *testing.T) {
	s := load([]inventory.Source{example().file()}, "retention.ms=soon", "brokers=many", "nope:segment.ms=1h",
		"orders:horizon=1d", "clicks:segment.bytes=10")
	_, err := answer.Ask(t.Context(), s, answer.Scan{})
	invalid, ok := errors.AsType[*answer.Invalid](err)
	require.True(t, ok, err)
	for _, part := range []string{"retention.ms=soon", "brokers=many", "unknown topic nope",
		"applies to the whole cluster", "segment.bytes=10"} {
		assert.Equal(t, 1, strings.Count(invalid.Error(), part), "%s in %v", part, invalid)
	}
}

// A topic keeps a value that a later Kafka version rejects.
func TestConfigFromBeforeAnUpgrade(t *testing.T) {
	r := newCluster(1, 1, TiB).add(topic{name: "t", rate: 100, age: hour, config: "segment.bytes=10000 retention.ms=1h"}).scan(t)
	assert.InEpsilon(t, 400_000, int64(*r.Topics[0].Expected.High), 0.05)
}

// Nearly every cluster has a compacted or tiered topic that receives nothing during a scan.
func TestSlowTopicsLeaveNoForecastOpen(t *testing.T) {
	silent := func(size units.Bytes, lookups int, localStart *units.Offset) func(*snapshot.Partition) {
		return func(p *snapshot.Partition) {
			compactedTo(size)(p)
			for i := range p.Readings {
				p.Readings[i].End, p.Readings[i].Stable, p.Readings[i].Bytes = p.Readings[2].End, p.Readings[2].End, size
			}
			p.Lookups, p.LocalStart, p.Newest.Timestamp = p.Lookups[:lookups], localStart, now-hour
		}
	}
	const compacted, tiered = "cleanup.policy=compact", "remote.storage.enable=true local.retention.ms=1d"
	for name, c := range map[string]struct {
		topic
		want scan.Verdict
	}{
		"compacted":                   {topic{config: compacted, edit: silent(units.MiB, 1, nil)}, scan.Fits},
		"compacted, no first record":  {topic{config: compacted, edit: silent(GiB, 0, nil)}, scan.Fits},
		"tiered":                      {topic{config: tiered, edit: silent(GiB, 0, new(units.Offset(5000)))}, scan.Fits},
		"tiered, small and all local": {topic{config: tiered, edit: silent(units.MiB, 0, new(units.Offset(0)))}, scan.Fits},
		"tiered, large and all local": {topic{config: tiered, edit: silent(GiB, 0, new(units.Offset(0)))}, scan.Unknown},
	} {
		c.name, c.rate, c.age, c.young = "t", 1000, 100*day, true
		assert.Equal(t, c.want, newCluster(1, 1, 100*GiB).add(c.topic).scan(t).LogDirs[0].Verdict, name)
	}
}
