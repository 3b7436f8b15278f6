package solver

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file keeps a solved throughput or number of brokers within the upload quota, which all partitions of a broker share.

// backlog returns how the uploads of some topics fall behind, or nil if they keep up or the simulated sizes include the backlog.
func (s *solver) backlog(d *cluster.Description, on usage.Cluster) *cluster.Backlog {
	b := cluster.UploadBacklog(d, on, failures[s.survive])
	if b == nil || b.Shared || (b.Lasting && d.Horizon == 0) {
		return b
	}
	return nil
}

// fewestThatUpload returns the fewest brokers whose disks hold the topics, whose uploads keep up, and whose busiest is not throttled.
// If only an unreasonable number would do, something else must change, and the result is the number that the disks need.
func (s *solver) fewestThatUpload(w *workload) (*attempt, error) {
	a, err := s.fewestThatFit(w)
	if err != nil || !a.fits {
		return a, err
	}
	fallsBehind := s.backlog(a.topics, a.placement.Cluster) != nil
	if !fallsBehind && !s.throttled(a) {
		return a, nil
	}
	search := s.brokerSearch(w)
	search.Least = a.brokers + 1
	search.Most = usage.ReasonableBrokers(a.brokers)
	best := a
	_, err = search.Fewest(func(brokers int) (bool, error) {
		more, err := s.tryBrokers(w, brokers)
		if err != nil || !more.fits || s.backlog(more.topics, more.placement.Cluster) != nil || s.throttled(more) {
			return false, err
		}
		more.byQuota, more.brokersForDisks = fallsBehind, a.brokers
		best = more
		return true, nil
	})
	if err != nil {
		return a, nil // a canceled question is noticed by [SolveScenario]
	}
	return best, nil
}

// highestUploaded returns the highest [attempt.traffic] from least to most at which the uploads keep up. found is false if the quota
// is no limit in that range, or if it allows nothing in it.
func (s *solver) highestUploaded(least, most int64) (x int64, found bool) {
	if !cluster.HasUploadQuota(s.topics) {
		return 0, false
	}
	on := s.brokersOf(s.brokers)
	fallsBehind := func(x int64) bool { return s.backlog(s.withTraffic(x), on) != nil }
	// The search goes upwards, because a throughput that is too high to be simulated shows no backlog.
	over := least
	for ; !fallsBehind(over); x, over = over, 2*over {
		if over >= most || !s.progress.alive() {
			return 0, false
		}
	}
	for x > 0 && over-x > 1+x/2000 {
		if middle := x + (over-x)/2; fallsBehind(middle) {
			over = middle
		} else {
			x = middle
		}
	}
	if x == 0 || x >= most {
		return 0, false
	}
	if !s.backlog(s.withTraffic(over), on).Shared {
		// One partition has the whole quota, so the simulation decides. Its pauses between uploads can cost a tenth of the quota.
		x -= x / 10
	}
	return x, true
}

// statusOfTodaysUploads returns the status of the given throughput, which is more than the quota allows.
func (s *solver) statusOfTodaysUploads(a *attempt) string {
	if b := s.backlog(s.topics, a.placement.Cluster); b != nil && b.Lasting {
		return brief.Fails
	}
	return brief.Tight
}

// explainQuota says that the upload quota decides an answer.
func (s *solver) explainQuota(r *Solution, a *attempt) {
	if !a.byQuota {
		return
	}
	if s.target == Throughput {
		r.value.ByQuota = true
		r.say(fmt.Sprintf("All partitions that a broker leads share %s. With a higher quota, the disks allow more.", upload.QuotaKey))
		return
	}
	r.only = append(r.only, brief.ForUploads{})
	r.say(fmt.Sprintf("All partitions that a broker leads share %s. With a higher quota, the disks need only %s.",
		upload.QuotaKey, textfmt.Count(a.brokersForDisks, "broker", "brokers")))
}
