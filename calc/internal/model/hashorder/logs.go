// Package hashorder has the order in which a broker creates the logs of one metadata update. It is that of a Java HashMap
// of all their partitions, so the logs of several topics are mixed.
package hashorder

// Logs collects the new leaders, or the new followers, of one broker. The zero value is empty.
//
// Kafka: TopicsDelta.localChanges, TopicPartition.hashCode.
type Logs[L any] struct {
	all, ofTopic Map[L]
	topic        string
	topicHash    uint32
}

// Add adds a log. Those of one topic must be added one after the other, by ascending partition.
func (l *Logs[L]) Add(topic string, partition int32, log L) {
	if topic != l.topic {
		l.endTopic()
		l.topic, l.topicHash = topic, String(topic)
	}
	l.ofTopic.Put(log, 31*(31+uint32(partition))+l.topicHash)
}

func (l *Logs[L]) endTopic() {
	l.all.putAll(&l.ofTopic)
	l.ofTopic.reset()
}

// Take removes the logs, and returns them in order of creation.
func (l *Logs[L]) Take() []L {
	l.endTopic()
	logs := l.all.Keys()
	l.all.reset()
	return logs
}
