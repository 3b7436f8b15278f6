package kafkaconf

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// The files in testdata/versions are the output of kafka-configs.sh --describe --all, recorded from brokers with
// log.retention.hours=72. Those of brokers are trimmed to the settings of logs.
func TestDescribeAllOfEachVersion(t *testing.T) {
	for file, want := range map[string]string{
		"2.8.2-topic": "2.8", "3.3.2-topic": "3.5", "3.6.2-topic": "3.7", "3.8.1-topic": "3.8", "3.9.1-topic": "3.9",
		"4.0.0-topic": "", "4.4.0-topic": "4.4",
		"2.8.2-broker": "2.8", "3.3.2-broker": "3.3", "3.9.1-broker": "3.9", "4.4.0-broker": "4.4",
	} {
		data := readFile(t, "testdata/versions/"+file+".txt")
		for _, selected := range []units.Version{0, units.V2_8, 30500, units.V4_3, units.V4_4} {
			r, err := Parse(data, Options{Version: selected})
			require.NoError(t, err, file)
			assert.Empty(t, r.Warnings, file)
			var in core.Input
			if selected == 0 {
				assert.Equal(t, want, r.KafkaVersion, file)
			} else {
				require.NoError(t, in.Set("kafka.version", selected.String()))
			}
			require.NoError(t, r.Apply(&in, ""))
			_, err = core.NewScenario(in)
			assert.NoError(t, err, "%s as Kafka %s", file, selected)
			assert.Equal(t, "3d", in.Get("retention.ms"), file)
		}
	}
}

func TestVersionFromReportedValues(t *testing.T) {
	const topic = "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: "
	const all = "All configs for topic t are:\n"
	tiered := strings.Replace(string(readFile(t, "testdata/versions/2.8.2-topic.txt")), "\n",
		"\n  remote.storage.enable=true sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:remote.storage.enable=true}\n", 1)
	for text, want := range map[string]string{
		topic + "retention.ms=1000":                        "",
		topic + "segment.bytes=1000":                       "4.0",
		topic + "message.format.version=2.8-IV1":           "3.9",
		topic + "message.timestamp.difference.max.ms=1000": "3.9",
		topic + "message.downconversion.enable=false":      "3.9",
		topic + "remote.copy.lag.ms=1000":                  "4.4",
		topic + "max.decompressed.message.bytes=1000":      "4.3",
		all + "  segment.bytes=1000 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.segment.bytes=1000}":  "3.9",
		all + "  message.timestamp.difference.max.ms=9223372036854775807":                                    "3.9",
		"INFO KafkaConfig values:\n\tlog.retention.hours = 1\n\tlog.message.timestamp.difference.max.ms = 5": "3.9",
		tiered: "3.9", // a vendor's release with tiered storage
	} {
		r, err := Parse([]byte(text), Options{})
		require.NoError(t, err, text)
		assert.Equal(t, want, r.KafkaVersion, text)
		var in core.Input
		require.NoError(t, r.Apply(&in, ""))
		assert.NoError(t, core.ValidateTopic(in), text)
	}
}

func TestDeclaredValuesDoNotImplyAVersion(t *testing.T) {
	for _, text := range []string{"segment.bytes=1000\n", "log.retention.hours=1\nlog.segment.bytes=1000\n"} {
		r, err := Parse([]byte(text), Options{})
		require.NoError(t, err)
		assert.Empty(t, r.KafkaVersion, text)
		require.Len(t, r.Warnings, 1, text)
		assert.Contains(t, r.Warnings[0].Text, "below the minimum")
	}
}
