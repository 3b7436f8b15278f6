package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestPeakFromAMeasuredSize checks that a measured size is neither lost nor counted twice. 1 MB/s is 86.4 GB per day.
func TestPeakFromAMeasuredSize(t *testing.T) {
	const tiered = "remote.storage.enable=true retention.ms=60d local.retention.ms=30d "
	for _, c := range []struct {
		name, settings string
		gigabytes      float64
	}{
		{"a short horizon", "produce=1MB/s retention.ms=30d topic.size=900GB horizon=2d", 1073},
		{"a short horizon, tiered", tiered + "produce=1MB/s topic.size=900GB horizon=2d", 1073},
		{"idle and tiered", tiered + "produce=0 topic.size=900GB", 900},
		{"producers stop", "produce=1MB/s retention.ms=30d topic.size=900GB produce.stop=2d", 1073},
		{"producers stop below a size limit", "produce=1MB/s retention.ms=-1 retention.bytes=2TB topic.size=900GB produce.stop=2d", 1073},
		{"producers of a full log stop", "produce=1MB/s topic.size=606GB produce.stop=2d", 607},
		{"a series ends", "produce.series=0:1MB/s,2d:0 retention.ms=30d topic.size=500GB", 673},
		{"no timestamps", "produce=1MB/s retention.ms=30d topic.size=900GB horizon=2d timestamps=none", 1073},
		{"no timestamps in a full log", "produce=1MB/s topic.size=600GB timestamps=none", 607},
		{"one timestamp", "produce=1MB/s retention.ms=-1 topic.size=900GB horizon=2d timestamps=fixed", 1073},
		{"traffic has dropped", "produce=100kB/s retention.ms=30d topic.size=990GB oldest.record=10d", 1163},
		{"traffic has dropped below a size limit", "produce=100kB/s retention.ms=30d retention.bytes=5TB topic.size=990GB oldest.record=10d", 1163},
		{"traffic has dropped, tiered", tiered + "produce=100kB/s topic.size=990GB oldest.record=10d", 1163},
		{"a slightly lower retention", "produce=1MB/s retention.ms=160h topic.size=605GB", 578},
		{"a lower retention", "produce=1MB/s retention.ms=1d topic.size=600GB", 88},
		{"a lower size limit", "produce=1MB/s retention.bytes=100GB topic.size=600GB oldest.record=7d", 101},
		{"only bursts", "produce=0 burst.rate=6MB/s burst.every=1h burst.for=10min topic.size=600GB", 609},
		{"bursts begin later", "produce=1MB/s burst.rate=24MB/s burst.start=20d topic.size=600GB horizon=15d", 607},
		{"a series begins at night", "produce.series=0:0,6h:2MB/s,12h:1MB/s topic.size=600GB", 629},
		{"a series begins at a peak", "produce.series=0:2MB/s,6h:0,12h:1MB/s topic.size=600GB", 629},
	} {
		peak := Run(scenarioFrom(t, c.settings)).Timeline.Peak().Log.Bytes
		assert.InEpsilon(t, c.gigabytes, float64(peak)/1e9, 0.01, c.name)
	}
}
