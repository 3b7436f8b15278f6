package fit_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
)

const screensFile = "testdata/screens.txt"

var update = flag.Bool("update", false, "rewrite "+screensFile+"; commit only the changes that you can explain")

// small is the input of every case, unless it sets a key itself or removes it with "key=". Each broker then needs 173 MB.
const small = "topic.produce=1kB/s retention.ms=2d segment.bytes=4MiB partitions=2 replication.factor=2 brokers=2"

func pairs(settings string) (all []core.Pair) {
	for word := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(word, "=")
		all = slices.DeleteFunc(all, func(p core.Pair) bool { return p.Key == key })
		if value != "" {
			all = append(all, core.Pair{Key: key, Value: strings.ReplaceAll(value, "~", " ")})
		}
	}
	return all
}

// ask answers a line that has a question or a service, settings, and perhaps changes after --with. ~ stands for a space.
func ask(t *testing.T, line string) *answer.Answer {
	name, rest, _ := strings.Cut(line, " ")
	settings, changes, _ := strings.Cut(rest, "--with")
	in := answer.Input{Settings: pairs(small + " " + settings)}
	var listed []byte
	for _, p := range in.Settings {
		if topic, _, named := strings.Cut(p.Key, ":"); named && topic != core.MetadataTopicName && !slices.Contains(in.Topics, topic) {
			in.Topics = append(in.Topics, topic)
			listed = fmt.Appendf(listed, "Topic: %s\tPartitionCount: 2\tReplicationFactor: 2\tConfigs:\n", topic)
		}
	}
	if listed != nil {
		in.Files = []inventory.Source{{Name: "topics.txt", Data: listed}}
	}
	if listed != nil && name == "simulate" {
		in.Topic = in.Topics[0]
	}
	s := answer.Load(in)
	q, known := map[string]answer.Question{
		"simulate": answer.Partition{}, "cluster": answer.Cluster{}, "size": answer.Size{FirstScreen: true},
		"compare": answer.Compare{With: s.With(nil, pairs(changes)...)},
	}[name]
	if !known {
		q = answer.Service{ID: name, FirstScreen: true}
	}
	a, err := answer.Ask(t.Context(), s, q)
	require.NoError(t, err, line)
	return a
}

// TestScreens compares the first screens of cases on both sides of each condition.
func TestScreens(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile(screensFile)
	require.NoError(t, err)
	blocks := strings.Split(string(file), "\n$ ")
	for i := 1; i < len(blocks); i++ {
		line, _, _ := strings.Cut(blocks[i], "\n")
		t.Run(line, func(t *testing.T) {
			a := ask(t, line)
			var screen strings.Builder
			fmt.Fprintf(&screen, "%s\n[%s, status %d]\n", line, a.Brief().Status, a.Status)
			require.NoError(t, answer.Terminal{}.Write(&screen, a))
			got := strings.ReplaceAll(screen.String(), "\n\n", "\n")
			if !*update {
				assert.Equal(t, blocks[i], got)
			}
			blocks[i] = got
		})
	}
	if *update {
		require.NoError(t, os.WriteFile(screensFile, []byte(strings.Join(blocks, "\n$ ")), 0o644))
	}
}
