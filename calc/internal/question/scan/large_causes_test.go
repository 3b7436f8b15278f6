package scan_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// plantedCause is a cause of a full disk. says is a pattern for the sentence that names it, in which NAME stands for its topic.
type plantedCause struct {
	topic topic // without a rate; its age is 0 for files outside the replicas
	says  string
}

var plantedCauses = map[string]plantedCause{
	"files":     {topic{}, `is not in replicas`},
	"blocked":   {topic{age: 7 * day, young: true, config: "retention.ms=1d", edit: futureRecord(400 * day)}, `blocks retention in topic NAME`},
	"lowered":   {topic{age: 7 * day, young: true, config: "retention.ms=1d"}, `retention of topic NAME was probably just lowered`},
	"unlimited": {topic{age: 20 * day, young: true, config: "retention.ms=-1"}, `NAME grows without limit`},
	"lag":       {topic{age: 7 * day, young: true, config: "cleanup.policy=compact min.compaction.lag.ms=30d"}, `lag keeps topic NAME`},
	"ignored":   {topic{age: 20 * day, young: true, config: "cleanup.policy=compact retention.ms=2d"}, `retention.ms of topic NAME has no effect`},
	"long":      {topic{age: 40 * day, young: true, config: "retention.ms=7000d"}, `NAME [^.]*retention of 7000 days`},
	"jump":      {topic{age: 7 * day, edit: risen(12*hour, 8)}, `NAME has received 8 times its usual traffic`},
}

// plant adds a cause of about some size to every disk.
func (c *cluster) plant(kind, name string, size units.Bytes) *cluster {
	t := plantedCauses[kind].topic
	if t.age == 0 {
		for _, b := range c.Brokers {
			c.outside[[2]int32{b.ID, 0}] += size
		}
		return c
	}
	if kind == "jump" { // the rise adds half
		size = size * 2 / 3
	}
	t.name, t.partitions, t.replicas, t.history = name, 2, len(c.Brokers), true
	t.rate = size / 2 / units.Bytes(t.age/units.Second)
	return c.add(t)
}

func (c *cluster) withSteady(size units.Bytes) *cluster {
	return c.add(topic{name: "healthy", partitions: 2, replicas: len(c.Brokers), rate: size / 2 / 604_800, age: 7 * day, history: true})
}

// lead returns the sentences that the page shows without a click, and the first screen of a terminal.
func (c *cluster) lead(t *testing.T) (lead []string, screen string, r *scan.Result) {
	t.Helper()
	a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), answer.Scan{Remedy: true})
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&out, a))
	b := a.Brief()
	return append([]string{b.Headline, b.Cause}, b.Findings[:b.LargeCauses]...), out.String(), a.Detail.(*scan.Result)
}

func oneLine(texts ...string) string {
	return strings.Join(strings.Fields(strings.Join(texts, " ")), " ")
}

func TestGuardsTheFirstScreenNamesBothCausesOfADisk(t *testing.T) {
	t.Parallel()
	kinds := []string{"files", "blocked", "lowered", "unlimited", "lag", "ignored", "long", "jump"}
	for seed := range uint64(testsize.Pick(10, 200)) {
		random := rand.New(rand.NewPCG(seed, 41))
		// The second is never "files", whose two halves would be one cause.
		pair := []string{kinds[random.IntN(len(kinds))], kinds[1+random.IntN(len(kinds)-1)]}
		const percent = 10e9
		c := newCluster(1+2*random.IntN(2), 1, 100*percent)
		left := units.Bytes(88 + random.IntN(10))
		if random.IntN(4) == 0 { // the disk is full
			left = 101
		}
		for i, kind := range pair {
			share := units.Bytes(20 + random.IntN(20))
			c.plant(kind, fmt.Sprint("topic-", i), share*percent)
			left -= share
		}
		lead, screen, r := c.withSteady(left * percent).lead(t)
		what := fmt.Sprintf("seed %d, %v:\n%s", seed, pair, screen)
		for i, kind := range pair {
			says := strings.ReplaceAll(plantedCauses[kind].says, "NAME", fmt.Sprint("topic-", i))
			assert.Regexp(t, says, oneLine(lead...), what)
			assert.Regexp(t, says, oneLine(screen), what)
		}
		assert.NotContains(t, oneLine(lead...), "after they were consumed", what)
		if r.Failure == nil {
			assert.NotContains(t, oneLine(lead...), "healthy", what)
		}
	}
}

func TestGuardsASmallCauseGetsNoLine(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 1e12).plant("unlimited", "audit", 500e9).plant("lowered", "small", 50e9).withSteady(300e9)
	lead, _, _ := c.lead(t)
	assert.Len(t, lead, 2)
	assert.Regexp(t, `^At risk: broker 1 fills up in .*, because topic audit grows without limit$`, lead[0])

	c = newCluster(1, 1, 1e12).plant("files", "", 200e9)
	for i := range 4 {
		c.plant("unlimited", fmt.Sprint("audit-", i), 150e9)
	}
	lead, _, _ = c.lead(t)
	assert.Len(t, lead, 4, "the headline, its evidence and two more causes")
}

func TestGuardsAFullDiskNamesItsLargestTopic(t *testing.T) {
	t.Parallel()
	lead, screen, _ := newCluster(1, 1, 1e12).plant("files", "", 50e9).withSteady(951e9).lead(t)
	assert.Equal(t, "Broker 1 is full Topic healthy uses 95 % of the disk, and its oldest record is 7 days old.", oneLine(lead...))
	assert.Less(t, strings.Index(screen, "Topic healthy"), strings.Index(screen, "Recovery steps"))
}

func TestGuardsTheStepOfACausePrecedesALargerDisk(t *testing.T) {
	t.Parallel()
	disk := func() *cluster { return newCluster(1, 1, 1e12).withSteady(100e9) }
	for name, want := range map[string]struct {
		cluster     *cluster
		step, note  string
		hasDiskSize bool
	}{
		"a backlog of Kafka Streams": {disk().plant("unlimited", "app-x-repartition", 600e9), "Check that the Kafka Streams application", "If that does not help", true},
		"a jump":                     {disk().plant("jump", "clicks", 600e9), "Check why the producers of clicks", "If the traffic stays", true},
		"files beside more growth":   {disk().plant("unlimited", "audit", 500e9).plant("files", "", 200e9), "Find out what uses", "also enlarge the disk.", false},
		"files beside a jump":        {disk().plant("jump", "clicks", 500e9).plant("files", "", 200e9), "Find out what uses", "producers of clicks", false},
		"a changelog":                {disk().plant("unlimited", "app-store-changelog", 600e9), "Enlarge the disk to", "probably needs every record", true},
	} {
		_, screen, r := want.cluster.lead(t)
		assert.True(t, strings.HasPrefix(r.FirstStep.Text, want.step), "%s: %s", name, screen)
		assert.Contains(t, r.FirstStep.Note, want.note, name)
		assert.Equal(t, want.hasDiskSize, strings.Contains(oneLine(screen), "the disk to "), "%s: %s", name, screen)
		assert.LessOrEqual(t, strings.Count(screen, "disk="), 1, "%s: %s", name, screen)
		assert.NotContains(t, oneLine(screen), "Without a limit", name)
	}
}

func TestGuardsNoSettingOfAScanShrinksADisk(t *testing.T) {
	t.Parallel()
	const used, small = 850e9, 1e12
	for _, third := range []units.Bytes{small, 4e12} {
		c := newCluster(3, 1, 0).withSteady(used)
		for i, size := range []units.Bytes{small, small, third} {
			c.Brokers[i].LogDirs[0].Total, c.Brokers[i].LogDirs[0].Usable = &size, new(size-used)
		}
		_, screen, r := c.lead(t)
		assert.Contains(t, r.FirstStep.Text, "disks to 0.979 TiB", "the small disks need little more")
		assert.Equal(t, third > small, strings.Contains(r.FirstStep.Text, "smaller"), screen)
		assert.Equal(t, third == small, len(r.FirstStep.Settings) > 0, screen)
		for _, setting := range regexp.MustCompile(`disk=(\S+)`).FindAllStringSubmatch(screen, -1) {
			size, err := units.ParseBytes(setting[1])
			require.NoError(t, err)
			assert.GreaterOrEqual(t, size, third, screen)
		}
	}
}

func TestGuardsNoDiskSizeRestsOnAnUnknownRetention(t *testing.T) {
	t.Parallel()
	for _, size := range []units.Bytes{500e9, 850e9, 970e9} {
		c := newCluster(1, 1, 1e12).plant("long", "orders", size)
		c.Topics[0].Config, c.BrokerDefaults = nil, nil
		_, screen, r := c.lead(t)
		assert.NotRegexp(t, `disks? to \d|disk=`, oneLine(screen))
		assert.Equal(t, size > 800e9, r.FirstStep != nil, "only a disk above the usage limit needs more room for certain: %s", screen)
	}
}

func TestGuardsOfAnIgnoredRetention(t *testing.T) {
	t.Parallel()
	for name, isNamed := range map[string]bool{
		"sessions": true, "order-status": true, "connections": true,
		"_schemas": false, "__consumer_offsets": false, "app-store-changelog": false, "connect-status": false, "docker-connect-configs": false,
		"my_connect_offsets": false, "cdc-offsets": false, "etl-status": false, "mm2-status.east.internal": false,
	} {
		c := newCluster(1, 1, 1e12).plant("ignored", name, 700e9).add(topic{name: "etl-offsets", rate: 1, age: day, config: "cleanup.policy=compact"})
		_, screen, r := c.lead(t)
		assert.Equal(t, isNamed, strings.Contains(screen, "compact,delete"), "%s: %s", name, screen)
		if isNamed {
			assert.Equal(t, []string{scan.RetentionIgnored, scan.FirstEnlarge}, []string{r.Cause.ID, r.FirstStep.Kind})
			assert.Contains(t, oneLine(screen), "every key that was not written for 2 days would be permanently lost")
			assert.NotContains(t, found(c.scan(t, name+":cleanup.policy=compact,delete")), scan.RetentionIgnored+" "+name)
		}
	}
	for _, config := range []string{"cleanup.policy=compact", "cleanup.policy=compact retention.ms=-1", "cleanup.policy=compact retention.ms=365d"} {
		c := newCluster(1, 1, 1e12).add(topic{name: "sessions", rate: 400_000, age: 20 * day, young: true, history: true, config: config})
		assert.NotContains(t, found(c.scan(t)), scan.RetentionIgnored+" sessions", config)
	}
}

func TestGuardsOfAHotPartition(t *testing.T) {
	t.Parallel()
	// Partition 0 has 60 GB, and the three others are as given.
	beside := func(others topic) []string {
		c := newCluster(1, 1, 100e9).add(topic{name: "orders", rate: 1e5, age: 7 * day, history: true})
		others.name, others.partitions, others.history = "orders", 4, true
		c.add(others)
		c.Topics[1].Partitions[0] = c.Topics[0].Partitions[0]
		c.Topics = c.Topics[1:]
		return found(c.scan(t))
	}
	empty := func(p *snapshot.Partition) { p.Newest, p.Lookups = nil, nil }
	hot := scan.HotPartition + " orders"
	assert.Contains(t, beside(topic{young: true, edit: empty}), hot, "one key")
	assert.Contains(t, beside(topic{rate: 1e4, age: 7 * day}), hot, "a few keys")
	assert.Contains(t, beside(topic{rate: 1e4, age: day, young: true}), hot, "the added partitions receive little")
	assert.NotContains(t, beside(topic{rate: 1e5, age: day, young: true}), hot, "the added partitions receive as much")
}

func TestGuardsSizeLimitsAllowOneMoreSegment(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 50*GiB).add(topic{name: "orders", partitions: 20, rate: 9000, age: 2 * day, young: true, history: true, config: "retention.bytes=2GiB"})
	assert.Equal(t, "Size limits let topic orders grow to 60 GiB on a disk of 50 GiB.", oneLine(c.scan(t).Cause.Text))
}

func TestGuardsTheLevelAfterBalancingCountsOtherData(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 2, 1e12).add(topic{name: "orders", partitions: 8, rate: 165_344, age: 7 * day, history: true, edit: func(p *snapshot.Partition) {
		p.Logs[0].Dir = 0
	}})
	c.outside[[2]int32{1, 0}], c.outside[[2]int32{1, 1}] = 80e9, 80e9
	_, screen, _ := c.lead(t)
	assert.Contains(t, oneLine(screen), "fullest disk to about 48 %")
	assert.Contains(t, oneLine(screen), "/data/a on broker 1 is 88 % full", "a broker with two log directories needs the path")
}
