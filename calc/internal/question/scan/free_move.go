package scan

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"sort"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/output/quote"
)

const (
	moveThrottle = 100 * calc.MiB // per second
	moveSetup    = 30 * calc.Second
	maxMoves     = 50
	maxTries     = 200 // replicas for which a destination is searched
	// maxDestinationPercent is how full a move may make its destination.
	maxDestinationPercent = 90
)

type move struct {
	*replica
	to *logDir
}

// moves returns the option to move replicas elsewhere, if any has a place to go.
func (p *planner) moves() []Option {
	var candidates []*replica // largest first
	for _, r := range p.dir.replicas {
		if part := r.partition; r.Bytes > 0 && slices.Contains(part.Replicas, r.Broker) && !part.isMoving() &&
			valueOf(part.Leader) >= 0 {
			candidates = append(candidates, r)
		}
	}
	if len(candidates) == 0 {
		p.notes = append(p.notes, "No replica can be moved. A move needs the assignment from kafka-topics.sh --describe.")
		return nil
	}
	slices.SortStableFunc(candidates, func(a, b *replica) int { return descending(a.Bytes, b.Bytes) })
	var moves []move
	var freed calc.Bytes
	after, destinations := slices.Clone(p.dir.volume.usage), map[*volume]usage{}
	for tries := 0; freed < p.need && len(candidates) > 0 && len(moves) < maxMoves && tries < maxTries && p.proceed(); tries++ {
		// The smallest replica that frees the rest, or else the largest.
		i := max(sort.Search(len(candidates), func(i int) bool { return candidates[i].Bytes < p.need-freed })-1, 0)
		r := candidates[i]
		u := p.usageOf(r, &r.partition.topic.planned)
		if to := p.destination(r, u, destinations); to != nil {
			moves, freed = append(moves, move{r, to}), freed+r.Bytes
			after.add(u, r.size(), -1)
		}
		candidates = slices.Delete(candidates, i, i+1)
	}
	if moves == nil {
		p.notes = append(p.notes, "No other volume has room for a replica.")
		return nil
	}
	o := p.moveOption(moves)
	p.finish(&o, freed, after)
	o.Note = sentences(p.describeDestinations(moves, destinations), o.Note)
	return []Option{o}
}

// describeDestinations says when the first destination of some moves fills up, if one does within the horizon.
func (p *planner) describeDestinations(moves []move, planned map[*volume]usage) string {
	firstFull := func(m move) calc.Millis { return p.firstFull(m.to.volume, planned[m.to.volume]) }
	first := slices.MinFunc(moves, func(a, b move) int { return cmp.Compare(firstFull(a), firstFull(b)) })
	if firstFull(first) == calc.Never {
		return ""
	}
	return fmt.Sprintf("%s can then fill up in %s.", first.to.name(), roundedDown(firstFull(first)))
}

// destination finds a log directory on another volume for a replica, and adds the replica to the volume's usage. It prefers
// the same broker, and then the emptiest volume. The destination must not fill up before the source would have.
func (p *planner) destination(r *replica, u usage, planned map[*volume]usage) *logDir {
	source := p.dir.volume
	usageOf := func(v *volume) usage {
		if u, ok := planned[v]; ok {
			return u
		}
		return v.usage
	}
	load := func(v *volume) calc.Bytes {
		if now := usageOf(v)[0].high; v.total > 0 {
			return scaled(sum(v.outside(), now), 1_000_000, v.total)
		}
		return usageOf(v)[0].high
	}
	dirs := slices.DeleteFunc(slices.Clone(p.dirs), func(d *logDir) bool {
		return d.volume == source || (d.volume.total == 0) != (source.total == 0) || d.Cordoned || !p.mayHost(d.Broker, r)
	})
	isRemote := func(d *logDir) int { return int(min(max(d.Broker.ID-r.Broker, r.Broker-d.Broker.ID), 1)) }
	slices.SortStableFunc(dirs, func(a, b *logDir) int {
		return cmp.Or(cmp.Compare(isRemote(a), isRemote(b)), cmp.Compare(load(a.volume), load(b.volume)))
	})
	deadline := p.firstFull(source, source.usage)
	for _, d := range dirs {
		v, with := d.volume, slices.Clone(usageOf(d.volume))
		with.add(u, r.size(), 1)
		hasRoom := with[0].high <= sum(source.replicas, source.replicas/10) // it was emptier, and ends no fuller
		if v.total > 0 {
			full := p.firstFull(v, with)
			hasRoom = sum(v.outside(), with[0].high) <= scaled(v.total, maxDestinationPercent, int64(100)) &&
				(full > deadline || full == calc.Never)
		}
		if hasRoom {
			planned[v] = with
			return d
		}
	}
	return nil
}

// firstFull returns the earliest time at which the measured topics fill a volume, or [calc.Never].
func (m *model) firstFull(v *volume, u usage) calc.Millis {
	measured := *v
	measured.unmeasured = nil
	_, full := m.judge(&measured, u)
	return *cmp.Or(full.Earliest, new(calc.Never))
}

// mayHost reports whether a replica can move to a broker without losing a broker or a rack.
func (m *model) mayHost(b *snapshot.Broker, r *replica) bool {
	if b.ID < 0 || b.State != "" && b.State != snapshot.Running {
		return false
	}
	return b.ID == r.Broker || !slices.ContainsFunc(r.partition.Replicas, func(id int32) bool {
		other := m.Broker(id)
		return id == b.ID || id != r.Broker && other != nil && b.Rack != "" && other.Rack == b.Rack && b.Rack != r.dir.Broker.Rack
	})
}

func (p *planner) moveOption(moves []move) Option {
	type assignment struct {
		Topic     string   `json:"topic"`
		Partition int32    `json:"partition"`
		Replicas  []int32  `json:"replicas"`
		LogDirs   []string `json:"log_dirs"`
	}
	plan := struct {
		Version    int          `json:"version"`
		Partitions []assignment `json:"partitions"`
	}{Version: 1}
	o := Option{Kind: KindMove, Loss: "Nothing is lost.", Unread: []string{}}
	var names, destinations []string
	throttles := map[bool]string{} // by whether the replica stays on its broker
	for _, m := range moves {
		part := m.partition
		a := assignment{part.topic.Name, part.ID, slices.Clone(part.Replicas), slices.Repeat([]string{"any"}, len(part.Replicas))}
		i := slices.Index(a.Replicas, m.Broker)
		a.Replicas[i], a.LogDirs[i] = m.to.Broker.ID, m.to.Path
		plan.Partitions, names = append(plan.Partitions, a), append(names, fmt.Sprintf("%s-%d", a.Topic, a.Partition))
		o.Topics, destinations = appendNew(o.Topics, a.Topic), appendNew(destinations, m.to.name())
		if m.to.Broker.ID == m.Broker {
			throttles[true] = "--replica-alter-log-dirs-throttle"
		} else {
			throttles[false] = "--throttle"
		}
		// The copy must also catch up with new records.
		speed := max(moveThrottle-calc.Bytes(part.rate.High.PerSecond()), moveThrottle/10)
		o.Within = sum(o.Within, scaled(calc.Second, m.Bytes, speed))
	}
	c := &moves[0].partition.topic.today
	o.Within = sum(o.Within, moveSetup, max(c.broker.SegmentDeleteDelay, c.log.FileDeleteDelayMs))
	o.Title = fmt.Sprintf("Move %s%s to %s", textfmt.Plural(len(moves), "replica ", "replicas "), firstOf(names, 3),
		firstOf(destinations, 2))
	o.Note = "Repeat the last command until the move is complete; that removes the throttle."
	if p.dir.volume.total == 0 {
		o.Note = "The capacities are unknown, so check that the destination is another volume and has room. " + o.Note
	}
	if throttles[false] != "" && p.dir.Broker.Rack == "" && p.BootstrapServer == "" {
		o.Note = "The racks are unknown. " + o.Note
	}
	execute := []string{"--execute", "--reassignment-json-file", "move.json"}
	for _, flag := range []string{throttles[true], throttles[false]} {
		if flag != "" {
			execute = append(execute, flag, strconv.FormatInt(int64(moveThrottle), 10))
		}
	}
	text, _ := json.Marshal(plan) // it has only strings and numbers
	o.Commands = []string{
		"printf %s " + quote.Shell(string(text)) + " > move.json", //text:no
		p.tool("kafka-reassign-partitions.sh", execute...),
		p.tool("kafka-reassign-partitions.sh", "--verify", "--reassignment-json-file", "move.json"),
	}
	return o
}

func appendNew(list []string, item string) []string {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
