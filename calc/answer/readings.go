package answer

import (
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
)

// This file keeps a guess of the loader from giving an all-clear. If the input itself suggests another reading, the question is asked
// again with that one. The figures stay those of the guess, and a worse verdict becomes a gap.

// reading is such another reading of the input.
type reading struct {
	apply func(*scenario.Scenario) *scenario.Scenario
	gap   gap.Gap
	// ifSo is the condition, such as "on separate disks", and guess the sentences that name what was assumed instead.
	ifSo  brief.Part
	guess []brief.Part
	// always shows guess even if it decides nothing.
	always bool
	// onlyIfFull leaves the verdict alone if the disks would only be tight.
	onlyIfFull bool
}

// weighReadings adds the other readings of the input to an answer.
func (j *job) weighReadings(q Question, a *Answer) {
	s := j.in
	switch q := q.(type) {
	case Scan, Metadata: // a scan has the real disks, and the metadata check asks about them separately
		return
	case Compare:
		s = q.With.in
	}
	draft := a.draft
	if draft == nil {
		return
	}
	entries := sync.OnceValue(func() (all []brief.Entry) {
		for _, r := range slices.Concat(afterSeries(s), separateDisksOf(s, a)) {
			all = append(all, j.weigh(r, q, a, draft()))
		}
		return all
	})
	a.draft = func() brief.Draft {
		d := draft()
		d.Add(entries()...)
		return d
	}
}

// weigh returns the entry for a reading. d is the draft of the answer.
func (j *job) weigh(r reading, q Question, a *Answer, d brief.Draft) brief.Entry {
	entry, w := brief.Entry{Rank: brief.Doubt}, d.Words()
	if own := d.Brief().Status; own != brief.Fails {
		if fact, isWorse := j.askWithReading(r, q, a, own); isWorse {
			entry.Despite, entry.Causes = []brief.Open{{Gap: r.gap}}, r.guess
			if fact != nil {
				entry.Holds.Fact = w.Say("%s, %s", r.ifSo, fact)
			}
			return entry
		}
	}
	if r.always {
		entry.Says = brief.Text(w.Sentences(r.guess...))
	}
	return entry
}

// askWithReading reports whether the verdict under a reading is worse than a status, or cannot be found. fact says why, and may be nil.
func (j *job) askWithReading(r reading, q Question, a *Answer, status string) (fact brief.Part, isWorse bool) {
	read := func(s *Scenario) *Scenario { return &Scenario{r.apply(s.in), s.link, s.progress} }
	s, needsMore := j.Scenario, false
	switch asked := q.(type) {
	case Compare:
		q = Compare{read(asked.With)}
	case Size: // another solution would fit too, so this one is tried
		if plan := a.Plan(); plan != nil && plan.Solved != nil {
			s, q, r.onlyIfFull = s.With(nil, plan.Solved...), Cluster{AnswerOnly: true}, true
		} else {
			needsMore = plan == nil // it has no disks per broker
		}
	case Cluster:
		asked.AnswerOnly = true
		q = asked
	}
	_, other, err := (&job{j.ctx, read(s)}).project(q)
	if err != nil {
		return nil, true
	}
	b := other.draft().Brief()
	if needsMore && b.Limit.Of(other.Fullest.Peak) > a.Fullest.Peak {
		return b.Leading().Fact, true
	}
	if brief.Worst(status, b.Status) == status || r.onlyIfFull && b.Status != brief.Fails {
		return nil, false
	}
	if b.Deciding > 0 {
		return nil, true
	}
	return b.Leading().Fact, true
}

// afterSeries returns the reading in which the throughput continues after the end of a traffic series.
func afterSeries(s *scenario.Scenario) []reading {
	end := s.EndOfSeries()
	if end.At == 0 {
		return nil
	}
	var w brief.Words
	r := reading{
		apply: func(s *scenario.Scenario) *scenario.Scenario {
			return s.WithRules(func(r *cluster.Rules) { r.ContinuesSeries = true })
		},
		gap:   fit.HorizonGap,
		ifSo:  w.Say("if the throughput of the series continues"),
		guess: []brief.Part{w.Say("the series ends after %s, and the figures cover only that time", end.At)},
	}
	if !end.IsHorizon {
		r.gap = gap.Gap{Missing: "the throughput after the series", Next: gap.Advise("a longer series"), About: gap.Usage}
		r.ifSo = w.Say("at the average throughput of the series")
		r.guess = []brief.Part{w.Say("the series ends after %s, and the figures continue at its last throughput, which is lower", end.At)}
	}
	return []reading{r}
}

// separateDisksOf returns the reading in which disk=4x1TB is four volumes.
func separateDisksOf(s *scenario.Scenario, a *Answer) []reading {
	if solved, ok := a.Detail.(*sizing.Result); ok && solved.SolvedFor == sizing.Disk { // a plan keeps the value that is solved for
		return nil
	}
	p, isOne := s.OneVolume()
	if !isOne {
		return nil
	}
	return []reading{{
		apply:  (*scenario.Scenario).OnSeparateDisks,
		gap:    gap.Gap{Missing: "the layout of the disks", Next: gap.Set("", separateDisks(p)...), About: gap.Usage},
		ifSo:   brief.Words{}.Say("on separate disks of %s", p.Each),
		guess:  oneVolume(p),
		always: true, onlyIfFull: true,
	}}
}

func separateDisks(p scenario.DiskProduct) (settings []string) {
	for _, setting := range p.Settings() {
		settings = append(settings, setting.Key+"="+setting.Value)
	}
	return settings
}

// oneVolume returns the sentences that say how a product was read.
func oneVolume(p scenario.DiskProduct) []brief.Part {
	var w brief.Words
	separate := separateDisks(p)
	return []brief.Part{
		w.Say("%s counts as one volume, as with RAID", "disk="+p.Text()),
		w.Say("set %s to confirm that, or %s %s for separate disks", "disk="+p.Total, separate[0], separate[1]),
	}
}
