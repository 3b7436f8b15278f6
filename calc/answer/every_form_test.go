package answer_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// A change to a cluster has the figures of simple arithmetic, however that cluster is entered. Some draws have uneven counts, growth or a short
// horizon. To extend this law, add a row to fluidChanges, to fluidChecks, or to clusterForms in every_form_input_test.go.
func TestAChangeHasTheSameFiguresInEveryForm(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	untidy := rand.New(rand.NewPCG(9, 10))
	for i, edit := range fluidChanges {
		drawn := drawFluidCluster(random)
		for k, form := range clusterForms {
			isUneven, future := untidy.IntN(2) == 0, untidy.IntN(5)
			isInTurn := (i+k)%testsize.Pick(7, 1) == 0
			if !isInTurn || form.isOneTopic && edit.namesTopic {
				continue
			}
			t.Run(form.name+"/"+edit.name, func(t *testing.T) {
				t.Parallel()
				q, changes := newFluidQuestion(form, drawn, edit.apply)
				if isUneven && !q.reassigns() { // no simple arithmetic says how even a reassignment gets
					q, changes = newFluidQuestion(form, drawn.withOnePartitionMore(), edit.apply)
				}
				if form.isPlaced && q.reassigns() {
					changes += " placement=balanced"
				}
				baseline, files := form.enter(q.old)
				checks := fluidChecks
				switch isMeasured := form.isUsage || form.files != nil; {
				case future == 0:
					baseline += fmt.Sprintf(" horizon=%dh", shortHorizon)
					checks = []fluidCheck{checkToday, checkShortHorizon}
				case future <= 2 && isMeasured:
					q.growth = q.growthUntil([]float64{1: 0.74, 2: 0.86}[future])
					baseline += fmt.Sprintf(" disk.growth=%.0fB/d", q.growth)
					checks = []fluidCheck{checkToday, checkGrowth}
				}
				t.Log(baseline, "--with", changes)
				b := change(t, baseline, changes, files...)
				require.NotNil(t, b.Transition)
				for _, check := range checks {
					check(t, q, b)
				}
			})
		}
	}
}

// fluidCluster spreads its replicas evenly, and has no segments.
type fluidCluster struct {
	topics            []fluidTopic
	brokers, replicas int
	disk              float64
}

type fluidTopic struct {
	name       string
	rate       float64 // on average, in bytes per second
	hours      int     // of its retention
	partitions int
}

// fluidPartitions spread evenly on 3, 4 and 6 brokers.
const fluidPartitions = 12

// drawFluidCluster returns a cluster whose disks are 60 % full.
func drawFluidCluster(random *rand.Rand) fluidCluster {
	c := fluidCluster{brokers: 4, replicas: 2}
	for _, name := range []string{"orders", "clicks"} {
		c.topics = append(c.topics, fluidTopic{name, float64(3+random.IntN(3)) * 1.2e6, 36 + 12*random.IntN(4), fluidPartitions})
	}
	c.disk = fluidQuestion{old: c, now: c}.level(0) / 0.6
	return c
}

// withOnePartitionMore returns a cluster in which half of the brokers have one more replica of each topic. Those are 60 % full.
func (c fluidCluster) withOnePartitionMore() fluidCluster {
	c.topics = slices.Clone(c.topics)
	for i := range c.topics {
		c.topics[i].partitions++
	}
	c.disk = fluidQuestion{old: c, now: c}.level(0) / 0.6
	return c
}

func (c *fluidCluster) scale(factor float64) string {
	for i := range c.topics {
		c.topics[i].rate *= factor
	}
	return fmt.Sprintf("throughput=%gx ", factor)
}

// retain multiplies the retention of the first topic.
func (c *fluidCluster) retain(form clusterForm, factor float64) string {
	c.topics[0].hours = int(float64(c.topics[0].hours) * factor)
	return form.retention(c.topics[0])
}

// fluidChanges change a cluster, and return the settings that say so.
var fluidChanges = []struct {
	name       string
	namesTopic bool
	apply      func(*fluidCluster, clusterForm) string
}{
	{"more traffic", false, func(c *fluidCluster, _ clusterForm) string { return c.scale(2) }},
	{"no traffic", false, func(c *fluidCluster, _ clusterForm) string { return c.scale(0) }},
	{"longer retention", false, func(c *fluidCluster, f clusterForm) string { return c.retain(f, 2) }},
	{"shorter retention", false, func(c *fluidCluster, f clusterForm) string { return c.retain(f, 0.5) }},
	{"less traffic for longer", false, func(c *fluidCluster, f clusterForm) string { return c.scale(0.25) + c.retain(f, 3) }},
	{"one topic stops", true, func(c *fluidCluster, _ clusterForm) string {
		c.topics[0].rate = 0
		return "orders:throughput=0x"
	}},
	{"less traffic on fewer brokers", false, func(c *fluidCluster, _ clusterForm) string {
		c.brokers = 3
		return c.scale(0.5) + "brokers=3"
	}},
	{"less traffic on smaller disks", false, func(c *fluidCluster, _ clusterForm) string {
		c.disk /= 2
		return c.scale(0.25) + fmt.Sprintf("disk=%.0fB", c.disk)
	}},
	{"more replicas on more brokers", false, func(c *fluidCluster, _ clusterForm) string {
		c.brokers, c.replicas = 6, 3
		return "brokers=6 replicas=3"
	}},
	{"more replicas after a deletion", false, func(c *fluidCluster, f clusterForm) string {
		c.replicas = 3
		return c.retain(f, 0.25) + "replicas=3"
	}},
	{"new topic", false, func(c *fluidCluster, f clusterForm) string {
		added := fluidTopic{"fraud", c.topics[0].rate / 2, 48, c.topics[0].partitions}
		c.topics = append(c.topics, added)
		return f.topic(added) + fmt.Sprint("fraud:replicas=", c.replicas)
	}},
	{"more data on larger disks", false, func(c *fluidCluster, f clusterForm) string {
		c.disk *= 4
		return c.scale(1.5) + c.retain(f, 2) + fmt.Sprintf("disk=%.0fB", c.disk)
	}},
}

// fluidQuestion is a cluster before and after a change.
type fluidQuestion struct {
	form     clusterForm
	old, now fluidCluster
	growth   float64 // of a disk today, per day
}

func newFluidQuestion(form clusterForm, c fluidCluster, apply func(*fluidCluster, clusterForm) string) (q fluidQuestion, changes string) {
	q = fluidQuestion{form: form, old: form.describable(c), now: form.describable(c)}
	changes = apply(&q.now, form)
	return q, changes
}

func (q fluidQuestion) unchanged() fluidQuestion {
	return fluidQuestion{form: q.form, old: q.old, now: q.old}
}

func (q fluidQuestion) reassigns() bool {
	return q.now.brokers != q.old.brokers || q.now.replicas != q.old.replicas
}

// level returns the bytes of the fullest broker some hours after the change.
func (q fluidQuestion) level(at int) (size float64) {
	partitions := float64(q.now.topics[0].partitions)
	replicas := partitions * float64(q.now.replicas) / float64(q.now.brokers)
	for i := range q.now.topics {
		size += q.oneCopy(i, at) * math.Ceil(replicas) / partitions
	}
	if q.form.isUsage && !q.form.isOneTopic && replicas < math.Ceil(replicas) {
		// On other brokers, the remaining data has the place of one replica of the first topic.
		inItsPlace := q.oneCopy(1, at) * q.unchanged().oneCopy(0, 0) / q.unchanged().oneCopy(1, 0)
		size += max(inItsPlace-q.oneCopy(0, at), 0) / partitions
	}
	return size
}

// oneCopy returns the size of topic number i without replication.
func (q fluidQuestion) oneCopy(i, at int) (size float64) {
	topic := q.now.topics[i]
	for hour := at - topic.hours; hour < at; hour++ {
		switch {
		case hour >= 0:
			size += topic.rate * q.form.weight(hour)
		case i < len(q.old.topics) && hour >= -q.old.topics[i].hours:
			size += q.old.topics[i].rate * q.form.weight(hour)
		}
	}
	return size * 3600
}

// curve returns the level of each hour, and those of its last day, in which it has settled.
func (q fluidQuestion) curve() (levels, settled []float64) {
	longest := slices.MaxFunc(q.now.topics, func(a, b fluidTopic) int { return a.hours - b.hours })
	for hour := range (longest.hours/24 + 2) * 24 {
		levels = append(levels, q.level(hour))
	}
	return levels, levels[len(levels)-24:]
}

// slack is what segments, indexes and an inferred throughput may add to a level.
func (q fluidQuestion) slack() float64 {
	replicas := len(q.now.topics) * fluidPartitions * q.now.replicas / q.now.brokers
	return 1.5*float64(replicas)*float64(units.GiB) + q.old.disk/50
}

func (q fluidQuestion) assertLevel(t *testing.T, name string, want float64, got units.Bytes) {
	t.Helper()
	assert.GreaterOrEqual(t, float64(got), want-q.old.disk/100, name)
	assert.LessOrEqual(t, float64(got), want+q.slack(), name)
}

type fluidCheck func(*testing.T, fluidQuestion, answer.Brief)

// fluidChecks hold for every answer that settles.
var fluidChecks = []fluidCheck{checkToday, checkLevels, checkSettlingTime, checkStatus}

func checkToday(t *testing.T, q fluidQuestion, b answer.Brief) {
	q.unchanged().assertLevel(t, "today", q.unchanged().level(0), b.Transition.Today)
}

// shortHorizon is in hours, and below every retention of today.
const shortHorizon = 30

// A horizon limits the future, and never the past.
func checkShortHorizon(t *testing.T, q fluidQuestion, b answer.Brief) {
	levels, _ := q.curve()
	highest := slices.Max(levels[:shortHorizon+1])
	q.assertLevel(t, "highest", highest, b.Transition.Highest)
	if highest > 1.01*q.now.disk {
		assert.Equal(t, "fails", b.Status, b.Headline)
	}
}

// growthFactor returns by how much a change multiplies the growth of a disk. No factor below 1 counts, and no new topic.
func (q fluidQuestion) growthFactor() float64 {
	var today, scaled float64
	for i, old := range q.old.topics {
		now := q.now.topics[i]
		today += old.rate * float64(old.hours)
		scaled += max(old.rate, now.rate) * float64(max(old.hours, now.hours))
	}
	return scaled / today * float64(q.now.replicas*q.old.brokers) / float64(q.old.replicas*q.now.brokers)
}

// growthUntil returns the growth of today that fills a share of the changed disks in a year, or a small one if they are fuller anyway.
func (q fluidQuestion) growthUntil(share float64) float64 {
	_, settled := q.curve()
	return max(share*q.now.disk-slices.Max(settled), q.now.disk/100) / 365 / q.growthFactor()
}

func checkGrowth(t *testing.T, q fluidQuestion, b answer.Brief) {
	levels, settled := q.curve()
	switch inAYear := slices.Max(settled) + 365*q.growth*q.growthFactor(); {
	case inAYear > 0.81*q.now.disk:
		assert.Contains(t, []string{"tight", "fails"}, b.Status, b.Headline)
	case max(inAYear, slices.Max(levels))+q.slack() < 0.8*q.now.disk:
		assert.NotContains(t, []string{"tight", "fails"}, b.Status, b.Headline)
	}
}

func checkLevels(t *testing.T, q fluidQuestion, b answer.Brief) {
	require.NotNil(t, b.Transition.Settled)
	levels, settled := q.curve()
	q.assertLevel(t, "highest", slices.Max(levels), b.Transition.Highest)
	q.assertLevel(t, "settled", slices.Max(settled), *b.Transition.Settled)

	after := barOf(t, b, "After").Peak
	switch highest := slices.Max(levels); {
	case highest > min(float64(barOf(t, b, "Before").Peak)+2*q.slack(), q.now.disk):
		q.assertLevel(t, "after a rise", highest, after)
	case highest <= q.unchanged().level(0):
		q.assertLevel(t, "after a fall", slices.Max(settled), after)
	}
}

func checkSettlingTime(t *testing.T, q fluidQuestion, b answer.Brief) {
	levels, settled := q.curve()
	lastOffBy := func(gap float64) (last units.Millis) {
		for hour, level := range levels {
			if math.Abs(level-settled[hour%24]) > gap {
				last = units.Millis(hour) * units.Hour
			}
		}
		return last
	}
	wave, delay := slices.Max(settled)-slices.Min(settled), 10*units.Hour // two segments of the slowest partition
	if q.form.hasPeak {
		delay += units.Day
	}
	assert.GreaterOrEqual(t, *b.Transition.SettlesAt, lastOffBy(q.slack()+wave))
	assert.LessOrEqual(t, *b.Transition.SettlesAt, lastOffBy(1e6)+delay)
}

func checkStatus(t *testing.T, q fluidQuestion, b answer.Brief) {
	levels, settled := q.curve()
	switch highest := slices.Max(levels); {
	case highest > 1.01*q.now.disk:
		assert.Equal(t, "fails", b.Status, b.Headline)
	case slices.Max(settled) > 0.81*q.now.disk:
		assert.NotEqual(t, "ok", b.Status, b.Headline)
	case highest+q.slack() < 0.8*q.now.disk:
		assert.NotContains(t, []string{"tight", "fails"}, b.Status, b.Headline)
	}
}

// The oldest segment of a slow topic stays until its last record expires, whatever the size of the new ones. Each broker then has 14 days.
func TestOldSegmentsOutlastAChangeInEveryForm(t *testing.T) {
	t.Parallel()
	const days = 1000 * fluidPartitions * 86400.0 / 2 // the bytes of one on a broker
	slow := fluidCluster{topics: []fluidTopic{{"orders", 1000 * fluidPartitions, 7 * 24, fluidPartitions}}, brokers: 4, replicas: 2, disk: 20 * days}
	for _, form := range clusterForms {
		if form.isUsage { // it has no partitions
			continue
		}
		baseline, files := form.enter(slow)
		for _, smaller := range []string{"segment.ms=1h", "segment.bytes=4MiB"}[:testsize.Pick(1, 2)] {
			b := change(t, baseline, fmt.Sprintf("%s disk=%.0fB", smaller, 12*days), files...)
			assert.Equal(t, "fails", b.Status, form.name)
			assert.InEpsilon(t, 14*days, float64(b.Transition.Highest), 0.05, form.name)
			assert.InEpsilon(t, 7*days, float64(*b.Transition.Settled), 0.05, form.name)
		}
	}
}

// A solved disk holds what the comparison with it has to hold: the replicas that stay where they are, and the observed growth.
func TestASolvedDiskHoldsInEveryForm(t *testing.T) {
	t.Parallel()
	drawn := drawFluidCluster(rand.New(rand.NewPCG(3, 4)))
	for _, form := range clusterForms {
		if !form.isUsage && form.files == nil {
			continue // nothing was measured
		}
		baseline, files := form.enter(form.describable(drawn))
		growths := []string{"", " disk.growth=2GB/d"}
		if form.isPlaced { // these take longest
			growths = growths[:testsize.Pick(1, 2)]
		}
		for _, growth := range growths {
			const changes = "brokers=6 throughput=1.5x"
			today := answer.Load(answer.Input{Files: files, Settings: pairs(baseline + growth)})
			a := ask(t, today.With(nil, pairs(changes)...), answer.Size{For: "disk", Baseline: today, AnswerOnly: true})
			b := change(t, baseline+growth, changes+" disk="+a.Plan().Solved[0].Value, files...)
			assert.NotEqual(t, "fails", b.Status, form.name+growth)
			assert.Equal(t, "ok", barOf(t, b, "After").Status, form.name+growth)
			assert.Greater(t, shareAfter(b), 0.75, form.name+growth)
		}
	}
}

func TestEveryFormGetsTheSameKindsOfFixes(t *testing.T) {
	t.Parallel()
	drawn := drawFluidCluster(rand.New(rand.NewPCG(5, 6)))
	for _, form := range clusterForms {
		baseline, files := form.enter(form.describable(drawn))
		assert.Regexp(t, `^\[{\[throughput=1\.[23]\d?x\].*\[disk=.*\[brokers=`, fmt.Sprint(change(t, baseline, "throughput=1.6x", files...).Fixes), form.name)
	}
}

// Outside a comparison, a typed setting that replaces a file's value continues the same data. So does a fix, also for a typed size.
func TestEveryQuestionContinuesMeasuredData(t *testing.T) {
	t.Parallel()
	const days = 1000 * fluidPartitions * 86400.0 / 2
	slow := fluidCluster{topics: []fluidTopic{{"orders", 1000 * fluidPartitions, 7 * 24, fluidPartitions}}, brokers: 4, replicas: 2, disk: 15 * days}
	size := slow.topics[0].size() * fluidPartitions * 2
	table := fmt.Sprintf("topic,partitions,replicas,retention.ms,segment.ms,remote.storage.enable,size\norders,12,2,7d,7d,false,%dB\n", size)
	_, tools := slow.toolOutput()
	_, snapshot := slow.snapshot()
	const tiering = "remote.storage.enable=true local.retention.ms=1h retention.ms=30d horizon=20d remote.upload.rate="
	all := []string{"segment.ms=1h", tiering + "500B/s", tiering + "1MB/s"}[:testsize.Pick(2, 3)]
	for name, form := range map[string]struct {
		settings string
		files    []inventory.Source
		changes  []string
	}{
		"spreadsheet": {"brokers=4", []inventory.Source{{Name: "sizes.csv", Data: []byte(table)}}, all},
		"tools":       {"", tools, []string{"segment.bytes=4MiB"}},
		"snapshot":    {"", snapshot, all},
		"typed":       {fmt.Sprintf("brokers=4 replicas=2 partitions=12 retention=7d topic.size=%dB", size), nil, nil},
	} {
		today := fmt.Sprintf("%s disk=%.0fB ", form.settings, slow.disk)
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{For: "disk"}}[:testsize.Pick(2, 3)] {
			with := func(changes string) answer.Brief {
				return ask(t, answer.Load(answer.Input{Files: form.files, Settings: pairs(today + changes)}), q).Brief()
			}
			for _, changes := range form.changes {
				want := change(t, today, changes, form.files...).Transition.Highest
				assert.InEpsilon(t, float64(want), float64(with(changes).Bars[0].Peak), 0.02, "%s %T %s", name, q, changes)
			}
			if _, isSolved := q.(answer.Size); isSolved { // a solved disk needs no fix
				continue
			}
			fixes := with("").Fixes
			assert.NotEmpty(t, fixes, "%s %T", name, q)
			for _, fix := range fixes {
				b := change(t, today, strings.Join(fix.Settings, " "), form.files...)
				assert.Less(t, float64(b.Transition.Highest), 0.81*float64(barOf(t, b, "After").Size), "%s %T %s", name, q, fix.Settings)
			}
		}
	}
}

// Smaller segments still help a measured topic that has no large ones yet.
func TestSmallerSegmentsFixAYoungTopic(t *testing.T) {
	t.Parallel()
	young := pairs("throughput=20kB/s retention=7d partitions=24 replicas=3 brokers=3 disk=25GB topic.size=5.2GB oldest.record=1d")
	assert.Contains(t, fmt.Sprint(ask(t, answer.Load(answer.Input{Settings: young}), answer.Partition{}).Brief().Fixes), "[segment.")
}
