package answer

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addCompressed adds the other meaning of a throughput in bytes beside a compression ratio. Such a throughput counts after
// compression, but most people who add a ratio mean the one before it. So the headline has both results.
func addCompressed(d *brief.Draft, j *job, q Question, all *cluster.Description) {
	topics := fit.Compressed(all)
	if topics == nil {
		return
	}
	first, subject := topics[0], "the throughput" //text:yes
	var settings []core.Pair
	for _, t := range topics {
		settings = append(settings, t.OnDisk(t.Name+":")...) // the name overrides every other value
	}
	prefix := first.Name + ":"
	if len(all.Topics) == 1 {
		prefix, subject = "", first.Written
	}
	// Without the ratio, the answer does not propose to divide the throughput once more.
	step := append(first.OnDisk(prefix), core.Pair{Key: prefix + "compression.ratio", Value: "1"})
	entry := brief.Entry{Rank: brief.Doubt, Covers: []string{"compression.ratio"}}
	if all.WithRest() != nil { // a lower throughput would only leave more of today's data unexplained
		q = nil
	}
	if result := j.resultWith(q, settings...); result != nil {
		entry.Clause = d.Words().Say("if %s is before compression, %s", subject, result)
	} else if first.SizesRecords {
		entry.Says = brief.Text(fmt.Sprintf("If %s is the throughput before compression, set %s.", first.Written, arguments(first.OnDisk(prefix))))
	} else {
		entry.Says = brief.Text(fmt.Sprintf("If %s is the throughput before compression, set %s.", first.Written, arguments(step)))
	}
	if entry.Clause != nil && len(topics) == 1 && !first.SizesRecords {
		entry.Next = []brief.Step{{Type: arguments(step), For: "the same data after compression"}}
	}
	d.Add(entry)
}

func arguments(settings []core.Pair) string {
	var all []string
	for _, p := range settings {
		all = append(all, p.Key+"="+p.Value)
	}
	return strings.Join(all, " ")
}
