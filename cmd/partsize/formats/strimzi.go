package formats

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

func nodePoolsAnnotation(root *yaml.Node) string {
	return text(child(root, "metadata", "annotations", "strimzi.io/node-pools"))
}

// strimziKafka reads Strimzi's Kafka resource, or one of another operator with the same layout.
func (f *file) strimziKafka(root, kafka *yaml.Node) {
	name := nameOf(root)
	f.version(child(kafka, "version"))
	if image := child(kafka, "image"); image != nil {
		f.runs(text(image), image.Line)
	}
	settings := f.settings("", "config", child(kafka, "config"), kafkaSpelling)
	if tiered := f.use(child(kafka, "tieredStorage")); tiered != nil {
		settings = append(settings, kafkaconf.Setting{Key: "remote.log.storage.system.enable", Value: "true", Line: tiered.Line})
	}
	if settings != nil || strings.Contains(apiGroup(root), "strimzi.io") {
		f.addBroker(name, settings)
	}
	f.strimziRack(kafka)
	f.strimziQuotas(kafka)
	annotation := nodePoolsAnnotation(root)
	hasPools := f.set.nodePools[name] || f.set.nodePools[""] || name == "" && len(f.set.nodePools) > 0
	replaced := firstChild(kafka, "replicas", "storage")
	switch {
	case annotation == "disabled", annotation == "" && !hasPools:
		volumes := append(f.strimziStorage(child(kafka, "storage")), f.volume(child(kafka, "size"), nil)...)
		f.addStrimziPool(name, kafka, volumes, kafka.Line)
	case !hasPools:
		f.warn(kafkaconf.NoPools, root.Line, "the number of brokers and their volumes are unknown; "+
			"add the KafkaNodePool resources, which replace spec.kafka.replicas and spec.kafka.storage")
	case replaced != nil:
		f.warn(kafkaconf.Harmless, replaced.Line, "spec.kafka.replicas and spec.kafka.storage are not applied; Strimzi ignores them when node pools are used")
	}
}

func (f *file) nodePool(root *yaml.Node) {
	spec := child(root, "spec")
	roles := child(spec, "roles")
	switch {
	case text(f.set.ofKafkaResource("metadata", "annotations", "strimzi.io/node-pools")) == "disabled":
		f.warn(kafkaconf.Harmless, root.Line, "KafkaNodePool %s is not applied; the Kafka resource disables node pools", safe(nameOf(root)))
	case roles == nil || slices.ContainsFunc(items(roles), func(role *yaml.Node) bool { return text(role) != "controller" }):
		f.addStrimziPool(nameOf(root), spec, f.strimziStorage(child(spec, "storage")), root.Line)
	}
	f.supportsOthers() // a pool of controllers
}

// ofKafkaResource returns the value at a path in the Kafka resource that is read, or in its last patch that has one.
func (s *fileSet) ofKafkaResource(path ...string) *yaml.Node {
	for _, root := range slices.Backward(s.kafkaResources) {
		if n := child(root, path...); n != nil && s.clusters.isSelected(declaredCluster(root)) {
			return n
		}
	}
	return nil
}

// addStrimziPool adds the brokers of a node pool or of spec.kafka. A pool inherits the templates that it does not have.
func (f *file) addStrimziPool(name string, spec *yaml.Node, volumes []inventory.Volume, line int) {
	template := func(key string) *yaml.Node {
		return cmp.Or(child(spec, "template", key), f.set.ofKafkaResource("spec", "kafka", "template", key))
	}
	f.addPods(name, f.number(kafkaconf.NoBrokers, "replicas", child(spec, "replicas")), volumes, template("pod"), line)
	if rack := f.set.ofKafkaResource("spec", "kafka", "rack", "envVarName"); rack != nil {
		value := "$" // set outside the files
		for _, v := range items(child(template("kafkaContainer"), "env")) {
			if text(child(v, "name")) == text(rack) {
				value = cmp.Or(literal(child(v, "value")), value)
			}
		}
		f.addRack(value, line)
	}
}

// strimziRack reads rack awareness by node label. Racks from a variable are read with each pool.
func (f *file) strimziRack(kafka *yaml.Node) {
	switch rack := child(kafka, "rack"); {
	case !isMap(rack):
	case child(rack, "topologyKey") != nil:
		f.addDynamicRack(rack.Line, text(child(rack, "topologyKey")))
	case child(rack, "envVarName") != nil:
		f.usesRacks(rack.Line)
	}
}

// strimziStorage reads one volume, or several of type jbod.
func (f *file) strimziStorage(storage *yaml.Node) (volumes []inventory.Volume) {
	for _, v := range append([]*yaml.Node{storage}, items(child(storage, "volumes"))...) {
		switch size, limit := child(v, "size"), child(v, "sizeLimit"); {
		case text(child(v, "type")) != "ephemeral":
			volumes = append(volumes, f.claim(cmp.Or(size, limit), child(v, "id"), child(v, "class"))...)
		case size != nil && limit == nil:
			f.warn(kafkaconf.NoCapacity, f.use(size).Line, "size: %s is not applied; an ephemeral volume has what is free on its node, up to its sizeLimit", safe(text(size)))
		default:
			volumes = append(volumes, f.volume(limit, child(v, "id"))...)
		}
	}
	return volumes
}

// storageQuota is the free space per volume at which Strimzi's quotas plugin stops producers.
type storageQuota struct {
	file    *file
	line    int
	limit   *big.Rat
	isRatio bool // limit is a share of the volume, not bytes
}

// strimziQuotas reads the storage limit of the quotas plugin.
//
// Source: strimzi/strimzi-kafka-operator, QuotasPluginStrimzi.
func (f *file) strimziQuotas(kafka *yaml.Node) {
	for _, key := range keys("minAvailableBytesPerVolume minAvailableRatioPerVolume") {
		n := f.use(child(kafka, "quotas", key))
		if n == nil {
			continue
		}
		quota := &storageQuota{file: f, line: n.Line, isRatio: strings.Contains(key, "Ratio")}
		most := new(big.Rat).SetInt64(1 << 60)
		if quota.isRatio {
			most.SetInt64(1)
		}
		if m := quantityPattern.FindStringSubmatch(scalar(n)); m != nil && m[2] == "" {
			quota.limit, _ = new(big.Rat).SetString(m[1])
		}
		if quota.limit == nil || quota.limit.Cmp(most) > 0 {
			f.warn(kafkaconf.Incomplete, n.Line, "quotas.%s: %s is not applied; use a number from 0 to %s", key, kafkaconf.Quote(text(n)), most.RatString())
			continue
		}
		f.set.quota = quota
	}
}

// applyQuota turns the storage quota into an option. A ratio that is not a whole percentage becomes min.free for the
// smallest volume, which fills first.
func (s *fileSet) applyQuota() {
	q := s.quota
	if q == nil {
		return
	}
	percent := new(big.Rat).Mul(q.limit, big.NewRat(100, 1))
	if n := percent.Num().Int64(); q.isRatio && percent.IsInt() && 0 < n && n < 100 {
		q.file.serviceOption("strimzi", "min.free.ratio", percent.RatString()+"%", q.line)
		return
	}
	free := new(big.Rat).Set(q.limit)
	if q.isRatio {
		smallest, ok := s.pools().SmallestVolume()
		if !ok {
			q.file.warn(kafkaconf.NoCapacity, q.line, "quotas.minAvailableRatioPerVolume is not applied, because the volume size is unknown; set min.free")
			return
		}
		free.Mul(free, new(big.Rat).SetInt64(int64(smallest.Bytes)))
	}
	if bytes := new(big.Int).Quo(free.Num(), free.Denom()).Int64(); bytes > 0 {
		q.file.serviceOption("strimzi", "min.free", provider.SizeText(units.Bytes(bytes)), q.line)
	}
}
