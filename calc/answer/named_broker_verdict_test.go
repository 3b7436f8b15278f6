package answer_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// ringCluster returns a cluster with one topic, whose partitions each have three neighboring brokers.
func ringCluster(brokers, racks int) *movingCluster {
	c, assignment := idleCluster(brokers, racks, 1), make([][]int32, brokers)
	for n := range assignment {
		for k := range 3 {
			assignment[n] = append(assignment[n], int32(firstBrokerID+(n+k)%brokers))
		}
	}
	c.addKept("orders", terabyte/20, assignment...)
	return c
}

func compareWith(t *testing.T, today *answer.Scenario, change string) (*answer.Answer, error) {
	return answer.Ask(t.Context(), today, answer.Compare{With: today.With(nil, pairs(change)...)})
}

func TestGuardsAComparisonOfOneTopicKeepsTheRemoval(t *testing.T) {
	t.Parallel()
	c := ringCluster(4, 1)
	for _, today := range []*answer.Scenario{
		c.idle(), load("brokers=4 throughput=0", c.file()), load("racks=1 disk=1TB throughput=0", c.listings()...),
	} {
		_, err := compareWith(t, today, "remove_broker=101,102")
		assert.ErrorContains(t, err, "has 3 replicas, but the change leaves 2 brokers")
	}
	for _, typed := range []string{"throughput=1MB/s", "throughput=1MB/s brokers=5 disk=9TB"} {
		_, err := compareWith(t, load(typed), "remove_broker=2")
		assert.ErrorContains(t, err, "needs the real replicas", typed)
	}
	a, err := compareWith(t, c.idle(), "remove_broker=101")
	require.NoError(t, err)
	assert.Equal(t, "ok", a.Brief().Status)
	assert.InEpsilon(t, 0.2, float64(a.Fullest.Peak)/float64(terabyte), 0.01)
}

// Someone who replaces one of three brokers needs the new broker first, and not fewer replicas.
func TestGuardsTooFewRemainingBrokersAskForTheNewOneFirst(t *testing.T) {
	t.Parallel()
	for brokers := 3; brokers <= 4; brokers++ {
		c := ringCluster(brokers, 1)
		for _, today := range []*answer.Scenario{c.idle(), load("racks=1 disk=1TB throughput=0", c.listings()...)} {
			for _, change := range []string{"remove_broker=102", fmt.Sprintf("brokers=%d", brokers-1)} {
				_, compared := compareWith(t, today, change)
				_, exported := changeTo(today, change).Moves(t.Context())
				if brokers == 4 {
					assert.NoError(t, errors.Join(compared, exported), change)
					continue
				}
				for _, err := range []error{compared, exported} {
					require.Error(t, err, change)
					assert.Regexp(t, `the change leaves 2 brokers; keep more brokers, or first add the new ones|^brokers=2: .*; use 3$`, err.Error())
					assert.NotContains(t, err.Error(), "lower the replication factor", change)
				}
			}
		}
	}
}

func TestGuardsASecondRemovalDoesNotReplaceTheFirst(t *testing.T) {
	t.Parallel()
	c := ringCluster(6, 1)
	const hint = "remove_broker=102,105"
	_, err := changeTo(c.idle(), "remove_broker=105 remove_broker=102").Moves(t.Context())
	assert.ErrorContains(t, err, hint)
	_, err = changeTo(load("remove_broker=102", c.file()), "remove_broker=105").Moves(t.Context())
	assert.ErrorContains(t, err, hint)
	_, err = answer.ExportMoves(t.Context(), load("remove_broker=102 remove_broker=105", c.file()), nil)
	assert.ErrorContains(t, err, hint)

	m, _, said := movesFor(t, c.idle(), "remove_broker=102,105 remove_broker=105,102")
	assert.False(t, m.Incomplete, said)
}

func TestGuardsARemovalFitsOnlyIfItsExportEmptiesTheBroker(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		brokers, racks int
		change, reason string
		prepare        func(*movingCluster)
	}{
		{6, 3, "remove_broker=102", "", nil},
		{6, 3, "remove_broker=102", "", func(c *movingCluster) { c.broker(102).LogDirs[0].Cordoned = true }},
		{4, 3, "remove_broker=102", "would lose its last broker", nil},
		{6, 3, "remove_broker=102,105", "would lose its last broker", nil},
		{6, 3, "remove_broker=102", "more replicas would share a rack", func(c *movingCluster) { c.broker(105).LogDirs[0].Cordoned = true }},
		{4, 1, "remove_broker=102", "the destination accepts no replica", func(c *movingCluster) { c.broker(104).LogDirs[0].Cordoned = true }},
		{5, 1, "remove_broker=102", "is down", func(c *movingCluster) { c.stop(104) }},
		{5, 1, "remove_broker=102", "a reassignment is in progress", func(c *movingCluster) { startMove(&c.Topics[0].Partitions[0], 101, 105) }},
	} {
		c := ringCluster(tc.brokers, tc.racks)
		if tc.prepare != nil {
			tc.prepare(c)
		}
		a, err := compareWith(t, c.idle(), tc.change)
		require.NoError(t, err)
		m, _, said := movesFor(t, c.idle(), tc.change)
		b := a.Brief()
		require.Equal(t, tc.reason != "", m.Incomplete, said)
		solved := ask(t, c.idle().With(nil, pairs(tc.change)...), answer.Size{For: "disk", Baseline: c.idle()}).Brief()
		assert.Equal(t, tc.reason != "", strings.Contains(solved.Headline, "cannot be emptied"), solved.Headline)
		if tc.reason == "" {
			assert.Equal(t, "ok", b.Status, b.Headline)
			continue
		}
		assert.Equal(t, "fails", b.Status, b.Headline)
		assert.Regexp(t, "cannot be emptied, because .*"+tc.reason, b.Headline)
		assert.Contains(t, said, tc.reason)
		assert.Contains(t, b.Cause, "Do not remove")
		if strings.Contains(tc.reason, "rack") {
			assert.Contains(t, said, "without a cordon")
		}
	}
	for racks, status := range map[string]string{"": "unknown", "racks=1": "ok"} {
		a, err := compareWith(t, load(racks+" disk=1TB horizon=10d throughput=0", ringCluster(4, 1).listings()...), "remove_broker=102")
		require.NoError(t, err)
		assert.Equal(t, status, a.Brief().Status, a.Brief().Headline)
	}
}

func TestGuardsLargerDisksMakeRoomForARemoval(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.addKept("orders", terabyte/4, []int32{101, 102, 103}, []int32{102, 103, 104}, []int32{103, 104, 101}, []int32{104, 101, 102})
	for disk, status := range map[string]string{"": "fails", "disk=1001GB": "tight", "disk=2TB": "ok"} {
		a, err := compareWith(t, c.idle(), "remove_broker=102 "+disk)
		require.NoError(t, err)
		assert.Equal(t, status, a.Brief().Status, "%s: %s", disk, a.Brief().Headline)
		m, _, said := movesFor(t, c.idle(), "remove_broker=102 "+disk)
		assert.Empty(t, m.Text, "today's disks have no room: %s", said)
	}
	c.broker(104).LogDirs[0].Cordoned = true
	a, err := compareWith(t, c.idle(), "remove_broker=102 disk=2TB")
	require.NoError(t, err)
	assert.Contains(t, a.Brief().Headline, "cannot be emptied, because the destination accepts no replica")
}

func TestGuardsABrokerWithAFailedDiskCanBeRemoved(t *testing.T) {
	t.Parallel()
	for failed, check := range map[int32]string{102: "kafka-topics.sh", 106: "kafka-log-dirs.sh"} {
		c := ringCluster(5, 1)
		c.Brokers = append(c.Brokers, idleCluster(6, 1, 1).Brokers[5])
		b := c.broker(failed)
		b.LogDirs = append(b.LogDirs, snapshot.LogDir{Path: "/failed", Error: "KAFKA_STORAGE_ERROR"})
		m, rows, said := movesFor(t, c.idle(), "remove_broker=102")
		require.Len(t, rows, 3, said)
		assert.Contains(t, m.Steps[len(m.Steps)-1].Code, check, "an offline log directory never lists itself as empty")
	}
}

func TestGuardsAComparisonAndItsExportAgreeOnARemoval(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(8, 40) {
		random := rand.New(rand.NewPCG(uint64(seed), 4))
		c := ringCluster(4+random.IntN(4), 1+random.IntN(3))
		c.Brokers[random.IntN(len(c.Brokers))].LogDirs[0].Cordoned = seed%2 == 0
		change := fmt.Sprint("remove_broker=", firstBrokerID+random.IntN(len(c.Brokers)))
		a, err := compareWith(t, c.idle(), change)
		require.NoError(t, err)
		m, _, said := movesFor(t, c.idle(), change)
		assert.Equal(t, m.Incomplete, a.Brief().Status != "ok", "seed %d: %s; %s", seed, a.Brief().Headline, said)
	}
}

func TestGuardsABrokerThatIsBeingEmptiedReceivesNoReplica(t *testing.T) {
	t.Parallel()
	for _, keepsOne := range []bool{false, true} {
		c := idleCluster(4, 1, 1)
		c.addKept("orders", terabyte/10, []int32{101, 103}, []int32{101, 103}, []int32{101, 104}, []int32{104, 103}, []int32{104})
		c.addKept("small", terabyte/1000, []int32{102}, []int32{102})
		startMove(&c.Topics[1].Partitions[0], 102, 104)
		if !keepsOne {
			startMove(&c.Topics[1].Partitions[1], 102, 104)
		}
		const settings = "racks=1 disk=1TB horizon=10d orders:throughput=0 small:throughput=0"
		for _, today := range []*answer.Scenario{load(settings, c.file()), load(settings, c.listings()...)} {
			freed := ask(t, today, answer.Scan{Free: 50 * units.GiB, On: "101:/kafka/0"}).Detail.(*answer.ScanResult).Free
			require.Equal(t, "move", string(freed[0].Kind))
			assert.Equal(t, keepsOne, strings.Contains(strings.Join(freed[0].Commands, " "), `"replicas":[102,`), freed[0].Commands)

			_, rows, said := movesFor(t, today, "remove_broker=101")
			require.Len(t, rows, 3, said)
			assert.Equal(t, keepsOne, strings.Contains(fmt.Sprint(rows), "102"), rows)
		}
	}
}

func TestARemovedBrokerIsNotAssumedToReturn(t *testing.T) {
	t.Parallel()
	c := ringCluster(5, 1)
	c.stop(102)
	for change, warns := range map[string]bool{"remove_broker=102": false, "remove_broker=103": true} {
		a, err := compareWith(t, c.idle(), change)
		require.NoError(t, err)
		_, _, said := movesFor(t, c.idle(), change)
		for _, text := range []string{fmt.Sprint(a.Warnings), said} {
			assert.Equal(t, warns, strings.Contains(text, "assumes that it returns"), "%s: %s", change, text)
		}
	}
}

func TestGuardsARemovalAsksOnlyForTheInputThatItLacks(t *testing.T) {
	const compare = "--advice throughput=0 "
	checkExports(t, map[string]exportCase{
		"its cordon counts as skipped":     {compare + "spare cordon racks=1 disk=2TB --with remove_broker=1", "^0 The change fits", "skipped"},
		"so it does for the last broker":   {compare + "spare last-cordon racks=1 disk=2TB --with brokers=2", "^0 The change fits", "skipped"},
		"small disks hide missing racks":   {compare + "one-disk disk=310GB --with remove_broker=1 disk=200GB", "Missing each broker.s rack", "all brokers and replicas"},
		"racks=1 overrules a file's racks": {"--format=reassignment spare two-racks racks=1 disk=2TB --with remove_broker=1", "^1 .*racks than the files show", "--execute"},
	})
}
