package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
)

// This file withholds a lower retention from topics of which a replica is moving between log directories.

// isPaused reports whether a replica of any topic is moving between log directories. Kafka pauses retention for that replica, so a lower
// retention would delete the records of the other partitions, and free nothing of this one.
func (s *solver) isPaused() bool {
	paused := cluster.PausedTopics(s.scenario.Input.Inventory)
	return slices.ContainsFunc(s.topics.Topics, func(t cluster.Topic) bool { return slices.Contains(paused, t.Name) })
}

// pausedAmong returns those of the topics that a solved retention shortens which must not get it yet.
func (s *solver) pausedAmong(losses []string) (topics []string) {
	paused := cluster.PausedTopics(s.scenario.Input.Inventory)
	for _, topic := range losses {
		if slices.Contains(paused, topic) {
			topics = append(topics, topic)
		}
	}
	return topics
}

// PausedWarning says why a solved retention must not be applied to some topics yet.
func PausedWarning(topics []string) string {
	return fmt.Sprintf("Do not lower the retention of %s before the move has ended. The moving replica would keep its size.", cluster.TopicList(topics))
}
