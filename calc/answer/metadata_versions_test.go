package answer_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

// Kafka 3.9 accepts every timestamp that 4.0 accepts, and 4.0 accepts those that are an hour ahead.
func TestGuardsAnOlderKafkaNeedsNoShorterMetadataRetention(t *testing.T) {
	t.Parallel()
	for minutes, fails := range map[int]bool{5: true, 30: true, 60: true, 70: false, 2880: false} {
		for _, version := range []string{"3.6", "3.9", "4.0"} {
			s := answer.Load(answer.Input{Settings: pairs(fmt.Sprintf(
				"remote.storage.enable=true retention=30d __remote_log_metadata:retention.ms=%dmin kafka.version=%s", 30*24*60+minutes, version))})
			assert.Equal(t, fails, ask(t, s, answer.Metadata{}).Status == answer.Fails, "%s, %d min longer", version, minutes)
		}
	}
}
