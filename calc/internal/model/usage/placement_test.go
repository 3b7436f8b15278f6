package usage

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/placement"
)

func TestNewBrokersJoinTheSmallestRack(t *testing.T) {
	t.Parallel()
	for today, want := range map[string]string{"abc": "abcabca", "abca": "abcabc", "aabb": "aabbab", "abcc": "abccab", "abbb": "abbbaaa"} {
		var c Cluster
		for i, rack := range today {
			c.Brokers = append(c.Brokers, placement.BrokerSpec{ID: int32(i), Rack: string(rack), Racked: true})
		}
		var racks strings.Builder
		for _, b := range c.Resized(len(want)).Brokers {
			racks.WriteString(b.Rack)
		}
		assert.Equal(t, want, racks.String())
	}
}
