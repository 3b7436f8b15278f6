package search

import (
	"cmp"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// disk finds the smallest disk per broker. That takes one simulation, because the size follows from the peak.
type disk struct {
	problem *problem.Problem
	prober  *prober
}

func (disk) value(a *Attempt) int64 { return int64(a.Disk) }

func (u disk) find() (*Attempt, error) {
	w, err := u.prober.simulate(u.problem.Topics())
	if err != nil {
		return nil, err
	}
	return u.holding(w)
}

// holding returns the attempt with the smallest disk for the simulated topics.
func (u disk) holding(w *Workload) (*Attempt, error) {
	a, err := u.prober.try(u.problem.Topics(), w, u.prober.place(w, u.problem.Brokers()), false)
	if err != nil {
		return nil, err
	}
	return a.OnDiskFor(a.Needs), nil
}

// SolveDiskUnder solves for the disk again, for a variant of the attempt's problem with the same topics. It reuses their simulation.
func (a *Attempt) SolveDiskUnder(p *problem.Problem) (*Attempt, error) {
	return disk{p, newProber(p, a.Progress, Limits{})}.holding(a.Workload)
}

// OnDiskFor returns the attempt on the smallest disk that holds a peak. At a service, that disk is one on sale, and also holds what the
// service reserves. Any peak fits, unless the service sells no disk as large. The result then has the size that would be needed.
func (a *Attempt) OnDiskFor(peak units.Bytes) *Attempt {
	p, sized := a.Problem, *a
	sized.Disk, sized.Fits = a.SmallestDisk(peak), true
	if p.Service().Offer == nil || !p.Service().PerBroker() {
		return &sized
	}
	if account, reserves := provider.NewAccount(*sized.Request()); reserves { // the reservation is per log directory
		sized.Disk = max(sized.Disk, account.Needed()*units.Bytes(a.Placement.FewestDirs()))
	}
	if volumes := units.Bytes(p.Scenario().Offer().Volumes()); p.Input().IsChange {
		share, _ := core.ParseAmount(conf.Disk, p.Scenario().Offer().ShareOnSale(sized.Disk/volumes)) // 0 without a total
		sized.Disk = max(sized.Disk, share*volumes)
	}
	size, isSold := p.Service().Limits.Purchasable(p.Scenario().Offer().WithLeastIncrease(sized.Disk))
	sized.Disk, sized.Fits = cmp.Or(size, sized.Disk), isSold
	return &sized
}
