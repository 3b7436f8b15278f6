package scan_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// copiedTo starts a move of the first replica of partition 0 to another log directory.
func copiedTo(dir int32, size units.Bytes) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		if p.ID == 0 {
			p.Logs = append(p.Logs, snapshot.Log{Broker: p.Logs[0].Broker, Dir: dir, Bytes: size, Future: true})
		}
	}
}

func statusOf(t *testing.T, q answer.Question, files ...inventory.Source) string {
	a, err := answer.Ask(t.Context(), load(files), q)
	require.NoError(t, err)
	return fmt.Sprint(a.Brief().Status)
}

func TestAMovePausesRetention(t *testing.T) {
	for name, moved := range map[string]topic{
		"within its retention": {age: 2 * day},
		"past its retention":   {age: 9 * day},
		"above its size limit": {age: 2 * day, config: "retention.bytes=1GB"},
		"compacted":            {age: 9 * day, config: "cleanup.policy=compact"},
	} {
		t.Run(name, func(t *testing.T) {
			moved.name, moved.rate, moved.history, moved.edit = "t", 1e5, true, copiedTo(1, GiB)
			c := newCluster(1, 2, 10*TiB).add(moved)
			r := c.scan(t)
			assert.Equal(t, []string{"retention-paused t"}, found(r))
			assert.False(t, r.Findings[0].Minor)
			assert.Contains(t, string(r.Text()), "t-0")
			assert.Equal(t, "unknown", statusOf(t, answer.Scan{}, c.file()))
			assert.Equal(t, "unknown", statusOf(t, answer.Cluster{}, c.file()))
		})
	}
}

func TestAListingShowsAMove(t *testing.T) {
	const line = "-rw-r--r-- 1 kafka kafka %d 2026-10-13 14:10:00.000000000 +0000 %s\n"
	checkpoint := fmt.Sprintf(line, 9, "replication-offset-checkpoint")
	listing := "/data/a:\n" + checkpoint + "\n/data/a/t-0:\n" + fmt.Sprintf(line, 8_640_000_000, "00000000000001000000.log") +
		"\n/data/b:\n" + checkpoint + "\n/data/b/t-0.0123456789abcdef0123456789abcdef-future:\n" + fmt.Sprintf(line, GiB, "00000000000001000000.log")
	files := []inventory.Source{newCluster(1, 2, TiB).add(topic{name: "t", rate: 1e5, age: day}).file(), {Name: "ls.txt", Data: []byte(listing)}}
	assert.Equal(t, []string{"retention-paused t"}, found(ask(t, answer.Scan{}, files)))
	assert.Equal(t, "unknown", statusOf(t, answer.Scan{}, files...))
	assert.Equal(t, "unknown", statusOf(t, answer.Cluster{}, files...))
}

// Only the moving replica keeps its records. Its size says nothing about the other replicas of its partition.
func TestAMoveAffectsOnlyItsBroker(t *testing.T) {
	c := newCluster(2, 2, 100*GiB).add(topic{name: "t", replicas: 2, rate: 1e5, age: 7 * day, config: "retention.bytes=10GB",
		edit: func(p *snapshot.Partition) {
			p.Logs[1].Bytes = 10e9
			copiedTo(1, GiB)(p)
		}})
	for _, d := range c.scan(t, "t:retention.bytes=2GB").LogDirs {
		if *d.Broker == 2 {
			assert.Equal(t, scan.Fits, d.Verdict, d.Name)
			assert.Less(t, *d.PeakHigh, units.Bytes(12e9), d.Name)
		} else {
			assert.Equal(t, scan.Unknown, d.Verdict, d.Name)
			assert.GreaterOrEqual(t, d.Series.High[len(d.Series.High)-1], units.Bytes(60e9), d.Name)
		}
	}
}

// A log may exceed its size limit by a segment and the writes between two checks, but not by much more.
func TestOnlyAnImpossibleSizeExceedsTheLimit(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 5))
	for range 12 {
		rate, segment := units.Bytes(1000)<<random.IntN(15), units.MiB<<random.IntN(11)
		allowed := segment + rate*300
		age := hour * units.Millis(10+random.IntN(100))
		size := rate * units.Bytes(age/units.Second)
		for excess, want := range map[units.Bytes][]string{allowed: nil, 4*allowed + size/10: {"above-size-limit t"}} {
			if excess >= size {
				continue
			}
			config := fmt.Sprintf("retention.bytes=%d segment.bytes=%d", int64(size-excess), int64(segment))
			c := newCluster(1, 1, 100*TiB).add(topic{name: "t", rate: rate, age: age, config: config, history: random.IntN(2) == 0})
			assert.Equal(t, want, found(c.scan(t)), "%d B/s, %s", rate, config)
			assert.Equal(t, want == nil, statusOf(t, answer.Scan{}, c.file()) == "ok", "%d B/s, %s", rate, config)
		}
	}
}

func TestWhatMayExceedTheLimit(t *testing.T) {
	for name, c := range map[string]struct {
		config string
		edit   func(*snapshot.Partition)
		want   bool
	}{
		"a follower in sync":         {want: true},
		"a follower that catches up": {edit: func(p *snapshot.Partition) { p.ISR = p.Replicas[:1] }},
		"a compacted topic":          {config: " cleanup.policy=compact"},
	} {
		cluster := newCluster(2, 1, TiB).add(topic{name: "t", replicas: 2, rate: 1e5, age: day, config: "retention.bytes=8GB" + c.config,
			edit: func(p *snapshot.Partition) {
				p.Logs[1].Bytes = 12e9
				if c.edit != nil {
					c.edit(p)
				}
			}})
		assert.Equal(t, c.want, fmt.Sprint(found(cluster.scan(t))) == "[above-size-limit t]", name)
		assert.Equal(t, c.want, statusOf(t, answer.Cluster{}, cluster.file()) == "unknown" && c.config == "", name)
	}
}
