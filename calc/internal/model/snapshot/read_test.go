package snapshot

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

func load(t testing.TB, name string) []byte {
	data, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return data
}

func TestReadKeepsEverythingThatTheCollectorWrites(t *testing.T) {
	for _, name := range []string{"collected.json", "early.json", "steady.json"} {
		s, err := Read(load(t, name))
		require.NoError(t, err, name)
		assert.JSONEq(t, string(load(t, name)), string(s.JSON()), name)
	}
}

func TestMeaningOfTheCollectedFields(t *testing.T) {
	s, err := Read(load(t, "collected.json"))
	require.NoError(t, err)
	orders := s.Topic("orders")
	p := orders.Partitions[0]
	assert.Equal(t, Reading{At: s.TakenAt, Start: 0, End: 56, Stable: 56, Bytes: 5600}, p.Readings[2])
	assert.Equal(t, &Record{Offset: 55, Timestamp: s.TakenAt - units.Hour - 15*units.Second}, p.Newest)
	assert.Equal(t, Lookup{Time: 0, Offset: 0, Timestamp: p.Newest.Timestamp - 55*units.Hour}, p.Lookups[0])
	assert.Equal(t, "/data/b", s.Broker(0).LogDirs[p.Logs[1].Dir].Path)
	assert.Equal(t, []Commit{{Partition: 0, Offset: 40}}, s.Groups[0].Offsets["orders"])
	assert.Equal(t, Stopped, s.Broker(2).State)
	assert.Nil(t, s.Broker(3))
	assert.Nil(t, s.Topic("payments"))

	assert.Equal(t, map[string]string{"cleanup.policy": "delete", "retention.ms": "172800000"}, s.TopicConfig(orders))
	assert.True(t, orders.KnowsConfig("segment.ms"))
	assert.Nil(t, s.TopicConfig(s.Topic("salaries")))
	assert.False(t, s.Topic("salaries").KnowsConfig("cleanup.policy"))
	assert.Equal(t, "300000", s.BrokerConfig(s.Broker(0))["log.retention.check.interval.ms"])
	assert.Nil(t, s.BrokerConfig(s.Broker(2)))
}

func TestEveryFieldIsDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../../../docs/json/snapshot.md")
	require.NoError(t, err)
	for _, value := range []any{Snapshot{}, Broker{}, LogDir{}, Entry{}, Topic{}, Partition{}, Log{}, Group{}, Gap{}} {
		for f := range reflect.TypeOf(value).Fields() {
			name, _, optional := strings.Cut(f.Tag.Get("json"), ",")
			if name = "`" + name + "`"; !optional {
				name = "**" + name + "**"
			}
			assert.Contains(t, string(manual), name)
		}
	}
}

// withPartition returns a snapshot with one broker, one topic and the given partitions.
func withPartition(partitions string) string {
	return `{"format":"partsize-snapshot/1","brokers":[{"id":1,"log_dirs":[{"path":"/a"}]}],` + "\n" +
		`"topics":[{"name":"t","partitions":[` + partitions + `]}]}`
}

func TestAdditionsOfLaterReleasesAreIgnored(t *testing.T) {
	want, err := Read([]byte(withPartition(`{"id":0,"readings":[[5,0,9,9,100]]}`)))
	require.NoError(t, err)
	got, err := Read([]byte(withPartition(`{"new":{"a":[1.5e-3,"x",null,true,{}]},"id":0,"leader":null,"readings":[[5,0,9,9,100,"more"]]}`)))
	require.NoError(t, err)
	assert.Equal(t, want, got)
}

func TestCopiesByOtherTools(t *testing.T) {
	original := load(t, "collected.json")
	want, err := Read(original)
	require.NoError(t, err)
	var tree any
	decoder := json.NewDecoder(bytes.NewReader(original))
	decoder.UseNumber()
	require.NoError(t, decoder.Decode(&tree))
	sorted, err := json.MarshalIndent(tree, "", "\t")
	require.NoError(t, err)
	wide, err := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+string(original))))
	require.NoError(t, err)
	for _, data := range [][]byte{sorted, wide, fmt.Appendf(nil, "\ufeff\r\n%s", original), fmt.Appendf(nil, "```json\n%s```\n", original)} {
		assert.True(t, Is(data))
		got, err := Read(data)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}

func TestIs(t *testing.T) {
	assert.True(t, Is([]byte(`{"format":"partsize-snapshot/2"`)))
	for _, other := range []string{"", "\xff\xfe", `{"format":"partsize-cluster/1"}`, `{"input":"partsize-snapshot/1"}`, `# "format":"partsize-snapshot/1"`} {
		assert.False(t, Is([]byte(other)), other)
	}
}

func TestControlCharactersAreReplaced(t *testing.T) {
	s, err := Read([]byte(`{"format":"partsize-snapshot/1","brokers":[],"topics":[{"name":"a\u001b[2J\nb","partitions":[]}]}`))
	require.NoError(t, err)
	assert.Equal(t, "a\ufffd[2J\ufffdb", s.Topics[0].Name)
}

var damaged = map[string]string{
	`{"format":"partsize-snapshot/2","brokers":7}`: "has the format partsize-snapshot/2, but this release reads only partsize-snapshot/1",
	`{"brokers":[]}`:                   "not a snapshot",
	`{"format":"partsize-snapshot/1"}`: "the field \"brokers\" is missing (line 1); the field \"topics\" is missing",
	`{"format":"x","a":{"format":"partsize-snapshot/1"},"brokers":[],"topics":[]}`: "format: expected",
	`{"format":"partsize-snapshot/1","brokers":[{"id":1},{"id":1}],"topics":[]}`:   "broker 1 is listed twice",

	withPartition(``) + "{}":                                          "more text after the end",
	withPartition(`{"id":0,"id":1}`):                                  "given twice",
	withPartition(`{"id":0},{"id":0}`):                                "topic t, partition 0: the partition is listed twice",
	withPartition(`{"id":4294967296}`):                                "topics[0].partitions[0].id: 4294967296 is not between",
	withPartition(`{"id":0,"x":1.2.3}`):                               "expected a value",
	withPartition(`{"id":0,"x":` + strings.Repeat("[", 1000)):         "nested too deeply",
	withPartition(`{"id":0,"readings":[[1,2]]}`):                      "readings[0]: expected 5 numbers (line 2)",
	withPartition(`{"id":0,"readings":[[9,0,1,1,1],[8,0,1,1,1]]}`):    "in order of time",
	withPartition(`{"id":0,"logs":[{"broker":1}]}`):                   `the field "bytes" is missing`,
	withPartition(`{"id":0,"logs":[{"broker":1,"bytes":-5}]}`):        "logs[0].bytes: -5 is not between",
	withPartition(`{"id":0,"logs":[{"broker":1,"bytes":"5"}]}`):       "expected a whole number",
	withPartition(`{"id":0,"logs":[{"broker":2,"bytes":5}]}`):         "broker 2 is missing",
	withPartition(`{"id":0,"logs":[{"broker":1,"dir":1,"bytes":5}]}`): "no log directory with index 1",

	withPartition(`{"id":0,"logs":[{"broker":1,"bytes":5},{"broker":1,"bytes":5}]}`):                                 "the log on broker 1 is listed twice",
	withPartition(`{"id":0,"logs":[{"broker":1,"bytes":5,"segments":[[0,4,1]]}]}`):                                   "do not match the log",
	withPartition(`{"id":0,"logs":[{"broker":1,"bytes":9223372036854775800},{"broker":1,"bytes":9,"future":true}]}`): "does not fit in 64 bits",
}

func TestDamagedSnapshots(t *testing.T) {
	for text, problem := range damaged {
		_, err := Read([]byte(text))
		assert.ErrorContains(t, err, problem)
	}
	whole := bytes.TrimSpace(load(t, "collected.json"))
	for length := 0; length < len(whole); length += 7 {
		_, err := Read(whole[:length])
		require.Error(t, err, "the first %d bytes", length)
	}
}

func TestOversizedSnapshots(t *testing.T) {
	_, err := Read(make([]byte, MaxSize+1))
	assert.ErrorContains(t, err, "larger than the limit of 256 MiB")
	if testsize.Full() { // small entries that take much memory
		_, err = Read([]byte(withPartition(strings.Repeat(`{"id":0},`, 2_000_000))))
		assert.ErrorContains(t, err, "too many entries")
	}
}

func FuzzRead(f *testing.F) {
	f.Add(load(f, "collected.json"))
	for text := range damaged {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		s, err := Read(data)
		if err != nil {
			require.NotContains(t, err.Error(), "\x1b")
			return
		}
		require.True(t, Is(data))
		again, err := Read(s.JSON())
		require.NoError(t, err)
		require.Equal(t, s.JSON(), again.JSON())
	})
}

func BenchmarkRead100000Replicas(b *testing.B) {
	s, err := Read(load(b, "steady.json"))
	require.NoError(b, err)
	topic := *s.Topic("steady-keyed") // 18 replicas
	for i := range topic.Partitions {
		topic.Partitions[i].Lookups = topic.Partitions[i].Lookups[:2]
	}
	for i := range 100_000 / 18 {
		topic.Name = fmt.Sprint("topic-", i)
		s.Topics = append(s.Topics, topic)
	}
	data := s.JSON()
	for b.Loop() {
		_, err := Read(data)
		require.NoError(b, err)
	}
	b.ReportMetric(float64(len(data))/1e6, "snapshot-MB")
}

func TestTooManyTopics(t *testing.T) {
	topics := strings.Repeat(`{"name":"t","partitions":[]},`, 3*MaxTopics)
	_, err := Read([]byte(`{"format":"partsize-snapshot/1","brokers":[],"topics":[` + topics + `{}]}`))
	assert.EqualError(t, err, "the snapshot has more than the limit of 100000 topics")
}
