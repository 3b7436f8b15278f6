package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

const applyLabel = "Apply to the plan"

// apply presses the button of the notice.
func (b *browserTab) apply() {
	b.click(applyLabel)
	b.settle()
	require.True(b.t, b.Page.Store.ShowsPlan())
}

// Edits survive Back and Forward, are offered when the user leaves, and become the values of the plan.
func TestGuardsAnEditInALogIsNeverLost(t *testing.T) {
	t.Parallel()
	edits := link.Decode("retention.ms=90d&partitions=6&segment.ms=6h&local.retention.ms=2d&log.retention.check.interval.ms=10min&topic.produce=8KiB/s")
	for kind := range planKinds {
		for seed := range uint64(testsize.Pick(1, 6)) {
			t.Run(fmt.Sprint(kind, " ", seed), func(t *testing.T) {
				t.Parallel()
				r, b := rand.New(rand.NewPCG(seed, uint64(len(kind)))), tabWithPlan(t, kind)
				row := r.IntN(3)
				b.log(row)
				require.NotContains(t, b.text("notices"), applyLabel)
				var typed view.Pairs
				for _, i := range r.Perm(len(edits))[:2] {
					typed = append(typed, edits[i])
					[]func(key, value string){b.Page.Store.Set, b.Page.Store.Partition.SetTry}[r.IntN(2)](edits[i].Key, edits[i].Value)
				}
				requireTyped := func(when string) {
					require.Subset(t, b.Page.Store.Partition.TriedSettings(), typed, when)
				}
				b.travel(-1)
				require.NotContains(t, b.text("notices"), applyLabel, "on the plan")
				b.travel(1)
				requireTyped("after Forward")
				if len(b.Page.Store.Plan.Document.Files) == 0 {
					require.Equal(t, b.text("sentence"), visit(t, b.Page.Store.Address()).text("sentence"), "in another browser")
					b.reload()
					requireTyped("after a reload")
				}
				require.Equal(t, len(b.Page.Store.Plan.Document.Files) > 0, b.Page.Store.Handover.LosesLogEdits())
				if r.IntN(2) == 0 {
					b.toPlan()
					b.answer("apply")
				} else {
					b.apply()
				}
				require.NotContains(t, b.text("notices"), applyLabel)
				b.log(row)
				requireTyped("from the plan")
				require.NotContains(t, b.text("notices"), applyLabel)
			})
		}
	}
}

func TestGuardsAShortMetadataRetentionReachesThePlan(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"new", "metadata row", "change"} {
		b := tabWithPlan(t, kind)
		b.log(0)
		b.Page.Store.Set(view.MetadataRetention, "7d")
		b.travel(-1)
		b.Page.Store.Plan.SetFields("", view.Pair{Key: view.RowField(0, "partitions"), Value: "6"})
		b.settle()
		assert.False(t, b.saysAtRisk(), kind)
		b.travel(1)
		assert.Contains(t, b.text("notices"), "metadata retention=7d", kind)
		assert.True(t, b.saysAtRisk(), kind)
		assert.Equal(t, "6", b.Page.Store.Partition.TriedSettings().Get("partitions"), kind)
		b.log(1)
		b.apply()
		assert.True(t, b.saysAtRisk(), kind)
		assert.NotContains(t, b.text("notices"), applyLabel, kind)
	}
}

func TestEditsOfALogCanBeDiscarded(t *testing.T) {
	t.Parallel()
	for _, leaves := range []bool{false, true} {
		b := tabWithPlan(t, "new")
		plan := b.Page.Store.Plan.Document
		b.log(0)
		b.Page.Store.Set("retention.ms", "90d")
		if b.settle(); leaves {
			b.toPlan()
			b.answer("discard")
		} else {
			b.click("Discard")
		}
		assert.Equal(t, leaves, b.Page.Store.ShowsPlan())
		assert.NotContains(t, b.text("notices"), applyLabel)
		assert.False(t, b.saysAtRisk())
		assert.Same(t, plan, b.Page.Store.Plan.Document)
		b.Page.Store.Undo()
		b.settle()
		assert.Contains(t, b.text("notices"), "retention.ms=90d")
	}
}

func TestAppliedEditsKeepTheColumnsOfAChange(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "change")
	b.log(0)
	b.Page.Store.Set("retention.ms", "20d")
	b.Page.Store.Partition.SetTry("retention.ms", "40d")
	b.settle()
	b.apply()
	assert.Equal(t, view.Entry{Today: "20d", Try: "40d"}, view.ChangeOf(b.Page.Store.Plan.Document).Entry(0, "retention.ms"))
	b.log(0)
	b.Page.Store.Partition.SetTry("retention.ms", "")
	b.settle()
	b.apply()
	assert.Equal(t, view.Entry{Today: "20d"}, view.ChangeOf(b.Page.Store.Plan.Document).Entry(0, "retention.ms"))
}

func TestAnAppliedRetentionKeepsWhatASizeWasMeasuredWith(t *testing.T) {
	t.Parallel()
	v := planOf(t, "brokers=3 disk=1TB", "orders topic.size=100GB partitions=3 replication.factor=3 retention.ms=3d measured.retention.ms=3d").openLog(0)
	v.Page.Store.Partition.SetTry("retention.ms", "9d")
	v.Page.Store.Handover.ApplyLog()
	assert.Subset(t, v.Page.Store.Plan.Document.Topics[0].Settings, link.Decode("retention.ms=9d&measured.retention.ms=3d"))
	v.openLog(0).Page.Store.Set("retention.ms", "1d")
	v.Page.Store.Handover.ApplyLog()
	assert.Subset(t, v.Page.Store.Plan.Document.Topics[0].Settings, link.Decode("retention.ms=9d&measured.retention.ms=1d"))
}

func TestAFixOfAnotherTopicIsAnEditOfTheLog(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "new")
	b.log(0)
	b.Page.Store.Set("audit:retention.ms", "90d")
	b.reload()
	assert.True(t, b.saysAtRisk())
	b.apply()
	assert.Equal(t, "90d", b.Page.Store.Plan.Document.Topics[1].Settings.Get("retention.ms"))
}

func TestGuardsTheLogOfTheMetadataTopicSharesItsRetention(t *testing.T) {
	t.Parallel()
	v := planOf(t, "brokers=3 disk=1TB", "orders topic.produce=6KiB/s retention.ms=30d "+tieredConfigs, core.MetadataTopicName+" topic.produce=1KiB/s retention.ms=60d")
	v.openLog(1).Page.Store.Set("retention.ms", "7d")
	assert.True(t, v.openLog(0).risksMetadata())
}

func TestGuardsTheLogOfARenamedTopicOpensThePlan(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "new")
	b.log(0)
	b.Page.Store.Set("segment.ms", "6h")
	b.travel(-1)
	b.Page.Store.Plan.SetFields("", view.Pair{Key: view.RowField(0, view.NameKey), Value: "sales"})
	b.travel(1)
	assert.True(t, b.Page.Store.ShowsPlan())
	assert.Contains(t, b.text("notices"), "segment.ms=6h")
}

func TestGuardsALogFollowsAnEarlierLinkOfItsPlan(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "new")
	b.log(0)
	b.toPlan()
	b.Page.Store.Plan.SetFields("", view.Pair{Key: "brokers", Value: "6"})
	b.travel(-2)
	b.Page.Store.Plan.SetFields("", view.Pair{Key: view.RowField(1, "retention.ms"), Value: "90d"})
	b.travel(1)
	require.NotNil(t, b.Page.Store.Partition.Topic)
	assert.True(t, b.saysAtRisk())
}

func TestALogOfAnotherPlanSaysSo(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "new")
	b.log(0)
	b.Page.OpenPlan(tieredPlan(t, view.MetadataRetention+"=7d"))
	require.True(t, b.saysAtRisk())
	b.travel(-1)
	assert.False(t, b.saysAtRisk())
	assert.Contains(t, b.text("notices"), "another plan")
}

func TestGuardsTheAddressOfALogIgnoresAnotherPlan(t *testing.T) {
	t.Parallel()
	v := planOf(t, "brokers=3 disk=1TB "+view.MetadataRetention+"=60d", " topic.produce=6KiB/s retention.ms=30d "+tieredConfigs, "audit topic.produce=6KiB/s retention.ms=90d "+tieredConfigs)
	require.True(t, v.openLog(0).risksMetadata())
	assert.True(t, visit(t, v.Page.Store.Address()).risksMetadata())
}

func TestReleasedAddressesOfLogsOpenWithTheirValues(t *testing.T) {
	t.Parallel()
	const values = "topic.name=orders&topic.produce=6KiB/s&retention.ms=11d&brokers=3&segment.ms=6h"
	for _, place := range []string{"&log=0", "&revision=1b2c3d&log=0"} {
		b := tabWithPlan(t, "new")
		b.goTo("v=1&try=retention.ms%3D2d&" + values + place)
		assert.ElementsMatch(t, link.Decode(values), b.Page.Store.Partition.Pairs())
		assert.Equal(t, link.Decode("retention.ms=2d"), b.Page.Store.Partition.Tried())
		assert.Empty(t, b.text("notices"))
	}
	b := tabWithPlan(t, "new")
	assert.Equal(t, "audit", b.goTo(store.KeptAddress(b.Page.Store.Plan.ID)+"&log=1").Page.Store.Partition.Topic.Name)
}

func TestADamagedAddressOfALogOpensItsPlan(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "new")
	plan := b.Page.Store.Plan.Document
	for _, place := range []string{"log=-1", "log=99", "log=x&log.topic=none", "log=0&log.visit=7", "log=0&log.visit=-1", "log=9&log.topic=audit&log.edits=%25",
		"log=0&log.edits=try/%3D1%26:%3D2%26gone:partitions%3D3%26partitions%3Dmany"} {
		b.goTo(store.KeptAddress(b.Page.Store.Plan.ID) + "&" + place)
		assert.Same(t, plan, b.Page.Store.Plan.Document, place)
		assert.True(t, b.Page.Store.Partition.Topic != nil || strings.Contains(b.text("notices"), "no longer has"), place)
	}
}

func TestTheAddressOfALogHasNothingOfThePlansFiles(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "files")
	b.log(0)
	b.Page.Store.Set("audit:retention.ms", "90d")
	b.settle()
	assert.NotRegexp(t, "orders|audit", fmt.Sprint(b.entries, b.local, b.session))
}

func TestGuardsAReloadedLogHasTheSolvedValue(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, "v=1&view=sizing&for=retention&brokers=3&disk=1TB&topic.produce=5MB/s&partitions=6")
	b.log(0)
	solved := b.Page.Store.Text("retention.ms")
	require.NotEmpty(t, solved)
	b.reload()
	require.NotNil(t, b.Page.Store.Partition.Topic)
	assert.Equal(t, solved, b.Page.Store.Text("retention.ms"))

	b.Page.Store.Set("retention.ms", "1h")
	b.reload()
	b.apply()
	assert.Equal(t, view.Fit, b.Page.Store.Plan.Document.Question)
	assert.Equal(t, "1h", b.Page.Store.Plan.Document.Topics[0].Settings.Get("retention.ms"))
}

// The plan's fullest broker has 1.8 TB, of which orders is 26 GB.
func TestGuardsOneOfSeveralTopicsIsNotTheFullestBroker(t *testing.T) {
	t.Parallel()
	for _, service := range []string{"", "service=amazon-msk", "service=aiven"} {
		v := planOf(t, "brokers=3 disk=1TB "+service, "orders topic.produce=100kB/s retention.ms=3d partitions=3 replication.factor=3",
			"clicks topic.produce=3MB/s retention.ms=7d partitions=3 replication.factor=3")
		assert.NotRegexp(t, `fullest broker (peaks at|reaches) [\d.]+ Gi?B`, v.openLog(0).allText(), service)
		v.Page.Store.Set("disk", "1TB")
		v.render()
		assert.Equal(t, "fails", v.find(func(c control) bool { return c.attribute("id") == "sentence" })[0].attribute("data-verdict"), "%s: %s", service, v.text("sentence"))
	}
}

func TestALogOnAServiceHasThePlansBrokers(t *testing.T) {
	t.Parallel()
	const topic = " topic.produce=100kB/s retention.ms=3d partitions=4 replication.factor=4"
	v := planOf(t, "service=amazon-msk brokers=4 disk=1000GiB", "orders"+topic, "clicks"+topic)
	assert.NotContains(t, v.openLog(0).text("sentence"), "rejects")
}

func TestTheSharedLinkHasTheChosenMoment(t *testing.T) {
	t.Parallel()
	const topic = "v=1&produce=10KiB/s&retention.ms=3d"
	assert.Contains(t, visit(t, topic+"&at=4d").Page.Store.SharedLink().Fragment, "&at=4d")
	assert.NotContains(t, visit(t, topic).Page.Store.SharedLink().Fragment, "&at=")
}

func TestGuardsATieredTrialLeadsWithItsLoss(t *testing.T) {
	t.Parallel()
	const today = "produce=6KiB/s&retention.ms=30d&remote.storage.enable=true&local.retention.ms=1d&" + view.MetadataRetention + "=14d"
	for tried, deletes := range map[string]bool{
		"retention.ms%3D7d": true, "retention.ms%3D20d": true, "remote.storage.enable%3Dfalse&more.topics=audit,1,1,6KiB/s,,retention.ms=7d " + tieredConfigs: true,
		view.MetadataRetention + "%3D60d": false, "retention.ms%3D40d": false,
	} {
		v := visit(t, today+"&try="+tried)
		headline := v.find(func(c control) bool { return c.is("title") })[0].text()
		assert.Equal(t, deletes, strings.Contains(headline, "deletes"), "%s: %s", tried, headline)
		assert.Regexp(t, "[Aa]t risk", v.text("sentence"), tried)
	}
}

func TestPartitionLeadsWithTheDateOfAThreshold(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&service=aiven&partitions=6&produce=100kB/s&retention.ms=30d&brokers=3&disk=1TB&replication.factor=3")
	assert.Contains(t, plain(v.text("sentence")), "Aiven blocks writes after 18 days 6 hours")
	assert.Equal(t, 1, strings.Count(plain(v.text("bars")), "157 %"), v.text("bars"))
}
