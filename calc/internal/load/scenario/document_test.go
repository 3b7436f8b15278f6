package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPeakFactorIsNotDroppedForATopicThatIsNoRow(t *testing.T) {
	t.Parallel()
	const copies = `{"name": "c", "count": 2, "produce": "1MB/s", "partitions": 3}`
	plan := described(`"question": "fit", ` + threeBrokers + `, "topics": [` + topicA + `, ` + copies + `]`)
	_, err := Load(inputWith(plan, "peak=3x peak.hours=6")).Cluster()
	require.ErrorContains(t, err, "c:topic.peak=")

	peaks := valuesOf(t, Load(inputWith(plan, "peak=3x c:peak=4MB/s peak.hours=6")), "topic.peak")
	assert.Equal(t, "3MB/s", peaks["a"])
	assert.Equal(t, "4MB/s", peaks["c"])
}

// 3 TB with 3 replicas in 3 days are 3.8 MB/s, whatever the new retention time.
func TestARetentionArgumentKeepsTheThroughputOfAMeasuredRow(t *testing.T) {
	t.Parallel()
	const topic = `{"name": "a", "partitions": 12, "replication.factor": 3, "settings": {"retention.ms": "3d", "topic.size": "3TB"}}`
	for _, question := range []string{``, `"question": "fit", `} {
		for _, arguments := range []string{"", "retention=14d", "a:retention=1d", "retention=14d a:retention=5d"} {
			c, err := Load(inputWith(described(question+threeBrokers+`, "topics": [`+topic+`]`), arguments)).Cluster()
			require.NoError(t, err)
			assert.InEpsilon(t, 3.83e6, int64(c.Description.Topics[0].Produce.PerSecond()), 0.01, question+arguments)
		}
	}
}

// Without a row, only the other data of disk.used says how many brokers its replicas need.
func TestAPlanDividesItsStorageAsACommandDoes(t *testing.T) {
	for replicas, want := range map[string]string{"3": "2TB", "4": "1500GB", "5": "1200GB"} {
		side := func(retention string) string {
			return `"question": "fit", "service": "aiven", "settings": {"storage": "6TB", "disk.used": "60%", "replication.factor": "` + replicas +
				`", "retention.ms": "` + retention + `"}`
		}
		before, after := Load(inputWith(described(side("9d")+`, "baseline": `+described(side("7d"))), "")).PlannedChange()
		require.NotNil(t, before, replicas)
		assert.Equal(t, [2]string{want, want}, [2]string{before.Input.SharedDisk(), after.Input.SharedDisk()}, replicas)
	}
}
