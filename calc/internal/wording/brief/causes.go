package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// This file has the causes of a disk that is too full.

// ReplicasMoved is the number of replicas on the fullest disk before and after a failure.
type ReplicasMoved struct {
	Before, After int
	Uneven        bool // After is more than an even share of its broker's replicas
}

// Phrase explains the usage after a failure.
func (m ReplicasMoved) Phrase(w Words) Phrase {
	if m.Uneven {
		return w.Say("once you reassign the lost replicas, the fullest disk grows from %d to %d replicas. "+
			"Kafka moves none by itself, and splits them unevenly among log directories, because it counts internal topics too", m.Before, m.After)
	}
	return w.Say("once you reassign the lost replicas, the fullest disk grows from %d to %d replicas. Kafka moves none by itself", m.Before, m.After)
}

// LargestTopic is the topic that has the largest share of the fullest disk's peak.
type LargestTopic struct {
	Topic        string // such as "topic orders"
	Bytes, Peak  units.Bytes
	IsOnlyChange bool // the question already names it
	OnEveryDisk  bool // it has that share of every disk, and so of the cluster's data
}

// Phrase names the topic and its share.
func (t LargestTopic) Phrase(w Words) Phrase {
	return w.Say("%s of the fullest disk's peak is in %s", format.Share(t.Bytes, t.Peak), t.Topic)
}

// NoSingleTopic is a largest topic that is too small to be the cause.
type NoSingleTopic struct {
	Name        string
	Bytes, Peak units.Bytes
}

// Phrase names the topic and its share.
func (t NoSingleTopic) Phrase(w Words) Phrase {
	return w.Say("no single topic is the cause: the largest, %s, has %s of the fullest disk's peak", t.Name, format.Share(t.Bytes, t.Peak))
}

// OfTopic is a fact about one of several topics.
type OfTopic struct {
	Name string // "" if there is only one
	Fact Part
}

// Phrase returns the fact after the topic's name.
func (t OfTopic) Phrase(w Words) Phrase {
	if t.Name == "" {
		return t.Fact.Phrase(w)
	}
	return w.Say("%s: %s", t.Name, t.Fact)
}

// InTopic is [OfTopic] for the middle of a sentence.
type InTopic OfTopic

// Phrase returns words such as "in orders, records stay for 1 d, not 7 d".
func (t InTopic) Phrase(w Words) Phrase {
	if t.Name == "" {
		return t.Fact.Phrase(w)
	}
	return w.Say("in %s, %s", t.Name, t.Fact)
}

// Shared is a fault of one topic that others may have too.
type Shared struct {
	Fact   Part
	Others string // such as "topics a and b", or ""
}

// Phrase returns the fact, and names the others.
func (s Shared) Phrase(w Words) Phrase {
	if s.Others == "" {
		return s.Fact.Phrase(w)
	}
	return w.Say("%s. Also affected: %s", s.Fact, s.Others)
}

// UnevenDisks is the cause of a full disk that a reassignment would cure.
type UnevenDisks struct{}

// Phrase explains how Kafka places replicas.
func (UnevenDisks) Phrase(w Words) Phrase {
	return w.Say("the disks are large enough, but unevenly used. Kafka places a replica by the number of replicas on a disk, not by its free space")
}
