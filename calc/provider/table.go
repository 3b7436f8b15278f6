package provider

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// Row is the result for one plan of one service.
type Row struct {
	Service *Service
	Plan    string // the plan's name; "" if the service has a single plan
	Verdict Verdict
	Others  int // number of further findings
	Assumed []calc.Assumption
}

// Table checks a request against every plan of every service, each with its own defaults. A row has the verdict that
// [Decide] selects. The request's options apply to all services, and its own service and plan are ignored.
func Table(r Request) []Row {
	r.cache = newCache(tableEvents)
	var all []Row
	for _, s := range services {
		all = append(all, Rows(r, s)...)
	}
	return all
}

// Rows returns the rows of [Table] for one service.
func Rows(r Request, s *Service) []Row {
	if r.cache == nil {
		r.cache = newCache(tableEvents)
	}
	plans := s.Plans
	if len(plans) == 0 {
		plans = []Plan{{}}
	}
	var all []Row
	for _, p := range plans {
		if !r.goOn() {
			return all
		}
		one := r.movedTo(s, p.ID)
		verdicts := one.summarize(one.evaluate())
		if one.ended {
			return all
		}
		row := Row{Service: s, Plan: p.Name, Verdict: Decide(verdicts), Assumed: one.assumptions()}
		one.verifyFixes(&row.Verdict, verdicts)
		for _, v := range verdicts {
			if v.Effect < Accepted {
				row.Others++
			}
		}
		if row.Verdict.Effect < Accepted {
			row.Others--
		}
		all = append(all, row)
	}
	return all
}

// movedTo returns the request for another service and plan. Topics that get other defaults there are simulated again.
func (r *Request) movedTo(s *Service, plan string) Request {
	moved := Request{Service: s, Topics: r.Topics, Yield: r.Yield, cache: r.cache, options: slices.Clone(r.options), site: r.site}
	_ = moved.Set("plan", plan)
	if disk, known := r.option("disk"); !s.Fills && r.volumes(nil) > 1 { // a managed broker has one disk
		if _ = moved.Set("volumes", "1"); known {
			_ = moved.Set("disk", calc.Bytes(min(intmath.Mul(disk, r.volumes(nil)), maxDisk)).Text())
		}
	}
	if b := r.Before; b != nil {
		moved.Before = &Request{Service: s, Topics: b.Topics, options: b.options}
	}
	moved.prepare()
	for i := range moved.Topics {
		t := &moved.Topics[i]
		if t.Traffic == nil && !t.HasTraffic() || t.Traffic != nil && signature(moved.simulationInput(t)) == signature(r.simulationInput(&r.Topics[i])) {
			continue
		}
		// If the topic is invalid with these defaults, that becomes its verdict, and its traffic stays unknown.
		_ = moved.measureAgain(t)
	}
	return moved
}
