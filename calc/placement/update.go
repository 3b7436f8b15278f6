package placement

import (
	"fmt"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/internal/model/hashorder"
)

// CreateTopics creates topics in one request. Each broker then creates the logs of all of them in [CreationOrder], so a
// topic does not alternate between its log directories.
type CreateTopics struct {
	Topics []TopicSpec
	// AsFollowers stores the replicas as a broker does that returns with empty disks, and so leads no partition.
	AsFollowers bool
}

// newLog is a replica that has a broker, and needs a log directory.
type newLog struct {
	topic           *topic
	number, replica int32
}

// update is the next metadata update.
type update struct {
	unordered []newLog // on brokers with one log directory
	ordered   []newLog // on the others
	order     hashorder.Logs
}

// updates has empty ones. A search places the same topics thousands of times, and an update needs more memory than its result.
var updates = sync.Pool{New: func() any { return new(update) }}

func (s CreateTopic) apply(c *Cluster) error {
	return CreateTopics{Topics: []TopicSpec{s.Topic}}.apply(c)
}

func (s CreateTopics) apply(c *Cluster) error {
	existing := len(c.names)
	err := s.create(c)
	if err != nil {
		for _, name := range c.names[existing:] {
			delete(c.topics, name)
		}
		c.names = c.names[:existing]
	}
	return err
}

func (s CreateTopics) create(c *Cluster) error {
	var byID hashorder.Map
	for i, t := range s.Topics {
		switch {
		case c.topics[t.Name] != nil:
			return fmt.Errorf("duplicate topic %q", t.Name)
		case t.Dirs != nil && len(t.Dirs) != len(t.Assignment):
			return fmt.Errorf("topic %q: the assignment lists %d partitions, but log directories are listed for %d", t.Name, len(t.Assignment), len(t.Dirs))
		case t.Assignment != nil && len(t.Assignment) != len(t.Partitions):
			return fmt.Errorf("topic %q: %d partitions, but the assignment lists %d", t.Name, len(t.Partitions), len(t.Assignment))
		}
		made := c.newTopic(t)
		c.topics[t.Name] = made
		c.names = append(c.names, t.Name)
		if err := c.assign(made); err != nil {
			return fmt.Errorf("topic %q: %w", t.Name, err)
		}
		byID.Put(int32(i), t.ID.hash())
	}
	for _, i := range byID.AppendKeys(nil) {
		c.announce(c.topics[s.Topics[i].Name], 0, s.AsFollowers)
	}
	return c.createLogs()
}

// newTopic returns a topic without replicas. It reuses the memory of one that had the same name before [Cluster.Restart].
func (c *Cluster) newTopic(spec TopicSpec) *topic {
	t := c.former[spec.Name]
	if t == nil {
		t = new(topic)
	}
	spec.Partitions = append(t.spec.Partitions[:0], spec.Partitions...)
	*t = topic{spec, t.partitions[:0], t.room[:0]}
	return t
}

// assign chooses the brokers for the partitions of a topic that have none.
func (c *Cluster) assign(t *topic) error {
	missing, factor := len(t.spec.Partitions)-len(t.partitions), t.spec.ReplicationFactor
	t.partitions, t.room = slices.Grow(t.partitions, missing), slices.Grow(t.room, missing*min(max(factor, 0), len(c.brokers)))
	if t.spec.Assignment == nil {
		return place(c.currentPlacer(factor), missing, factor, c.draws, t.addPartition)
	}
	for _, replicas := range t.spec.Assignment {
		for k, id := range replicas {
			if _, err := c.at(id); err != nil {
				return fmt.Errorf("%s-%d: %w", t.spec.Name, len(t.partitions), err)
			}
			if slices.Contains(replicas[:k], id) {
				return fmt.Errorf("%s-%d: duplicate broker %d", t.spec.Name, len(t.partitions), id)
			}
		}
		t.addPartition(replicas)
	}
	return nil
}

func (t *topic) addPartition(brokers []int32) {
	first := len(t.room)
	for _, id := range brokers {
		t.room = append(t.room, placed{broker: id})
	}
	t.partitions = append(t.partitions, t.room[first:len(t.room):len(t.room)])
}

// announce adds the partitions of a topic, from first on, to the next update of their brokers.
func (c *Cluster) announce(t *topic, first int, asFollowers bool) {
	for number := first; number < len(t.partitions); number++ {
		for k := range t.partitions[number] {
			c.announceLog(newLog{t, int32(number), int32(k)}, k == 0 && !asFollowers)
		}
	}
}

func (c *Cluster) announceLog(log newLog, leads bool) {
	at, _ := c.at(log.placed().broker) // it was checked when it was assigned
	if c.update == nil {
		c.update = updates.Get().(*update)
	}
	u := c.update
	if len(c.brokers[at].spec.Dirs) == 1 {
		u.unordered = append(u.unordered, log)
		return
	}
	u.ordered = append(u.ordered, log)
	u.order.Add(listOf(at, leads), log.topic.spec.Name, log.number)
}

func (l newLog) placed() *placed { return &l.topic.partitions[l.number][l.replica] }

// createLogs lets every broker apply its update: leaders first, then followers.
//
// Kafka: ReplicaManager.applyDelta.
func (c *Cluster) createLogs() error {
	u := c.update
	if u == nil {
		return nil
	}
	c.update = nil
	defer updates.Put(u)
	logs := u.unordered
	for _, i := range u.order.Take() {
		logs = append(logs, u.ordered[i])
	}
	u.unordered, u.ordered = logs[:0], u.ordered[:0]
	for _, log := range logs {
		spec, replica := &log.topic.spec, log.placed()
		known := ""
		if spec.Dirs != nil && !replica.copying {
			known = spec.Dirs[log.number][log.replica]
		}
		m, _ := c.broker(replica.broker)
		var err error
		if replica.dir, err = c.makeLog(m, Partition{spec.Name, log.number}, spec.Partitions[log.number], known); err != nil {
			return fmt.Errorf("topic %q: %w", spec.Name, err)
		}
	}
	return nil
}
