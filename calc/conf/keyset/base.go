package keyset

// The base sets. Most new settings belong in one of them.
var (
	// throughput is the steady rate, of one partition or of the topic.
	throughput = Set{"produce", "topic.produce"}
	// cycles shape the throughput over a day or a week.
	cycles = Set{"produce.daily", "produce.weekly"}
	// startAndStop limit the time in which the producers write.
	startAndStop = Set{"produce.start", "produce.stop"}
	// peak describes the daily peak.
	peak = Set{"topic.peak", "topic.peak.hours"}
	// burst describes a burst of traffic.
	burst = Set{"burst.rate", "burst.every", "burst.for", "burst.start"}
	// Backlog describes the data that a partition starts with.
	Backlog = Set{"backlog", "backlog.rate", "backlog.age"}
	// timestamps make the timestamp of a record differ from the time of its arrival.
	timestamps = Set{"timestamps", "timestamp.shift"}
	// measuredSizes are the size today, of the topic or of one replica.
	measuredSizes = Set{"topic.size", "partition.size"}
	// keyCounts are the number of distinct record keys, of the topic or of one partition.
	keyCounts = Set{"topic.keys", "record.keys"}
	// Producer has the configs of Kafka's producer.
	Producer = Set{"batch.size", "linger.ms", "enable.idempotence"}
	// retention limits the whole log.
	retention = Set{"retention.ms", "retention.bytes"}
	// localRetention limits the local part of a tiered log.
	localRetention = Set{"local.retention.ms", "local.retention.bytes"}
	// segmentLimits decide when a segment rolls.
	segmentLimits = Set{"segment.bytes", "segment.ms"}
	// retentionChecks decide when a broker applies the retention.
	retentionChecks = Set{"log.retention.check.interval.ms", "log.initial.task.delay.ms"}
	// counts decide how many replicas a topic has.
	counts = Set{"partitions", "replication.factor"}
	// defaultCounts are the broker's defaults for the counts.
	defaultCounts = Set{"num.partitions", "default.replication.factor"}
	// hardware is what a topic is placed on.
	hardware = Set{"brokers", "disk"}
	// wholeRun applies to a whole simulation, not to one topic.
	wholeRun = Set{"kafka.version", "horizon"}
	// metadataCheck has Partsize's own inputs to the check of the remote log metadata.
	metadataCheck = Set{"restart.all", "remote.price", "remote.outage.tolerated", "clock.skew"}
)
