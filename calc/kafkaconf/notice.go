package kafkaconf

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
)

// Notice is a message about a file. Text is for people; programs use the other fields.
type Notice struct {
	Line int64 // 0 for the whole file
	Text string
	Key  string // the setting that the message is about, if any

	Effect Effect `json:",omitempty"`
	Kind   Kind   `json:",omitempty"`
	// Subject is the topic of Key, or the file, resource or volume that Kind describes. It may be empty.
	Subject string `json:",omitempty"`
}

func (n Notice) String() string {
	if n.Line == 0 {
		return n.Text
	}
	return fmt.Sprintf("line %d: %s", n.Line, n.Text)
}

// Effect is what a notice means for a verdict.
type Effect uint8

// The effects. Saved plans and an inventory's JSON have their numbers, which are permanent.
const (
	Incomplete Effect = 0 // anything may be missing
	NoCapacity Effect = 1 // only the size of a disk is missing
	NoBrokers  Effect = 2 // only the number of brokers is missing
	NoPools    Effect = 3 // only the number of brokers and their disks are missing
	Conflict   Effect = 4 // Key has two values, and the unused one may fill a disk sooner
	Overridden Effect = 5 // Key has two values, and the unused one cannot fill a disk sooner
	// Harmless input is ignored by Kafka or its tool too, was read completely, or is replaced by an assumption that can
	// only raise the usage.
	Harmless Effect = 6
)

// Kind identifies the notices that a question treats differently from the others.
type Kind uint8

// The kinds. Saved plans and an inventory's JSON have their numbers, which are permanent.
const (
	General         Kind = 0
	UnreadFile      Kind = 1  // the file or object Subject may have storage settings, and was not read
	OtherCluster    Kind = 2  // the resource Subject belongs to a cluster that is not read
	NeedsKustomize  Kind = 3  // the files mean something else after kustomize build
	Unlisted        Kind = 4  // no Kustomization lists the file
	Override        Kind = 5  // the value of Key replaces that of another file
	Unused          Kind = 6  // the question does not use part of the file
	NoInodes        Kind = 7  // the volume Subject has almost no free inodes
	PartialBroker   Kind = 8  // the file shows only part of a broker's configuration
	SomeReplicas    Kind = 9  // the output omits replicas, as with kafka-log-dirs.sh --topic-list
	SomeBrokers     Kind = 10 // the output omits brokers, as with --broker-list
	SomeTopics      Kind = 11 // the output omits topics, as with kafka-topics.sh --topics-with-overrides
	Unexplained     Kind = 12 // the log directory Subject uses more space than the replicas that the file lists
	NewTopic        Kind = 13 // a file declares the topic Subject, which the snapshot does not have
	UnusedNumbers   Kind = 14 // the columns Subject have numbers that are not read, and may be the settings in Key, a list with commas
	UnusedSetting   Kind = 15 // the column Subject is not read, or not in full, and seems to have the settings in Key, each as key or TOPIC:key
	IgnoredKey      Kind = 16 // a broker ignores the name Subject, which stands for its key Key
	Replaced        Kind = 17 // the output replaces an earlier one of the same command
	UnusedVariables Kind = 18 // variables are not applied, and are named after the settings in Key, a list with commas
	SkippedOutput   Kind = 19 // the lines Subject of a paste were not understood, and may have sizes or configs
	EarlierUsage    Kind = 20 // a replaced output shows that the log directory Subject, as BROKER:PATH, used some space
	OfflineDir      Kind = 21 // the log directory Subject is offline, so its replicas are not listed
	TwoMeanings     Kind = 22 // a value of the topic Subject has another meaning, which Key has as key=value
	DeletesRecords  Kind = 23 // a command that is not applied deletes records, of the topic Subject if that is known
	Caveat          Kind = 21 // it holds for every file of this format, so a first screen can leave it out
)

// growing are the settings whose higher values never need less disk space. Their negative values mean no limit.
var growing = []string{
	"retention.ms", "retention.bytes", "local.retention.ms", "local.retention.bytes", "delete.retention.ms", "segment.ms",
	"segment.bytes", "segment.index.bytes", "log.retention.check.interval.ms", "file.delete.delay.ms", "replication.factor",
}

// EffectOfOverride returns the effect of using one value of a setting in place of another. Both are in Kafka's notation.
// An empty value stands for one that is not known.
func EffectOfOverride(key, used, unused string) Effect {
	row, _, known := core.SettingOf(key)
	if used == unused || !known || !row.Followed || row.Group == core.NoEffect {
		return Harmless
	}
	now, errNow := strconv.ParseInt(used, 10, 64)
	other, errOther := strconv.ParseInt(unused, 10, 64)
	if errNow == nil && errOther == nil && slices.Contains(growing, row.Key) && (now < 0 || other >= 0 && now >= other) {
		return Overridden
	}
	return Conflict
}
