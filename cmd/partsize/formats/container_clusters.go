package formats

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file tells the containers of different clusters apart. The cluster of the first broker is read.

// clusterKeys are the settings of which the brokers of one cluster share at least one entry, the most reliable first.
var clusterKeys = keys("cluster.id controller.quorum.voters controller.quorum.bootstrap.servers zookeeper.connect")

// knownValue returns a setting that identifies a broker or its cluster, or "" if the files do not show it.
func (c container) knownValue(key string) string {
	value := c.valueOf(key)
	for _, v := range c.variables {
		if key == "cluster.id" && (v.name == "CLUSTER_ID" || v.name == "KAFKA_KRAFT_CLUSTER_ID") && !v.external {
			value = v.value
		}
	}
	if value, _, ok := interpolate(value, c.interpolate); ok && value != "$" {
		return value
	}
	return ""
}

// isInOtherCluster reports whether the settings of two brokers show that they belong to different clusters.
func (c container) isInOtherCluster(first container) bool {
	entries := func(c container, key string) []string {
		return strings.FieldsFunc(c.knownValue(key), func(r rune) bool { return r == ',' || r == ' ' })
	}
	for _, key := range clusterKeys {
		if own, others := entries(c, key), entries(first, key); len(own) > 0 && len(others) > 0 {
			return !slices.ContainsFunc(own, func(entry string) bool { return slices.Contains(others, entry) })
		}
	}
	return false
}

// skipOtherCluster warns that a broker is not read. Its variables do not count as applied, so that a comparison sees their changes.
func (f *file) skipOtherCluster(c, first container) {
	f.warnOfKind(kafkaconf.OtherCluster, safe(c.name), c.line, "%s is not applied; it belongs to another cluster, and only the cluster of %s is read",
		safe(c.name), safe(first.name))
	for _, v := range c.variables {
		if v.file != nil {
			v.file.useText(v.name)
			v.file.supportsOthers()
		}
	}
}

// ofFirstCluster returns the containers without the brokers of other clusters than the first broker's.
func (f *file) ofFirstCluster(all []container) (kept []container) {
	isBroker := func(c container) bool { return !c.isForeign() && c.knownValue("process.roles") != "controller" }
	first := slices.IndexFunc(all, isBroker)
	for _, c := range all {
		if isBroker(c) && c.isInOtherCluster(all[first]) {
			f.skipOtherCluster(c, all[first])
		} else {
			kept = append(kept, c)
		}
	}
	return kept
}
