package kafkaconf

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
)

// wrap breaks each line at a column, as a terminal does, or at the last space before it, as a mail program does.
func wrap(text string, column int, atSpaces bool) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		for len(line) > column+1 {
			cut, skip := column, 0
			if atSpaces {
				if cut, skip = strings.LastIndexByte(line[:column], ' '), 1; cut <= 0 {
					break
				}
			}
			b.WriteString(line[:cut] + "\n")
			line = line[cut+skip:]
		}
		b.WriteString(line)
	}
	return b.String()
}

func TestWrappedAtEveryColumn(t *testing.T) {
	t.Parallel()
	const want = "cleanup.policy=compact,delete delete.retention.ms=1000 retention.ms=7200000 segment.bytes=134217728"
	const list = "cleanup.policy=compact,delete,delete.retention.ms=1000,retention.ms=7200000,segment.bytes=134217728"
	for _, text := range []string{
		"Topic: parcels  TopicId: 3fJ0mB1xQ9uYk2LwT7aVzg PartitionCount: 12 ReplicationFactor: 2 Configs: " + list + "\n",
		"Configs for topic 'parcels' are " + list + "\n",
		"Dynamic configs for topic parcels are:\n" +
			"  cleanup.policy=compact,delete sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:cleanup.policy=compact,delete, DEFAULT_CONFIG:log.cleanup.policy=delete}\n" +
			"  delete.retention.ms=1000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:delete.retention.ms=1000, DEFAULT_CONFIG:log.cleaner.delete.retention.ms=86400000}\n" +
			"  retention.ms=7200000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=7200000, STATIC_BROKER_CONFIG:log.retention.ms=5}\n" +
			"  segment.bytes=134217728 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:segment.bytes=134217728, DEFAULT_CONFIG:log.segment.bytes=1073741824}\n",
	} {
		for column := 60; column < 200; column++ {
			for _, atSpaces := range []bool{false, true} {
				wrapped := wrap(text, column, atSpaces)
				r := parseText(t, wrapped)
				require.Len(t, r.Read.Topics, 1, wrapped)
				topic := r.Read.Topics[0]
				require.Equal(t, want, listing(topic.Config), wrapped)
				require.NotContains(t, texts(r.Warnings), "skipped", wrapped)
				if r.Format == FormatTopics {
					require.Equal(t, []int64{12, 2}, []int64{*topic.Partitions, *topic.Replication}, wrapped)
				}
			}
		}
	}
	const sizes = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","partitions":[{"partition":"t-0","size":734003200}]}]}]}` + "\n"
	for column := 40; column < len(sizes); column++ {
		assert.Equal(t, int64(734003200), parseText(t, wrap(sizes, column, false)).Read.Sizes[0].Size)
	}
}

const topicLine = "Topic: t\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: segment.bytes=2000000\n"

func TestLookalikeLinesDoNotDecideTheFormat(t *testing.T) {
	t.Parallel()
	for _, before := range []string{"export KAFKA_HEAP_OPTS=-Xmx1g\n", "KAFKA_OPTS=\n", "---\n", "4.0K\t./orders-0\n", "time,x\n", "[2026-04-14 09:12:44,018] WARN x\n", "$ ls\n"} {
		for text, want := range map[string]Format{
			topicLine:                            FormatTopics,
			"Configs for topics:t are a.b=1\n":   FormatDescribe,
			"log.retention.hours=1\n":            FormatProperties,
			`{"version": 1, "logDirs": []}`:      FormatLogDirs,
			"INFO KafkaConfig values:\n":         FormatBrokerLog,
			"apiVersion: v1\nlog.roll.hours=1\n": FormatYAML,
		} {
			assert.Equal(t, want, Detect([]byte(before+text), ""), before+text)
		}
	}
	assert.Equal(t, FormatYAML, Detect([]byte("controller:\n  extraConfig: |\n    log.retention.hours=1\n"), ""))
}

func TestOldConfigLines(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"Configs for topics:area are retention.ms=5,segment.ms=6",
		"Configs for topics:area are \nretention.ms=5,segment.ms=6",
		"Configs for topic 'area' are {retention.ms=5, segment.ms=6}",
		"Dynamic configs for topic area are:\nretention.ms = 5\nsegment.ms = 6",
		"Topic:area\tPartitionCount:1\tReplicationFactor:1\tConfigs:retention.ms=5,segment.ms=6\tMarkedForDeletion:true",
	} {
		r := parseText(t, text)
		assert.Empty(t, r.Warnings, text)
		assert.Equal(t, "area retention.ms=5 segment.ms=6", r.Read.Topics[0].Name+" "+listing(r.Read.Topics[0].Config), text)
	}
	assert.Equal(t, "log.retention.ms=5", listing(parseText(t, "Configs for brokers:0 are log.retention.ms=5").Read.Broker))
}

func TestOrigins(t *testing.T) {
	t.Parallel()
	r := parseText(t, `All configs for topic t are:
  retention.bytes=5000000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.bytes=5000000, DEFAULT_CONFIG:log.retention.bytes=-1}
  retention.ms=259200000 sensitive=false synonyms={}
  segment.bytes=2000000 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.segment.bytes=2000000}
  remote.storage.enable=false sensitive=false synonyms={}
  segment.ms=5
`+topicLine)
	topic := r.Read.Topics[0]
	for key, want := range map[string]Origin{"retention.bytes": OriginSet, "retention.ms": OriginInherited, "segment.bytes": OriginInherited, "segment.ms": OriginUnclear} {
		assert.Equal(t, want, topic.Config[key].Origin(), key)
	}
	assert.Equal(t, int64(2), *topic.Partitions)
	require.Len(t, topic.Unknown(), 1, "the whole output would have a line for it")
	assert.Equal(t, "cleanup.policy", topic.Unknown()[0].Key)

	in := core.Defaults()
	require.NoError(t, r.Apply(&in, ""))
	assert.Equal(t, "3d", in.Get("retention.ms"))
	_, given := in.Given("remote.storage.enable")
	assert.False(t, given, "a default is not an override")
	for key, value := range map[string]string{"log.retention.hours": "1", "log.segment.bytes": "100MiB", "log.retention.bytes": "1"} {
		require.NoError(t, in.Set(key, value))
	}
	assert.Equal(t, []string{"1h", "100MiB", "5000000"}, []string{in.Get("retention.ms"), in.Get("segment.bytes"), in.Get("retention.bytes")})
}

func TestUnknownSettingsAreAssumed(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		topicLine: {"retention.ms", "segment.ms"},
		topicLine + "All configs for broker 1 are:\n log.retention.hours=5 sensitive=false synonyms={}": nil,
		"Dynamic configs for topic t are:\nretention.ms=5\nsegment.ms=5":                                {"retention.bytes", "segment.bytes", "cleanup.policy"},
		"retention.ms=5": nil,
	} {
		in := core.Defaults()
		require.NoError(t, parseText(t, text).Apply(&in, ""))
		var got []string
		for _, a := range in.Assumed() {
			if row, _, _ := core.SettingOf(a.Key); !row.Own {
				got = append(got, a.Key)
			}
		}
		assert.ElementsMatch(t, want, got, text)
	}
}

func TestOverriddenZeroRetention(t *testing.T) {
	t.Parallel()
	in := core.Defaults()
	require.NoError(t, parseText(t, "log.retention.hours=0\nlog.retention.minutes=0\nlog.retention.ms=5000").Apply(&in, ""))
	assert.NoError(t, core.ValidateTopic(in))
	assert.Equal(t, "5s", in.Get("retention.ms"))
}

// Every storage key is applied or named in a warning, in every format.
func TestStorageKeysAreAccountedFor(t *testing.T) {
	t.Parallel()
	keys := []string{"confluent.tier.enable", "confluent.tier.local.hotset.bytes", "confluent.placement.constraints", "redpanda.remote.write",
		"retention.local.target.ms", "diskless.enable", "offsets.retention.minutes", "log.retention.days", "log_segment_size", "remote.log.msk.disable.policy"}
	for _, row := range core.Settings() {
		if !row.Own && row.Group != core.NoEffect && row.Group != core.Records {
			keys = append(keys, row.Key)
		}
		for _, synonym := range row.Inherits {
			keys = append(keys, synonym.Key)
		}
	}
	for _, key := range keys {
		results := []*Result{
			Assemble(FormatYAML, []Setting{{key, "1", 1}}, nil, Options{}),
			Assemble(FormatYAML, nil, []TopicSettings{{Name: "t", Settings: []Setting{{key, "1", 1}}}}, Options{}),
		}
		for _, form := range []string{"num.io.threads=1\n%s=1", "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: %s=1", "Configs for topic 't' are %s=1",
			"Dynamic configs for broker 1 are:\n  %s=1 sensitive=false synonyms={}", "%s=1 sensitive=false\nsegment.ms=1 sensitive=false"} {
			results = append(results, parseText(t, fmt.Sprintf(form, key)))
		}
		for i, r := range results {
			_, applied := r.Read.Broker[key]
			for _, topic := range r.Read.Topics {
				_, own := topic.Config[key]
				applied = applied || own
			}
			assert.True(t, applied || strings.Contains(texts(r.Warnings), key), "%s in form %d", key, i)
		}
	}
}

func TestNothingRead(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"# only a comment\n":                               "no broker setting was found",
		"bootstrap.servers=a:9092\ngroup.id=x\n":           "no broker setting was found",
		"log.retension.hours=5\n":                          "did you mean log.retention.hours?",
		"\ufefflog.retention.hours=5\n":                    "byte order mark",
		"Dynamic configs for broker-logger 1 are:\n a=b\n": "no topic or broker was found",
		"INFO KafkaConfig values:\n":                       "no \"KafkaConfig values\"",
	} {
		_, err := Parse([]byte(text), Options{Name: "server.properties"})
		assert.ErrorIs(t, err, ErrFormat, text)
		assert.ErrorContains(t, err, want)
	}
	assert.Contains(t, texts(parseText(t, "broker.id=1\nlisteners=A://:1").Warnings), "no settings that affect disk usage")
	assert.Contains(t, texts(parseText(t, topicLine+"\nsomething else\n").Warnings), "line 3: skipped an unrecognized line")
}

func TestSecretsAreNeverQuoted(t *testing.T) {
	t.Parallel()
	for _, secret := range []string{
		"ssl.keystore.password=\nhunter2", "ssl.keystore.password=\nhunter2.word", "ssl.keystore.password=\nhunter2.word=", "ssl.keystore.password=\nhunter2_segment",
		"ssl.keystore.password=ab\nhunter2.cd:ef", "ssl.keystore.password=ab\nhunter2.cd=ef", "ssl.keystore.password=ab\nhunter2_disk=ef", "hunter2 and more",
		"ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nMIIhunter2/a+b\nhunter2==\n-----END PRIVATE KEY-----",
		"sasl.jaas.config=org.X required\n  username=\"hunter2\"\n  user_hunter2=\"hunter2\";",
		"log.roll.ms=5\\\nssl.key.password=hunter2", "log.dirs=/a\\\nssl.key.password=hunter2", "log.roll.ms=${X:-hunter2}", "log.dirs=${X:-hunter2}",
		"log.roll.ms=5 # password: hunter2", "log.rol.ms=5 secret=hunter2", "my.plugin.secret=hunter2",
	} {
		for _, before := range []string{"log.retention.hours=1\n", "Dynamic configs for broker 1 are:\n", "Dynamic configs for topic t are:\n", topicLine, "KafkaConfig values:\nlog.retention.hours = 1\n"} {
			r := parseText(t, before+secret+"\n")
			assert.NotContains(t, fmt.Sprintf("%+v", *r), "hunter2", before+secret)
		}
	}
}

func TestControlCharactersAreEscaped(t *testing.T) {
	t.Parallel()
	r := parseText(t, "Topic: a\x07\x08\tPartitionCount: \x1bc\tConfigs: retention.ms=\u009b1\n")
	require.NotEmpty(t, r.Warnings)
	for _, w := range r.Warnings {
		assert.Equal(t, core.Printable(w.Text), w.Text)
	}
}
