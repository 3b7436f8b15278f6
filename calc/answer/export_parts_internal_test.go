package answer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// These tests cover single decisions of an export, with inputs that take many files to reach.

// ordersChange returns a change of topic orders. running is the overrides that the files show.
func ordersChange(running, before, after string) *TopicChange {
	return &TopicChange{
		Name: "orders", Before: link.Input(typedPairs(before)), After: link.Input(typedPairs(after)), Typed: link.Pairs(typedPairs(after)).Edits(),
		today: scenario.TopicToday{Overrides: link.Pairs(typedPairs(running)).Edits()},
	}
}

func undoOf(t *TopicChange) string {
	e := Exported{Text: "the change"}
	e.addUndo(t, export.KafkaConfigs)
	return strings.Join(e.Flat().Warnings, " ")
}

func TestGuardsAnUndoRestoresTheValueThatKeepsMore(t *testing.T) {
	t.Parallel()
	change := ordersChange("retention.ms=1d", "", "retention.ms=9d")
	change.startFrom(effect.Config{"retention.ms": "604800000"})
	assert.Contains(t, undoOf(change), "retention.ms=604800000")

	change = ordersChange("segment.ms=1h", "", "segment.ms=2h")
	change.startFrom(effect.Config{"segment.ms": "604800000"})
	assert.Contains(t, undoOf(change), "segment.ms=3600000", "an assumed default keeps no retained record")

	change = ordersChange("", "", "remote.storage.enable=false")
	change.startFrom(effect.Config{"remote.storage.enable": "true"})
	assert.Equal(t, effect.Retained, change.effectOf(change.After, effect.SetIn).Loss, "no broker setting stands for it")
}

func TestGuardsOnlyAChangedValueLosesRecords(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		*TopicChange
		want effect.Loss
	}{
		"a removed override falls back to a week": {ordersChange("", "retention.ms=30d", ""), effect.Retained},
		"an untouched override stays":             {ordersChange("retention.ms=30d", "", "max.message.bytes=1MB"), effect.NoLoss},
	} {
		assert.Equal(t, c.want, c.effectOf(c.After, effect.ConfigOf).Loss, name)
	}

	// The running topic outranks the typed baseline.
	warnings := func(running string) string {
		change := ordersChange(running, "segment.ms=1h", "segment.ms=2h")
		return strings.Join(change.Diff(change.Before).Write(export.KafkaConfigs).Warnings, " ")
	}
	assert.Contains(t, warnings("segment.ms=7d"), "sooner")
	assert.NotContains(t, warnings("segment.ms=1h"), "sooner")
}

func TestGuardsAResourcePinsNoInheritedValue(t *testing.T) {
	t.Parallel()
	for origin, overrides := range map[kafkaconf.Origin]bool{kafkaconf.OriginSet: true, kafkaconf.OriginInherited: false} {
		change := TopicChange{Read: &inventory.Topic{Settings: []inventory.Setting{{Key: "retention.ms", Value: "1", Origin: origin}}}}
		assert.Equal(t, overrides, change.Overrides("retention.ms"), origin)
	}
}

func TestGuardsAnExportChangesOnlyCountsThatItKnows(t *testing.T) {
	t.Parallel()
	for counts, changes := range map[[2]string]bool{{"3", "6"}: true, {"3", "3"}: false, {"3", ""}: false, {"", "6"}: false} {
		change := ordersChange("", "partitions="+counts[0], "partitions="+counts[1])
		assert.Equal(t, changes, change.changesCounts(), counts)
		order := newExportOrder(false)
		order.add(change, "")
		assert.Equal(t, changes, order.parts[0].partitions != nil, counts)
	}

	// The manifest has fewer partitions than the running topic.
	for after, isRefused := range map[string]bool{"partitions=4": true, "partitions=3": false, "": false} {
		change := ordersChange("partitions=6", "partitions=3", after)
		o := change.Diff(change.Before).Write(export.KafkaConfigs)
		assert.Empty(t, o.Text, after)
		assert.Equal(t, isRefused, o.Incomplete, "%s: %s", after, o.Warnings)
	}
}

func TestGuardsARepairPostponesOnlyTheMinimumOfALaggingTopic(t *testing.T) {
	t.Parallel()
	for read, waits := range map[*inventory.Topic]bool{nil: false, {}: false, {OutOfSync: map[int32][]int32{0: {3}}}: true} {
		change := ordersChange("", "replication.factor=3", "replication.factor=3 min.insync.replicas=2")
		change.Read = read
		order := newExportOrder(true)
		order.postponeMinInSync(change, true)
		assert.Equal(t, waits, order.postponed != nil)
	}
}

func TestGuardsAnUnknownSizeFreesNoSpace(t *testing.T) {
	t.Parallel()
	assert.Equal(t, freesSpace, spaceBetween(units.GiB, units.MiB))
	assert.Equal(t, unknownSpace, spaceBetween(units.GiB, 0))
}

func TestGuardsConfigsWaitOnlyForMovesThatTheExportHas(t *testing.T) {
	t.Parallel()
	for needs, waits := range map[*existing.Reassignment]bool{{}: false, {Needed: true}: true, {Needed: true, AddsBrokers: true}: false} {
		r := resolvedPlan{needs: *needs, order: exportOrder{parts: []exportPart{{topic: "orders", space: needsSpace}}}}
		assert.Equal(t, waits, r.movesFirst() != "", needs)
	}
}

func TestGuardsAThresholdIsOnlyForALowerSizeLimit(t *testing.T) {
	t.Parallel()
	losses := exportLosses{limits: func(string) fit.SizeLimit { return fit.SizeLimit{HasThreshold: true} }}
	const today = "retention.ms=7d retention.bytes=1TB"
	assert.True(t, losses.hasThreshold(ordersChange(today, today, "retention.ms=7d retention.bytes=1GB")))
	assert.False(t, losses.hasThreshold(ordersChange(today, today, "retention.ms=1d retention.bytes=1TB")))
}

func TestGuardsATooSmallClusterGetsNoMoves(t *testing.T) {
	t.Parallel()
	r := resolvedPlan{shortfall: "Add brokers.", guide: &rollout.Guide{Rollout: &cluster.Rollout{Proof: cluster.Proven, Moves: make([]cluster.Move, 1)}}}
	assert.Equal(t, export.Output{Warnings: []string{r.shortfall}, Incomplete: true}, r.movesWith(rollout.Configs{}).Output)
}
