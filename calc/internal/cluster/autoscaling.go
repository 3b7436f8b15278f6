package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file gives a description the disks that autoscaling provides; see [usage.Autoscaling].

// Autoscale gives all disks the maximum size of a policy. In a comparison, they start as large as the baseline has made them.
func Autoscale(d *Description, a usage.Autoscaling) {
	if delta := d.change; delta != nil {
		a = Continuing(a, delta.Start, delta.baseline.grownTo)
	}
	scaled := BrokersOf(d).WithAutoscaling(a)
	d.Brokers, d.autoscaling = scaled.Brokers, scaled.Autoscaling
}

// Continuing returns a policy for the new side of a comparison. grownTo is the size to which today's data has enlarged the disks, or 0.
func Continuing(a usage.Autoscaling, today usage.Start, grownTo units.Bytes) usage.Autoscaling {
	a.Start, a.IsSteady = min(max(a.Bought, grownTo), a.Most), false
	a.Today.Size = max(a.Today.Size, grownTo)
	if today.Used < a.Start || grownTo > 0 { // otherwise the change has smaller disks
		a.Level = intmath.Add(today.Used+today.Used/100, today.Swing)
	}
	return a
}

// GrownTo returns the size to which autoscaling has enlarged today's disks, or 0 if they have that of the input. a may be nil. Without
// a measurement, today is the simulated steady state, which the cluster has reached only if it fits.
func GrownTo(a *usage.Autoscaling, today usage.Start) units.Bytes {
	if a == nil {
		return 0
	}
	size := a.Start
	if a.IsSteady && !today.IsFull() {
		size = a.Holding(today.Used)
	}
	if size == a.Bought {
		return 0
	}
	return size
}

// AutoscalingOf returns the policy of a description, or nil. [Paced] completes it.
func AutoscalingOf(d *Description) *usage.Autoscaling { return d.autoscaling }

// Paced returns a policy for the topics of a description, which may be nil.
func Paced(a *usage.Autoscaling, d *Description) usage.Autoscaling {
	paced := *a
	paced.LacksRates = d != nil && UnknownRatesOf(d).Limited != nil
	return paced
}

// SetBrokers gives a description the brokers of a cluster, with the disks that the input states.
func SetBrokers(d *Description, c usage.Cluster) {
	d.Brokers, d.autoscaling = c.AsBought().Brokers, nil
}
