package answer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/inventory"
)

// threeListedDisks is a broker with six replicas of 100 GB on each of three disks of 1 TB. Before Kafka 3.3, the listing has no capacity.
func threeListedDisks(hasCapacity bool) answer.Input {
	topics := "Topic: orders\tPartitionCount: 18\tReplicationFactor: 1\tConfigs: retention.ms=259200000\n"
	capacity, settings := "", "racks=1 disk=3TB"
	if hasCapacity {
		capacity, settings = `"totalBytes":1000000000000,"usableBytes":400000000000,`, "racks=1"
	}
	var dirs []string
	for i, path := range []string{"/a", "/b", "/c"} {
		var logs []string
		for n := 6 * i; n < 6*(i+1); n++ {
			topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: 1\tReplicas: 1\tIsr: 1\n", n)
			logs = append(logs, fmt.Sprintf(`{"partition":"orders-%d","size":100000000000,"offsetLag":0,"isFuture":false}`, n))
		}
		dirs = append(dirs, fmt.Sprintf(`{"logDir":%q,"error":null,%s"partitions":[%s]}`, path, capacity, strings.Join(logs, ",")))
	}
	sizes := `{"version":1,"brokers":[{"broker":1,"logDirs":[` + strings.Join(dirs, ",") + "]}]}"
	return answer.Input{Settings: pairs(settings), Files: []inventory.Source{{Name: "topics", Data: []byte(topics)}, {Name: "sizes", Data: []byte(sizes)}}}
}

func TestTheRemainingDisksReceiveTheReplicasOfARemovedOne(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(5, 6))
	for n := range testsize.Pick(6, 36) {
		count, paths := 1+random.IntN(4), []string{"/a", "/b", "/c", "/new"}
		random.Shuffle(len(paths), func(i, k int) { paths[i], paths[k] = paths[k], paths[i] })
		if n%3 > 0 { // a count keeps the first ones
			slices.Sort(paths)
		}
		changes := []string{"log.dirs=" + strings.Join(paths[:count], ","), fmt.Sprint("log.dirs=", count), fmt.Sprint("volumes=", count)}[n%3]
		today := answer.Load(threeListedDisks(n%2 == 0))
		a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs(changes)...))
		if changes == "log.dirs=/new" { // it may be a misspelling
			assert.Error(t, err)
			continue
		}
		require.NoError(t, err, changes)
		for i, path := range paths {
			assert.Equal(t, i >= count && path != "/new", strings.Contains(a.Brief().Cause, path), "%s removes %s", changes, path)
		}
		after := barOf(t, a.Brief(), "After")
		assert.EqualValues(t, 1e12, after.Size, changes)
		assert.InEpsilon(t, 1.8e12/float64(min(count, 3)), float64(after.Peak), 0.02, "%s; Kafka moves nothing to a fourth disk", changes)
		assert.NotContains(t, written(t, a, answer.Text), "--format reassignment", "%s has no exported moves", changes)
	}
}

func TestABrokerThatIsDownNeedsNoNewDisk(t *testing.T) {
	t.Parallel()
	in := threeListedDisks(true)
	in.Files[0].Data = []byte(strings.NewReplacer("Replicas: 1", "Replicas: 1,2", "Factor: 1", "Factor: 2").Replace(string(in.Files[0].Data)))
	for changes, adds := range map[string]bool{"log.dirs=2": false, "log.dirs=4": true} {
		assert.Equal(t, adds, strings.Contains(change(t, "racks=1", changes, in.Files...).Cause, "new disk"), changes)
	}
	today := answer.Load(in)
	_, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("log.dirs=/b,/c")...))
	assert.ErrorContains(t, err, "log.dirs", "the paths of that broker are unknown")
}

func TestTodaysLogDirsMustIncludeTheListedOnes(t *testing.T) {
	t.Parallel()
	_, err := answer.Ask(t.Context(), answer.Load(threeListedDisks(true)).With(nil, pairs("log.dirs=/a,/b")...), answer.Cluster{})
	assert.ErrorContains(t, err, "/c")
}

func TestMisspelledPathsReplaceNoDisks(t *testing.T) {
	t.Parallel()
	today := answer.Load(threeListedDisks(true))
	_, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("log.dirs=/A,/B")...))
	assert.ErrorContains(t, err, "log.dirs")
}

func TestGuardsADiskWithReplicasIsNotCalledReadyForRemoval(t *testing.T) {
	t.Parallel()
	today := answer.Load(threeListedDisks(true))
	for changes, removes := range map[string]bool{
		"log.dirs=/a,/c": true, "log.dirs=/a,/c disk=4TB": true, "volumes=2": true, "log.dirs=/a,/b,/new": true, "log.dirs=/c,/b,/a": false,
	} {
		m, err := changeTo(today, changes).Moves(t.Context())
		require.NoError(t, err, changes)
		assert.Equal(t, removes, m.Incomplete, changes)
		assert.Equal(t, removes, strings.Contains(fmt.Sprint(m.Warnings), rollout.FewerDirs), changes)
		assert.Empty(t, m.Text, changes)
	}

	plan, err := today.NewDocument()
	require.NoError(t, err)
	plan.Cluster = plan.Cluster.With("log.dirs", "2")
	p, err := answer.ExportPlacement(t.Context(), answer.LoadDocument(plan, threeListedDisks(true)), nil)
	require.NoError(t, err)
	assert.Equal(t, answer.Placement{Title: p.Title, Missing: []string{rollout.FewerDirs}, Incomplete: true}, p, "no figures, and no request for a scan")
	assert.Contains(t, p.Title, "Empty")
}

// Only one of three brokers has the log directory /c, and a replica in it.
func TestGuardsADiskOfAnyBrokerIsNotRemovedWithItsReplicas(t *testing.T) {
	t.Parallel()
	for broker := 1; broker <= 3; broker++ {
		files := twoListings("1,2,3", "1,2 1,2", "2,3 2,3")
		start := fmt.Sprintf(`{"broker":%d,"logDirs":[`, broker)
		files[1] = strings.Replace(files[1], start+`{"logDir":"/a"`, start+`{"logDir":"/a","error":null,"partitions":[]},{"logDir":"/c"`, 1)
		m, err := changeTo(load("racks=1 disk=2TB", files...), "log.dirs=/a,/b placement=balanced").Moves(t.Context())
		require.NoError(t, err, broker)
		assert.True(t, m.Incomplete, broker)
		assert.Contains(t, fmt.Sprint(m.Warnings), rollout.FewerDirs, broker)
		assert.Empty(t, m.Text, broker)
	}
}
