package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file finds how much a step copies, and for how long.

// leaders returns the broker that leads each partition.
func (p *layout) leaders() map[placement.Partition]int32 {
	all := map[placement.Partition]int32{}
	for r := range p.cluster.Replicas {
		if _, found := all[r.Partition]; !found && !r.Copying {
			all[r.Partition] = r.Broker
		}
	}
	return all
}

// copying describes the copies among the transfers that a change has started. leaders are those before the change.
func (p *layout) copying(started []transfer, change Change, span units.Millis, leaders map[placement.Partition]int32) (sum Copy) {
	holders := map[placement.Partition][]int32{}
	for _, t := range started {
		holders[t.partition] = nil
	}
	for r := range p.cluster.Replicas {
		if ids, moves := holders[r.Partition]; moves && !r.Copying {
			holders[r.Partition] = append(ids, r.Broker)
		}
	}
	copies, dirs := map[placement.Partition]throttle.Copy{}, p.cluster.Dirs()
	for _, t := range started {
		if !t.copying {
			continue
		}
		c := copies[t.partition]
		c.Bytes = usage.InternalReplicaBytes
		if n := p.topics[p.runner.byName[t.partition.Topic]].classes[t.partition.Number]; n != internalClass {
			c.Bytes, c.Mean = p.runner.classes[n].high.At(int(change.At/span)), p.runner.classes[n].writtenAt(change.At)
		}
		if broker := dirs[t.dir].Broker; slices.Contains(holders[t.partition], broker) {
			c.Within = append(c.Within, broker)
		} else {
			c.Receivers = append(c.Receivers, broker)
		}
		copies[t.partition] = c
		sum.Replicas++
		sum.Bytes += c.Bytes
		sum.Written += c.Mean
	}
	if change.Throttle == 0 {
		return sum
	}
	var load throttle.Load
	for partition, c := range copies {
		if ids := holders[partition]; ids != nil {
			leader := max(slices.Index(ids, leaders[partition]), 0) // the first replica succeeds a leader that is lost
			c.Leaders, c.Followers = ids[leader:leader+1], len(ids)-1
		}
		load.Add(c)
	}
	// The throttle of a step limits the sum of its copies, and so also each broker.
	sum.Takes = max(placement.CopyTime(sum.Bytes, change.Throttle-sum.Written), load.Takes(change.Throttle))
	return sum
}
