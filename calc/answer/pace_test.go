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
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// paced is a new cluster on Amazon MSK whose topic outruns the steps of autoscaling, although the maximum size holds it.
type paced struct {
	scaling
	daily, hours int // the GiB that each disk receives per day, and the retention
}

func randomPaced(seed uint64) paced {
	random := rand.New(rand.NewPCG(176, seed))
	size := 100 * (1 + random.IntN(10))
	s := scaling{brokers: 3, size: size, most: size * (6 + random.IntN(4)), target: 60 + 10*random.IntN(3)}
	daily := size * (40 + random.IntN(40)) / 100
	return paced{s, daily, 24 * s.most * (55 + random.IntN(15)) / 100 / daily}
}

func (p paced) throughput() string { return fmt.Sprintf("throughput=%dGiB/day ", p.daily) }
func (p paced) retention() string  { return fmt.Sprintf("retention=%dh ", p.hours) }

const pacedLayout = "partitions=12 replicas=3 segment.bytes=128MiB "

// statusOf returns whether the topic fits with further settings.
func (p paced) statusOf(t *testing.T, settings ...string) string {
	t.Helper()
	return asked{question: answer.Cluster{AnswerOnly: true}, settings: pacedLayout + p.throughput() + p.retention()}.on(t, p.String(), settings...).Brief().Status
}

// slightlyMore returns a setting whose value is 7 % higher. Rounding to whole hours gives up at most a sixteenth.
func slightlyMore(t *testing.T, p core.Pair) string {
	t.Helper()
	parts := regexp.MustCompile(`^([\d.]+)(.*)$`).FindStringSubmatch(p.Value)
	require.NotNil(t, parts, p.Value)
	n, err := strconv.ParseFloat(parts[1], 64)
	require.NoError(t, err)
	if parts[2] == "" {
		return fmt.Sprintf("%s=%.0f", p.Key, n*1.07)
	}
	return fmt.Sprintf("%s=%.2f%s", p.Key, n*1.07, parts[2])
}

func TestAValueThatThePaceLimitsIsTheHighestThatFits(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(1, 6)) {
		p := randomPaced(seed)
		require.NotEqual(t, "ok", p.statusOf(t), p)
		for target, given := range map[sizing.Target]string{
			sizing.Retention: p.throughput(), "throughput": p.retention(), "retention.bytes": p.throughput() + p.retention(),
		} {
			t.Run(fmt.Sprint(target, seed), func(t *testing.T) {
				q := asked{question: answer.Size{For: target, FirstScreen: true}, settings: pacedLayout + given}
				a := q.on(t, p.String())
				solved := a.Plan().Solved
				require.Len(t, solved, 1)
				assert.Equal(t, "ok", p.statusOf(t, solved[0].String()), solved)
				assert.NotEqual(t, "ok", p.statusOf(t, slightlyMore(t, link.PairsOf(solved)[0])), solved)
				assert.Contains(t, sentencesOfBrief(a.Brief()), "disks start empty")

				// The larger disk is the smallest at which the maximum decides.
				fixes := a.Brief().Fixes
				require.Len(t, fixes, 1)
				var size int
				_, err := fmt.Sscanf(fixes[0].Settings[0], "disk=%dGiB", &size)
				require.NoError(t, err)
				larger, smaller := p, p
				larger.size, smaller.size = size, size*9/10
				assert.NotContains(t, sentencesOfBrief(q.on(t, larger.String()).Brief()), "The pace of autoscaling limits")
				assert.Contains(t, sentencesOfBrief(q.on(t, smaller.String()).Brief()), "The pace of autoscaling limits")
			})
		}
	}
}

func TestTheFewestBrokersCountThePace(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(1, 4)) {
		p := randomPaced(seed)
		disks := strings.Replace(p.String(), "brokers=3 ", "", 1)
		a := asked{question: answer.Size{For: sizing.Brokers, AnswerOnly: true}, settings: pacedLayout + p.throughput() + p.retention()}.on(t, disks)
		fewest, err := strconv.Atoi(a.Plan().Solved[0].Value)
		require.NoError(t, err)
		p.brokers = fewest
		assert.Equal(t, "ok", p.statusOf(t), p)
		p.brokers -= 3
		assert.NotEqual(t, "ok", p.statusOf(t), p)
	}
}

var highestShare = regexp.MustCompile(`(\d+)\D{1,3}% if autoscaling pauses for 24 hours`)

// Each fix for slow steps works, and names the share that the answer with that fix warns of. The one that keeps part of a change keeps
// nearly the most.
func TestFixesForSlowStepsNameTheirHighestShare(t *testing.T) {
	t.Parallel()
	closeCall := regexp.MustCompile(`a disk reaches (\d+)`)
	for seed := range uint64(testsize.Pick(1, 4)) {
		p := randomPaced(seed)
		today := fmt.Sprintf("disk.used=50%% replicas=3 today=steady-state retention=%dh ", 24*p.size*3/p.daily)
		for name, q := range map[string]asked{
			"plan":       {question: answer.Cluster{}, settings: pacedLayout + p.throughput() + p.retention()},
			"size limit": {question: answer.Cluster{}, settings: pacedLayout + p.throughput() + fmt.Sprintf("retention=1y retention.bytes=%dGiB", p.most/20)},
			"new topic":  {settings: today, with: p.topic("new:", p.daily, p.most/2)},
			"throughput": {settings: today, with: "throughput=8x "},
		} {
			t.Run(fmt.Sprint(name, seed), func(t *testing.T) {
				b := q.on(t, p.String()).Brief()
				assert.Equal(t, q.with == "", strings.Contains(sentencesOfBrief(b), "disks start empty"))
				require.GreaterOrEqual(t, len(b.Fixes), 3, b.Fixes)
				assert.True(t, slices.ContainsFunc(b.Fixes, func(f answer.Fix) bool { return strings.HasPrefix(f.Settings[len(f.Settings)-1], "disk") }), b.Fixes)
				for _, fix := range b.Fixes {
					if strings.HasPrefix(fix.Settings[0], "brokers=") && q.with != "" {
						continue // its figure is that after a reassignment
					}
					fixed := q.on(t, p.String(), fix.Settings...).Brief()
					want := "ok"
					if strings.Contains(fix.Effect, "if all used space") { // without the cut, the steps would not keep up
						want = "unknown"
					}
					assert.Equal(t, want, fixed.Status, fix)
					if warned := closeCall.FindStringSubmatch(sentencesOfBrief(fixed)); warned != nil {
						named := highestShare.FindStringSubmatch(fix.Effect)
						require.NotNil(t, named, fix)
						want, _ := strconv.Atoi(warned[1])
						got, _ := strconv.Atoi(named[1])
						assert.InDelta(t, want, got, 1, fix)
					}
				}
				if q.with != "" {
					more := slightlyMore(t, pairs(b.Fixes[0].Settings[0])[0])
					assert.NotEqual(t, "ok", q.on(t, p.String(), more).Brief().Status, more)
				}
			})
		}
	}
}

func TestStepsThatKeepUpAddNoConditionToAPlan(t *testing.T) {
	t.Parallel()
	s := randomScaling(1)
	for _, q := range []asked{
		{question: answer.Cluster{}, settings: s.topic("", s.size/20, s.most*12/10)},
		{question: answer.Size{For: sizing.Retention, FirstScreen: true}, settings: pacedLayout + "throughput=40GiB/day"},
	} {
		b := q.on(t, s.String()).Brief()
		assert.NotContains(t, sentencesOfBrief(b), "start empty")
		for _, fix := range b.Fixes {
			assert.NotRegexp(t, highestShare, fix.Effect)
			assert.NotContains(t, fix.Settings[0], "disk=")
		}
	}
}

func TestOnlyARunningDiskOnMSKGrowsByTheLeastIncrease(t *testing.T) {
	t.Parallel()
	const growing = "disk.used=78% disk.growth=20MB/day"
	for _, c := range []struct{ service, settings, want string }{
		{"msk", growing, `^disk=210GiB$`},
		{"msk", "disk.used=78% disk.growth=200MB/day", `^disk=2[78]\dGiB$`},
		{"msk", "throughput=23GiB/day retention=7d partitions=3 segment.bytes=128MiB", `^disk=20[1-9]GiB$`},
		{"", growing, `^disk=20[1-9]GiB$`},
	} {
		in := answer.Load(answer.Input{Service: c.service, Settings: pairs("brokers=3 replicas=3 disk=200GiB " + c.settings)})
		fixes := ask(t, in, answer.Cluster{}).Brief().Fixes
		i := slices.IndexFunc(fixes, func(f answer.Fix) bool { return strings.HasPrefix(f.Settings[0], "disk=") })
		require.GreaterOrEqual(t, i, 0, c)
		assert.Regexp(t, c.want, fixes[i].Settings[0], c)
	}
}

func TestASolvedDiskIsAnIncreaseThatMSKAccepts(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Size{For: sizing.Disk, AnswerOnly: true}, settings: "disk.used=78% disk.growth=20MB/day"}
	assert.Regexp(t, `needs 210\D{1,3}GiB`, q.on(t, "brokers=3 disk=200GiB ").Brief().Headline)
}
