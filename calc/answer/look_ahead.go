package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file follows a snapshot beyond the horizon of a scan, because a disk is bought for longer.

// plannedTime is how far ahead a disk that passes its limit decides the verdict.
const plannedTime = 365 * calc.Day

// lookAhead returns a job whose horizon shows what becomes of the disks, and its answer. a is the answer of j.
func (j *job) lookAhead(q Question, a *Answer) (*job, *Answer) {
	switch q := q.(type) {
	case Service:
		return j.lookAheadAt(q, a)
	case Partition:
		return j.lookAheadOfTopic(q, a, j.Scenario)
	case Compare:
		return j.lookAheadOfTopic(q, a, q.With)
	}
	const mostSteps = 4 // a projection may end too early
	for step := range mostSteps {
		r, isCluster := a.Detail.(*cluster.Result)
		if !isCluster || !cluster.HorizonAssumed(a.disks.Description()) {
			break
		}
		horizon := r.Horizon
		if r.Growing != nil && step == 0 {
			horizon = cluster.SteadyHorizon(a.disks.Description())
		}
		if horizon == r.Horizon && a.Status != Fails {
			if p := a.project(r); p.Limit <= plannedTime {
				horizon = p.Horizon(plannedTime)
			}
		}
		if horizon <= r.Horizon {
			break
		}
		longer, later := j.askUntil(q, a, horizon)
		if later == a { // the projection stands
			break
		}
		j, a = longer, later
	}
	return j, a
}

// outlook is what a [Cluster] question finds when it looks ahead.
type outlook struct {
	*Answer             // nil if that question fails
	horizon calc.Millis // 0 unless it simulates more than a scan does
}

func (j *job) outlook() outlook {
	fits := Cluster{AnswerOnly: true}
	a, err := fits.ask(j)
	if err != nil {
		return outlook{}
	}
	j, a = j.lookAhead(fits, a)
	return outlook{a, j.in.SnapshotHorizon}
}

// overflows reports whether the simulation finds a disk above its limit after the horizon of a scan.
func (o outlook) overflows() bool {
	return o.horizon > 0 && brief.Limit(o.disks.Goals.UsageLimit()).Status(o.disks.Worst.Peak, o.disks.Worst.Size) != brief.OK
}

// addOutlook keeps an answer from giving an all-clear for a time that it could not simulate.
func (a *Answer) addOutlook(o outlook) {
	draft := a.draft
	if o.Answer == nil || draft == nil {
		return
	}
	a.draft = func() brief.Draft {
		d := draft()
		fact, leads := o.projected(d.Words())
		if o.overflows() {
			own := o.draft()
			fact, leads = own.Answer().Headline.Fact, true
		}
		if leads {
			d.Add(brief.Entry{Rank: brief.Risk, Status: brief.Tight, Headline: brief.Finding{Fact: fact}})
			d.Add(brief.Entry{Rank: brief.Failure, Clause: d.Words().Say("this check ends before the disks fill up")})
		}
		return d
	}
}

// lookAheadOfTopic is [job.lookAhead] for a question about one topic, whose disks the other topics may fill too. judged is the
// scenario that its verdict is for.
func (j *job) lookAheadOfTopic(q Question, a *Answer, judged *Scenario) (*job, *Answer) {
	if a.Status == Fails || a.Fullest == nil || a.Fullest.Size == 0 || judged.in.Given("horizon") != nil {
		return j, a
	}
	whole := judged.edited(func(in *scenario.Input) {
		in.Settings = slices.Clone(in.Settings)
		for i, p := range in.Settings {
			if in.Selected != "" && link.IsTopicSetting(p.Key) { // a cluster would apply it to every topic
				in.Settings[i].Key = in.Selected + ":" + p.Key
			}
		}
		in.Selected = ""
	})
	o := (&job{j.ctx, whole}).outlook()
	return j.askIfOverflows(q, a, o, o.horizon)
}

// askIfOverflows is [job.askUntil] if a disk passes its limit. If the answer stays the same, it says what becomes of the disks.
func (j *job) askIfOverflows(q Question, a *Answer, o outlook, horizon calc.Millis) (*job, *Answer) {
	if o.overflows() {
		if longer, later := j.askUntil(q, a, horizon); later != a {
			return longer, later
		}
	}
	a.addOutlook(o)
	return j, a
}

// askUntil returns the job and the answer for a longer horizon. If that has too many events, it returns j and a.
func (j *job) askUntil(q Question, a *Answer, horizon calc.Millis) (*job, *Answer) {
	longer := &job{j.ctx, j.edited(func(in *scenario.Input) { in.SnapshotHorizon = horizon })}
	later, err := q.ask(longer)
	if err != nil {
		return j, a
	}
	return longer, later
}

// lookAheadAt is [job.lookAhead] for a service, which is checked for as long as its brokers' disks.
func (j *job) lookAheadAt(q Service, a *Answer) (*job, *Answer) {
	if q.ID == "all" && j.in.Given("horizon") == nil { // each service fills its disks at another time
		return j.askIfOverflows(q, a, j.outlook(), plannedTime)
	}
	r := &a.Instance.Request
	if a.Status == Fails || r.Service == nil || r.Limits().Scope != provider.BrokerStorage || r.Service.AlwaysTiered || j.in.Given("horizon") != nil {
		return j, a
	}
	filled := (&job{j.ctx, j.edited(func(in *scenario.Input) { in.ServiceID = r.Service.ID })}).outlook()
	if filled.horizon == 0 {
		a.addOutlook(filled)
		return j, a
	}
	horizons := []calc.Millis{filled.horizon}
	if filled.Status == Fails && horizons[0] < plannedTime { // a service may join the disks of a broker, which then last longer
		horizons = append(horizons, plannedTime)
	}
	for _, horizon := range horizons {
		longer := &job{j.ctx, j.With(nil, calc.Pair{Key: "horizon", Value: horizon.Text()})}
		later, err := q.ask(longer)
		if err != nil {
			a.addOutlook(filled)
			break
		}
		if j, a = longer, later; a.Status != Fails {
			if !filled.overflows() { // it may still project one
				a.addOutlook(filled)
			}
			continue
		}
		draft := a.draft
		a.draft = func() brief.Draft { // the service's verdict has no time
			d, own := draft(), filled.draft()
			var when brief.Part = d.Words().Say("that is the peak within %s", horizon)
			if full, fills := own.Answer().Headline.Fact.(brief.FillsUp); fills && horizon == horizons[0] {
				when = full
			}
			d.Add(brief.Entry{Rank: brief.Failure, Clause: when})
			return d
		}
		break
	}
	return j, a
}

// project returns the projection of a [Cluster] answer. Its limit leaves room for the failure that the disks must survive.
func (a *Answer) project(r *cluster.Result) cluster.Projection {
	_, normal := cluster.FullestDir(r)
	return cluster.Project(r, func(size calc.Bytes) calc.Bytes {
		limit := brief.Limit(a.disks.Goals.UsageLimit()).Of(size)
		return calc.Bytes(intmath.MulDiv(int64(limit), int64(normal), int64(max(a.disks.Worst.Peak, normal, 1))))
	})
}

// projected says when the first disk is full, if that is after the horizon. Otherwise fact is nil. It leads the answer if that
// time should have been simulated.
func (a *Answer) projected(words brief.Words) (fact brief.Part, leads bool) {
	r, isCluster := a.Detail.(*cluster.Result)
	if !isCluster || a.Status == Fails || r.Growing == nil {
		return nil, false
	}
	p := a.project(r)
	if p.Full > usage.LongestFill {
		return nil, false
	}
	disk := brief.LogDir{Broker: p.Dir.Broker, Path: p.Dir.Path}.Phrase(words)
	text := fmt.Sprintf("If the growth of %s continues, %s is full in about %s.", cluster.TopicList(r.Growing), disk, brief.Outgrown{At: p.Full}.Text(p.Full))
	return brief.Text(text), p.Full <= plannedTime && cluster.HorizonAssumed(a.disks.Description())
}

func (a *Answer) addProjection(d *brief.Draft) {
	if fact, leads := a.projected(d.Words()); leads {
		d.Add(brief.Entry{Rank: brief.Risk, Status: brief.Tight, Headline: brief.Finding{Fact: fact}})
	} else if fact != nil {
		d.Add(brief.Entry{Rank: brief.Risk, Says: fact})
	}
}
