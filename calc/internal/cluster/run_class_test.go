package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestUnlimitedTopicIsFollowedUntilTheDiskIsFull(t *testing.T) {
	for traffic, days := range map[string]float64{
		"topic.produce=1kB/s burst.rate=1MB/s burst.every=1d burst.for=6h": 92,
		"produce.series=0:1MB/s,10d:100kB/s":                               141,
	} {
		r, _ := load(t, "brokers=1 disk=2TB retention.ms=-1 "+traffic)
		assert.True(t, r.Full(), traffic)
		assert.Greater(t, float64(r.Horizon), days*float64(units.Day), traffic)
	}
}

func TestThrottleCarriesTheGrownThroughput(t *testing.T) {
	r, _ := load(t, "horizon=90d", described(threeBrokers+`"topics":[{"name":"a","produce":"100kB/s","assignment":[[1]],`+
		`"settings":{"produce.growth":"100%"}}],"steps":[{"at":"60d","reassign":"a-0","to":[2],"throttle":"300kB/s"}]`))
	assert.InEpsilon(t, 400e3, float64(r.Copies[0].Written), 0.01)
	assert.Equal(t, units.Never, r.Copies[0].Takes)
}

func TestHighestRateReadsEverySeparator(t *testing.T) {
	assert.EqualValues(t, 5e6, highestRate("0:1MB/s;1d:5MB/s").PerSecond())
}

func TestStepForAllTopicsDeletesOnlyWhatRetentionAppliesTo(t *testing.T) {
	const step = `"steps":[{"at":"1d","settings":{"retention.ms":"1h"}}]`
	for partition, fields := range map[string]string{
		"k-0": `"topics":[{"name":"k","settings":{"cleanup.policy":"compact"}}],` + step,
		"k-0.5cebde55914b4159b07c5b7986930f76-stray-0": step,
		"__remote_log_metadata-0":                      step,
	} {
		r, _ := load(t, "", described(fields), logDirs("/a", []string{`{"partition":"` + partition + `","size":5000000000}`}))
		assert.InEpsilon(t, 5e9, float64(r.Held(0, 20*units.Day)[0].Bytes), 0.05, partition)
	}
}

func TestBurstsCountForTheAgeOfMeasuredData(t *testing.T) {
	const bursts = "brokers=1 disk=1TB horizon=20d topic.size=600GB burst.rate=24MB/s topic.produce="
	alone, _ := load(t, bursts+"0")
	withTrickle, _ := load(t, bursts+"1kB/s")
	assert.InEpsilon(t, peak(alone), peak(withTrickle), 0.01)
}
