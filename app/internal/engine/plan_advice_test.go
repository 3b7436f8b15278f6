package engine_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestFewerBalancedBrokersStandBesideTheHeadline(t *testing.T) {
	t.Parallel()
	p := open(t, "#v=1&view=sizing&for=brokers&topic.produce=50MB/s&partitions=24&replication.factor=3&disk=4TB&retention.ms=7d")
	assert.True(t, p.plan().Uneven)
	assert.Equal(t, view.Placement{Label: "Balanced", Figure: p.plan().Cases[0].Figure + " full", Balanced: true}, p.plan().Placements[0])
	assert.Equal(t, "36 brokers", p.plan().SolvedText)
	p.Plan.Enter("placement", "balanced")
	assert.Regexp(t, `needs 36.brokers`, p.headline())
}

func TestUnlimitedRetentionAsksForTheTimeToPlan(t *testing.T) {
	t.Parallel()
	p := open(t, "#v=1&view=sizing&for=disk&topic.produce=1MB/s&partitions=3&replication.factor=3&brokers=3&retention.ms=-1")
	problems := get(p, view.PlanPanel).Problems
	require.Len(t, problems, 1)
	assert.Equal(t, "horizon", problems[0].Field)

	p.Plan.Enter("disk", "10TB")
	plan := p.plan()
	assert.Contains(t, p.headline(), "grows without limit")
	assert.Equal(t, "horizon", plan.Gaps[0].Actions[0].Key)

	p.Plan.SetFields("", link.Decode(plan.Fixes[0].Value)...)
	assert.Regexp(t, `full after 456.days.*grows without limit`, p.headline(), "the fix sets no horizon, so the date stays")
	p.Plan.Enter("horizon", "1y")
	assert.Regexp(t, `fits for 1.year.*grows without limit`, p.headline())
}

func TestThePlanFollowsTheFigureThatLeads(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	file, err := os.ReadFile("testdata/uneven-plan.json")
	require.NoError(t, err)
	p := open(t, "view=sizing")
	p.openFile(string(file))
	plan := p.plan()
	assert.Equal(t, "The cluster needs 16 brokers, with balanced replicas", p.headline())
	assert.True(t, plan.LeadsBalanced)
	assert.Equal(t, link.Decode("brokers=16"), plan.Solved)
	assert.Len(t, disksOf(plan.Cases[0]), 16)
	assert.Contains(t, fmt.Sprint(plan.Breakdown), "÷ 16 brokers")
	require.NotNil(t, plan.Unbalanced)
	assert.Len(t, disksOf(plan.Unbalanced.Cases[0]), 16)
	assert.Equal(t, plan.Unbalanced.Cases[0].Figure+" full", plan.Placements[1].Figure)
	assert.Equal(t, view.Error, plan.Placements[1].Level)
	assert.Contains(t, get(p, view.BalancingPanel).Title, "on 16 brokers")
	assert.Contains(t, get(p, view.PlanExportPanel, asJSON).Text, `"placement":"kafka"`)
	for _, format := range []string{view.ExportCommand, view.ExportStrimzi} {
		exported := get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = format })
		assert.Equal(t, len(p.Plan.Document.Topics), strings.Count(exported.Text, "--create")+strings.Count(exported.Text, "kind: KafkaTopic"))
		assert.Contains(t, exported.Warnings[0], plan.Unbalanced.Cases[0].Figure)
	}

	p.Plan.Enter(view.PlacementKey, view.KafkaPlaces)
	chosen := p.plan()
	assert.False(t, chosen.LeadsBalanced)
	assert.Regexp(t, "^The cluster needs about "+chosen.Solved.Get("brokers")+" brokers, or 16 with balanced", p.headline())
}

func TestNoDisksAreDrawnIfNoNumberOfBrokersFits(t *testing.T) {
	t.Parallel()
	plan := open(t, "#v=1&view=sizing&for=brokers&topic.produce=50MB/s&partitions=6&replication.factor=3&disk=4TB&retention.ms=7d").plan()
	assert.Equal(t, "fails", plan.Status)
	assert.Empty(t, plan.Cases)
	assert.NotContains(t, fmt.Sprint(plan.Breakdown), "Disk needed")
}

func TestTheSizeLimitIsAnsweredOnEveryKindOfPlatform(t *testing.T) {
	t.Parallel()
	for _, service := range []string{"", "amazon-msk", "confluent-cloud", "ibm-event-streams"} {
		p := open(t, "#v=1&view=sizing&topic.produce=900MB/d&partitions=6&replication.factor=3&brokers=3&retention.ms=4d")
		p.RunOn(service, "")
		assert.Contains(t, store.Questions(p.Plan.Document.Cluster), "retention.bytes", service)
		p.Plan.SolveFor("retention.bytes")
		assert.Regexp(t, "retention.bytes=(601MB|57[34]MiB) per partition keeps 4 days", p.headline(), service)
		assert.NotEmpty(t, p.plan().Solved, service)
	}
}
