package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file compares the tiered throughput that each broker leads with its upload quota. The simulation gives every partition the
// whole quota, so its sizes are too low if the partitions of a broker exceed the quota together.

// Backlog is the uploads of the broker that falls behind most.
type Backlog struct {
	upload.Load
	// Lasting reports that the broker falls behind for good: in normal operation, and at the average throughput.
	Lasting bool
	// Shared reports that the broker leads several tiered partitions. Otherwise the simulation shows the backlog.
	Shared bool
	// Busiest is the highest tiered throughput that any broker leads at any time. A quota above it is enough.
	Busiest units.ByteRate
}

// HasUploadQuota reports whether the brokers of a description have an upload quota.
func HasUploadQuota(d *Description) bool {
	limits := func(settings conf.Edits) bool {
		quota, ok := core.ParseAmount(conf.RemoteLogManagerCopyMaxBytesPerSecond, valueOf(settings, upload.QuotaKey))
		return ok && quota < outcome.MaxBytes // files often list the default
	}
	return limits(d.Settings) || slices.ContainsFunc(d.Topics, func(t Topic) bool { return limits(t.Settings) })
}

// UploadBacklog returns how the uploads of a description fall behind on some brokers, or nil if they keep up, also after a failure.
// It simulates nothing. It also returns nil for an invalid description, which every question reports itself.
func UploadBacklog(d *Description, on usage.Cluster, survive usage.Failure) *Backlog {
	if !HasUploadQuota(d) || len(on.Brokers) == 0 {
		return nil
	}
	r := newRunner(d, nil)
	r.noBrokers = true
	if r.check() != nil {
		return nil
	}
	lasting, busiest := make([]upload.Load, len(r.classes)), make([]upload.Load, len(r.classes))
	for i := range r.classes {
		lasting[i], busiest[i] = r.uploadsOf(&r.classes[i])
	}
	topics := r.sizes().Topics
	var classes []int // of each partition
	var all upload.Load
	for _, t := range topics {
		classes = append(classes, t.Profiles...)
	}
	for _, i := range classes {
		all = all.Plus(busiest[i])
	}
	if !all.FallsBehind() { // not even on one broker, so nothing needs to be placed
		return nil
	}
	placed := usage.NewPlacement(on, topics)
	mostLed := func(loads []upload.Load, failure usage.Failure, amount func(upload.Load) int64) (b Backlog) {
		led, _ := placed.MostLed(failure, func(n int32) int64 { return amount(loads[classes[n]]) }) // none if they cannot be placed
		for _, n := range led {
			b.Load = b.Plus(loads[classes[n]])
		}
		b.Shared = len(led) > 1
		return b
	}
	share := func(l upload.Load) int64 { return l.Share }
	b := mostLed(lasting, usage.NoFailure, share)
	if b.Lasting = b.FallsBehind(); !b.Lasting {
		b = mostLed(busiest, survive, share)
	}
	if !b.FallsBehind() {
		return nil
	}
	b.Busiest = mostLed(busiest, survive, func(l upload.Load) int64 { return int64(l.Rate) }).Rate
	return &b
}

// uploadsOf returns the uploads of a partition in the long run, and those of its busiest local retention period. While the quota lets the
// latter through, no segment waits for its upload beyond the local retention.
func (r *runner) uploadsOf(c *class) (lasting, busiest upload.Load) {
	s := c.scenario
	remote, tiered := s.Remote()
	if !tiered || c.unknown {
		return lasting, busiest
	}
	in := c.input
	if in.IsSet(conf.Backlog) || s.Horizon() != r.horizon {
		in.Reset("backlog") // the data at the start is no throughput
		if whole, err := scenarioFor(in, r.horizon); err == nil {
			s = whole
		}
	}
	log := outcome.OfSettings(s).Log
	mean := upload.Of(log, remote.CopyQuota, s.MeanRate())
	busiest = mean
	if slices.ContainsFunc(keyset.Curve, in.IsSetByName) {
		busiest = upload.Of(log, remote.CopyQuota, units.ByteRate(BusiestRate(s, c.settles).PerSecond()))
	}
	if in.IsSet(conf.ProduceStop) || in.IsSet(conf.ProduceSeries) || in.IsSetByName(usage.LoadKey) || GrowthOf(in) < 0 { // the throughput may end, or drop for good
		return lasting, busiest
	}
	return mean, busiest
}
