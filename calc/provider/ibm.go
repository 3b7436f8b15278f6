package provider

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// Sources: the service's documentation, whose source is public in the repository ibm-cloud-docs/EventStreams.
var (
	ibmReserved = Source{Title: "IBM Cloud: Understanding reserved disk usage", URL: "https://cloud.ibm.com/docs/EventStreams?topic=EventStreams-ES_understanding_reserved_disk_usage", Edition: "2024-03-15", Read: ReadOn, Confidence: PageRead}
	ibmQuotas   = Source{Title: "IBM Cloud: How Event Streams uses limits and quotas", URL: "https://cloud.ibm.com/docs/EventStreams?topic=EventStreams-kafka_quotas", Edition: "2025-03-11", Read: ReadOn, Confidence: PageRead}
	// ibmQuotasUnclear is for limits on which that page contradicts itself.
	ibmQuotasUnclear = Source{Title: "IBM Cloud: How Event Streams uses limits and quotas", URL: "https://cloud.ibm.com/docs/EventStreams?topic=EventStreams-kafka_quotas", Edition: "2025-03-11", Read: ReadOn, Confidence: Unverified}
	ibmScaling       = Source{Title: "IBM Cloud: Scaling Enterprise plan capacity", URL: "https://cloud.ibm.com/docs/EventStreams?topic=EventStreams-ES_scaling_capacity", Edition: "2025-11-07", Read: ReadOn, Confidence: PageRead}
	ibmFAQ           = Source{Title: "IBM Cloud: Event Streams FAQs", URL: "https://cloud.ibm.com/docs/EventStreams?topic=EventStreams-faqs", Edition: "2025-02-28", Read: ReadOn, Confidence: PageRead}
	ibmGen2          = Source{Title: "IBM Cloud: How Event Streams Gen2 uses limits and quotas", URL: "https://cloud.ibm.com/docs/EventStreams-gen2?topic=EventStreams-gen2-kafka_quotas", Read: ReadOn, Confidence: ExcerptRead}
)

// ibmPairs lists the storage sizes that each throughput level offers.
//
// The source writes sizes in TB, and 2048 as the value to order for 2 TB. It does not say whether 2 TB is 2×10¹² bytes
// or 2 TiB. Both readings match a pair, and limits are calculated from the size that the user specified.
var ibmPairs = []Pairing{
	{"throughput", "150", []string{"2TB", "4TB", "6TB", "8TB", "10TB", "12TB"}},
	{"throughput", "300", []string{"4TB", "8TB", "12TB"}},
	{"throughput", "450", []string{"6TB", "12TB"}},
}

// mb is a decimal megabyte, in which IBM writes throughput.
const mb = 1_000_000

const gigabyte = 1000 * mb

var ibmEventStreams = Service{
	ID:   "ibm-event-streams",
	Name: "IBM Event Streams",
	Plans: []Plan{
		{ID: "enterprise", Name: "Enterprise", Options: conf.Edits{{Key: "throughput", Value: "150"}}},
		{ID: "standard", Name: "Standard", Upgrades: []string{"enterprise"}},
		{ID: "lite", Name: "Lite", Defaults: conf.Edits{conf.RetentionBytes.ToText("100MB")}, Upgrades: []string{"standard", "enterprise"}},
		{ID: "gen2", Name: "Enterprise Gen2"},
	},
	Defaults: conf.Edits{
		conf.RetentionBytes.ToText("1GiB"), conf.SegmentBytes.ToText("512MiB"), conf.SegmentIndexBytes.ToText("10MiB"),
		conf.RetentionMs.ToText("24h"), conf.SegmentMs.ToText("7d"), conf.ReplicationFactor.ToText("3"),
	},
	Aliases: []core.Pair{
		{Key: "log.segment.size", Value: "segment.bytes"}, {Key: "segment.size", Value: "segment.bytes"},
		{Key: "segment.index.size", Value: "segment.index.bytes"}, {Key: "log.segment.index.size", Value: "segment.index.bytes"},
	},
	Rules: []Rule{
		{ID: "retention.bytes", Says: "retention.bytes must be between 100 KiB and 2 TiB.", Plans: []string{"enterprise", "gen2"}, When: Deleting, Effect: Refused,
			Bound: &Bound{Key: "retention.bytes", Least: int64(100 * units.KiB), Most: int64(2 * units.TiB)}, Source: ibmFAQ,
			Pass: "retention.bytes=50GiB", Break: "retention.bytes=3TiB"},
		{ID: "segment.bytes", Says: "segment.bytes must be between 100 KiB and 2 TiB. Kafka's own maximum is 2147483647 bytes.", Plans: []string{"enterprise", "gen2"}, Effect: Refused,
			Bound: &Bound{Key: "segment.bytes", Least: int64(100 * units.KiB), Most: int64(2 * units.TiB)}, Source: ibmFAQ,
			Pass: "kafka.version=3.9 segment.bytes=1GiB", Break: "kafka.version=3.9 segment.bytes=50KiB"},
		{ID: "segment.index.bytes", Says: "segment.index.bytes must be between 100 KiB and 1 TiB. Kafka's own maximum is 2147483647 bytes.", Plans: []string{"enterprise", "gen2"}, Effect: Refused,
			Bound: &Bound{Key: "segment.index.bytes", Least: int64(100 * units.KiB), Most: int64(units.TiB)}, Source: ibmFAQ,
			Pass: "segment.index.bytes=1MiB", Break: "segment.index.bytes=50KiB"},
		{ID: "segment.ms", Says: "segment.ms must be between 5 minutes and 30 days.", Effect: Refused,
			Bound: &Bound{Key: "segment.ms", Least: int64(5 * units.Minute), Most: int64(30 * units.Day)}, Source: ibmFAQ,
			Pass: "segment.ms=1d", Break: "segment.ms=1min"},
		{ID: "standard.retention.bytes", Says: "retention.bytes must be between 100 KiB and 1 GiB.", Plans: []string{"standard"}, When: Deleting, Effect: Refused,
			Bound: &Bound{Key: "retention.bytes", Least: int64(100 * units.KiB), Most: int64(units.GiB)}, Source: ibmFAQ,
			Pass: "plan=standard retention.bytes=1GiB", Break: "plan=standard retention.bytes=2GiB"},
		{ID: "standard.segment.bytes", Says: "segment.bytes must be between 100 KiB and 512 MiB.", Plans: []string{"standard"}, Effect: Refused,
			Bound: &Bound{Key: "segment.bytes", Least: int64(100 * units.KiB), Most: int64(512 * units.MiB)}, Source: ibmFAQ,
			Pass: "plan=standard segment.bytes=512MiB", Break: "plan=standard segment.bytes=1GiB"},
		{ID: "standard.segment.index.bytes", Says: "segment.index.bytes must be between 100 KiB and 100 MiB.", Plans: []string{"standard"}, Effect: Refused,
			Bound: &Bound{Key: "segment.index.bytes", Least: int64(100 * units.KiB), Most: int64(100 * units.MiB)}, Source: ibmFAQ,
			Pass: "plan=standard segment.index.bytes=10MiB", Break: "plan=standard segment.index.bytes=200MiB"},
		{ID: "standard.retention.ms", Says: "retention.ms must be between 1 hour and 30 days, in whole hours.", Plans: []string{"standard", "lite"}, When: Deleting, Effect: Refused,
			Bound: &Bound{Key: "retention.ms", Least: int64(units.Hour), Most: int64(30 * units.Day), Step: int64(units.Hour)}, Source: ibmFAQ,
			Pass: "plan=standard retention.ms=36h", Break: "plan=standard retention.ms=90min"},
		{ID: "replication.factor", Says: "The replication factor is always 3.", Effect: Refused,
			Fixed: &Fixed{Key: "replication.factor", Value: "3"}, Source: ibmReserved,
			Pass: "replication.factor=3", Break: "replication.factor=2"},
		{ID: "min.insync.replicas", Says: "min.insync.replicas is always 2.", Effect: Refused,
			Fixed: &Fixed{Key: "min.insync.replicas", Value: "2"}, Source: ibmFAQ,
			Pass: "min.insync.replicas=2", Break: "min.insync.replicas=1"},
		{ID: "editable", Says: "A topic can override only cleanup.policy, retention.ms, retention.bytes, segment.bytes, segment.index.bytes and segment.ms. The maximum message size is fixed at 1 MB.", Effect: Refused,
			Fixed: &Fixed{}, Editable: []string{"cleanup.policy", "retention.ms", "retention.bytes", "segment.bytes", "segment.index.bytes", "segment.ms"}, Source: ibmFAQ,
			Pass: "segment.ms=1d min.insync.replicas=2 linger.ms=20", Break: "max.message.bytes=10MiB"},
		{ID: "compact.retention", Says: "With cleanup.policy=compact, the service reserves 1 GiB per partition and ignores the retention settings.", When: OnlyKeys, Effect: Ignored,
			Fixed: &Fixed{Key: "retention.bytes", Unset: true}, Source: ibmReserved,
			Pass: "cleanup.policy=compact,delete retention.bytes=50GiB", Break: "cleanup.policy=compact retention.bytes=50GiB"},
		{ID: "compact.retention.ms", Says: "With cleanup.policy=compact, retention.ms has no effect.", When: OnlyKeys, Effect: Ignored,
			Fixed: &Fixed{Key: "retention.ms", Unset: true}, Source: ibmReserved,
			Pass: "cleanup.policy=delete retention.ms=1d", Break: "cleanup.policy=compact retention.ms=1d"},
		{ID: "reserved", Says: "The service reserves retention.bytes + segment.bytes + 2 × segment.index.bytes × (⌊retention.bytes ÷ segment.bytes⌋ + 1) per partition, excluding replicas. " +
			"With cleanup.policy=compact it reserves 1 GB (read as 1 GiB). It rejects new topics and partitions that would reserve more than 90 % of the instance's storage.", Plans: []string{"enterprise", "gen2"}, Effect: Refused, Error: "PolicyViolation",
			Reservation: &Reservation{Retention: true, Segments: 1, Indexes: 2, OnlyKeys: units.GiB, Of: "storage", Percent: 90}, Source: ibmReserved,
			Pass: "storage=2TB partitions=32 retention.bytes=50GiB segment.bytes=1GiB", Break: "storage=2TB partitions=33 retention.bytes=50GiB segment.bytes=1GiB"},
		{ID: "pair", Says: "Storage depends on throughput. 150 MB/s offers 2, 4, 6, 8, 10 or 12 TB. 300 MB/s offers 4, 8 or 12 TB. 450 MB/s offers 6 or 12 TB.", Plans: []string{"enterprise"}, Effect: Refused,
			Bound: &Bound{Key: "storage", Least: noLeast, Most: noMost, With: ibmPairs}, Source: ibmScaling,
			Pass: "throughput=300 storage=8TB", Break: "throughput=300 storage=6TB"},
		{ID: "throughput", Says: "Throughput is 150, 300 or 450 MB/s.", Plans: []string{"enterprise"}, Effect: Refused,
			Bound: &Bound{Key: "throughput", Least: noLeast, Most: noMost, OneOf: []string{"150", "300", "450"}}, Source: ibmScaling,
			Pass: "throughput=450", Break: "throughput=200"},
		{ID: "storage.shrink", Says: "Storage cannot be reduced.", Plans: []string{"enterprise"}, Effect: Refused,
			Fixed: &Fixed{Key: "storage", May: OnlyUp}, Source: ibmScaling,
			Pass: "was:storage=2TB storage=4TB partitions=1", Break: "was:storage=4TB storage=2TB partitions=1"},
		{ID: "throughput.shrink", Says: "Throughput cannot be reduced.", Plans: []string{"enterprise"}, Effect: Refused,
			Fixed: &Fixed{Key: "throughput", May: OnlyUp}, Source: ibmScaling,
			Pass: "was:throughput=150 throughput=300 storage=4TB partitions=1", Break: "was:throughput=300 throughput=150 storage=4TB partitions=1"},
		{ID: "traffic.150", Says: "With 150 MB/s of throughput, the maximum ingress is 75 MB/s.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "150"}, Effect: Slowed,
			Bound: &Bound{Key: "traffic.total", Least: noLeast, Most: 75 * mb}, Source: ibmQuotas,
			Pass: "throughput=150 produce=1MB/s retention.ms=1h partitions=67", Break: "throughput=150 produce=1MB/s retention.ms=1h partitions=82"},
		{ID: "traffic.300", Says: "With 300 MB/s of throughput, the maximum ingress is 150 MB/s.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "300"}, Effect: Slowed,
			Bound: &Bound{Key: "traffic.total", Least: noLeast, Most: 150 * mb}, Source: ibmQuotas,
			Pass: "throughput=300 produce=1MB/s retention.ms=1h partitions=135", Break: "throughput=300 produce=1MB/s retention.ms=1h partitions=165"},
		{ID: "traffic.450", Says: "With 450 MB/s of throughput, the maximum ingress is 225 MB/s.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "450"}, Effect: Slowed,
			Bound: &Bound{Key: "traffic.total", Least: noLeast, Most: 225 * mb}, Source: ibmQuotas,
			Pass: "throughput=450 produce=1MB/s retention.ms=1h partitions=202", Break: "throughput=450 produce=1MB/s retention.ms=1h partitions=247"},
		{ID: "traffic.150.advised", Says: "With 150 MB/s of throughput, the recommended maximum for sustained ingress is 50 MB/s.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "150"}, Effect: Advised,
			Bound: &Bound{Key: "traffic.total.mean", Least: noLeast, Most: 50 * mb}, Source: ibmQuotas,
			Pass: "throughput=150 produce=1MB/s retention.ms=1h partitions=45", Break: "throughput=150 produce=1MB/s retention.ms=1h partitions=55"},
		{ID: "traffic.300.advised", Says: "With 300 MB/s of throughput, the recommended maximum for sustained ingress is 100 MB/s.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "300"}, Effect: Advised,
			Bound: &Bound{Key: "traffic.total.mean", Least: noLeast, Most: 100 * mb}, Source: ibmQuotas,
			Pass: "throughput=300 produce=1MB/s retention.ms=1h partitions=90", Break: "throughput=300 produce=1MB/s retention.ms=1h partitions=110"},
		{ID: "traffic.450.advised", Says: "With 450 MB/s of throughput, the recommended maximum for sustained ingress is 150 MB/s.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "450"}, Effect: Advised,
			Bound: &Bound{Key: "traffic.total.mean", Least: noLeast, Most: 150 * mb}, Source: ibmQuotas,
			Pass: "throughput=450 produce=1MB/s retention.ms=1h partitions=135", Break: "throughput=450 produce=1MB/s retention.ms=1h partitions=165"},
		{ID: "partitions.150", Says: "With 150 MB/s of throughput, the maximum is 3,000 partitions.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "150"}, Effect: Advised,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 3000}, Source: ibmQuotasUnclear,
			Doubt: "a footnote on the same page allows 3,000 partitions per 2 TB of storage instead, up to 18,000 at 12 TB",
			Pass:  "throughput=150 partitions=3000", Break: "throughput=150 partitions=3001"},
		{ID: "partitions.300", Says: "With 300 MB/s of throughput, the maximum is 6,000 partitions.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "300"}, Effect: Advised,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 6000}, Source: ibmQuotasUnclear,
			Doubt: "a footnote on the same page allows 3,000 partitions per 2 TB of storage instead, up to 18,000 at 12 TB",
			Pass:  "throughput=300 partitions=6000", Break: "throughput=300 partitions=6001"},
		{ID: "partitions.450", Says: "With 450 MB/s of throughput, the maximum is 9,000 partitions.", Plans: []string{"enterprise"}, If: conf.Edit{Key: "throughput", Value: "450"}, Effect: Advised,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 9000}, Source: ibmQuotasUnclear,
			Doubt: "a footnote on the same page allows 3,000 partitions per 2 TB of storage instead, up to 18,000 at 12 TB",
			Pass:  "throughput=450 partitions=9000", Break: "throughput=450 partitions=9001"},
		{ID: "partitions", Says: "No instance can have more than 18,000 partitions.", Plans: []string{"enterprise"}, Effect: Refused,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 18_000}, Source: ibmQuotas,
			Pass: "throughput=450 partitions=9000", Break: "throughput=450 partitions=18001"},
		{ID: "gen2.partitions", Says: "The maximum is 3,000 partitions.", Plans: []string{"gen2"}, Effect: Refused,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 3000}, Source: ibmGen2,
			Pass: "plan=gen2 partitions=3000", Break: "plan=gen2 partitions=3001"},
		{ID: "gen2.traffic", Says: "The guaranteed throughput is 100 MB/s: 50 MB/s of ingress and 50 MB/s of egress.", Plans: []string{"gen2"}, Effect: Slowed,
			Bound: &Bound{Key: "traffic.total", Least: noLeast, Most: 50 * mb}, Source: ibmGen2,
			Pass: "plan=gen2 produce=1MB/s partitions=40 retention.ms=1h", Break: "plan=gen2 produce=1MB/s partitions=60 retention.ms=1h"},
		{ID: "standard.partitions", Says: "The maximum is 100 partitions.", Plans: []string{"standard"}, Effect: Refused,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 100}, Source: ibmQuotas,
			Pass: "plan=standard partitions=100", Break: "plan=standard partitions=101"},
		{ID: "standard.traffic", Says: "The maximum ingress is 20 MB/s per instance.", Plans: []string{"standard"}, Effect: Slowed,
			Bound: &Bound{Key: "traffic.total", Least: noLeast, Most: 20 * mb}, Source: ibmQuotas,
			Pass: "plan=standard produce=500kB/s partitions=30 retention.ms=1h", Break: "plan=standard produce=900kB/s partitions=30 retention.ms=1h"},
		{ID: "standard.traffic.partition", Says: "The maximum ingress is 1 MB/s per partition.", Plans: []string{"standard"}, Effect: Slowed,
			Bound: &Bound{Key: "traffic.partition", Least: noLeast, Most: 1 * mb}, Source: ibmQuotas,
			Pass: "plan=standard produce=900kB/s retention.ms=1h", Break: "plan=standard produce=2MB/s retention.ms=1h"},
		{ID: "lite.partitions", Says: "The maximum is one partition.", Plans: []string{"lite"}, Effect: Refused,
			Bound: &Bound{Key: "partitions.total", Least: noLeast, Most: 1}, Source: ibmQuotas,
			Pass: "plan=lite partitions=1", Break: "plan=lite partitions=2"},
		{ID: "lite.retention.bytes", Says: "The partition retains a maximum of 100 MB.", Plans: []string{"lite"}, When: Deleting, Effect: Refused,
			Bound: &Bound{Key: "retention.bytes", Least: noLeast, Most: 100 * mb}, Source: ibmQuotas,
			Pass: "plan=lite retention.bytes=100MB", Break: "plan=lite retention.bytes=1GB"},
		{ID: "lite.traffic", Says: "The recommended maximum ingress is 100 KB/s.", Plans: []string{"lite"}, Effect: Advised,
			Bound: &Bound{Key: "traffic.total", Least: noLeast, Most: 100_000}, Source: ibmQuotas,
			Pass: "plan=lite produce=50kB/s retention.ms=1h", Break: "plan=lite produce=200kB/s retention.ms=1h"},
	},
}
