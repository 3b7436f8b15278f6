package provider

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

var (
	confluentSegment  = Source{Title: "ThingsBoard issue with Confluent Cloud's error", URL: "https://github.com/thingsboard/thingsboard/issues/10757", Read: ReadOn, Confidence: ExcerptRead}
	confluentReplicas = Source{Title: "ksqlDB issue with Confluent Cloud's error", URL: "https://github.com/confluentinc/ksql/issues/3942", Read: readLater, Confidence: ExcerptRead}
	confluentMessage  = Source{Title: "Confluent issue with Confluent Cloud's error", URL: "https://github.com/confluentinc/ccloud-tools/issues/5", Edition: "2019", Read: readLater, Confidence: ExcerptRead}
	confluentTypes    = Source{Title: "Confluent: cluster types", URL: "https://docs.confluent.io/cloud/current/clusters/cluster-types.html", Read: ReadOn, Confidence: ExcerptRead}
	confluentTopics   = Source{Title: "Confluent: manage topics", URL: "https://docs.confluent.io/cloud/current/topics/manage.html", Read: ReadOn, Confidence: ExcerptRead}
	confluentFreight  = Source{Title: "Confluent: cluster types", URL: "https://docs.confluent.io/cloud/current/clusters/cluster-types.html", Read: readLater, Confidence: Unverified}
	confluentEditable = Source{Title: "Confluent's Terraform provider: confluent_kafka_topic", URL: "https://github.com/confluentinc/terraform-provider-confluent/blob/master/docs/resources/confluent_kafka_topic.md", Edition: "e58ae689", Read: readLater, Confidence: ExcerptRead}
)

// Defaults: confluentTopics, and the documentation of the Terraform resource confluent_kafka_topic.
//
// The minimum segment.ms, the maximum segment.bytes and the message size above Basic are not checked, because no
// source for them was available.
var confluentCloud = Service{
	ID:   "confluent-cloud",
	Name: "Confluent Cloud",
	Plans: []Plan{
		{ID: "basic", Name: "Basic", Upgrades: []string{"standard"}},
		{ID: "standard", Name: "Standard"},
		{ID: "enterprise", Name: "Enterprise"},
		{ID: "dedicated", Name: "Dedicated"},
		{ID: "freight", Name: "Freight", Upgrades: []string{"enterprise"}},
	},
	Defaults: conf.Edits{conf.ReplicationFactor.ToText("3"), conf.SegmentBytes.ToText("100MiB"), conf.MaxMessageBytes.ToText("2097164")},
	Rules: []Rule{
		{ID: "replication.factor", Says: "The replication factor is always 3.", Effect: Refused, Error: "PolicyViolationException",
			Fixed: &Fixed{Key: "replication.factor", Value: "3"}, Source: confluentReplicas,
			Pass: "replication.factor=3", Break: "replication.factor=1"},
		{ID: "editable", Says: "A topic can override only cleanup.policy, retention, the segment size and roll time, the compaction lags, delete.retention.ms, max.message.bytes, min.insync.replicas and the timestamp settings. Other settings keep their defaults, and Terraform fails to update them.", Effect: Changed,
			Fixed: &Fixed{}, Editable: []string{
				"cleanup.policy", "delete.retention.ms", "max.message.bytes", "max.compaction.lag.ms", "min.compaction.lag.ms", "min.insync.replicas",
				"message.timestamp.difference.max.ms", "message.timestamp.before.max.ms", "message.timestamp.after.max.ms", "message.timestamp.type",
				"retention.bytes", "retention.ms", "segment.bytes", "segment.ms",
			}, Source: confluentEditable,
			Pass: "segment.ms=1d compression.type=producer", Break: "compression.type=zstd"},
		{ID: "freight.cleanup.policy", Says: "A Freight cluster does not compact topics.", Plans: []string{"freight"}, Effect: Unconfirmed,
			Bound: &Bound{Key: "cleanup.policy", Least: noLeast, Most: noMost, Without: "compact"}, Source: confluentFreight,
			Doubt: "only some versions of the page state this limit", Pass: "cleanup.policy=delete", Break: "cleanup.policy=compact"},
		{ID: "basic.max.message.bytes", Says: "The maximum max.message.bytes is 8 MiB.", Plans: []string{"basic"}, Effect: Refused, Error: "PolicyViolationException",
			Bound: &Bound{Key: "max.message.bytes", Least: noLeast, Most: int64(8 * units.MiB)}, Source: confluentMessage,
			Pass: "max.message.bytes=8MiB", Break: "max.message.bytes=10MiB"},
		{ID: "segment.bytes", Says: "The minimum segment.bytes is 52,428,800.", Effect: Refused, Error: "PolicyViolationException",
			Bound: &Bound{Key: "segment.bytes", Least: 52_428_800, Most: noMost}, Source: confluentSegment,
			Pass: "segment.bytes=52428800", Break: "segment.bytes=26214400"},
		{ID: "delete.retention.ms", Says: "The maximum delete.retention.ms is 60,566,400,000.", Effect: Refused,
			Bound: &Bound{Key: "delete.retention.ms", Least: noLeast, Most: 60_566_400_000}, Source: confluentTopics,
			Pass: "delete.retention.ms=1d", Break: "delete.retention.ms=800d"},
		{ID: "cleanup.policy.both", Says: "cleanup.policy cannot change directly from delete to compact,delete. Change it to compact first.", Effect: Refused,
			Fixed: &Fixed{Key: "cleanup.policy", From: "delete", To: "compact,delete"}, Source: confluentTopics,
			Pass: "was:cleanup.policy=compact cleanup.policy=compact,delete", Break: "was:cleanup.policy=delete cleanup.policy=compact,delete"},
		{ID: "cleanup.policy.compact", Says: "When cleanup.policy changes from delete to compact, records without a key are deleted.", Effect: Lost,
			Fixed: &Fixed{Key: "cleanup.policy", From: "delete", To: "compact"}, Source: confluentTopics,
			Pass: "was:cleanup.policy=compact cleanup.policy=compact", Break: "was:cleanup.policy=delete cleanup.policy=compact"},
		{ID: "basic.storage", Says: "A Basic cluster stores a maximum of 5 TB before replication. Other cluster types have no storage limit.", Plans: []string{"basic"}, Effect: Refused,
			Bound: &Bound{Key: "stored.total", Least: noLeast, Most: 5_000_000_000_000}, Source: confluentTypes,
			Pass: "retention.bytes=100GiB partitions=10", Break: "retention.bytes=100GiB partitions=60"},
	},
}
