package names

// Use says where a name is read. Elsewhere it is only suggested.
type Use uint8

// The uses.
const (
	Suggested Use = iota // it has other meanings too
	InTables
	IfReadable // as an argument; in a table only if its cells are values of the setting
	Anywhere
)

// The meanings that are no keys.
const (
	Headroom = "headroom" // the share of a disk that stays free
	Topics   = "topics"   // the number of equal topics
)

// Overhead is the key of a share on top of the data.
const Overhead = "overhead"

// Saved is the unit of a compression that is written as the share that it saves.
const Saved = "% saved" //text:no

// usualNames are the names that people write in place of a key. The order of their words, [fillers] and units do not matter, and each
// word stands for its [synonyms]. Of several rows with one name, the first that can read the value applies.
//
//text:no
var usualNames = []struct {
	key, unit string
	use       Use
	names     string
}{
	{"topic.name", "", InTables, "topic, topic name, name, stream, stream name"},
	{Topics, "", IfReadable, "topics, total topics"},
	{"partitions", "", Anywhere, "partitions, topic partitions, total partitions"},
	{"replication.factor", "", Anywhere, "replicas, replication factor, topic replication factor, replicas per partition"},
	{"topic.produce", "", Anywhere, "rate, topic rate, total rate, producer rate"},
	{"topic.produce", "records", Anywhere, "record rate, topic record rate, total record rate, producer record rate"},
	{"topic.produce", "records", IfReadable, "records, total records"},
	{"produce", "", Anywhere, "rate per partition, partition rate"},
	{"produce", "records", Anywhere, "record rate per partition"},
	{"cluster.produce", "", Anywhere, "cluster rate"},
	{"topic.peak", "", Anywhere, "peak rate, peak producer rate, peak topic rate"},
	{"topic.peak", "records", Anywhere, "peak record rate"},
	{"topic.peak", "x", IfReadable, "peak factor, peak multiplier, peak ratio, peak x"},
	{"topic.peak", "", IfReadable, "peak"},
	{"topic.peak.hours", "", IfReadable, "peak, peak time"},
	{"retention.ms", "", Anywhere, "retention, retention time, retention policy, topic retention, record retention, record retention time, total retention"},
	{"retention.ms", "", IfReadable, "keep, keep for, keep time, retention for, history, replay time, storage time"},
	{"retention.bytes", "", Anywhere, "retention, retention size, retention per partition, retention size per partition, size limit"},
	{"local.retention.ms", "", Anywhere, "local retention, local retention time"},
	{"local.retention.bytes", "", Anywhere, "local retention, local retention size"},
	{"record.value", "", Anywhere, "record size, size per record, per record, value size, record value size, payload size, record payload size, payload"},
	{"record.value", "", IfReadable, "record"},
	{"record.key", "", Anywhere, "key size, record key size"},
	{"record.keys", "", IfReadable, "keys per partition, distinct keys per partition"},
	{"topic.keys", "", IfReadable, "keys, cardinality, total keys, distinct keys, topic keys, total distinct keys, key cardinality"},
	{"segment.bytes", "", IfReadable, "segment, segment size"},
	{"segment.ms", "", IfReadable, "segment, segment time, segment roll, segment roll time, roll time"},
	{"cleanup.policy", "", Anywhere, "cleanup, policy, cleanup policy, retention policy"},
	{"compression.ratio", "", Anywhere, "compression, compression ratio, compression factor"},
	{"compression.ratio", Saved, IfReadable, "compression savings, size savings, compression size savings"},
	{"remote.storage.enable", "", Anywhere, "tiered, tiered storage, remote storage"},
	{"min.insync.replicas", "", Anywhere, "min isr, min sync replicas"},
	{"topic.size", "", Anywhere, "topic size, current size, measured size, current topic size"},
	{"produce.growth", "", IfReadable, "growth, growth rate"},
	{"producers", "", IfReadable, "producers"},
	{"brokers", "", Anywhere, "brokers, total brokers, cluster size, cluster brokers, brokers per cluster, hosts, machines"},
	{"racks", "", Anywhere, "racks, availability zones"},
	{"disk", "", Anywhere, "disk, disk size, disk per broker, disk size per broker, broker disk, broker disk size, size per broker, " +
		"storage per broker, storage size per broker, broker storage, broker storage size, disk capacity, capacity per broker, " +
		"disk capacity per broker, storage capacity per broker, broker disk capacity"},
	{"log.dirs", "", Anywhere, "disks per broker, dirs, dirs per broker"},
	{"max.disk.usage", "", Anywhere, "max usage, max disk usage, max storage usage, disk usage, usage, usage limit, disk usage limit"},
	{Headroom, "", Anywhere, "headroom, disk headroom, storage headroom, capacity headroom, headroom factor, safety factor, safety headroom, " +
		"free space, free disk, free disk space"},
	{Overhead, "", Anywhere, "overhead, overhead factor, disk overhead, storage overhead, index overhead, filesystem overhead"},
	{"horizon", "", Anywhere, "horizon, time horizon, planning horizon, planning time, plan for, forecast, forecast time"},

	{"record.value", "", InTables, "size"},
	{"topic.size", "", InTables, "size, total size, disk size"},

	{"record.value", "", Suggested, "value"},
	{"record.key", "", Suggested, "key"},
	{"record.headers", "", Suggested, "headers"},
	{"record.tombstones", "", Suggested, "tombstones"},
	{"retention.bytes", "", Suggested, "max size"},
	{"segment.ms", "", Suggested, "roll"},
	{"segment.jitter.ms", "", Suggested, "jitter"},
	{"segment.index.bytes", "", Suggested, "index, index size"},
	{"max.message.bytes", "", Suggested, "max record size"},
	{"log.retention.check.interval.ms", "", Suggested, "check interval, retention check interval"},
	{"file.delete.delay.ms", "", Suggested, "delete delay"},
	{"batch.size", "", Suggested, "batch"},
	{"linger.ms", "", Suggested, "linger"},
	{"enable.idempotence", "", Suggested, "idempotence"},
	{"compression.ratio", "", Suggested, "ratio"},
	{"produce.series", "", Suggested, "series"},
	{"burst.rate", "", Suggested, "burst"},
	{"kafka.version", "", Suggested, "version, release"},
	{"horizon", "", Suggested, "time, for, until"},
	{"disk", "", Suggested, "storage, capacity, pvc, pvc size"},
	{"volumes", "", Suggested, "disks, drives"},
	{"add_dir", "", Suggested, "add disk, add disks, add dir, new disk, new disks, new dir, extra disk, extra disks, extra dir, add volume"},
	{"remove_broker", "", Suggested, "drain, drain broker, retire broker, replace broker, decommission, decommission broker, remove brokers"},
	{"timestamp.shift", "", Suggested, "record age, timestamp age, timestamp offset, timestamp skew"},
	{"topic.size", "", Suggested, "used, used size, used disk, used storage, stored"},
	{"oldest.record", "", Suggested, "oldest record"},
	{"remote.outage.tolerated", "", Suggested, "remote outage"},
	{"disk.price", "", Suggested, "price, storage price"},
	{"broker.price", "", Suggested, "server price, instance price"},
	{"placement", "", Suggested, "balance, balanced"},
	{"role", "", Suggested, "leader, follower"},
}

// taught are the spellings of [usualNames] that the manual teaches.
//
//text:no
const taught = "throughput messages message.size retention local.retention segment replicas rf compression growth peak peak.hours keys " +
	"total.keys total.throughput avg.throughput headroom topics"

// synonyms are the words that mean the same as the first of their line. Package figure has those for records, partitions and brokers.
//
//text:no
var synonyms = []string{
	"rate throughput ingress ingest ingested ingestion traffic load volume writes written produce produced bandwidth intake inflow publish published",
	"record logs lines line requests request req transactions transaction txn tx metrics spans span readings samples documents docs",
	"partition parts shards",
	"savings saving saved reduction",
	"replica replication repl rf r copies",
	"retention ttl retain retained",
	"time period duration window",
	"size space length",
	"usage utilization utilisation util fill",
	"max maximum",
	"limit threshold",
	"headroom margin buffer spare slack",
	"rack zone az",
	"distinct unique",
	"tiered tiering",
	"local hot",
	"dirs dir directories",
}

// fillers are the words that do not change which setting a name stands for. Package notation notes an average.
//
//text:no
const fillers = "avg average mean expected estimated est typical sustained steady baseline normal approx target planned number num nb nr n no count of in on the kafka msk " +
	"cfg write incoming inbound input data log"
