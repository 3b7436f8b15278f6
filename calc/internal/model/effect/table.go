package effect

import (
	"maps"

	"github.com/partsize/partsize/calc/conf/keyset"
)

// Trigger is the kind of change that has some effect.
type Trigger uint8

// The triggers.
const (
	Never     Trigger = iota
	IfLowered         // a negative limit is none
	IfRaised
	IfAdded // to a list
	IfTrue
	IfFalse
	IfChanged
	IfCompacted // compact is added to cleanup.policy
)

// entry says what a change of one setting does.
type entry struct {
	scope   Scope
	deletes Trigger
	loss    Loss
	needs   func(before, after Config) bool // a further condition of the loss, or nil
	sideOn  Trigger
	side    Side
}

// table has an entry for each row of [core.Settings].
var table = func() map[string]entry {
	all := maps.Clone(effective)
	for scope, keys := range harmless {
		for _, key := range keys {
			all[key] = entry{scope: scope}
		}
	}
	return all
}()

// effective has the entries of the settings that are not harmless.
var effective = map[string]entry{
	"partitions":         {scope: Topic, sideOn: IfRaised, side: KeysMove},
	"replication.factor": {scope: Reassignment},

	"cleanup.policy":  {scope: Topic, deletes: IfAdded, loss: Retained, needs: addsCleanup, sideOn: IfCompacted, side: KeysRequired},
	"retention.ms":    {scope: Topic, deletes: IfLowered, loss: Retained, needs: mayDelete},
	"retention.bytes": {scope: Topic, deletes: IfLowered, loss: Retained, needs: mayDelete, sideOn: IfLowered, side: SizeLimitCuts},

	"segment.bytes":                   {scope: Topic, deletes: IfLowered, loss: Expired, needs: mayExpire},
	"internal.segment.bytes":          {scope: Topic, deletes: IfLowered, loss: Expired, needs: mayExpire},
	"segment.ms":                      {scope: Topic, deletes: IfLowered, loss: Expired, needs: mayExpire},
	"log.retention.check.interval.ms": {scope: BrokerRestart, deletes: IfLowered, loss: Expired},

	"max.message.bytes":                   {scope: Topic, sideOn: IfLowered, side: ProducersRejected},
	"max.decompressed.message.bytes":      {scope: Topic, sideOn: IfLowered, side: ProducersRejected},
	"message.timestamp.before.max.ms":     {scope: Topic, sideOn: IfLowered, side: ProducersRejected},
	"message.timestamp.after.max.ms":      {scope: Topic, sideOn: IfLowered, side: ProducersRejected},
	"message.timestamp.difference.max.ms": {scope: Topic, sideOn: IfLowered, side: ProducersRejected},
	"message.timestamp.type":              {scope: Topic, sideOn: IfChanged, side: OtherTimestamps},
	"min.insync.replicas":                 {scope: Topic, sideOn: IfRaised, side: WritesNeedReplicas},
	"unclean.leader.election.enable":      {scope: Topic, sideOn: IfTrue, side: UncleanElection},

	"remote.storage.enable":        {scope: Topic, deletes: IfFalse, loss: Retained, needs: mayBeTiered, sideOn: IfTrue, side: TieringStays},
	"remote.log.delete.on.disable": {scope: Topic, deletes: IfTrue, loss: Retained, needs: mayEndTiering},
	"remote.log.copy.disable":      {scope: Topic, sideOn: IfTrue, side: LocalLogGrows},
	// Kafka deletes a local segment of a tiered topic only after it has been uploaded.
	"local.retention.ms":    {scope: Topic, sideOn: IfLowered, side: RemoteReads},
	"local.retention.bytes": {scope: Topic, sideOn: IfLowered, side: RemoteReads},

	MetadataRetention: {scope: TopicCreation, deletes: IfLowered, loss: Retained},

	"delete.retention.ms":       {scope: Topic, deletes: IfLowered, loss: Retained, needs: mayCompact},
	"min.compaction.lag.ms":     {scope: Topic, deletes: IfLowered, loss: Retained, needs: mayCompact},
	"max.compaction.lag.ms":     {scope: Topic, deletes: IfLowered, loss: Expired, needs: mayCompact},
	"min.cleanable.dirty.ratio": {scope: Topic, deletes: IfLowered, loss: Expired, needs: mayCompact},
	"log.cleaner.enable":        {scope: BrokerRestart, deletes: IfTrue, loss: Expired},
}

// harmless lists the settings whose change deletes no record and has no side effect.
//
// Kafka: DynamicBrokerConfig.AllDynamicConfigs.
var harmless = map[Scope][]string{
	Topic: {
		"compression.type", "compression.gzip.level", "compression.lz4.level", "compression.zstd.level", "file.delete.delay.ms",
		"segment.jitter.ms", "segment.index.bytes", "index.interval.bytes", "preallocate", "remote.copy.lag.ms", "remote.copy.lag.bytes",
		"flush.messages", "flush.ms", "errors.deadletterqueue.group.enable", "leader.replication.throttled.replicas",
		"follower.replication.throttled.replicas", "message.format.version", "message.downconversion.enable",
	},
	BrokerDynamic: {
		"producer.id.expiration.ms", "remote.log.manager.copy.max.bytes.per.second", "log.cleaner.threads", "log.cleaner.backoff.ms",
		"log.cleaner.dedupe.buffer.size", "log.cleaner.io.buffer.size", "log.cleaner.io.buffer.load.factor",
	},
	BrokerRestart: {
		"kafka.version", "log.initial.task.delay.ms", "producer.id.expiration.check.interval.ms", "remote.log.manager.task.interval.ms",
		"remote.log.storage.system.enable",
	},
	TopicCreation: {"rlmm.config.remote.log.metadata.topic.num.partitions", "rlmm.config.remote.log.metadata.topic.replication.factor"},
	Producer:      keyset.Producer,
	Hardware:      {"brokers", "disk", "disk.sparse.files"},
	Scenario:      keyset.OfScenario,
}

// staticSynonyms are the broker defaults of topic settings that Kafka reads only at startup.
var staticSynonyms = []string{
	"num.partitions", "default.replication.factor", "log.retention.minutes", "log.retention.hours", "log.roll.hours",
	"log.roll.jitter.hours", "log.flush.scheduler.interval.ms",
}
