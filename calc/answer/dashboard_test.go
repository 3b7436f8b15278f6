package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func dashboardOf(settings string, files ...inventory.Source) *answer.Scenario {
	return answer.Load(answer.Input{Settings: pairs(settings), Files: files})
}

// assertGrowsTo checks that the sum, the disks and the curve of an answer end at one level, and that the curve starts at today's.
func assertGrowsTo(t *testing.T, a *answer.Answer, today, level float64) {
	t.Helper()
	plan := a.Plan()
	needed := plan.Breakdown[slices.IndexFunc(plan.Breakdown, func(l answer.PlanLine) bool { return l.Kind == "disk" })]
	assert.InEpsilon(t, level/0.8, float64(needed.Bytes), 0.02, "sum")
	c := plan.Cases[slices.IndexFunc(plan.Cases, func(c answer.PlanCase) bool { return c.Deciding })]
	disk := c.Disks[c.Fullest]
	assert.InEpsilon(t, level, float64(disk.Peak), 0.01, "disk")
	parts := disk.Other
	for _, part := range disk.Parts {
		parts += part.Bytes
	}
	assert.Equal(t, disk.Peak, parts)
	require.NotNil(t, c.Change)
	assert.InDelta(t, today, float64(c.Course[0]), level/100, "start of the curve")
	assert.InEpsilon(t, level, float64(c.Course[len(c.Course)-1]), 0.01, "end of the curve")
	crosses, marked := usage.FirstAt(c.Course, disk.Size, c.Span), usage.CourseOf(c.Change).FullAt
	assert.InDelta(t, float64(crosses), float64(marked), float64(units.Day), "date on the curve")
}

func TestDashboardFiguresFollowArithmetic(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(11, 2))
	for draw := range testsize.Pick(4, 16) {
		disk, percent, fills := float64(int64(1e12)<<r.IntN(3)), float64(25+r.IntN(40)), draw%2 == 0
		used, days, horizon := disk*percent/100, 365., ""
		if draw%4 > 1 {
			days, horizon = 200, " horizon=200d"
		}
		daily := (0.78*disk - used) / days * (0.6 + 0.4*r.Float64())
		if fills {
			daily = (disk - used) / float64(35+r.IntN(150))
		}
		base := fmt.Sprintf("brokers=%d volumes=%d disk=%.0fGB retention=7d disk.growth=%.0fMB/week%s", 1+r.IntN(8), 1+r.IntN(2), disk/1e9, 7*daily/1e6, horizon)
		today, level := fmt.Sprintf("%s disk.used=%.0fGB", base, used/1e9), used+days*daily
		t.Run(today, func(t *testing.T) {
			offered := ask(t, dashboardOf(today), answer.Size{AnswerOnly: true})
			b := offered.Brief()
			assert.Equal(t, answer.OK, offered.Status, "the exit code of size")
			assert.Equal(t, map[bool]string{true: "fails", false: "ok"}[fills], b.Status)
			assert.InDelta(t, (disk-used)/daily, daysUntilFull(t, b), 1.1)
			assert.InEpsilon(t, used, float64(b.Bars[0].Used), 0.001)
			assert.InEpsilon(t, level, float64(b.Bars[0].Peak), 0.001)
			assert.Regexp(t, fmt.Sprintf(`B \(%g.%%\) used today`, percent), b.Question)
			if !fills {
				assert.Regexp(t, fmt.Sprintf(`reaches %.0f.%%`, 100*level/disk), b.Headline)
			}
			solved := ask(t, dashboardOf(today), answer.Size{For: "throughput", AnswerOnly: true})
			assert.Equal(t, solved.Plan().SolvedFactor, offered.Plan().SolvedFactor)

			inPercent := ask(t, dashboardOf(fmt.Sprintf("%s disk.used=%g%%", base, percent)), answer.Cluster{AnswerOnly: true})
			assert.Equal(t, inPercent.Brief().Headline, b.Headline)
			assertGrowsTo(t, inPercent, used, level)
			assertGrowsTo(t, ask(t, dashboardOf(today), answer.Size{For: sizing.Disk, AnswerOnly: true}), used, level)

			larger := change(t, today, fmt.Sprintf("disk=%.0fGB", 2*level/1e9))
			assert.Regexp(t, `fits at 50.%`, larger.Headline)
			for label, want := range map[string]float64{"Today": used, "Before": level, "After": level} {
				assert.InEpsilon(t, want, float64(barOf(t, larger, label).Peak), 0.01, label)
			}
			assert.InEpsilon(t, used, float64(larger.Transition.Highest), 0.01)
		})
	}
}

func TestDashboardGrowthDecidesTheFullestDisk(t *testing.T) {
	t.Parallel()
	lost := dashboardOf("brokers=6 replicas=3 disk=4TB disk.used=1TB disk.growth=7GB/d survive=broker")
	assertGrowsTo(t, ask(t, lost, answer.Cluster{AnswerOnly: true}), 1.2e12, 1.2*(1e12+365*7e9))
	unequal := dashboardOf("brokers=3 log.dirs=/a:4TB,/b:1TB disk.used=40% disk.growth=2GB/d")
	a := ask(t, unequal, answer.Cluster{AnswerOnly: true})
	first := a.Brief().Bars[0] // the larger disk is fuller today
	assert.EqualValues(t, 1e12, first.Size)
	assertGrowsTo(t, a, float64(first.Used), float64(first.Used)+365*2e9)
}

func TestDashboardGrowthDrawsNoDiskAboveTheFullest(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(5, 6))
	for range testsize.Pick(8, 40) {
		today := fmt.Sprintf("brokers=%d partitions=%d replicas=2 disk=2TB throughput=2MB/s retention=3d disk.growth=%dGB/day survive=broker",
			3+random.IntN(4), 4+random.IntN(9), 1+random.IntN(5))
		for _, c := range solvedFromToday(t, today, "retention=4d", answer.Size{For: "disk"}).Plan().Cases {
			for _, disk := range c.Disks {
				assert.LessOrEqual(t, disk.Peak, c.Disks[c.Fullest].Peak*101/100, "%s: %s", today, c.Kind)
			}
		}
	}
}

func TestDashboardGrowthGivesADateWithAnySettings(t *testing.T) {
	t.Parallel()
	for service, more := range map[string]string{"": "retention=-1", "msk": ""} {
		s := answer.Load(answer.Input{Service: service, Settings: pairs("brokers=3 disk=4TB disk.used=27% disk.growth=5.5GB/day " + more)})
		b := ask(t, s, answer.Size{AnswerOnly: true}).Brief()
		assert.Regexp(t, `77.%`, b.Headline)
		assert.Equal(t, 530., daysUntilFull(t, b))
	}
}

func TestDashboardGrowthDoesNotHideAnEditOfMeasuredTopics(t *testing.T) {
	t.Parallel()
	files := []inventory.Source{
		{Name: "topics.txt", Data: []byte("Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=604800000\n" +
			"\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n")},
		{Name: "dirs.txt", Data: []byte(`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,` +
			`"partitions":[{"partition":"a-0","size":400000000000,"offsetLag":0,"isFuture":false}]}]}]}`)},
	}
	for edit, level := range map[string]float64{"": 765e9, "retention=9d": 765e9 * 9 / 7, "b:throughput=20GB/d b:retention=7d b:partitions=1": 905e9} {
		b := ask(t, dashboardOf("disk=1TB disk.growth=1GB/d "+edit, files...), answer.Cluster{AnswerOnly: true}).Brief()
		assert.InEpsilon(t, level, float64(b.Bars[0].Peak), 0.01, edit)
		assert.Equal(t, edit == "", b.Status == "ok", edit)
	}
	_, err := answer.Ask(t.Context(), dashboardOf("disk.growth=0", files...), answer.Scan{})
	assert.ErrorContains(t, err, "disk.growth")
}

func TestDashboardWithoutRoomDescribesNoRetentionOfOneSecond(t *testing.T) {
	t.Parallel()
	a := ask(t, dashboardOf(sixtyPercent+"disk.growth=15GB/d"), answer.Size{AnswerOnly: true})
	assert.Nil(t, a.Detail.(*sizing.Result).RetentionMs)
	var described strings.Builder
	require.NoError(t, a.Write(&described, answer.Description))
	assert.Regexp(t, `"retention.ms":"\d+[hd]"`, described.String())
}

func TestDashboardGrowthOfZeroIsASteadyState(t *testing.T) {
	t.Parallel()
	want := ask(t, dashboardOf(sixtyPercent+"today=steady-state"), answer.Cluster{}).Brief()
	for _, zero := range []string{"0", "0GB/day"} {
		assert.Equal(t, want, ask(t, dashboardOf(sixtyPercent+"disk.growth="+zero), answer.Cluster{}).Brief())
	}
}

func TestDashboardGrowthWithTwoMeaningsOffersBoth(t *testing.T) {
	t.Parallel()
	const disks = "brokers=3 disk=2TB disk.used=50% "
	for _, growth := range []string{"300G/mo", "15G/day", "1T/year", "900k/h", "15Gb/day", "1,500GB/year"} {
		_, err := answer.Ask(t.Context(), load(disks+"disk.growth="+growth), answer.Cluster{AnswerOnly: true})
		require.Error(t, err, growth)
		offered := regexp.MustCompile(`(disk.growth=\S+) (?:for|if) `).FindAllStringSubmatch(err.Error(), -1)
		assert.Len(t, offered, 2, err.Error())
		for _, spelling := range offered {
			ask(t, load(disks+spelling[1]), answer.Cluster{AnswerOnly: true})
		}
	}
}

func TestDashboardErrorsNameTheWayOut(t *testing.T) {
	t.Parallel()
	for settings, wants := range map[string]string{
		"disk=1TB disk.used=1.1TB":                      "topic.size",
		"disk=2TB log.dirs=/a,/b disk.used=1.1TB":       "topic.size",
		"disk=1TB disk.used=3x200GB":                    "topic.size",
		"log.dirs=/a:1TB,/b:2TB disk.used=500GB":        "percentage",
		"disk=1TB disk.used=500G":                       "500GiB 500GB",
		"disk=1TB disk.used=780":                        "unit",
		"disk=1TB disk.free=200GB":                      "disk.used",
		"disk=1TB disk.usage=200GB":                     "disk.used",
		"disk=1TB disk.used=780GB disk.growth=1%/month": "10GB/month 7.8GB/month",
		"disk=1TB disk.used=50% disk.growth=-1GB/d":     "negative",
	} {
		_, err := answer.Ask(t.Context(), dashboardOf("brokers=3 "+settings), answer.Cluster{})
		for want := range strings.FieldsSeq(wants) {
			assert.ErrorContains(t, err, want, settings)
		}
	}
}
