package answer_test

import "testing"

// The listing lacks one of three partitions. Even writes give each 140 GB in a week, but one already has 250 GB.
// A higher limit stays in doubt, because the missing partition may be larger still.
func TestGuardsALimitBelowAPartitionOfAPartialListingIsALoss(t *testing.T) {
	t.Parallel()
	for limit, want := range map[string]string{"200GB": limitLoses, "400GB": limitInDoubt} {
		assertLimitVerdict(t, want, "throughput=60GB/d", "retention.bytes="+limit, ordersWith("retention.ms=604800000"), logDirsOfOrders(10, 250))
	}
}
