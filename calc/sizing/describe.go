package sizing

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/provider"
)

// Cluster is the cluster that a [Request] specifies.
type Cluster struct {
	*fleet.Description
	Warnings []string
	Assumed  []calc.Assumption // about the service
}

// Describe turns a request into its cluster, without solving anything. The service's defaults apply;
// settings that only sizing uses are ignored. The error is as in [fleet.Load].
func Describe(req Request) (cluster Cluster, err error) {
	req = req.withDeclaredOptions()
	in := req.Input
	c, rest, settingsErr := splitSettings(req)
	if in.Settings = rest; settingsErr == nil {
		for _, p := range req.Settings {
			if p.Key == "brokers" || p.Key == "racks" || p.Key == "disk" {
				in.Settings = append(in.Settings, p)
			}
		}
	}
	cluster.Description, cluster.Warnings, err = fleet.Load(in)
	if err = errors.Join(settingsErr, err); err != nil || req.Service == "" {
		return cluster, err
	}
	svc, err := newService(req.Service, c.serviceOptions, cluster.Description)
	if err != nil {
		return cluster, err
	}
	cluster.Assumed = svc.assumptions()
	if count := len(cluster.Brokers); svc.limits.Zones > 0 && c.racks == 0 && cluster.Racks() == 1 {
		zones, assumed := svc.zones(count)
		cluster.Assumed = append(cluster.Assumed, assumed)
		for i, like := range fleet.UniformBrokers(count, zones, 0) {
			cluster.Brokers[i].Rack, cluster.Brokers[i].Racked = like.Rack, like.Racked
		}
	}
	for i := range cluster.Topics { // a description has one version for all topics
		t := &cluster.Topics[i]
		if at := slices.IndexFunc(t.Settings, func(p calc.Pair) bool { return p.Key == "kafka.version" }); at >= 0 {
			cluster.Version, _ = calc.ParseVersion(t.Settings[at].Value)
			t.Settings = slices.Delete(t.Settings, at, at+1)
		}
	}
	if svc.limits.Scope == provider.InstanceStorage && c.disk > 0 {
		for _, b := range cluster.Brokers {
			for i := range b.Dirs {
				b.Dirs[i].Size /= calc.Bytes(len(cluster.Brokers))
			}
		}
		cluster.Warnings = append(cluster.Warnings, fmt.Sprintf("at %s, disk is the storage of the whole instance; the brokers share it equally", svc.offer.Name))
	} else if !svc.perBroker() || svc.offer.AlwaysTiered {
		cluster.Warnings = append(cluster.Warnings, fmt.Sprintf("%s manages the brokers' disks itself; the sizes are those that Apache Kafka would need", svc.offer.Name))
	}
	return cluster, nil
}
