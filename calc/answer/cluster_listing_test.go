package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/units"
)

func TestSpaceOutsideReplicasIsNotFree(t *testing.T) {
	t.Parallel()
	r := askAbout(t, answer.Cluster{}, "topic.produce=10GB/d", `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a",
		"totalBytes":1000000000000,"usableBytes":20000000000,"partitions":[{"partition":"t-0","size":10000000000}]}]}]}`).Detail.(*fleet.Result)
	assert.InEpsilon(t, int64(2*units.Day), int64(r.Dirs[0].Crosses[len(fleet.Levels)-1]), 0.05, "20 GB are free")
}

func TestThresholdThatIsPassedAtTheStart(t *testing.T) {
	t.Parallel()
	r := askAbout(t, answer.Cluster{}, "disk=1000GB", `{"version":1,"brokers":[{"broker":1,"logDirs":[
		{"logDir":"/a","error":null,"partitions":[{"partition":"t-0","size":800000000000,"offsetLag":0,"isFuture":false}]}]}]}`).Detail.(*fleet.Result)
	require.EqualValues(t, 75, fleet.Levels[0])
	assert.Zero(t, r.Dirs[0].Crosses[0])
}

// Kafka counts logs, so it puts both busy partitions into one directory.
func TestOnlyKafkasPolicyFillsADirectory(t *testing.T) {
	t.Parallel()
	r := askAbout(t, answer.Cluster{}, "", `{"format":"partsize-cluster/1","horizon":"10d","internal":false,"brokers":[{"log.dirs":"/a,/b","size":"400GiB"}],
		"topics":[{"name":"x","partitions":4,"produce":"1MiB/s","weights":[8,1,8,1]}]}`).Detail.(*fleet.Result)
	assert.NotEqual(t, units.Never, r.Choices[0].Full)
	assert.Equal(t, units.Never, r.Choices[1].Full)
}
