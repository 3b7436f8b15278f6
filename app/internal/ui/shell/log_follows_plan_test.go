package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func twoTieredTopics(t *testing.T, cluster, auditRetention string) *visitor {
	return planOf(t, "brokers=3 disk=1TB "+cluster, "orders topic.produce=6KiB/s retention.ms=30d "+tieredConfigs,
		"audit topic.produce=6KiB/s retention.ms="+auditRetention+" "+tieredConfigs, "clicks topic.produce=6KiB/s retention.ms=3d")
}

func (v *visitor) risksMetadata() bool { return v.metadata().Brief.Level == view.Error }

func (v *visitor) goTo(address string) *visitor {
	v.Page.Store.Open(address)
	v.render()
	return v
}

func TestGuardsLogFromTheHistoryHasTheTopicsOfThePlan(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		cluster, typed string // the metadata retention in the plan, and in the log
		edit           view.Pair
		isAtRisk       bool
	}{
		"a longer retention":           {"60d", "", view.Pair{Key: view.RowField(1, "retention.ms"), Value: "90d"}, true},
		"beside one typed in the log":  {"", "60d", view.Pair{Key: view.RowField(1, "retention.ms"), Value: "90d"}, true},
		"a shorter metadata retention": {"60d", "", view.Pair{Key: view.MetadataRetention, Value: "7d"}, true},
		"an untiered topic":            {"60d", "", view.Pair{Key: view.RowField(2, "retention.ms"), Value: "90d"}, false},
		"no edit":                      {"7d", "60d", view.Pair{Key: "brokers", Value: "3"}, false},
	} {
		v := twoTieredTopics(t, "", "20d")
		v.Page.Store.Plan.SetFields("", view.Pair{Key: view.MetadataRetention, Value: c.cluster})
		plan := v.Page.Store.Address()
		if v.openLog(0); c.typed != "" {
			v.Page.Store.Set(view.MetadataRetention, c.typed)
		}
		assert.False(t, v.risksMetadata(), name)
		log := v.Page.Store.Address()
		v.goTo(plan).Page.Store.Plan.SetFields("", c.edit)
		assert.Equal(t, c.isAtRisk, v.goTo(log).risksMetadata(), name)
		assert.Empty(t, visit(t, log).errors(), "%s, in another browser", name)
	}
}

func TestGuardsTieringInALogAddsTheOtherTieredTopics(t *testing.T) {
	t.Parallel()
	setTry := func(s *store.Store, key, value string) { s.Partition.SetTry(key, value) }
	for name, set := range map[string]func(*store.Store, string, string){"today": (*store.Store).Set, "try": setTry} {
		for retention, isAtRisk := range map[string]bool{"90d": true, "20d": false} {
			v := twoTieredTopics(t, view.MetadataRetention+"=60d", retention).openLog(2)
			set(v.Page.Store, "remote.storage.enable", "true")
			v.render()
			assert.Len(t, link.FurtherTopics(v.Page.Store.Partition.Options), 2, name)
			assert.Equal(t, isAtRisk, v.risksMetadata(), "%s, %s", name, retention)
			v.Page.Store.Undo()
			assert.Empty(t, link.FurtherTopics(v.Page.Store.Partition.Options), name)
		}
	}
}

func TestGuardsTheMenuOfTopicsKeepsTheMetadataRetention(t *testing.T) {
	t.Parallel()
	v := twoTieredTopics(t, view.MetadataRetention+"=100d", "90d").openLog(0)
	assert.False(t, v.risksMetadata())
	v.Page.Store.Set(view.MetadataRetention, "7d")
	v.openLog(2).openLog(1)
	assert.Equal(t, "7d", v.Page.Store.Text(view.MetadataRetention))
	assert.True(t, v.risksMetadata())

	v.goTo(v.Page.Store.Plan.Address()).openLog(1)
	assert.Equal(t, "100d", v.Page.Store.Text(view.MetadataRetention), "a log opens with the values of the plan")
}
