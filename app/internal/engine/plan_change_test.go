package engine_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// typeIntoColumn enters a value into Today or Try. The values are few, so that a Try often equals Today, or that of all topics.
func (u *user) typeIntoColumn() {
	field := pickOne(u, link.Decode("brokers=6|8&disk=8TB|9TB&retention.ms=3d|5d&replication.factor=2|3&segment.bytes=256MiB|1GiB"))
	row := u.IntN(len(u.want.Topics)+1) - 1
	if row != view.ClusterRow {
		field = pickOne(u, link.Decode("topic.produce=1MB/s|2MB/s&retention.ms=3d|5d&replication.factor=2|3&segment.bytes=256MiB|1GiB"))
	}
	field = view.Pair{Key: view.FieldName(row, field.Key), Value: pickOne(u, strings.Split(field.Value+"|", "|"))}
	if u.IntN(2) == 0 {
		field.Key = view.TodayField(field.Key)
	}
	u.want.set(field)
	u.Plan.Enter(field.Key, field.Value)
}

// rename types a name, which on its way is that of each other topic.
func (u *user) rename() {
	row := u.IntN(len(u.want.Topics))
	name := view.Pair{Key: view.RowField(row, view.NameKey), Value: fmt.Sprint("t", u.Uint32())}
	for _, other := range u.want.Topics {
		u.Plan.Enter(name.Key, other[view.NameKey])
	}
	u.Plan.Enter(name.Key, name.Value)
	u.want.set(name)
}

// editAsNewCluster corrects today's cluster under the other side of the switch.
func (u *user) editAsNewCluster() {
	u.Plan.SwitchToNewCluster()
	field, text := view.RowField(u.IntN(len(u.want.Topics)), "retention.ms"), pickOne(u, []string{"3d", "5d"})
	u.Plan.Enter(field, text)
	u.want.set(view.Pair{Key: view.TodayField(field), Value: text})
	if u.IntN(2) == 0 {
		u.reload()
	}
	u.Plan.SwitchToChange()
}

func (u *user) removeAndRestore() {
	row := u.IntN(len(u.want.Topics))
	u.Plan.RemoveTopic(row)
	u.saveAndOpen()
	u.Plan.RestoreTopic(u.Plan.Document.Baseline.Topics, row)
	maps.DeleteFunc(u.want.Topics[row], func(key, _ string) bool { return key != view.NameKey && !view.IsTodayField(key) })
}

func TestAnActionOnAChangeKeepsBothColumns(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(3, 40)) {
		u := &user{browserTab: newBrowserTab(t, newStorage(), store.ChangeExample.Link()), Rand: rand.New(rand.NewPCG(seed, 0))}
		u.Plan.AddTopics(u.Plan.PastedTopics(u.readForPlan("Topic,MB/s,Partitions\na,1,6\nb,2,6\n"), nil), nil)
		actions := append(slices.Repeat([]func(){u.typeIntoColumn}, 12), u.reload, u.saveAndOpen, u.rename, u.editAsNewCluster, u.removeAndRestore)
		for step := range 80 {
			action := u.IntN(len(actions))
			u.want = valuesOf(u.Store)
			actions[action]()
			require.Equal(t, u.want, valuesOf(u.Store), "seed %d, step %d, action %d", seed, step, action)
			if step%10 == 0 {
				require.Equal(t, u.want, valuesOf(open(t, u.Link()).Store), "the link: seed %d, step %d", seed, step)
				u.assertColumnsApply()
			}
		}
	}
}

// assertColumnsApply checks that each topic is simulated with the retention that its row shows.
func (u *user) assertColumnsApply() {
	const key = "retention.ms"
	all := u.want.Cluster
	for i, row := range u.Plan.Document.Resolved().Topics {
		own := u.want.Topics[i]
		assert.Equal(u.t, cmp.Or(own[key], all[key], own[view.TodayField(key)], all[view.TodayField(key)]), row.Settings.Get(key))
	}
}

// releasedChange is a plan in the format of 0.14.0. It removes a topic and a setting.
const releasedChange = `{
  "format": "partsize-cluster/1",
  "question": "fit",
  "throughput.factor": "2x",
  "brokers": [{"count": 8, "size": "2TB"}],
  "topics": [
    {"name": "orders", "produce": "5MB/s", "partitions": 24, "replication.factor": 3, "settings": {"retention.ms": "4d"}}
  ],
  "baseline": {
    "format": "partsize-cluster/1",
    "question": "fit",
    "brokers": [{"count": 6, "size": "2TB"}],
    "topics": [
      {"name": "orders", "produce": "5MB/s", "partitions": 24, "replication.factor": 3, "settings": {"retention.ms": "3d", "segment.ms": "1h"}},
      {"name": "clicks", "produce": "1MB/s", "partitions": 12, "replication.factor": 3}
    ]
  }
}
`

func TestSavedAndKeptChangesOpenWithBothSides(t *testing.T) {
	t.Parallel()
	saved, local := newBrowserTab(t, newStorage(), ""), newStorage()
	saved.openFile(releasedChange)
	local.Set("partsize.plan.abc", `{"id":"abc","time":"2026-12-31T12:00:00Z","topics":1,"title":"orders"}`+"\n"+releasedChange)
	for _, b := range []*browserTab{saved, newBrowserTab(t, local, store.KeptAddress("abc"))} {
		change := view.ChangeOf(b.Plan.Document)
		assert.Equal(t, []int{1}, change.Removed())
		assert.Equal(t, view.Entry{Today: "1h", Removed: true}, change.Entry(0, "segment.ms"))
		assert.Equal(t, view.Entry{Today: "6", Try: "8"}, change.Entry(view.ClusterRow, "brokers"))
		assert.Equal(t, "10MB/s", b.plan().Topics["orders"].Rate)
		assert.Equal(t, releasedChange, b.save())
	}
}
