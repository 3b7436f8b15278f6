// Package hashorder has the order in which a broker creates the logs of one metadata update. It is that of a Java HashMap
// of all their partitions, so the logs of several topics are mixed.
package hashorder

import "slices"

// Logs collects the new logs of one update in numbered lists. A list has the new leaders, or the new followers, of one broker.
// The zero value is empty. It keeps its memory from one update to the next.
//
// Kafka: TopicsDelta.localChanges, TopicPartition.hashCode.
type Logs struct {
	added     []log
	lengths   []int32 // by list
	topic     string
	topicHash uint32
	topics    int32 // so far

	// Scratch space of [Logs.Take].
	byList       []log
	all, ofTopic Map
	order        []int32
}

type log struct {
	list, topic, number int32
	hash                uint32
}

// Add adds a log to a list. Those of one topic must be added one after the other, by ascending partition.
func (l *Logs) Add(list int, topic string, partition int32) {
	if topic != l.topic {
		l.topic, l.topicHash = topic, String(topic)
		l.topics++
	}
	if missing := list + 1 - len(l.lengths); missing > 0 {
		l.lengths = append(l.lengths, make([]int32, missing)...)
	}
	l.lengths[list]++
	l.added = append(l.added, log{int32(list), l.topics, int32(len(l.added)), 31*(31+uint32(partition)) + l.topicHash})
}

// Take removes the logs, and returns one list after the other, each in order of creation. A log is the number of the call that added
// it, from 0. The result is valid until the next call.
func (l *Logs) Take() []int32 {
	next := startsOf(l.lengths)
	l.byList = append(l.byList[:0], l.added...)
	for _, log := range l.added {
		l.byList[next[log.list]] = log
		next[log.list]++
	}
	l.order = slices.Grow(l.order[:0], len(l.added))
	for _, end := range next {
		if list := l.byList[len(l.order):end]; len(list) == 1 {
			l.order = append(l.order, list[0].number)
		} else if len(list) > 1 {
			l.create(list)
		}
	}
	l.added, l.lengths = l.added[:0], l.lengths[:0]
	return l.order
}

// create appends the logs of one list to the order.
func (l *Logs) create(list []log) {
	for i, log := range list {
		l.ofTopic.Put(log.number, log.hash)
		if i+1 == len(list) || list[i+1].topic != log.topic {
			l.all.moveFrom(&l.ofTopic)
		}
	}
	l.order = l.all.AppendKeys(l.order)
	l.all.entries, l.all.buckets = l.all.entries[:0], 0
}

// startsOf turns the lengths of consecutive lists into their starts, and returns them.
func startsOf(lengths []int32) []int32 {
	var start int32
	for i, length := range lengths {
		lengths[i], start = start, start+length
	}
	return lengths
}
