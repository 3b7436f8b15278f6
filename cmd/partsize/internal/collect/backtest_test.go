package collect

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sort"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The backtest gives generated traffic to the simulation of Kafka's log, scans it with the collector's look-ups, and compares
// the forecast with what the simulation does next. docs/accuracy.md defines it, and has the results of
//
//	go test ./cmd/partsize/internal/collect -run Backtest -v

const (
	scannedAt   = 1_800_000_000_000
	step        = day / stepsPerDay
	recordBytes = 1000
	recorded    = 6 * hour // of the usage before the scan, for predict_linear
)

// trueLog is a partition whose whole life is known.
type trueLog struct {
	retention     int64
	totals, sizes []int64 // offsets and bytes at each step since pastDays
}

func newTrueLog(t *testing.T, w workload, rate float64) *trueLog {
	l := &trueLog{retention: max(int64(w.retention)*day, -1), totals: []int64{0}}
	var series []string
	for i := range int64((pastDays + futureDays) * stepsPerDay) {
		var perSecond int64
		if at := float64(i)/stepsPerDay - pastDays; at >= -w.age {
			perSecond = int64(rate*w.shape(at)/recordBytes) * recordBytes
		}
		l.totals = append(l.totals, l.totals[i]+perSecond/recordBytes*step/1000)
		series = append(series, fmt.Sprintf("%d:%dB/s", i*step, perSecond))
	}
	var in core.Input
	require.NoError(t, in.Set("produce.series", strings.Join(series, ",")))
	require.NoError(t, in.Set("retention.ms", fmt.Sprint(l.retention)))
	require.NoError(t, in.Set("horizon", fmt.Sprint(pastDays+futureDays, "d")))
	scenario, err := core.NewScenario(in)
	require.NoError(t, err)
	s := sim.NewSimulation(scenario.Plan())
	for at := int64(0); at <= (pastDays+futureDays)*day; at += step {
		for next, ok := s.Next(); ok && next <= units.Millis(at); next, ok = s.Next() {
			s.StepBefore(units.Millis(at)+1, false)
		}
		l.sizes = append(l.sizes, int64(s.Usage().Log))
	}
	return l
}

// endAt returns the end offset at a time since 1970.
func (l *trueLog) endAt(at int64) int64 {
	since := max(at-scannedAt+pastDays*day, 0)
	i := since / step
	return l.totals[i] + (l.totals[i+1]-l.totals[i])*(since%step)/step
}

// sizeAt returns the size at the last step until a time since 1970.
func (l *trueLog) sizeAt(at int64) int64 { return l.sizes[(at-scannedAt+pastDays*day)/step] }

// record returns the record with an offset, if it is written by now.
func (l *trueLog) record(offset, now int64) record {
	if offset >= l.endAt(now) {
		return record{none, none}
	}
	age := sort.Search(int(pastDays*day), func(age int) bool { return l.endAt(now-int64(age)) <= offset })
	return record{offset, now - int64(age) + 1}
}

// snapshotOf returns what a scan of one broker with the logs would save.
func snapshotOf(t *testing.T, logs []*trueLog, capacity, now int64) []byte {
	now -= (now - scannedAt) % step
	s := &scan{config: &config{seeds: []string{"kafka:9092"}}, now: func() int64 { return now }, topics: map[string]*topic{}}
	usable, truth := capacity, map[*partition]*trueLog{}
	for i, l := range logs {
		size, end := l.sizeAt(now), l.endAt(now)
		start := max(end-size/recordBytes, 0)
		into := s.topic(fmt.Sprint("topic-", i))
		into.PartitionCount, into.Config = 1, map[string]string{"retention.ms": fmt.Sprint(l.retention)}
		p := into.partition(0)
		p.Leader, p.Replicas, p.ISR, p.local, p.Logs = new(int32(1)), []int32{1}, []int32{1}, true, []log{{Broker: 1, Bytes: size}}
		for at := now - 10_000; at <= now; at += 5000 {
			p.Readings = append(p.Readings, reading{at, start, l.endAt(at), l.endAt(at), size - (end-l.endAt(at))*recordBytes})
		}
		p.Newest, p.Lookups, truth[p], usable = new(l.record(end-1, now)), []lookup{{0, l.record(start, now)}}, l, usable-size
	}
	b := &broker{ID: 1, State: running, Config: map[string]string{}, LogDirs: []logDir{{Path: "/data", Total: &capacity, Usable: &usable}}}
	s.brokers = map[int32]*broker{1: b}
	history := s.historyAges(now)
	for p, l := range truth {
		for _, at := range s.lookupTimes(b, p, history, now) {
			p.Lookups = append(p.Lookups, lookup{at, l.record(l.endAt(at), now)})
		}
	}
	data, err := s.encode()
	require.NoError(t, err)
	return data
}

func scenarioOf(snapshot []byte) *answer.Scenario {
	return answer.Load(answer.Input{
		Files:    []inventory.Source{{Name: "snapshot.json", Data: snapshot}},
		Settings: []core.Pair{{Key: "horizon", Value: fmt.Sprint(futureDays, "d")}},
	})
}

// score counts the results of some clusters.
type score struct {
	fills, found, inRange, healthy, falseAlarms int
	open                                        int // healthy, and unknown because of a fall
	linearFound, linearAlarms                   int
	widths, peakErrors                          []float64
}

func quantile(values []float64, q float64) float64 {
	if len(values) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(values))[int(q*float64(len(values)-1)+0.5)]
}

func (s *score) String() string {
	return fmt.Sprintf("found %d/%d, false alarms %d/%d, unknown %d, in range %d, width %.0f %%, peak error %.1f and %.1f %%; predict_linear %d and %d",
		s.found, s.fills, s.falseAlarms, s.healthy, s.open, s.inRange, 100*quantile(s.widths, 0.5), 100*quantile(s.peakErrors, 0.5),
		100*quantile(s.peakErrors, 0.9), s.linearFound, s.linearAlarms)
}

// predictLinear extends the least-squares line through the usage before the scan to the horizon, as Prometheus does.
func predictLinear(usage []int64) float64 {
	var sum, moment, spread float64
	middle := float64(len(usage)-1) / 2
	for i, used := range usage {
		x := float64(i) - middle
		sum, moment, spread = sum+float64(used), moment+x*float64(used), spread+x*x
	}
	return sum/float64(len(usage)) + moment/spread*(middle+futureDays*stepsPerDay)
}

// trial is a cluster that is at most 92 % full and would reach 108 %, or one that peaks at 60 to 85 %.
type trial struct {
	workload
	logs           []*trueLog
	usage          []int64
	peak, capacity int64
}

func newTrial(t *testing.T, d draw, family func(draw) workload, fills bool) trial {
	for range 100 {
		c := trial{workload: family(d)}
		c.shape = d.noisy(c.shape, d.between(0.03, 0.1), 1./24)
		c.logs = []*trueLog{newTrueLog(t, c.workload, d.between(0.5e6, 2e6)), newTrueLog(t, d.settled(d.noisy(d.usual(), 0.05, 1./24)), 0.5e6)}
		for at := scannedAt - recorded; at <= scannedAt+futureDays*day; at += step {
			c.usage = append(c.usage, c.logs[0].sizeAt(at)+c.logs[1].sizeAt(at))
		}
		c.peak = slices.Max(c.usage[recorded/step:])
		low, high := float64(slices.Max(c.usage[:recorded/step+1]))/0.92, float64(c.peak)/1.08
		if !fills {
			low, high = max(low, float64(c.peak)/0.85), float64(c.peak)/0.6
		}
		if low < high {
			c.capacity = int64(d.between(low, high))
			return c
		}
	}
	t.Fatal("the family has no such cluster")
	return trial{}
}

func (s *score) add(c trial, d answer.ScanLogDir, alarm bool) {
	count := func(n *int, condition bool) {
		if condition {
			*n++
		}
	}
	linear := predictLinear(c.usage[:recorded/step+1]) > float64(c.capacity)
	full := units.Millis(int64(slices.IndexFunc(c.usage, func(used int64) bool { return used >= c.capacity }))*step - recorded)
	if c.peak < c.capacity {
		s.healthy++
		if !c.mayRecover { // the peak is that after a recovery
			s.peakErrors = append(s.peakErrors, max(float64(*d.Peak)/float64(c.peak)-1, 1-float64(*d.Peak)/float64(c.peak)))
		}
		isOpen := c.mayRecover && d.Verdict == "unknown"
		count(&s.open, isOpen)
		count(&s.falseAlarms, d.Verdict != "fits" && !isOpen)
		count(&s.linearAlarms, linear)
		return
	}
	s.fills++
	count(&s.linearFound, linear)
	if count(&s.found, alarm); alarm {
		earliest, latest := *d.FullIn.Earliest, units.Millis(futureDays*day)
		if d.FullIn.Latest != nil {
			latest = *d.FullIn.Latest
		}
		count(&s.inRange, earliest-units.Millis(step) <= full && full <= latest+units.Millis(step))
		s.widths = append(s.widths, float64(latest-earliest)/float64(full))
	}
}

func TestBacktest(t *testing.T) {
	testsize.Slow(t)
	trials := 40
	var decidable, undecidable score
	var tooSmall []string
	for n, family := range families {
		var own score
		for i := range trials {
			c := newTrial(t, draw{rand.New(rand.NewPCG(uint64(n), uint64(i)))}, family.draw, i%2 == 0)
			s := scenarioOf(snapshotOf(t, c.logs, c.capacity, scannedAt))
			a, err := answer.Ask(t.Context(), s, answer.Scan{})
			require.NoError(t, err)
			d, alarm := a.Detail.(*answer.ScanResult).LogDirs[0], a.Status == answer.Fails
			planned, err := answer.Ask(t.Context(), s, answer.Cluster{})
			require.NoError(t, err)
			if c.mayRecover && d.Verdict == "unknown" { // the fall decides, or a shorter log may have followed it
				assert.Regexp(t, "of its usual traffic|the other topics were quiet", a.Brief().Cause, "%s %d", family.name, i)
				assert.Equal(t, answer.StatusUnknown, planned.Brief().Status, "%s %d: scan and cluster", family.name, i)
				assert.NotEqual(t, answer.Fails, planned.Status, "%s %d: scan and cluster", family.name, i)
			} else {
				assert.Equal(t, a.Status, planned.Status, "%s %d: scan and cluster", family.name, i)
			}
			if c.undecidable {
				undecidable.add(c, d, alarm)
				continue
			}
			sized, err := answer.Ask(t.Context(), s, answer.Size{})
			require.NoError(t, err)
			if int64(sized.Fullest.Size) < c.peak {
				tooSmall = append(tooSmall, fmt.Sprint(family.name, " ", i))
				assert.Equal(t, "wandering", family.name, "only a level that wanders can outgrow the headroom of size")
			}
			own.add(c, d, alarm)
			decidable.add(c, d, alarm)
		}
		t.Logf("%-14s %v", family.name, &own)
		assert.LessOrEqual(t, own.fills-own.found+own.falseAlarms, trials/4, family.name)
	}
	t.Logf("%-14s %v", "decidable", &decidable)
	t.Logf("%-14s %v", "undecidable", &undecidable)
	t.Logf("size is too small for %q", tooSmall)
	assert.LessOrEqual(t, 100*len(tooSmall), decidable.fills+decidable.healthy)
	assert.GreaterOrEqual(t, 100*decidable.found, 95*decidable.fills)
	assert.LessOrEqual(t, 100*decidable.falseAlarms, 8*decidable.healthy)
	assert.GreaterOrEqual(t, 100*decidable.inRange, 85*decidable.fills)
	assert.LessOrEqual(t, quantile(decidable.widths, 0.5), 0.45)
	assert.LessOrEqual(t, quantile(decidable.peakErrors, 0.5), 0.02)
}
