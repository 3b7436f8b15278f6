package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// Edits are the changes of a plan to the cluster in its files. Unlike settings, they leave the existing replicas in place.
type Edits struct {
	Kept   map[string]bool   // the topics of the files that are not deleted; nil keeps all
	Counts map[string]Counts // by topic
	Dirs   int               // log directories per broker; 0 keeps them
	AddDir string            // the value of [AddDirKey], or ""

	// Later are topics that are created after the others, if the brokers have several log directories to choose from.
	Later []string

	created []string // the topics that are created after AddDir, or those of Later
}

// Counts are the new partition count and replication factor of a topic. 0 keeps one.
type Counts struct{ Partitions, Replication int }

// IsUserTopic reports whether a topic is neither one of Kafka's own nor a stray directory.
func IsUserTopic(t *Topic) bool { return !t.isStray() && !strings.HasPrefix(t.Name, "__") }

func (l *loader) deleteTopics() {
	var deleted []string
	l.Topics = slices.DeleteFunc(l.Topics, func(t Topic) bool {
		if l.Edits.Kept == nil || l.Edits.Kept[t.Name] || !IsUserTopic(&t) {
			return false
		}
		deleted = append(deleted, t.Name)
		return true
	})
	if deleted != nil {
		l.warn(inventory.Place{}, "the plan deletes %s, with all records", TopicList(deleted))
	}
}

// editDirs gives each broker a number of log directories, unless that is 0. A new one is empty, and as large as the broker's last.
func (l *loader) editDirs(count int) {
	index := l.brokerIndex()
	if count == 0 {
		return
	}
	for i := range l.Brokers {
		b := &l.Brokers[i]
		l.balanced = l.balanced || count < len(b.Dirs) // only a reassignment empties a log directory
		b.Dirs = slices.Clone(b.Dirs[:min(count, len(b.Dirs))])
		for n := len(b.Dirs); len(b.Dirs) < count; n++ {
			if path := CountedDir(n); !hasDir(b, path) {
				b.Dirs = append(b.Dirs, placement.DirSpec{Path: path, Size: b.Dirs[len(b.Dirs)-1].Size})
			}
		}
		b.Cordoned = slices.DeleteFunc(slices.Clone(b.Cordoned), func(path string) bool { return !hasDir(b, path) })
	}
	for _, t := range l.Topics {
		for n, paths := range t.Dirs {
			for k, path := range paths {
				if !hasDir(&l.Brokers[index[t.Assignment[n][k]]], path) {
					paths[k] = ""
				}
			}
		}
	}
}

func hasDir(b *placement.BrokerSpec, path string) bool {
	return slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Path == path })
}

// editCounts applies [Edits.Counts], after the measured sizes have been explained with today's counts.
func (l *loader) editCounts() {
	for i := range l.Topics {
		t := &l.Topics[i]
		reject := func(key string, value int, problem, hint string) {
			l.reject(t.Name, &calc.FieldError{Key: key, Value: strconv.Itoa(value), Problem: problem, Hint: hint})
		}
		switch count := l.Edits.Counts[t.Name].Partitions; {
		case count == 0 || count == t.Partitions:
		case count < t.Partitions && t.Present != nil:
			reject("partitions", count, "is below today's count, which Kafka cannot lower", fmt.Sprintf("use at least %d", t.Partitions))
		case count < t.Partitions || t.Assignment == nil:
			_ = t.Set("partitions", strconv.Itoa(count)) // it has been validated
			Redistribute(t)
		case l.reserve(t.Name, count, Place{}, &l.problems):
			t.addPartitions(count)
			l.assume(t.Name+":partitions", strconv.Itoa(count), "The new partitions start empty, on the same brokers as the existing ones.")
		}
		switch count := l.Edits.Counts[t.Name].Replication; {
		case count == 0:
		case count > len(l.Brokers):
			reject("replication.factor", count, fmt.Sprintf("exceeds the number of brokers, %d", len(l.Brokers)), "lower it, or add brokers")
		default:
			t.setReplication(count, l.Brokers)
			l.assume(t.Name+":replication.factor", strconv.Itoa(count), "A reassignment adds or removes replicas, and moves no others.")
		}
	}
}

// addPartitions raises the partition count of a placed topic. All partitions then share its throughput.
func (t *Topic) addPartitions(count int) {
	for n := t.Partitions; n < count; n++ {
		like := n % t.Partitions
		t.Assignment = append(t.Assignment, t.Assignment[like])
		if t.Dirs != nil {
			t.Dirs = append(t.Dirs, make([]string, len(t.Assignment[like])))
		}
		if t.Present != nil {
			t.Present = append(t.Present, 0)
		}
		if t.Skew.Kind == Weights { // a hot key stays in one partition
			t.Skew.Weights = append(t.Skew.Weights, slices.Min(t.Skew.Weights[:t.Partitions]))
		}
	}
	t.Partitions = count
}

// setReplication drops the last replicas of each partition, or adds some on the brokers in turn.
func (t *Topic) setReplication(count int, brokers []placement.BrokerSpec) {
	t.Replication, t.unset.replication = count, false
	next := 0
	for n, ids := range t.Assignment {
		ids = slices.Clone(ids[:min(count, len(ids))])
		for ; len(ids) < count; next++ {
			if id := brokers[next%len(brokers)].ID; !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
		t.Assignment[n] = ids
		if t.Dirs != nil {
			t.Dirs[n] = append(slices.Clip(t.Dirs[n]), make([]string, count)...)[:count]
		}
	}
}
