package formats

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
)

var (
	// harmlessKinds are the objects that neither declare topics or brokers, nor deploy anything that does.
	harmlessKinds = keys(`Namespace Service ServiceAccount Endpoints Ingress Route HTTPRoute TCPRoute TLSRoute Gateway VirtualService
		DestinationRule NetworkPolicy CiliumNetworkPolicy Role RoleBinding ClusterRole ClusterRoleBinding PodDisruptionBudget
		PriorityClass SealedSecret ExternalSecret SecretStore Certificate Issuer ClusterIssuer CustomResourceDefinition
		IngressRoute IngressRouteTCP Middleware SecretProviderClass TriggerAuthentication PrometheusRule
		 PodMonitor ServiceMonitor GrafanaDashboard AppProject HelmRepository Subscription OperatorGroup
		KafkaUser KafkaAccess KafkaACL KafkaSchema KafkaConnect KafkaConnector KafkaBridge KafkaRebalance
		KafkaPrincipalAuthorization Connect Connector Schema SchemaRegistry ConfluentRolebinding`)
	workloadKinds = keys("StatefulSet Deployment DeploymentConfig DaemonSet ReplicaSet ReplicationController Pod Job CronJob")
	// scalerKinds are often named after the topic that their client reads. They matter only if their target is Kafka's.
	scalerKinds = keys("HorizontalPodAutoscaler VerticalPodAutoscaler ScaledObject ScaledJob")
)

// describeObject describes a Kubernetes object, unless it cannot affect Kafka's storage. kind is that of its list, or "".
func (d describer) describeObject(root *yaml.Node, kind string) {
	kind = cmp.Or(kindOf(root), kind)
	name, spec := nameOf(root), child(root, "spec")
	if d.accounted[target(root)] || slices.Contains(harmlessKinds, kind) {
		return
	}
	if list := child(root, "items"); list != nil {
		for _, item := range items(list) {
			d.describeObject(item, strings.TrimSuffix(kind, "List"))
		}
		return
	}
	r := inventory.Resource{Tool: inventory.ToolKubernetes, Address: safe(kind + " " + name)}
	if strings.Contains(apiGroup(root), "strimzi.io") {
		r.Tool = inventory.ToolStrimzi
	}
	switch {
	case kind == "KafkaTopic" || kind == "Topic" && d.file.topics != nil:
		d.describeTopicObject(&r, root)
	case kind == "Kafka" || kind == "KafkaCluster":
		d.describeKafka(&r, root)
	case kind == "KafkaNodePool" && !d.pools[name] && joined(child(spec, "roles")) == "controller": // each field counts
		d.describeQuorum(nil, name, root.Line)
	case kind == "KafkaNodePool":
		r.Role = inventory.RolePart
		d.describeStrimziStorage(name, child(spec, "storage"))
		if strings.Contains(joined(child(spec, "roles")), "controller") {
			d.describeQuorum(child(spec, "replicas"), name, root.Line)
		}
	case slices.Contains(workloadKinds, kind) && (d.pools[name] || d.file.hasBrokerGroup(name)):
		r.Role = inventory.RoleBrokers
		d.describeClaims(inventory.ToolStatefulSet, name, child(spec, "volumeClaimTemplates"), "volumeClaimTemplates", root.Line)
	case !d.mayAffectKafka(root, kind):
		return
	case kind == "HelmRelease":
		d.describeValues(cmp.Or(child(spec, "values"), &yaml.Node{}))
		d.accounted[child(spec, "values")] = true
	}
	r.Fields = append(r.Fields, d.unread(root)...)
	for key, value := range pairs(child(root, "metadata")) { // the readers mark all of it as applied
		if key.Value != "name" {
			r.Fields = append(r.Fields, d.unread(value, "metadata", safe(key.Value))...)
		}
	}
	if strings.HasPrefix(kind, "KafkaMirrorMaker") {
		r.Fields = slices.DeleteFunc(r.Fields, func(f inventory.Field) bool { return !selectsCopies.MatchString(f.Path[len(f.Path)-1]) })
	}
	d.file.addResource(r, root.Line)
}

// describeQuorum adds a pool to the metadata quorum. count is its number of nodes if they are brokers too, or else nil.
func (d describer) describeQuorum(count *yaml.Node, pool string, line int) {
	fields := appendFields(nil, count, []string{"nodes", "[" + safe(pool) + "]"}, nil)
	d.file.addResource(inventory.Resource{Role: inventory.RolePart, Address: "the metadata quorum", Fields: fields}, line)
}

// selectsCopies matches the keys that decide what MirrorMaker copies, where to, and with which configs. The others tune a client.
var selectsCopies = regexp.MustCompile(`^(?:topics|replication\.|include|whitelist|alias|bootstrapServers|state|pause)|Cluster$|offset\.reset|compression|configs?\.(?:enabled|properties)`)

// mayAffectKafka reports whether an object that declares no topics or brokers may deploy or configure some.
func (d describer) mayAffectKafka(root *yaml.Node, kind string) bool {
	if !d.mentionsKafka {
		return false
	}
	fields := appendFields(nil, root, nil, nil)
	switch {
	case mentionsStorage(fields) || runsQuorum(fields) || d.file.mountsControllerConfig(child(root, "spec", "template", "spec")) || d.file.deploysKafkaChart(root):
		return true
	case slices.Contains(workloadKinds, kind) || kind == "Secret": // the reader has found no broker in a workload
		return false
	case kind == "ConfigMap" && d.file.set.clusters.declared != nil: // an operator takes the brokers' settings from its own resource
		return topicWord.MatchString(nameOf(root))
	case slices.Contains(scalerKinds, kind):
		return d.pools[text(child(root, "spec", "scaleTargetRef", "name"))]
	case kafkaAPI.MatchString(apiGroup(root)):
		return true
	}
	return slices.ContainsFunc(fields, func(field inventory.Field) bool {
		key := field.Path[len(field.Path)-1]
		isName := key == "chart" || key == "path" || slices.Equal(field.Path, keys("metadata name"))
		return isName && (isKafkaChart(path.Base(field.Value)) || topicWord.MatchString(path.Base(field.Value)))
	})
}

// describeTopicObject completes the resource of a topic.
func (d describer) describeTopicObject(r *inventory.Resource, root *yaml.Node) {
	annotation := func(key string) string { return text(child(root, "metadata", "annotations", key)) }
	r.Role = inventory.RolePart
	name := cmp.Or(text(firstChild(child(root, "spec"), anyTopic.name...)), nameOf(root))
	for _, name := range []string{name, namespaceOf(root) + "." + name} { // Nais prefixes the namespace
		if _, counted := d.file.topicLines[name]; counted {
			r.Topic = name
		}
	}
	isManaged := annotation("strimzi.io/managed") != "false"
	r.Unmanaged = !isManaged || isPaused(root)
	r.Retained = !isManaged ||
		annotation("helm.sh/resource-policy") == "keep" ||
		annotation("kustomize.toolkit.fluxcd.io/prune") == "disabled" ||
		strings.Contains(annotation("argocd.argoproj.io/sync-options"), "Prune=false") ||
		text(child(root, "spec", "deletionPolicy")) == "Orphan" || // Crossplane
		strings.Contains(apiGroup(root), "kafka.nais.io") && annotation("kafka.nais.io/removeDataWhenResourceIsDeleted") != "true"
}

func isPaused(root *yaml.Node) bool {
	return text(child(root, "metadata", "annotations", "strimzi.io/pause-reconciliation")) == "true"
}

// describeKafka completes the resource of a cluster, and adds its storage.
func (d describer) describeKafka(r *inventory.Resource, root *yaml.Node) {
	kafka, cruiseControl := child(root, "spec", "kafka"), child(root, "spec", "cruiseControl")
	r.Role, r.CruiseControl = inventory.RoleBrokers, cruiseControl != nil
	r.Rebalances = slices.ContainsFunc(items(child(cruiseControl, "autoRebalance")), func(n *yaml.Node) bool {
		return text(child(n, "mode")) == "add-brokers"
	})
	if isPaused(root) {
		r.Ignored = keys("disk brokers config")
		r.Rebalances = false
	}
	if d.pools[nameOf(root)] {
		d.describeStrimziStorage(nameOf(root), child(kafka, "storage"))
	} else if len(d.file.set.nodePools) > 0 { // Strimzi ignores them
		d.accounted[child(kafka, "storage")] = true
		d.accounted[child(kafka, "replicas")] = true
	}
	if operator := child(root, "spec", "entityOperator", "topicOperator"); operator != nil { // it may have no fields
		r.Fields = []inventory.Field{{Path: keys("spec entityOperator topicOperator"), Line: int64(operator.Line)}}
	}
	if tiered := child(kafka, "tieredStorage"); tiered != nil {
		fields := appendFields(nil, tiered, keys("spec kafka tieredStorage"), nil)
		d.file.addResource(inventory.Resource{Role: inventory.RolePart, Address: "the remote storage of " + r.Address, Fields: fields}, tiered.Line)
	}
}

// describeStrimziStorage adds the storage of a pool and each of its volumes, with the fields that Strimzi refuses to change.
//
// Source: strimzi/strimzi-kafka-operator, StorageDiff.
func (d describer) describeStrimziStorage(pool string, storage *yaml.Node) {
	add := func(address string, volume *yaml.Node) {
		r := inventory.Resource{Tool: inventory.ToolStrimzi, Role: inventory.RolePart, Address: address, Pool: pool}
		for key, value := range pairs(volume) {
			if !slices.Contains(keys("id size volumes deleteClaim kraftMetadata volumeAttributesClass"), key.Value) {
				r.Fields = appendFields(r.Fields, value, []string{safe(key.Value)}, nil)
			}
		}
		d.file.addResource(r, volume.Line)
	}
	if storage == nil {
		return
	}
	add("the storage of "+safe(pool), storage)
	for _, volume := range items(child(storage, "volumes")) {
		add(safe(fmt.Sprintf("volume %s of %s", text(child(volume, "id")), pool)), volume)
	}
	d.accounted[storage] = true
}

// describeClaims adds the volume claim templates of a StatefulSet, none of whose fields can change. claims may be nil.
func (d describer) describeClaims(tool inventory.Tool, pool string, claims *yaml.Node, key string, line int) {
	fields := appendFields(nil, claims, []string{key}, nil)
	for i, field := range fields {
		if bytes, ok := quantity(field.Value); ok {
			fields[i].Value = fmt.Sprint(int64(bytes))
		}
	}
	isDefault := func(field inventory.Field) bool {
		return slices.Contains(field.Path, "enabled") && field.Value == "true"
	}
	d.file.addResource(inventory.Resource{
		Tool: tool, Role: inventory.RolePart, Address: "the volume claims of " + safe(pool), Pool: pool, Fields: slices.DeleteFunc(fields, isDefault),
	}, line)
	d.accounted[claims] = true
}

// describeKustomization describes a Kustomization at or above Kafka's files. The files that it names count on their own.
func (d describer) describeKustomization(root *yaml.Node) {
	for _, n := range entriesOf(root, "resources bases components patches patchesStrategicMerge patchesJson6902") {
		name := cmp.Or(text(child(n, "path")), text(n))
		body := cmp.Or(text(child(n, "patch")), text(n)) + "\nkind: " + text(child(n, "target", "kind"))
		isInline := child(n, "patch") != nil || strings.Contains(name, "\n")
		if d.paths[path.Join(d.file.dir(), name)] || isInline && !kafkaKind.MatchString(body) {
			d.accounted[n] = true
		}
	}
	fields := d.unread(root)
	if d.file.set.kafkaDirs[d.file.dir()] || hasKafkaWord(fieldsText(fields)) || d.file.includesKafka(root) {
		d.file.addResource(inventory.Resource{Fields: fields}, root.Line)
	}
}

// includesKafka reports whether a Kustomization lists a directory with topics or brokers.
func (f *file) includesKafka(root *yaml.Node) bool {
	return slices.ContainsFunc(entriesOf(root, "resources bases components"), func(n *yaml.Node) bool {
		return f.set.kafkaDirs[path.Join(f.dir(), text(n))]
	})
}

// paths returns the paths by which a Kustomization can name the files.
func (s *fileSet) paths() map[string]bool {
	all := map[string]bool{}
	for _, f := range s.files {
		all[path.Clean(slashed(f.Name))] = true
		if f.isKustomization(nil) {
			all[f.dir()] = true
		}
	}
	return all
}
