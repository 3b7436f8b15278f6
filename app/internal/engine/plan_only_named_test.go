package engine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// changeOf opens a running cluster in the mode for changes.
func changeOf(t *testing.T, cluster string, topics ...view.Row) *page {
	p := open(t, "")
	p.Plan.Open(view.Document{Question: view.Fit, Cluster: link.Decode(cluster), Topics: topics})
	p.Plan.SwitchToChange()
	return p
}

func TestPlanKeepsTheSizeOfEachDisk(t *testing.T) {
	t.Parallel()
	topic := view.Row{Settings: link.Decode("topic.produce=13MB/s&retention.ms=2d&partitions=24&replication.factor=3")}
	for _, c := range []struct{ today, dirs, retention, want string }{
		{"log.dirs=3&disk=1TB", "2", "", `114\D{1,2}%`},
		{"log.dirs=3&disk=3x1TB", "2", "", `114\D{1,2}%`},
		{"log.dirs=/a:1TB,/b:1TB,/c:1TB", "/a,/b", "", `114\D{1,2}%`},
		{"log.dirs=2&disk=2TB", "3", "6d", `113\D{1,2}%`},
		{"log.dirs=2&disk=2TB", "3", "", `new disk of 2\DTB`},
	} {
		p := changeOf(t, "brokers=3&"+c.today, topic)
		p.Plan.Enter(view.LogDirs, c.dirs)
		p.Plan.Enter(view.RowField(0, "retention.ms"), c.retention)
		plan := open(t, p.Link()).plan()
		assert.Regexp(t, c.want, fmt.Sprint(plan.Brief, plan.Cases[0]), c)
	}
}

func TestPlanAppliesASolutionToTheChangedTopicsAlone(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ question, key, tried, want string }{
		{"retention", "retention.ms", "7d", "^110h$"},         // 9.73 TB ÷ 2.07 TB a day, less the segments
		{"throughput", "topic.produce", "8x", `^4\.\d+MB/s$`}, // 9.73 TB ÷ 4.67 TB of today
	} {
		p := changeOf(t, "brokers=6&disk=3TB&replication.factor=3",
			view.Row{Name: "orders", Settings: link.Decode("topic.produce=2MB/s&retention.ms=3d&partitions=12")},
			view.Row{Name: "clicks", Settings: link.Decode("topic.produce=6MB/s&retention.ms=2d&partitions=24")},
			view.Row{Name: "audit", Settings: link.Decode("topic.produce=200kB/s&retention.ms=90d&partitions=6")})
		p.Plan.Enter(view.RowField(0, c.key), c.tried)
		p.Plan.Enter(view.RowField(1, c.key), c.tried)
		p.Plan.SolveFor(c.question)
		assert.Regexp(t, "orders and .*clicks", open(t, p.Link()).headline())

		p.Plan.Solved = p.plan().Solved
		assert.Len(t, p.Plan.Solved, 2)
		p.Plan.UseSolution()
		assert.Regexp(t, c.want, p.Plan.Document.Topics[0].Settings.Get(c.key))
		p.Plan.SolveFor(view.Fit)
		assert.Regexp(t, `^The change fits at (79|80)`, p.headline())
	}
}

func TestLessThanATriedRetentionShortensNothing(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	const config = "\nDynamic configs for topic %s are:\n  retention.ms=86400000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=86400000}\n"
	p.Plan.Open(planFrom(t, unevenDirs()+fmt.Sprintf(config+config, "big", "small")))
	p.Plan.Enter("disk", "4TB")
	for row := range p.Plan.Document.Topics {
		p.Plan.Enter(view.RowField(row, "retention.ms"), "30d")
	}
	p.Plan.SolveFor("retention")
	plan := p.plan()
	assert.NotEmpty(t, plan.Solved, "%v %v", plan.Headline, plan.Problems)
	assert.NotContains(t, fmt.Sprint(plan.Notices), "shortens")
}
