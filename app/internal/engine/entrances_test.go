package engine_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// entered is a random cluster whose disks are near the size of its data.
type entered struct {
	rows    []view.Row
	cluster view.Pairs // without the disk
	dirs    int
	eachGB  int
}

var entranceTraits = []string{"no partitions", "growth", "plain", "tiered", "unlimited", "long growth"}

func drawEntered(r *rand.Rand, trait string) (e entered) {
	pick := func(values ...int) int { return values[r.IntN(len(values))] }
	storedGB := 0
	for i := range pick(1, 3) {
		rate, days := pick(1, 2, 5), pick(2, 3, 7, 45)
		if i == 0 && trait == "long growth" {
			days = 400
		}
		settings := link.Decode(fmt.Sprintf("topic.produce=%dMB/s&partitions=%d&replication.factor=3&retention.ms=%dd", rate, pick(5, 6, 12), days))
		switch {
		case i > 0:
		case trait == "no partitions":
			settings = settings.Without("partitions")
		case trait == "unlimited":
			settings, days = settings.With("retention.ms", "-1"), 150
		case trait == "tiered":
			settings, days = settings.With("remote.storage.enable", "true").With("local.retention.ms", "1d"), 1
		case trait != "plain":
			settings = settings.With("produce.growth", "3%")
		}
		e.rows = append(e.rows, view.Row{Name: fmt.Sprintf("t%d", i), Settings: settings})
		storedGB += rate * 86 * days * 3
	}
	brokers := pick(4, 6, 9)
	e.dirs = pick(1, 2, 3)
	e.eachGB = storedGB / brokers / e.dirs * pick(8, 17, 25, 40) / 10
	e.cluster = link.Decode(fmt.Sprintf("brokers=%d&log.dirs=%d&survive=%s", brokers, e.dirs, []string{"none", "broker"}[r.IntN(2)]))
	return e
}

func (e entered) document() view.Document {
	return view.Document{Question: view.Fit, Topics: e.rows, Cluster: e.cluster.With("disk", fmt.Sprintf("%dGB", e.eachGB))}
}

func (e entered) brokers() view.Pairs {
	return e.cluster.With("disk", fmt.Sprintf("%dGB", e.eachGB*e.dirs))
}

func (e entered) arguments() answer.Input {
	in := answer.Input{Settings: e.brokers()}
	for _, row := range e.rows {
		in.Topics = append(in.Topics, row.Name)
		for _, p := range row.Settings {
			in.Settings = append(in.Settings, core.Pair{Key: row.Name + ":" + p.Key, Value: p.Value})
		}
	}
	return in
}

func (e entered) table() []view.File {
	keys := strings.Fields("topic.produce partitions replication.factor retention.ms produce.growth remote.storage.enable local.retention.ms")
	text := "topic," + strings.Join(keys, ",")
	for _, row := range e.rows {
		text += "\n" + row.Name
		for _, key := range keys {
			text += "," + row.Settings.Get(key)
		}
	}
	return []view.File{{Name: "topics.csv", Data: []byte(text + "\n")}}
}

// decidingPeak returns the peak that the verdict of an answer rests on.
func decidingPeak(a *answer.Answer) (peak int64) {
	for _, bar := range a.Brief().Bars {
		if !bar.Aside {
			peak = max(peak, int64(bar.Peak))
		}
	}
	return peak
}

func TestOneClusterHasOneAnswer(t *testing.T) {
	t.Parallel()
	run, _ := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64) // 0 unless make test-full draws new values
	for i := range testsize.Pick(1, 18) {
		trait := entranceTraits[i%len(entranceTraits)]
		t.Run(fmt.Sprint(i, " ", trait), func(t *testing.T) {
			t.Parallel()
			checkEntrances(t, drawEntered(rand.New(rand.NewPCG(uint64(i), run)), trait), trait)
		})
	}
}

func checkEntrances(t *testing.T, e entered, trait string) {
	t.Log(e.arguments().Settings)
	ask := func(s *answer.Scenario, q answer.Question) *answer.Answer {
		a, err := answer.Ask(t.Context(), s, q)
		require.NoError(t, err)
		return a
	}
	fits := answer.Cluster{AnswerOnly: true}
	table := answer.Load(answer.Input{Files: e.table(), Settings: e.brokers()})
	want := ask(table, fits)

	reversed := e
	reversed.rows = slices.Clone(e.rows)
	slices.Reverse(reversed.rows)
	state := view.LinkOfDocument(e.document())
	for form, s := range map[string]*answer.Scenario{
		"arguments":      answer.Load(e.arguments()),
		"reversed table": answer.Load(answer.Input{Files: reversed.table(), Settings: e.brokers()}),
		"saved plan":     answer.Load(answer.Input{Files: []view.File{{Name: "plan.json", Data: e.document().Encode()}}}),
		"reversed plan":  answer.LoadDocument(reversed.document(), answer.Input{}),
		"link":           answer.LoadLink(state.Pairs(), state.Options, nil),
		"card":           answer.LoadCluster(state.Pairs(), state.Options, answer.Input{}).Scenario,
	} {
		got := ask(s, fits)
		assert.Equal(t, want.Brief().Status, got.Brief().Status, form)
		assert.InEpsilon(t, decidingPeak(want), decidingPeak(got), 0.002, form)
	}
	assert.Equal(t, want.Brief().Status, open(t, link.Encode(slices.Concat(state.Options, state.Entered()))).plan().Status, "the page")

	first := answer.Load(answer.Input{Files: e.table(), Settings: e.brokers(), Topic: "t0"})
	others := map[string]*answer.Answer{"simulate": ask(first, answer.Partition{})}
	if trait != "tiered" { // check also judges the metadata topic
		others["check"] = ask(table, answer.Metadata{})
	}
	for question, got := range others {
		assert.Equal(t, want.Brief().Status, got.Brief().Status, question)
		if trait != "unlimited" { // each may stop once a disk is full
			assert.InEpsilon(t, decidingPeak(want), decidingPeak(got), 0.02, question)
		}
	}
	if trait != "unlimited" {
		review := ask(answer.Load(answer.Input{Settings: e.brokers()}), answer.Diff{After: e.table()})
		assert.InEpsilon(t, decidingPeak(want), int64(review.Fullest.Peak), 0.02, "compare --before")
	}
}
