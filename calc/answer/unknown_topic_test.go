package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

// ordersKept returns the manifest of a topic with a retention of some days.
func ordersKept(days int) []inventory.Source {
	return []inventory.Source{{Name: fmt.Sprintf("orders-%d.yaml", days), Data: fmt.Appendf(nil, `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders}
spec: {partitions: 24, replicas: 3, config: {retention.ms: %d}}
`, days*86_400_000)}}
}

func TestGrowingDisksSayThatTheyLeaveOutAChangedTopic(t *testing.T) {
	t.Parallel()
	for throughput, isLeftOut := range map[string]bool{"": true, "orders:throughput=2MB/s": false} {
		a := ask(t, usedWith("brokers=6 disk=2TB disk.used=55% disk.growth=5GB/day "+throughput), answer.Diff{Before: ordersKept(3), After: ordersKept(4)})
		b := a.Brief()
		assert.Equal(t, "fails", b.Status)
		assert.Equal(t, isLeftOut, len(b.Fixes) == 0, "no disk is known to hold a topic of unknown size")
		require.NotEmpty(t, b.Rows)
		for _, row := range b.Rows {
			assert.Equal(t, isLeftOut && row.Label == "After", strings.Contains(row.Note, "at the latest"), "%+v", row)
		}
	}
}

func TestOnlyARealChangeOfTheGrowthIsNamed(t *testing.T) {
	t.Parallel()
	const disks = "brokers=6 disk=2TB disk.used=55% disk.growth=5GB/day"
	a := ask(t, usedWith(disks), answer.Diff{Before: ordersKept(3), After: ordersKept(4)})
	assert.NotContains(t, fmt.Sprint(a.Brief()), "changes from")
	assert.Contains(t, fmt.Sprint(change(t, disks+" retention=3d", "retention=6d")), "changes from 5 GB to")
}

func TestOldRecordsOfAnIdleTopicAreNotCalledNormal(t *testing.T) {
	t.Parallel()
	for throughput, isIdle := range map[string]bool{"0": true, "100B/s": false} {
		b := ask(t, load("retention=1d oldest.record=6d throughput="+throughput), answer.Partition{}).Brief()
		assert.Equal(t, isIdle, strings.Contains(b.Headline, "only if writes never pause for 1 day"), b.Headline)
	}
}
