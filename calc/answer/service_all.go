package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file answers the question that has a row for each plan of each service.

// allServicesID is the [Service.ID] that asks about every service.
const allServicesID = "all"

// allServices is a [Service] with that ID.
type allServices struct{ options Service }

// answer has no pass advise, because each row has the fixes of its own rules.
func (q allServices) answer(j *job) (*Answer, error) {
	j = j.askedOf(allServicesID)
	lengthened, a, err := q.forecastRows(j, checked)
	if err != nil {
		return nil, cmp.Or(j.ctx.Err(), err)
	}
	a.weighGaps()
	c, err := j.doubt(q, a, lengthened)
	if err != nil {
		return nil, err
	}
	return c.ranked(q.rank), nil
}

func (allServices) forDoubts(j *job) doubtSubject {
	return doubtSubject{given: judgedInput{in: j.scenario.in, service: allServicesID, countsGrowth: true}, omits: omitted{
		shortRetention: "each service has its own size limits",
	}}
}

// rank adds only what a report needs.
func (q allServices) rank(j *job, a *Answer, d *brief.Draft) *brief.Brief {
	a.addAppendix(d, j, q)
	return withChangeStep(d.Brief(), j)
}

func (q allServices) forecast(j *job) (*job, *Answer, error) { return q.forecastRows(j, forecasted) }

func (q allServices) judge(j *job) (*Answer, error) { return q.judgeRows(j, forecasted) }

// forecastRows is [allServices.judgeRows] for as long as the verdict needs.
func (q allServices) forecastRows(j *job, row pass) (*job, *Answer, error) {
	a, err := q.judgeRows(j, row)
	if err != nil {
		return j, nil, err
	}
	if longer := j.project(a, j.unfinishedCluster(j.scenario, a)); longer != nil {
		return q.forecastRows(&job{j.ctx, longer(j.scenario)}, row)
	}
	return j, a, nil
}

// judgeRows applies the rules of every service. row answers for one of them, if its rules do not know enough.
func (q allServices) judgeRows(j *job, row pass) (*Answer, error) {
	c := q.options.request(j)
	r, err := q.options.measure(j, c)
	if err != nil {
		return nil, err
	}
	c.Request.VerdictsOnly = q.options.FirstScreen
	r.Rows = provider.Table(c.Request)
	for i := range r.Rows {
		r.Rows[i].Verdict.Fixes = c.AsSettings(r.Rows[i].Verdict.Fixes)
	}
	j.rejectFullDisks(r.Rows)
	r.UsesGrowth = j.judgeRunningRows(r.Rows, row)
	r.Assumed = sharedAssumptions(r.Rows)

	a := answerOfRules(askedQuestion{j, q}, c, r)
	violations := slices.DeleteFunc(slices.Clone(r.Rows), func(row provider.Row) bool { return !row.Verdict.Breach() })
	a.Summary, a.Detail = fmt.Sprintf("A limit is exceeded on %d of %d plans.", len(violations), len(r.Rows)), r.Rows
	if r.Breach() {
		a.Status = Fails
	}
	a.first = func() brief.Draft {
		r.PerBroker.Lost = j.scenario.in.Goals.OfDisks().Survive
		return fit.Service(j.scenario.in, c, r)
	}
	a.findGaps(q.addGaps)
	return a, nil
}

func (allServices) addGaps(d *brief.Draft, j *job, a *Answer) gapScope {
	sc := a.gapScopeOf(d, j.scenario.in, scenario.Plan{})
	sc.survive = usage.NoFailure // each service has its own brokers
	return a.addGapsOfRules(d, sc, allServicesID)
}

func (allServices) uploads(j *job, _ *Answer) *fit.Uploads {
	if !j.scenario.mayHaveUploadQuota() {
		return nil
	}
	return j.scenario.uploadsOf(j.scenario.in.Described(scenario.Plan{}), nil)
}

// isOfAllServices reports whether an answer has a row for each service.
func (a *Answer) isOfAllServices() bool {
	return a.Instance != nil && a.Instance.Request.Service == nil
}

// rejectFullDisks gives a row the verdict of its own check if the disks fill up for a reason that the rules of a service do not see:
// an upload quota, or a measured size that the settings do not explain. A tolerated outage is weighed once, for the whole table.
func (j *job) rejectFullDisks(rows []provider.Row) {
	all := j.scenario.in.Described(scenario.Plan{})
	overflows := false
	if cluster.Unexplained(all) != nil {
		today := cluster.MeasuredFullest(all)
		overflows = 0 < today.Size && today.Size <= today.Peak
	}
	if !overflows && cluster.UploadBacklog(all, cluster.BrokersOf(all), usage.NoFailure) == nil {
		return
	}
	for i := range rows {
		v := &rows[i].Verdict
		if v.Breach() {
			continue
		}
		q, own := Service{ID: v.Service, FirstScreen: true}, j.onPlan(v.Plan)
		a, err := q.judge(own)
		if err != nil || a.Status == Fails || a.Fullest == nil { // its rules have already been checked
			continue
		}
		a.addUploads(q.uploads(own, a))
		if b := a.draft().Brief(); b.Status == brief.Fails {
			*v = provider.Verdict{Service: v.Service, Plan: v.Plan, Effect: provider.Blocked, Sentence: format.Sentence(b.Headline)}
		}
	}
}

// judgeRunningRows gives a row the verdict of its own check if only that counts the growth, or knows which storage disk.used is of. It reports
// whether any has counted the growth.
func (j *job) judgeRunningRows(rows []provider.Row, ask pass) (usesGrowth bool) {
	if j.scenario.in.Goals.Growth == 0 && j.scenario.in.Today().DiskUsed() == "" && j.scenario.in.Given(provider.MaxDiskKey, provider.ScalingTargetKey) == nil {
		return false
	}
	for i := range rows {
		v := &rows[i].Verdict
		own := j.onPlan(v.Plan)
		readsAnew := j.scenario.in.Today().DiskUsed() != "" && !own.scenario.in.RunningOn(v.Service).Offer().HasBrokerDisks() || own.scenario.in.AutoscalingOn(v.Service).Keys != nil
		if own.scenario.in.ManagesStorage(v.Service) || !readsAnew && (j.scenario.in.Goals.Growth == 0 || v.Breach()) {
			continue
		}
		own = own.askedOf(v.Service)
		a, err := ask(own, Service{ID: v.Service, FirstScreen: true})
		if err != nil { // the row says what the service rejects
			continue
		}
		if own.hasFutureOn(a.Instance.Request.Service) {
			a.leadWithDisks(ifBeyondRules(ask(own.runningOn(v.Service), Cluster{}.withoutDetails())))
		}
		usesGrowth = usesGrowth || a.ofService().rules.UsesGrowth
		if decides := provider.Decide(a.ofService().verdicts); readsAnew || decides.Breach() {
			*v = decides
		}
	}
	return usesGrowth
}

// onPlan returns the job for a plan of a service. Without one, it stays as it is.
func (j *job) onPlan(plan string) *job {
	if plan == "" {
		return j
	}
	return &job{j.ctx, j.scenario.with(conf.Edit{Key: "plan", Value: plan})}
}

// sharedAssumptions returns the assumptions of all rows, without those that depend on the service.
func sharedAssumptions(rows []provider.Row) []core.Assumption {
	shared := []core.Assumption{}
	for _, row := range rows {
		for _, a := range row.Assumed {
			if (a.Key == "partitions" || strings.HasSuffix(a.Key, ":partitions") || a.Key == "brokers") && !slices.Contains(shared, a) {
				shared = append(shared, a)
			}
		}
	}
	return shared
}
