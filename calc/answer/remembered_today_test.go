package answer_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// The work on today's side outlives a question, so these tests must not be parallel.

// editedPlan is a plan with a side of today, and the input that the page adds to it.
type editedPlan struct {
	answer.Document
	in answer.Input
}

// plansWithToday returns typed and measured topics, alone and beside a growth, a service and files.
func plansWithToday(t *testing.T) []editedPlan {
	var all []editedPlan
	const measured = "clicks topic.size=900GB retention.ms=2d partitions=12 replication.factor=3"
	for _, cluster := range []string{"", "disk.used=80%", "disk.used=80% disk.growth=9GB/day", "produce.growth=3%", "service=amazon-msk", "log.dirs=2"} {
		d := typedPlan(brokersToday+" "+cluster, ordersToday, measured)
		d.Baseline = new(typedPlan(brokersToday+" "+cluster, ordersToday, measured))
		all = append(all, editedPlan{Document: d})
	}
	files := sourcesOf(t, "../../docs/examples/snapshot.json")
	read := answer.Load(answer.Input{Files: files, Read: formats.ReadFiles, ReadOnlyInventory: true})
	d, err := read.NewDocument()
	require.NoError(t, err)
	d.Files = files
	scanned := editedPlan{d, answer.Input{Inventory: read.Inventory()}}
	fillsOnlyAtTheUpperEnd := scanned.with("horizon=83h disk=6TiB", false)
	return append(all, scanned, fillsOnlyAtTheUpperEnd)
}

// with returns the plan with settings of its first topic or of its cluster, on the side of today or on that of the change.
func (p editedPlan) with(setting string, isToday bool) editedPlan {
	if isToday && p.Baseline != nil {
		p.Baseline = new(editedPlan{Document: *p.Baseline}.with(setting, false).Document)
		return p
	}
	p.Topics = slices.Clone(p.Topics)
	settings := &p.Cluster
	if link.IsTopicSetting(pairs(setting)[0].Key) {
		settings = &p.Topics[0].Settings
	}
	*settings = link.Override(*settings, pairs(setting))
	return p
}

// shown returns all that the page shows of a plan, and the number of calls of Progress. It cancels the question at one of them, unless that
// is 0. Only an input that promises a read-only inventory is remembered.
func (p editedPlan) shown(t *testing.T, isRemembered bool, canceledAt int) (text string, plan *answer.Plan, calls int) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	p.in.ReadOnlyInventory = isRemembered
	p.in.Progress = func(int64, int64) {
		if calls++; calls == canceledAt {
			cancel()
		}
	}
	a, err := answer.Ask(ctx, answer.LoadDocument(p.Document, p.in), answer.Cluster{AnswerOnly: true})
	if err != nil {
		return err.Error(), nil, calls
	}
	var out strings.Builder
	plan = a.Plan()
	require.NoError(t, a.Write(&out, answer.Text))
	require.NoError(t, a.Write(&out, answer.JSON))
	return out.String(), plan, calls
}

func TestNoAnswerDependsOnAnEarlierPlan(t *testing.T) {
	edits := [][2]string{
		{"retention.ms=4d", "retention.ms=1d"}, {"retention.ms=400d", "retention.ms=900d"}, {"topic.produce=12MB/s", "partitions=30"},
		{"disk=9TB", "brokers=12 disk=1TB"}, {"brokers=9", "replication.factor=2"}, {"survive=broker", "max.disk.usage=60%"},
		{"horizon=5d", "horizon=50d"}, {"produce.growth=8%", "seed=7"},
	}
	random := rand.New(rand.NewPCG(5, 6))
	for n, p := range plansWithToday(t) {
		text, plan, calls := p.with("retention.ms=6d", false).shown(t, true, 0)
		require.NotNil(t, plan, text)
		for _, i := range random.Perm(len(edits))[:testsize.Pick(2, len(edits))] {
			isToday := random.IntN(5) == 0
			for _, edit := range edits[i] {
				edited, name := p.with(edit, isToday), fmt.Sprintf("plan %d, %s, of today: %t", n, edit, isToday)
				if random.IntN(2) == 0 {
					edited.shown(t, true, 1+random.IntN(calls))
				}
				text, plan, _ := edited.shown(t, true, 0)
				wantText, wantPlan, _ := edited.shown(t, false, 0)
				require.Equal(t, wantText, text, name)
				require.Equal(t, wantPlan, plan, name)
			}
		}
	}
}

func TestInterruptedWorkOnTodayIsNotRemembered(t *testing.T) {
	// Today's disks fill up within the first interval, which takes a further simulation to date.
	p := editedPlan{Document: typedPlan("brokers=3 disk=100GB", "orders topic.produce=40MB/s topic.size=30GB oldest.record=5min retention.ms=30d partitions=3 replication.factor=3")}
	p.Baseline = new(p.Document)
	p = p.with("disk=200GB", false)
	memo.ClearAll()
	wantText, wantPlan, calls := p.shown(t, true, 0)
	require.NotNil(t, wantPlan, wantText)
	for at := 1; at <= calls; at += 1 + calls/testsize.Pick(20, 100) {
		memo.ClearAll()
		p.shown(t, true, at)
		text, plan, _ := p.shown(t, true, 0)
		require.Equal(t, wantText, text, "canceled at call %d", at)
		require.Equal(t, wantPlan, plan, "canceled at call %d", at)
	}
}
