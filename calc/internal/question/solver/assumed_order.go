package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
)

// This file handles a question that fails only because of what Partsize has assumed about the order: the plan, the number of units or
// brokers, or a partition count.

// assumeOrder lists the values that only the rules of a service use, and that nobody has specified.
func (s *solver) assumeOrder(r *Solution) {
	if r.request == nil {
		return
	}
	ofRules := slices.DeleteFunc(provider.Assumptions(*r.request), func(a core.Assumption) bool {
		// The purchased throughput selects no storage, so it matters only if the service rejects the order.
		return a.Key != "units" && names.WithoutTopic(a.Key) != "record.value" && (a.Key != "throughput" || r.Fits)
	})
	r.Assumed = cluster.MergeAssumptions(r.Assumed, ofRules)
}

// blameAssumptions puts first the fix that changes only assumed values, if there is one, and notes those values for the headline.
func (s *solver) blameAssumptions(r *Solution, a *attempt) {
	fix, found := r.fixFor("brokers")
	if a.fits { // the disks are large enough, so it is the service that rejects the order
		fix, found = s.acceptedOrder(r, a)
	}
	if !found {
		return
	}
	for _, assumed := range r.Assumed {
		if fix.sets(assumed.Key) {
			r.blamed = append(r.blamed, assumed.Key+"="+assumed.Value)
		}
	}
	if r.blamed != nil {
		r.preferFix(fix)
	}
}

// acceptedOrder returns other values for what was assumed, with which the service accepts the answer. Each round fixes one violation.
func (s *solver) acceptedOrder(r *Solution, a *attempt) (fix testedFix, found bool) {
	const mostRounds = 6
	var settings []core.Pair
	for round, offered := 0, r.offered; round < mostRounds; round++ {
		i := slices.IndexFunc(offered, func(f provider.Fix) bool { return s.changesOnlyAssumed(r, f) })
		if i < 0 {
			break
		}
		changes := s.changesOf(offered[i])
		if offered[i].Key == "plan" { // another plan has other limits, and may need less of the rest
			settings, changes = nil, changes[:1]
		}
		for _, p := range changes {
			settings = append(slices.DeleteFunc(settings, func(old core.Pair) bool { return old.Key == p.Key }), p)
		}
		other, err := s.with(settings...)
		if err != nil {
			break
		}
		next, err := other.search()
		if err != nil || !next.fits {
			break
		}
		order := other.order(next)
		if !order.Fits {
			offered = order.offered
			continue
		}
		answer := "the service accepts the topics"
		if other.service.PerBroker() || other.target != Disk {
			answer = other.answerAfter(a, next, settings)
		} else if order.StorageBytes != nil {
			answer = fmt.Sprintf("%s for the instance", other.storageText(*order.StorageBytes))
		}
		return s.fix(settings, answer), true
	}
	return fix, false
}

// changesOnlyAssumed reports whether a service's fix leaves all that the user has specified as it is.
func (s *solver) changesOnlyAssumed(r *Solution, f provider.Fix) bool {
	isListed := func(key string) bool {
		return slices.ContainsFunc(r.Assumed, func(a core.Assumption) bool { return a.Key == key })
	}
	isAssumed := func(p core.Pair) bool {
		switch key := names.WithoutTopic(p.Key); key {
		case "plan", "units", "throughput", "edition", "broker.size": // an option that only another plan uses is not listed
			return isListed(key) || s.service.Option(key) == ""
		case "brokers":
			return isListed(key)
		case "partitions":
			name := names.TopicOf(p.Key)
			isOfOneTopic := name != "" || len(s.topics.Topics) == 1
			return isOfOneTopic && cluster.ChoicesOf(s.topics).Partitions[cmp.Or(name, s.topics.Topics[0].Name)] > 0
		}
		return false
	}
	return len(s.changesOf(f)) > 0 && !f.Loses && len(f.Unset) == 0 && !slices.ContainsFunc(s.changesOf(f), func(p core.Pair) bool { return !isAssumed(p) })
}

// changesOf returns the settings of a service's fix, without the storage if that is solved for.
func (s *solver) changesOf(f provider.Fix) []core.Pair {
	return slices.DeleteFunc(append([]core.Pair{{Key: f.Key, Value: f.Value}}, f.Also...), func(p core.Pair) bool {
		return s.target == Disk && (p.Key == "disk" || p.Key == "storage") && s.service.Option(p.Key) == ""
	})
}
