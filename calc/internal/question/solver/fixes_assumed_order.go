package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/provider"
)

// This file handles a question that fails only because of what Partsize has assumed about the order: the plan, the number of units or
// brokers, or a partition count.

// blameAssumptions puts first the fix that changes only assumed values, if there is one, and notes those values for the headline.
func (ad *adviser) blameAssumptions() {
	r := ad.solution
	fix, found := r.fixFor("brokers")
	if ad.attempt.Fits { // the disks are large enough, so it is the service that rejects the order
		fix, found = ad.acceptedOrder()
	}
	if !found {
		return
	}
	for _, assumed := range r.Assumed {
		if fix.sets(assumed.Key) {
			r.headline.blamed = append(r.headline.blamed, assumed.Key+"="+assumed.Value)
		}
	}
	if r.headline.blamed != nil {
		r.preferFix(fix)
	}
}

// acceptedOrder returns other values for what was assumed, with which the service accepts the answer. Each round fixes one violation.
func (ad *adviser) acceptedOrder() (fix testedFix, found bool) {
	const mostRounds = 6
	var settings conf.Edits
	for round, offered := 0, ad.solution.order.offered; round < mostRounds; round++ {
		i := slices.IndexFunc(offered, func(f provider.Fix) bool { return ad.changesOnlyAssumed(f) })
		if i < 0 {
			break
		}
		changes := ad.changesOf(offered[i])
		if offered[i].Main.Key == "plan" { // another plan has other limits, and may need less of the rest
			settings, changes = nil, changes[:1]
		}
		for _, p := range changes {
			settings = append(slices.DeleteFunc(settings, func(old conf.Edit) bool { return old.Topic == p.Topic && old.Key == p.Key }), p)
		}
		next := ad.solveWith(settings, search.Limits{})
		if next == nil || !next.Fits {
			break
		}
		order := next.Order()
		if !order.IsAccepted() {
			offered = order.Fixes()
			continue
		}
		answer, w := "the service accepts the topics", words{next.Problem}
		if next.Problem.Service().PerBroker() || !next.Problem.DiskIsOpen() {
			answer = w.answerAfter(ad.attempt, next, settings)
		} else if order.Storage != nil {
			answer = fmt.Sprintf("%s for the instance", w.storageText(*order.Storage))
		}
		return ad.fix(settings, answer), true
	}
	return fix, false
}

// changesOnlyAssumed reports whether a service's fix leaves all that the user has specified as it is.
func (ad *adviser) changesOnlyAssumed(f provider.Fix) bool {
	isListed := func(key string) bool {
		return slices.ContainsFunc(ad.solution.Assumed, func(a core.Assumption) bool { return a.Key == key })
	}
	isAssumed := func(p conf.Edit) bool {
		switch key := p.Key; key {
		case "plan", "units", "throughput", "edition", "broker.size": // an option that only another plan uses is not listed
			return isListed(key) || ad.problem.Service().Option(key) == ""
		case "brokers":
			return isListed(key)
		case "partitions":
			name := p.Topic
			isOfOneTopic := name != "" || len(ad.problem.Topics().Topics) == 1
			return isOfOneTopic && cluster.ChoicesOf(ad.problem.Topics()).Partitions[cmp.Or(name, ad.problem.Topics().Topics[0].Name)] > 0
		}
		return false
	}
	return len(ad.changesOf(f)) > 0 && !f.Loses && len(f.Unset) == 0 && !slices.ContainsFunc(ad.changesOf(f), func(p conf.Edit) bool { return !isAssumed(p) })
}

// changesOf returns the settings of a service's fix, without the storage if that is solved for.
func (ad *adviser) changesOf(f provider.Fix) conf.Edits {
	return slices.DeleteFunc(f.Edits(), func(p conf.Edit) bool {
		return ad.problem.DiskIsOpen() && p.Topic == "" && (p.Sets(conf.Disk) || p.Key == "storage") && ad.problem.Service().Option(p.Key) == ""
	})
}
