package kafkaconf

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc"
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

// The effects. Their numbers are part of an inventory's JSON.
const (
	Incomplete Effect = iota // anything may be missing
	NoCapacity               // only the size of a disk is missing
	NoBrokers                // only the number of brokers is missing
	NoPools                  // only the number of brokers and their disks are missing
	Conflict                 // Key has two values, and the unused one may fill a disk sooner
	Overridden               // Key has two values, and the unused one cannot fill a disk sooner
	// Harmless input is ignored by Kafka or its tool too, was read completely, or is replaced by an assumption that can
	// only raise the usage.
	Harmless
)

// Kind identifies the notices that a question treats differently from the others.
type Kind uint8

// The kinds. Their numbers are part of an inventory's JSON.
const (
	General        Kind = iota
	UnreadFile          // the file or object Subject may have storage settings, and was not read
	OtherCluster        // the resource Subject belongs to a cluster that is not read
	NeedsKustomize      // the files mean something else after kustomize build
	Unlisted            // no Kustomization lists the file
	Override            // the value of Key replaces that of another file
	Unused              // the question does not use part of the file
	NoInodes            // the volume Subject has almost no free inodes
	PartialBroker       // the file shows only part of a broker's configuration
	SomeReplicas        // the output omits replicas, as with kafka-log-dirs.sh --topic-list
	SomeBrokers         // the output omits brokers, as with --broker-list
	SomeTopics          // the output omits topics, as with kafka-topics.sh --topics-with-overrides
	Unexplained         // the log directory Subject uses more space than the replicas that the file lists
	NewTopic            // a file declares the topic Subject, which the snapshot does not have
	UnusedNumbers       // the columns Subject have numbers that are not read, and may be the settings in Key, a list with commas
	UnusedSetting       // the column Subject is not read, or not in full, and seems to have the settings in Key, each as key or TOPIC:key
	IgnoredKey          // a broker ignores the name Subject, which stands for its key Key
)

// growing are the settings whose higher values never need less disk space. Their negative values mean no limit.
var growing = []string{
	"retention.ms", "retention.bytes", "local.retention.ms", "local.retention.bytes", "delete.retention.ms", "segment.ms",
	"segment.bytes", "segment.index.bytes", "log.retention.check.interval.ms", "file.delete.delay.ms", "replication.factor",
}

// EffectOfOverride returns the effect of using one value of a setting in place of another. Both are in Kafka's notation.
// An empty value stands for one that is not known.
func EffectOfOverride(key, used, unused string) Effect {
	row, _, known := calc.SettingOf(key)
	if used == unused || !known || !row.Followed || row.Group == calc.NoEffect {
		return Harmless
	}
	now, errNow := strconv.ParseInt(used, 10, 64)
	other, errOther := strconv.ParseInt(unused, 10, 64)
	if errNow == nil && errOther == nil && slices.Contains(growing, row.Key) && (now < 0 || other >= 0 && now >= other) {
		return Overridden
	}
	return Conflict
}
