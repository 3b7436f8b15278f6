package diff_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	pr "github.com/partsize/partsize/calc/internal/load/pullrequest/changetest"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// listed returns what kafka-topics.sh prints for the topic a, given the brokers of each partition.
func listed(config string, partitions ...string) string {
	text := fmt.Sprintf("Topic: a\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: %s\n",
		len(partitions), strings.Count(partitions[0], ",")+1, strings.ReplaceAll(config, ": ", "="))
	for n, brokers := range partitions {
		leader, _, _ := strings.Cut(brokers, ",")
		text += fmt.Sprintf("\tTopic: a\tPartition: %d\tLeader: %s\tReplicas: %s\tIsr: %[3]s\n", n, leader, brokers)
	}
	return text
}

// logDirs returns what kafka-log-dirs.sh prints if each log directory of 100 GiB has one partition of a with 49 GiB, which is at its limit.
func logDirs(brokers, dirs int) string {
	var all []string
	for b := range brokers {
		var own []string
		for k := range dirs {
			own = append(own, fmt.Sprintf(`{"logDir":"/d%d","totalBytes":%d,"usableBytes":%d,"partitions":[{"partition":"a-%d","size":%d}]}`,
				k, int64(100*units.GiB), int64(51*units.GiB), b*dirs+k, int64(49*units.GiB)))
		}
		all = append(all, fmt.Sprintf(`{"broker":%d,"logDirs":[%s]}`, b, strings.Join(own, ",")))
	}
	return `{"version":1,"brokers":[` + strings.Join(all, ",") + "]}"
}

// checkUsage compares the status and the usage, which are the first two facts.
func checkUsage(t *testing.T, cases []testCase) {
	for _, c := range cases {
		assert.Equal(t, c.want, strings.Join(strings.Split(facts(compare(t, c.Input, nil)), "; ")[:2], "; "), c.name)
	}
}

func TestChangeOfARunningCluster(t *testing.T) {
	t.Parallel()
	const balanced, another = "placement=balanced", ", {id: 1, size: 100Gi}"
	half, growing := pr.Topic("a", 4, 1, limit(50)), pr.Topic("a", 2, 1, limits(50, 70))
	rebalancing := pr.Object("Kafka", "k", "kafka: {}, cruiseControl: {autoRebalance: [{mode: add-brokers}]}")
	const year = "retention.ms: 31536000000, segment.ms: «604800000|604000000»"
	checkUsage(t, []testCase{
		{"fewer brokers", pr.YAML(pr.Pool("p", "«4|3»", volume), half).With(balanced).On(logDirs(4, 1)), "fails, exceeded; 50 → 100"},
		{"fewer listed brokers", pr.YAML(pr.Pool("p", "«4|3»", volume), half).With(balanced).On(listed(limit(50), "0", "1", "2", "3")), "fails, exceeded; 50 → 100"},
		{"fewer volumes", pr.YAML(pr.Pool("p", 2, volume+pr.Removed(another)), half).With(balanced).On(logDirs(2, 2)), "fails, exceeded; 50 → 100"},
		{"the capacity stays with more partitions", pr.YAML(pr.Topic("a", "«2|3»", 1, limits(50, 40))).On(logDirs(2, 1)), "ok; 50 → 80"},
		{"more brokers", pr.YAML(pr.Pool("p", "«2|4»", volume), pr.Topic("a", "«2|4»", 1, limit(50))).With(balanced).On(logDirs(2, 1)), "ok; 50 → 50"},
		{"smaller brokers", pr.YAML(pr.Pool("p", 2, volume), pr.Added(pr.Pool("q", 2, "{id: 0, size: 50Gi}")), pr.Topic("a", 2, 1, limit(50)), pr.Added(pr.Topic("b", 1, 4, limit(60)))).On(logDirs(2, 1)), "fails, exceeded; 0 → 60"},
		{"more volumes", pr.YAML(pr.Pool("p", 2, volume+pr.Added(another)), pr.Topic("a", "«2|4»", 1, limit(50))).With(balanced).On(logDirs(2, 1)), "ok; 50 → 50"},
		{"replicas for the added brokers", pr.YAML(pr.Pool("p", "«2|4»", volume), growing, pr.Added(pr.Topic("b", 1, 4, limit(5)))).On(logDirs(2, 1)), "ok; 50 → 75"},
		{"a rebalance", pr.YAML(rebalancing, pr.Pool("p", "«1|2»", volume), pr.Topic("a", 2, 1, limits(30, 60))).On(listed(limit(30), "0", "0")), "ok; 60 → 60"},
		{"existing replicas stay", pr.YAML(pr.Pool("p", 4, volume), pr.Topic("a", 4, "«1|2»", limits(10, 25))).On(listed(limit(10), "0", "0", "0", "0")), "fails, exceeded; 40 → 100"},
		{"replicas move", pr.Files("a.txt", listed(limit(50), "0", "«1|0»")).With("brokers=2 disk=100GiB"), "fails, exceeded; 50 → 100"},
		{"a short horizon", pr.YAML(pr.Topic("a", 1, 1, year), pr.Added(pr.Topic("b", 1, 1, limit(60)))).With("disk=100GiB horizon=1d").On(sizes), "tight, exceeded; 30 → 90"},
	})
}

// volumes returns what kafka-log-dirs.sh prints for brokers with the given total and free GiB. Each has a partition of a with 9 GiB.
func volumes(brokers ...[2]units.Bytes) string {
	var all []string
	for id, b := range brokers {
		all = append(all, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/d","totalBytes":%d,"usableBytes":%d,"partitions":[{"partition":"a-%[1]d","size":%[4]d}]}]}`,
			id, int64(b[0]*units.GiB), int64(b[1]*units.GiB), int64(9*units.GiB)))
	}
	return `{"version":1,"brokers":[` + strings.Join(all, ",") + "]}"
}

func TestEachMeasuredVolumeGetsItsOwnNewSize(t *testing.T) {
	t.Parallel()
	pool := func(name, size string) string { return pr.Pool(name, 1, "{id: 0, size: "+size+"Gi}") }
	unequal := volumes([2]units.Bytes{400, 391}, [2]units.Bytes{100, 91})
	for name, c := range map[string]struct {
		pr.Input
		want []units.Bytes
	}{
		"it has grown already":   {pr.YAML(pool("p", "«100|200»")).On(volumes([2]units.Bytes{200, 191})), []units.Bytes{200}},
		"the smaller pool grows": {pr.YAML(pool("p", "«100|200»"), pool("q", "400")).On(unequal), []units.Bytes{400, 200}},
		"the larger pool grows":  {pr.YAML(pool("p", "100"), pool("q", "«400|500»")).On(unequal), []units.Bytes{500, 100}},
		"one of two equal pools": {pr.YAML(pool("p", "«100|200»"), pool("q", "100")).On(volumes([2]units.Bytes{100, 91}, [2]units.Bytes{100, 91})), []units.Bytes{100, 100}},
	} {
		_, change, err := c.Load(formats.ReadFiles)
		require.NoError(t, err, name)
		var sizes []units.Bytes
		for _, b := range change.After.Description.Brokers {
			sizes = append(sizes, b.Dirs[0].Size/units.GiB)
		}
		assert.Equal(t, c.want, sizes, name)
	}
	checkUsage(t, []testCase{{"other data stays", pr.YAML(pool("p", "«100|110»")).On(volumes([2]units.Bytes{100, 41})), "ok; 59 → 59"}})
}

func TestGrowthThatNoFigureShows(t *testing.T) {
	t.Parallel()
	brokers := func(config string) pr.Input { return pr.YAML(pr.Kafka("100Gi", config)) }
	checkUsage(t, []testCase{
		{"a limit replaces compaction", onDisks(topic("«" + compact + "|" + limit(150) + "»")), "fails, exceeded; 0 → 150"},
		{"no compaction within a loose limit", onDisks(topic("cleanup.policy: '«compact,|»delete'", limit(150))), "unknown; 150 → 150"},
		{"a few compacted partitions", onDisks(pr.Topic("a", "«1|6»", 3, compact), limited), "ok; 10 → 10"},
		{"many compacted partitions", onDisks(pr.Topic("a", "«1|100»", 3, compact), limited), "unknown; 10 → 10"},
		{"a longer local default", brokers("log.local." + longer), "unknown; 0 → 0"},
		{"a shorter local default", brokers("log.local." + shorter), "ok; 0 → 0"},
		{"later compaction by default", brokers("log.cleaner.min.compaction.lag.ms: «0|86400000»"), "unknown; 0 → 0"},
		{"larger segments by default", brokers("log.segment.bytes: «10485760|1073741824»"), "unknown; 0 → 0"},
		{"smaller segments by default", brokers("log.segment.bytes: «1073741824|10485760»"), "ok; 0 → 0"},
		{"a first retention and more replicas", onDisks(pr.Topic("a", 1, "«1|3»", "retention.ms: «-1|3600000»")), "unknown; 0 → 0"},
		{"more compacted replicas", onDisks(pr.Topic("a", 1, "«2|3»", "cleanup.policy: 'compact,delete', "+shorter)), "unknown; 0 → 0"},
		{"longer within a limit, among others", onDisks(topic(longer, limit(70)), unsized), "unknown; 70 → 70"},
		{"longer within a negligible limit", pr.YAML(topic(longer, limit(2)), unsized).With("brokers=3 disk=6000GiB"), "ok; 2 → 2"},
		{"a paused topic may keep its local log", onDisks(pr.Topic(paused, "«1|2»", 3, tiered+", local."+shorter)).With(rate), "unknown; 8 → 5"},
		{"more cleaner threads", pr.YAML(pr.Kafka("100Gi", "log.cleaner.threads: «1|2»"), topic(compact)), "ok; 0 → 0"},
		{"a smaller dedupe buffer", pr.YAML(pr.Kafka("100Gi", "log.cleaner.dedupe.buffer.size: «134217728|13421772»"), topic(compact)), "unknown; 0 → 0"},
	})
	for config, want := range map[string]string{
		topic(longer, pr.Added(limit(11))): "unknown; a:topic.produce=RATE",
		topic(longer, pr.Added(limit(10))): "ok",
		topic(hour, pr.Added(limit(11))):   "ok",
		pr.Topic("a", "«1|12»", 3, hour):   "unknown; a:topic.produce=RATE",
		pr.Topic("a", "«1|11»", 3, hour):   "ok",
	} {
		assert.Equal(t, want, facts(compare(t, pr.YAML(config), new(30*units.GiB))), config)
	}
}

func TestLossThatTheDeclaredTopicsDoNotShow(t *testing.T) {
	t.Parallel()
	resumed := pr.YAML(pr.Topic("«"+paused+"|a»", 1, 3, hour))
	for _, c := range []testCase{
		{"raised by hand", pr.YAML(topic(longer)).On(listed("retention.ms: 86400000", "0,1,2")), "a. Topic a shrinks by 91.7 % (retention.ms 1 day → 2 hours)"},
		{"measured with a longer retention", pr.Files("a.yaml", pr.Topic("a", 1, 1, longer), "dirs.json", sizes).With("measured.retention.ms=1d"), "a (retention.ms 1 d → 2 h)"},
		{"as in the old files", pr.YAML(topic(longer)).On(listed(hour, "0,1,2")), ""},
		{"a limit that the running topic lacks", pr.YAML(pr.Topic("a", 1, 1, limits(2, 5))).On(listed("", "0")), "a (a partition keeps only"},
		{"no partition has reached it", pr.Files("a.yaml", pr.Topic("a", 1, 1, limits(2, 50)), "dirs.json", sizes).On(listed("", "7")), ""},
		{"beside another replication factor", pr.TF(pr.Block("aws_msk_topic", "a", "replication_factor = «3|2»", `configs = jsonencode({"retention.ms" = "«7200000|3600000»"})`)), "a (retention.ms 2 h → 1 h)"},
		{"a paused topic", pr.YAML(pr.Topic(paused, 1, 3, shorter)), ""},
		{"a resumed topic", resumed.On(listed("retention.ms: 86400000", "0,1,2")), "a. Topic a shrinks by 95.8 % (retention.ms 1 day → 1 hour)"},
		{"a resumed topic that runs as declared", resumed.On(listed(hour, "0,1,2")), ""},
		{"undeclared topics", pr.YAML(pr.Kafka("100Gi", "log."+shorter), topic(hour)), "topics that use the defaults (retention.ms 2 h → 1 h)"},
		{"no undeclared topics", pr.YAML(pr.Kafka("100Gi", "auto.create.topics.enable: false, log."+shorter), topic(hour)), ""},
	} {
		r, b := compare(t, c.Input, nil)
		comment := strings.ReplaceAll(string(r.Markdown(b)), "`", "")
		assert.Equal(t, c.want != "", strings.Contains(comment, "deletes records of "+c.want), "%s: %s", c.name, comment)
	}
}

func TestRunningRetentionExplainsTheSize(t *testing.T) {
	t.Parallel()
	const week = "retention.ms: 604800000"
	for running, want := range map[string]units.Bytes{"retention.ms: 1209600000": 18, week: 36, "": 36} {
		in := pr.Files("a.yaml", pr.Kafka("100Gi", "")+pr.Topic("a", 1, 1, "retention.ms: «1209600000|2419200000», segment.bytes: 10485760"),
			"dirs.json", volumes([2]units.Bytes{100, 91}))
		r, _ := compare(t, in.On(listed(strings.TrimPrefix(running+",segment.bytes: 10485760", ","), "0")), nil)
		assert.InEpsilon(t, int64(want*units.GiB), int64(r.Disk.After.Peak), 0.05, running)
	}
}

func TestAddedPartitionsTakeOverTheWrites(t *testing.T) {
	t.Parallel()
	in := pr.YAML(pr.Topic("a", "«1|2»", 1, "retention.ms: 86400000, segment.bytes: 10485760")).With("disk=100GiB horizon=20h").On(sizes)
	r, _ := compare(t, in, nil)
	assert.InEpsilon(t, int64(30*units.GiB), int64(r.Topics[0].After.Bytes), 0.05)
}

func TestMovingATopicOfUnknownSizeNeedsItsSize(t *testing.T) {
	t.Parallel()
	for brokers, want := range map[string]string{"0": brief.Unknown, "1": brief.OK} {
		in := pr.Files("topics.txt", "«"+listed("", "0", "1", "2")+"|"+listed("", "0", brokers, "2")+"»").With("brokers=3 disk=100GiB")
		_, b := compare(t, in, nil)
		assert.Equal(t, want, b.Status, brokers)
	}
}
