package scan

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/advice"
)

// ownerOf returns the tool that manages a topic. In a Strimzi cluster, any topic but Kafka's own can have a KafkaTopic.
func (m *model) ownerOf(topic string) advice.Owner {
	if owner, ok := m.in.Owners[topic]; ok {
		return owner
	}
	if m.platform == inStrimzi && !strings.HasPrefix(topic, "__") {
		return advice.Owner{Tool: advice.Strimzi}
	}
	return advice.Owner{}
}

// replicationOwner warns that a tool may restore the replication factor of some topics, or returns "".
func (m *model) replicationOwner(topics []string) string {
	var warnings []string
	for _, topic := range topics {
		warnings = appendNew(warnings, m.ownerOf(topic).RevertsReplicas())
	}
	return sentences(warnings...)
}
