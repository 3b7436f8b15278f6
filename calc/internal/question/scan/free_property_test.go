package scan_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// scanAt is the time of the scan in a simulated log. Its retention checks fall at another offset for each topic.
const scanAt = 12 * day

// phase is a period in which equal records are written at an even rate.
type phase struct {
	at, interval units.Millis
	first, count int64
	size         units.Bytes
	shift        units.Millis // of the timestamps
}

// unevenLog is a partition whose records are known exactly.
type unevenLog struct {
	plan   sim.Plan
	phases []phase
	start  units.Offset // at the scan
	end    units.Offset
}

func (l *unevenLog) write(at, until, interval units.Millis, size units.Bytes, shift units.Millis) {
	next := phase{at: at, interval: interval, count: int64((until-at-1)/interval) + 1, size: size, shift: shift}
	if n := len(l.phases); n > 0 {
		next.first = l.phases[n-1].first + l.phases[n-1].count
	}
	l.phases = append(l.phases, next)
}

// record returns when a record was written, and its timestamp.
func (l *unevenLog) record(o units.Offset) (at, timestamp units.Millis) {
	p := l.phases[sort.Search(len(l.phases), func(i int) bool { return l.phases[i].first > int64(o) })-1]
	at = p.at + units.Millis(int64(o)-p.first)*p.interval
	return at, at + p.shift
}

func (l *unevenLog) bytes(from, to units.Offset) (size units.Bytes) {
	for _, p := range l.phases {
		size += units.Bytes(max(min(p.first+p.count, int64(to))-max(p.first, int64(from)), 0)) * p.size
	}
	return size
}

// lookUp answers ListOffsets for a time.
func (l *unevenLog) lookUp(at units.Millis) snapshot.Lookup {
	for _, p := range l.phases {
		o := max(p.first+int64(max(at-p.at-p.shift+p.interval-1, 0)/p.interval), int64(l.start))
		if o < min(p.first+p.count, int64(l.end)) {
			_, timestamp := l.record(units.Offset(o))
			return snapshot.Lookup{Time: l.plan.Epoch + at, Offset: units.Offset(o), Timestamp: l.plan.Epoch + timestamp}
		}
	}
	return snapshot.Lookup{Time: l.plan.Epoch + at, Offset: snapshot.None, Timestamp: snapshot.None}
}

// play simulates the log until a time. A setting, if any, is applied at the scan, and later phases are written faster by a factor.
func (l *unevenLog) play(t *testing.T, until units.Millis, setting string, factor int64) *sim.Simulation {
	var steps sim.StepList
	for _, p := range l.phases {
		do := sim.Append{Count: p.count, IntervalNum: int64(p.interval), IntervalDen: 1, Batch: p.size, Records: 1, Batches: 1,
			Timestamp: sim.Timestamp{Shift: p.shift}, Offset: -1, Producer: -1, Producers: 1}
		if p.at > scanAt {
			if changed := l.plan.Log; setting != "" {
				key, value, _ := strings.Cut(setting, "=")
				_, err := changed.Set(key, value)
				require.NoError(t, err)
				steps = append(steps, sim.Step{At: scanAt + 1, Do: sim.Configure{Log: changed}})
			}
			do.Count, do.IntervalDen = do.Count*factor, factor
		}
		steps = append(steps, sim.Step{At: p.at, Do: do})
	}
	plan := l.plan
	plan.Steps = &steps
	s := sim.NewSimulation(plan).Played(until)
	require.NoError(t, s.Err())
	return s
}

// drawTopic adds a topic with quiet and busy periods to a cluster, and returns its logs.
func drawTopic(t *testing.T, random *rand.Rand, c *cluster, name string) (logs []*unevenLog) {
	pick := func(values ...units.Millis) units.Millis { return values[random.IntN(len(values))] }
	retention := pick(day, 3*day, 7*day, 30*day, -1)
	into := snapshot.Topic{Name: name, PartitionCount: int32(1 + random.IntN(3)), Config: map[string]string{
		"retention.ms": fmt.Sprint(int64(retention)), "segment.bytes": fmt.Sprint(64 << (20 + 2*random.IntN(3))),
		"segment.ms": fmt.Sprint(int64(pick(6*hour, 7*day, 7*day))), "message.timestamp.after.max.ms": fmt.Sprint(int64(units.Never)),
	}}
	var in core.Input
	for key, value := range into.Config {
		require.NoError(t, in.Set(key, value))
	}
	s, err := core.NewScenario(in)
	require.NoError(t, err)
	plan := sim.Plan{Log: s.Log(), Broker: s.Broker(), Version: s.Version(), Epoch: now - scanAt, Until: scanAt + 40*day}
	plan.Broker.InitialTaskDelay = units.Millis(1 + random.IntN(300_000))
	hasHistory, hasListing, blocked, slow := random.IntN(4) > 0, random.IntN(3) == 0, random.IntN(4) == 0, pick(1, 1, 1, 300)
	began, resized := units.Millis(random.Int64N(int64(10*day))), units.Millis(random.Int64N(int64(2*scanAt)))
	sizes := [2]units.Bytes{1000, units.Bytes(pick(250, 1000, 4000))} // the records change their size once
	for id := range into.PartitionCount {
		l := &unevenLog{plan: plan}
		for at := began; at <= scanAt; {
			until := min(at+pick(hour, 5*hour, day, 3*day), scanAt+1)
			size := sizes[min(at/max(resized, 1), 1)]
			if blocked && len(l.phases) == 1 {
				l.write(at, at+1, 1, size, 400*day)
				at++
			}
			if until == scanAt+1 || random.IntN(5) > 0 || len(l.phases) == 0 { // or it is silent
				l.write(at, until, pick(2, 10, 10, 50, 500)*slow, size, 0)
			}
			at = until
		}
		last := l.phases[len(l.phases)-1]
		l.write(last.at+units.Millis(last.count)*last.interval, scanAt+40*day, last.interval, last.size, 0)

		p := snapshot.Partition{ID: id, Leader: new(int32(1)), Replicas: []int32{1}, ISR: []int32{1}}
		simulation := l.play(t, scanAt-10_000, "", 1)
		for _, at := range []units.Millis{scanAt - 10_000, scanAt - 5000, scanAt} {
			simulation = simulation.Played(at)
			l.start, _, l.end, _ = simulation.Offsets()
			p.Readings = append(p.Readings, snapshot.Reading{At: plan.Epoch + at, Start: l.start, End: l.end, Stable: l.end, Bytes: simulation.Usage().Log})
		}
		p.Logs = []snapshot.Log{{Broker: 1, Bytes: simulation.Usage().Log}}
		if l.start < l.end {
			first := l.lookUp(0)
			oldest := min(first.Timestamp-plan.Epoch, scanAt)
			times := []units.Millis{scanAt - retention, scanAt + units.Minute}
			for i, from := units.Millis(0), max(oldest, scanAt-7*day); i < 28 && hasHistory; i++ {
				times = append(times, from+(scanAt-from)*i/28)
			}
			slices.Sort(times)
			p.Lookups = []snapshot.Lookup{{Offset: first.Offset, Timestamp: first.Timestamp}}
			for _, at := range slices.Compact(times) {
				if at > oldest {
					p.Lookups = append(p.Lookups, l.lookUp(at))
				}
			}
			_, newest := l.record(l.end - 1)
			if p.Newest = (&snapshot.Record{Offset: l.end - 1, Timestamp: plan.Epoch + newest}); l.lookUp(scanAt+day).Offset >= 0 {
				p.Newest.Offset, p.Newest.Timestamp = l.lookUp(scanAt+day).Offset, l.lookUp(scanAt+day).Timestamp
			}
			lives := slices.DeleteFunc(simulation.Lives(), func(life sim.Life) bool { return life.Deleted })
			for i := 0; i < len(lives) && hasListing; i++ {
				next := l.end
				if i+1 < len(lives) {
					next = lives[i+1].Base
				}
				written, _ := l.record(next - 1)
				p.Logs[0].ListedAt = now
				p.Logs[0].Segments = append(p.Logs[0].Segments, snapshot.Segment{Base: lives[i].Base, Bytes: lives[i].Bytes, Modified: plan.Epoch + written})
			}
		}
		into.Partitions, logs = append(into.Partitions, p), append(logs, l)
		c.Groups = append(c.Groups, snapshot.Group{Name: fmt.Sprint(name, "-", id), Offsets: map[string][]snapshot.Commit{
			name: {{Partition: id, Offset: l.start + units.Offset(random.Int64N(int64(l.end-l.start)+1))}},
		}})
	}
	c.Topics = append(c.Topics, into)
	return logs
}

// Each option is applied to the logs that the snapshot was taken of. The traffic then goes on, or rises tenfold.
func TestBoundsHoldWithUnevenTraffic(t *testing.T) {
	t.Parallel()
	clusters, seen := 1000, map[string]int{}
	if !testsize.Full() {
		clusters = 60
	}
	for seed := range uint64(clusters) {
		random, c, logs := rand.New(rand.NewPCG(seed, 37)), newCluster(1, 1, 100*TiB), map[string][]*unevenLog{}
		var total units.Bytes
		for _, name := range []string{"a", "b", "c"}[:1+random.IntN(3)] {
			logs[name] = drawTopic(t, random, c, name)
			for _, l := range logs[name] {
				total += l.bytes(l.start, l.end)
			}
		}
		q := answer.Scan{Free: max(total/100*units.Bytes(5+random.IntN(60)), 1)}
		for _, o := range ask(t, q, []inventory.Source{c.file()}, "horizon=1h").Free {
			key := "offsets"
			if logStartsOf(t, o.Commands[0]) == nil {
				key, _, _ = strings.Cut(addedConfig.FindStringSubmatch(o.Commands[0])[1], "=")
			}
			seen[fmt.Sprint(o.Kind, " ", key, " ", o.Bounded)]++
			for _, factor := range []int64{1, 10} {
				checkBounds(t, fmt.Sprintf("seed %d, traffic × %d: %s. %s", seed, factor, o.Title, o.Loss), c, logs, o, factor)
			}
		}
	}
	t.Log(seen)
	for _, kind := range []string{"retention retention.ms true", "retention retention.bytes true", "retention retention.bytes false",
		"expired offsets true", "expired segment.ms true"} {
		assert.NotZero(t, seen[kind], kind)
	}
	assert.Zero(t, seen["expired retention.bytes true"], "a size limit can delete unexpired records")
}

// checkOffsets checks that a deletion by offset keeps every unexpired record, and returns the size of those that it deletes.
func checkOffsets(t *testing.T, what string, logs []*unevenLog, starts []advice.LogStart) (size units.Bytes) {
	for _, start := range starts {
		l := logs[start.Partition]
		require.Less(t, start.Offset, l.end, what)
		written, _ := l.record(start.Offset - 1)
		assert.GreaterOrEqual(t, l.plan.Log.RetentionMs, units.Millis(0), what)
		assert.Less(t, written, scanAt-l.plan.Log.RetentionMs, what)
		size += l.bytes(l.start, start.Offset)
	}
	return size
}

func checkBounds(t *testing.T, what string, c *cluster, logs map[string][]*unevenLog, o scan.Option, factor int64) {
	end := scanAt + o.Within + 1
	var gross, net units.Bytes
	for i, name := range o.Topics {
		if starts := logStartsOf(t, o.Commands[i]); starts != nil {
			deleted := checkOffsets(t, what, logs[name], starts)
			gross, net = gross+deleted, net+deleted
			for _, l := range logs[name] { // the records that arrive meanwhile
				_, _, arrived, _ := l.play(t, end, "", factor).Offsets()
				net -= l.bytes(l.end, arrived)
			}
			continue
		}
		setting := addedConfig.FindStringSubmatch(o.Commands[i])[1]
		bySize := strings.HasPrefix(setting, "retention.bytes")
		stated := regexp.MustCompile(`of ` + name + ` [^;(]*\(at most (\d+) %[^;)]*?(?:last (\d+ \w+))?\)`).FindStringSubmatch(o.Loss)
		var lost, all int64
		for id, l := range logs[name] {
			s := l.play(t, end, setting, factor)
			start, _, _, _ := s.Offsets()
			start = min(start, l.end)
			u := s.Usage()
			gross, net = gross+l.bytes(l.start, start), net+l.bytes(l.start, l.end)-u.Log-u.Awaiting
			if bySize {
				lost, all = lost+int64(l.bytes(l.start, start)), all+int64(l.bytes(l.start, l.end))
			} else {
				lost, all = lost+int64(start-l.start), all+int64(l.end-l.start)
			}
			if start == l.start || bySize && factor > 1 { // the option says that a size limit then deletes more
				continue
			}
			group := c.Groups[slices.IndexFunc(c.Groups, func(g snapshot.Group) bool { return g.Name == fmt.Sprint(name, "-", id) })]
			if group.Offsets[name][0].Offset < start {
				assert.Contains(t, o.Unread, group.Name, what)
			}
			oldest, _ := l.record(l.start)
			newest, _ := l.record(start - 1)
			if retention := l.plan.Log.RetentionMs; retention >= 0 {
				oldest = max(oldest, end-retention)
			}
			if o.Bounded {
				assert.LessOrEqual(t, newest-oldest, o.LostHistory, what)
			}
			if stated != nil && stated[2] != "" {
				safe, err := units.ParseMillis(strings.ReplaceAll(stated[2], " ", ""))
				require.NoError(t, err)
				assert.LessOrEqual(t, newest, scanAt-safe, what)
			}
		}
		if stated != nil && (!bySize || factor == 1) {
			percent, _ := strconv.ParseInt(stated[1], 10, 64)
			assert.LessOrEqual(t, 100*lost, percent*all, what)
		}
	}
	if assert.GreaterOrEqual(t, gross, o.Freed, what); factor == 1 {
		assert.GreaterOrEqual(t, net, o.Freed, what)
	}
}
