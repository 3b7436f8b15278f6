package formats

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// objectKey identifies a Kubernetes object. Namespaces are ignored.
type objectKey struct{ kind, name string }

// object is a Kubernetes object that others can refer to.
type object struct {
	root *yaml.Node
	file *file
}

// referenced returns a part of the object on behalf of a file, and marks that part as applied.
func (o object) referenced(by *file, path ...string) *yaml.Node {
	if o.file != by {
		o.file.doc.Supporting = true
	}
	return o.file.use(child(o.root, path...))
}

func kindOf(root *yaml.Node) string   { return text(child(root, "kind")) }
func nameOf(root *yaml.Node) string   { return text(child(root, "metadata", "name")) }
func apiGroup(root *yaml.Node) string { return text(child(root, "apiVersion")) }

// index registers the objects of a document that others can refer to.
func (f *file) index(root *yaml.Node) {
	switch kind := kindOf(root); {
	case strings.HasSuffix(kind, "List"):
		for _, item := range items(child(root, "items")) {
			f.index(item)
		}
	case kind == "ConfigMap", kind == "PersistentVolumeClaim":
		f.set.objects[objectKey{kind, nameOf(root)}] = object{root, f}
	case kind == "StorageClass":
		f.set.objects[objectKey{kind, nameOf(root)}] = object{root, f}
		if text(child(root, "metadata", "annotations", "storageclass.kubernetes.io/is-default-class")) == "true" {
			f.set.objects[objectKey{kind, ""}] = object{root, f}
		}
	case kind == "KafkaNodePool":
		cluster := owningCluster(root)
		if f.set.nodePools[cluster.name] = true; cluster.name != "" {
			f.set.clusters.ofPools = append(f.set.clusters.ofPools, cluster)
		}
	case kind == "Kafka", kind == "KafkaCluster":
		if child(root, "spec") != nil && len(f.set.kafkaResources) < maxClusters {
			f.set.clusters.declare(declaredCluster(root))
			f.set.kafkaResources = append(f.set.kafkaResources, root)
		}
	case kind == "KafkaTopic":
		f.set.clusters.ofTopics[owningCluster(root)] = true
	case kind == "":
		f.indexChart(root)
	}
}

// manifest reads a Kubernetes object. list is the list that contains it, or nil.
func (f *file) manifest(root, list *yaml.Node) {
	kind := cmp.Or(kindOf(root), strings.TrimSuffix(kindOf(list), "List"))
	api := cmp.Or(apiGroup(root), apiGroup(list))
	spec := child(root, "spec")
	f.use(child(root, "metadata")) // repeats the spec in annotations and managed fields
	f.use(child(root, "status"))
	switch kind {
	case "KafkaTopic":
		f.topicResource(root, kind, api)
	case "Topic":
		if strings.Contains(api, "kafka") || strings.Contains(api, "redpanda") || api == "v1" && anyTopic.describes(spec) {
			f.topicResource(root, kind, api)
		}
	case "Kafka", "KafkaCluster":
		if spec != nil && f.inSelectedCluster(declaredCluster(root), root) {
			f.noteStrimzi(kubernetesDeclaration(root, kind, api, declaredCluster(root)))
			f.kafkaResource(root, api)
		}
	case "KafkaNodePool":
		if f.inSelectedCluster(owningCluster(root), root) {
			f.noteStrimzi(kubernetesDeclaration(root, kind, api, owningCluster(root)))
			f.nodePool(root)
		}
	case "StatefulSet", "Deployment", "DeploymentConfig", "DaemonSet", "ReplicaSet", "ReplicationController":
		f.workload(root, child(spec, "template", "spec"))
	case "Pod":
		f.workload(root, spec)
	case "Job":
		f.job(root, child(spec, "template", "spec"))
	case "ConfigMap":
		f.configMaps = append(f.configMaps, root)
	case "HelmRelease": // Flux
		f.helmRelease(spec)
	case "CustomResourceDefinition", "PrometheusRule", "PodMonitor", "ServiceMonitor", "KRaftController", "Zookeeper",
		"ControlCenter":
		f.use(root)
	default:
		if strings.HasSuffix(kind, "List") {
			for _, item := range items(child(root, "items")) {
				f.manifest(item, root)
			}
		}
		f.warnOfUnknownKind(root, kind, api)
		if kind == "KafkaTopicList" { // Jikkou before 0.14
			f.topicList(child(spec, "topics"), jikkouTopic, nil, nil)
		}
	}
}

var (
	kafkaAPI  = regexp.MustCompile(`kafka|redpanda|confluent\.io|aiven\.io`)
	validKind = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*$`)
)

// warnOfUnknownKind warns of a resource that is skipped because its kind is misspelled or missing, or because it runs a broker in a way
// that is not known.
func (f *file) warnOfUnknownKind(root *yaml.Node, kind, api string) {
	if f.runsBroker(root) {
		f.warn(kafkaconf.Incomplete, root.Line, "skipped the brokers of %s, because its kind is %s; only a workload such as a StatefulSet is read",
			safe(cmp.Or(nameOf(root), "a resource")), kafkaconf.Quote(kind))
		return
	}
	for _, known := range keys("KafkaTopic Kafka KafkaNodePool KafkaCluster Topic") {
		if strings.EqualFold(strings.Trim(kind, ". s"), known) && (known != "Topic" || kafkaAPI.MatchString(api)) {
			f.warn(kafkaconf.Incomplete, root.Line, "skipped a resource of the unknown kind %s; did you mean %s?", kafkaconf.Quote(kind), known)
			return
		}
	}
	if kafkaAPI.MatchString(api) && !validKind.MatchString(kind) {
		f.warn(kafkaconf.Incomplete, root.Line, "skipped a resource of %s, because its kind is missing or invalid", safe(api))
	}
}

func (f *file) topicResource(root *yaml.Node, kind, api string) {
	if text(child(root, "metadata", "annotations", "jikkou.io/delete")) == "true" {
		f.warn(kafkaconf.Harmless, root.Line, "topic %s is not counted; it is marked for deletion", safe(nameOf(root)))
		return
	}
	cluster := owningCluster(root)
	if !f.inSelectedCluster(cluster, root) {
		f.skipTopic(cluster.String(), f.set.clusters.selected.String(), root.Line)
		return
	}
	add := func(t kafkaconf.TopicSettings) {
		d := kubernetesDeclaration(root, kind, api, cluster)
		f.addTopic(t, root.Line)
		f.declare(t.Name, d)
		f.noteStrimzi(d)
	}
	layout := anyTopic
	switch {
	case strings.Contains(api, "kafka.nais.io"):
		f.belongsTo(literal(child(root, "spec", "pool")))
		add(f.naisTopic(root))
		return
	case strings.Contains(api, "strimzi.io"):
		layout = strimziTopic
	case strings.Contains(api, "platform.confluent.io"):
		layout = confluentTopic
	case strings.Contains(api, "jikkou.io"):
		layout = jikkouTopic
	case strings.Contains(api, "aiven.io"):
		layout = aivenTopic
		f.useService("aiven")
	}
	spec, name := child(root, "spec"), child(root, "metadata", "name")
	if managed := child(spec, "forProvider"); managed != nil { // Crossplane
		spec = managed
		if external := child(root, "metadata", "annotations", "crossplane.io/external-name"); hasEntries(external) {
			name = lastSegment(external)
		}
	}
	t := f.topic(spec, name, layout)
	// Jikkou applies the ConfigMaps after the topic's own settings.
	t.Settings = append(t.Settings, f.jikkouConfigMaps(t.Name, child(spec, "configMapRefs"))...)
	f.belongsTo(cluster.name)
	add(t)
}

// lastSegment returns the topic name in an ID such as CLUSTER/TOPIC.
func lastSegment(id *yaml.Node) *yaml.Node {
	if literal(id) == "" {
		return id
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Value: baseName(text(id)), Line: id.Line}
}

func (f *file) kafkaResource(root *yaml.Node, api string) {
	name, spec := nameOf(root), child(root, "spec")
	switch kafka := child(spec, "kafka"); {
	case strings.Contains(api, "platform.confluent.io"):
		f.confluentKafka(root)
	case strings.Contains(api, "banzaicloud.io"):
		f.koperator(root)
	case strings.Contains(api, "aiven.io"):
		f.useAiven(child(spec, "plan"))
		f.version(child(spec, "userConfig", "kafka_version"))
		f.addServiceBroker(name, f.settings("", "kafka", child(spec, "userConfig", "kafka"), underscoreSpelling))
	case kafka != nil:
		f.strimziKafka(root, kafka)
		f.topicList(child(spec, "topics"), anyTopic, nil, nil) // Cozystack
	}
}

// confluentKafka reads a Kafka resource of Confluent for Kubernetes.
func (f *file) confluentKafka(root *yaml.Node) {
	name, spec := nameOf(root), child(root, "spec")
	if image := child(spec, "image", "application"); image != nil {
		f.runs(text(image), image.Line)
	}
	f.addBroker(name, f.settings("", "configOverrides.server", child(spec, "configOverrides", "server"), kafkaSpelling))
	brokers := f.number(kafkaconf.NoBrokers, "replicas", child(spec, "replicas"))
	f.addPods(name, brokers, f.claim(child(spec, "dataVolumeCapacity"), nil, child(spec, "storageClass", "name")), child(spec, "podTemplate"), root.Line)
	assignment := child(spec, "rackAssignment")
	if labels := child(assignment, "nodeLabels"); hasEntries(labels) {
		f.addDynamicRack(labels.Line, strings.Split(joined(labels), ",")...)
	} else if zones := f.number(kafkaconf.Incomplete, "availabilityZoneCount", child(assignment, "availabilityZoneCount")); zones != nil && *zones > 0 {
		f.setRacks(min(*zones, *cmp.Or(brokers, zones)), assignment.Line)
	}
}

// koperator reads a KafkaCluster of Banzai Cloud's Koperator. Each broker is a pool.
func (f *file) koperator(root *yaml.Node) {
	spec := child(root, "spec")
	f.use(child(spec, "cruiseControlConfig")) // its retention times and disk thresholds are not Kafka's
	f.addBroker(nameOf(root), append(f.settings("", "readOnlyConfig", child(spec, "readOnlyConfig"), kafkaSpelling),
		f.settings("", "clusterWideConfig", child(spec, "clusterWideConfig"), kafkaSpelling)...))
	groups := map[string]*yaml.Node{}
	for name, group := range pairs(child(spec, "brokerConfigGroups")) {
		groups[name.Value] = group
	}
	for _, broker := range items(child(spec, "brokers")) {
		own, group := child(broker, "brokerConfig"), groups[text(child(broker, "brokerConfigGroup"))]
		if cmp.Or(joined(child(own, "processRoles")), joined(child(group, "processRoles"))) == "controller" {
			continue
		}
		pod := group
		if firstChild(own, "affinity", "nodeSelector") != nil {
			pod = own
		}
		f.addPods("broker "+text(child(broker, "id")), new(int64(1)), f.koperatorVolumes(own, group), pod, broker.Line)
		settings := kafkaconf.Properties(text(child(broker, "readOnlyConfig")))
		if i := slices.IndexFunc(settings, func(s kafkaconf.Setting) bool { return s.Key == rackKey }); i >= 0 {
			f.addRack(settings[i].Value, broker.Line)
		} else if labels := child(spec, "rackAwareness", "labels"); hasEntries(labels) {
			f.addDynamicRack(labels.Line, strings.Split(joined(labels), ",")...)
		}
	}
}

// koperatorVolumes returns one volume per mount path. The broker's own volume replaces that of its group.
//
// Source: banzaicloud/koperator, dedupStorageConfigs.
func (f *file) koperatorVolumes(own, group *yaml.Node) (volumes []inventory.Volume) {
	mounted := map[string]bool{}
	for _, config := range []*yaml.Node{own, group} {
		storage := items(child(config, "storageConfigs"))
		for _, s := range storage[:min(len(storage), maxVolumes)] {
			if path := text(child(s, "mountPath")); !mounted[path] {
				mounted[path] = true
				size := cmp.Or(child(s, "pvcSpec", "resources", "requests", "storage"), child(s, "emptyDir", "sizeLimit"))
				volumes = append(volumes, f.claim(size, nil, child(s, "pvcSpec", "storageClassName"))...)
			}
		}
	}
	return volumes
}

// maxVolumes is the maximum number of volumes per broker that one key can stand for.
const maxVolumes = 100
