package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file selects the causes that a first screen must name: those that hold a tenth of the disk, or most of its growth.

// mostCauses is the number of causes that a first screen names, including that of the headline.
const mostCauses = 3

// largeCause is a finding, or a topic without one whose size has not settled.
type largeCause struct {
	finding     *Finding // nil for such a topic
	topic       *topic   // nil if the finding is about the volume
	today       units.Bytes
	bytes       units.Bytes // the same, with the growth that is certain within the horizon
	observation string      // of a topic without a finding: the sentence about the rise of its traffic, or ""
}

// troubled returns the log directory whose causes the first screen names, or nil. After a failure, that is the first that is short
// of space, because a broker can also stop for other reasons.
func (r *Result) troubled() *LogDir {
	if len(r.LogDirs) == 0 || len(r.WhatIf) > 0 { // a what-if leads with its effect
		return nil
	} else if r.Failure == nil && r.model.overfillOf(&r.LogDirs[0]) > 0 { // no topic is to blame for a move
		return nil
	} else if r.Failure == nil {
		return r.pressed()
	}
	for i := range r.LogDirs {
		d := &r.LogDirs[i]
		if d.Verdict == Full || d.fillsUp() || d.permille() >= nearlyFull || d.Verdict == Offline && r.model.lacksRoom(d.at) {
			return d
		}
	}
	return nil
}

// largeCausesOn returns the large causes on the disk of a log directory. The blamed one is first, and that of the growth next.
func (r *Result) largeCausesOn(d *LogDir) (all []largeCause) {
	causes := r.causes
	if r.Failure != nil && d.dir != nil {
		causes = r.causesOn(d.dir.volume)
	}
	for _, c := range causes {
		for _, part := range c.large {
			all = append(all, largeCause{finding: part.finding, topic: part.topic, today: part.today, bytes: part.bytes})
		}
	}
	all = append(all, r.largeTopics(d, all)...)
	rank := func(c largeCause) int {
		if blamed := blamedOf(causes); blamed != nil && c.finding == blamed.finding {
			return 0
		} else if r.growsMost(c.topic, d) {
			return 1
		}
		return 2
	}
	stable.Sort(all, func(a, b largeCause) int { return cmp.Or(rank(a)-rank(b), descending(a.bytes, b.bytes)) })
	return all
}

// growsMost reports whether a topic, which may be nil, causes most of the growth of a log directory.
func (r *Result) growsMost(t *topic, d *LogDir) bool {
	return t != nil && t.Name == r.growth.Topic && d.dir != nil && d.dir.volume == r.worstOnline().dir.volume
}

// worstOnline returns the worst log directory that is online, or nil.
func (r *Result) worstOnline() *LogDir {
	if i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.dir != nil }); i >= 0 {
		return &r.LogDirs[i]
	}
	return nil
}

// largeTopics returns the topics on a disk that are large causes, although none of found is about them.
func (r *Result) largeTopics(d *LogDir, found []largeCause) (all []largeCause) {
	m := r.model
	dirs := []*logDir{m.dirAt(d.at)}
	if d.dir != nil {
		dirs = d.dir.volume.dirs
	}
	sizes, growth := map[*topic]units.Bytes{}, map[*topic]units.Bytes{}
	forecaster := m.newForecaster()
	for _, dir := range dirs {
		for _, replica := range dir.replicas {
			t := replica.partition.topic
			if replica.orphan { // it belongs to the finding about stray directories
				continue
			}
			sizes[t] = sum(sizes[t], replica.size())
			// An offline log directory has no forecast.
			if d.dir != nil && r.HasForecast() && (t.hasRisen() || t.isFillingUp()) {
				u := forecaster.usageOf(replica, &t.planned)
				growth[t] = sum(growth[t], u[len(u)-1].low-replica.size())
			}
		}
	}
	var largest units.Bytes
	for _, size := range sizes {
		largest = max(largest, size)
	}
	for _, c := range found {
		largest = max(largest, c.today)
	}
	capacity := d.measuredCapacity()
	for _, t := range m.largest {
		if slices.ContainsFunc(found, func(c largeCause) bool { return c.topic == t }) {
			continue
		}
		c := largeCause{topic: t, today: sizes[t], bytes: sum(sizes[t], max(growth[t], 0))}
		if t.hasRisen() || t.estimate.Change.Kind == traffic.Burst {
			c.observation = t.observation()
		}
		// The oldest record of a steady log is young too after a large segment was deleted, so such a log must grow to count.
		isUnsettled := c.observation != "" || t.isFillingUp() && (!t.hasDeleted() || isTenth(growth[t], capacity))
		// A full disk has no growth to explain, so the topic that uses most of it counts even if it is steady.
		fillsDisk := r.Failure != nil && !d.fillsUp() && c.today == largest
		if r.growsMost(t, d) || capacity > 0 && isTenth(c.bytes, capacity) && (isUnsettled || fillsDisk) {
			all = append(all, c)
		}
	}
	return all
}

// measuredCapacity returns the capacity of a log directory even if it is offline, or 0 if it is unknown.
func (d *LogDir) measuredCapacity() units.Bytes { return valueOf(cmp.Or(d.Capacity, d.at.Total)) }

// isFillingUp reports whether the oldest record of a topic is under nine tenths of its retention time, as with records of 3 days and a
// retention of 7. If its retention is blocked, the growth does not end there. At its size limit, the growth has ended already.
func (t *topic) isFillingUp() bool {
	_, limit := t.planned.log.LocalRetention()
	if t.planned.isLimitedBySize() && !t.any(func(p *partition) bool { return p.size() > 0 && p.size() < limit }) {
		return false
	}
	retention, limited := t.planned.localTime()
	return limited && t.estimate.Oldest != nil && !t.isBlocked() && ageOf(t.estimate.Oldest) < retention-retention/10
}

// hasDeleted reports whether any log of a topic no longer starts at offset 0.
func (t *topic) hasDeleted() bool {
	return t.any(func(p *partition) bool { return p.largest != nil && p.hasDeleted(p.largest) })
}

// risenTopic returns the topic whose traffic has jumped, if it causes most of the growth of a log directory. Otherwise it is nil.
func (r *Result) risenTopic(d *LogDir) *topic {
	for _, t := range r.model.topics {
		if r.growsMost(t, d) && t.hasRisen() && r.growth.Observation != "" {
			return t
		}
	}
	return nil
}

// causesBeside returns the large causes that get a line below a headline. named is the finding that the headline names, or nil.
// Unless that one is to blame, the headline or its next line names the topic that grows most.
func (r *Result) causesBeside(named *Finding) []largeCause {
	d := r.troubled()
	if d == nil {
		return nil
	}
	all := r.largeCausesOn(d)
	return slices.DeleteFunc(all[:min(len(all), mostCauses)], func(c largeCause) bool {
		if c.finding != nil {
			return c.finding == named
		}
		return (named == nil || !r.blamesFinding()) && r.growsMost(c.topic, d)
	})
}

// causeLine returns the sentences about one of [Result.causesBeside].
func (r *Result) causeLine(c largeCause) brief.Part {
	d, w := r.troubled(), brief.Words{Units: r.Units}
	// The headline of a failure can be about a broker, or about several disks.
	needsName := r.Failure != nil && len(r.LogDirs) > 1
	if f := c.finding; f != nil {
		title := brief.Part(brief.Text(f.Title))
		if f.short != nil && !needsName {
			title = f.short
		}
		evidence := brief.Part(brief.Text(f.evidenceBesideTitle()))
		if f.ID == UnlimitedGrowth { // its evidence has the size in the whole cluster
			evidence = r.model.growthOn(c.topic, d.dir.volume)
			if needsName {
				title = brief.Text(fmt.Sprintf("%s in %s", f.Title, d.Name))
			}
		}
		return brief.Text(w.Sentences(title, evidence))
	} else if r.growsMost(c.topic, d) {
		return r.growth
	}
	line := brief.LargeTopic{Topic: core.Printable(c.topic.Name), Disk: brief.TheDisk, Observation: c.observation}
	line.Level = brief.Level{Bytes: c.today, Size: d.measuredCapacity()}
	if needsName {
		line.Disk = brief.Name(d.Name)
	}
	if oldest := c.topic.estimate.Oldest; oldest != nil && ageOf(oldest) >= units.Minute { // ls may show no seconds
		line.Age = ageOf(oldest)
		if c.topic.isFillingUp() {
			line.Retention, _ = c.topic.planned.localTime()
		}
	}
	return line
}

// evidenceBesideTitle returns what follows the title of a finding on a line of its own.
func (f *Finding) evidenceBesideTitle() string {
	switch {
	// f.entries is the part of the evidence that names the files. The rest has the size of one volume's replicas, which would read as
	// that of all the log directories in the line.
	case f.ID == NotInReplicas:
		return f.entries
	case f.fact != nil && f.ID == CleanerStalled: // only a suspected stall has a fact, and its title gives only the size of a partition
		return sentences(f.Cause, f.Evidence)
	}
	return f.Evidence
}
