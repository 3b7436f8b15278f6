package observe

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// addOmissions records the replicas and brokers that the files may omit.
func (b *builder) addOmissions(inv *inventory.Inventory, outputs []*hostRun, ids map[*hostRun]int32) {
	filters := filtersOf(inv)
	sized := map[int32]bool{} // kafka-log-dirs.sh shows all replicas of the broker
	allBrokers := false       // it ran without --broker-list
	for _, d := range inv.LogDirs {
		allBrokers = allBrokers || !filters[filter{d.File, kafkaconf.SomeBrokers}]
		sized[d.Broker] = !filters[filter{d.File, kafkaconf.SomeReplicas}]
		if !sized[d.Broker] && !b.isListed(d.Broker) {
			b.omit(d.Broker, "kafka-log-dirs.sh --topic-list shows only some topics")
		}
	}
	for _, out := range outputs {
		switch l := out.listing; {
		case l == nil || sized[ids[out]] || b.isListed(ids[out]):
		case !l.ofDu && !l.withDu: // "ls -l /data/orders-0", and no du for the other partitions
			b.omit(ids[out], "the listing shows only some partitions")
		case l.filtered: // "du -sh /data/* | head"
			b.omit(ids[out], "du shows only some partitions")
		}
	}
	assigned := map[string]int32{} // by topic, the number of partitions whose replica assignment is known
	for name, p := range b.partitions {
		if len(p.Replicas) > 0 {
			assigned[name.topic]++
		}
		for _, id := range p.Replicas {
			dirs := b.brokers[id].LogDirs
			// A broker without log directories gets its gap later, and an offline log directory explains a missing replica.
			isOnline := len(dirs) > 0 && !slices.ContainsFunc(dirs, func(d snapshot.LogDir) bool { return d.Error != "" })
			lacksReplica := isOnline && !slices.ContainsFunc(p.Logs, func(l snapshot.Log) bool { return l.Broker == id })
			if lacksReplica && !b.hasGap(id, snapshot.GapLogDirs) {
				b.omit(id, "no file shows the size of some replicas")
			}
		}
	}
	if !slices.ContainsFunc(b.Gaps, func(g snapshot.Gap) bool { return g.What == snapshot.GapLogDirs }) { // as with ls -lR beside du | tail
		inv.Warnings = slices.DeleteFunc(inv.Warnings, func(n inventory.Notice) bool { return n.Kind == kafkaconf.SomeReplicas })
	}
	// The assignment of every partition of every topic also shows all brokers that have a replica.
	described := len(b.topics) > 0
	for name, t := range b.topics {
		described = described && t.PartitionCount > 0
		if assigned[name] > 0 && assigned[name] < t.PartitionCount { // "kafka-topics.sh --describe | head"
			described = false
		}
	}
	if !allBrokers && (!described || len(assigned) < len(b.topics)) {
		b.gap(snapshot.GapBroker, snapshot.NotGiven, "the cluster may have more brokers; "+b.askForTools())
	}
}

// omit records that no file shows some replicas of a broker.
func (b *builder) omit(broker int32, why string) {
	b.brokerGap(broker, snapshot.GapLogDirs, snapshot.NotGiven, why+"; "+askForScript)
}

// addUnlistedDirs adds the directories of log.dirs that the listing of a broker does not show. If the listing has other
// paths, as inside a container, only their number is compared.
func (b *builder) addUnlistedDirs(broker *snapshot.Broker, volumes []volume) {
	if len(broker.LogDirs) == 0 || len(broker.LogDirs) >= len(b.configuredDirs) {
		return
	}
	b.omit(broker.ID, "log.dirs has a directory that no listing shows")
	if slices.ContainsFunc(broker.LogDirs, func(d snapshot.LogDir) bool { return !slices.Contains(b.configuredDirs, d.Path) }) {
		return
	}
	listed := len(broker.LogDirs)
	for _, path := range b.configuredDirs {
		if index := int(logDir(broker, path)); index >= listed {
			b.setVolume(broker, &broker.LogDirs[index], volumeOf(volumes, path, 0))
		}
	}
}

// isListed reports whether ls shows every entry of each known log directory of a broker.
func (b *builder) isListed(broker int32) bool {
	return !slices.ContainsFunc(b.broker(broker).LogDirs, func(d snapshot.LogDir) bool { return !d.Listed })
}

func (b *builder) hasGap(broker int32, what string) bool {
	return slices.ContainsFunc(b.Gaps, func(g snapshot.Gap) bool { return g.What == what && slices.Contains(g.Brokers, broker) })
}
