package engine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestFewerBalancedBrokersStandBesideTheHeadline(t *testing.T) {
	t.Parallel()
	p := open(t, "#v=1&view=sizing&for=brokers&topic.produce=50MB/s&partitions=24&replication.factor=3&disk=4TB&retention.ms=7d")
	assert.True(t, p.plan().Uneven)
	assert.Equal(t, view.Placement{Label: "Balanced", Figure: "36 brokers", Balanced: true}, p.plan().Placements[0])
	p.Enter("placement", "balanced")
	assert.Regexp(t, `needs 36.brokers`, p.headline())
}

func TestUnlimitedRetentionAsksForTheTimeToPlan(t *testing.T) {
	t.Parallel()
	p := open(t, "#v=1&view=sizing&for=disk&topic.produce=1MB/s&partitions=3&replication.factor=3&brokers=3&retention.ms=-1")
	problems := get(p, view.PlanPanel).Problems
	require.Len(t, problems, 1)
	assert.Equal(t, "horizon", problems[0].Field)

	p.Enter("disk", "10TB")
	plan := p.plan()
	assert.Contains(t, p.headline(), "grows without limit")
	assert.Equal(t, "horizon", plan.Gaps[0].Actions[0].Key)
	var normal, doubled float64
	_, err := fmt.Sscanf(plain(plan.Cases[0].Sentence[1:2])+" "+plain(get(p, view.PlanDetailPanel).Load[1][1:2]),
		"%f TB %f TB", &normal, &doubled)
	require.NoError(t, err)
	assert.InEpsilon(t, 2*normal, doubled, 0.02, "the cases are for the same time")

	p.SetFields("", link.Decode(plan.Fixes[0].Value)...)
	assert.Regexp(t, `fits for the next 365.days.*grows without limit`, p.headline())
}
