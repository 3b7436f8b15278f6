package solver

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
)

func solveAt(t *testing.T, service, settings string) *Result {
	t.Helper()
	req := ask(Disk, orders+settings)
	req.Service = service
	return solve(t, req)
}

func TestAnswerNamesItsCaveats(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"brokers=6 retention.ms=3d survive=broker":                                                 "in 3 racks or zones each broker would need a disk of 16.3 TB",
		"brokers=6 disk=40TB remote.storage.enable=true":                                           "Also raise retention.ms",
		"brokers=6 disk=40TB horizon=1d":                                                           "continues until 14 d",
		"brokers=6 remote.storage.enable=true retention.ms=9d remote.upload.rate=1MB/s horizon=2d": "uploads to remote storage fall behind",
	} {
		r := solve(t, ask("", orders+settings))
		assert.Contains(t, strings.Join(append(r.Warnings, r.Notes...), "\n"), want)
	}
	assert.Empty(t, solve(t, ask(Disk, orders+"brokers=6 racks=1 retention.ms=3d survive=broker")).Warnings)
}

func TestZonesApplyToEveryQuestion(t *testing.T) {
	t.Parallel()
	const topic = "retention.ms=1d survive=broker "
	assert.Equal(t, solveAt(t, "amazon-msk", topic+"brokers=6 racks=3").DiskBytes, solveAt(t, "amazon-msk", topic+"brokers=6").DiskBytes)
	assert.Equal(t, 2, solveAt(t, "amazon-msk", topic+"brokers=4").Racks)
	assert.False(t, solveAt(t, "amazon-msk", topic+"brokers=7").Fits)

	single := ask(Disk, "topic.produce=1MB/s retention.ms=1d replication.factor=1 brokers=1")
	single.Service = "amazon-msk"
	_, err := Solve(single, nil)
	assert.ErrorContains(t, err, "use more brokers")
}

func TestCopiesOfAnInstance(t *testing.T) {
	t.Parallel()
	const topic = "brokers=6 retention.ms=3d"
	assumed, three, one := solveAt(t, "apsaramq", topic), solveAt(t, "apsaramq", topic+" copies=3"), solveAt(t, "apsaramq", topic+" copies=1")
	require.True(t, one.Fits, one.Problems)
	assert.Equal(t, three.StorageBytes, assumed.StorageBytes)
	assert.InEpsilon(t, int64(*three.StorageBytes)/3, int64(*one.StorageBytes), 0.02, "each is rounded up to three digits")
}

// The formula that other commands warn with is the worst of Kafka's placements.
func TestMostReplicasPerBroker(t *testing.T) {
	t.Parallel()
	for _, brokers := range []string{"3", "4", "5", "7", "9", "10", "23", "25"} {
		req := ask(Disk, orders+"retention.ms=1h brokers="+brokers)
		req.Seeds = 100
		r := solve(t, req)
		assert.EqualValues(t, r.Normal.Replicas, core.MostReplicasPerBroker(24, 3, int64(*r.Brokers)), brokers)
	}
}
