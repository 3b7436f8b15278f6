package inventory_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

const (
	listing = "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: segment.bytes=2097152\n" +
		"Topic: audit\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=1000\n"
	logDirs = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","partitions":[{"partition":"orders-0","size":5}]}]}]}`
	series  = "time,MiB/s\n2026-01-01T00:00:00Z,5\n2026-01-01T01:00:00Z,6\n"
)

// read reads texts as the files 1, 2, 3 and so on.
func read(t *testing.T, texts ...string) *inventory.Inventory {
	t.Helper()
	var sources []inventory.Source
	for i, text := range texts {
		sources = append(sources, inventory.Source{Name: fmt.Sprint(i + 1), Data: []byte(text)})
	}
	inv := inventory.Read(sources, inventory.Options{})
	require.NoError(t, inv.Err())
	return inv
}

func applied(t *testing.T, inv *inventory.Inventory, name string) core.Input {
	t.Helper()
	topic, err := inv.Topic(name)
	require.NoError(t, err)
	in := core.Defaults()
	inv.Apply(&in, topic)
	return in
}

func unknownKeys(t inventory.Topic) (keys []string) {
	for _, u := range t.Unknown {
		keys = append(keys, u.Key)
	}
	return keys
}

func Example() {
	inv := inventory.Read([]inventory.Source{
		{Name: "server.properties", Data: []byte("log.retention.hours=24\nlog.dirs=/data\n")},
		{Name: "topics.txt", Data: []byte(listing)},
	}, inventory.Options{})
	topic, _ := inv.Topic("orders")
	for _, s := range inv.Settings(topic) {
		fmt.Println(s.Prefix(s.Key + "=" + s.Value))
	}
	warnings, _ := inv.Review(inventory.Use{Parts: inventory.BrokerSettings | inventory.Topics, Topic: topic})
	fmt.Println(warnings)
	// Output:
	// server.properties:1: log.retention.hours=24
	// topics.txt:1: segment.bytes=2097152
	// topics.txt:1: partitions=2
	// topics.txt:1: replication.factor=3
	// [server.properties: not used in this result: log.dirs]
}

func TestLaterFilesWin(t *testing.T) {
	t.Parallel()
	inv := read(t, "log.retention.hours=24\nlog.roll.hours=1\n", "log.retention.hours=48\n", listing,
		"Dynamic configs for topic orders are:\n  segment.bytes=4194304 sensitive=false synonyms={}\n")
	in := applied(t, inv, "orders")
	assert.Equal(t, []string{"48", "1", "4194304", "2"},
		[]string{in.Get("log.retention.hours"), in.Get("log.roll.hours"), in.Get("segment.bytes"), in.Get("partitions")})
	assert.Equal(t, "[2:1: log.retention.hours=48 overrides the value 24 from 1 4:2: topic orders: segment.bytes=4194304 overrides the value 2097152 from 3]",
		fmt.Sprint(inv.Warnings))
}

func TestSettingsWithoutANameBelongToTheOnlyTopic(t *testing.T) {
	t.Parallel()
	inv := read(t, "retention.ms=5\n", "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs:\n")
	require.Len(t, inv.Topics, 1)
	assert.Equal(t, "orders", inv.Topics[0].Name)
	assert.Equal(t, "5", applied(t, inv, "").Get("retention.ms"))
}

func TestTopicSelection(t *testing.T) {
	t.Parallel()
	_, err := read(t, listing).Topic("")
	assert.EqualError(t, err, "the files contain 2 topics: orders, audit")
	_, err = read(t, listing).Topic("other")
	assert.EqualError(t, err, `topic "other" was not found; the files contain: orders, audit`)
	topic, err := read(t, "log.retention.hours=1\n").Topic("")
	assert.NoError(t, err)
	assert.Nil(t, topic)
}

func TestUnknownSettings(t *testing.T) {
	t.Parallel()
	alone := read(t, listing)
	assert.Equal(t, []string{"retention.ms", "segment.ms"}, unknownKeys(alone.Topics[0]))
	assert.Equal(t, []string{"segment.ms"}, unknownKeys(alone.Topics[1]))
	assert.Contains(t, fmt.Sprint(applied(t, alone, "orders").Assumed()), "retention.ms")

	assert.Empty(t, read(t, listing, "log.segment.bytes=2097152\n").Topics[0].Unknown, "server.properties implies the defaults")
	dynamic := "Dynamic configs for broker 1 are:\n  log.segment.bytes=2097152 sensitive=false synonyms={}\n"
	assert.Contains(t, unknownKeys(read(t, listing, dynamic).Topics[0]), "retention.ms", "dynamic settings do not")
}

func TestInheritedValueGivesWayToTheBroker(t *testing.T) {
	t.Parallel()
	inv := read(t, "All configs for topic a are:\n"+
		"  segment.bytes=1073741824 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.segment.bytes=1073741824}\n", "log.segment.bytes=2097152\n")
	in := applied(t, inv, "a")
	_, own := in.Given("segment.bytes")
	assert.False(t, own)
	assert.Equal(t, "2097152", in.Get("log.segment.bytes"))

	use := inventory.Use{Parts: inventory.Topics, Overrides: conf.Edits{{Key: "log.segment.bytes", Value: "1GiB"}}}
	warnings, _ := read(t, strings.Replace(listing, "retention.ms=1000", "segment.bytes=2097152", 1)).Review(use)
	assert.Contains(t, fmt.Sprint(warnings), "topic orders lists segment.bytes=2097152, which overrides your log.segment.bytes")
	warnings, _ = read(t, listing).Review(use)
	assert.Empty(t, warnings, "topic audit would also list a value of the brokers")
}

func TestOverriddenRetentionOfZeroIsValid(t *testing.T) {
	t.Parallel()
	_, err := core.NewScenario(applied(t, read(t, "log.retention.hours=0\nlog.retention.minutes=10\n"), ""))
	assert.NoError(t, err)
}

func TestReviewNamesWhatWasNotUsed(t *testing.T) {
	t.Parallel()
	inv := read(t, "log.retention.hours=1\noffsets.topic.num.partitions=5\nbroker.id=1\n", listing, logDirs, series)
	warnings, _ := inv.Review(inventory.Use{})
	assert.Equal(t, "[1: not used in this result: log.retention.hours and offsets.topic.num.partitions"+
		" 2: not used in this result: topics and their settings 3: not used in this result: partition sizes and log directories"+
		" 4: not used in this result: the traffic series]", fmt.Sprint(warnings))
	warnings, _ = inv.Review(inventory.Use{Parts: ^inventory.Parts(0), BrokerKeys: []string{"offsets.topic."}})
	assert.Empty(t, warnings)
}

func TestOverridesResolveProblems(t *testing.T) {
	t.Parallel()
	inv := read(t, "Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=7d\nTopic: b\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n")
	for _, c := range []struct {
		use  inventory.Use
		want int
	}{
		{inventory.Use{}, 1},
		{inventory.Use{Topic: &inv.Topics[0]}, 1},
		{inventory.Use{Topic: &inv.Topics[1]}, 0},
		{inventory.Use{Overrides: conf.Edits{{Key: "retention.ms"}}}, 0},
		{inventory.Use{Overrides: conf.Edits{{Topic: "a", Key: "retention.ms"}}}, 0},
		{inventory.Use{Overrides: conf.Edits{{Topic: "b", Key: "retention.ms"}}}, 1},
	} {
		_, problems := inv.Review(c.use)
		assert.Len(t, problems, c.want, "%+v", c.use)
	}
}

func TestFilesThatAreNotRead(t *testing.T) {
	t.Parallel()
	inv := inventory.Read([]inventory.Source{
		{Name: "empty"}, {Name: "noise", Data: []byte("hello world\n")}, {Name: "yaml", Data: []byte("apiVersion: v1\n")},
		{Name: "large", Data: make([]byte, inventory.MaxSize+1)},
	}, inventory.Options{})
	for i, want := range []string{"is empty", "unknown format", "not loaded", "larger than 64 MiB"} {
		assert.Contains(t, inv.Files[i].Error, want)
		assert.Equal(t, inv.Files[i].Name == "yaml", inv.Files[i].NeedsParser)
	}
	assert.True(t, inv.NeedsParser())
}

func TestInventorySurvivesJSON(t *testing.T) {
	t.Parallel()
	want := read(t, "log.retention.hours=1\nlog.roll.ms=x\n", listing+"\tTopic: audit\tPartition: 0\tReplicas: 1\n", logDirs, series)
	data, err := json.Marshal(want)
	require.NoError(t, err)
	var got inventory.Inventory
	require.NoError(t, json.Unmarshal(data, &got))
	for i := range want.Files {
		want.Files[i].Document = nil
	}
	assert.Equal(t, *want, got)
}

func TestDetect(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]kafkaconf.Format{
		"log.retention.hours=1\n":                                  kafkaconf.FormatProperties,
		"Here is my file:\nlog.retention.hours=1\n":                kafkaconf.FormatProperties,
		"log.retention.hours: 1\n":                                 kafkaconf.FormatProperties,
		"extraConfig: |\n  log.retention.hours=1\n":                kafkaconf.FormatYAML,
		"logRetentionHours: 1\n":                                   kafkaconf.FormatYAML,
		"topics = [\n]\n":                                          kafkaconf.FormatTerraform,
		"docker run -e KAFKA_LOG_RETENTION_HOURS=1 apache/kafka\n": kafkaconf.FormatEnv,
		"72M\torders-0\n":                                          kafkaconf.FormatDiskUsage,
		`kafka_log_log_size{topic="a",partition="0"} 1`:            inventory.FormatPrometheus,
		"  BrokerState  DiskMB\nBroker\n1 ALIVE 2\n":               inventory.FormatCruiseControl,
		series: kafkaconf.FormatSeries,
	} {
		assert.Equal(t, want, inventory.Detect([]byte(text), ""), text)
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(listing), []byte("log.retention.hours=1\n"))
	f.Add([]byte(logDirs), []byte(series))
	f.Fuzz(func(t *testing.T, first, second []byte) {
		inv := inventory.Read([]inventory.Source{{Data: first}, {Data: second}}, inventory.Options{})
		inv.Review(inventory.Use{})
		_, err := json.Marshal(inv)
		require.NoError(t, err)
	})
}

func TestDynamicBrokerConfigWinsInAnyOrder(t *testing.T) {
	t.Parallel()
	const (
		static   = "log.retention.ms=1000\n"
		cluster  = "Default configs for brokers in the cluster are:\n  log.retention.ms=2000 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=2000}\n"
		broker   = "Dynamic configs for broker 1 are:\n  log.retention.ms=3000 sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:log.retention.ms=3000}\n"
		stripped = "Dynamic configs for broker 1 are:\n  log.retention.ms=2000\n"
		topic    = "All configs for topic a are:\n  retention.ms=2000 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=2000}\n"
	)
	for _, c := range [][3]string{{cluster, static, "2000"}, {broker, cluster, "3000"}, {stripped, static, "2000"}, {topic, static, "2000"}} {
		assert.Equal(t, c[2], applied(t, read(t, c[0], c[1]), "").Get("log.retention.ms"), c[0])
		assert.Equal(t, c[2], applied(t, read(t, c[1], c[0]), "").Get("log.retention.ms"), c[0])
	}
}

func TestTieredTopicNeedsTieredStorageOnTheBroker(t *testing.T) {
	t.Parallel()
	const topic = "Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: remote.storage.enable=true\n"
	use := inventory.Use{Parts: inventory.BrokerSettings | inventory.Topics}
	warnings, _ := read(t, topic, "log.retention.hours=1\n").Review(use)
	assert.Contains(t, fmt.Sprint(warnings), "does not set remote.log.storage.system.enable=true")
	warnings, _ = read(t, topic, "remote.log.storage.system.enable=true\n").Review(use)
	assert.Empty(t, warnings)
	warnings, _ = read(t, topic).Review(use)
	assert.Empty(t, warnings)
}

func TestVolumeKeepsItsDeclaredSize(t *testing.T) {
	t.Parallel()
	for bytes, want := range map[units.Bytes]string{1000 * units.GiB: "1000 GiB", 2 * units.TiB: "2 TiB", 100e9: "100 GB", 512 * units.MiB: "512 MiB"} {
		assert.Equal(t, want, inventory.Volume{Bytes: bytes}.String())
	}
}

func TestAnOutputOfAPastedTextHasAName(t *testing.T) {
	for file, want := range map[string]string{" (on kafka-1)": "Pasted text (on kafka-1):3: x", "a.txt (on kafka-1)": "a.txt (on kafka-1):3: x", "": "line 3: x"} {
		assert.Equal(t, want, inventory.Place{File: file, Line: 3}.Prefix("x"))
	}
}
