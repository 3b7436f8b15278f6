package answer_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
)

func TestSolvedBrokersMustHoldSeveralHotPartitions(t *testing.T) {
	t.Parallel()
	briefOf := func(gigabytes ...int) answer.Brief {
		const settings = "oldest.record=1d topic.produce=22.2MB/s retention.ms=3d partitions=48 disk=1TB placement=balanced"
		s := loadAny(settings, ordersKeptFor(24, 1, ""), logDirsOfOrders(gigabytes...))
		return ask(t, s, answer.Size{For: sizing.Brokers}).Brief()
	}
	assert.Equal(t, "ok", briefOf(slices.Repeat([]int{80}, 24)...).Status)
	hot := briefOf(append(slices.Repeat([]int{190}, 10), slices.Repeat([]int{1}, 14)...)...) // two of the ten share one of nine brokers
	assert.Equal(t, "unknown", hot.Status)
	assert.Regexp(t, `peaks at 11\d %.*hot partitions`, hot.Headline)
}
