package problem

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem/problemtest"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

const orders = "topic.produce=10MB/s partitions=12 replication.factor=3 "

func pose(service string, target Target, settings string) (*Problem, error) {
	return Pose(problemtest.Load(service, string(target), settings), Question{For: target}, progress.New(nil))
}

func TestPoseChoosesTheOpenValue(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		service  string
		asked    Target
		settings string

		target  Target
		brokers int
		disk    units.Bytes
		varied  []int
	}{
		{"", "", orders + "brokers=6 retention.ms=1d", Disk, 6, 0, nil},
		{"", "", orders + "disk=2TB retention.ms=1d", Brokers, 0, 2e12, nil},
		{"", "", orders + "brokers=6 disk=2TB", Retention, 6, 2e12, []int{0}},
		{"", "", orders + "retention.ms=1d", Disk, 3, 0, nil}, // the fewest brokers for the replicas
		{"", "", "partitions=12 retention.bytes=10GB brokers=3 disk=2TB", Throughput, 3, 2e12, nil},
		{"", Retention, "partitions=12 brokers=3 disk=2TB", SizeLimit, 3, 2e12, []int{0}}, // a time needs a throughput
		{"", Retention, "a:topic.produce=1MB/s a:retention.ms=1d b:topic.produce=1MB/s brokers=3 disk=2TB", Retention, 3, 2e12, []int{1}},
		{"", SizeLimit, "a:topic.produce=1MB/s a:cleanup.policy=compact a:record.keys=9 b:topic.produce=1MB/s brokers=3 disk=2TB", SizeLimit, 3, 2e12, []int{1}},
		{"ibm-event-streams", "", "partitions=12 retention.bytes=10GB", Disk, 3, 0, nil},
	} {
		p, err := pose(c.service, c.asked, c.settings)
		require.NoError(t, err, c.settings)
		assert.Equal(t, []any{c.target, c.brokers, c.disk, c.varied}, []any{p.target, p.brokers, p.disk, p.varied}, c.settings)
	}
}

func TestPoseFillsInTheGoals(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		service, settings string

		racks    int
		survive  usage.Failure
		limit    units.Bytes // of 1 TB
		reserves bool
	}{
		{"", "", 1, usage.NoFailure, 800e9 - 1, true},
		{"", "max.disk.usage=50%", 1, usage.NoFailure, 500e9 - 1, false},
		{"", "racks=3 survive=rack", 3, usage.RackLost, 800e9 - 1, true},
		{"amazon-msk", "survive=broker", 3, usage.BrokerLost, 800e9 - 1, true}, // its zones
	} {
		p, err := pose(c.service, Disk, orders+"brokers=6 retention.ms=1d "+c.settings)
		require.NoError(t, err, c.settings)
		assert.Equal(t, []any{c.racks, c.survive, c.limit, c.reserves}, []any{p.racks, p.survive, p.UsageLimit(1e12), p.reservesInternal}, c.settings)
		assert.InDelta(t, 1e12, float64(p.SmallestDisk(c.limit, 0)), 2, "the inverse, for %s", c.settings)
	}
}

func TestPoseNamesEachSettingThatIsWrong(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		asked    Target
		settings string
		want     []string
	}{
		{"", orders + "brokers=3 disk=2TB retention.ms=1d", []string{"for"}},
		{"memory", orders + "brokers=3", []string{"for"}},
		{Disk, orders + "brokers=2", []string{"brokers"}},
		{Disk, orders + "brokers=3 survive=rack", []string{"racks"}},
		{Retention, orders + "brokers=3 disk=2TB retention.ms=1d", []string{"retention.ms"}},
		{Retention, orders, []string{"disk", "brokers"}},
		{Brokers, "partitions=12 retention.ms=1d", []string{"topic.produce", "disk"}},
	} {
		_, err := pose("", c.asked, c.settings)
		var got []string
		for _, mistake := range cluster.ProblemsOf(err) {
			got = append(got, mistake.Setting)
		}
		assert.Equal(t, c.want, got, c.settings)
	}
}

func TestAVariantLeavesItsProblemAsItWas(t *testing.T) {
	t.Parallel()
	p, err := pose("", Retention, orders+"brokers=6 disk=2TB")
	require.NoError(t, err)
	more, err := p.With(conf.Edits{{Key: "brokers", Value: "9"}}, progress.New(nil))
	require.NoError(t, err)
	forBrokers, err := p.For(Brokers, progress.New(nil))
	require.NoError(t, err)

	assert.Equal(t, []any{Retention, 9}, []any{more.target, more.brokers})
	assert.Equal(t, Brokers, forBrokers.target)
	assert.True(t, p.Under(true).template.Balanced)
	assert.Equal(t, 3, p.InRacks(3).racks)
	assert.False(t, p.WithoutReserve().reservesInternal)
	assert.Equal(t, units.Bytes(4e12), p.ForBrokersWith(4e12).template.Disk())

	assert.Equal(t, []any{Retention, 6, 1, false, true, units.Bytes(2e12)}, []any{p.target, p.brokers, p.racks, p.template.Balanced, p.reservesInternal, p.template.Disk()})
}

// Without a throughput, a question about the retention time is answered with a size limit.
func TestAHeldValueHasTheUnitOfItsKey(t *testing.T) {
	t.Parallel()
	const topics = "a:partitions=6 a:retention.bytes=2TB b:partitions=6 b:retention.bytes=2TB brokers=3 disk=2TB"
	for _, asked := range []Target{SizeLimit, Retention} {
		q := Question{For: asked, Named: scenario.Named{Set: []string{"a", "b"}}, IgnoreSolved: true}
		p, err := Pose(problemtest.Load("", string(asked), topics), q, progress.New(nil))
		require.NoError(t, err, asked)

		rest, err := p.Sparing([]string{"a"}, []HeldValue{{"a", "retention.bytes", 500e9}}, progress.New(nil))
		require.NoError(t, err, asked)
		assert.Equal(t, []int{1}, rest.Varied(), asked)
		assert.Equal(t, units.Bytes(500e9), cluster.LogOf(rest.Topics(), &rest.Topics().Topics[0]).RetentionBytes, asked)
	}
}
