package solver

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

func solutionAt(t *testing.T, service string, target Target, settings string) *Solution {
	req := ask(target, settings)
	req.Service = service
	in, q := Load(req)
	q.AnswerOnly = true
	r, err := SolveScenario(in, q, nil)
	require.NoError(t, err, settings)
	return r
}

func TestADefaultSizeLimitThatCutsTheRetentionIsNoAllClear(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"topic.produce=20MB/s retention.ms=7d":                      brief.Fails, // 12.1 TB exceed the largest storage
		"topic.produce=20MB/s retention.ms=-1":                      brief.Unknown,
		"topic.produce=20MB/s retention.ms=7d retention.bytes=1GiB": brief.OK,
		"topic.produce=20kB/s retention.ms=7d":                      brief.OK,
		"retention.ms=7d":                                           brief.OK,
	} {
		r := solutionAt(t, "ibm-event-streams", Disk, "partitions=30 "+settings)
		assert.Equal(t, want, r.Draft().Brief().Status, settings)
	}
}

func TestAnOrderThatTheServiceAdvisesAgainstIsTight(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=10MB/s retention.ms=1d partitions=1200 replication.factor=3 brokers=3 "
	for settings, want := range map[string]string{"broker.size=large": brief.Tight, "": brief.OK} {
		assert.Equal(t, want, solutionAt(t, "amazon-msk", Disk, plan+settings).Draft().Brief().Status, settings)
	}
}

func TestTheSearchesStayBelowAServicesLimitOnWrites(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const plan = "replication.factor=3 disk=10TB broker.size=large "
	r := solutionAt(t, "amazon-msk", Throughput, plan+"partitions=12 brokers=3 retention.ms=1h")
	require.True(t, r.Fits)
	assert.InEpsilon(t, 156.25*(1<<20), int64(r.BrokerWrites), 0.01)
	assert.Contains(t, r.Headline, "throttles")

	assert.False(t, solutionAt(t, "amazon-msk", "", plan+"partitions=12 brokers=3 retention.bytes=10GB").Fails())

	// With 6 brokers, the average is 150 MB/s, but the busiest has three of the five partitions.
	r = solutionAt(t, "amazon-msk", Brokers, plan+"partitions=5 topic.produce=300MB/s retention.ms=1h")
	require.True(t, r.Fits)
	assert.Greater(t, *r.Brokers, 6)
}

func TestAServiceCountsAMeasuredSizeOnce(t *testing.T) {
	t.Parallel()
	const plan = "topic.size=2550GB oldest.record=1d retention.ms=1d partitions=3 replication.factor=3 brokers=3 "
	r := solutionAt(t, "amazon-msk", Disk, plan)
	require.True(t, r.Fits, r.Sentence)
	assert.InEpsilon(t, 850e9/0.8, int64(*r.DiskBytes), 0.02)

	r = solutionAt(t, "amazon-msk", Throughput, plan+"disk=920GiB max.disk.usage=95%")
	assert.True(t, r.Fits, r.Sentence)
}

func TestAReservationDoesNotBoundCompactedData(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"topic.produce=1MB/s storage=2TB":                  brief.Unknown,
		"topic.produce=1MB/s storage=2TB record.keys=1000": brief.OK,
		"topic.produce=1MB/s horizon=1d":                   brief.OK,
		"topic.produce=1MB/s horizon=60d":                  brief.Unknown,
		"":                                                 brief.OK,
	} {
		r := solutionAt(t, "ibm-event-streams", Disk, "cleanup.policy=compact partitions=6 "+settings)
		assert.Equal(t, want, r.Draft().Brief().Status, settings)
	}
}

func TestTheSearchForBrokersKnowsTheWritesOfAnInstanceType(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=700MB/s partitions=30 replication.factor=3 disk=10TB retention.ms=1h broker.size="
	for size, want := range map[string]int{"4xlarge": 3, "kafka.m5.4xlarge": 6, "kafka.m5.2xlarge": 9, "kafka.m7g.12xlarge": 3} {
		assert.EqualValues(t, want, *solutionAt(t, "amazon-msk", Brokers, plan+size).Brokers, size)
	}
}

func TestCompactedDataDecidesTheStorageWhateverIsSpecified(t *testing.T) {
	t.Parallel()
	const plan = "cleanup.policy=compact partitions=10 replication.factor=3 "
	for settings, want := range map[string]struct {
		terabytes int64
		status    string
	}{
		"topic.size=3TB":             {2, brief.OK},
		"topic.size=5.9TB":           {4, brief.OK},
		"topic.size=9TB":             {4, brief.OK},
		"topic.size=9TB storage=6TB": {4, brief.OK},
		"topic.size=34TB":            {12, brief.Tight},
	} {
		r := solutionAt(t, "ibm-event-streams", Disk, plan+settings)
		assert.EqualValues(t, want.terabytes*1e12, *r.StorageBytes, settings)
		d := r.Draft()
		assert.Equal(t, want.status, d.Brief().Status, settings)
		assert.Contains(t, fmt.Sprint(d.Sum(3).Terms), fmt.Sprintf("%d TB Storage needed", want.terabytes), settings)
	}
}
