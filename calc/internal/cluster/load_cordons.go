package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// CordonKey is the broker setting that lists the log directories that accept no replica.
const CordonKey = "cordoned.log.dirs"

// CordonsOf returns those of a broker's log directories that the config files cordon. A server.properties stands for all brokers,
// unless its value leaves a broker no log directory. That is the value of one broker, and unnamed reports that no file says of which.
func CordonsOf(inv *inventory.Inventory, id int32, paths []string) (cordoned []string, unnamed bool) {
	among := func(list string) []string {
		return slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return !snapshot.Cordons(list, path) })
	}
	if own, ok := inv.Cordons[id]; ok {
		return among(own.Value), false
	}
	i := slices.IndexFunc(inv.Broker, func(s inventory.Setting) bool { return s.Key == CordonKey })
	if i < 0 {
		return nil, false
	}
	shared, isNamed := inv.Broker[i], false
	for _, other := range inv.Cordons {
		if other.File == shared.File && other.Level == inventory.DynamicBroker {
			return nil, false
		}
		isNamed = isNamed || other.File == shared.File || other.Value == shared.Value
	}
	if cordoned = among(shared.Value); len(cordoned) < len(paths) {
		return cordoned, false
	}
	return nil, !isNamed && len(paths) > 0
}

// addCordons applies the cordons of the config files. Before Kafka 4.3, one in server.properties has no effect.
func (l *loader) addCordons() {
	if slices.ContainsFunc(l.Description.reassignment.removed, func(b placement.BrokerSpec) bool { return l.Inventory.Cordons[b.ID].Value != "" }) {
		l.Use.BrokerKeys = append(l.Use.BrokerKeys, CordonKey) // a removed broker receives nothing
	}
	isOld := cmp.Or(l.Description.Version, defaultVersion()) < units.V4_3
	for i := range l.Description.Brokers {
		b := &l.Description.Brokers[i]
		if isOld && l.Inventory.Cordons[b.ID].Level != inventory.DynamicBroker {
			continue
		}
		paths := convert(b.Dirs, func(d placement.DirSpec) string { return d.Path })
		cordoned, unnamed := CordonsOf(l.Inventory, b.ID, paths)
		l.Description.realCluster.unnamedCordon = l.Description.realCluster.unnamedCordon || unnamed && !l.Description.scanned
		if len(cordoned) > 0 {
			b.Cordoned = slices.DeleteFunc(paths, func(path string) bool { return !slices.Contains(cordoned, path) && !slices.Contains(b.Cordoned, path) })
			l.Use.BrokerKeys = append(l.Use.BrokerKeys, CordonKey)
		}
	}
}
