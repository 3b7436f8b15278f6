package answer_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// scaling is a cluster on Amazon MSK with autoscaling. Its sizes are in GiB. Its twin has no autoscaling, but disks of the maximum size.
type scaling struct{ brokers, size, most, target, used int }

func randomScaling(seed uint64) scaling {
	random := rand.New(rand.NewPCG(168, seed))
	size := 800 + 100*random.IntN(8)
	return scaling{3 + 3*random.IntN(2), size, size * (3 + random.IntN(2)), 60 + 10*random.IntN(2), size * (45 + random.IntN(10)) / 100}
}

func (s scaling) String() string {
	return fmt.Sprintf("brokers=%d disk=%dGiB disk.max=%dGiB auto.scaling.target=%d ", s.brokers, s.size, s.most, s.target)
}

func (s scaling) twin() string  { return fmt.Sprintf("brokers=%d disk=%dGiB ", s.brokers, s.most) }
func (s scaling) today() string { return fmt.Sprintf("disk.used=%dGiB replicas=3 ", s.used) }

// topic adds some GiB per day to each disk, until it holds a level.
func (s scaling) topic(prefix string, daily, level int) string {
	return fmt.Sprintf("%[1]sthroughput=%[2]dGiB/day %[1]sretention=%[3]dh %[1]spartitions=12 %[1]sreplicas=3 %[1]ssegment.bytes=512MiB ",
		prefix, daily*s.brokers/3, 24*level/daily)
}

// asked is a question about a cluster, which is a comparison if with is set.
type asked struct {
	question       answer.Question
	settings, with string
	// isBefore gives the change as a whole scenario, as compare --before does.
	isBefore bool
}

func (q asked) on(t *testing.T, disks string, more ...string) *answer.Answer {
	t.Helper()
	fix := pairs(strings.Join(more, " "))
	today := answer.Load(answer.Input{Service: "msk", Settings: pairs(disks + q.settings)})
	changed := today.With(nil, slices.Concat(pairs(q.with), fix)...)
	if q.with == "" {
		return ask(t, changed, q.question)
	}
	if q.isBefore {
		changed = answer.Load(answer.Input{Service: "msk", Settings: slices.Concat(pairs(disks+q.settings+q.with), fix)})
	}
	if size, ok := q.question.(answer.Size); ok {
		size.Baseline = today
		return ask(t, changed, size)
	}
	if q.question != nil {
		return ask(t, today, answer.Compare{With: changed})
	}
	a, err := answer.CompareClusters(context.Background(), today, changed)
	require.NoError(t, err)
	return a
}

// slowRises are ways for each disk to reach a level at a pace that autoscaling follows.
func (s scaling) slowRises(level int) map[string]asked {
	daily, steady := s.size/20, s.today()+"retention=10d today=steady-state "
	return map[string]asked{
		"cluster":     {question: answer.Cluster{}, settings: s.topic("", daily, level)},
		"check":       {question: answer.Service{ID: "msk"}, settings: s.today() + fmt.Sprintf("disk.growth=%dGiB/year", level-s.used)},
		"growth":      {question: answer.Size{FirstScreen: true}, settings: s.today() + fmt.Sprintf("disk.growth=%dGiB/year", level-s.used)},
		"simulated":   {settings: s.topic("", daily, s.used), with: fmt.Sprintf("retention=%dh", 24*level/daily)},
		"before":      {settings: s.topic("", daily, s.used), with: fmt.Sprintf("retention=%dh", 24*level/daily), isBefore: true},
		"steady":      {settings: steady, with: fmt.Sprintf("retention=%dh", 240*level/s.used)},
		"a new topic": {settings: steady, with: s.topic("new:", daily, level-s.used)},
	}
}

func assertSameVerdict(t *testing.T, twin, scaled *answer.Answer) {
	t.Helper()
	want, got := twin.Brief(), scaled.Brief()
	assert.Equal(t, want.Status, got.Status, "%s\n%s", want.Headline, got.Headline)
	assert.Equal(t, twin.Status, scaled.Status)
	if date := afterDays.FindStringSubmatch(want.Headline); date != nil && want.Status == "fails" {
		days, _ := strconv.Atoi(date[1])
		assertDate(t, days, got.Headline)
	}
}

func TestAutoscaledDisksThatFitAreJudgedAtTheirMaximum(t *testing.T) {
	t.Parallel()
	for seed := range uint64(2) {
		s := randomScaling(seed)
		level := s.most * 45 / 100
		for name, q := range s.slowRises(level) {
			t.Run(fmt.Sprint(name, seed), func(t *testing.T) {
				t.Parallel()
				a := q.on(t, s.String())
				assertSameVerdict(t, q.on(t, s.twin()), a)
				assert.Equal(t, "ok", a.Brief().Status)
				assert.Empty(t, a.Brief().Unused)

				deciding := slices.DeleteFunc(a.Brief().Bars, func(b answer.Bar) bool { return b.Aside })
				fullest := slices.MaxFunc(deciding, func(a, b answer.Bar) int { return int(a.Peak - b.Peak) })
				share := 100 * float64(fullest.Peak) / float64(fullest.Size)
				assert.InDelta(t, float64(s.target)*0.95, share, float64(s.target)*0.06, "the last step leaves the disk just below the target")
				assert.Contains(t, sentencesOfBrief(a.Brief()), "maximum")
			})
		}
	}
}

func TestAutoscaledDisksAreFullAtTheirMaximum(t *testing.T) {
	t.Parallel()
	s := randomScaling(2)
	for name, q := range s.slowRises(s.most * 125 / 100) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := q.on(t, s.String())
			assertSameVerdict(t, q.on(t, s.twin()), a)
			require.Equal(t, "fails", a.Brief().Status)
			fixes := shownFixes(a)
			assert.True(t, slices.ContainsFunc(fixes, func(f string) bool { return strings.HasPrefix(f, "disk.max=") }), fixes)
			for _, fix := range fixes {
				assert.NotContains(t, fix, "disk=")
				if strings.HasPrefix(fix, "disk.max=") {
					assert.Equal(t, "ok", q.on(t, s.String(), fix).Brief().Status, fix)
				}
			}
		})
	}
}

func TestSolvedValuesAreThoseOfTheMaximumSize(t *testing.T) {
	t.Parallel()
	s := randomScaling(3)
	perDay := fmt.Sprintf("throughput=%dGiB/day ", s.size/20*s.brokers/3)
	solve := func(target sizing.Target) answer.Size { return answer.Size{For: target, AnswerOnly: true} }
	for name, q := range map[string]asked{
		"retention":  {question: solve(sizing.Retention), settings: perDay + "partitions=12 replicas=3"},
		"change":     {question: solve(sizing.Retention), settings: s.today() + "retention=10d today=steady-state ", with: "replicas=3"},
		"throughput": {question: solve("throughput"), settings: "retention=60d partitions=12 replicas=3"},
		"size limit": {question: solve("retention.bytes"), settings: perDay + "retention=200d partitions=12 replicas=3"},
		"brokers":    {question: solve(sizing.Brokers), settings: s.today() + fmt.Sprintf("disk.growth=%dGiB/year", s.most*13/10)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			want := q.on(t, s.twin()).Plan().Solved
			require.NotEmpty(t, want)
			assert.Equal(t, want, q.on(t, s.String()).Plan().Solved)
		})
	}
}

func TestThePauseOfAutoscalingDecidesASurge(t *testing.T) {
	t.Parallel()
	s := randomScaling(4)
	steady := s.today() + "retention=10d today=steady-state "
	// A step adds a tenth of the disk, so the pauses allow 10 to 40 % of it per day at first.
	for percent, want := range map[int]string{5: "ok", 35: "tight", 300: "fails"} {
		daily, level := s.size*percent/100, s.most*6/10
		for name, q := range map[string]asked{
			"cluster": {question: answer.Cluster{}, settings: s.topic("", daily, level)},
			"compare": {settings: steady, with: s.topic("new:", daily, level-s.used)},
		} {
			t.Run(fmt.Sprint(name, percent), func(t *testing.T) {
				t.Parallel()
				a := q.on(t, s.String())
				require.Equal(t, want, a.Brief().Status, sentencesOfBrief(a.Brief()))
				if want == "ok" {
					return
				}
				if want == "tight" {
					assert.Contains(t, sentencesOfBrief(a.Brief()), "24 hours")
					assert.NotEqual(t, answer.Fails, a.Status, "the exit code follows the shortest pause")
				}
				require.NotEmpty(t, shownFixes(a))
				for _, fix := range shownFixes(a) {
					assert.NotContains(t, fix, "disk.max", "a higher maximum is no faster")
					assert.Equal(t, "ok", q.on(t, s.String(), fix).Brief().Status, fix)
				}
			})
		}
	}
}

func TestASolvedRetentionHoldsWithTheLongPause(t *testing.T) {
	t.Parallel()
	s := randomScaling(5)
	topic := fmt.Sprintf("throughput=%dGiB/day partitions=12 replicas=3 ", s.size*35/100*s.brokers/3)
	solved := asked{question: answer.Size{For: sizing.Retention, AnswerOnly: true}, settings: topic}
	value := solved.on(t, s.String()).Plan().Solved
	require.Len(t, value, 1)
	assert.NotEqual(t, solved.on(t, s.twin()).Plan().Solved, value)
	a := asked{question: answer.Cluster{}, settings: topic}.on(t, s.String(), value[0].Target()+"="+value[0].Value)
	assert.Equal(t, "ok", a.Brief().Status, sentencesOfBrief(a.Brief()))
}

func TestCopiesDoNotWaitForAStep(t *testing.T) {
	t.Parallel()
	const disks = "brokers=3 disk=1000GiB disk.max=4000GiB auto.scaling.target=70 "
	for _, question := range []answer.Question{nil, answer.Compare{}} {
		for used, want := range map[string]string{"25%": "ok", "56%": "fails"} {
			q := asked{question: question, settings: "replicas=1 today=steady-state disk.used=" + used, with: "replicas=2"}
			a := q.on(t, disks)
			assert.Equal(t, want, a.Brief().Status, sentencesOfBrief(a.Brief()))
			for _, fix := range shownFixes(a) {
				assert.NotContains(t, fix, "disk.max")
			}
		}
	}
}

func TestALostBrokerMustFitBeforeEachStep(t *testing.T) {
	t.Parallel()
	// The other broker of its zone takes over all of its data.
	q := asked{question: answer.Cluster{}, settings: "racks=2 survive=broker placement=balanced throughput=100GiB/day retention=20d partitions=24 replicas=2 "}
	disks := func(target int) string {
		return fmt.Sprintf("brokers=4 disk=500GiB disk.max=4000GiB auto.scaling.target=%d ", target)
	}
	assert.Equal(t, "ok", q.on(t, disks(25)).Brief().Status)
	a := q.on(t, disks(80))
	require.Equal(t, "fails", a.Brief().Status)
	fixes := shownFixes(a)
	require.NotEmpty(t, fixes)
	assert.True(t, strings.HasPrefix(fixes[0], "auto.scaling.target="), fixes)
	assert.Equal(t, "ok", q.on(t, disks(80), fixes[0]).Brief().Status)
}

func TestAutoscalingThatShouldHaveActedIsNotOK(t *testing.T) {
	t.Parallel()
	const disks = "brokers=3 disk=1000GiB disk.max=4000GiB auto.scaling.target=70 "
	for _, question := range []answer.Question{answer.Size{}, answer.Cluster{}, answer.Service{ID: "msk"}} {
		for used, want := range map[string]string{"65%": "ok", "75%": "ok", "90%": "tight"} {
			a := asked{question: question, settings: "disk.growth=1GiB/day disk.used=" + used}.on(t, disks)
			assert.Equal(t, want, a.Brief().Status, "%T %s: %s", question, used, sentencesOfBrief(a.Brief()))
			assert.Contains(t, strings.Join(strings.Fields(a.Brief().Question), " "), strings.Replace(used, "%", " %", 1), "today's level is a share of today's disk")
		}
	}
}

func TestTheBoundsOfAutoscaling(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Size{}, settings: "brokers=3 disk=1000GiB disk.used=50% disk.growth=50GiB/day"}
	off := q.on(t, "")
	assertDate(t, 10, off.Brief().Headline)
	assert.Contains(t, sentencesOfBrief(off.Brief()), "disk.max")

	low := q.on(t, "disk.max=1000GiB ")
	assertDate(t, 10, low.Brief().Headline)
	assert.Contains(t, strings.ToLower(sentencesOfBrief(low.Brief())), "autoscaling")

	const atTheLargestDisk = (16*1024 - 500) / 50
	assertDate(t, atTheLargestDisk, q.on(t, "disk.max=100TiB ").Brief().Headline)
	assumed := q.on(t, "auto.scaling.target=60 ")
	assertDate(t, atTheLargestDisk, assumed.Brief().Headline)
	assert.True(t, slices.ContainsFunc(assumed.Assumed, func(a core.Assumption) bool { return a.Key == "disk.max" }))
}

func TestASolvedDiskLeavesOutTheMaximum(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Size{For: sizing.Disk, AnswerOnly: true}, settings: "brokers=3 throughput=1MiB/s retention=7d partitions=12"}
	a := q.on(t, "disk.max=4000GiB ")
	assert.Equal(t, q.on(t, "").Plan().Solved, a.Plan().Solved)
	assert.Contains(t, a.Brief().Unused, "disk.max")
}

func TestAFixKeepsAsMuchRetentionAsASolvedValue(t *testing.T) {
	t.Parallel()
	const cluster = "brokers=3 disk=1000GiB disk.max=4TiB throughput=5MiB/s partitions=12 replicas=3 "
	retentionOf := func(value string) float64 {
		t.Helper()
		retention, err := units.ParseMillis(value)
		require.NoError(t, err)
		return float64(retention)
	}
	solved := asked{question: answer.Size{For: sizing.Retention, AnswerOnly: true}}.on(t, cluster).Plan().Solved
	fixes := shownFixes(asked{question: answer.Cluster{}, settings: "retention=7d"}.on(t, cluster))
	i := slices.IndexFunc(fixes, func(f string) bool { return strings.HasPrefix(f, "retention.ms=") })
	require.GreaterOrEqual(t, i, 0, fixes)
	assert.InEpsilon(t, retentionOf(solved[0].Value), retentionOf(pairs(fixes[i])[0].Value), 0.04)
}

func TestAnAnswerThatFitsNamesACloseCall(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Cluster{}, settings: "brokers=3 disk.max=4TiB throughput=5MiB/s partitions=12 replicas=3 retention=7d"}
	assert.Contains(t, sentencesOfBrief(q.on(t, "disk=2000GiB ").Brief()), "before the next step")
	assert.NotContains(t, sentencesOfBrief(q.on(t, "disk=3800GiB ").Brief()), "before the next step")
}

func TestBothBarsOfAChangeHaveTheDateOfALongPause(t *testing.T) {
	t.Parallel()
	q := asked{settings: "brokers=3 disk.used=550GiB disk.growth=480GiB/day disk.max=16TiB ", with: "disk=1100GiB"}
	for _, bar := range q.on(t, "disk=1000GiB ").Brief().Bars[1:] {
		assert.Contains(t, bar.Note, "may be full after", bar.Label)
	}
}

func TestAnUnknownThroughputIsNoAlarmBelowTheMaximum(t *testing.T) {
	t.Parallel()
	const topic = "brokers=3 disk=1000GiB partitions=12 replicas=3 retention.bytes=100GiB "
	assert.True(t, isBreach(t, checkAt(t, "msk", topic)))
	assert.True(t, isBreach(t, checkAt(t, "msk", topic+"disk.max=1100GiB")))
	assert.False(t, isBreach(t, checkAt(t, "msk", topic+"disk.max=4TiB")))
	assert.NotEqual(t, "ok", checkAt(t, "msk", topic+"disk.max=4TiB").Brief().Status, "the pace is not known")
}

func TestASmallerDiskIsRejectedDespiteAutoscaling(t *testing.T) {
	t.Parallel()
	for with, isRejected := range map[string]bool{"disk=500GB": true, "disk=2TB": false} {
		a := asked{settings: "disk.used=780GB disk.growth=10GB/day ", with: with}.on(t, "brokers=3 disk=1TB disk.max=4TB ")
		assert.Equal(t, isRejected, strings.Contains(a.Brief().Headline, "rejects"), a.Brief().Headline)
		assert.NotContains(t, strings.Join(shownFixes(a), " "), "disk=9")
	}
}
