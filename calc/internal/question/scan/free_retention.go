package scan

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/output/format"
)

const (
	maxCandidates = 10 // the largest topics of the log directory
	maxCombined   = 5
	cuts          = 20 // a retention is lowered in steps of a twentieth
	// promiseLasts is for how long after a change the freed space must stay free.
	promiseLasts = calc.Day
)

// change is a config change of one topic, with its simulated effect on the target directory.
type change struct {
	topic   *topic
	kind    string
	key     string
	value   int64
	freed   calc.Bytes
	within  calc.Millis
	lost    int64       // thousandths of the history
	history calc.Millis // what the log holds today; 0 if unknown
	uneven  bool        // lost is the share of the records, which is larger than that of the time
}

func (c *change) setting() calc.Pair {
	return calc.Pair{Key: c.key, Value: strconv.FormatInt(c.value, 10)}
}

func (c *change) apply(to config) config {
	_, _ = to.log.Set(c.key, c.setting().Value) // a number for a known key
	return to
}

// mayLoseRecords reports whether a topic is one whose retention may be lowered. Kafka's own topics, those of Kafka Streams
// and compacted topics hold state that their owners cannot do without.
func (t *topic) mayLoseRecords() bool {
	c := &t.today
	internal := t.Internal || strings.HasPrefix(t.Name, "_") || strings.HasSuffix(t.Name, "-changelog") ||
		strings.HasSuffix(t.Name, "-repartition")
	return !internal && c.policyKnown && c.timeKnown && c.log.Delete && !c.log.Compact &&
		!(c.log.RemoteStorage && c.log.RemoteCopyDisable)
}

// candidates returns the largest topics of the target directory whose retention can be lowered.
func (p *planner) candidates() []*topic {
	sizes := map[*topic]calc.Bytes{}
	var topics []*topic
	unknown := false
	for _, r := range p.dir.replicas {
		t := r.partition.topic
		unknown = unknown || !t.today.policyKnown || !t.today.timeKnown && t.today.log.Delete || t.mayLoseRecords() &&
			!r.partition.rate.Known()
		if t.mayLoseRecords() && r.partition.rate.Known() && r.Bytes > 0 {
			if sizes[t] == 0 {
				topics = append(topics, t)
			}
			sizes[t] += r.Bytes
		}
	}
	if unknown {
		p.notes = append(p.notes, "Topics of unknown config or throughput are left out.")
	}
	slices.SortStableFunc(topics, func(a, b *topic) int { return descending(sizes[a], sizes[b]) })
	return topics[:min(len(topics), maxCandidates)]
}

// retentionChanges returns the options that change topic configs.
func (p *planner) retentionChanges() (options []Option) {
	var local, plain []*topic
	var expired []change
	for _, t := range p.candidates() {
		if c := p.removeExpired(t); c.freed > 0 && !t.today.log.TieredCopy() {
			expired = append(expired, c)
		}
		if t.today.log.TieredCopy() {
			local = append(local, t)
		} else {
			plain = append(plain, t)
		}
	}
	if changes := p.smallestCut(local[:min(len(local), maxCombined)], nil); changes != nil {
		options = append(options, p.option(changes))
	}
	slices.SortStableFunc(expired, func(a, b change) int { return descending(a.freed, b.freed) })
	for n := range expired {
		if freedBy(expired[:n+1]) >= p.need || n+1 == len(expired) {
			options = append(options, p.option(expired[:n+1]))
			break
		}
	}
	least := int64(1000) // the smallest loss of one topic that is enough
	for _, t := range plain {
		if slices.ContainsFunc(expired, func(c change) bool { return c.topic == t && c.freed >= p.need }) {
			continue
		}
		if changes := p.smallestCut([]*topic{t}, nil); freedBy(changes) >= p.need {
			options, least = append(options, p.option(changes)), min(least, changes[0].lost)
		}
	}
	if freedBy(expired) >= p.need {
		return options
	}
	if changes := p.smallestCut(plain[:min(len(plain), maxCombined)], expired); changes != nil {
		if o := p.option(changes); o.Kind == KindRetention && (least == 1000 || o.lost < least && len(changes) > 1) {
			options = append(options, o)
		}
	}
	return options
}

func freedBy(changes []change) (total calc.Bytes) {
	for _, c := range changes {
		total += c.freed
	}
	return total
}

// smallestCut lowers the retention of topics by the smallest common share that frees enough, or by the largest. A topic
// keeps its change in free if that frees more.
func (p *planner) smallestCut(topics []*topic, free []change) []change {
	at := func(step int) []change {
		changes := slices.Clone(free)
		for _, t := range topics {
			c := p.cut(t, int64(step))
			if i := slices.IndexFunc(changes, func(other change) bool { return other.topic == t }); i < 0 && c.freed > 0 {
				changes = append(changes, c)
			} else if i >= 0 && c.freed > changes[i].freed {
				changes[i] = c
			}
		}
		return changes
	}
	if len(topics) == 0 {
		return nil
	}
	changes := at(1 + sort.Search(cuts-2, func(i int) bool { return freedBy(at(i+1)) >= p.need }))
	for i := len(changes) - 1; i >= 0; i-- { // the smallest topics may not be needed
		if changes[i].kind != KindExpired && freedBy(changes)-changes[i].freed >= p.need {
			changes = slices.Delete(changes, i, i+1)
		}
	}
	return changes
}

// cut lowers a topic's retention by some twentieths of what it holds. It uses a time if the timestamps of the log are known
// and work, and otherwise a size.
func (p *planner) cut(t *topic, step int64) change {
	c := change{topic: t, kind: KindRetention, within: t.today.deletionTime()}
	timeKey, sizeKey := "retention.ms", "retention.bytes"
	if t.today.log.TieredCopy() {
		c.kind, timeKey, sizeKey = KindLocal, "local.retention.ms", "local.retention.bytes"
	}
	var largest calc.Bytes
	dated := t.estimate.Oldest != nil
	for _, part := range t.partitions {
		if part.largest != nil {
			largest = max(largest, part.largest.Bytes)
			dated = dated && !part.blocked() && part.estimate.Future == 0 && !part.isReplay()
			c.history = max(c.history, part.timeFor(part.largest.Bytes))
		}
	}
	retention, limit := t.today.log.LocalRetention()
	if dated {
		c.history = ageOf(t.estimate.Oldest)
		byTime := c
		if retention >= 0 {
			byTime.history = min(c.history, retention)
		}
		kept := roundTime(scaled(byTime.history, cuts-step, cuts))
		byTime.key, byTime.value, byTime.lost = timeKey, int64(kept), 1000-scaled(int64(1000), kept, byTime.history)
		if share := p.shareOlderThan(t, kept-c.within); share > byTime.lost+100 || share == 1000 {
			byTime.lost, byTime.uneven = share, true
		}
		if hasDates := t.estimate.History != nil || t.rate.Source != estimate.Offsets; kept > 0 && hasDates {
			if p.simulate(&byTime); byTime.freed > 0 {
				return byTime
			}
		}
	}
	if limit >= 0 {
		largest = min(largest, limit)
	}
	if t.isBlocked() { // once the blocking segment is gone, all expired records follow
		c.history, largest = min(c.history, retention), min(largest, t.bytesInRetention())
	}
	kept := p.units.Down(scaled(largest, cuts-step, cuts))
	if c.key, c.value, c.lost = sizeKey, int64(kept), 1000-scaled(int64(1000), kept, largest); kept > 0 {
		p.simulate(&c)
	}
	return c
}

// shareOlderThan returns the thousandths of a topic's unexpired records that are older than an age.
func (m *model) shareOlderThan(t *topic, age calc.Millis) int64 {
	retention, limited := t.today.localTime()
	var older, expired, all calc.Bytes
	for i := range t.partitions {
		p := &t.partitions[i]
		if p.largest == nil {
			continue
		}
		pieces := m.history(p, p.largest)
		if older, all = sum(older, bytesBefore(pieces, -age)), sum(all, p.largest.Bytes); limited {
			expired = sum(expired, bytesBefore(pieces, -retention))
		}
	}
	return scaled(int64(1000), older-expired, all-expired)
}

func (t *topic) isBlocked() bool {
	return slices.ContainsFunc(t.partitions, func(p partition) bool { return p.blocked() })
}

// bytesInRetention returns what the busiest partition receives in the retention time, at the highest throughput.
func (t *topic) bytesInRetention() (most calc.Bytes) {
	retention, _ := t.today.localTime()
	for _, p := range t.partitions {
		most = max(most, written(p.rate.High, retention))
	}
	return most
}

// removeExpired returns the change that lets Kafka delete a topic's expired records. Its freed size is 0 if there is none.
func (p *planner) removeExpired(t *topic) change {
	c := change{topic: t, kind: KindExpired, within: t.today.deletionTime()}
	retention, _ := t.today.localTime()
	switch {
	case t.rate.Mean == 0:
	case t.isBlocked(): // a size limit ignores timestamps
		needed := scaled(t.bytesInRetention(), int64(100+marginPercent), 100)
		if c.key, c.value = "retention.bytes", int64(p.units.Up(needed)); t.today.log.RetentionBytes < 0 ||
			needed < t.today.log.RetentionBytes {
			p.simulate(&c)
		}
	case t.rollsLate() && t.today.log.SegmentMs > retention:
		// The active segment rolls with the next record, and expires a retention time later.
		c.key, c.within = "segment.ms", sum(c.within, retention, max(retention/10, 10*calc.Second))
		c.value, _ = strconv.ParseInt(t.fasterRoll().Value, 10, 64)
		p.simulate(&c)
	}
	return c
}

// simulate sets the space that a change frees in the target directory at least: today's size less the largest size
// afterwards, at the highest throughput and with the latest timestamps that the snapshot allows.
func (p *planner) simulate(c *change) {
	if !p.proceed() {
		return
	}
	changed := c.apply(c.topic.today)
	for _, r := range p.dir.replicas {
		if part := r.partition; part.topic == c.topic && !r.orphan && !r.Future && part.rate.Known() {
			_, high := p.runs(part, part.largest, false, &changed)
			if high.rate = part.rate.High; strings.HasSuffix(c.key, "retention.ms") {
				high.history = asLateAsPossible(high.history)
			}
			if part.blocked() { // any record may have a future timestamp, not only the first
				high.log.RetentionMs, high.log.LocalRetentionMs = -1, -2
			}
			high.simulate([]calc.Millis{0, c.within + calc.Second, sum(c.within, promiseLasts)}, fineParts, &p.course)
			// The margin covers the timing of the checks. A replica that grows would also grow without the change.
			after := p.course.high[2]
			c.freed += max(r.Bytes-sum(after, after/500, min(changed.log.SegmentBytes, after)/16), 0)
		}
	}
}

// option describes some changes that are applied together.
func (p *planner) option(changes []change) Option {
	o := Option{Kind: changes[0].kind, Unread: []string{}}
	var titles, losses []string
	var young []string // topics that hold less than their retention allows
	after := slices.Clone(p.dir.volume.usage)
	for _, c := range changes {
		t := c.topic
		title, loss := p.describe(&c)
		titles, losses, o.Topics = append(titles, title), appendNew(losses, loss), append(o.Topics, t.Name)
		o.Within, o.Commands = max(o.Within, c.within), append(o.Commands, p.alter(t.Name, c.setting()))
		if c.kind == KindRetention {
			o.Kind, o.lost = KindRetention, max(o.lost, c.lost)
			o.LostHistory = max(o.LostHistory, c.lostHistory())
		}
		if c.kind != KindLocal {
			o.Unread = append(o.Unread, p.groupsBehind(&c)...)
		}
		if c.kind == KindExpired && c.key == "retention.bytes" {
			o.Note = "Remove retention.bytes when the timestamps are correct, because it also deletes new records if the throughput rises."
		}
		if retention, limited := t.today.localTime(); c.key == "retention.ms" && (!limited || c.history < retention-retention/10) {
			young = append(young, t.Name)
		}
		changed := c.apply(t.planned)
		for r := range t.replicas {
			if r.dir.volume == p.dir.volume {
				after.add(p.usageOf(r, &t.planned), 0, -1)
				after.add(p.usageOf(r, &changed), 0, 1)
			}
		}
	}
	if o.Title, o.Loss = "Set "+textfmt.And(titles), "Permanently lost: "+textfmt.And(losses)+"."; len(changes) > 2 {
		o.Title = "Lower the retention of " + topicList(o.Topics)
	}
	if young != nil {
		o.Note = sentences(o.Note, fmt.Sprintf("The current retention of %s is longer than the stored history, "+
			"so the new limit also stops growth. Restoring the retention undoes that.", topicList(young)))
	}
	if o.Kind == KindLocal {
		o.Loss = "Nothing is lost; older records are read from remote storage."
	}
	slices.Sort(o.Unread)
	o.Unread = slices.Compact(o.Unread)
	hidden := slices.ContainsFunc(p.Gaps, func(g snapshot.Gap) bool { return g.What == snapshot.GapGroups })
	if hidden && len(o.Unread) == 0 && o.Kind != KindLocal {
		o.Unread = nil
	}
	p.finish(&o, freedBy(changes), after)
	return o
}

func (c *change) lostHistory() calc.Millis {
	if strings.HasSuffix(c.key, ".ms") {
		return c.history - calc.Millis(c.value)
	}
	return scaled(c.history, c.lost, 1000)
}

// describe returns a change and the records that it deletes, each as a noun phrase.
func (p *planner) describe(c *change) (title, loss string) {
	name, value := c.topic.Name, p.units.Size(calc.Bytes(c.value))
	if strings.HasSuffix(c.key, ".ms") {
		value = format.Duration(calc.Millis(c.value))
	}
	switch title = fmt.Sprintf("%s of %s to %s", c.key, name, value); {
	case c.kind == KindExpired:
		return title, fmt.Sprintf("the records of %s that are past its retention time", name)
	case c.topic.isBlocked():
		return title, fmt.Sprintf("all but about the newest %s of %s", roundedDown(c.history-c.lostHistory()), name)
	case c.uneven && c.lost == 1000:
		return title, fmt.Sprintf("all current records of %s", name)
	case c.uneven:
		return title, fmt.Sprintf("the oldest %s of %s of %s (about %s of its records)", format.Duration(c.lostHistory()),
			format.Duration(c.history), name, format.Percent(c.lost))
	case c.key == "retention.ms":
		return title, fmt.Sprintf("the oldest %s of %s of %s", format.Duration(c.lostHistory()), format.Duration(c.history), name)
	case c.history > 0:
		return title, fmt.Sprintf("about the oldest %s of %s of %s", roundedUp(c.lostHistory()), roundedUp(c.history), name)
	}
	return title, fmt.Sprintf("up to the oldest %s of %s", format.Percent(c.lost), name)
}

// groupsBehind returns the consumer groups whose committed offset is before records that a change may delete.
func (p *planner) groupsBehind(c *change) (names []string) {
	t := c.topic
	for _, g := range p.Groups {
		if slices.ContainsFunc(g.Offsets[t.Name], func(commit snapshot.Commit) bool {
			i, ok := slices.BinarySearchFunc(t.partitions, commit.Partition,
				func(p partition, id int32) int { return cmp.Compare(p.ID, id) })
			return ok && t.partitions[i].mayLose(commit.Offset, c)
		}) {
			names = append(names, g.Name)
		}
	}
	return names
}

// mayLose reports whether a change may delete a record that is at or after an offset.
func (p *partition) mayLose(offset calc.Offset, c *change) bool {
	last := p.last()
	if last == nil || p.largest == nil {
		return true
	}
	start := max(last.Start, 0)
	if offset = max(offset, start); offset >= last.End {
		return false
	}
	if c.key == "retention.bytes" {
		return sum(scaled(p.largest.Bytes, last.End-offset, last.End-start), written(p.rate.High, c.within)) > calc.Bytes(c.value)
	}
	retention := calc.Millis(c.value)
	if c.key == "segment.ms" {
		retention, _ = c.topic.today.localTime()
	}
	// The record is safe if a look-up shows that it is newer than the new retention.
	return !slices.ContainsFunc(p.Lookups, func(l snapshot.Lookup) bool {
		return l.Offset != snapshot.None && l.Offset <= offset && l.Timestamp >= last.At+c.within-retention
	})
}
