package sheet

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPeakCountsBesideShortRetention(t *testing.T) {
	t.Parallel()
	const header = "Topic,Throughput (MB/s),Peak (MB/s),Retention (hours)\n"
	assert.Equal(t, "orders retention.ms=3600000 topic.peak=500MB/s topic.produce=50MB/s", summary(t, header+"orders,50,500,1\n"))
	assert.Equal(t, "orders retention.ms=86400000 topic.produce=50MB/s", summary(t, header+"orders,50,500,24\n"))
}
