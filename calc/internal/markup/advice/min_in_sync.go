package advice

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file keeps a move from stopping writes. Kafka caps min.insync.replicas at a partition's number of replicas, and counts those that
// a move adds before they are in sync. So one replica accepts writes under a minimum of 2, but not while it moves.
//
// Kafka: Partition.effectiveMinIsr.

const minInSync = "min.insync.replicas"

// Minimum is the min.insync.replicas of a topic that gets replicas on other brokers.
type Minimum struct {
	Topic     string
	Replicas  int  // the fewest that a moved partition has before the move
	Value     int  // 0 if it is unknown
	Inherited bool // the topic is known to have no override
}

// StopsWrites reports whether the move needs a lower minimum.
func (m Minimum) StopsWrites() bool { return m.Value > m.Replicas }

// MinimumWarnings names the topics whose writes a move can stop.
func MinimumWarnings(minimums []Minimum) (all []string) {
	var stopped, unknown []string
	for _, m := range minimums {
		if m.StopsWrites() {
			stopped = append(stopped, core.Printable(m.Topic))
		} else if m.Value == 0 && m.Replicas == 1 {
			unknown = append(unknown, core.Printable(m.Topic))
		}
	}
	const most = 20 // the commands have all names
	if stopped != nil {
		all = append(all, fmt.Sprintf("The min.insync.replicas of %s exceeds today's replicas, so writes with acks=all would fail during the move. "+
			"The steps prevent this with a lower value.", textfmt.And(textfmt.First(stopped, most))))
	}
	if unknown != nil {
		all = append(all, fmt.Sprintf("Check the min.insync.replicas of %s, which the files do not show. "+
			"Unless it is 1, writes with acks=all fail while a single replica moves.", textfmt.And(textfmt.First(unknown, most))))
	}
	return all
}

// minimumSteps returns the step before the move and the one after it, if they are needed.
func (r reassignment) minimumSteps() (before, after []moveStep) {
	during, finally := map[string]Setting{}, map[string]Setting{}
	for _, m := range r.Minimums {
		if m.StopsWrites() {
			during[m.Topic] = Setting{Key: minInSync, After: strconv.Itoa(m.Replicas)}
			finally[m.Topic] = Setting{Key: minInSync, After: strconv.Itoa(m.Value), Remove: m.Inherited}
		}
	}
	text := "Only when every move is complete, restore min.insync.replicas."
	for topic, value := range r.Requested {
		finally[topic] = Setting{Key: minInSync, After: strconv.Itoa(value)}
		text = "Only when every move is complete, raise min.insync.replicas."
	}
	if len(during) > 0 {
		before = []moveStep{{text: "Lower min.insync.replicas before the move, so that writes continue.", commands: r.alterTopics(during)}}
	}
	if len(finally) > 0 {
		after = []moveStep{{text: text, note: "Until the new replicas are in sync, it can stop writes with acks=all.", commands: r.alterTopics(finally)}}
	}
	return before, after
}

//text:no
func (r reassignment) alterTopics(settings map[string]Setting) (commands []string) {
	for _, topic := range slices.Sorted(maps.Keys(settings)) {
		alter := r.tool("kafka-configs.sh", "--alter", "--entity-type", "topics", "--entity-name", topic)
		commands = append(commands, alter+" "+configFlags([]Setting{settings[topic]})[0])
	}
	return commands
}
