package search

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/problem/problemtest"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// Each of three brokers stores all of this topic: 864 GB per day, and up to a segment and one retention check per partition.
const orders = "topic.produce=10MB/s partitions=3 replication.factor=3 "

func pose(t require.TestingT, service string, target problem.Target, settings string) *problem.Problem {
	p, err := problem.Pose(problemtest.Load(service, string(target), settings), problem.Question{For: target}, progress.New(nil))
	require.NoError(t, err, settings)
	return p
}

func TestSolveFindsEachUnknown(t *testing.T) {
	t.Parallel()
	const day = float64(units.Day)
	for _, c := range []struct {
		service  string
		target   problem.Target
		settings string
		want     float64
	}{
		{"", problem.Disk, orders + "brokers=3 retention.ms=1d", 864e9 / 0.8},
		{"", problem.Disk, orders + "brokers=3 retention.ms=1d max.disk.usage=50%", 864e9 / 0.5},
		{"", problem.Brokers, "topic.produce=10MB/s partitions=6 replication.factor=1 retention.ms=1d disk=400GB", 3},
		{"", problem.Retention, orders + "brokers=3 disk=2160GB", 2 * day},
		{"", problem.Throughput, orders + "brokers=3 disk=2160GB retention.ms=1d", 2 * FactorOne},
		{"", problem.SizeLimit, orders + "brokers=3 disk=3TB", 0.8 * 3e12 / 3},
		{"", problem.SizeLimit, orders + "brokers=3 retention.ms=1d", 864e9 / 3}, // without a disk, it keeps the time
	} {
		p := pose(t, c.service, c.target, c.settings)
		posed := string(p.Topics().AppendJSON(nil))
		a, err := Solve(p, progress.New(nil), Limits{})
		require.NoError(t, err, c.settings)
		assert.True(t, a.Fits, c.settings)
		assert.InEpsilon(t, c.want, a.Value(), 0.02, c.settings)
		assert.LessOrEqual(t, a.Needs, a.Limit(), c.settings)
		assert.Equal(t, posed, string(p.Topics().AppendJSON(nil)), "the search has changed the problem of %s", c.settings)
	}
}

func TestAReservedValueComesWithItsSizeLimit(t *testing.T) {
	t.Parallel()
	p := pose(t, "ibm-event-streams", problem.Retention, "topic.produce=1MB/s partitions=10 plan=enterprise storage=2TB")
	a, err := Solve(p, progress.New(nil), Limits{})
	require.NoError(t, err)
	assert.True(t, a.Fits && a.IsAccepted())
	assert.InEpsilon(t, 100*float64(a.Retention), int64(a.NeededLimits[0]), 0.02, "each partition receives 100 bytes per millisecond")
}

func TestTheClosestAttemptDoesNotFit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		service  string
		target   problem.Target
		settings string
		closest  int64
	}{
		{"", problem.Retention, orders + "brokers=3 disk=1GB", int64(ShortestRetention)},
		{"", problem.SizeLimit, orders + "brokers=3 disk=1GB", int64(smallestSizeLimit)},
		{"", problem.Brokers, orders + "retention.ms=1d disk=100GB", 10}, // one for each replica, and a spare
	} {
		a, err := Solve(pose(t, c.service, c.target, c.settings), progress.New(nil), Limits{})
		require.NoError(t, err, c.settings)
		assert.False(t, a.Fits, c.settings)
		assert.Equal(t, c.closest, a.Value(), c.settings)
		assert.Greater(t, a.Needs, a.Limit(), c.settings)
	}
}

// The bound of the internal topics is only our assumption.
func TestOnlyASmallDiskGivesUpTheReserve(t *testing.T) {
	t.Parallel()
	for disk, keepsReserve := range map[string]bool{"4GB": false, "400GB": true} {
		p := pose(t, "", problem.Retention, "topic.produce=10kB/s partitions=1 replication.factor=3 brokers=3 segment.bytes=2GB segment.ms=30d produce.start=0 disk="+disk)
		a, err := Solve(p, progress.New(nil), Limits{})
		require.NoError(t, err, disk)
		assert.Equal(t, []bool{true, keepsReserve, true}, []bool{a.Fits, a.Problem.ReservesInternal(), p.ReservesInternal()}, disk)
	}
}

func TestATopicWithoutASteadyStateHasItsCause(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const tiered = "remote.storage.enable=true local.retention.ms=1h "
	for settings, want := range map[string]GrowthCause{
		"retention.ms=-1":                   NoRetention,
		"cleanup.policy=compact":            UnknownKeys,
		tiered + "remote.upload.rate=1MB/s": UploadRate,
		tiered + "segment.bytes=32MiB remote.log.manager.copy.max.bytes.per.second=1000000": UploadQuota,
	} {
		_, err := Solve(pose(t, "", problem.Disk, orders+"brokers=3 "+settings), progress.New(nil), Limits{})
		var unbounded *Unbounded
		require.ErrorAs(t, err, &unbounded, settings)
		assert.Equal(t, want, unbounded.Topics[0].Cause, settings)
		assert.InEpsilon(t, 3*864e9, int64(unbounded.Topics[0].PerDay), 0.001, settings)

		_, err = Solve(pose(t, "", problem.Disk, orders+"brokers=3 horizon=1d "+settings), progress.New(nil), Limits{})
		assert.NoError(t, err, "a horizon bounds %s", settings)
	}
}

func TestAnOrderHasTheReasonForItsRefusal(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		settings           string
		isAccepted, isSold bool
	}{
		{"retention.bytes=10GB", true, true},
		{"retention.bytes=1TB", false, false},
	} {
		a, err := Solve(pose(t, "ibm-event-streams", problem.Disk, "plan=enterprise partitions=100 "+c.settings), progress.New(nil), Limits{})
		require.NoError(t, err, c.settings)
		o := a.Order()
		assert.Equal(t, []bool{c.isAccepted, c.isSold, c.isSold}, []bool{o.IsAccepted(), o.Unsold == nil, o.Storage != nil}, c.settings)
	}
}

func TestAHopelessSearchLeavesAllSeedsToTheNext(t *testing.T) {
	t.Parallel()
	p := pose(t, "", problem.Brokers, orders+"retention.ms=1d disk=100GB")
	a, err := Solve(p, progress.New(nil), Limits{})
	require.NoError(t, err)
	assert.Equal(t, 1, a.Placement.Seeds)
	assert.Same(t, p, a.Problem)
}

func TestAFixGivesUpSoonerThanTheQuestion(t *testing.T) {
	t.Parallel()
	p := pose(t, "", problem.Brokers, "topic.produce=100MB/s partitions=40 replication.factor=1 retention.ms=1d disk=600GB")
	own, err := Solve(p, progress.New(nil), Limits{})
	require.NoError(t, err)
	assert.Equal(t, 20, own.Brokers, "two partitions of 216 GB fit a disk")
	fix, _ := Solve(p, progress.New(nil), Limits{OfFix: true, MostBrokers: 19})
	assert.True(t, fix == nil || !fix.Fits)

	_, isUseful := SolveFix(pose(t, "", problem.Retention, orders+"brokers=3 disk=40GB"), progress.New(nil))
	assert.False(t, isUseful, "an hour has 36 GB")
	_, isUseful = SolveFix(pose(t, "", problem.Retention, orders+"brokers=3 disk=400GB"), progress.New(nil))
	assert.True(t, isUseful)
}

func TestACanceledSearchStops(t *testing.T) {
	t.Parallel()
	_, err := Solve(pose(t, "", problem.Retention, orders+"brokers=3 disk=2TB"), progress.New(func(int) bool { return false }), Limits{})
	assert.ErrorIs(t, err, cluster.ErrStopped)
}

// Listed levels may come from the number of replicas on a disk, or from their sizes, so a size limit must fit either way.
func TestASizeLimitFitsTheListedDisksAndAnyPlacement(t *testing.T) {
	t.Parallel()
	const room = 0.8 * 2e12
	for settings, want := range map[string]float64{
		"disk.used=20%,40%,70% partitions=12": room / (12 * 70. / 130), // the fullest disk's share of the replicas
		"disk.used=43%,43%,43% partitions=12": room / 4,
		"disk.used=70% partitions=12":         room / 4,
		"disk.used=50%,50%,51% partitions=4":  room / 2, // some broker has two
	} {
		for _, asked := range []problem.Target{problem.SizeLimit, problem.Retention} { // without a throughput, both get a size limit
			s := problemtest.Load("", string(asked), "brokers=3 disk=2TB replication.factor=1 retention.ms=-1 "+settings)
			p, err := problem.Pose(s, problem.Question{For: asked}, progress.New(nil))
			require.NoError(t, err, settings)
			a, err := Solve(p, progress.New(nil), Limits{})
			require.NoError(t, err, settings)
			assert.InEpsilon(t, want, float64(a.SizeLimit), 0.02, "%s for %s", settings, asked)
		}
	}
}
