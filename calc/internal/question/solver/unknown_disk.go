package solver

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// solvedDisk is the smallest disk per broker, or the storage of a whole instance. It is rounded up.
type solvedDisk struct {
	problem *problem.Problem
	words   words
}

func (u solvedDisk) figure(a *search.Attempt) string { return u.words.diskText(a.Disk) }

func (u solvedDisk) answer(a *search.Attempt) string {
	if a.Disk <= u.problem.Scenario().Offer().DiskToday() { // a service does not shrink it
		return "today's disk size is enough"
	}
	return fmt.Sprintf("%s per broker", u.figure(a))
}

func (u solvedDisk) settings(a *search.Attempt) conf.Edits {
	p := u.problem
	value := strings.NewReplacer(" ", "", ",", "").Replace(u.figure(a)) // "1,200 GiB" becomes 1200GiB
	if p.Scenario().Offer().Volumes() > 1 || p.Scenario().Input.AddsDiskLikeOthers() {
		value, _ = p.DiskSetting(a.Disk)
	}
	return conf.Edits{conf.Disk.ToText(value)}
}

func (u solvedDisk) state(_ *describer, r *Solution, a *search.Attempt) {
	r.headline.value = brief.Solved{Sought: brief.DiskPerBroker, Value: u.figure(a)}
	if r.StorageBytes != nil {
		r.headline.value = brief.Solved{Sought: brief.Storage, Value: u.words.storageText(*r.StorageBytes)}
	}
}

// addFindings names a much smaller disk that is enough without today's records.
func (u solvedDisk) addFindings(dr *drafter, d *brief.Draft) {
	p, a := u.problem, dr.leading()
	if a.Way == nil || !a.Overshoots || !a.Fits || a.Workload.Growing() || !p.Service().PerBroker() {
		return
	}
	e := usage.Evaluate(a.Workload.Sizes.Settled(), a.Placement)
	worst, err := e.WorstFuture(a.Trend(), p.Survive())
	later := a.OnDiskFor(e.WithMargin(worst.Peak().Fullest))
	if err != nil || later.Disk > a.Disk-a.Disk/5 {
		return
	}
	topics := cluster.DeltaOf(a.Topics).Topics()
	enough := brief.EnoughLater{Disk: u.words.diskText(later.Disk), Uploaded: slices.ContainsFunc(topics, cluster.TopicChange.StartsTiering)}
	enough.OfLoad = cluster.DeltaOf(a.Topics).LoadEnds > 0
	if !slices.ContainsFunc(topics, cluster.TopicChange.HasAssumedPace) {
		enough.After = a.Way.SettlesAt()
	}
	d.Add(brief.Entry{Rank: brief.Risk, Says: enough})
}

func (solvedDisk) sought() brief.Sought { return brief.DiskPerBroker }

func (solvedDisk) withdraw(r *Result) { r.DiskBytes = nil }

// explainMisfit is always about a service, because a disk fails to fit only if none as large is on sale.
func (u solvedDisk) explainMisfit(r *Solution, a *search.Attempt, _ shortfall) {
	service := u.problem.Service()
	if replica, allowed := unsharedReplica(a), u.problem.UsageLimit(service.Limits.MaxDisk); replica > allowed {
		r.problem("partitions", "one replica needs %s, and the largest disk on %s allows %s; more brokers alone do not help, because a replica is "+
			"stored on one disk; add partitions and brokers, or shorten %s",
			u.words.size(replica), service.Offer.Name, u.words.size(allowed), retentionOnDisk(u.problem))
		return
	}
	r.problem("brokers", "each broker needs %s, and the maximum on %s is %s; add brokers or shorten %s",
		u.figure(a), service.Offer.Name, u.words.diskText(service.Limits.MaxDisk), retentionOnDisk(u.problem))
}

func (solvedDisk) cures() []cure { return []cure{(*adviser).moreBrokers, (*adviser).shorterRetention} }

// unsharedReplica returns the largest replica that more brokers would not shrink. An assumed partition count follows the brokers.
func unsharedReplica(a *search.Attempt) units.Bytes {
	assumed := cluster.ChoicesOf(a.Topics).Partitions
	var specified []*cluster.Topic
	for i := range a.Topics.Topics {
		if t := &a.Topics.Topics[i]; assumed[t.Name] == 0 {
			specified = append(specified, t)
		}
	}
	return a.LargestOf(specified)
}

// retentionOnDisk names the retention that frees the brokers' disks. That of a tiered topic is the local one.
func retentionOnDisk(p *problem.Problem) string {
	isTiered := func(t cluster.Topic) bool {
		return problem.RetentionKey(p.Topics().TopicInput(&t)) == "local.retention.ms"
	}
	switch {
	case !slices.ContainsFunc(p.Topics().Topics, isTiered):
		return "the retention"
	case len(p.Topics().Topics) == 1:
		return "the local retention"
	}
	return "the retention (local.retention.ms on tiered topics)"
}
