package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file has the last resort for a log directory that is down: its oldest segments are deleted by hand.

// trim is the oldest segments of a replica.
type trim struct {
	*replica
	count int
	left  units.Bytes
}

func (t *trim) next() units.Bytes { return t.Segments[t.count].Bytes }

// deleteSegments adds the deletion to a plan, if it frees what the plan lacks.
func (p *planner) deleteSegments(plan *plan) {
	trims, freed := takeOldest(p.trimmable(plan), plan.lacking)
	if freed < plan.lacking { // records would be lost, and the volume would still lack the room
		p.notes = append(p.notes, plan.tooLittle(freed))
		return
	}
	if plan.at.broker.ID < 0 { // the command could not check that it runs on the right broker
		p.notes = append(p.notes, "No segment is deleted until the broker is known. Add its ID from meta.properties to its file, as a line such as node.id=2.")
		return
	}
	var cuts []advice.Cut
	var losses, groups []string
	for _, c := range trims {
		t := c.partition.topic
		first := c.Segments[c.count].Base // the first offset that stays
		cuts = append(cuts, advice.Cut{Topic: advice.Topic{Name: t.Name, Unknown: p.trimObstacle(t)}, Path: c.path(), Before: first})
		losses = append(losses, p.lossIn(c))
		groups = append(groups, p.model.groupsBehind(t, func(part *partition) units.Offset {
			if part == c.partition {
				return first
			}
			return snapshot.None // the topic's other partitions lose nothing by this cut
		})...)
	}
	a, ok := p.printer().RemoveSegments(plan.owner(), cuts, fmt.Sprintf("the records of %s", strings.Join(losses, ", ")))
	if !ok { // package advice refuses a topic with an obstacle too
		return
	}
	text := sentences(plan.frees(freed), a.Loss, p.model.unreadText(groups))
	// The input has a scan, but this broker has no state from it, because the broker's files are newer.
	if p.model.BootstrapServer != "" && plan.at.broker.State == "" {
		text = sentences(text, "The configs are those of the earlier snapshot. Do not run this if a topic has been compacted or tiered since.")
	}
	if p.model.BootstrapServer == "" && slices.ContainsFunc(p.dir.replicas, func(r *replica) bool { return r.partition.Replicas == nil }) {
		text = sentences(text, "If another broker runs, first scan with --bootstrap-server, because giving up a follower loses nothing.")
	}
	plan.lastResort = []Step{plan.onFiles(StepDeleteSegments, "As a last resort, delete the oldest segments", text, a)}
}

// lossIn names the records in the oldest segments of a replica.
func (p *planner) lossIn(t *trim) string {
	first, share := t.Segments[t.count].Base, format.Share(t.Bytes-t.left, t.Bytes)
	if at := t.lastWrite(t.count); at > 0 {
		return fmt.Sprintf("%s before offset %d (%s of its size, written before %s)", t.name(), first, share, p.model.minuteAfter(at))
	}
	return fmt.Sprintf("%s before offset %d (%s of its size)", t.name(), first, share)
}

// tooLittle says that the segments which may be deleted do not free what a plan lacks, and what to do instead.
func (p *plan) tooLittle(deletable units.Bytes) string {
	text := fmt.Sprintf("Another %s is needed, and the segments that may be deleted use only %s.", p.model.units.Size(p.lacking), p.model.units.Size(deletable))
	if deletable == 0 {
		text = fmt.Sprintf("Another %s is needed, and no segment may be deleted.", p.model.units.Size(p.lacking))
	}
	// The user has asked for more than a start needs, and that is what raises the target.
	if reserve := *p.model.reserveAt(p.at); reserve < p.size && p.target(p.gone) > p.left() {
		return sentences(text, fmt.Sprintf("Enlarge the volume, or ask for less: %s is enough for a start.", p.model.units.SettingUp(reserve)))
	}
	return sentences(text, "Enlarge the volume.")
}

// takeOldest takes the oldest segment from the largest replica, until that frees a size. It then puts back the segments that
// later, larger ones have made unnecessary. Each replica must have a closed segment, and keeps its active one.
func takeOldest(replicas []*replica, need units.Bytes) (trims []*trim, freed units.Bytes) {
	for _, r := range replicas {
		trims = append(trims, &trim{replica: r, left: r.Bytes})
	}
	open := slices.Clone(trims)
	for freed < need && len(open) > 0 {
		t := slices.MaxFunc(open, func(a, b *trim) int { return cmp.Compare(a.left, b.left) })
		freed += t.next()
		t.left -= t.next()
		t.count++
		open = slices.DeleteFunc(open, func(t *trim) bool { return t.count == len(t.Segments)-1 })
	}
	for _, t := range trims {
		for t.count > 0 && freed-t.Segments[t.count-1].Bytes >= need {
			t.count--
			t.left += t.next()
			freed -= t.next()
		}
	}
	return slices.DeleteFunc(trims, func(t *trim) bool { return t.count == 0 }), freed
}

// trimmable returns the replicas that may lose their oldest segments, and notes why others are left out.
func (p *planner) trimmable(plan *plan) (replicas []*replica) {
	excluded := map[string][]string{}
	for _, r := range p.dir.replicas {
		t := r.partition.topic
		isTrimmable := len(r.Segments) >= 2 && !r.orphan && !r.Future // the active segment is never deleted
		if !isTrimmable || t.holdsState() || slices.Contains(plan.gone, r) {
			continue
		}
		if reason := p.trimObstacle(t); reason != "" {
			excluded[reason] = appendNew(excluded[reason], t.Name)
		} else {
			replicas = append(replicas, r)
		}
	}
	p.noteExcluded(excluded)
	return replicas
}

// trimObstacle returns why the oldest segments of a topic must not be deleted by hand, or "".
func (p *planner) trimObstacle(t *topic) string {
	switch {
	case p.model.foreignStorage(t.Topic) != "":
		return p.model.foreignStorage(t.Topic)
	// While Kafka's tools cannot show a config, a setting is the only way to state it, so the planned config forbids a deletion too.
	case t.today.log.RemoteStorage || t.planned.log.RemoteStorage:
		return "tiered storage, which may lack the oldest segments"
	case t.planned.log.Compact:
		return "compaction"
	case p.model.policyObstacle(t) != "":
		return p.model.policyObstacle(t)
	case p.model.mayTier(p.dir.Broker) && !p.model.hasToday(t.Topic, "remote.storage.enable", "false"):
		return "the broker's tiered storage (if a topic does not use it, add TOPIC:remote.storage.enable=false)"
	}
	return p.doubtfulSize(t)
}

// mayTier reports whether a broker's config, its files or the cluster's topics show tiered storage.
func (m *model) mayTier(b *snapshot.Broker) bool {
	isEnabled := strings.EqualFold(m.brokerValue(b, "remote.log.storage.system.enable"), "true") || m.Topic(core.MetadataTopicName) != nil
	return isEnabled || slices.ContainsFunc(b.LogDirs, func(d snapshot.LogDir) bool {
		return slices.ContainsFunc(d.Other, func(e snapshot.Entry) bool { return e.Name == remoteIndexCache })
	})
}
