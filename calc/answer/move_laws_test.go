package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// fillTo adds other data until a log directory is some percent full. It must follow [movingCluster.file].
func fillTo(dir *snapshot.LogDir, percent int) {
	*dir.Usable = min(*dir.Usable, *dir.Total/100*units.Bytes(100-percent))
}

func isAboveLimit(dir snapshot.LogDir) bool { return *dir.Usable < *dir.Total/5 }

// stop stops a broker, whose logs a scan then does not see.
func (c *movingCluster) stop(id int32) {
	c.broker(id).State, c.broker(id).LogDirs = snapshot.Stopped, nil
	for _, t := range c.Topics {
		for n := range t.Partitions {
			p := &t.Partitions[n]
			p.ISR = slices.DeleteFunc(slices.Clone(p.ISR), func(other int32) bool { return other == id })
			p.Logs = slices.DeleteFunc(p.Logs, func(l snapshot.Log) bool { return l.Broker == id })
		}
	}
}

// crowdedCluster returns a cluster with disks of different sizes, of which a third are above the usage limit.
func crowdedCluster(random *rand.Rand) *movingCluster {
	brokers := 3 + random.IntN(2)
	c := newMovingCluster(brokers, 1, 2+random.IntN(2), func() units.Bytes { return terabyte * units.Bytes(1+random.IntN(3)) })
	for i := range 3 {
		assignment := make([][]int32, 3+random.IntN(4))
		for n := range assignment {
			for _, b := range random.Perm(brokers)[:2] {
				assignment[n] = append(assignment[n], int32(firstBrokerID+b))
			}
		}
		c.add(fmt.Sprint("topic", i), map[string]string{"retention.ms": "-1"}, terabyte/1000*units.Bytes(5+random.IntN(20<<i)), assignment)
	}
	if random.IntN(3) > 0 {
		c.stop(int32(firstBrokerID + brokers - 1))
	}
	c.file()
	for i := range c.Brokers {
		c.Brokers[i].VersionGuess = "v4.3"
		for k := range c.Brokers[i].LogDirs {
			fillTo(&c.Brokers[i].LogDirs[k], []int{0, 70, 78, 79, 82, 90}[random.IntN(6)])
		}
	}
	return c
}

// exportMoves returns the reassignment of a scenario, with its summary and its steps among the warnings.
func exportMoves(t *testing.T, s *answer.Scenario) (answer.Moves, error) {
	m, err := answer.ExportMoves(t.Context(), s, nil)
	m.Warnings = append(slices.Clip(m.Warnings), m.Summary)
	for _, step := range m.Steps {
		m.Warnings = append(m.Warnings, step.Text, step.Note)
		if step.File == "" {
			m.Warnings = append(m.Warnings, "Run: "+step.Code)
		}
	}
	return m, err
}

func TestNoCopyGoesAboveTheLimitWhileItsBrokerHasRoom(t *testing.T) {
	t.Parallel()
	copies := 0
	for seed := range testsize.Pick(20, 200) {
		random := rand.New(rand.NewPCG(uint64(seed), 2))
		c := crowdedCluster(random)
		settings := fmt.Sprintf("horizon=30d topic.produce=%dkB/s topic0:topic.produce=%dkB/s ", 1+random.IntN(100), 1+random.IntN(1000))
		for _, more := range []string{"", "placement=balanced", "placement=balanced disk=40TB"} {
			moves, err := exportMoves(t, load(settings+more, string(c.JSON())))
			require.NoError(t, err)
			type arrival struct {
				broker *snapshot.Broker
				path   string
				bytes  units.Bytes
			}
			var arrivals []arrival
			received := map[string]units.Bytes{}
			for _, m := range movesIn(t, moves.Text) {
				topic := c.Topics[slices.IndexFunc(c.Topics, func(t snapshot.Topic) bool { return t.Name == m.Topic })]
				for i, id := range m.Replicas {
					if a := (arrival{c.broker(id), m.LogDirs[i], topic.Partitions[m.Partition].Logs[0].Bytes}); a.path != "any" {
						arrivals = append(arrivals, a)
						received[fmt.Sprint(id, a.path)] += a.bytes
					}
				}
			}
			copies += len(arrivals)
			for _, a := range arrivals {
				dirs := a.broker.LogDirs
				hasRoom := func(d snapshot.LogDir) bool {
					return !isAboveLimit(d) && received[fmt.Sprint(a.broker.ID, d.Path)]+a.bytes < *d.Usable-*d.Total/50
				}
				if isAboveLimit(dirs[slices.IndexFunc(dirs, func(d snapshot.LogDir) bool { return d.Path == a.path })]) {
					assert.False(t, slices.ContainsFunc(dirs, hasRoom), "seed %d, %q: %s on broker %d", seed, more, a.path, a.broker.ID)
				}
			}
		}
	}
	assert.Greater(t, copies, 100)
}

// The only receiver has a disk that is nearly full, and one that the lost replicas make fuller still.
func TestGuardsARepairKeepsItsCordon(t *testing.T) {
	t.Parallel()
	c := newMovingCluster(3, 1, 2, func() units.Bytes { return terabyte })
	lost := []int32{source, source + 2}
	c.add("large", map[string]string{"retention.ms": "-1"}, terabyte/10, slices.Repeat([][]int32{lost}, 9))
	c.add("small", map[string]string{"retention.ms": "-1"}, terabyte/100, slices.Repeat([][]int32{lost}, 5))
	c.stop(source + 2)
	c.file()
	for i := range c.Brokers {
		c.Brokers[i].VersionGuess = "v4.3"
	}
	fillTo(&c.broker(receiver).LogDirs[0], 90)
	s := load("placement=balanced topic.produce=1kB/s", string(c.JSON()))
	moves, err := exportMoves(t, s)
	require.NoError(t, err)
	assert.Len(t, movesIn(t, moves.Text), 14, moves.Warnings)
	assert.NotContains(t, moves.Text, "/kafka/0")

	for _, dir := range ask(t, s, answer.Cluster{AnswerOnly: true}).Detail.(*fleet.Result).Dirs {
		if dir.Broker == receiver && dir.Path == "/kafka/0" {
			assert.Less(t, slices.Max(dir.High), terabyte/1000*905, "the figures are those of the export")
		}
	}
}

func TestFreeingSpacePrefersADiskBelowTheLimit(t *testing.T) {
	t.Parallel()
	c := newMovingCluster(2, 1, 2, func() units.Bytes { return terabyte })
	c.broker(receiver).LogDirs[1].Total = new(10 * terabyte)
	c.add("orders", map[string]string{"retention.ms": "-1"}, terabyte/50, slices.Repeat([][]int32{{source}}, 45))
	c.add("large", map[string]string{"retention.ms": "-1"}, 5*terabyte, [][]int32{{receiver}})
	c.Topics[1].Partitions[0].Logs[0].Dir = 1
	c.file()
	fillTo(&c.broker(source).LogDirs[1], 95)
	fillTo(&c.broker(receiver).LogDirs[0], 82)
	options := ask(t, load("", string(c.JSON())), answer.Scan{Free: terabyte / 25, On: "101:/kafka/0"}).Detail.(*answer.ScanResult).Free
	require.NotEmpty(t, options)
	commands := strings.Join(options[0].Commands, "\n")
	assert.Contains(t, commands, `"/kafka/1"`)
	assert.NotContains(t, commands, `"/kafka/0"`)
}

var (
	retentionSetting = regexp.MustCompile(`retention\.(ms|bytes)=`)
	nextSteps        = regexp.MustCompile(`\nNext .*(\n +.*)*`)
)

// offeredRetentions returns the retention settings that some questions offer, by question.
func offeredRetentions(t *testing.T, settings, file string) map[string]string {
	offers := map[string]string{}
	offer := func(name, text string) {
		if retentionSetting.MatchString(text) {
			offers[name] += text
		}
	}
	for name, q := range map[string]answer.Question{
		"simulate": answer.Partition{}, "cluster": answer.Cluster{}, "compare": answer.Compare{With: load(settings+" segment.bytes=512MiB", file)},
		"disk": answer.Size{For: sizing.Disk}, "retention": answer.Size{For: sizing.Retention}, "limit": answer.Size{For: "retention.bytes"},
	} {
		s := load(settings, file)
		a := ask(t, s, q)
		for _, fix := range a.Brief().Fixes {
			offer(name, strings.Join(fix.Settings, " "))
		}
		var screen strings.Builder
		require.NoError(t, a.Write(&screen, answer.Text))
		steps := nextSteps.FindString(screen.String())
		offer(name, steps)
		if _, solves := q.(answer.Size); solves && name != "disk" {
			exported, err := answer.ExportTopics(t.Context(), s, a, answer.KafkaTopics)
			require.NoError(t, err)
			offer("export", exported.Text)
		}
	}
	return offers
}

func TestGuardsNoLowerRetentionIsOfferedDuringAMove(t *testing.T) {
	t.Parallel()
	offered := map[string]bool{}
	for seed := range testsize.Pick(4, 30) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 3))
			c := newMovingCluster(1+random.IntN(2), 1, 2, func() units.Bytes { return terabyte })
			partitions, days := 2+random.IntN(5), 5+random.IntN(20)
			stored := terabyte / 100 * units.Bytes(50+random.IntN(25))
			config := map[string]string{"retention.ms": fmt.Sprint(int64(days) * int64(units.Day))}
			c.add("orders", config, stored/units.Bytes(partitions), slices.Repeat([][]int32{{source}}, partitions))
			settings := fmt.Sprintf("topic.produce=%dGB/d placement=kafka", (2000+random.IntN(3000))/days)
			for name := range offeredRetentions(t, settings, c.file()) {
				offered[name] = true
			}

			p := &c.Topics[0].Partitions[random.IntN(partitions)]
			if seed%2 == 0 {
				p.Logs = append(p.Logs, snapshot.Log{Broker: source, Dir: 1, Bytes: units.GiB, Future: true})
			} else { // only a listing shows the copy
				c.broker(source).LogDirs[1].Other = []snapshot.Entry{{Name: fmt.Sprintf("orders-%d.0a1b-future", p.ID), Kind: snapshot.KindFuture}}
			}
			assert.Empty(t, offeredRetentions(t, settings, c.file()))
		})
	}
	for _, name := range []string{"simulate", "cluster", "compare", "retention", "limit", "export"} {
		assert.True(t, offered[name], "%s offers one without the move", name)
	}
}
