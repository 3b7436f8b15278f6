package search

import (
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file turns an attempt into an order, and lets the service's rules judge it.

// Order is what an attempt needs from a managed service. It is zero for self-managed brokers.
type Order struct {
	Request  *provider.Request
	Verdicts []provider.Verdict

	// Storage is the size to buy from a service that sells no disks per broker, and StorageKey its option. They are zero if there is none.
	Storage    *units.Bytes
	StorageKey string
	RaisedFor  []provider.Verdict // for which Storage was raised above the reservation, because compacted topics store more

	// The reasons for a refusal, beside the verdicts.
	IsEndless  bool           // the service reserves storage by a retention.bytes that is unlimited
	Unsold     *Unsold        // nil unless the storage exceeds the largest on sale
	KeepsDisks *provider.Rule // nil unless the solved disk is larger than today's, which this rule forbids
}

// Unsold is a storage that the service does not sell.
type Unsold struct {
	Key   string // its option
	Needs units.Bytes
}

// Refuses reports whether a verdict makes the order fail. One about today's cluster does not.
func Refuses(v provider.Verdict) bool { return v.Breach() && !v.IsOfToday }

// IsAccepted reports whether the service accepts the order.
func (o Order) IsAccepted() bool {
	return !o.IsEndless && o.Unsold == nil && o.KeepsDisks == nil && !slices.ContainsFunc(o.Verdicts, Refuses)
}

// Throttles reports whether the service slows down the producers.
func (o Order) Throttles() bool {
	return slices.ContainsFunc(o.Verdicts, func(v provider.Verdict) bool { return v.Effect == provider.Slowed })
}

// Fixes returns what the service offers for the verdicts that refuse the order.
func (o Order) Fixes() (fixes []provider.Fix) {
	for _, v := range o.Verdicts {
		if Refuses(v) {
			fixes = append(fixes, v.Fixes...)
		}
	}
	return fixes
}

// IsAccepted reports whether the service accepts an attempt that fits.
func (a *Attempt) IsAccepted() bool { return a.Order().IsAccepted() }

// isThrottled reports whether the service throttles the busiest broker of an attempt that fits. Its rules take time, so they are checked
// only if the writes of all brokers together are too much for one.
func (a *Attempt) isThrottled() bool {
	return a.Problem.Service().Throttles(a.Workload.Sizes.Load(1).Rate) && a.Order().Throttles()
}

// Order returns the order for an attempt that fits, with the service's verdicts.
func (a *Attempt) Order() (o Order) {
	p, svc := a.Problem, a.Problem.Service()
	if svc.Offer == nil {
		return o
	}
	o.Request = a.Request()
	_ = o.Request.Measure() // the same settings have been simulated already
	// The request gets the solved disk of a broker, or the storage of the whole instance.
	if svc.PerBroker() {
		_ = o.Request.Set("disk", a.Placement.WithDisk(a.Disk).SmallestDir().Text())
	} else if svc.Limits.Scope != provider.NoStorage {
		o.buyStorage(a)
	}
	o.Verdicts = provider.Check(*o.Request)
	if o.complete(p) {
		o.Verdicts = provider.Check(*o.Request)
	}
	if typed := svc.Option(o.StorageKey); typed != "" { // the order has the size that is needed, but the user's own is the one to check
		_ = o.Request.Set(o.StorageKey, typed)
		o.Verdicts = provider.Check(*o.Request)
	}
	if rule := p.Scenario().Offer().KeptByLayout("disk"); rule != nil && p.DiskIsOpen() {
		if today := p.Scenario().Offer().DiskToday(); 0 < today && today < a.Disk {
			o.KeepsDisks = rule
		}
	}
	return o
}

// buyStorage adds the storage of a whole instance to an order.
func (o *Order) buyStorage(a *Attempt) {
	storage, key := a.Disk*units.Bytes(a.Brokers), "disk"
	account, reserves := provider.NewAccount(*o.Request)
	if reserves && account.Endless {
		o.IsEndless = true
		return
	} else if reserves { // the service's formula decides the storage, and not the simulated usage
		storage = account.Needed()
		key = "storage"
	} else if _, known := o.Request.DiskUsage(); known && a.Problem.DiskIsOpen() { // so does the service's cleanup, on one disk for all partitions
		storage = a.SmallestDisk(intmath.Add(a.PeakOfInstance(o.Request), a.GrowthOfInstance()))
	}
	size, isSold := a.Problem.Service().Limits.Purchasable(storage)
	if !isSold {
		o.Unsold = &Unsold{key, storage}
		return
	}
	o.Storage, o.StorageKey = &size, key
	_ = o.Request.Set(key, size.Text())
}

// complete applies the fixes that only enlarge what the user left open: the size of the brokers, the disk of an instance, whose cleanup
// keeps data longer than Kafka does, and storage that the data exceeds. It reports whether there were any.
func (o *Order) complete(p *problem.Problem) (changed bool) {
	for _, v := range o.Verdicts {
		if sizes := p.Service().Limits.Sizes; v.Effect == provider.Blocked && len(v.Fixes) == 0 && p.OrdersReservation() && sizes != nil {
			// No size holds the data with headroom, so the verdict is that on the largest.
			v.Fixes = []provider.Fix{{Main: conf.Edit{Key: "storage", Value: slices.Max(sizes).Text()}}}
		}
		for _, f := range v.Fixes {
			openSize := f.Main.Key == "broker.size" && p.Service().Option(f.Main.Key) == ""
			solvedDisk := f.Main.SetsUnnamed(conf.Disk) && o.StorageKey == f.Main.Key && p.DiskIsOpen()
			solvedStorage := f.Main.Key == "storage" && o.StorageKey == f.Main.Key
			if !openSize && !solvedDisk && !solvedStorage {
				continue
			}
			// The effects after Advised (a note, accepted, input needed) need no change. A fix with further changes (Also) would alter
			// more than what the user left open.
			if v.Effect > provider.Advised || len(f.Also) > 0 || o.Request.Apply(f) != nil {
				continue
			}
			changed = true
			if solvedStorage {
				o.RaisedFor = append(o.RaisedFor, v)
			}
			if !openSize {
				*o.Storage, _ = units.ParseBytes(f.Main.Value) // Apply has parsed it
			}
		}
	}
	return changed
}

// Request returns an attempt as a request to the service, without a disk.
func (a *Attempt) Request() *provider.Request {
	req, _ := a.Problem.Service().Request(a.Topics) // the scenario has validated the options
	req.Yield = a.Progress.Alive
	for i := range req.Topics {
		t, config := &a.Topics.Topics[i], &req.Topics[i].Config
		*config = cluster.InputOf(a.Topics, t)
		if config.IsSet(conf.TopicSize) && cluster.SizeOf(t) != nil { // the service simulates one replica, and topic.size counts all
			config.Reset("topic.size")
			config.PutText(conf.PartitionSize, max(1, cluster.MeanSize(t)).ShortText())
		}
		if a.Problem.Adjustments().InventedHorizon { // the rules must know that a topic may keep growing
			config.Reset("horizon")
		}
		if t.Count > 1 {
			// The request has one topic with the partitions of all Count numbered topics. The throughput and the skew are for one of
			// those topics, so they are replaced by the average throughput per partition.
			config.Reset("skew")
			config.Reset("topic.produce")
			config.Put(conf.Produce, t.Produce.Scaled(1, int64(t.Partitions)))
		}
	}
	// The service's rules then judge the disks with the attempt's own placement.
	req.Site = &usage.Site{Cluster: a.Placement.WithDisk(a.Disk), Racked: true, Existing: cluster.Existing(a.Cluster())}
	_ = req.Set("brokers", strconv.Itoa(a.Brokers))
	_ = req.Set("volumes", strconv.Itoa(a.Placement.FewestDirs()))
	return req
}

// PeakOfInstance returns the peak by the service's own simulation. That starts empty, so the peak of a change is at least that of its logs.
func (a *Attempt) PeakOfInstance(req *provider.Request) units.Bytes {
	used, _ := req.DiskUsage() // every topic has been simulated
	if a.Problem.DiskIsOpen() && a.Problem.Input().IsChange {
		return max(used.Used, slices.Max(a.Evaluate().Total()))
	}
	return used.Used
}

// ServiceBounds returns the range of a size setting that the service accepts.
func (a *Attempt) ServiceBounds(key conf.ID) (least, most units.Bytes) {
	if a.Problem.Service().Offer == nil {
		return 0, math.MaxInt64
	}
	return BoundsOf(a.Request(), key)
}

// BoundsOf is [Attempt.ServiceBounds] for the plan of a request.
func BoundsOf(req *provider.Request, key conf.ID) (least, most units.Bytes) {
	most = math.MaxInt64
	plan := req.Plan().ID
	for _, rule := range req.Service.Rules {
		appliesToPlan := rule.Plans == nil || slices.Contains(rule.Plans, plan) // a rule without plans is for all
		if b := rule.Bound; b != nil && b.Key == key.String() && appliesToPlan {
			least = max(least, units.Bytes(b.Least))
			most = min(most, units.Bytes(b.Most))
		}
	}
	return least, most
}
