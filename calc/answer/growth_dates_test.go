package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGrowthDatesAChangeWithoutARetention(t *testing.T) {
	t.Parallel()
	const today = "brokers=5 disk=3TB disk.used=58% growth=3%/month "
	for _, c := range [][3]string{
		{"", "throughput=+25%", "A disk is full after about 10 months, and above the 80 % limit after about 3 months"},
		{"retention=1d", "throughput=+25%", "A disk is full after 10 months, and above the 80 % limit after 3 months"},
		{"", "throughput=+10%", "Above the 80 % limit after about 7 months: a disk reaches 91 % within 1 year"},
		{"", "throughput=2x", "The change does not fit: the fullest disk needs 166 %, including a year's growth"},
		{"horizon=2y", "throughput=2x", "including 2 years of growth"},
		{"horizon=400d", "throughput=2x", "including 400 days of growth"},
	} {
		assert.Contains(t, comparedClusters(t, today+c[0], c[1]).Headline, c[2])
	}
	for data, change := range map[string]string{
		"disk.used=58%": "retention=8d", "throughput=4MB/s": "throughput=+40%", "topic.size=8TB": "throughput=6MB/s",
	} {
		b := comparedClusters(t, "brokers=5 disk=3TB replicas=3 partitions=20 growth=5%/month "+data, change)
		assert.NotContains(t, b.Headline, "months", "the level itself rests on the retention: %s", data)
	}
	assert.NotContains(t, comparedClusters(t, "brokers=5 disk=3TB disk.used=58%", "throughput=2x").Headline, "growth")

	b := comparedClusters(t, today+"retention=365d horizon=2y", "throughput=+10%")
	assert.Regexp(t, `365.?d.* for 2 years`, b.Question, "a retention keeps its unit")
}

func TestARoughDateHoldsForShortAndLongRetentions(t *testing.T) {
	t.Parallel()
	fullAfter := regexp.MustCompile(`full after (?:about )?(\d+) months`)
	random := rand.New(rand.NewPCG(1, 2))
	for range 6 {
		used, more := 40+random.IntN(25), 5+random.IntN(70)
		today := fmt.Sprintf("brokers=4 disk=2TB disk.used=%d%% growth=%d%%/month horizon=2y ", used, 4+random.IntN(3))
		change := fmt.Sprintf("throughput=+%d%%", more)
		rough := comparedClusters(t, today, change).Headline
		match := fullAfter.FindStringSubmatch(rough)
		if match == nil {
			assert.Greater(t, used*(100+more), 78*100, "only a change that reaches the limit by itself has no date: %s", rough)
			continue
		}
		assert.Less(t, used*(100+more), 80*100, rough)
		months, _ := strconv.Atoi(match[1])
		for _, retention := range []string{"retention=1d", "retention=30d"} {
			known := fullAfter.FindStringSubmatch(comparedClusters(t, today+retention, change).Headline)
			require.NotNil(t, known, today, change)
			exact, _ := strconv.Atoi(known[1])
			assert.InDelta(t, exact, months, 1, "%s%s --with %s", today, retention, change)
		}
	}
}
