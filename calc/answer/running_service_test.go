package answer_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// ceiling is where the documentation of a service ends the time of a disk of 1,000 GB.
type ceiling struct {
	service, options string
	gigabytes        float64 // 0 if there is no date
	says             string
}

var ceilings = []ceiling{
	{"apache-kafka", "", 1000, "is full"},
	{"instaclustr", "", 1000, "is full"},
	{"hdinsight", "", 1000, "is full"},
	{"strimzi", "", 1000, "is full"},
	{"strimzi", "min.free.ratio=25%", 750, "Strimzi stops the producers"},
	{"strimzi", "min.free=100GB", 900, "Strimzi stops the producers"},
	{"amazon-msk", "", 1000, "is full"},
	{"amazon-msk", "disk.max=1500GB", 1500, "outgrows its maximum of 1.5"},
	{"doublecloud", "", 1000, "unless DoubleCloud enlarges it"},
	{"aiven", "", 950, "unless autoscaling enlarges the disks"},
	{"selectel", "", 950, "Selectel blocks writes"},
	{"yandex", "", 970, "unless autoscaling enlarges the disks"},
	{"redpanda", "", 994.6, "Redpanda blocks writes"},
	{"huawei-dms", "", 950, "deletes records or blocks writes"},
	{"tencent-ckafka", "", 750, "if dynamic retention is on"},
	{"apsaramq", "", 850, "can delete unexpired records"},
	{"apsaramq", "plan=local-storage", 830, "deletes unexpired records"},
	{"apsaramq", "plan=serverless", 0, ""},
	{"ibm-event-streams", "", 0, ""},
	{"google-managed-kafka", "", 0, ""},
	{"confluent-cloud", "", 0, ""},
	{"azure-event-hubs", "", 0, ""},
	{"oci-streaming", "", 0, ""},
}

func (c ceiling) load(settings string) *answer.Scenario {
	return answer.Load(answer.Input{Service: c.service, Settings: pairs("brokers=3 disk=1000GB " + c.options + " " + settings)})
}

var (
	afterDays = regexp.MustCompile(`after (\d+)[ \x{a0}]d`)
	allClear  = regexp.MustCompile(`\b(fits|accepts|peaks)\b`)
)

// assertDate checks the first date of a text.
func assertDate(t *testing.T, days int, text string) {
	t.Helper()
	match := afterDays.FindStringSubmatch(text)
	if assert.NotNil(t, match, text) {
		got, _ := strconv.Atoi(match[1])
		assert.InDelta(t, days, got, 1.5+float64(days)/50, text)
	}
}

func isBreach(t *testing.T, a *answer.Answer) bool {
	t.Helper()
	var out bytes.Buffer
	var result struct{ Breach bool }
	require.NoError(t, a.Write(&out, answer.JSON))
	require.NoError(t, json.Unmarshal(out.Bytes(), &result))
	return result.Breach
}

func courseOf(t *testing.T, a *answer.Answer) *usage.Course {
	t.Helper()
	for _, c := range a.Plan().Cases {
		if c.Change != nil {
			return usage.CourseOf(c.Change)
		}
	}
	require.FailNow(t, "the answer has no curve")
	return nil
}

func TestEveryServiceHasACeilingInTheTests(t *testing.T) {
	t.Parallel()
	tested := map[string]bool{}
	for _, c := range ceilings {
		tested[c.service] = true
	}
	for _, s := range provider.Services() {
		assert.True(t, tested[s.ID], s.ID)
	}
}

func TestARunningClusterHasOneDeadline(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(161, 1))
	for _, c := range ceilings {
		percent, days := 50+random.IntN(15), 40+random.IntN(200)
		t.Run(c.service+" "+c.options, func(t *testing.T) {
			t.Parallel()
			daily := max(c.gigabytes-10*float64(percent), 300) / float64(days)
			if c.gigabytes > 0 {
				daily = (c.gigabytes - 10*float64(percent)) / float64(days)
			}
			today := c.load(fmt.Sprintf("disk.used=%d%% disk.growth=%.3fGB/day", percent, daily))
			check := ask(t, today, answer.Service{ID: c.service})
			if c.gigabytes == 0 {
				assert.NotRegexp(t, afterDays, check.Brief().Headline)
				return
			}
			disks := ask(t, today, answer.Cluster{})
			for _, a := range []*answer.Answer{check, disks, ask(t, today, answer.Size{})} {
				b := a.Brief()
				assert.Equal(t, "fails", b.Status, b.Headline)
				assert.Contains(t, b.Headline, c.says)
				assertDate(t, days, b.Headline)
			}
			assert.Equal(t, answer.Fails, check.Status)
			assert.True(t, isBreach(t, check))

			course := courseOf(t, disks)
			assert.InDelta(t, days, int(course.FullAt/units.Day), 2)
			if c.gigabytes < 1000 {
				assert.InEpsilon(t, c.gigabytes*1e9, float64(course.Threshold), 0.001)
			}

			fixes := shownFixes(check)
			require.NotEmpty(t, fixes)
			fixed, err := answer.CompareClusters(context.Background(), today, today.With(nil, pairs(fixes[0])...))
			require.NoError(t, err)
			b := fixed.Brief()
			assert.NotEqual(t, "fails", b.Status, "%s: %s", fixes[0], b.Headline)
			require.NotEmpty(t, b.Findings)
			assertDate(t, days, b.Findings[0])
		})
	}
}

func TestASlowGrowthBreaksNoRule(t *testing.T) {
	t.Parallel()
	for _, c := range ceilings {
		if c.gigabytes == 0 {
			continue
		}
		check := ask(t, c.load("disk.used=25% disk.growth=200GB/year"), answer.Service{ID: c.service})
		b := check.Brief()
		assert.Equal(t, "ok", b.Status, "%v: %s", c, b.Headline)
		assert.False(t, isBreach(t, check), c)
		assert.InEpsilon(t, 450e9, float64(b.Bars[0].Peak), 0.02, c)
	}
}

func TestADiskPastItsThresholdHasNoLaterDate(t *testing.T) {
	t.Parallel()
	for _, c := range ceilings {
		if c.gigabytes == 0 || c.gigabytes > 990 {
			continue
		}
		used := fmt.Sprintf("disk.used=%.0fGB", c.gigabytes+10)
		for _, settings := range []string{used, used + " disk.growth=1GB/day"} {
			check := ask(t, c.load(settings), answer.Service{ID: c.service})
			assert.True(t, isBreach(t, check), "%v %s", c, settings)
			for _, a := range []*answer.Answer{check, ask(t, c.load(settings), answer.Cluster{})} {
				b := a.Brief()
				assert.Equal(t, "fails", b.Status, "%v: %s", c, b.Headline)
				assert.NotRegexp(t, afterDays, b.Headline)
			}
		}
	}
}

func TestAThresholdThatNeedsAnOptionAlsoDatesTheFullDisk(t *testing.T) {
	t.Parallel()
	const settings = "brokers=3 disk=1TB disk.used=70% disk.growth=5GB/day"
	assert.Contains(t, checkAt(t, "tencent", settings).Brief().Cause, "is full after 60 days")
	assert.NotContains(t, checkAt(t, "selectel", settings).Brief().Cause, "is full")
}

func TestAutoscalingCountsOnlyWhileItKeepsUp(t *testing.T) {
	t.Parallel()
	const cluster = "brokers=3 disk=1000GB disk.used=50% disk.max=8TB "
	assertDate(t, 75, checkAt(t, "msk", cluster+"disk.growth=100GB/day").Brief().Headline)
	// The first step adds 100 GB after 72 minutes, and the second would come 6 hours later.
	assert.Contains(t, checkAt(t, "msk", cluster+"disk.growth=2TB/day").Brief().Headline, "is full after 7 hours 12 minutes")
	slow := checkAt(t, "msk", cluster+"disk.growth=5GB/day").Brief()
	assert.Equal(t, "ok", slow.Status)
	assert.Contains(t, slow.Reading, "maximum of 8 TB")
}

func TestAGrowthBesideAThroughputStartsFromTheSteadyState(t *testing.T) {
	t.Parallel()
	// Each disk receives 216 GB per day, and holds 3.9 TB.
	const cluster = "throughput=5MB/s retention=18d partitions=24 replicas=3 brokers=6 "
	brief := func(settings string) answer.Brief {
		return ask(t, answer.Load(answer.Input{Settings: pairs(cluster + settings)}), answer.Cluster{}).Brief()
	}
	running := brief("disk=6TB disk.growth=60GB/day")
	assertDate(t, 35, running.Headline)
	assert.Contains(t, strings.Join(running.Findings, " "), "simulated steady state of 65 %")

	young := brief("disk=6TB disk.growth=110GB/day")
	assert.Equal(t, "unknown", young.Status)
	assert.Equal(t, "disk.used", young.Gaps[0].Setting)
	assertDate(t, 19, brief("disk=6TB disk.growth=110GB/day today=steady-state").Headline)
	assert.Equal(t, "fails", brief("disk=3TB disk.growth=110GB/day").Status)
}

func TestNoAnswerIsFavourableBesideAnUnusedGrowth(t *testing.T) {
	t.Parallel()
	questions := []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{}, answer.Size{For: "brokers"}, answer.Metadata{}, answer.Service{ID: "aiven"}, answer.Service{ID: "ibm"}}
	for _, settings := range []string{
		"throughput=1MB/s retention=3d partitions=6 replicas=3 brokers=3 disk=2TB",
		"throughput=1MB/s retention=3d partitions=6 replicas=3 brokers=3",
		"throughput=1MB/s retention=-1 horizon=10d partitions=6 replicas=3 brokers=3 disk=2TB",
		"retention.bytes=10GB partitions=6 replicas=3 brokers=3 disk=2TB",
	} {
		for _, q := range questions {
			a, err := answer.Ask(context.Background(), answer.Load(answer.Input{Settings: pairs(settings + " disk.growth=20GB/day")}), q)
			if err != nil { // nothing is left to solve for
				continue
			}
			b := a.Brief()
			if isUnused := strings.Contains(strings.Join(b.Unused, " "), "disk.growth"); isUnused && b.Status != "fails" {
				assert.Equal(t, "unknown", b.Status, "%s %#v", settings, q)
				assert.NotRegexp(t, allClear, b.Headline, "%s %#v", settings, q)
				assert.Contains(t, b.Headline+b.Cause, "disk.growth", "%s %#v", settings, q)
			} else if !isUnused {
				assert.Contains(t, b.Question, "grows by 20 GB", "%s %#v", settings, q)
			}
		}
	}
	managed := checkAt(t, "confluent", "throughput=1MB/s retention=3d partitions=6 disk.growth=20GB/day")
	assert.Equal(t, "ok", managed.Brief().Status)
}

func TestALossThatOverfillsADiskTodayLeads(t *testing.T) {
	t.Parallel()
	brief := func(used string) answer.Brief {
		settings := "brokers=4 disk=3TB disk.growth=2GB/day replicas=3 survive=broker disk.used=" + used
		return ask(t, answer.Load(answer.Input{Settings: pairs(settings)}), answer.Size{}).Brief()
	}
	b := brief("78%")
	assert.Contains(t, b.Headline, "104 %")
	assertDate(t, 330, b.Cause)
	assert.NotContains(t, strings.Join(b.Findings, " "), "retention")
	assert.NotContains(t, brief("30%").Headline, "today")
}

func TestAChangeOfAnInstanceStartsFromItsUsedSpace(t *testing.T) {
	t.Parallel()
	brief := func(used string) answer.Brief {
		today := answer.Load(answer.Input{Service: "apsaramq", Settings: pairs("disk=1TB disk.used=" + used)})
		added := pairs("new:throughput=0.2MB/s new:retention=1d new:partitions=3") // 52 GB a day, and up to 10 GB in its active segments
		a, err := answer.CompareClusters(context.Background(), today, today.With(nil, added...))
		require.NoError(t, err)
		return a.Brief()
	}
	assert.Contains(t, brief("80%").Headline, "can delete unexpired records")
	roomy := brief("30%")
	assert.NotEqual(t, "fails", roomy.Status)
	// Before the daily cleanup, the existing data has half a day more than today (43 GB), and the new topic a whole day more than the
	// instance's 3 days.
	assert.InDelta(t, 300e9+43e9+4*52e9+10e9, float64(roomy.Bars[0].Peak), 15e9)
}

func TestAddedBrokersInAPullRequestLeaveTodaysDate(t *testing.T) {
	t.Parallel()
	pool := func(brokers, gibibytes int) []inventory.Source {
		return []inventory.Source{{Name: "kafka.yaml", Data: fmt.Appendf(nil, `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: main}
spec: {replicas: %d, roles: [broker], storage: {type: persistent-claim, size: %dGi}}
`, brokers, gibibytes)}}
	}
	headline := func(after []inventory.Source) string {
		today := answer.Load(answer.Input{Read: formats.ReadFiles, Settings: pairs("disk.used=70% disk.growth=5GiB/day replicas=3")})
		return ask(t, today, answer.Diff{Before: pool(3, 1000), After: after}).Brief().Headline
	}
	assertDate(t, 60, headline(pool(6, 1000)))
	assertDate(t, 260, headline(pool(3, 2000)))
}
