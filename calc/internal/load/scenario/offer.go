package scenario

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file says what the service of a scenario accepts, and which numbers of brokers it sells. offer_disks.go has its disks.

// Offer is the service on which a cluster runs, and what the cluster can order there. The zero Offer is self-managed Kafka, which accepts
// any order.
type Offer struct {
	terms

	// These are the values of the settings, or "". brokers may also be from the files.
	brokers, volumes, logDirs string
	ownBrokers                func() int // see [Scenario.ownBrokers]
	storage                   dividedStorage
	isShared                  bool // the setting disk is still each broker's share of storage
	units                     format.Choice

	// An order starts from what the cluster has today.
	today         Today
	isNew         bool // see [Today.IsNew]
	declaresDisks bool // the files have their size
	disksToday    func() usage.Cluster
	totalToday    string // the option storage before any change, or ""
}

// terms are the part of an [Offer] that needs no merge, so a merge may read them.
type terms struct {
	Service *provider.Service // nil unless the user or the files name one

	options      conf.Edits          // of the service, as the user has set them
	filedOptions []inventory.Setting // those of the files, which lose to the user's
	existing     provider.Existing
}

// terms returns those of the input's service.
func (in *Input) terms(goals Goals) terms {
	t := terms{Service: in.service()}
	if t.Service == nil {
		return t
	}
	if in.Inventory.Service == t.Service.ID {
		t.filedOptions = in.Inventory.ServiceOptions
	}
	t.options, t.existing = in.serviceOptions(), in.existingOn(t.Service, goals)
	return t
}

// termsOn returns those of a service that a question selects. With "", that is the scenario's.
func (s *Scenario) termsOn(service string) terms {
	in := s.Input
	in.ServiceID = cmp.Or(service, in.ServiceID)
	return in.terms(s.Goals)
}

// Offer returns that of the scenario, which may be nil.
func (s *Scenario) Offer() Offer {
	if s == nil {
		return Offer{}
	}
	in, today := &s.Input, s.unchanged()
	o := Offer{terms: in.terms(s.Goals), volumes: valueOf(in.Settings, "volumes"), logDirs: valueOf(in.Settings, "log.dirs")}
	if o.Service == nil {
		return o
	}
	o.brokers, o.ownBrokers = in.brokerCount(), s.ownBrokers
	o.storage, o.isShared, o.units = in.storage, in.SharedDisk() != "", s.Units
	o.today, o.disksToday, o.totalToday = s.Today(), today.managedDisks, today.Input.storage.typed.Value
	o.isNew = o.today.IsNew()
	_, o.declaresDisks = in.Inventory.SmallestVolume()
	return o
}

// service returns [Offer.Service].
func (in *Input) service() *provider.Service {
	id := cmp.Or(in.ServiceID, in.Inventory.Service)
	if id == "" {
		return nil
	}
	service, _ := provider.ServiceOf(id) // the views report an unknown one
	return service
}

// requestFor returns a request with the options of the service, and one topic.
func (o terms) requestFor(in core.Input) provider.Request {
	r := provider.Request{Service: o.Service, Existing: o.existing}
	for _, p := range o.filedOptions {
		_ = r.Set(p.Key, p.Value) // the reader has validated it
	}
	for _, p := range o.options {
		_ = r.Set(p.Key, p.Value) // the views report an invalid one
	}
	r.Topics = []provider.Topic{{Config: in, Partitions: in.Value(conf.Partitions)}}
	return r
}

// limits returns the limits of the service, or none.
func (o terms) limits() provider.Limits {
	if o.Service == nil {
		return provider.Limits{}
	}
	request := o.requestFor(core.Input{})
	return request.Limits()
}

// saleOf is [provider.Request.SaleOf] for the offer.
func (o terms) saleOf(key string) (_ provider.Sale, changes bool) {
	if o.Service == nil {
		return provider.Sale{}, true
	}
	request := o.requestFor(core.Input{})
	return request.SaleOf(key)
}

// usedScope returns the scope of the service's storage if that is a whole instance, and otherwise [provider.BrokerStorage].
func (o terms) usedScope() provider.StorageScope {
	if o.Service == nil {
		return provider.BrokerStorage
	}
	r := o.requestFor(core.Input{})
	if scope := r.Limits().Scope; scope != provider.NoStorage {
		return scope
	}
	return provider.BrokerStorage
}

// HasBrokerDisks reports whether the customer of the service, if it has one, chooses the disks of each broker.
// Any other service also places the replicas itself.
func (o terms) HasBrokerDisks() bool {
	offer := o.Service
	if offer == nil {
		return true
	}
	request := o.requestFor(core.Input{})
	return request.Limits().Scope == provider.BrokerStorage && !offer.AlwaysTiered
}

// Ceiling returns the threshold of the service, or the zero value.
func (o Offer) Ceiling() usage.Ceiling { return o.limits().Ceiling }

// Replicas returns the replication factor that the service gives a new topic, or "".
func (o Offer) Replicas() string {
	if o.Service == nil {
		return ""
	}
	r := o.requestFor(core.Input{})
	if brokers := o.brokers; brokers != "" {
		_ = r.Set("brokers", brokers) // the merge reports an invalid value
	}
	in := r.Input(0)
	replicas, _ := in.Given("replication.factor")
	return replicas
}

// OneRetention returns the rule by which the service's plan has one retention time for all topics, or nil.
func (o Offer) OneRetention() *provider.Rule {
	if o.Service == nil {
		return nil
	}
	request := o.requestFor(core.Input{})
	return request.OneRetention()
}

// KeptByLayout is [provider.Request.KeptByLayout] for the offer.
func (o Offer) KeptByLayout(key string) *provider.Rule {
	if o.Service == nil {
		return nil
	}
	request := o.requestFor(core.Input{})
	return request.KeptByLayout(key)
}

// Refuses reports whether the service rejects, overrides or ignores a change of a topic's settings. It is false
// without a service. Nothing is simulated.
func (o Offer) Refuses(in core.Input, change conf.Edits) bool {
	offer := o.Service
	if offer == nil {
		return false
	}
	changed := in
	for _, p := range change {
		if strings.HasPrefix(p.Key, "segment.") && !offer.HasSegments() {
			return true
		}
		if !o.isSetByCustomers(p) {
			return true
		}
		_ = changed.Set(p.Key, p.Value) // the simulation of the change reports an invalid value
	}
	before, after := o.requestFor(in), o.requestFor(changed)
	after.Before = &before
	applied := after.Input(0)
	for _, p := range change {
		if key := p.Key; applied.Get(key) != changed.Get(key) {
			return true
		}
	}
	broken := brokenRules(before)
	return slices.ContainsFunc(brokenRules(after), func(rule *provider.Rule) bool {
		return !slices.Contains(broken, rule) || rule.Bound != nil && in.Get(rule.Bound.Key) != changed.Get(rule.Bound.Key)
	})
}

// isSetByCustomers reports whether an order or a topic config can carry out a change. A managed service keeps the configs of its brokers
// to itself, but tiered storage is an option of the order.
func (o Offer) isSetByCustomers(change conf.Edit) bool {
	if change.SetsUnnamed(conf.Brokers) {
		return o.SellsBrokers(countOf(change.Value))
	}
	if disk, err := units.ParseBytes(change.Value); err == nil && change.SetsUnnamed(conf.Disk) && !o.SellsDisk(disk) {
		return false
	}
	row, _, _ := unnamedRow(change)
	return !row.Broker || row.Own || !cluster.IsManaged(o.Service.ID) || change.SetsUnnamed(conf.RemoteLogStorageSystemEnable)
}

// brokenRules returns the rules by which a service does not apply a request as it is.
func brokenRules(r provider.Request) (rules []*provider.Rule) {
	for _, v := range provider.Check(r) {
		rule, ok := r.Service.RuleOf(v.Rule)
		if ok && slices.Contains([]provider.Effect{provider.Refused, provider.Unconfirmed, provider.Changed, provider.Ignored}, v.Effect) {
			rules = append(rules, rule)
		}
	}
	return rules
}

// ChoosesBrokers reports whether the service decides how many brokers an instance has.
func (o Offer) ChoosesBrokers() bool {
	if o.Service == nil {
		return false
	}
	_, changes := (&Service{Offer: o.Service, Options: o.options}).onPlan().SaleOf("brokers")
	return !changes
}

// SellsMoreBrokers reports whether a fix may add brokers. With a total storage, they would add no space.
func (o Offer) SellsMoreBrokers() bool {
	_, changes := o.saleOf("brokers")
	return o.Service == nil || changes && !o.isShared
}

// SellsBrokers reports whether a fix may have some number of brokers.
func (o Offer) SellsBrokers(count int) bool {
	sale, _ := o.saleOf("brokers")
	isListed := sale.Counts == nil || sale.Next(int64(o.today.Brokers()), int64(count)) == int64(count)
	return o.SellsMoreBrokers() && isListed && o.AtMostSold(count) == count
}

// AtMostSold lowers a number of brokers to the maximum of the service.
func (o Offer) AtMostSold(count int) int {
	if most := o.limits().MaxBrokers; most > 0 {
		return min(count, most)
	}
	return count
}

// SoldBrokers is [usage.BrokerSearch.Sold] for the offer. A running cluster can keep its brokers.
func (o Offer) SoldBrokers() []int {
	sale, _ := o.saleOf("brokers")
	sold := sale.Counts
	if sold == nil {
		return nil
	}
	if today := o.today.Brokers(); 0 < today && today < slices.Max(sold) {
		sold = slices.Compact(slices.Sorted(slices.Values(append(slices.Clip(sold), today))))
	}
	return sold
}

// KeptBrokers returns the number of today's brokers in a comparison if the service cannot remove any, and otherwise 0.
func (o Offer) KeptBrokers() int {
	if o.Service == nil {
		return 0
	}
	if request := o.requestFor(core.Input{}); request.Reduces("brokers") {
		return 0
	}
	return o.today.Brokers()
}
