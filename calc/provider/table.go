package provider

import (
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/parallel"
	"github.com/partsize/partsize/calc/units"
)

// Row is the result for one plan of one service.
type Row struct {
	Service *Service
	Plan    string // the plan's name; "" if the service has a single plan
	Verdict Verdict
	Others  int // number of further findings
	Assumed []core.Assumption
}

// Table checks a request against every plan of every service, each with its own defaults. A row has the verdict that
// [Decide] selects. The request's options apply to all services, and its own service and plan are ignored.
//
// It uses all cores. All rows share one budget of simulated events, after which they use the calculated worst case. They spend it in
// their order, so the result is the same as on one core.
func Table(r Request) []Row {
	r = r.concurrent()
	var all []Row
	var plans []string
	for _, s := range services {
		// A service without plans has one row, with the empty plan. For any other service, the slice expression skips that plan.
		for _, p := range append([]Plan{{}}, s.Plans...)[min(len(s.Plans), 1):] {
			all = append(all, Row{Service: s, Plan: p.Name})
			plans = append(plans, p.ID)
		}
	}
	r.cache = newCache(tableEvents)
	pending := make([]sync.WaitGroup, len(all)) // by row, the earlier rows that are not finished
	// inTurns runs do for all rows in parallel. A row that is about to spend the budget first waits for its entry of pending.
	inTurns := func(do func(row int)) {
		for i := range pending {
			pending[i].Add(i)
		}
		parallel.For(len(all), nil, func(i int) {
			do(i)
			for later := i + 1; later < len(pending); later++ {
				pending[later].Done()
			}
		})
	}
	addFixes := make([]func(), len(all))
	inTurns(func(i int) {
		if own := r; own.goOn() { // each row changes its own copy of the request
			own.awaitTurn = pending[i].Wait
			addFixes[i] = own.movedTo(all[i].Service, plans[i]).decide(&all[i])
		}
	})
	inTurns(func(i int) { // the fixes get the budget that the verdicts leave
		// A row that Request.Yield has stopped has no function.
		if addFixes[i] != nil && !r.VerdictsOnly {
			addFixes[i]()
		}
	})
	return slices.DeleteFunc(all, func(row Row) bool { return row.Verdict.Service == "" }) // rows that were stopped have no verdict
}

// decide sets the verdict of a row, and returns the function that adds its fixes. It returns nil if the check is stopped.
func (r Request) decide(row *Row) (addFixes func()) {
	verdicts := r.summarize(r.evaluate())
	if r.ended {
		return nil
	}
	unverified := Decide(verdicts)
	row.Verdict, row.Assumed = unverified, r.assumptions()
	row.Verdict.Fixes, row.Verdict.propose = nil, nil
	// Effects below Accepted are findings. The row's own verdict is not one of the others.
	for _, v := range verdicts {
		if v.Effect < Accepted {
			row.Others++
		}
	}
	if row.Verdict.Effect < Accepted {
		row.Others--
	}
	return func() {
		row.Verdict = unverified
		r.verifyFixes(&row.Verdict, verdicts)
	}
}

// movedTo returns the request for another service and plan. Topics that get other defaults there are simulated again.
func (r *Request) movedTo(s *Service, plan string) Request {
	moved := *r
	moved.Service = s
	moved.options = slices.Clone(r.options)
	moved.play, moved.lacks = nil, nil // these caches belong to the old service
	_ = moved.Set("plan", plan)
	// Only services on which Kafka's own disk handling applies (Fills) have several volumes per broker. On the others, 4 volumes of
	// 1 TiB become one disk of 4 TiB, up to the option's maximum.
	if disk, known := r.option("disk"); !s.Fills && r.volumes(nil) > 1 {
		_ = moved.Set("volumes", "1")
		if known {
			_ = moved.Set("disk", units.Bytes(min(intmath.Mul(disk, r.volumes(nil)), maxDisk)).Text())
		}
	}
	if b := r.Before; b != nil { // the state before a change needs the new service's defaults too
		moved.Before = &Request{Service: s, Topics: b.Topics, options: b.options, onlyStated: b.onlyStated}
	}
	moved.prepare()
	for i := range moved.Topics {
		t := &moved.Topics[i]
		noTraffic := t.Traffic == nil && !t.HasTraffic()
		sameTraffic := t.Traffic != nil && signature(moved.simulationInput(t)) == signature(r.simulationInput(&r.Topics[i]))
		if noTraffic || sameTraffic {
			continue // there is nothing to simulate, or the new defaults leave the simulation's input as it was
		}
		// If the topic is invalid with these defaults, that becomes its verdict, and its traffic stays unknown.
		_ = moved.measureAgain(t)
	}
	return moved
}
