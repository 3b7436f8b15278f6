package answer_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

// drawTopicsTwice draws some topics, as named settings and as a spreadsheet. Where the first topic has the default that the
// settings have without a name, the others may override it.
func drawTopicsTwice(t *rapid.T) (line, sheet string) {
	columns := []struct {
		key    string
		values []string
	}{
		{"throughput", []string{"300kB/s", "2MB/s", "9MB/s", "400GB/d"}}, {"partitions", []string{"1", "3", "7", "12"}},
		{"replicas", []string{"1", "2", "3"}}, {"retention", []string{"6h", "1d", "3d"}},
	}
	names := rapid.Permutation([]string{"orders", "clicks", "audit.v2", "page-views"}).Draw(t, "names")[:rapid.IntRange(1, 4).Draw(t, "topics")]
	sheet = "topic,throughput,partitions,replicas,retention\n"
	rows := slices.Clone(names)
	var settings []string
	for i, column := range columns {
		value := rapid.SampledFrom(column.values)
		shared := ""
		if i < len(columns)-1 && rapid.Bool().Draw(t, "has a default") { // each topic is named by its retention
			shared = value.Draw(t, "default")
			settings = append(settings, column.key+"="+shared)
		}
		for k, name := range names {
			own := shared
			if shared == "" || k > 0 && rapid.Bool().Draw(t, "overrides") {
				own = value.Draw(t, column.key)
				settings = append(settings, name+":"+column.key+"="+own)
			}
			rows[k] += "," + own
		}
	}
	return strings.Join(rapid.Permutation(settings).Draw(t, "order"), " "), sheet + strings.Join(rows, "\n") + "\n"
}

func TestNamedTopicsGiveTheFiguresOfASpreadsheet(t *testing.T) {
	testsize.Slow(t)
	testseed.CheckFew(t, 12, func(t *rapid.T) {
		line, sheet := drawTopicsTwice(t)
		brokers := fmt.Sprintf(" brokers=%d racks=%d log.dirs=%d", rapid.IntRange(3, 7).Draw(t, "brokers"), rapid.SampledFrom([]int{1, 3}).Draw(t, "racks"),
			rapid.IntRange(1, 2).Draw(t, "dirs"))
		for _, c := range []struct {
			q    answer.Question
			more string
		}{{answer.Size{AnswerOnly: true}, ""}, {answer.Cluster{AnswerOnly: true}, " disk=2TB"}, {answer.Service{ID: "apache-kafka"}, " disk=2TB"}} {
			typed := ask(t, answer.Load(answer.Input{Settings: pairs(line + brokers + c.more)}), c.q)
			filed := ask(t, answer.Load(answer.Input{Files: []inventory.Source{{Name: "topics.csv", Data: []byte(sheet)}}, Settings: pairs(brokers + c.more)}), c.q)
			require.NotNil(t, filed.Fullest, "%T", c.q)
			assert.Equal(t, filed.Fullest, typed.Fullest, "%T: %s", c.q, line)
			assert.Equal(t, filed.Status, typed.Status, "%T: %s", c.q, line)
		}
	})
}

func TestAMisspelledMetadataTopicIsNeverSafe(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		name := core.MetadataTopicName
		for range rapid.IntRange(1, 3).Draw(t, "mistakes") {
			at := rapid.IntRange(0, len(name)-1).Draw(t, "at")
			name = name[:at] + rapid.SampledFrom([]string{"", "-", ".", "e", "M", "ss"}).Draw(t, "typed") + name[at+1:]
		}
		if name == core.MetadataTopicName {
			t.Skip("the mistakes cancel out")
		}
		s := answer.Load(answer.Input{Settings: pairs("remote.storage.enable=true orders:retention=30d " + name + ":retention=7d")})
		_, err := answer.Ask(context.Background(), s, answer.Metadata{})
		require.Error(t, err, name)
		assert.Contains(t, err.Error(), "did you mean "+core.MetadataTopicName)
	})
}

// shownInWords has the settings that the line below a headline shows without their keys.
var shownInWords = map[string]*regexp.Regexp{
	"retention.ms":       regexp.MustCompile(`of retention`),
	"partitions":         regexp.MustCompile(`\d partitions?\b`),
	"replication.factor": regexp.MustCompile(`× \d+ replica`),
	"brokers":            regexp.MustCompile(`on \d+ broker`),
	"racks":              regexp.MustCompile(`in \d+ racks`),
	"topic.produce":      regexp.MustCompile(`B/[sd]\b`),
}

var shownWithKey = regexp.MustCompile(`([a-z.]+)=`)

func TestTheTopicThatASizeLimitImpliesListsItsDefaults(t *testing.T) {
	for settings, want := range map[string][]string{
		"disk=2TB":                                {"partitions", "replication.factor", "retention.ms"},
		"disk=2TB replication.factor=2":           {"partitions", "retention.ms"},
		"disk=2TB retention.ms=2d":                {"partitions", "replication.factor"},
		"disk=2TB replication.factor=2 brokers=3": {"partitions", "retention.ms"},
	} {
		a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Settings: pairs(settings)}), answer.Size{For: "retention.bytes"})
		require.NoError(t, err)
		for _, key := range []string{"partitions", "replication.factor", "retention.ms"} {
			assert.Equal(t, slices.Contains(want, key), slices.Contains(answer.AssumedKeys(a), key), "%s in %s", key, settings)
		}
	}
}

func TestEachSettingOfAQuestionWasGivenReadOrAssumed(t *testing.T) {
	questions := []answer.Question{
		answer.Partition{}, answer.Cluster{AnswerOnly: true}, answer.Size{AnswerOnly: true}, answer.Size{For: "retention.bytes", AnswerOnly: true},
		answer.Metadata{}, answer.Service{ID: "amazon-msk"}, answer.Service{ID: "ibm-event-streams"},
	}
	answered := 0
	testseed.CheckFew(t, 4, func(t *rapid.T) {
		var in answer.Input
		known := ""
		prefix := rapid.SampledFrom([]string{"", "", "orders:"}).Draw(t, "name")
		for _, setting := range []string{"topic.produce=2MB/s", "partitions=6", "replication.factor=2", "retention.ms=2d", "retention.bytes=5GB", "segment.ms=1d"} {
			if rapid.Bool().Draw(t, setting) {
				known += " " + prefix + setting
			}
		}
		for _, setting := range []string{"brokers=3", "disk=2TB"} {
			if rapid.Bool().Draw(t, setting) {
				known += " " + setting
			}
		}
		in.Settings = pairs(known)
		if prefix == "" && rapid.IntRange(0, 3).Draw(t, "file") == 0 {
			in.Files = []inventory.Source{{Name: "server.properties", Data: []byte("log.retention.hours=48\nnum.partitions=4\n")}}
			known += " retention.ms=48h partitions=4"
		}
		for _, q := range questions {
			a, err := answer.Ask(context.Background(), answer.Load(in), q)
			if err != nil {
				continue // the input does not suit this question
			}
			answered++
			question := a.Brief().Question
			var keys []string
			for _, match := range shownWithKey.FindAllStringSubmatch(question, -1) {
				keys = append(keys, match[1])
			}
			for key, words := range shownInWords {
				if words.MatchString(question) {
					keys = append(keys, key)
				}
			}
			for _, key := range keys {
				if !strings.Contains(known, " "+key+"=") && !strings.Contains(known, ":"+key+"=") {
					assert.Contains(t, answer.AssumedKeys(a), key, "%#v of%s: %s", q, known, question)
				}
			}
		}
	})
	assert.Positive(t, answered)
}
