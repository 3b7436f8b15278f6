package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

const toleratedOutage = "remote.outage.tolerated"

// addToleratedOutage answers a user who has set remote.outage.tolerated to leave room on the disks. Only the retention of
// __remote_log_metadata depends on that key, and stored links rely on that. A remote-down step is what counts for the disks.
func addToleratedOutage(d *brief.Draft, j *job, q Question, all *cluster.Description) {
	if _, isMetadata := q.(Metadata); isMetadata || j.link != nil || j.in.Given(toleratedOutage) == nil {
		return
	}
	if j.in.MetadataRisk(func() bool { return j.ctx.Err() == nil }) == nil {
		d.Unused = append(d.Unused, toleratedOutage)
	}
	tiered := slices.IndexFunc(all.Topics, func(t cluster.Topic) bool { return cluster.LogOf(all, &t).RemoteStorage })
	if tiered < 0 || j.in.Given("steps") != nil { // a further value of steps would replace the user's
		return
	}
	in := all.TopicInput(&all.Topics[tiered])
	length, err := calc.ParseMillis(in.Get(toleratedOutage))
	if err != nil || length <= 0 || length > cluster.PlannedTime {
		return
	}
	start := 2 * calc.Day
	if in.IsSet("produce.growth") { // the last outage is the worst
		start = max(start, all.Horizon-length)
	}
	step := calc.Pair{Key: "steps", Value: fmt.Sprintf("%s remote-down %s", start.Text(), length.Text())} //text:no
	entry := brief.Entry{Rank: brief.Doubt}
	entry.Next = []brief.Step{{Type: quote.Shell(arguments([]calc.Pair{step})), For: "count the outage"}}
	result := j.resultWith(q, step)
	if full, fills := result.(brief.FillsUp); fills && full.At > start {
		entry.Clause = d.Words().Say("an outage of %s fills %s after %s", length, full.Disk, full.At-start)
	} else if result != nil {
		entry.Clause = d.Words().Say("with an outage of %s, %s", length, result)
	}
	d.Add(entry)
}
