package answer_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

// adviceForms describe the same cluster, whose disks are about half full.
func adviceForms(days int) map[string]string {
	const shared = "brokers=6 disk=2TB replicas=3 "
	orders := fmt.Sprintf("orders:retention=%dd orders:partitions=12 ", days)
	rate := fmt.Sprintf("orders:throughput=%dGB/d ", 800/days)
	const logs = "logs:retention=2d logs:partitions=12 "
	return map[string]string{
		"typed":    shared + orders + rate + logs + "logs:throughput=600GB/d",
		"measured": shared + orders + logs + "orders:topic.size=2.4TB logs:topic.size=3.6TB",
		"usage":    shared + orders + rate + "disk.used=50% retention=2d",
	}
}

func shareAfter(b answer.Brief) float64 {
	for _, bar := range b.Bars {
		if !bar.Aside {
			return float64(bar.Peak) / float64(bar.Size)
		}
	}
	return 0
}

func TestFirstFixIsTheMostOfTheChangeThatFits(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(130, 4))
	for range testsize.Pick(1, 4) {
		days, times := 2+random.IntN(6), 3+random.IntN(4)
		for form, today := range adviceForms(days) {
			for key, change := range map[string]string{
				"orders:retention.ms":  fmt.Sprintf("orders:retention=%dd", days*times),
				"orders:throughput":    fmt.Sprintf("orders:throughput=%dx", times),
				"throughput":           fmt.Sprintf("throughput=%dx", times),
				"fraud:retention.ms":   fmt.Sprintf("fraud:throughput=%dMB/s fraud:partitions=12 fraud:retention=9d", times),
				"_state:topic.produce": fmt.Sprintf("_state:throughput=%dMB/s _state:partitions=12 _state:retention=9d", times),
			} {
				b, name := comparedClusters(t, today, change), form+" "+change
				assert.Regexp(t, `^(Above the 80 % limit|A disk is full) after \d`, b.Headline, name)
				assert.NotContains(t, b.Cause, "logs", name)
				require.NotEmpty(t, b.Fixes, name)
				fix := strings.Join(b.Fixes[0].Settings, " ")
				assert.Regexp(t, `^`+key+`=\S+$`, fix, name)
				assert.False(t, b.Fixes[0].DeletesRecords, name)

				fixed := comparedClusters(t, today, change+" "+fix)
				assert.Regexp(t, `^The change fits at`, fixed.Headline, name)
				assert.InDelta(t, 0.78, shareAfter(fixed), 0.02, name)
				assert.Empty(t, fixed.Fixes, name)
			}
		}
	}
}

func TestAnAssumedRetentionGivesNeitherADateNorAFix(t *testing.T) {
	t.Parallel()
	for _, data := range []string{"disk.used=70%", "topic.size=8.4TB partitions=12", "throughput=400GB/d partitions=12"} {
		for retention, isAssumed := range map[string]bool{"": true, "retention=7d": false} {
			today := "brokers=6 disk=2TB replicas=3 " + data + " " + retention
			b := comparedClusters(t, today, "throughput=2x")
			assert.Equal(t, isAssumed, b.Undated, today)
			assert.Equal(t, isAssumed, !strings.Contains(fmt.Sprint(b.Headline, b.Bars), "after"), today)
			assert.Equal(t, isAssumed, !strings.Contains(fmt.Sprint(comparedClusters(t, today, "retention=14d").Fixes), "retention."), today)
		}
	}
}

func TestConfirmingASteadyUsageChangesNoFigure(t *testing.T) {
	t.Parallel()
	forms := adviceForms(4)
	const state = " state:cleanup.policy=compact state:topic.size=600GB state:partitions=6"
	for _, today := range []string{forms["measured"], forms["usage"], forms["measured"] + state} {
		for change, status := range map[string]string{"orders:retention=5d": "ok", "orders:retention=11d": "tight"} {
			open, confirmed := comparedClusters(t, today, change), comparedClusters(t, today+" today=steady-state", change)
			assert.Equal(t, status, confirmed.Status, today)
			if status == "ok" {
				assert.Equal(t, "unknown", open.Status, today)
				assert.Equal(t, confirmed.Headline+", if today's usage has stopped growing", open.Headline)
			} else { // a verdict above the limit asks for nothing
				assert.Equal(t, [2]string{status, confirmed.Headline}, [2]string{open.Status, open.Headline}, today)
			}
			assert.Equal(t, open.Bars, confirmed.Bars, today)
			assert.Equal(t, open.Fixes, confirmed.Fixes, today)
		}
	}
	for today, change := range map[string]string{
		state: "state:min.compaction.lag.ms=30d",
		" audit:retention=-1 audit:topic.size=600GB audit:partitions=6": "orders:retention=5d",
	} {
		assert.Equal(t, "unknown", comparedClusters(t, forms["measured"]+" today=steady-state"+today, change).Status, today)
	}
}

func TestEveryScreenSaysOnceHowToConfirmASteadyUsage(t *testing.T) {
	t.Parallel()
	today := load(adviceForms(4)["measured"])
	a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("orders:retention=5d")...))
	require.NoError(t, err)
	for _, terminal := range []answer.Terminal{{}, {Strict: true}, {Details: true}} {
		var screen strings.Builder
		require.NoError(t, terminal.Write(&screen, a))
		assert.Contains(t, screen.String(), ", if today's usage has stopped growing\n")
		assert.Regexp(t, `or today=steady-state, to remove the\s+condition`, screen.String())
		assert.Equal(t, terminal.Details, strings.Contains(screen.String(), "oldest.record=AGE"))
		assert.NotContains(t, screen.String(), "Next     today=steady-state", "the hint stands once")
	}
}

func TestSolvedChangeJustFits(t *testing.T) {
	t.Parallel()
	const change = "fraud:throughput=5MB/s fraud:partitions=12 fraud:retention=2d"
	for form, settings := range adviceForms(4) {
		for _, q := range []answer.Size{
			{For: sizing.Disk}, {For: sizing.Retention}, {For: "throughput"}, {For: sizing.Retention, Topic: "orders"}, {For: "throughput", Topic: "orders"},
		} {
			q.Baseline, q.AnswerOnly = load(settings), true
			a := ask(t, q.Baseline.With(nil, pairs(change)...), q)
			require.Len(t, a.Plan().Solved, 1, form)
			solved := a.Plan().Solved[0]
			assert.True(t, strings.HasPrefix(solved.Target(), q.Topic), solved)
			assert.NotContains(t, a.Brief().Headline, "delet", form)
			assert.InDelta(t, 0.79, shareAfter(comparedClusters(t, settings, change+" "+solved.Target()+"="+solved.Value)), 0.01, "%s %s", form, solved)
		}
	}
}

func TestTheOrderOfAChangeIsNamed(t *testing.T) {
	t.Parallel()
	const tiering = " orders:remote.storage.enable=true orders:local.retention.ms=6h"
	for form, today := range adviceForms(4) {
		assert.Contains(t, comparedClusters(t, today, "orders:replicas=4 orders:retention=1d").Headline, "reassign after the deletion", form)
		assert.Contains(t, comparedClusters(t, today, "orders:replicas=4").Headline, "after a reassignment", form)

		b := comparedClusters(t, today, "brokers=3 disk=1.9TB"+tiering)
		assert.Equal(t, "fails", b.Status, form)
		require.NotEmpty(t, b.Fixes, form)
		assert.Contains(t, b.Fixes[0].Effect, "once the uploads have finished", form)
		assert.NotContains(t, fmt.Sprint(comparedClusters(t, today, "brokers=3 disk=1.3TB"+tiering).Fixes), "uploads", form)
	}
}

func TestBothPlacementsOfASolutionHoldTodaysData(t *testing.T) {
	t.Parallel()
	today := load("brokers=4 disk=4TB replicas=2 partitions=3 retention=2d a:throughput=1TB/d b:throughput=500GB/d")
	for _, change := range []string{"throughput=0.2x", "throughput=0"} {
		var out bytes.Buffer
		require.NoError(t, ask(t, today.With(nil, pairs(change)...), answer.Size{For: sizing.Disk, Baseline: today}).Write(&out, answer.JSON))
		type solution struct {
			DiskBytes      *int64    `json:"disk_bytes"`
			OtherPlacement *solution `json:"other_placement"`
		}
		var r solution
		require.NoError(t, json.Unmarshal(out.Bytes(), &r))
		require.NotNil(t, r.OtherPlacement, change)
		assert.GreaterOrEqual(t, int64(min(*r.DiskBytes, *r.OtherPlacement.DiskBytes)), int64(6e12/4), change)
	}
}

func TestPlanGetsTheMostOfARetentionForAllTopics(t *testing.T) {
	t.Parallel()
	const today, orders = "brokers=6 disk=4TB disk.used=60% replication.factor=3 ", "orders topic.produce=5MB/s partitions=12 retention.ms="
	for own, want := range map[string]string{"6d": `^retention.ms=9\dh$`, "3d": `^retention.ms=10\dh orders:retention.ms=3d$`} {
		plan := typedPlan(today+"retention.ms=6d", orders+own)
		plan.Baseline = new(typedPlan(today+"retention.ms=3d", orders+"3d"))
		assert.Regexp(t, want, strings.Join(askPlan(t, plan).Brief().Fixes[0].Settings, " "))
	}
}

func TestProposedBrokersHoldWhenTheyAreEntered(t *testing.T) {
	t.Parallel()
	const shared, change = "brokers=5 disk=2.4TB replicas=3 clicks:throughput=4.4MB/s retention=3d ", "clicks:throughput=11MB/s "
	for _, rest := range []string{"disk.used=53.5%", "logs:throughput=3.9MB/s", "logs:topic.size=3TB"} {
		for _, fix := range comparedClusters(t, shared+rest, change).Fixes {
			assert.Contains(t, comparedClusters(t, shared+rest, change+strings.Join(fix.Settings, " ")).Headline, " fits ", "%s %s", rest, fix.Settings)
		}
		today := load(shared + rest)
		solved := ask(t, today.With(nil, pairs(change)...), answer.Size{For: sizing.Brokers, Baseline: today, AnswerOnly: true}).Plan().Solved
		assert.Equal(t, "7", solved[0].Value, "11.6 TB on disks that may hold 1.92 TB: %s", rest)
		assert.Contains(t, comparedClusters(t, shared+rest, change+"brokers="+solved[0].Value).Headline, " fits ", rest)
	}
}

func TestTodaysBrokersNeedNoReassignment(t *testing.T) {
	t.Parallel()
	for form, today := range adviceForms(4) {
		kept := comparedClusters(t, today+" max.disk.usage=55%", "brokers=3")
		assert.Regexp(t, `\[brokers=6\] [^}]*today's brokers`, fmt.Sprint(kept.Fixes), form)
		assert.NotContains(t, fmt.Sprint(comparedClusters(t, today, "brokers=3").Fixes), "today's brokers", form)
	}
}

func TestAnUnlimitedTopicIsOnlyTheCauseIfItFillsTheDisk(t *testing.T) {
	t.Parallel()
	const ledger = "ledger:retention=-1 ledger:partitions=6 horizon=1y ledger:throughput="
	for form, today := range adviceForms(4) {
		assert.Contains(t, comparedClusters(t, today, ledger+"200kB/s").Headline, "ledger", form)
		assert.NotContains(t, comparedClusters(t, today, ledger+"10kB/s orders:throughput=5x").Headline, "ledger", form)
	}
}

func TestOnlyANewClusterIsToldToCreateItsTopics(t *testing.T) {
	t.Parallel()
	today := load("brokers=6 replicas=3 partitions=24 retention=3d throughput=20MB/s")
	changed := today.With(nil, pairs("throughput=3x brokers=18 placement=balanced")...)
	for baseline, isNew := range map[*answer.Scenario]bool{nil: true, today: false} {
		placements := ask(t, changed, answer.Size{For: sizing.Disk, Baseline: baseline}).Plan().Placements
		require.Len(t, placements, 2)
		assert.Equal(t, isNew, strings.Contains(placements[0].Note, "create the topics"), placements[0].Note)
	}
}
