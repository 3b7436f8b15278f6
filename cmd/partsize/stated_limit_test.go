package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A size limit above the average partition names its threshold and the even writes. One that even partitions exceed is a plain loss.
func TestASizeLimitHasAThresholdOrIsALoss(t *testing.T) {
	t.Parallel()
	evenSize := regexp.MustCompile(`With even writes, each partition has ([\d.]+) GB`)
	random := rand.New(rand.NewPCG(1, 5))
	for range 3 {
		rate, days, partitions := 4+random.IntN(13), 2+random.IntN(6), 12*(1+random.IntN(3))
		each := float64(rate*days) * 86.4 / float64(partitions) // in GB
		today := fmt.Sprintf("t:throughput=%dMB/s t:retention=%dd t:partitions=%d t:replicas=3 brokers=6 disk=20TB", rate, days, partitions)
		limit := func(factor float64) string { return fmt.Sprintf("t:retention.bytes=%.0fGB", each*factor) }
		for _, change := range []string{"--with " + limit(1.1), "--with " + limit(3), "disk.growth=100MB/day --with " + limit(10)} {
			assert.Contains(t, briefOfLine(t, "compare "+today+" "+change).Headline, "deletes records if a partition exceeds", change)
			for _, command := range []string{"compare ", "export "} {
				_, out, warnings := runWords(t, command+today+" "+change)
				said := out + " " + warnings
				assert.Regexp(t, `deletes records if a partition exceeds \d`, said)
				assert.NotRegexp(t, `(?i)deletes nothing|permanently|change deletes records`, said)
				figure := evenSize.FindStringSubmatch(said)
				require.NotNil(t, figure, said)
				size, _ := strconv.ParseFloat(figure[1], 64)
				assert.InEpsilon(t, each, size, 0.02, said)
			}
		}
		for _, line := range []string{
			today + " --with " + limit(0.4),
			fmt.Sprintf("%s --with t:partitions=%d %s", today, 4*partitions, limit(0.5)), // today's partitions keep their data
			fmt.Sprintf("%s disk.growth=%.2fGB/day --with %s", today, each*float64(partitions)/200, limit(1.1)),
			fmt.Sprintf("brokers=6 disk=2TB disk.used=70%% replicas=3 retention=%dd --with retention.bytes=%dGB", days, rate),
		} {
			assert.Regexp(t, `^The change deletes records( of t)?\.`, briefOfLine(t, "compare "+line).Headline, line)
		}
		_, _, warnings := runWords(t, "export "+today+" --with "+limit(0.4))
		assert.Contains(t, warnings, "permanently")
	}
}
