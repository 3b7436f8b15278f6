package answer

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addSharedRate adds the other meaning of a throughput beside topics=N. It counts for each topic, but many people know only the sum.
func addSharedRate(d *brief.Draft, j *job) {
	if typed, total, found := j.scenario.in.RateOfEachTopic(); found {
		step := brief.Step{Type: quote.Shell(brief.AsTyped(total)), For: fmt.Sprintf("in place of %s, if that is the sum", typed.Target())}
		d.Add(brief.Entry{Rank: brief.Doubt, Next: []brief.Step{step}})
	}
}
