package cluster

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testseed"
)

func TestALargeTrialHasTheSameSizesAndIsForgotten(t *testing.T) {
	var topics []string
	for i := range 501 {
		topics = append(topics, fmt.Sprintf(`{"name":"t%d","produce":"%dkB/s","settings":{"retention.ms":"1d"}}`, i, 10+i))
	}
	d := decode(t, describe(strings.Join(topics, ","), ""))
	memo.ClearAll()
	_, trial, err := SimulateSizes(d.AsTrial(), nil)
	require.NoError(t, err)
	_, kept, err := SimulateSizes(d, nil)
	require.NoError(t, err)
	_, next, err := SimulateSizes(d.AsTrial(), nil)
	require.NoError(t, err)
	assert.Equal(t, kept, trial)
	assert.NotSame(t, &trial.Profiles[0].High[0], &kept.Profiles[0].High[0], "a trial adds nothing to the table")
	assert.Same(t, &kept.Profiles[0].High[0], &next.Profiles[0].High[0], "a trial reads the table")
}

const (
	growingLog = `"produce.growth":"8%"` // from 86 GB per day at 1000 kB/s
	tieredLog  = `"remote.storage.enable":"true"`
)

// logUnder simulates one partition with some settings and a size limit, which may be "". That of a tiered log is its local one.
func logUnder(t require.TestingT, kBPerSecond int, settings, limit string) simulated {
	switch {
	case limit == "":
	case strings.Contains(settings, tieredLog):
		settings += fmt.Sprintf(`,"local.retention.bytes":%q`, limit)
	default:
		settings += fmt.Sprintf(`,"retention.bytes":%q`, limit)
	}
	d, err := Decode([]byte(describe(fmt.Sprintf(`{"name":"t","produce":"%dkB/s","settings":{"retention.ms":"1d",%s}}`, kBPerSecond, settings), "")))
	require.NoError(t, err)
	r, err := topicsOfWorkload(d, nil)
	require.NoError(t, err)
	return r.classes[0].simulated
}

func TestALogBelowItsSizeLimitIsSimulatedOnce(t *testing.T) {
	for _, settings := range []string{growingLog, growingLog + "," + tieredLog, growingLog + "," + tieredLog + `,"steps":"9d remote-down 2h"`} {
		memo.ClearAll()
		first := logUnder(t, 1000, settings, "200GB")
		for limit, isShared := range map[string]bool{"300GB": true, "-1": true, "": true, "50GB": false} {
			log := logUnder(t, 1000, settings, limit)
			assert.Equal(t, isShared, &first.high[0] == &log.high[0], "%s under %s", settings, limit)
			assert.Equal(t, isShared, log.load.Bytes > 80e9, "%s under %s", settings, limit)
		}
	}
}

func TestALogAtItsSizeLimitIsSimulatedOnceForAnyNotation(t *testing.T) {
	memo.ClearAll()
	first := logUnder(t, 1000, growingLog, "50GB")
	assert.Same(t, &first.high[0], &logUnder(t, 1000, growingLog, "50000000000").high[0])
	assert.NotSame(t, &first.high[0], &logUnder(t, 1000, growingLog, "50000000001").high[0])
}

func TestALogDoesNotDependOnTheSizeLimitsBeforeIt(t *testing.T) {
	kinds := []string{
		`"produce.daily":"50,100,150,100"`,
		`"produce.growth":"20%"`,
		`"produce.growth":"20%","segment.ms":"1h","overhead":"10%"`,
		`"topic.peak":"9MB/s","segment.bytes":"100MB"`,
		`"produce.stop":"4d"`,
		`"produce.growth":"20%","steps":"5d retention.bytes=1GB"`,
		`"segment.jitter.ms":"10min","segment.ms":"1h"`,
		`"cleanup.policy":"compact","record.keys":"100000"`,
		`"cleanup.policy":"compact,delete","record.keys":"1000000"`,
		`"cleanup.policy":"compact,delete","record.keys":"10000","produce.growth":"8%"`,
		`"cleanup.policy":"compact,delete","produce.daily":"50,100,150,100"`,
		tieredLog + `,"produce.growth":"20%"`,
		tieredLog + `,"produce.growth":"20%","local.retention.ms":"6h"`,
		tieredLog + `,"produce.growth":"20%","local.retention.ms":"1min","remote.upload.rate":"2MB/s"`,
		tieredLog + `,"produce.growth":"20%","retention.bytes":"10TB"`,
		tieredLog + `,"produce.growth":"20%","local.retention.ms":"6h","steps":"9d remote-down 12h"`,
		tieredLog + `,"produce.daily":"50,100,150,100","local.retention.ms":"1h","steps":"2d remote-down 3d; 4d remote-up"`,
		tieredLog + `,"produce.stop":"4d","segment.jitter.ms":"10min","segment.ms":"1h"`,
		tieredLog + `,"produce.daily":"50,100,150,100","remote.log.manager.copy.max.bytes.per.second":"2MB"`,
	}
	testseed.CheckFew(t, 40, func(t *rapid.T) {
		rate, kind := rapid.IntRange(10, 2000).Draw(t, "kB/s"), rapid.SampledFrom(kinds).Draw(t, "kind")
		memo.ClearAll()
		peak := int64(logUnder(t, rate, kind, "").largestLog)
		limit := func(name string) string { // around the peak, where a mistake would show
			if percent := rapid.SampledFrom([]int64{0, 50, 90, 99, 100, 101, 110, 200, 2000}).Draw(t, name); percent > 0 {
				return fmt.Sprint(peak*percent/100 + rapid.Int64Range(0, 1).Draw(t, "more"))
			}
			return ""
		}
		earlier, own := limit("earlier"), limit("own")
		memo.ClearAll()
		alone := logUnder(t, rate, kind, own)
		memo.ClearAll()
		logUnder(t, rate, kind, earlier)
		require.Equal(t, alone, logUnder(t, rate, kind, own))
	})
}
