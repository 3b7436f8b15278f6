package answer

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// This file sets a solution beside the disks and the retention of a running cluster. That retention may be a default, which no file shows.

// replacesTodaysRetention reports whether an answer is a retention time or a size limit for such a cluster. A comparison shows today's itself.
func (j *job) replacesTodaysRetention(solved *Answer) bool {
	in := &j.scenario.in.Input
	return solved.solvesLimit() && (in.Inventory.HasBroker || in.Inventory.BrokerCount() > 0) && !in.IsCompared()
}

// leadWithTodaysRetention gives a retention that nobody has asked for the verdict on today's. It stays as a note, if the input is complete.
func (a *Answer) leadWithTodaysRetention(today *Answer) {
	solved := *a
	cmp.Or(today.ledBy, today).amend(func(d *brief.Draft) {
		solution := solved.draft()
		if !solved.ofSize().solution.Fits || solution.Brief().LacksInput() {
			return
		}
		value := solvedValue(solution)
		if solved.ofSize().solution.HasReserve { // a fix goes up to the usage limit
			value.Only = append(slices.Clip(value.Only), d.Words().Say("with a reserve for the internal topics"))
		}
		d.Add(brief.Entry{Rank: brief.Note, Says: value})
	})
	a.leadWithToday(today)
	a.Status, a.Warnings, a.ModelLimits = today.Status, today.Warnings, today.ModelLimits
}

// addTodaysRetention tells a retention that was asked for what today's does to the disks.
func (a *Answer) addTodaysRetention(j *job, q Size) {
	if !a.solvesFor(sizing.Retention) || !j.replacesTodaysRetention(a) {
		return
	}
	a.amend(func(d *brief.Draft) {
		today, err := j.again(Cluster{Seeds: q.Seeds, AnswerOnly: true}, unchanged).judge()
		if err != nil || today.Fullest == nil || today.Fullest.Size == 0 {
			return
		}
		w := d.Words()
		disks := today.ofCluster().disks
		retention := retentionOfAll(w, disks.Description())
		switch full := disks.FullAt(); {
		case full != units.Never && j.scenario.in.Today().IsRunning(): // [Answer.addOwnDeadline] has that date
		case full != units.Never:
			d.Add(brief.Entry{Rank: brief.Risk, Clause: w.Say("%s fills a disk in %s", retention, format.RoundedDown(full))})
		default:
			d.Add(brief.Entry{Rank: brief.Warning, Says: w.Say("with %s, the fullest disk peaks at %s", retention, format.Share(today.Fullest.Peak, today.Fullest.Size))})
		}
	})
}

// retentionOfAll returns words such as "today's retention of 7 d". They have no time if the topics differ.
func retentionOfAll(w brief.Words, d *cluster.Description) brief.Phrase {
	var times []units.Millis
	for i := range d.Topics {
		if log := cluster.LogOf(d, &d.Topics[i]); log.Delete {
			time, _ := log.LocalRetention()
			times = append(times, time)
		}
	}
	switch times = slices.Compact(times); {
	case len(times) != 1:
		return w.Say("today's retention")
	case times[0] < 0:
		return w.Say("today's unlimited retention")
	}
	return w.Say("today's retention of %s", times[0])
}

// ledByTodaysDisks gives a solution the text of its judge. Whether today's disks fit comes
// before a value that nobody has asked for. The other formats stay those of the solution.
func (a *Answer) ledByTodaysDisks(j *job, q Size) (*Answer, error) {
	if id := j.scenario.in.Input.Inventory.Service; j.scenario.in.Input.ServiceID == "" && j.scenario.in.Input.SharedDisk() != "" { // only the service knows the option storage
		j = &job{j.ctx, j.scenario.edited(func(in *scenario.Input) { in.ServiceID = id })}
	}
	today, isRunning := j.judgeOfSolution(q, a)
	if !isRunning {
		if today != nil && a.solvesLimit() {
			a.leadWithTodaysRetention(today)
		} else if today != nil {
			a.leadWithToday(today)
		}
		return a, j.ctx.Err()
	}
	q.For = a.ofSize().solution.SolvedFor
	if q.FirstScreen && today != nil && j.scenario.in.Today().DiskUsed() != "" { // that screen shows neither the solution nor its fixes
		q.AnswerOnly = true
	}
	a, offers := a.withRoomForGrowth(j, q)
	if today == nil {
		return a, j.ctx.Err()
	}
	leading := cmp.Or(today.ledBy, today)
	leading.amend(func(d *brief.Draft) {
		// The data of disk.used is no topic, so it has no retention time to offer. A multiple of the throughput only restates the level.
		if !offers || j.scenario.in.Today().DiskUsed() != "" || a.ofSize().solution.Factor != nil {
			return
		}
		if solution := a.draft(); !(d.UsesGrowth && slices.ContainsFunc(solution.Gaps, lacksRate)) {
			d.Add(brief.Entry{Rank: brief.Note, Says: solvedValue(solution)})
		}
	})
	a.leadWithToday(today)
	a.Warnings, a.ModelLimits = today.Warnings, today.ModelLimits
	return a, nil
}

// solvedValue returns the headline of a solution for the screen of today's disks.
func solvedValue(solution brief.Draft) brief.Finding {
	own := solution.Answer().Headline
	if priced, ok := own.Fact.(brief.Priced); ok { // the screen has today's cost
		own.Fact = priced.Fact
	}
	return brief.Finding{Fact: own.Fact, Only: own.Only}
}

// withRoomForGrowth solves again as a change of today's cluster, because only that counts disk.growth. fits reports that there is a value to
// offer. Nobody has asked for one, so the exit code stays.
func (a *Answer) withRoomForGrowth(j *job, q Size) (_ *Answer, fits bool) {
	if !q.needsToday(j.scenario) {
		return a, a.ofSize().solution.Fits
	}
	grown, err := q.solveChange(j.ctx, j.scenario)
	if err != nil {
		return a, false
	}
	grown.Status = a.Status
	fits = grown.ofSize().solution.Fits
	if !fits { // the closest attempt keeps no data, and nothing in that format would say so
		grown.formats[Description] = a.formats[Description]
	}
	return grown, fits
}

func lacksRate(g gap.Gap) bool { return g.OfRates }

// addOwnDeadline adds that date to a solution for a running cluster, unless it is compared with a baseline.
func (a *Answer) addOwnDeadline(j *job, q Size) {
	if j.scenario.in.Input.IsCompared() || !j.scenario.in.Today().IsRunning() {
		return
	}
	a.amend(func(d *brief.Draft) {
		if d.NamesDeadline {
			return
		}
		if today, err := j.again(Cluster{Seeds: q.Seeds}, unchanged).judge(); err == nil { // the input need not have the solved value
			today.ofCluster().disks.AddOwnDeadline(d)
		}
	})
}
