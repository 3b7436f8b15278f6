package answer_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sizing"
)

func headlineOfScaled(t *testing.T, q asked) string {
	t.Helper()
	return strings.Join(strings.Fields(q.on(t, "brokers=3 ").Brief().Headline), " ")
}

func TestWhatStartsAPauseOfAutoscaling(t *testing.T) {
	t.Parallel()
	// The steps keep up with this growth, but the free 70 GB last only 18 hours, or about 21 with 10 GB more.
	const nearlyFull, on = "disk=1TB disk.used=93% disk.growth=90GB/day ", "disk.max=16TB "
	for name, c := range map[string]struct {
		asked
		isPaused bool
	}{
		"above the target":    {asked{question: answer.Size{}, settings: nearlyFull + on}, true},
		"check":               {asked{question: answer.Service{ID: "msk"}, settings: nearlyFull + on}, true},
		"a new target":        {asked{settings: nearlyFull + on, with: "auto.scaling.target=50"}, true},
		"turned on":           {asked{settings: nearlyFull, with: on}, false},
		"at the old maximum":  {asked{settings: nearlyFull + "disk.max=1TB ", with: on}, false},
		"enlarged by hand":    {asked{settings: nearlyFull, with: on + "disk=1010GB"}, true},
		"enlarged far enough": {asked{settings: nearlyFull, with: on + "disk=1500GB"}, false},
	} {
		headline := headlineOfScaled(t, c.asked)
		assert.Equal(t, c.isPaused, strings.Contains(headline, "if autoscaling pauses"), "%s: %s", name, headline)
		assert.Equal(t, c.isPaused, regexp.MustCompile(`full after (18|2[01]) hours`).MatchString(headline), "%s: %s", name, headline)
	}
}

func TestAFixThatEnlargesADiskStartsAPause(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Cluster{}, settings: "brokers=3 disk=1TB disk.used=930GB disk.growth=90GB/day "}
	assert.Contains(t, sentencesOfBrief(q.on(t, "", "disk.max=16TB disk=1010GB").Brief()), "if autoscaling pauses")
	assert.NotContains(t, sentencesOfBrief(q.on(t, "", "disk.max=16TB").Brief()), "if autoscaling pauses")
}

func TestOverdueAutoscalingLeadsWithTheDateWithoutAStep(t *testing.T) {
	t.Parallel()
	const disks = "disk=1000GiB disk.max=4000GiB auto.scaling.target=70 disk.used=92% retention=3d "
	for growth, want := range map[string]struct{ date, status string }{"2": {"40 days", "tight"}, "10": {"8 days", "fails"}} {
		q := asked{question: answer.Size{}, settings: disks + "disk.growth=" + growth + "GiB/day "}
		assert.Contains(t, headlineOfScaled(t, q), "should act at 70 %. Without a step, it is full after "+want.date)
		assert.Equal(t, want.status, q.on(t, "brokers=3 ").Brief().Status)

		for _, change := range []asked{{with: "retention=2d"}, {with: "disk=2000GiB"}, {question: answer.Size{For: sizing.Disk}}} {
			change.settings = q.settings
			said := sentencesOfBrief(change.on(t, "brokers=3 ").Brief())
			assert.Equal(t, 1, strings.Count(said, "should act at 70 %"), said)
			assert.Contains(t, said, "Without a step, today's disk is full after "+want.date)
		}
	}
}

func TestALongHeadlineKeepsItsDateAndItsPause(t *testing.T) {
	t.Parallel()
	q := asked{settings: "disk=1TB disk.used=55% disk.growth=300GB/day disk.max=16TB retention=7d ", with: "retention=5d"}
	// At this growth, the disk holds under two days of records, so the shorter retention frees nothing.
	assert.Regexp(t, `deletes records.*full after 2 days.*, if autoscaling pauses for 24 hours between steps$`, headlineOfScaled(t, q))
	assert.Contains(t, q.on(t, "brokers=3 ").Brief().Reading, "The figures apply if the growth is in these topics. Otherwise,")
}

func TestADateKeepsTheProvisoOfAServiceAndTheConditionOfItsCut(t *testing.T) {
	t.Parallel()
	today := answer.Load(answer.Input{Service: "aiven", Settings: pairs("brokers=3 disk=1200GiB disk.used=77% disk.growth=4GiB/day retention=14d")})
	assert.Contains(t, ask(t, today, answer.Cluster{}).Brief().Headline, "unless autoscaling")
	changed, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("retention=10d")...))
	require.NoError(t, err)
	b := changed.Brief()
	assert.Equal(t, 1, strings.Count(b.Headline+b.Reading, "unless autoscaling"))
	assert.Contains(t, b.Reading, "if all used space has this retention")
}

func TestAnAssumedTargetIsListed(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Cluster{}, settings: "brokers=3 disk=1TB disk.used=50% disk.growth=3GB/day "}
	for disks, want := range map[string]bool{"disk.max=4TB ": true, "disk.max=4TB auto.scaling.target=60 ": false, "": false} {
		isListed := slices.ContainsFunc(q.on(t, disks).Assumed, func(a core.Assumption) bool { return a.Key == "auto.scaling.target" })
		assert.Equal(t, want, isListed, disks)
	}
}

func TestAShareNamesTheDiskThatItIsOf(t *testing.T) {
	t.Parallel()
	const steady = "disk=1000GiB disk.used=55% disk.max=3000GiB retention=5d today=steady-state "
	assert.Contains(t, headlineOfScaled(t, asked{settings: steady, with: "retention=10d"}), "enlarged to 1,949 GiB")
	assert.NotContains(t, headlineOfScaled(t, asked{settings: steady, with: "retention=121h"}), "enlarged")

	const unexplained = "disk=1000GiB disk.max=8000GiB disk.used=72% retention=3d throughput=2.6MB/s partitions=12 "
	assert.Contains(t, headlineOfScaled(t, asked{settings: unexplained, with: "throughput=1.5x"}), "56 %, on disks enlarged to 1,949 GiB") // 1.5 × 720 GiB
	today := ask(t, answer.Load(answer.Input{Service: "msk", Settings: pairs("brokers=3 " + unexplained)}), answer.Cluster{})
	assert.Contains(t, sentencesOfBrief(today.Brief()), "55 % (727 GiB of 1,331 GiB)")
}

func TestAnAssumedReplicationIsAConditionOnlyIfItCounts(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB disk.used=20% disk.growth=1GB/day retention=7d "
	for name, c := range map[string]struct {
		asked
		counts bool
	}{
		"measured":    {asked{question: answer.Cluster{}, settings: today}, false},
		"larger disk": {asked{settings: today, with: "disk=3TB"}, false},
		"a failure":   {asked{question: answer.Cluster{}, settings: today + "survive=broker"}, true},
		"a new topic": {asked{settings: today, with: "new:throughput=1MB/s new:retention=1d new:partitions=12"}, true},
		"a plan":      {asked{question: answer.Cluster{}, settings: "brokers=6 disk=2TB throughput=1MB/s retention=1d partitions=12"}, true},
	} {
		headline := c.on(t, "").Brief().Headline
		assert.Equal(t, c.counts, strings.Contains(headline, "replication.factor"), "%s: %s", name, headline)
	}
}

func TestOverdueAutoscalingHidesNoSolvedValue(t *testing.T) {
	t.Parallel()
	q := asked{question: answer.Size{For: sizing.Retention}, settings: "disk=1000GiB disk.max=4000GiB disk.used=92% disk.growth=2GiB/day retention=3d "}
	b := q.on(t, "brokers=3 ").Brief()
	assert.Contains(t, b.Headline, "should act")
	assert.Regexp(t, `allow .* of retention`, b.Cause)
}
