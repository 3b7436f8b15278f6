package solver

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// AddStoredData withholds the all-clear from a solution if today's data alone fills one of the given disks. The searches on such disks
// are for the steady state, so they do not see that data.
func AddStoredData(d *brief.Draft, r *Result, s *scenario.Scenario, all *cluster.Description) {
	switch r.SolvedFor {
	case Throughput:
		fit.AddMeasuredAboveDisk(d, s, all)
	case Retention, SizeLimit:
		if !r.Fits || cluster.Sizes(all) == nil {
			return
		}
		// The solution deletes the excess, so it stays the answer. But the data cannot move to these disks before that.
		if today := cluster.MeasuredFullest(all); d.Limit.Status(today.Peak, today.Size) == brief.Fails {
			d.Add(brief.Entry{
				Rank: brief.Risk, Status: brief.Tight,
				Clause: brief.Text(fmt.Sprintf("today's data needs %s", format.Share(today.Peak, today.Size))),
				Says:   brief.Text("The measured data fits on these disks only after the new retention has deleted the excess."),
			})
		}
	}
}
