package solver

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/money"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file prices a solution, and writes its line about remote storage.

// shownCost is the cost on a screen. That in the JSON has no brokers, and remote storage also at a price that is not the service's.
type shownCost struct {
	brief.Cost
	sentence string
}

// addCost adds the monthly cost of the disks and of remote storage.
func (de *describer) addCost(r *Solution, a *search.Attempt) {
	p := de.problem
	storage := fit.StorageOf(a.Placement.Capacity(), a.Workload.Workload)
	storage.Brokers = a.Brokers
	if r.StorageBytes != nil { // the storage of a whole instance
		storage.Disks, storage.Brokers = *r.StorageBytes, 0
		if p.DiskIsOpen() {
			storage.Disks = unitsOnSale(p.Service().Limits, p.Units()).Up(storage.Disks)
		}
	} else if p.Service().Offer != nil && p.Service().Limits.Scope == provider.NoStorage { // it bills what is stored, and no free space
		storage.Disks, storage.Brokers = slices.Max(a.Evaluate().Total()), 0
	} else if p.OrdersTotal() {
		storage.Disks, _ = de.words.totalSize(a)
	} else if total, err := units.ParseBytes(p.Input().TotalStorage); err == nil {
		storage.Disks = total
	} else if p.DiskIsOpen() { // the placement has no disk sizes, because they are solved for
		storage.Disks = a.Placement.WithDisk(de.printedDisk(a)).Capacity()
	} else if policy := a.Placement.Autoscaling; policy != nil {
		storage.Disks = a.Placement.WithDisk(policy.Start).Capacity()
		storage.Enlarged = a.Placement.WithDisk(cmp.Or(r.deciding().Fullest.SizeAtPeak, policy.Holding(r.diskCases[0].Future().Level()))).Capacity()
	} else if r.sheet.finalDirs != nil { // steps add or remove disks
		storage.Disks = r.sheet.disks().capacity
	}
	if p.Input().Prices.PerGiB == 0 || storage.Disks == 0 { // no disk.price, or no disk size
		return
	}
	total := storage.Total(p.Input().Prices, p.Input().BilledBy)
	r.Cost, r.cost = costForPrograms(storage, total), shownCost{total, itemize(total)}
	if in := storage.Settings; storage.Remote.Bytes > 0 && !in.IsSet(conf.RemotePrice) {
		why := "No price per GiB-month was specified for remote storage. This one is in US dollars."
		if storage.LacksRemotePrice(p.Input().BilledBy) {
			why = "Only the JSON uses this price. It is not that of the service."
		}
		r.Assumed = append(r.Assumed, core.Assumption{Key: "remote.price", Value: in.Text(conf.RemotePrice), Why: why})
	}
}

// costForPrograms returns the cost of the storage alone, with the disks that autoscaling reaches. Its sum adds up only one currency.
func costForPrograms(storage fit.Storage, total brief.Cost) *Cost {
	disks, remote := money.OfSize(max(storage.Disks, storage.Enlarged), total.PerGiB), storage.RemoteCents()
	sum, remoteIn := intmath.Add(disks, remote), total.Currency
	if total.Apart > 0 {
		sum, remoteIn = disks, total.ApartIn
	}
	sentence := fmt.Sprintf("The disks cost %s per month.", total.Money(money.Total(disks)))
	if storage.Remote.Bytes > 0 {
		sentence += " " + fmt.Sprintf("Remote storage adds %s.", money.Text(money.Total(remote), remoteIn))
	}
	number := func(cents int64) json.Number { return json.Number(textfmt.Fixed(cents, 2)) }
	return &Cost{number(disks), number(remote), number(sum), sentence}
}

// itemize returns the sentences that name the parts of a cost.
func itemize(c brief.Cost) string {
	sentences := []string{fmt.Sprintf("The disks cost %s per month, for %s.", c.Money(max(c.Cents-c.Servers-c.Remote, 0)), money.GiB(c.Disks))}
	if c.Servers > 0 {
		sentences = append(sentences, fmt.Sprintf("The brokers add %s.", c.Money(c.Servers)))
	}
	switch {
	case c.Apart > 0:
		sentences = append(sentences, brief.Words{}.Sentences(c.RemoteApart()))
	case c.WithoutRemote:
		sentences = append(sentences, "Set remote.price to include remote storage.")
	case c.Remote > 0:
		sentences = append(sentences, fmt.Sprintf("Remote storage adds %s.", c.Money(c.Remote)))
	}
	if c.Enlarged > 0 {
		sentences = append(sentences, fmt.Sprintf("After autoscaling, the total is %s.", c.Money(c.Enlarged)))
	}
	return textfmt.Sentences(sentences...)
}

// printedDisk returns the size of a solved disk as it is printed and bought, with each log directory rounded up.
func (de *describer) printedDisk(a *search.Attempt) units.Bytes {
	if de.problem.Service().Limits.DiskStep == units.GiB {
		return units.Bytes(intmath.MulDivUp(int64(a.Disk), 1, int64(units.GiB))) * units.GiB
	}
	dirs := int64(max(a.Placement.FewestDirs(), 1))
	return units.Bytes(intmath.Mul(int64(de.problem.Units().Up(units.Bytes(intmath.MulDivUp(int64(a.Disk), 1, dirs)))), dirs))
}

func remoteSize(w *search.Workload) usage.RemoteSize { return fit.StorageOf(0, w.Workload).Remote }

// remoteLine returns the size in remote storage, with its cost.
func (s *sheet) remoteLine(w *search.Workload) Line {
	storage := fit.StorageOf(0, w.Workload)
	note := "one copy" //text:yes
	if storage.Remote.Until > 0 && !storage.Remote.Expires {
		note = s.remoteGrowth(w)
	}
	perGiB, in := storage.RemotePrice()
	in = cmp.Or(in, s.problem.Input().Prices.Currency)
	cost, price := money.Text(money.Total(storage.RemoteCents()), in), money.Price(perGiB, in)
	if !storage.Settings.IsSet(conf.RemotePrice) { // the default is only a guess
		cost, price = roughDollars(storage.RemoteCents()), "$"+textfmt.Decimal(perGiB, 9)
	}
	if !storage.LacksRemotePrice(s.problem.Input().BilledBy) {
		note = fmt.Sprintf("%s; %s per month at %s per GiB", note, cost, price)
	}
	return Line{"remote", "", explain.RemoteLabel(storage.Remote), note, s.words.size(storage.Remote.Bytes), storage.Remote.Bytes}
}

// remoteGrowth says that remote storage still grows at the horizon. It has a figure only for a constant throughput.
func (s *sheet) remoteGrowth(w *search.Workload) string {
	var daily units.Bytes
	for _, t := range w.Topics {
		for _, i := range t.Profiles {
			p := &w.Profiles[i]
			if cluster.RemoteSizeOf(p).Until == 0 {
				continue
			}
			if in := p.Scenario.Input(); in.IsSet(conf.Steps) || slices.ContainsFunc(keyset.Curve, in.IsSetByName) {
				return "still growing"
			}
			daily = intmath.Add(daily, p.Scenario.MostBytes(units.Day))
		}
	}
	return fmt.Sprintf("grows by %s per day", s.words.size(daily))
}

// roughDollars rounds a cost to two digits, and to whole dollars.
func roughDollars(cents int64) string {
	if cents < 100 {
		return "less than $1"
	}
	step := int64(100)
	for cents/step >= 100 {
		step *= 10
	}
	return fmt.Sprintf("about $%s", textfmt.Digits(intmath.Add(cents, step/2)/step*(step/100), ","))
}
