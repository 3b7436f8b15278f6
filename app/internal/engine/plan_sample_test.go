package engine_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

func TestTheThroughputOfANewPlanCountsAsEntered(t *testing.T) {
	t.Parallel()
	for _, service := range []string{"", "ibm-event-streams"} {
		p := open(t, "")
		p.Plan.Open(store.NewPlan())
		p.RunOn(service, "")
		p.typeInto("partitions", "12")
		p.typeInto("retention.bytes", "1GiB")
		assert.Regexp(t, `21 minutes.*not 7 days`, p.headline(), service)
		assert.Equal(t, open(t, p.Link()).headline(), p.headline(), service)
	}
}

func TestSolutionForAllTopicsNamesThoseThatItShortens(t *testing.T) {
	t.Parallel()
	row := func(name, retention string) view.Row {
		return view.Row{Name: name, Settings: view.Pairs{{Key: "topic.produce", Value: "1MB/s"}, {Key: "retention.ms", Value: retention}}}
	}
	p := open(t, "")
	p.Plan.Open(view.Document{
		Question: "retention", Cluster: view.Pairs{{Key: "brokers", Value: "1"}, {Key: "disk", Value: "2TB"}},
		Topics: []view.Row{row("audit", "90 days"), row("clicks", "1d"), row("ledger", "-1")},
	})
	notices := func() (text string) {
		for _, n := range p.plan().Notices {
			text += plain(n.Text)
		}
		return text
	}
	p.Plan.ChooseTopic(view.ClusterRow)
	assert.Contains(t, notices(), "shortens the retention of audit (now 90 days), ledger (now -1).")
	p.Plan.Solved = p.plan().Solved
	p.Plan.UseSolution()
	assert.NotContains(t, notices(), "shortens")
}

func TestAServiceDoesNotWarnOfBrokersThatNobodyEntered(t *testing.T) {
	t.Parallel()
	for _, brokers := range []string{"", "5"} {
		p := open(t, "")
		p.Plan.Open(store.NewPlan())
		if brokers != "" {
			p.Plan.SetFields("", view.Pair{Key: "brokers", Value: brokers})
		}
		p.RunOn("ibm-event-streams", "")
		p.Plan.SolveFor(view.Fit)
		assert.Equal(t, brokers, p.Text("brokers"))
		assert.Equal(t, brokers != "", len(p.plan().Notices) > 0, p.plan().Notices)
	}
}

func TestASizeLimitNamesTheTopicThatKeepsTheLeast(t *testing.T) {
	t.Parallel()
	row := func(name, rate string) view.Row {
		return view.Row{Name: name, Settings: view.Pairs{{Key: "topic.produce", Value: rate}, {Key: "retention.ms", Value: "90d"}, {Key: "partitions", Value: "1"}}}
	}
	p := open(t, "")
	p.Plan.Open(view.Document{
		Question: "retention.bytes", Cluster: view.Pairs{{Key: "brokers", Value: "1"}, {Key: "disk", Value: "2TB"}},
		Topics: []view.Row{row("audit", "200kB/s"), row("clicks", "1MB/s")},
	})
	assert.Contains(t, p.headline(), "of topic clicks")
}

func TestAnExampleShowsWhereANewTopicGoes(t *testing.T) {
	t.Parallel()
	example := slices.IndexFunc(store.PlanExamples, func(e store.Example) bool { return e.Name == "New disk, new topic" })
	assert.Contains(t, plain(open(t, store.PlanExamples[example].Link()).plan().Causes[0]), "/data/c gets 4, /data/a gets 0")
}

func TestAReservationNeedsNoThroughput(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&view=sizing&service=ibm-event-streams&cleanup.policy=compact&partitions=10")
	assert.Contains(t, p.headline(), "reserve 10.7 GB")
	assert.Empty(t, p.plan().Gaps)
}
