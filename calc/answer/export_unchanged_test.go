package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
)

func TestGuardsAnExportHasOnlyWhatTheUserChanged(t *testing.T) {
	const (
		both   = "listed overrides " // the first has inherited values, and the second lacks them
		longer = "--with orders:retention=9d"
		only   = "--add-config retention.ms=777600000 WARNINGS"
	)
	checkExports(t, map[string]exportCase{
		"an inherited value becomes an override":  {asPlan + both, "^0 WARNINGS UNDO", ""},
		"so it does in the other order":           {asPlan + "overrides listed", "^0 WARNINGS UNDO", ""},
		"so it does beside a change":              {asPlan + both + longer, only, ""},
		"so it does in a resource":                {"--format=all-strimzi " + both + longer, `retention.ms: "777600000"`, "min.insync|segment.bytes"},
		"so it does in that of one topic":         {"--format=strimzi " + both + longer, `retention.ms: "777600000"`, "min.insync|segment.bytes"},
		"a resource keeps what may be overridden": {"--format=strimzi listed " + longer, `segment.bytes: "536870912"`, ""},
		"a broker's default becomes an override":  {asPlan + "tuned orders " + longer, only, ""},
		"the same key is set if it is typed":      {asPlan + "tuned orders --with orders:compression.type=zstd", "--add-config compression.type=zstd WARNINGS", ""},
		"a return to the default is dropped":      {asPlan + "strict listed --with orders:min.insync.replicas=1", "--add-config min.insync.replicas=1 WARNINGS", ""},
		"a table changes an inherited value":      {asPlan + both + "shorter", "--add-config retention.ms=86400000 WARNINGS", ""},
	})
}

func TestGuardsACutIsRepeatedOnlyForTheTopicsThatThePlanCuts(t *testing.T) {
	const (
		used   = "brokers=6 disk=2TB disk.used=93% retention.ms=7d replication.factor=3 "
		clicks = asPlan + "--plan=fit " + used + "clicks:topic.size=6TB clicks:retention.ms=7d clicks:partitions=24 --with retention.restore=3d "
	)
	checkExports(t, map[string]exportCase{
		"the cut of one topic is repeated":     {clicks + "clicks:retention.ms=5d", "clicks.*432000000", "repeat"},
		"so it is beside a longer retention":   {clicks + "clicks:retention.ms=5d retention.ms=8d", "clicks.*432000000", "repeat the script"},
		"a spared topic is cut with all":       {clicks + "retention.ms=5d", "repeat the script for each topic that the plan does not list", `for each topic\.`},
		"a cut of the local data is made once": {used + "remote.storage.enable=true local.retention.ms=5d --with local.retention.ms=2d restore=3d", `repeat the script for each topic\.`, ""},
		"a cut of all data reaches each topic": {used + "--with retention.ms=5d restore=3d", `repeat the script for each topic\.`, ""},
	})
}

// drawListings returns the outputs of kafka-log-dirs.sh and kafka-topics.sh for three brokers. Neither shows a rack.
func drawListings(random *rand.Rand) (sizes, topics string) {
	const partitions = 18
	var logs [3][2][]string
	topics = fmt.Sprintf("Topic: a\tPartitionCount: %d\tReplicationFactor: 2\tConfigs: retention.ms=-1\n", partitions)
	for n := range partitions {
		size := (5 + random.IntN(60)) << 30
		for _, broker := range []int{n % 3, (n + 1) % 3} {
			dir := random.IntN(5) / 4
			logs[broker][dir] = append(logs[broker][dir], fmt.Sprintf(`{"partition":"a-%d","size":%d,"offsetLag":0,"isFuture":false}`, n, size))
		}
		topics += fmt.Sprintf("\tTopic: a\tPartition: %d\tLeader: %d\tReplicas: %[2]d,%[3]d\tIsr: %[2]d,%[3]d\n", n, n%3+1, (n+1)%3+1)
	}
	var brokers []string
	for i, dirs := range logs {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/a","error":null,"partitions":[%s]},{"logDir":"/b","error":null,"partitions":[%s]}]}`,
			i+1, strings.Join(dirs[0], ","), strings.Join(dirs[1], ",")))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n", topics
}

// Without the racks, only moves within brokers are exported. Unless the export asks for the racks, the answer must have the level of those.
func TestTheLevelWithoutRacksIsThatOfTheExportedMoves(t *testing.T) {
	t.Parallel()
	var exported, lacking int
	for seed := range testsize.Pick(40, 200) {
		sizes, topics := drawListings(rand.New(rand.NewPCG(uint64(seed), 2)))
		a, o := rolloutAfter(t, load("disk=1400GB a:topic.produce=0", sizes, topics), "placement=balanced")
		require.False(t, o.CrossesBrokers, seed)
		if o.LacksRacks {
			lacking++
			assert.Less(t, a.Fullest.Peak, o.Peak.Used, seed)
		} else {
			exported++
			assert.InEpsilon(t, int64(o.Peak.Used), int64(a.Fullest.Peak), 0.001, seed)
		}
	}
	assert.Positive(t, exported)
	assert.Positive(t, lacking)
}
