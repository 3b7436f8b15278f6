package keyset

// Sets of the settings by what they apply to.
var (
	// Placement decides how many replicas a broker has.
	Placement = counts.with("brokers")
	// OwnButOfKafka has those of Partsize's own keys that concern Kafka.
	OwnButOfKafka = counts.with("kafka.version")
	// OfOnePartition scales one partition to a topic.
	OfOnePartition = union(Set{"produce"}, counts)
	// DerivedForCluster has the settings whose assumptions are made for the cluster, not for one partition.
	DerivedForCluster = OfOnePartition.with("brokers", "horizon")
	// DefinedByFiles describes the main topic and the brokers of a link.
	DefinedByFiles = union(throughput, Set{"skew"}, counts, hardware, wholeRun, Set{"topic.name"})
	// MergedForService has the topic settings on which the brokers, the placement and a series depend.
	MergedForService = union(counts, Set{"seed"}, wholeRun, throughput, Irregular.without("backlog"), Measurement, defaultCounts)
	// NotOfOneReplica is left out when a remedy is tried on one partition at its bound.
	NotOfOneReplica = union(hardware, counts.without("replication.factor"), defaultCounts.without("default.replication.factor")).with("skew", "horizon")
	// DescribesToday has the settings of a scan that say how the cluster is, or what to judge it by.
	DescribesToday = union(Set{"disk"}, wholeRun, CompactedContent, Set{"cluster.produce"})
	// OwnOfScan has Partsize's own keys that a scan accepts.
	OwnOfScan = union(Set{"horizon", "disk", "kafka.version", "topic.produce", "produce"}, CompactedContent, metadataCheck)
	// SizesInBytes are so large that a small number without a unit is a mistake.
	SizesInBytes = measuredSizes.with("disk", "storage")
	// OfScenario describes what is simulated, and is no config of Kafka.
	OfScenario = union(throughput, Curve.without("produce.load"), Backlog, Measurement, timestamps, keyCounts, metadataCheck, Set{
		"topic.peak.included", "overhead", "horizon", "steps", "seed", "skew", "role", "fetch.batches", "topic.name", "topic.id",
		"record.key", "record.value", "record.headers", "record.keys.distribution", "record.tombstones",
		"batch.records", "producers", "producer.arrivals", "transaction.interval.ms", "compression.ratio",
		"remote.upload.rate", "remote.upload.latency", "remote.delete.latency",
	})
	// DescribesCluster shows that a question is about a topic on a cluster, and not about one partition.
	DescribesCluster = hardware.with("topic.produce", "topic.size", "partitions")
	// RaisesUsage has the keys outside the group of traffic settings that can raise the usage.
	RaisesUsage = Set{"overhead", "steps", "timestamp.shift", "replication.factor"}
	// NotCompared has the simulated settings whose value in a topic's input says nothing about a change of its size. The
	// metadata check has those of rlmm.config.
	NotCompared = union(
		counts, throughput, Set{"skew"}, // compared on the topic, not in its input
		hardware,              // compared on the brokers
		wholeRun, Set{"seed"}, // the defaults of a version show in the other settings
		Set{"max.message.bytes", "remote.log.storage.system.enable"}, // they can only make the input invalid
	)
)
