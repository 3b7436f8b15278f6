package rollout

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/placement"
)

// This file says why partitions are left out of a reassignment.

// obstacles has the reason for each obstacle, as a clause, and the sentence that says what to do.
var obstacles = [permit.None]struct{ reason, remedy string }{
	permit.Unlisted:    {"the files do not show every replica", "Add a new scan of the whole cluster."},
	permit.Offline:     {"no running replica is in sync", "Keep the disks of the stopped brokers, which have the records."},
	permit.Reassigning: {"a reassignment is in progress", "Export again when it has ended."},
	permit.NoBroker:    {"no other broker can take a new or lost replica", "Add a broker."},
	permit.LosesRack:   {"more replicas would share a rack", "Keep a broker without a cordon in each rack, or choose other brokers with remove_broker."},
	permit.Closed:      {"the destination accepts no replica", "Lift a cordon, or repair or add a broker."},
	permit.LongName:    {"Kafka cannot move a partition with so long a name between log directories", ""},
	permit.Unseen:      {"the files do not show how full the destination is", ""},
	permit.NoRoom:      {"the copy would fill a disk", "Free some space, or add disks or brokers."},
	permit.Exposes: {"Kafka could first create the copy in a nearly full log directory, and neither a cordon nor a throttle is possible",
		"Free some space on the fullest disks, or add a broker."},
	permit.Crowded: {"the destination is above max.disk.usage", "Free some space there first."},
}

// wordsOf returns a row of [obstacles], or better words if racks lose their last broker.
func wordsOf(obstacle permit.Obstacle, lostRacks []string) (reason, remedy string) {
	n := len(lostRacks)
	if obstacle != permit.LosesRack || n == 0 {
		return obstacles[obstacle].reason, obstacles[obstacle].remedy
	}
	racks := core.Printable(textfmt.And(textfmt.First(lostRacks, mostNamed)))
	return fmt.Sprintf(textfmt.Plural(n, "rack %s would lose its last broker", "racks %s would lose their last brokers"), racks),
		textfmt.Plural(n, "First add a broker in that rack, or choose another broker with remove_broker.",
			"First add a broker in each of those racks, or choose other brokers with remove_broker.")
}

// leftOutWarnings says why some partitions are left out, and what to do. A long list would bury that, so it comes last.
func leftOutWarnings(partitions map[permit.Obstacle][]placement.Partition, lostRacks ...string) (all []string) {
	for obstacle := range permit.None {
		switch reason, remedy := wordsOf(obstacle, lostRacks); {
		case len(partitions[obstacle]) > mostNamed:
			all = append(all, textfmt.Sentences(fmt.Sprintf("Partitions are left out, because %s.", reason), remedy,
				fmt.Sprintf("This affects %s.", partitionCounts(partitions[obstacle]))))
		case partitions[obstacle] != nil:
			all = append(all, textfmt.Sentences(fmt.Sprintf("Left out, because %s: %s.", reason, partitionCounts(partitions[obstacle])), remedy))
		}
	}
	return all
}

// mostNamed is the number of partitions, topics or racks that a refusal names.
const mostNamed = 4

// partitionCounts names a few partitions, or counts many by topic, such as "18 partitions of logs and 6 of orders".
func partitionCounts(partitions []placement.Partition) string {
	if len(partitions) <= mostNamed {
		return partitionList(partitions, mostNamed)
	}
	counts := map[string]int{}
	for _, p := range partitions {
		counts[p.Topic]++
	}
	topics := stable.Sorted(slices.Collect(maps.Keys(counts)), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) })
	var parts []string
	rest := len(partitions)
	for i, topic := range topics {
		count := textfmt.Number(counts[topic])
		if i == 0 {
			count = textfmt.Count(counts[topic], "partition", "partitions")
		} else if i == mostNamed-1 && len(topics) > mostNamed {
			parts = append(parts, fmt.Sprintf("%s of %s other topics", textfmt.Number(rest), textfmt.Number(len(topics)-i)))
			break
		}
		parts, rest = append(parts, fmt.Sprintf("%s of %s", count, core.Printable(topic))), rest-counts[topic]
	}
	return textfmt.And(parts)
}
