package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// This file has the law that a change alters only what it names.

const onThreeBrokers = "brokers=3 replicas=3 partitions=24 throughput=13MB/s retention=2d "

func dirPaths(count int, size string) string {
	return strings.Join([]string{"/a", "/b", "/c", "/d"}[:count], size+",") + size
}

func propertiesWith(dirs int) []inventory.Source {
	return []inventory.Source{{Name: fmt.Sprint(dirs, ".properties"), Data: []byte("node.id=1\nlog.dirs=" + dirPaths(dirs, "") + "\n")}}
}

func TestEachDiskKeepsItsSizeInAChange(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for n := range testsize.Pick(7, 63) {
		had, has, each := 1+random.IntN(4), 1+random.IntN(4), 3+random.IntN(3)
		described := fmt.Appendf(nil, `{"format":"partsize-cluster/1","brokers":[{"count":3,"log.dirs":%q,"size":"%dTB"}]}`, dirPaths(had, ""), each)
		form := []struct {
			settings string
			files    []inventory.Source
		}{
			{fmt.Sprintf("log.dirs=%s disk=%dx%dTB", dirPaths(had, ""), had, each), nil},
			{fmt.Sprintf("log.dirs=%s disk=%dTB", dirPaths(had, ""), had*each), nil},
			{fmt.Sprintf("log.dirs=%d disk=%dTB", had, had*each), nil},
			{"log.dirs=" + dirPaths(had, fmt.Sprintf(":%dTB", each)), nil},
			{fmt.Sprintf("volumes=%d disk=%dTB", had, each), nil},
			{fmt.Sprintf("disk=%dTB", had*each), propertiesWith(had)},
			{"", []inventory.Source{{Name: "cluster.json", Data: described}}},
		}[n%7]
		changes := []string{"log.dirs=" + dirPaths(has, ""), fmt.Sprint("log.dirs=", has), fmt.Sprint("volumes=", has)}[n%3]
		b, label := change(t, onThreeBrokers+form.settings, changes, form.files...), fmt.Sprint(n, ": ", form.settings, " --with ", changes)
		assert.EqualValues(t, each*1e12, barOf(t, b, "Before").Size, label)
		assert.EqualValues(t, each*1e12, barOf(t, b, "After").Size, label)
		assert.InEpsilon(t, 13e6*2*86400/float64(has), float64(barOf(t, b, "After").Peak), 0.02, label)
		assert.Equal(t, has > had, strings.Contains(b.Cause, "new disk"), label)
	}
}

func TestWhichDisksAChangeHas(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		today, change string
		size          units.Bytes // of the fullest disk
		isAssumed     bool
	}{
		{"log.dirs=/a:1TB,/b:2TB", "log.dirs=/b", 2e12, false},
		{"log.dirs=/a:1TB,/b:2TB", "log.dirs=/b,/c", 1e12, true},
		{"log.dirs=/a,/b disk=2TB", "log.dirs=/a,/b,/c:4TB", 1e12, false},
		{"log.dirs=/a,/b disk=2TB", "log.dirs=/a,/b,/c:500GB", 500e9, false},
		{"log.dirs=3 disk=3TB", "log.dirs=2 brokers=6", 1e12, false},
		{"log.dirs=3 disk=3TB", "log.dirs=2 disk=3TB", 1.5e12, false},
		{"log.dirs=3 disk=3TB", "volumes=4 disk=2TB", 2e12, false},
		{"disk=3TB", "log.dirs=2", 1.5e12, false},
		{"disk=3TB", "volumes=2", 3e12, true},
	} {
		b := change(t, onThreeBrokers+c.today, c.change)
		assert.Equal(t, c.size, barOf(t, b, "After").Size, c)
		assert.Equal(t, c.isAssumed, strings.Contains(b.Cause, "new disk"), c)
	}

	today := answer.Load(answer.Input{Files: propertiesWith(3), Settings: pairs(onThreeBrokers + "disk=3TB")})
	fewer := today.With(propertiesWith(2))
	assert.Equal(t, "fails", ask(t, today, answer.Compare{With: fewer}).Brief().Status, "1.12 TB on a disk of 1 TB")
	assert.EqualValues(t, 1.5e12, ask(t, fewer, answer.Cluster{AnswerOnly: true}).Fullest.Size, "without a baseline, disk is the total")
}

// threeRunningTopics use 9.33 TB of the 14.4 TB below the limit. A day of orders is 518 GB, of clicks 1,555 GB, and of audit 52 GB.
func threeRunningTopics(isTyped bool) *answer.Scenario {
	const brokers = "brokers=6 disk=3TB replicas=3 partitions=12 "
	if isTyped {
		return answer.Load(answer.Input{Settings: pairs(brokers +
			"retention=3d orders:throughput=2MB/s clicks:throughput=6MB/s clicks:retention=2d audit:throughput=200kB/s audit:retention=90d")})
	}
	table := "topic,throughput,retention\norders,2MB/s,3d\nclicks,6MB/s,2d\naudit,200kB/s,90d\n"
	return answer.Load(answer.Input{Settings: pairs(brokers), Files: []inventory.Source{{Name: "topics.csv", Data: []byte(table)}}})
}

type solvedChange struct {
	Varied    []string     `json:"varied_topics"`
	Factor    *float64     `json:"throughput_factor"`
	Retention units.Millis `json:"retention_ms"`
}

func solveChange(t *testing.T, today *answer.Scenario, changes string, target sizing.Target) (a *answer.Answer, solved solvedChange) {
	a = ask(t, today.With(nil, pairs(changes)...), answer.Size{For: target, Baseline: today, AnswerOnly: true})
	require.NoError(t, json.Unmarshal([]byte(written(t, a, answer.JSON)), &solved))
	return a, solved
}

func TestGuardsSolvingAChangeLeavesUnnamedTopicsAlone(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	for n := range testsize.Pick(4, 24) {
		today, target := threeRunningTopics(random.IntN(2) == 0), []sizing.Target{"retention", "throughput", "retention.bytes"}[n%3]
		named, changes := [][]string{{"orders", "clicks"}, {"clicks"}, {"fraud", "search"}, {"orders"}}[n%4], ""
		for _, name := range named {
			changes += fmt.Sprintf([]string{" %s:retention=%d0d", " %s:throughput=%d0MB/s", " %s:retention.bytes=%dTB %[1]s:retention=60d"}[n%3], name, 2+random.IntN(5))
			if named[0] == "fraud" {
				changes = fmt.Sprintf("%s:throughput=3MB/s %[1]s:partitions=12 %s", name, changes)
			}
		}
		a, solved := solveChange(t, today, changes, target)
		assert.ElementsMatch(t, named, solved.Varied, changes)
		assert.Nil(t, solved.Factor, "no factor holds for all topics")
		require.Len(t, a.Plan().Solved, len(named), changes)
		for _, name := range named {
			assert.Contains(t, a.Brief().Headline, name)
			assert.Contains(t, fmt.Sprint(a.Plan().Solved), name+":")
		}
		entered, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs(changes)...).With(nil, link.PairsOf(a.Plan().Solved)...))
		require.NoError(t, err)
		assert.InDelta(t, 0.79, float64(entered.Brief().Transition.Highest)/3e12, 0.011, changes)
	}
}

func TestGuardsASharedRetentionCutsNoTopicNeedlessly(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		change, varied string
		days           float64
		deletes        bool
	}{
		{"orders:retention=7d clicks:retention=7d", "orders clicks", (14.4 - 4.67) / 2.074, false},
		{"orders:retention=7d clicks:retention=48h", "orders", (14.4 - 4.67 - 3.11) / 0.518, false},
		{"orders:retention=72h", "orders", (14.4 - 4.67 - 3.11) / 0.518, false},
		{"orders:retention=7d audit:retention=120d", "orders", (14.4 - 6.22 - 3.11) / 0.518, false},
		{"orders:retention=7d audit:retention=300d", "orders", (14.4 - 4.67 - 3.11) / 0.518, false}, // audit keeps today's 90 days
		{"orders:retention=7d audit:retention=300d disk=1.5TB", "orders audit", (7.2 - 3.11) / 0.570, true},
		{"a:throughput=1MB/s b:throughput=1MB/s a:partitions=6 b:partitions=6", "a b", (14.4 - 9.33) / 0.518, false},
		{"disk=4TB", "orders clicks audit", 19.2 / 2.125, true},
	} {
		a, solved := solveChange(t, threeRunningTopics(false), c.change, sizing.Retention)
		assert.ElementsMatch(t, strings.Fields(c.varied), solved.Varied, c)
		assert.InEpsilon(t, c.days, float64(solved.Retention)/float64(units.Day), 0.05, c)
		assert.Equal(t, c.deletes, strings.HasPrefix(a.Brief().Headline, "The change deletes"), a.Brief().Headline)
	}
}

func TestGuardsALongerRetentionIsNotSolvedBelowTodays(t *testing.T) {
	t.Parallel()
	for days, isHeld := range map[string]bool{"120d": false, "200d": true, "300d": true} {
		a, _ := solveChange(t, threeRunningTopics(false), "orders:retention=7d audit:retention="+days, sizing.Retention)
		findings := fmt.Sprint(a.Brief().Findings)
		assert.Empty(t, a.Brief().Shortened, days)
		assert.Equal(t, isHeld, strings.Contains(findings, "Today's retention stays"), findings)
		assert.Equal(t, !isHeld, strings.Contains(findings, "requested retention stays for topic audit"), findings)
		assert.Equal(t, isHeld, a.Plan().Solved.Of("audit").Get("retention.ms") == "90d", days)
		assert.Equal(t, isHeld, a.Detail.(*sizing.Result).Topics[2].Config["retention.ms"] == int64(90*units.Day), days)
	}
}

// Only d can keep its 30 days, and no topic keeps a retention that was assumed.
func TestGuardsASharedRetentionSparesTheTopicThatFits(t *testing.T) {
	t.Parallel()
	const brokers = "brokers=1 replicas=1 partitions=2 disk=5TB a:throughput=1MB/s a:retention=1d "
	today := load(brokers + "c:throughput=1MB/s c:retention=30d d:throughput=10kB/s d:retention=30d")
	_, solved := solveChange(t, today, "disk=2TB a:retention=40d c:retention=40d d:retention=40d", sizing.Retention)
	assert.ElementsMatch(t, []string{"a", "c"}, solved.Varied)
	for retention, varied := range map[string]string{"b:retention=7d": "a", "": "a b"} {
		_, solved = solveChange(t, load(brokers+"b:topic.size=100GB "+retention), "disk=500GB a:retention=40d b:retention=90d", sizing.Retention)
		assert.ElementsMatch(t, strings.Fields(varied), solved.Varied, retention)
	}
}

func TestGuardsARepeatedDefaultNamesNoTopic(t *testing.T) {
	t.Parallel()
	today := load("a:throughput=5MB/s b:throughput=5MB/s retention=7d partitions=12 replicas=3 brokers=3 disk=12TB")
	for changes, varied := range map[string]string{
		"b:retention=20d retention=7d": "b", "b:retention=20d retention=168h": "b", "b:retention=20d retention=9d": "a b", "retention=7d": "a b",
	} {
		_, solved := solveChange(t, today, changes, sizing.Retention)
		assert.ElementsMatch(t, strings.Fields(varied), solved.Varied, changes)
	}
}

func TestGuardsASolvedRetentionSparesWhatIsKeptForever(t *testing.T) {
	t.Parallel()
	const brokers = "brokers=1 replicas=1 partitions=2 disk=1TB a:throughput=1MB/s a:retention=1d "
	for _, c := range []struct{ today, change, varied string }{
		{"b:throughput=1kB/s b:retention=1d", "b:retention=40d", "a b"},
		{"b:throughput=1kB/s b:retention=-1", "b:retention=400d", "a"},
		{"b:throughput=1kB/s b:retention=1d b:cleanup.policy=compact b:keys=1000", "b:retention=40d", "a"},
		{"b:throughput=1kB/s b:retention=1d b:cleanup.policy=compact b:keys=1000", "b:retention=40d b:cleanup.policy=delete", "a"},
		{"app-b-repartition:throughput=1kB/s app-b-repartition:retention=1d", "app-b-repartition:retention=40d", "a"},
		{"", "new:throughput=1kB/s new:partitions=1 disk=5TB", "new"},
	} {
		_, solved := solveChange(t, load(brokers+c.today), "a:retention=40d "+c.change, sizing.Retention)
		assert.ElementsMatch(t, strings.Fields(c.varied), solved.Varied, c)
	}
}

func TestAChangeThatCannotFitNamesItsTopic(t *testing.T) {
	t.Parallel()
	a, _ := solveChange(t, threeRunningTopics(false), "clicks:throughput=5x audit:retention=60d", sizing.Retention)
	assert.Regexp(t, "does not fit .* audit", a.Brief().Headline)
}

func TestGuardsALongerRemoteRetentionLeavesTheLocalOneAlone(t *testing.T) {
	t.Parallel()
	today := answer.Load(answer.Input{Settings: pairs("brokers=3 replicas=3 partitions=24 retention=2d disk=8TB a:throughput=2MB/s b:throughput=1MB/s b:remote.storage.enable=true b:local.retention.ms=1d")})
	for changes, varied := range map[string]string{"a:retention=90d b:retention=90d": "a", "retention=90d": "a", "a:retention=90d b:local.retention.ms=2d": "a b"} {
		_, solved := solveChange(t, today, changes, sizing.Retention)
		assert.ElementsMatch(t, strings.Fields(varied), solved.Varied, changes)
	}
}

func TestGuardsASharedSizeLimitCutsNoTopicNeedlessly(t *testing.T) {
	t.Parallel()
	// A partition of audit has 130 GB. Three topics could share 110 GB on these disks, and 176 GB on the larger ones.
	for disk, varied := range map[string]string{"disk=2.5TB": "orders clicks", "disk=4TB": "orders clicks audit"} {
		_, solved := solveChange(t, threeRunningTopics(false), "retention.bytes=200GB "+disk, "retention.bytes")
		assert.ElementsMatch(t, strings.Fields(varied), solved.Varied, disk)
	}
}

func TestAFactorForAllTopicsIsSolvedForAll(t *testing.T) {
	t.Parallel()
	for changes, stored := range map[string]float64{"throughput=3x": 9.33, "throughput=3x orders:throughput=2x": 9.33 + 1.56, "orders:retention=6d": 9.33 + 1.56} {
		_, solved := solveChange(t, threeRunningTopics(true), changes, "throughput")
		require.NotNil(t, solved.Factor, changes)
		assert.InEpsilon(t, 14.4/stored, *solved.Factor, 0.03, changes)
		assert.Len(t, solved.Varied, 3, changes)
	}
}

func TestATopicDoesNotLeaveItsShareOfTheTrafficToTheOthers(t *testing.T) {
	t.Parallel()
	// a has 6 MB/s, and b has 3 MB/s.
	const today = "brokers=3 disk=4TB replicas=3 partitions=6 retention=1d a:topic.size=1555GB b:topic.size=778GB cluster.produce=9MB/s"
	for changes, total := range map[string]float64{"a:throughput=12MB/s": 15e6, "a:throughput=2x": 15e6, "cluster.produce=18MB/s": 18e6} {
		assert.InEpsilon(t, total*86400, float64(barOf(t, change(t, today, changes), "After").Peak), 0.03, changes)
	}
}

func TestANameWithTwoMeaningsSaysHowItWasRead(t *testing.T) {
	t.Parallel()
	for setting, hasTwo := range map[string]bool{
		"disk.usage=70%": true, "utilization=70%": true, "disk.fill=70%": true, "disk.free=30%": true, "free.space=30%": true, "disk.spare=30%": true,
		"max.disk.usage=70%": false, "target_utilization=70%": false, "usage.limit=70%": false, "headroom=30%": false,
	} {
		typed := onThreeBrokers + "disk=3TB " + setting
		a := ask(t, answer.Load(answer.Input{Settings: pairs(typed)}), answer.Cluster{AnswerOnly: true})
		assert.Equal(t, "tight", a.Brief().Status, setting)
		assert.Equal(t, hasTwo, strings.Contains(a.Brief().Cause, "disk.used"), setting)
		assert.Equal(t, hasTwo, strings.Contains(fmt.Sprint(a.Warnings), "disk.used"), setting)

		state, _ := link.Parse("v=1&view=sizing&" + strings.NewReplacer(" ", "&", "%", "%25").Replace(typed))
		linked := ask(t, answer.LoadLink(state.Entered(), state.Options, nil), answer.Size{AnswerOnly: true})
		assert.Equal(t, hasTwo, strings.Contains(linked.Brief().Cause, "disk.used"), setting)
	}
	assert.Regexp(t, "^The change deletes", change(t, onThreeBrokers+"disk=3TB disk.usage=70%", "retention=1d").Headline)
}
