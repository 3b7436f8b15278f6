package placement

import (
	"fmt"
	"slices"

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

// update is a broker's part of a metadata update.
type update struct{ leaders, followers hashorder.Logs[newLog] }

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
	var byID hashorder.Map[*topic]
	for _, t := range s.Topics {
		switch {
		case c.topics[t.Name] != nil:
			return fmt.Errorf("duplicate topic %q", t.Name)
		case t.Dirs != nil && len(t.Dirs) != len(t.Assignment):
			return fmt.Errorf("topic %q: the assignment lists %d partitions, but log directories are listed for %d", t.Name, len(t.Assignment), len(t.Dirs))
		case t.Assignment != nil && len(t.Assignment) != len(t.Partitions):
			return fmt.Errorf("topic %q: %d partitions, but the assignment lists %d", t.Name, len(t.Partitions), len(t.Assignment))
		}
		t.Partitions = slices.Clone(t.Partitions)
		made := &topic{spec: t}
		c.topics[t.Name] = made
		c.names = append(c.names, t.Name)
		if err := c.assign(made); err != nil {
			return fmt.Errorf("topic %q: %w", t.Name, err)
		}
		byID.Put(made, t.ID.hash())
	}
	for _, t := range byID.Keys() {
		c.announce(t, 0, s.AsFollowers)
	}
	return c.createLogs()
}

// assign chooses the brokers for the partitions of a topic that have none.
func (c *Cluster) assign(t *topic) error {
	first, assignment := len(t.partitions), t.spec.Assignment
	if assignment == nil {
		var err error
		if assignment, err = place(c.currentPlacer(t.spec.ReplicationFactor), len(t.spec.Partitions)-first, t.spec.ReplicationFactor, c.draws); err != nil {
			return err
		}
	}
	all := 0
	for _, replicas := range assignment {
		all += len(replicas)
	}
	room := make([]placed, all)
	t.partitions = slices.Grow(t.partitions, len(assignment))
	for i, replicas := range assignment {
		for k, id := range replicas {
			if _, err := c.at(id); err != nil {
				return fmt.Errorf("%s-%d: %w", t.spec.Name, first+i, err)
			}
			if slices.Contains(replicas[:k], id) {
				return fmt.Errorf("%s-%d: duplicate broker %d", t.spec.Name, first+i, id)
			}
			room[k].broker = id
		}
		n := len(replicas)
		t.partitions = append(t.partitions, room[:n:n])
		room = room[n:]
	}
	return nil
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
	m, _ := c.broker(log.placed().broker) // it was checked when it was assigned
	switch {
	case len(m.dirs) == 1:
		c.unordered = append(c.unordered, log)
	case leads:
		m.update.leaders.Add(log.topic.spec.Name, log.number, log)
	default:
		m.update.followers.Add(log.topic.spec.Name, log.number, log)
	}
}

func (l newLog) placed() *placed { return &l.topic.partitions[l.number][l.replica] }

// createLogs lets every broker apply its update: leaders first, then followers.
//
// Kafka: ReplicaManager.applyDelta.
func (c *Cluster) createLogs() error {
	logs := c.unordered
	for _, m := range c.brokers {
		if len(m.dirs) > 1 {
			logs = append(logs, m.update.leaders.Take()...)
			logs = append(logs, m.update.followers.Take()...)
		}
	}
	c.unordered = logs[:0]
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
