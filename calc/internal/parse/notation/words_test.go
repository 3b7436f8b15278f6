package notation_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
)

// load reads arguments that are separated by bars.
func load(service, arguments string) *scenario.Scenario {
	in := scenario.Request{ServiceID: service}
	for argument := range strings.SplitSeq(arguments, "|") {
		key, value, _ := strings.Cut(argument, "=")
		in.Settings = append(in.Settings, conf.ReadEdit(key, value))
	}
	return scenario.Load(in)
}

func settingsOf(s *scenario.Scenario) string {
	var all []string
	for _, p := range s.Input.Settings {
		all = append(all, p.Target()+"="+p.Value)
	}
	return strings.Join(all, " ")
}

// isSilent reports whether the settings were read without a message.
func isSilent(s *scenario.Scenario) bool {
	return len(s.Input.Warnings)+len(s.InvalidGoals) == 0 && !slices.ContainsFunc(s.Input.Settings, func(p conf.Edit) bool {
		_, err := notation.Read(p.Target(), p.Value)
		return err != nil
	})
}

// meaningfulWords lists, for a setting and the others beside it, the words that give it another meaning.
var meaningfulWords = []struct{ name, value, beside, words string }{
	{"throughput", "10MB/s", "peak=30MB/s", "avg|average|mean|on average"},
	{"throughput", "10MB/s", "producers=500", "per producer|for each device|per-host|per broker|per partition|with replication|every tenant"},
	{"messages/s", "100", "rf=3", "per device|each sensor|per region|per partition"},
	{"partitions", "240", "topics=20", "total|in total|overall|per broker|per tenant"},
	{"total.keys", "1000", "rf=3", "per tenant|per partition"},
	{"disk", "2TB", "brokers=3", "total|used|per disk|per rack|whole cluster"},
	{"brokers", "2", "racks=3", "per zone|per region|in each rack"},
	{"headroom", "2x", "rf=3", "used|full"},
	{"max.disk.usage", "30%", "rf=3", "free"},
	{"message.size", "1kB", "compression=4x", "compressed|after compression|per batch"},
	{"retention", "7d", "rf=3", "compacted|local"},
	{"retention.bytes", "9GB", "rf=3", "total|per topic|per broker"},
}

const harmlessWords = "estimated|typical|sustained|approx"

// A word leaves the settings as they are, without a message, exactly if it is harmless.
func TestOnlyHarmlessWordsAreDropped(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for _, c := range meaningfulWords {
			plain := load("", c.beside+"|"+c.name+"="+c.value)
			require.True(t, isSilent(plain), c.name)
			form := pick(t, "%s=%s %s|%s=%s (%s)|%s=%s (%s, to be confirmed)|%s=%s (2027 plan; %s)|%[3]s %[1]s=%[2]s")
			isDropped := func(word string) bool {
				s := load("", c.beside+"|"+fmt.Sprintf(form, c.name, c.value, word))
				return isSilent(s) && settingsOf(s) == settingsOf(plain)
			}
			word := pick(t, c.words)
			if rapid.Bool().Draw(t, "capitals") {
				word = strings.ToUpper(word)
			}
			require.False(t, isDropped(word), "%s: %s in %s", c.name, word, form)
			if !strings.Contains(form, "2027") { // a number gets a message
				require.True(t, isDropped(pick(t, harmlessWords)), "%s in %s", c.name, form)
			}
		}
	})
}

func TestWordsMeanWhatTheySay(t *testing.T) {
	for arguments, want := range map[string]string{
		"topics=20|total.throughput=50MB/s":                  "topic.produce=2500kB/s",
		"cluster.produce=40MB/s|topics=20":                   "topic.produce=2MB/s",
		"topics=4|throughput=8MB/s (all topics)|peak=2x":     "topic.produce=2MB/s topic.peak=4MB/s",
		"topics=20|total.partitions=230":                     "partitions=12",
		"total.throughput=50MB/s":                            "topic.produce=50MB/s",
		"throughput=1TB/d|peak=30MB/s":                       "topic.produce=1TB/d topic.peak=30MB/s topic.peak.included=true",
		"throughput=1MB/s|peak=3x":                           "topic.produce=1MB/s topic.peak=3MB/s",
		"avg.rate=1MB/s|peak=3x|topic.peak.included=false":   "topic.produce=1MB/s topic.peak=3MB/s topic.peak.included=false",
		"overhead=1.3x|headroom=2x":                          "max.disk.usage=50% overhead=30%",
		"index.overhead=10%|filesystem.overhead=0.1":         "overhead=21%",
		"throughput=1MB/s (as per design)|rf=3 (one per AZ)": "topic.produce=1MB/s replication.factor=3",
		"log.dir=/data/a":                                    "log.dirs=/data/a",
	} {
		s := load("", arguments)
		assert.Equal(t, want, settingsOf(s), arguments)
		assert.True(t, isSilent(s), arguments)
		assert.Equal(t, want, settingsOf(scenario.Load(scenario.Request{Input: s.Input.Input, ServiceID: s.Input.ServiceID})), "%s, read twice", arguments)
	}
}

func TestNamesThatKafkaIgnores(t *testing.T) {
	for argument, key := range map[string]string{
		"log.retention.days=1": "log.retention.hours", "log.retention.hour=1": "log.retention.hours", "log.segment.ms=600000": "log.roll.ms",
		"KAFKA_RETENTION_MS=60000": "log.retention.ms", "KAFKA_CFG_LOG_RETENTION_SIZE=1GB": "log.retention.bytes",
		"KAFKA_LOG_RETENTION_HOURS=1": "", "KAFKA_NUM_PARTITIONS=3": "", "log.roll.ms=60000": "", "retention_days=1": "",
		"Log retention (days)=1": "", "log_volume=1GB/day": "",
	} {
		var want []scenario.IgnoredKey
		if name, _, _ := strings.Cut(argument, "="); key != "" {
			want = append(want, scenario.IgnoredKey{Typed: name, Real: key, Applied: true})
		}
		s := load("", argument)
		assert.Equal(t, want, s.Input.IgnoredKeys(), argument)
		assert.Len(t, s.Input.Settings, 1, argument)

		state, _ := link.Parse(argument)
		state, _ = link.Parse(state.String())
		assert.Equal(t, want, scenario.Load(scenario.Request{Link: &scenario.LinkParts{Settings: state.Pairs(), Options: state.Options}}).Input.IgnoredKeys(), "link with %s", argument)
	}
	assert.Len(t, load("", "log.segment.size=1GB").Input.IgnoredKeys(), 1)
	assert.Empty(t, load("ibm-event-streams", "log.segment.size=1GB").Input.IgnoredKeys(), "it is the service's own name")
	for text, applied := range map[string]bool{"Topic,log.retention.days\na,1": true, "num.partitions=3\nlog.retention.days=1": false} {
		var in scenario.Request
		in.Files = []cluster.File{{Name: "input", Data: []byte(text)}}
		found := scenario.Load(in).Input.IgnoredKeys()
		require.Len(t, found, 1, text)
		assert.Equal(t, applied, found[0].Applied, text)
	}
}

func TestRealKeysGetNoGuess(t *testing.T) {
	for _, key := range []string{"acks", "broker.id", "offsets.retention.minutes", "metrics.num.samples", "KAFKA_BROKER_ID", "max.request.size"} {
		assert.Empty(t, notation.FieldsOf(key), key)
		assert.Empty(t, notation.Nearest(key), key)
	}
}

func TestPurchasedThroughput(t *testing.T) {
	const ibm = "ibm-event-streams"
	for _, c := range []struct {
		service, arguments string
		purchased          bool
	}{
		{ibm, "throughput=200MB/day", false}, {ibm, "throughput=300/s", false}, {ibm, "throughput=300MB/s", true},
		{ibm, "throughput=300", true}, {ibm, "throughput=50MB/s|topic.size=1TB", true}, {"all", "throughput=300MB/s", false},
		{"all", "throughput=300MB/s|messages=5/s", true}, {"all", "throughput=300MB/s|topic.size=1TB", true},
		{"amazon-msk", "throughput=300MB/s", false},
	} {
		assert.Equal(t, c.purchased, load("", c.arguments).AskedOf(c.service).Given("throughput") != nil, c)
		assert.Equal(t, c.purchased, load(c.service, c.arguments).Given("throughput") != nil, c)
		state, _ := link.Parse("service=" + c.service + "&" + strings.ReplaceAll(c.arguments, "|", "&"))
		assert.Equal(t, c.purchased, state.Options.Get("throughput") != "", c)
	}
}

func TestUnreadConfigsAreSettledPerTopic(t *testing.T) {
	var in scenario.Request
	in.Files = []cluster.File{{Name: "topics.csv", Data: []byte("Topic,Retention,Compacted?\na,1d,yes\nb,1d,no\nc,1d,yes")}}
	assert.Equal(t, []string{"a:cleanup.policy", "c:cleanup.policy"}, scenario.Load(in).Input.UnreadConfigs())
	in.Settings = conf.Edits{{Topic: "a", Key: "cleanup.policy", Value: "compact"}}
	assert.Equal(t, []string{"c:cleanup.policy"}, scenario.Load(in).Input.UnreadConfigs())
}
