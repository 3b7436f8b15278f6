package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
)

// addNewReplicas says which log directories get new partitions. That leads if no disk can be judged.
func (c *Cluster) addNewReplicas(d *brief.Draft) {
	n := cluster.NewReplicasOf(c.result)
	if n.Paths == nil || c.result.Policy != placement.FewestLogs {
		return
	}
	fact := brief.NewReplicas{Brokers: n.Brokers, Next: n.Next}
	for _, p := range n.Paths {
		fact.Dirs = append(fact.Dirs, brief.NewInDir(p))
	}
	rule := brief.CountsPartitions{Assumed: len(n.Assumed) * usage.InternalPartitions}
	e := brief.Entry{Rank: brief.Cause, Causes: []brief.Part{fact, rule}}
	if cluster.UnknownRatesIn(c.result).NothingKnown() || c.Worst.Size == 0 {
		e = inPlaceOfAnswer(d, brief.Cause, fact)
		e.Causes = []brief.Part{rule}
	}
	for _, a := range n.Assumed {
		e.Covers = append(e.Covers, a.Key)
	}
	if fact.Total() == 0 {
		e.Next = []brief.Step{{Type: "NAME:partitions=N", For: "create a topic after the log directory is added"}}
	}
	d.Add(e)
}

// stepsText describes the scheduled changes, for the end of the question.
func stepsText(changes []cluster.Change) string {
	var steps []string
	for _, c := range changes {
		switch do := c.Do.(type) {
		case placement.AddDir:
			steps = append(steps, fmt.Sprintf("%s is added", do.Dir.Path))
		case cluster.Create:
			steps = append(steps, fmt.Sprintf("%s is created", cluster.TopicList([]string{do.Topic.Name})))
		default:
			steps = append(steps, "")
		}
	}
	steps = slices.Compact(steps)
	if len(steps) > 3 || slices.Contains(steps, "") {
		return ", " + fmt.Sprintf("and %s", textfmt.Count(len(changes), "scheduled change", "scheduled changes"))
	}
	return "; " + fmt.Sprintf("then %s", textfmt.And(steps))
}
