package scan

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/output/advice"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// This file makes room in a log directory that is down. Kafka deletes nothing there, so its files are moved or removed by hand.

// offlineDir returns an offline log directory with its listed replicas. The forecast omits it.
func (m *model) offlineDir(at place) *logDir {
	d := &logDir{Dir: estimate.Dir{Broker: at.broker, LogDir: at.LogDir}, volume: &volume{total: valueOf(at.Total)}}
	for _, t := range m.topics {
		for i := range t.partitions {
			p := &t.partitions[i]
			for k := range p.Logs {
				if l := &p.Logs[k]; l.Broker == at.broker.ID && &at.broker.LogDirs[l.Dir] == at.LogDir {
					d.replicas, d.Replicas = append(d.replicas, &replica{Log: l, partition: p, dir: d}), d.Replicas+l.Bytes
				}
			}
		}
	}
	return d
}

// missed returns about how much a listed replica has to copy from its leader.
func (r *replica) missed() calc.Bytes {
	p := r.partition
	if p.largest == nil || r.orphan {
		return 0
	} else if n := len(r.Segments); n > 0 && p.last() != nil {
		return max(p.bytesFrom(r.Segments[n-1].Base)-r.Segments[n-1].Bytes, p.largest.Bytes-r.Bytes, 0)
	}
	return max(p.largest.Bytes-r.Bytes, 0)
}

func (r *replica) name() string { return fmt.Sprintf("%s-%d", r.partition.topic.Name, r.partition.ID) }

func (r *replica) path() string { return path.Join(r.dir.Path, r.name()) }

// byHand returns the steps that free the size in a log directory that is down, and room for what its replicas have missed.
// It deletes records only if moves do not free enough.
func (p *planner) byHand() []Step {
	p.notes = append(p.notes, fmt.Sprintf("Kafka runs no retention check in this log directory until %s starts again. "+
		"A lower retention would free nothing here, and delete the other copies.", brokerName(p.dir.Broker)))
	var missed calc.Bytes
	for _, r := range p.dir.replicas {
		missed = sum(missed, r.missed())
	}
	if !slices.ContainsFunc(p.dir.replicas, func(r *replica) bool { return len(r.Segments) > 0 }) {
		return nil
	}
	frees := func(size calc.Bytes) string {
		if missed == 0 {
			return fmt.Sprintf("This frees %s.", p.units.Size(p.units.Down(size)))
		}
		return fmt.Sprintf("This frees %s. The broker then copies about %s that it missed.", p.units.Size(p.units.Down(size)), p.units.Size(missed))
	}
	p.need = sum(p.need, missed)
	notes := p.notes
	if moves, freed, _ := p.planMoves(); freed >= p.need {
		return p.moveByHand(moves, frees(freed))
	}
	p.notes = notes
	return p.removeSegments(frees)
}

func (p *planner) moveByHand(moves []move, frees string) (steps []Step) {
	var local [][2]string
	var remote []move
	var left []string
	for _, m := range moves {
		if m.to.Broker == p.dir.Broker {
			local = append(local, [2]string{m.path(), m.to.Path})
		} else {
			remote, left = append(remote, m), append(left, m.path())
		}
	}
	add := func(title string, a advice.Advice) {
		steps = append(steps, Step{Title: title, Text: a.Note(), Commands: a.Commands})
	}
	if local != nil {
		add("Move replicas to the broker's other log directories", advice.MoveReplicas(local))
	}
	if remote != nil {
		o := p.moveOption(remote)
		add(o.Title, advice.Advice{Commands: o.Commands, Notes: []string{o.Note}})
		add("Remove the old copies", p.printer().RemoveReplicas(left))
	}
	last := &steps[len(steps)-1]
	last.Text = sentences(frees, last.Text)
	return steps
}

// removeSegments takes the oldest segment from the largest replica, until that frees enough.
func (p *planner) removeSegments(frees func(calc.Bytes) string) []Step {
	type cut struct {
		*replica
		count int
		left  calc.Bytes
	}
	topics := p.candidates(func(t *topic) string {
		if t.today.log.RemoteStorage {
			return "tiered storage, which may lack the oldest segments"
		}
		return ""
	})
	var all []*cut
	for _, r := range p.dir.replicas {
		if slices.Contains(topics, r.partition.topic) && len(r.Segments) > 1 && !r.orphan && !r.Future {
			all = append(all, &cut{r, 0, r.Bytes})
		}
	}
	var freed calc.Bytes
	for open := slices.Clone(all); freed < p.need && len(open) > 0; {
		c := slices.MaxFunc(open, func(a, b *cut) int { return cmp.Compare(a.left, b.left) })
		size := c.Segments[c.count].Bytes
		c.count, c.left, freed = c.count+1, c.left-size, freed+size
		open = slices.DeleteFunc(open, func(c *cut) bool { return c.count == len(c.Segments)-1 })
	}
	if freed < p.need {
		p.notes = append(p.notes, fmt.Sprintf("The segments that may be deleted use only %s of the %s that is needed. Enlarge the volume.",
			p.units.Size(freed), p.units.Size(p.need)))
		return nil
	}
	var cuts []advice.Cut
	var losses, groups []string
	for _, c := range slices.DeleteFunc(all, func(c *cut) bool { return c.count == 0 }) {
		t, first := c.partition.topic, c.Segments[c.count].Base
		cuts = append(cuts, advice.Cut{Topic: p.adviceOn(t.Topic), Path: c.path(), Before: first})
		losses = append(losses, fmt.Sprintf("%s before offset %d (%s of its size)", c.name(), first, format.Share(c.Bytes-c.left, c.Bytes)))
		groups = append(groups, p.groupsBehind(t, func(part *partition) calc.Offset {
			if part == c.partition {
				return first
			}
			return snapshot.None
		})...)
	}
	a, ok := p.printer().RemoveSegments(cuts, "the records of "+strings.Join(losses, ", "))
	if !ok {
		return nil
	}
	slices.Sort(groups)
	groups = slices.Compact(groups)
	return []Step{{Title: "Delete the oldest segments", Commands: a.Commands, Deletes: true,
		Text: sentences(frees(freed), a.Loss, advice.Unread(firstOf(groups, 4), len(groups), p.sawAllGroups()), a.Note())}}
}
