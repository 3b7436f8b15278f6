package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// The level by hand is today's, plus the growth so far, plus the extra records. It is highest when the first of those expire.
func TestALoadBesideAGrowthIsOneCalculation(t *testing.T) {
	t.Parallel()
	for seed := range uint64(6) {
		r := rand.New(rand.NewPCG(seed, 1))
		const disk = 4e12
		used, growth := float64(40+r.IntN(20)), 0.3+0.4*r.Float64() // in percent of a disk
		kept, lasts := float64(5+r.IntN(6)), float64(1+r.IntN(4))
		peak := []float64{75, 90, 115}[seed%3]
		factor := 1 + (peak-used-growth*kept)/lasts/(used/kept+growth)
		today := fmt.Sprintf("brokers=6 disk=4TB replicas=3 disk.used=%g%% retention=%gd disk.growth=%.0fB/day", used, kept, growth*disk/100)
		sale := fmt.Sprintf("throughput=%.3fx for=%gd", factor, lasts)
		b, asked := changed(t, today, sale), today+" --with "+sale

		require.Len(t, b.Rows, 3, asked)
		assert.InDelta(t, peak, 100*float64(b.Rows[1].Peak)/disk, 1.5, asked)
		assert.Equal(t, b.Rows[1].Peak, b.Transition.Highest, asked)
		if peak < 100 {
			assert.InDelta(t, (100-used)/growth, float64(b.Full.At/units.Day), 1.5, "the records of the load have expired by then: %s", asked)
		}
		var keys []string
		for _, fix := range b.Fixes {
			assert.NotContains(t, strings.Join(fix.Settings, " "), "horizon", asked)
			if strings.Contains(fix.Effect, "through the load") {
				keys = append(keys, strings.Split(fix.Settings[0], "=")[0])
				fixed := changed(t, today, sale+" "+strings.Join(fix.Settings, " "))
				assert.InDelta(t, 78, 100*float64(fixed.Rows[1].Peak)/float64(fixed.Rows[1].Size), 2.01, "%s %v", asked, fix.Settings)
				assert.Regexp(t, `Apart from the load, .*full after \d+\sdays`, fixed.Reading, "the date of the growth stays: %s %v", asked, fix.Settings)
			}
		}
		assert.ElementsMatch(t, [][]string{nil, {"for", "throughput", "retention.ms"}, {"for", "throughput", "retention.ms", "disk"}}[seed%3], keys, asked)
	}
}

func TestALoadThatHasEndedIsNotStillGrowing(t *testing.T) {
	t.Parallel()
	for change, grows := range map[string]bool{
		"for=2d horizon=4d": false, "for=2d horizon=2d": false, "for=3d horizon=2d": true, "for=2d retention=30d horizon=4d": true,
	} {
		b := changed(t, halfFull, "throughput=1.5x "+change)
		assert.Equal(t, grows, strings.Contains(b.Headline, "still growing"), "%s: %s", change, b.Headline)
		assert.Regexp(t, `(for the next|within) [24]\sdays`, b.Headline, change)
	}
}

func TestGuardsAFixForOneAssumedReplicaSaysSo(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=4TB a:throughput=9MB/s a:retention=7d a:partitions=12 a:replicas=3" // 68 %
	const topic = "new:retention=30d new:partitions=12 "
	for _, load := range []string{"new:throughput=2TB/day new:for=2d", "new:throughput=5TB/day new:for=2d", "new:throughput=140GB/day", "new:throughput=400GB/day"} {
		for replicas, isAssumed := range map[string]bool{"": true, " new:replicas=1": false, " new:replicas=3": false} {
			b := changed(t, today, topic+load+replicas)
			require.NotEmpty(t, b.Fixes, load+replicas)
			for _, fix := range b.Fixes {
				assert.Equal(t, isAssumed, strings.Contains(fix.Effect, "only with 1 replica"), "%s%s: %v", load, replicas, fix)
			}
		}
	}
}

func TestTheHintsForABackfillKeepWhatWasTyped(t *testing.T) {
	t.Parallel()
	today := load("brokers=6 disk=4TB a:throughput=9MB/s b:throughput=1MB/s retention=7d")
	for change, says := range map[string]string{
		"new:throughput=2TB/day new:duration=2d new:partitions=12": "to end the changed throughput, use new:for=2d",
		"throughput=2x sale.days=4":                                "to end the changed throughput, use for=4d",
	} {
		_, err := answer.Ask(t.Context(), today, answer.Compare{With: today.With(nil, pairs(change)...)})
		var invalid *answer.Invalid
		require.ErrorAs(t, err, &invalid, change)
		assert.True(t, slices.ContainsFunc(invalid.Problems, func(p answer.Problem) bool { return strings.Contains(p.Text+p.Hint, says) }), invalid.Problems)
	}
}

// Release 0.22.0 wrote these links. The same settings are refused where they are typed.
func TestStoredLinksWithARefusedLoadStillOpen(t *testing.T) {
	t.Parallel()
	for fragment, says := range map[string]string{
		"v=1&view=cluster&c-source=scenario&all.topics=v%3D1%26replication.factor%3D3%26retention.ms%3D5d%26burst.for%3D2d&typed=v%3D1%26:disk.used:%3D50%2525&spread=auto&throughput.factor=2x&baseline.plan=v%3D1%26view%3Dcluster%26c-source%3Dscenario%26spread%3Dauto%26all.topics%3Dv%253D1%2526replication.factor%253D3%2526retention.ms%253D5d%26replication.factor%3D3%26brokers%3D6%26disk%3D2TB%26retention.ms%3D5d%26disk.used%3D50%2525&replication.factor=3&brokers=6&disk=2TB&burst.for=2d&retention.ms=5d": `full after 4\sdays 23\shours`,
		"v=1&view=cluster&c-source=scenario&all.topics=v%3D1%26replication.factor%3D3%26retention.ms%3D5d%26produce%3D1MB/s&typed=v%3D1%26:disk.used:%3D50%2525&spread=auto&baseline.plan=v%3D1%26view%3Dcluster%26c-source%3Dscenario%26spread%3Dauto%26all.topics%3Dv%253D1%2526replication.factor%253D3%2526retention.ms%253D5d%26replication.factor%3D3%26brokers%3D6%26disk%3D2TB%26retention.ms%3D5d%26disk.used%3D50%2525&replication.factor=3&brokers=6&disk=2TB&produce=1MB/s&retention.ms=5d":                    `reaches 99\s%`,
	} {
		state, problems := link.Parse(fragment)
		require.Empty(t, problems)
		b := ask(t, answer.LoadDocument(planlink.Read(state), answer.Input{}), answer.Cluster{}).Brief()
		assert.Regexp(t, says, strings.Join(strings.Fields(b.Headline), " "))
	}
}

// A horizon ends the simulation, and later dates continue its last level.
func TestAHorizonNeverKeepsTheRecordsOfALoad(t *testing.T) {
	t.Parallel()
	fullAfter := regexp.MustCompile(`full after (\d+)\sdays`)
	for seed := range uint64(12) {
		r := rand.New(rand.NewPCG(seed, 2))
		kept, lasts, used := 3+r.IntN(6), 1+r.IntN(3), 40+r.IntN(15)
		today := fmt.Sprintf("brokers=6 disk=4TB replicas=3 disk.used=%d%% retention=%dd disk.growth=12GB/day", used, kept)
		sale := fmt.Sprintf("throughput=1.4x for=%dd horizon=%dd", lasts, kept+lasts+r.IntN(4))
		b := changed(t, today, sale)

		found := fullAfter.FindStringSubmatch(strings.Join(b.Findings, " "))
		require.NotNil(t, found, "%s --with %s: %v", today, sale, b.Findings)
		days, _ := strconv.Atoi(found[1])
		assert.InDelta(t, float64(100-used)*40/12, days, 3, "%s --with %s", today, sale)
	}
}

func TestALoadIsNotBlamedForTheGrowth(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=4TB replicas=3 disk.used=58% retention=7d disk.growth="
	for change, isSaid := range map[[2]string]bool{{"12GB/day", "1.2x"}: true, {"12GB/day", "3x"}: true, {"1GB/day", "1.2x"}: false} {
		b := changed(t, today+change[0], "for=2d throughput="+change[1])
		assert.Equal(t, isSaid, strings.Contains(oneLine(b.Reading), "Apart from the load, a disk is above the 80 % limit after 73 days"), change)
		assert.NotContains(t, b.Headline, "73", "the headline is about the load: %v", change)
	}
}

func TestMoreBrokersHoldALoadAndALaterGrowthInTheSameRoom(t *testing.T) {
	t.Parallel()
	const today, sale = "brokers=6 disk=4TB replicas=3 disk.used=58% retention=7d disk.growth=12GB/day", "throughput=4x for=18h"
	fixes := changed(t, today, sale).Fixes
	i := slices.IndexFunc(fixes, func(fix answer.Fix) bool { return strings.HasPrefix(fix.Settings[0], "brokers=") })
	require.GreaterOrEqual(t, i, 0)
	assert.Equal(t, []string{"brokers=13"}, fixes[i].Settings) // 6 × (2.32 TB + 365 × 12 GB) ÷ 3.2 TB is 12.6
}
