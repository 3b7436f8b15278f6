package kafkaconf

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// repeated returns head and then line, with each %d numbered, until the text has the given size.
func repeated(head, line string, size int) []byte {
	b := bytes.NewBufferString(head)
	for i := 0; b.Len() < size; i++ {
		b.WriteString(strings.ReplaceAll(line, "%d", fmt.Sprint(i)))
	}
	return b.Bytes()
}

// largeInputs are ordinary and pathological files of any size.
var largeInputs = []struct{ name, head, line string }{
	{"properties", "", "log.retention.hours=168\n"},
	{"unknown keys", "broker.id=1\n", "log.retension.hours.%d=168\n"},
	{"invalid values", "", "log.retention.hours=7d # %d\n"},
	{"continued", "broker.id=1\n", "a\\\n"},
	{"noise", "", "\x80\xff\xfe\x1b]"},
	{"prompts", "", "me@host:~$ ls %d\n"},
	{"kafka-configs", "", "Dynamic configs for topic t%d are:\n  retention.ms=5 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=5}\n"},
	{"brokers", "", "Dynamic configs for broker %d are:\n  log.retention.ms=%d sensitive=false synonyms={}\n"},
	{"kafka-topics", "", "Topic: t%d\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=5\n\tTopic: t%d\tPartition: 0\tLeader: 1\tReplicas: 1\n"},
	{"long list", "Topic: t\tPartitionCount: 1\tConfigs: leader.replication.throttled.replicas=", "%d:1,"},
	{"wrapped list", "Topic: t\tPartitionCount: 1\tConfigs: leader.replication.throttled.replicas=", "%d:1,0:2,0:3,0:4,\n"},
	{"labels", "Topic: t\tPartitionCount: 1", " Isr: 1"},
	{"kafka-log-dirs", `{"version":1,"brokers":[]}`, `{"broker":1,"logDirs":[{"logDir":"/d%d","partitions":[{"partition":"t-%d","size":1}]}]}`},
	{"JSON in text", `{"version":1,"brokers":[]}`, `x{"version":1}`},
	{"broker log", startupDump, "INFO [Log partition=t-%d, dir=/d] Deleting segment LogSegment(baseOffset=0, size=1, x) due to retention time 5ms breach\n"},
	{"restarts", "", startupDump},
}

func TestLargeInput(t *testing.T) {
	t.Parallel()
	size := testsize.Pick(100<<10, 4<<20)
	for _, c := range largeInputs {
		r, err := Parse(repeated(c.head, c.line, size), Options{})
		if err != nil {
			assert.Less(t, len(err.Error()), 2000, c.name)
			continue
		}
		assert.LessOrEqual(t, len(r.Warnings), maxWarnings+noticesPerKind+2, c.name)
		assert.LessOrEqual(t, len(r.Refused), maxRejected, c.name)
	}
}

func TestLimits(t *testing.T) {
	t.Parallel()
	for want, data := range map[string][]byte{
		"limit of 64 MiB":              make([]byte, MaxSize+1),
		"more than 500\u202f000 lines": bytes.Repeat([]byte("\n"), maxLines+1),
		"100\u202f000 entries":         append([]byte(`{"version":1,"brokers":[`), bytes.Repeat([]byte("0,"), maxJSONElements+1)...),
		"100\u202f000 topics":          repeated("", "Configs for topics:%d are\n", 3<<20),
	} {
		_, err := Parse(data, Options{})
		assert.ErrorContains(t, err, want)
	}
	r := parseText(t, "log.dirs="+strings.Repeat("a,", maxValueSize))
	assert.Contains(t, texts(r.Warnings), "is longer than 64 KiB")
}

// The throughput at both sizes should be about equal.
func BenchmarkParse(b *testing.B) {
	for _, c := range largeInputs {
		for _, size := range []int{100 << 10, 1000 << 10} {
			data := repeated(c.head, c.line, size)
			b.Run(fmt.Sprintf("%s/%dKiB", c.name, size>>10), func(b *testing.B) {
				b.SetBytes(int64(len(data)))
				for b.Loop() {
					_, _ = Parse(data, Options{})
				}
			})
		}
	}
}

func BenchmarkReadSeries(b *testing.B) {
	for _, rows := range []int{50_000, 500_000} {
		data, err := io.ReadAll(io.MultiReader(strings.NewReader("time,bytes/s\n"), &manyRows{n: rows, by: 1}))
		require.NoError(b, err)
		b.Run(fmt.Sprintf("%d rows", rows), func(b *testing.B) {
			b.SetBytes(int64(len(data)))
			for b.Loop() {
				_, err := ReadSeries(bytes.NewReader(data), SeriesOptions{})
				require.NoError(b, err)
			}
		})
	}
}

// fuzzFormat checks that a reader's result can be encoded and applied, and that its messages are short and printable.
func fuzzFormat(f *testing.F, format Format, seeds ...string) {
	for _, seed := range seeds {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		r, err := Parse(data, Options{Format: format})
		if err != nil {
			require.ErrorIs(t, err, ErrFormat)
			require.Equal(t, core.Printable(err.Error()), err.Error())
			return
		}
		_, err = json.Marshal(r.Read)
		require.NoError(t, err)
		for _, n := range append(r.Warnings, r.Notes...) {
			require.Less(t, len(n.Text), 4000)
			require.Equal(t, core.Printable(n.Text), n.Text)
		}
		in := core.Defaults()
		_ = r.Apply(&in, "")
	})
}

func FuzzParse(f *testing.F) {
	fuzzFormat(f, FormatUnknown, "log.retention.hours=168\n", topicLine, startupDump, "\xff\xfea\x00=\x00", "time,B/s\n0,1\n", "{\n")
}

func FuzzProperties(f *testing.F) {
	fuzzFormat(f, FormatProperties, "log.retention.hours=168 # x\nlog.segment.ms=5\n\\\n", "log.dirs=\\u12\nlog.roll.ms='1h'")
}

func FuzzDescribe(f *testing.F) {
	fuzzFormat(f, FormatDescribe, "All configs for topic x are:\n  retention.ms=1 sensitive=false synonyms={\n}\n", "Configs for brokers:1 are log.roll.ms=1,c\n")
}

func FuzzTopics(f *testing.F) {
	fuzzFormat(f, FormatTopics, topicLine+"00,retention.ms=1\n\tTopic: t\tPartition: 0\tReplicas:\n1,2\n")
}

func FuzzLogDirs(f *testing.F) {
	fuzzFormat(f, FormatLogDirs, `x {"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","partitions":{"t-0":{"si`+"\n"+`ze":1}}}]}]}`, `[{"partition":"t-0","size":1}]`)
}

func FuzzIBMTopic(f *testing.F) {
	fuzzFormat(f, FormatIBMTopic, string(readFile(f, "testdata/inputs/ibm-cli-topic-1.txt")))
}

func FuzzBrokerLog(f *testing.F) {
	fuzzFormat(f, FormatBrokerLog, startupDump, "k | [Log partition=t-0, dir=/d] Deleting segment LogSegment(baseOffset=0, size=1) due to retention time 5ms\n",
		"Created log for partition t-0 in /d with properties {segment.ms -> 5}")
}
