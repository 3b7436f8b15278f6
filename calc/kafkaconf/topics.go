package kafkaconf

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// topicLabels are the fields that kafka-topics.sh --describe prints.
//
//text:no
var topicLabels = []string{
	"Adding Replicas:", "Removing Replicas:", "LastKnownElr:", "PartitionCount:", "ReplicationFactor:", "MarkedForDeletion:",
	"Partition:", "Replicas:", "TopicId:", "Configs:", "Leader:", "Topic:", "Isr:", "Elr:", "Offline:", "Observers:",
}

// topicFields splits a trimmed line of kafka-topics.sh --describe into its fields. Tabs separate the fields, or spaces in
// a paste from a terminal.
func topicFields(line string) (fields map[string]string, ok bool) {
	if !strings.HasPrefix(line, "Topic:") {
		return nil, false
	}
	fields = map[string]string{}
	name, start := "", 0
	for i := 0; i < len(line); i++ {
		if line[i] < 'A' || line[i] > 'Z' || i > 0 && line[i-1] != '\t' && line[i-1] != ' ' {
			continue
		}
		for _, label := range topicLabels {
			if strings.HasPrefix(line[i:], label) {
				fields[name] = strings.TrimSpace(line[start:i])
				name, start = strings.TrimSuffix(label, ":"), i+len(label)
				i = start - 1
				break
			}
		}
	}
	fields[name] = strings.TrimSpace(line[start:])
	// A second topic on the same line means that the line ends were lost.
	return fields, fields["Topic"] != "" && len(fields) > 2 && strings.Count(line, "Topic:") == 1
}

// topicRecord reads a line of kafka-topics.sh --describe. During a reassignment, a partition's replicas include both those
// being added and those being removed.
func (d *describeReader) topicRecord(fields map[string]string, line string, number int) {
	t := d.openTopic(fields["Topic"], number)
	t.coverage = max(t.coverage, coversSome)
	if _, partition := fields["Partition"]; partition {
		d.partitionLine(t, fields, number)
		return
	}
	if before := d.headerLines[t.Name]; before > 0 {
		defer d.warnOfReplacedTopic(*t, t, number, before)
		t.Replicas, t.Config = nil, map[string]Value{}
	}
	d.headerLines[t.Name] = number
	if _, listed := fields["Configs"]; listed && len(t.Config) > 0 {
		d.listedAgain[d.topic] = number
	}
	if _, ok := core.ParseTopicID(fields["TopicId"]); ok {
		t.ID = fields["TopicId"]
	}
	for _, f := range []struct {
		label string
		into  **int64
	}{{"PartitionCount", &t.Partitions}, {"ReplicationFactor", &t.Replication}} {
		text, given := fields[f.label]
		if !given {
			d.reader.warn(Incomplete, number, "topic %s: %s is missing; the line may be truncated", clipped(t.Name), f.label)
			continue
		}
		n, err := strconv.ParseInt(text, 10, 32)
		if err != nil || n < 0 {
			d.reader.warn(Incomplete, number, "topic %s: invalid %s %s", clipped(t.Name), f.label, quoted(text))
			continue
		}
		*f.into = &n
	}
	// Releases that print no space after the colon read the overrides alone, from ZooKeeper.
	if _, listed := fields["Configs"]; listed && strings.HasPrefix(line, "Topic: ") {
		t.coverage = max(t.coverage, coversTopicList)
	}
	d.pairs(fields["Configs"], number, func(g given) {
		g.origin, g.reported = OriginUnclear, true
		d.topicSetting(g)
	})
}

// warnOfReplacedTopic warns that a topic is listed again, and of each setting in which the two entries differ.
func (d *describeReader) warnOfReplacedTopic(old Topic, t *Topic, line, oldLine int) {
	d.reader.warn(Harmless, line, "duplicate topic %s: this entry replaces line %d", clipped(t.Name), oldLine)
	was, now := old.values(), t.values()
	both := maps.Clone(was)
	maps.Copy(both, now)
	for _, key := range slices.Sorted(maps.Keys(both)) {
		if n := override(line, t.Name, key, now[key], was[key]); n.Effect != Harmless {
			d.reader.notice(n, "topic %s: %s differs from line %d", clipped(t.Name), key, oldLine)
		}
	}
}

// values returns the counts and settings of a topic as text.
func (t *Topic) values() map[string]string {
	all := map[string]string{}
	for key, v := range t.Config {
		all[key] = v.String()
	}
	for key, count := range map[string]*int64{"partitions": t.Partitions, "replication.factor": t.Replication} {
		if count != nil {
			all[key] = strconv.FormatInt(*count, 10)
		}
	}
	return all
}

func (d *describeReader) checkPartitionCounts() {
	for _, t := range d.reader.result.Read.Topics {
		switch listed := len(t.Replicas); {
		case listed == 0:
		case t.Partitions == nil && d.headerLines[t.Name] == 0:
			d.reader.warn(Incomplete, int(t.Line), "topic %s: the line with PartitionCount and Configs is missing, so its settings are unknown", clipped(t.Name))
		case t.Partitions != nil && int64(listed) < *t.Partitions:
			d.reader.warn(Incomplete, d.headerLines[t.Name], "topic %s: PartitionCount is %d, but the file lists %s; all are simulated, but not with their real placement",
				clipped(t.Name), *t.Partitions, textfmt.Count(listed, "partition", "partitions"))
		case t.Partitions != nil && int64(listed) != *t.Partitions:
			d.reader.warn(Incomplete, d.headerLines[t.Name], "topic %s: PartitionCount is %d, but the file lists %s", clipped(t.Name), *t.Partitions, textfmt.Count(listed, "partition", "partitions"))
		}
	}
}

// maxReplicas is the limit on the replicas of one partition.
const maxReplicas = 1000

func (d *describeReader) partitionLine(t *Topic, fields map[string]string, number int) {
	partition, err := strconv.ParseInt(fields["Partition"], 10, 32)
	if err != nil || partition < 0 {
		d.reader.warn(Incomplete, number, "topic %s: invalid partition number %s", clipped(t.Name), quoted(fields["Partition"]))
		return
	}
	var ids []int32
	for text := range strings.SplitSeq(fields["Replicas"], ",") {
		id, err := strconv.ParseInt(strings.TrimSpace(text), 10, 32)
		if err != nil || id < 0 || len(ids) == maxReplicas {
			d.reader.warn(Incomplete, number, "topic %s: invalid replica list %s of partition %d", clipped(t.Name), quoted(fields["Replicas"]), partition)
			return
		}
		ids = append(ids, int32(id))
	}
	if _, again := t.Replicas[int32(partition)]; again {
		d.reader.warn(Harmless, number, "topic %s: duplicate partition %d; the last entry is used", clipped(t.Name), partition)
	}
	if t.Replicas == nil {
		t.Replicas = map[int32][]int32{}
	}
	t.Replicas[int32(partition)] = ids
	t.readState(int32(partition), fields)
}

// readState notes the replicas of a partition that are out of sync, and whether it is being reassigned.
//
//text:no
func (t *Topic) readState(partition int32, fields map[string]string) {
	delete(t.OutOfSync, partition)
	delete(t.Reassigning, partition)
	delete(t.Adding, partition)
	delete(t.Removing, partition)
	isr, listed := fields["Isr"]
	inSync := slices.Collect(textfmt.SplitList(isr))
	leaderless := fields["Leader"] == "none" || fields["Leader"] == "-1"
	for _, id := range t.Replicas[partition] {
		if leaderless || listed && !slices.Contains(inSync, strconv.Itoa(int(id))) {
			if t.OutOfSync == nil {
				t.OutOfSync = map[int32][]int32{}
			}
			t.OutOfSync[partition] = append(t.OutOfSync[partition], id)
		}
	}
	if fields["Adding Replicas"]+fields["Removing Replicas"] != "" {
		if t.Reassigning == nil {
			t.Reassigning, t.Adding, t.Removing = map[int32]bool{}, map[int32][]int32{}, map[int32][]int32{}
		}
		t.Reassigning[partition] = true
		t.Adding[partition] = namedIn(fields["Adding Replicas"], t.Replicas[partition])
		t.Removing[partition] = namedIn(fields["Removing Replicas"], t.Replicas[partition])
	}
}

// namedIn returns those of some brokers that a list such as "1,3" has.
func namedIn(list string, brokers []int32) []int32 {
	named := slices.Collect(textfmt.SplitList(list))
	return slices.DeleteFunc(slices.Clone(brokers), func(id int32) bool { return !slices.Contains(named, strconv.Itoa(int(id))) })
}
