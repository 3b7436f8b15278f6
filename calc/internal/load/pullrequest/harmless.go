package pullrequest

import (
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file lists the changes that apply in place, and the fields whose change cannot fill a disk or delete records.
// Without a plan, any other change is a gap. So a missing entry costs an unknown status, and a wrong one a wrong all-clear.

// nameSet is a set of keys. "a>b" stands for the key b directly below the key a.
type nameSet map[string]bool

func namesOf(list string) nameSet {
	all := nameSet{}
	for name := range strings.FieldsSeq(list) {
		all[strings.ToLower(name)] = true
	}
	return all
}

// endsPath reports whether the set has the last key of a path.
func (n nameSet) endsPath(path []string) bool {
	return n[strings.ToLower(path[len(path)-1])] || n[strings.ToLower(strings.Join(path[max(len(path)-2, 0):], ">"))]
}

// alterations are the changes of a topic that some tools make in place, and others refuse, skip or make by replacing it.
type alterations struct{ replication, removedConfig bool }

// listOfTopics stands for the tools that reconcile a list of topics, such as topicctl, which leaves a removed config as it is.
const listOfTopics = "list" //text:no

// inPlace has what is known, by tool or by Terraform's resource type. All of them set configs and add partitions.
//
//text:no
var inPlace = map[string]alterations{
	"strimzi":           {replication: true, removedConfig: true},
	"kafka_topic":       {replication: true, removedConfig: true},
	"aiven_kafka_topic": {replication: true},
}

//text:no
var (
	// appliedKeys are those that the readers apply without marking them.
	appliedKeys = namesOf(`apiVersion kind broker>replicaCount rack brokerRackAwareness brokerRackAssignment rackAssignment
		provisioning>enabled instance_type env_file extends`)

	// versionKeys are harmless unless the version falls, or the image is another one.
	versionKeys = namesOf(`version kafkaVersion kafka_version metadataVersion imageTag image>tag newTag
		image image>repository image>name image>application newName`)

	// harmlessKeys are harmless with everything below them.
	harmlessKeys = namesOf(`
		labels annotations commonLabels commonAnnotations podLabels podAnnotations tags description display_name owner team maintainers keywords
		uid resourceVersion generation creationTimestamp managedFields ownerReferences selfLink
		appVersion finalizers syncPolicy interval timeout timeouts remediation revisionHistoryLimit ignoreDifferences

		requests>cpu requests>memory limits>cpu limits>memory reservations resourcesPreset jvmOptions heapOpts mem_limit cpus ulimits
		affinity tolerations nodeSelector topologySpreadConstraints priorityClassName schedulerName podAntiAffinityPreset
		podDisruptionBudget pdb terminationGracePeriodSeconds updateStrategy podManagementPolicy minReadySeconds maintenanceTimeWindows
		livenessProbe readinessProbe startupProbe healthcheck restart depends_on stop_grace_period container_name platform
		imagePullPolicy imagePullSecrets imageRegistry pullPolicy pullSecrets image>registry image>debug image>init digest allowInsecureImages
		reconciliationIntervalMs reconciliationIntervalSeconds zookeeperSessionTimeoutSeconds tlsSidecar autopurge zookeeper>config
		provisioned_throughput connectivity_info configuration_info>revision kafka_versions maintenance_window maintenance_window_dow
		maintenance_window_time

		listeners ports expose service externalAccess ingress networks links extra_hosts hostname hostAliases networkPolicy
		auth authentication authorization superUsers sasl tls clusterCa clientsCa acl acls users principals rbac serviceAccount
		serviceAccountName securityContext podSecurityContext containerSecurityContext volumePermissions secretGenerator
		credentials rest_endpoint client_authentication client_cert client_key ca_cert tls_enabled skip_tls_verify
		sasl_username sasl_password sasl_mechanism api_key api_secret cloud_api_key cloud_api_secret api_token
		termination_protection deletion_protection allow_deletion deleteClaim ip_filter ip_filter_object ip_filter_string

		metrics metricsConfig kafkaExporter jmxOptions jmx serviceMonitor logging log4j log4j2 logging_info open_monitoring
		enhanced_monitoring userOperator cruiseControl

		tag>key tag>value topic_description owner_user_group_id schema_registry schema_registry_config kafka_rest kafka_rest_config
		kafka_connect kafka_connect_config kafka_authentication_methods public_access encryption_in_transit>client_broker
		quotas>type producerByteRate consumerByteRate requestPercentage controllerMutationRate excludedPrincipals
		bootstrapService brokersService externalBootstrapService perPodService dnsPolicy dnsConfig enableServiceLinks tmpDirSizeLimit
		automountServiceAccountToken nodeAffinityPreset podAffinityPreset customLivenessProbe customReadinessProbe customStartupProbe
		restart_policy`)

	// harmlessWords make a setting, a variable or a file name harmless, unless it also has a word such as retention.
	harmlessWords = namesOf(`listener listeners advertised host port connections socket network ssl tls sasl oauth security
		authorizer acl users password principal protocol quota throttled fetch fetchers threads queued buffer timeout
		heartbeat session purgatory leader isr insync flush metric metrics reporter reporters jmx prometheus dashboard log4j log4j2
		logging loglevel debug heap jvm opts group shutdown tz`)

	// harmlessSettings are the other settings without an effect on the size of a topic.
	harmlessSettings = namesOf(`auto.create.topics.enable delete.topic.enable replica.lag.time.max.ms
		replica.selector.class log.message.format.version message.format.version message.downconversion.enable
		log.message.downconversion.enable offsets.retention.minutes offsets.topic.replication.factor offsets.topic.num.partitions
		transaction.state.log.replication.factor transaction.state.log.num.partitions transactional.id.expiration.ms
		share.coordinator.state.topic.replication.factor confluent.license.topic.replication.factor
		confluent.key.schema.validation confluent.value.schema.validation confluent.support.metrics.enable
		broker.rack create.topics create.topics.separator`)

	// growingSets are the settings that identify brokers and log directories. To add a value to others is harmless.
	growingSets = namesOf("broker.id node.id log.dirs log.dir")

	// operatorDomains have labels and annotations that control topics and brokers, apart from harmlessAnnotations.
	operatorDomains     = []string{"strimzi.io/", "crossplane.io/", "jikkou.io/", "platform.confluent.io/"}
	harmlessAnnotations = namesOf("strimzi.io/managed strimzi.io/pause-reconciliation strimzi.io/manual-rolling-update strimzi.io/next-node-ids")
)

// isHarmless reports whether a changed field is applied elsewhere, or cannot fill a disk or delete records.
func isHarmless(tool inventory.Tool, f fieldChange) bool {
	if f.path == nil {
		return false
	}
	last := f.path[len(f.path)-1]
	if tool == inventory.ToolKafka {
		return isHarmlessSetting(last, f)
	}
	ofOperator := slices.ContainsFunc(operatorDomains, func(domain string) bool { return strings.Contains(last, domain) })
	if ofOperator && !slices.Contains(f.path, "matchLabels") { // a selector only reads the label
		return harmlessAnnotations[strings.ToLower(last)]
	}
	if last == "bootstrap_servers" { // it is the same cluster if one address stays
		return len(f.removedItems()) < len(itemsOf(f.old))
	}
	if scenario.AffectsSize(last) && strings.Contains(last, ".") {
		return false
	}
	for i := range f.path {
		if appliedKeys.endsPath(f.path[:i+1]) || harmlessKeys.endsPath(f.path[:i+1]) {
			return true
		}
	}
	switch {
	case f.path[0] == "images" && (last == "name" || !strings.Contains(pathText(f.path), "kafka")): // of a Kustomization
		return true
	case last == "topicOperator": // without it, no KafkaTopic is applied
		return f.now != nil
	case versionKeys.endsPath(f.path):
		return f.holds(isUpgrade)
	case tool == inventory.ToolStrimzi && last == "size": // a volume of the metadata quorum
		return f.holds(isLarger)
	}
	return slices.ContainsFunc(f.path, func(key string) bool { return isCompound(key) && hasHarmlessWord(key) })
}

// isHarmlessSetting is [isHarmless] for a setting of a broker or a topic.
func isHarmlessSetting(key string, f fieldChange) bool {
	row, _, known := core.SettingOf(scenario.KafkaKey(key))
	has := func(values []string, value bool) bool {
		return slices.ContainsFunc(values, func(v string) bool { return isBool(v, value) })
	}
	switch {
	case row.Key == "compression.type":
		return !isCodec(f.old) && (isCodec(f.now) || !slices.Contains(f.now, "uncompressed"))
	case row.Key == "log.cleaner.enable": // __consumer_offsets needs it
		return !has(f.now, false)
	case row.Key == tieringKey: // there may be tiered topics that the files do not declare
		return !has(f.old, true)
	case known && row.Group == core.Tiering && row.Broker: // only the metadata check applies some of them
		return strings.HasPrefix(row.Key, "rlmm.config.")
	case known:
		return row.Followed || row.Group == core.NoEffect || row.Key == "remote.log.delete.on.disable"
	case growingSets[key]:
		return f.old != nil && len(f.removedItems()) == 0
	}
	return harmlessSettings[key] || hasHarmlessWord(key)
}

// isCodec reports whether a value of compression.type makes the brokers compress.
func isCodec(values []string) bool {
	return slices.ContainsFunc(values, func(v string) bool { return v != "producer" && v != "uncompressed" })
}

// isCompound reports whether a key is spelled like a setting, a variable or a file, and not like the field of a resource.
func isCompound(key string) bool {
	return key != "" && key[0] != '[' && (strings.ContainsAny(key, ".-") || key == strings.ToUpper(key))
}

func hasHarmlessWord(key string) bool {
	words := strings.FieldsFunc(strings.ToLower(key), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return !kafkaconf.IsStorageKey(key) && slices.ContainsFunc(words, func(word string) bool { return harmlessWords[word] })
}
