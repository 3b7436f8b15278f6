package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// addAverageRate offers the other meaning of a throughput beside a typed daily peak. It counts as that of the other hours, but a
// dashboard shows the average of the day.
func addAverageRate(d *brief.Draft, j *job, all *cluster.Description) {
	mayBeAverage := func(t cluster.Topic) bool {
		in := all.TopicInput(&t)
		peak, length := fit.DailyPeakOf(in)
		return !peak.Zero() && !in.Has(conf.TopicPeakIncluded) && peak.Records() == t.Produce.Records() &&
			t.Produce.Above(peak.Scaled(int64(length), int64(units.Day)))
	}
	if j.scenario.in.Given("topic.peak") != nil && j.scenario.in.Given(notation.PeakIncluded.Key) == nil && slices.ContainsFunc(all.Topics, mayBeAverage) {
		step := brief.Step{Type: conf.TopicPeakIncluded.To(true).String(), For: "if the throughput is the daily average"}
		d.Add(brief.Entry{Rank: brief.Note, Next: []brief.Step{step}})
	}
}
