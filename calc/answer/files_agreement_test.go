package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// drawFiles draws up to three topics, as manifests or as a listing, and their throughputs as settings. config draws the configs of one.
func drawFiles(t *rapid.T, config func() []core.Pair) (file, settings, selected string) {
	names, listed := []string{"orders", "clicks", "audit"}[:rapid.IntRange(1, 3).Draw(t, "topics")], rapid.Bool().Draw(t, "listed")
	for _, name := range names {
		var configs []string
		for _, p := range config() {
			configs = append(configs, p.Key+map[bool]string{true: "=", false: ": "}[listed]+p.Value)
		}
		if partitions := rapid.IntRange(1, 40).Draw(t, "partitions"); listed {
			file += fmt.Sprintf("Topic: %s\tPartitionCount: %d\tReplicationFactor: 3\tConfigs: %s\n", name, partitions, strings.Join(configs, ","))
		} else {
			file += fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: %s}\nspec: {partitions: %d, replicas: 3, config: {%s}}\n",
				name, partitions, strings.Join(configs, ", "))
		}
		settings += fmt.Sprintf(" %s:topic.produce=%s", name, rapid.SampledFrom([]string{"30kB/s", "400kB/s", "3MB/s"}).Draw(t, "rate"))
	}
	return file, settings, rapid.SampledFrom(names).Draw(t, "selected")
}

// requireOneVerdict checks that the files, their card, the card's link and the card of that link have one verdict. options are
// settings that a link holds as options. verdict returns what must be equal in two answers.
func requireOneVerdict(t *rapid.T, view card.View, q answer.Question, file, settings, options, selected string, verdict func(*answer.Answer) any) {
	state, _ := link.Parse(strings.Join(strings.Fields(options), "&"))
	loaded := loadAny(settings+" "+strings.Replace(options, "service="+state.Options.Get(link.Service), "", 1), file)
	want := ask(t, loaded, q)
	ofFiles, err := card.New(card.Source{View: view, State: state, Files: &fleet.Input{
		Files: []fleet.File{{Name: "file1", Data: []byte(file)}}, Inventory: loaded.Inventory(), Settings: edits(settings), Topics: []string{selected},
	}})
	require.NoError(t, err)
	statuses := map[string]chart.Status{"ok": chart.OK, "tight": chart.Warning, "fails": chart.Error, "unknown": chart.Unknown}
	assert.Equal(t, statuses[want.Brief().Status], ofFiles.Status, want.Brief().Headline)

	require.True(t, ofFiles.Linked)
	state, problems := link.Parse(ofFiles.Fragment)
	require.Empty(t, problems)
	assert.Equal(t, verdict(want), verdict(ask(t, answer.LoadLink(state.Pairs(), state.Options, nil), q)), ofFiles.Fragment)
	ofLink, err := card.New(card.Source{View: view, State: state})
	require.NoError(t, err)
	assert.Equal(t, ofFiles.Status, ofLink.Status, ofFiles.Fragment)
}

func TestFilesLinksAndCardsAgreeAtEveryService(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, service := range provider.Services() {
		t.Run(service.ID, func(t *testing.T) {
			t.Parallel()
			testseed.CheckFew(t, 4, func(t *rapid.T) {
				file, settings, selected := drawFiles(t, func() []core.Pair {
					return pairs(rapid.SampledFrom([]string{
						"retention.ms=21600000", "retention.ms=2592000000 retention.bytes=53687091200 segment.bytes=536870912", "retention.ms=3600000 compression.type=zstd",
					}).Draw(t, "config"))
				})
				size := rapid.SampledFrom([]string{"300GB", "2TB"}).Draw(t, "size")
				options := "service=" + service.ID + " storage=" + size
				if len(service.Plans) > 0 {
					options += " plan=" + rapid.SampledFrom(service.Plans).Draw(t, "plan").ID
				}
				requireOneVerdict(t, card.Service, answer.Service{ID: service.ID}, file, settings+" brokers=3 horizon=4d disk="+size, options, selected, func(a *answer.Answer) any {
					return []any{a.Status, provider.Decide(a.Detail.([]provider.Verdict)).Effect, a.Fullest}
				})
			})
		})
	}
}

func TestFilesLinksAndCardsAgreeOnTheMetadata(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	testseed.CheckFew(t, 10, func(t *rapid.T) {
		tiered := true // at least the first topic
		file, settings, selected := drawFiles(t, func() []core.Pair {
			config := fmt.Sprintf("retention.ms=%d", rapid.SampledFrom([]units.Millis{units.Day, 3 * units.Day, 20 * units.Day}).Draw(t, "retention"))
			if tiered {
				config += " remote.storage.enable=true local.retention.ms=3600000"
			}
			tiered = rapid.Bool().Draw(t, "tiered")
			return pairs(config)
		})
		settings += " rlmm.config.remote.log.metadata.topic.retention.ms=" + rapid.SampledFrom([]string{"2d", "12d", "-1"}).Draw(t, "metadata")
		requireOneVerdict(t, card.Metadata, answer.Metadata{}, file, settings, "", selected, func(a *answer.Answer) any {
			f := a.Detail.(*core.MetadataFinding)
			return []any{a.Status, f.Verdict, f.Least.Time, len(f.Topics)}
		})
	})
}
