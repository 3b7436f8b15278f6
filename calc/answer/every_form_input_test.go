package answer_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// clusterForm is one way to enter a running cluster.
type clusterForm struct {
	name string
	// files returns the files with its measured sizes, and the settings that those lack. It is nil for a typed form.
	files             func(fluidCluster) (string, []inventory.Source)
	isTiered, hasPeak bool
	isPlaced          bool // the files show the brokers of each replica
	// With isUsage, disk.used stands for the last topic. With isOneTopic, there is no other.
	isUsage, isOneTopic, isSmall bool
}

var clusterForms = []clusterForm{
	{name: "typed"},
	{name: "one topic", isOneTopic: true},
	{name: "tiered", isTiered: true},
	{name: "daily peak", hasPeak: true},
	{name: "disk.used", isUsage: true, isOneTopic: true},
	{name: "disk.used of small disks", isUsage: true, isOneTopic: true, isSmall: true},
	{name: "disk.used and a topic", isUsage: true},
	{name: "spreadsheet", files: fluidCluster.spreadsheet},
	{name: "tools", files: fluidCluster.toolOutput, isPlaced: true},
	{name: "script", files: fluidCluster.scriptOutput, isPlaced: true},
	{name: "snapshot", files: fluidCluster.snapshot, isPlaced: true},
}

// describable returns an equally full cluster that the form can describe. A topic that it does not name has no name.
func (f clusterForm) describable(c fluidCluster) fluidCluster {
	first, last := c.topics[0], c.topics[1]
	if f.isUsage || f.isOneTopic {
		last.name = ""
	}
	c.topics = []fluidTopic{first, last}
	if f.isOneTopic {
		last.rate += first.rate * float64(first.hours) / float64(last.hours)
		c.topics = []fluidTopic{last}
	}
	if f.isSmall {
		c.scale(0.1)
		c.disk /= 10
	}
	return c
}

// weight returns the throughput of an hour, relative to the average. The first 4 hours of a day with a peak have 4 times that of the others.
func (f clusterForm) weight(hour int) float64 {
	switch {
	case !f.hasPeak:
		return 1
	case (hour%24+24)%24 < 4:
		return 4 / 1.5
	}
	return 1 / 1.5
}

func (t fluidTopic) set(format string, args ...any) string {
	return strings.TrimPrefix(t.name+":", ":") + fmt.Sprintf(format, args...) + " "
}

func (f clusterForm) retention(t fluidTopic) string {
	if f.isTiered {
		return t.set("local.retention.ms=%dh", t.hours)
	}
	return t.set("retention.ms=%dh", t.hours)
}

func (f clusterForm) topic(t fluidTopic) string {
	settings := f.retention(t) + t.set("partitions=%d", t.partitions) + t.set("throughput=%.0fB/s", t.rate*f.weight(12))
	if f.hasPeak {
		settings += t.set("topic.peak=%.0fB/s", t.rate*f.weight(0)) + t.set("topic.peak.hours=4h")
	}
	return settings
}

func (f clusterForm) enter(c fluidCluster) (settings string, files []inventory.Source) {
	if f.files != nil {
		return f.files(c)
	}
	settings = fmt.Sprintf("brokers=%d disk=%.0fB replicas=%d ", c.brokers, c.disk, c.replicas)
	if f.isTiered {
		settings += "remote.storage.enable=true retention.ms=20d "
	}
	for _, t := range c.topics {
		if f.isUsage && t.name == "" {
			settings += "disk.used=60% " + f.retention(t)
		} else {
			settings += f.topic(t)
		}
	}
	return settings, nil
}

// The measured forms show each partition halfway between two deletions, with records of 1 kB.
const fluidRecord, fluidLogStart = 1000, 1_000_000_000

var fluidNow = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func (t fluidTopic) rollTime() time.Duration {
	return min(time.Duration(float64(units.GiB)*float64(t.partitions)/t.rate)*time.Second, 7*24*time.Hour)
}

func (t fluidTopic) age() time.Duration { return time.Duration(t.hours)*time.Hour + t.rollTime()/2 }

// written returns what one partition receives in some time.
func (t fluidTopic) written(d time.Duration) int64 {
	return int64(t.rate * d.Seconds() / float64(t.partitions))
}

func (t fluidTopic) size() int64 { return t.written(t.age()) }

func (t fluidTopic) retentionMs() string { return fmt.Sprint(t.hours * 3_600_000) }

func (c fluidCluster) brokersOf(partition int) (ids []int) {
	for k := range c.replicas {
		ids = append(ids, (partition+k)%c.brokers+1)
	}
	return ids
}

// eachReplica visits the replicas of a broker.
func (c fluidCluster) eachReplica(broker int, visit func(t fluidTopic, directory string)) {
	for _, t := range c.topics {
		for n := range t.partitions {
			if slices.Contains(c.brokersOf(n), broker) {
				visit(t, fmt.Sprint(t.name, "-", n))
			}
		}
	}
}

func (c fluidCluster) used(broker int) (size int64) {
	c.eachReplica(broker, func(t fluidTopic, _ string) { size += t.size() })
	return size
}

func fluidJSON(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

func (c fluidCluster) spreadsheet() (string, []inventory.Source) {
	table := "topic,partitions,replicas,retention.ms,size\n"
	for _, t := range c.topics {
		table += fmt.Sprintf("%s,%d,%d,%s,%dB\n", t.name, t.partitions, c.replicas, t.retentionMs(), t.size()*int64(t.partitions*c.replicas))
	}
	return fmt.Sprintf("brokers=%d disk=%.0fB", c.brokers, c.disk), []inventory.Source{{Name: "sizes.csv", Data: []byte(table)}}
}

func (c fluidCluster) describedTopics() (text string) {
	for _, t := range c.topics {
		text += fmt.Sprintf("Topic: %s\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: segment.bytes=%d,segment.ms=604800000,retention.ms=%s\n",
			t.name, t.partitions, c.replicas, int64(units.GiB), t.retentionMs())
		for n := range t.partitions {
			ids := strings.Trim(fluidJSON(c.brokersOf(n)), "[]")
			text += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: %d\tReplicas: %s\tIsr: %[4]s\n", t.name, n, c.brokersOf(n)[0], ids)
		}
	}
	return text
}

func (c fluidCluster) describedLogDirs() string {
	var brokers []object
	for id := 1; id <= c.brokers; id++ {
		var partitions []object
		c.eachReplica(id, func(t fluidTopic, directory string) {
			partitions = append(partitions, object{"partition": directory, "size": t.size(), "offsetLag": 0, "isFuture": false})
		})
		brokers = append(brokers, object{"broker": id, "logDirs": []object{{"logDir": "/data/kafka", "error": nil, "partitions": partitions}}})
	}
	return fluidJSON(object{"version": 1, "brokers": brokers}) + "\n"
}

func (c fluidCluster) toolOutput() (string, []inventory.Source) {
	files := []inventory.Source{{Name: "topics.txt", Data: []byte(c.describedTopics())}, {Name: "log-dirs.txt", Data: []byte(c.describedLogDirs())}}
	return fmt.Sprintf("disk=%.0fB", c.disk), files
}

// scriptOutput returns what collect.sh prints on each broker.
func (c fluidCluster) scriptOutput() (_ string, files []inventory.Source) {
	for id := 1; id <= c.brokers; id++ {
		var out strings.Builder
		total, used := int64(c.disk)/1024, c.used(id)/1024
		fmt.Fprintf(&out, "# partsize-collect/1\n== kafka-%d\n# %s UTC\n", id, fluidNow.Format(time.DateTime))
		fmt.Fprintf(&out, "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %d %d %d %d%% /data\n", total, used, total-used, 100*used/total)
		fmt.Fprintf(&out, "node.id=%d\n/data/kafka/:\ntotal 48\n", id)
		c.eachReplica(id, func(_ fluidTopic, directory string) {
			fmt.Fprintf(&out, "drwxr-xr-x 2 kafka kafka 4096 %s.000000000 +0000 %s\n", fluidNow.Format(time.DateTime), directory)
		})
		c.eachReplica(id, func(t fluidTopic, directory string) {
			fmt.Fprintf(&out, "\n/data/kafka/%s:\ntotal %d\n", directory, t.size()/1024)
			for from := time.Duration(0); from < t.age(); from += t.rollTime() {
				to := min(from+t.rollTime(), t.age())
				fmt.Fprintf(&out, "-rw-r--r-- 1 kafka kafka %d %s.000000000 +0000 %020d.log\n",
					t.written(to-from), fluidNow.Add(to-t.age()).Format(time.DateTime), fluidLogStart+t.written(from)/fluidRecord)
			}
		})
		out.WriteString("# From /opt/kafka/config/server.properties\nlog.dirs=/data/kafka\nlog.retention.hours=168\n")
		out.WriteString(c.describedTopics() + c.describedLogDirs() + "# partsize-collect end\n")
		files = append(files, inventory.Source{Name: fmt.Sprintf("broker-%d.txt", id), Data: []byte(out.String())})
	}
	return "", files
}

func (c fluidCluster) snapshot() (string, []inventory.Source) {
	var brokers, topics []object
	for id := 1; id <= c.brokers; id++ {
		dir := object{"path": "/data/kafka", "total_bytes": int64(c.disk), "usable_bytes": int64(c.disk) - c.used(id)}
		brokers = append(brokers, object{"id": id, "state": "running", "log_dirs": []object{dir}})
	}
	for _, t := range c.topics {
		var partitions []object
		for n := range t.partitions {
			partitions = append(partitions, t.scanned(n, c.brokersOf(n)))
		}
		topics = append(topics, object{"name": t.name, "partition_count": t.partitions, "config": object{"retention.ms": t.retentionMs()}, "partitions": partitions})
	}
	file := object{
		"format": "partsize-snapshot/1", "taken_at_ms": fluidNow.UnixMilli(), "broker_defaults": object{"log.retention.hours": "168"},
		"brokers": brokers, "topics": topics,
	}
	return "", []inventory.Source{{Name: "snapshot.json", Data: []byte(fluidJSON(file))}}
}

// scanned returns a partition of a snapshot.
func (t fluidTopic) scanned(number int, brokers []int) object {
	at := func(ago time.Duration) int64 { return fluidNow.Add(-ago).UnixMilli() }
	offset := func(ago time.Duration) int64 { return fluidLogStart + t.written(t.age()-ago)/fluidRecord }
	var readings [][]int64
	for _, ago := range []time.Duration{10 * time.Second, 5 * time.Second, 0} {
		readings = append(readings, []int64{at(ago), fluidLogStart, offset(ago), offset(ago), t.written(t.age() - ago)})
	}
	lookups := [][]int64{{0, fluidLogStart, at(t.age())}}
	for part := time.Duration(27); part > 0; part-- {
		ago := t.age() / 28 * part
		lookups = append(lookups, []int64{at(ago), offset(ago), at(ago)})
	}
	var logs []object
	for _, id := range brokers {
		logs = append(logs, object{"broker": id, "bytes": t.size()})
	}
	return object{
		"id": number, "leader": brokers[0], "replicas": brokers, "isr": brokers, "readings": readings, "lookups": lookups, "logs": logs,
		"max_timestamp": []int64{offset(0) - 1, at(0)},
	}
}
