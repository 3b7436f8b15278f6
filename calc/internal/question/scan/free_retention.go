package scan

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

const (
	maxCandidates = 10 // the largest topics of the log directory
	maxCombined   = 5
	cuts          = 20 // a retention is lowered in steps of a twentieth
)

// change is a config change of one topic, with bounds for its effect.
type change struct {
	topic  *topic
	kind   string
	key    string
	value  int64
	freed  calc.Bytes // in the target directory, at least
	within calc.Millis

	lost      int64                      // thousandths of the topic, at most
	history   calc.Millis                // the period that the topic retains today; 0 if unknown
	safe      calc.Millis                // no younger record is deleted
	unbounded bool                       // nothing shows the age of the deleted records
	firstKept map[*partition]calc.Offset // no record from there on is deleted
}

func (c *change) setting() calc.Pair {
	return calc.Pair{Key: c.key, Value: strconv.FormatInt(c.value, 10)}
}

func (c *change) lostHistory() calc.Millis { return max(c.history-c.safe, 0) }

// holdsState reports whether a topic's owner cannot do without its records, as with Kafka's own topics, those of Kafka
// Streams and compacted topics.
func (t *topic) holdsState() bool {
	return t.Internal || t.estimate.IsPurged() || strings.HasPrefix(t.Name, "_") || strings.HasSuffix(t.Name, "-changelog") ||
		estimate.IsRepartition(t.Name) || !t.today.log.Delete || t.today.log.Compact
}

// candidates returns the largest topics of the target directory that may lose records, and notes why others are left out.
func (p *planner) candidates() (topics []*topic) {
	sizes, excluded := map[*topic]calc.Bytes{}, map[string][]string{}
	for _, r := range p.dir.replicas {
		if t := r.partition.topic; !t.holdsState() && r.Bytes > 0 && !r.orphan && !r.Future {
			sizes[t] += r.Bytes
		}
	}
	for _, t := range slices.SortedFunc(maps.Keys(sizes), func(a, b *topic) int {
		return cmp.Or(descending(sizes[a], sizes[b]), cmp.Compare(a.Name, b.Name))
	}) {
		if reason := cmp.Or(p.unknownStorage(t.Topic), p.policyObstacle(t), p.doubtfulSize(t), p.pauseObstacle(t), p.retentionObstacle(t)); reason != "" {
			excluded[reason] = append(excluded[reason], t.Name)
		} else {
			topics = append(topics, t)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(excluded)) {
		p.notes = appendNew(p.notes, fmt.Sprintf("Nothing is deleted from %s, because of %s.", topicList(excluded[reason]), reason))
	}
	if i := slices.Index(topics, p.blamed); i >= maxCandidates {
		topics[maxCandidates-1] = p.blamed
	}
	return topics[:min(len(topics), maxCandidates)]
}

// doubtfulSize returns a reason if the topic may be much larger than its listing, so that a limit would delete much more.
func (p *planner) doubtfulSize(t *topic) string {
	v := p.dir.volume
	if confirmed := v.total > 0 && v.used()-v.replicas < v.used()/10; confirmed ||
		!slices.ContainsFunc(p.Gaps, func(g snapshot.Gap) bool { return g.What == snapshot.GapSegments && slices.Contains(g.Topics, t.Name) }) {
		return ""
	}
	return "a listing that may be shortened"
}

// retentionObstacle returns why a lower retention is no option for a topic, or "". A size limit needs no throughput, but its effect is then
// uncertain, so only the blamed topic gets one.
func (p *planner) retentionObstacle(t *topic) string {
	switch c := &t.today; {
	case !c.timeKnown:
		return notRead
	case c.log.RemoteStorage && c.log.RemoteCopyDisable, t.any(func(p *partition) bool { return p.notUploaded > 0 }):
		return "segments that are not uploaded"
	case t.any(func(p *partition) bool { return p.pending > 0 }):
		return fmt.Sprintf("expired segments that Kafka should delete by itself within %s", roundedUp(c.deletionTime()))
	case t.any(func(p *partition) bool {
		return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.overLimit > 0 })
	}):
		return "a replica that already exceeds its size limit"
	case t != p.blamed && t.lacksThroughput():
		return "an unknown throughput (set TOPIC:topic.produce)"
	}
	return ""
}

func (t *topic) lacksThroughput() bool {
	return t.any(func(p *partition) bool { return p.largest != nil && !p.rate.Known() })
}

// localOptions returns the option that lowers the local retention of tiered topics, if there is one.
func (p *planner) localOptions() []Option {
	local := slices.DeleteFunc(p.candidates(), func(t *topic) bool { return !t.today.log.TieredCopy() })
	if o, ok := p.option(p.smallestCut(local[:min(len(local), maxCombined)], nil)); ok {
		return []Option{o}
	}
	return nil
}

// expiredOption returns the option that deletes only the expired records of a topic, if the input shows that in all its partitions.
func (p *planner) expiredOption(t *topic) (o Option, ok bool) {
	if !slices.Contains(p.candidates(), t) || t.today.log.TieredCopy() {
		return o, false
	}
	c := p.removeExpired(t)
	if c.freed == 0 {
		return o, false
	}
	o, ok = p.option([]change{c})
	return o, ok && o.Kind == KindExpired && o.Bounded
}

// retentionChanges returns the options that change topic configs.
func (p *planner) retentionChanges() (options []Option) {
	var plain, dated []*topic
	var expired, rolled []change // a faster roll takes a retention time, so it is not combined with other changes
	add := func(changes []change) {
		if o, ok := p.option(changes); ok && !slices.ContainsFunc(options, func(other Option) bool { return slices.Equal(o.Commands, other.Commands) }) {
			options = append(options, o)
		}
	}
	for _, t := range p.candidates() {
		if t.today.log.TieredCopy() {
			continue
		}
		if c := p.removeExpired(t); c.freed > 0 && c.key == "segment.ms" {
			rolled = append(rolled, c)
		} else if c.freed > 0 {
			expired = append(expired, c)
		}
		changes := p.smallestCut([]*topic{t}, nil)
		if freedBy(changes) >= p.need && !slices.ContainsFunc(expired, func(c change) bool { return c.topic == t && c.freed >= p.need }) {
			add(changes)
		}
		plain = append(plain, t)
		if len(changes) > 0 && !changes[0].unbounded {
			dated = append(dated, t)
		}
	}
	least := int64(4000) // the smallest bounded loss of one topic that is enough
	for _, o := range options {
		if o.Bounded {
			least = min(least, o.lost)
		}
	}
	single := len(options) > 0
	options = append(options, p.localOptions()...)
	for _, changes := range [][]change{expired, rolled} {
		slices.SortStableFunc(changes, func(a, b change) int { return descending(a.freed, b.freed) })
		n := 0
		for n < len(changes) && freedBy(changes[:n]) < p.need {
			n++
		}
		add(changes[:n])
	}
	if freedBy(expired) >= p.need {
		return options
	}
	if i := slices.Index(plain, p.blamed); i >= 0 && !slices.ContainsFunc(options, func(o Option) bool { return o.ofCause && o.Enough }) {
		// The blamed topic is not enough, so others add the rest.
		topics := slices.Insert(slices.Delete(slices.Clone(plain), i, i+1), 0, p.blamed)
		if o, ok := p.option(p.smallestCut(topics[:min(len(topics), maxCombined)], expired)); ok && slices.Contains(o.Topics, p.blamed.Name) {
			o.ofCause = true
			options = append(options, o)
		}
	}
	changes := p.smallestCut(dated[:min(len(dated), maxCombined)], expired)
	if freedBy(changes) < p.need && !single {
		changes = p.smallestCut(plain[:min(len(plain), maxCombined)], expired)
	}
	if 2*lossOf(changes) < least || !single { // several changes must be worth the trouble
		add(changes)
	}
	return options
}

func freedBy(changes []change) (total calc.Bytes) {
	for _, c := range changes {
		total += c.freed
	}
	return total
}

// lossOf returns the largest share that one of some changes loses. An unbounded loss counts as more than all.
func lossOf(changes []change) (most int64) {
	for _, c := range changes {
		if c.unbounded {
			most = max(most, 2000+c.lost)
		} else if c.kind == KindRetention {
			most = max(most, c.lost)
		}
	}
	return most
}

// smallestCut lowers the retention of topics by the smallest common share that frees enough, or by the largest. A topic
// keeps its change in free if that frees more. It prefers a time to a size, unless that loses a tenth more.
func (p *planner) smallestCut(topics []*topic, free []change) []change {
	search := func(byTime bool) (changes []change) {
		for step := int64(1); step < cuts && (step == 1 || freedBy(changes) < p.need) && len(topics) > 0 && p.proceed(); step++ {
			changes = slices.Clone(free)
			for _, t := range topics {
				c := p.cut(t, step, byTime)
				if i := slices.IndexFunc(changes, func(other change) bool { return other.topic == t }); i < 0 && c.freed > 0 {
					changes = append(changes, c)
				} else if i >= 0 && c.freed > changes[i].freed {
					changes[i] = c
				}
			}
		}
		for i := len(changes) - 1; i >= 0; i-- { // the smallest topics may not be needed
			if changes[i].kind != KindExpired && freedBy(changes)-changes[i].freed >= p.need {
				changes = slices.Delete(changes, i, i+1)
			}
		}
		return changes
	}
	byTime, bySize := search(true), search(false)
	if freedBy(byTime) >= p.need && (freedBy(bySize) < p.need || lossOf(byTime) <= lossOf(bySize)+100) ||
		freedBy(bySize) < p.need && freedBy(byTime) > freedBy(bySize) {
		return byTime
	}
	return bySize
}

// newChange returns a change of a topic that has no key yet.
func (t *topic) newChange(kind string) change {
	c := change{topic: t, kind: kind, within: t.today.deletionTime(), firstKept: map[*partition]calc.Offset{}}
	retention, limited := t.today.localTime()
	if t.estimate.Oldest != nil && t.estimate.Oldest.High != calc.Never {
		c.history = sum(t.estimate.Oldest.High, c.within)
	}
	if limited && (c.history == 0 || retention < c.history) {
		c.history = retention
	}
	return c
}

// cut lowers a topic's retention by some twentieths of what it holds. A time needs look-ups, and timestamps that work.
func (p *planner) cut(t *topic, step int64, byTime bool) change {
	c := t.newChange(KindRetention)
	if byTime && t.estimate.Oldest != nil && !t.today.log.TieredCopy() && !t.any(func(p *partition) bool {
		return p.largest == nil || p.largest.Bytes > 0 && (p.last() == nil || len(p.Lookups) == 0) || p.blocked() || p.estimate.Future > 0 || p.isReplay()
	}) {
		held := min(c.history, ageOf(t.estimate.Oldest))
		c.key = "retention.ms"
		c.safe = roundTime(scaled(held, cuts-step, cuts))
		if c.safe > 0 {
			c.value = int64(c.safe)
			p.bound(&c)
		}
		return c
	}
	c.key = "retention.bytes"
	if t.today.log.TieredCopy() {
		c.kind, c.key = KindLocal, "local.retention.bytes"
	}
	largest := t.most(func(p *partition) calc.Bytes { return p.largest.Bytes })
	if _, limit := t.today.log.LocalRetention(); limit >= 0 {
		largest = min(largest, limit)
	}
	c.value = int64(p.units.Down(scaled(largest, cuts-step, cuts)))
	if c.value > 0 {
		p.bound(&c)
	}
	return c
}

func (t *topic) any(condition func(*partition) bool) bool {
	for i := range t.partitions {
		if condition(&t.partitions[i]) {
			return true
		}
	}
	return false
}

// most returns the largest size of any partition that has a replica.
func (t *topic) most(size func(*partition) calc.Bytes) (most calc.Bytes) {
	for i := range t.partitions {
		if p := &t.partitions[i]; p.largest != nil {
			most = max(most, size(p))
		}
	}
	return most
}

func (t *topic) isBlocked() bool { return t.any((*partition).blocked) }

// removeExpired returns the change that lets Kafka delete a topic's expired records. Its freed size is 0 if there is none.
func (p *planner) removeExpired(t *topic) change {
	c := t.newChange(KindExpired)
	retention, _ := t.today.localTime()
	switch {
	case t.isBlocked(): // a size limit ignores timestamps, but only segment dates show what has not expired
		needed := t.most(func(part *partition) calc.Bytes {
			return sum(p.unexpired(part, retention), written(part.peakRate(), c.within))
		})
		c.key = "retention.bytes"
		c.value = int64(p.units.Up(sum(needed, needed/5, 1)))
		if limit := t.today.log.RetentionBytes; limit < 0 || c.value < int64(limit) {
			p.bound(&c)
		}
	case t.rate.Mean > 0 && t.rollsLate() && t.today.log.SegmentMs > retention:
		// The active segment rolls with the next record, and expires a retention time later.
		c.key = "segment.ms"
		c.safe = retention
		c.within = sum(c.within, retention, max(retention/10, 10*calc.Second))
		c.value = int64(t.fasterRoll())
		p.bound(&c)
	}
	if c.kind != KindExpired {
		c.freed = 0
	}
	return c
}

// bound sets what a change loses at most, and what it frees at least in the target directory. The freed size is what
// Kafka deletes, less what the topic receives meanwhile at the highest throughput that was observed.
func (p *planner) bound(c *change) {
	t := c.topic
	limit := calc.Bytes(c.value)
	bySize := strings.HasSuffix(c.key, ".bytes")
	var lost, all int64 // bytes for a size, and records for a time
	c.unbounded = t.PartitionCount == 0 || len(t.partitions) < int(t.PartitionCount)
	if bySize {
		c.safe = calc.Never
	}
	for i := range t.partitions {
		part := &t.partitions[i]
		start, end := part.offsets()
		if part.largest == nil {
			c.unbounded, c.firstKept[part] = true, math.MaxInt64
			continue
		}
		arrives, size := written(part.peakRate(), c.within), part.largest.Bytes
		if bySize {
			first, age, dated := p.lostBySize(part, max(limit-arrives, 0))
			c.firstKept[part] = first
			c.safe = min(c.safe, age)
			c.unbounded = c.unbounded || !dated
			gone := min(max(sum(size, arrives)-limit, 0), size)
			if gone > 0 && part.blocked() { // once the blocking segment is gone, all expired records follow
				c.firstKept[part] = max(first, part.firstUnexpired(c.within))
				gone = size
			}
			lost = sum(lost, int64(gone))
			all = sum(all, int64(size))
		} else {
			c.firstKept[part] = part.firstKeptByTime(p.observedAt(part) + c.within - c.safe)
			lost = sum(lost, int64(max(c.firstKept[part]-start, 0)))
			all = sum(all, int64(max(end-start, 0)))
		}
		for k := range part.replicas {
			r, kept := &part.replicas[k], calc.Bytes(0)
			switch {
			case r.dir != p.dir || r.orphan || r.Future || r.Bytes == 0:
				continue
			case bySize:
				kept = part.keptBySize(r, limit)
			case c.key == "retention.ms":
				kept = part.keptByTime(r, p.observedAt(part)-c.safe)
			default:
				kept = written(part.peakRate(), calc.Millis(c.value))
			}
			c.freed += r.Bytes - min(kept, r.Bytes) - sum(arrives, min(kept, r.Bytes)/200) // with indexes
		}
	}
	c.freed = max(c.freed, 0)
	c.lost = min(1000, scaled(int64(1000), lost, all)+1)
	c.unbounded = c.unbounded || t.any((*partition).isBackdated)
	switch retention, limited := t.today.localTime(); {
	case c.kind == KindLocal, c.key == "segment.ms":
		c.unbounded = false
	case !c.unbounded && limited && c.safe >= retention:
		c.kind = KindExpired
	case c.unbounded && bySize:
		c.kind, c.safe = KindRetention, 0
	default:
		c.kind = KindRetention
	}
}

// option describes some changes that are applied together. ok is false if there are none, or if the rules forbid one.
func (p *planner) option(changes []change) (o Option, ok bool) {
	if len(changes) == 0 {
		return o, false
	}
	o = Option{Kind: changes[0].kind, Unread: []string{}, Bounded: true, lost: lossOf(changes), ofCause: len(changes) == 1 && changes[0].topic == p.blamed}
	var titles, losses, notes []string
	for _, c := range changes {
		t := c.topic
		title, loss := p.describe(&c)
		a, allowed := p.alterTopic(p.printer(), p.adviceOn(t.Topic), loss, c.setting())
		if !allowed {
			return o, false
		}
		titles = append(titles, title)
		losses = append(losses, loss)
		o.Topics = append(o.Topics, t.Name)
		o.Within = max(o.Within, c.within)
		o.Commands = append(o.Commands, a.Commands...)
		o.Undo = append(o.Undo, a.Undo...)
		whatIf := calc.Pair{Key: t.Name + ":" + c.key, Value: calc.Bytes(c.value).ShortText()}
		if strings.HasSuffix(c.key, ".ms") {
			whatIf.Value = calc.Millis(c.value).Text()
		}
		o.Settings = append(o.Settings, whatIf)
		if c.kind == KindRetention {
			o.Kind = KindRetention
			o.LostHistory = max(o.LostHistory, c.lostHistory())
		}
		if c.kind != KindLocal {
			o.Unread = append(o.Unread, p.groupsBehind(t, func(p *partition) calc.Offset { return c.firstKept[p] })...)
		}
		if c.unbounded {
			o.Bounded = false
			a.Notes = append(a.Notes, p.whyUnbounded(t))
		} else if retention, limited := t.today.localTime(); c.key == "retention.ms" && (!limited || c.history < retention-retention/10) {
			a.Notes = append(a.Notes, fmt.Sprintf("Topic %s holds less than its retention allows, so the new limit also stops growth.", t.Name))
		} else if kept := t.keptAtPresentRate(calc.Bytes(c.value)); c.key == "retention.bytes" && kept < c.safe-c.safe/5 {
			a.Notes = append(a.Notes, fmt.Sprintf("At the present throughput, the limit keeps only about %s of %s.", roundedDown(kept), t.Name))
		}
		for _, note := range a.Notes {
			notes = appendNew(notes, note)
		}
	}
	o.Title = "Set " + textfmt.And(titles)
	o.Loss = advice.Lost(strings.Join(losses, "; "))
	o.Note = sentences(notes...)
	if len(changes) > 2 {
		o.Title = "Lower the retention of " + topicList(o.Topics)
	}
	if !o.Bounded {
		o.Loss += " This may include recent records that have not expired."
	}
	slices.Sort(o.Unread)
	o.Unread = slices.Compact(o.Unread)
	if o.Kind == KindLocal {
		o.Loss = "Nothing is lost; older records are read from remote storage."
	} else if len(o.Unread) == 0 && !p.sawAllGroups() {
		o.Unread = nil
	}
	p.finish(&o, freedBy(changes), func() usage { return p.usageWith(changes) })
	return o, true
}

// usageWith returns the forecast for the target's volume with some changes.
func (p *planner) usageWith(changes []change) usage {
	after := slices.Clone(p.dir.volume.usage)
	for _, c := range changes {
		t := c.topic
		changed := t.planned
		_, _ = changed.log.Set(c.key, c.setting().Value) // a number for a known key
		for r := range t.replicas {
			if r.dir.volume == p.dir.volume {
				after.add(p.usageOf(r, &t.planned), 0, -1)
				after.add(p.usageOf(r, &changed), 0, 1)
			}
		}
	}
	return after
}

func (p *partition) isBackdated() bool { return p.estimate.Backdated }

// keptAtPresentRate returns how long a size limit keeps the records of the busiest partition, or Never.
func (t *topic) keptAtPresentRate(limit calc.Bytes) calc.Millis {
	kept := calc.Never
	for i := range t.partitions {
		if daily := written(t.partitions[i].rate.Mean, calc.Day); daily > 0 {
			kept = min(kept, scaled(calc.Day, limit, daily))
		}
	}
	return kept
}

func (p *planner) whyUnbounded(t *topic) string {
	if t.any((*partition).isBackdated) {
		return fmt.Sprintf("Records of %s arrive with old timestamps, so those that were just written can be lost too.", t.Name)
	}
	if t.PartitionCount == 0 || len(t.partitions) < int(t.PartitionCount) || t.any(func(p *partition) bool { return p.largest == nil }) {
		return fmt.Sprintf("Not all partitions of %s were seen.", t.Name)
	}
	if p.platform == inMSK {
		return fmt.Sprintf("Nothing shows how old these records of %s are.", t.Name)
	}
	return fmt.Sprintf("Nothing shows how old these records of %s are; add the output of collect.sh.", t.Name)
}

// describe returns a change and the records that it deletes at most, each as a noun phrase.
func (p *planner) describe(c *change) (title, loss string) {
	name, value := c.topic.Name, p.units.Size(calc.Bytes(c.value))
	if strings.HasSuffix(c.key, ".ms") {
		value = format.Duration(calc.Millis(c.value))
	}
	share := (c.lost + 9) / 10
	title = fmt.Sprintf("%s of %s to %s", c.key, name, value)
	switch {
	case c.kind == KindExpired:
		return title, fmt.Sprintf("the records of %s that are past its retention time", name)
	case c.key == "retention.ms" && share == 100:
		return title, fmt.Sprintf("the records of %s that are older than %s (possibly all that it has now)", name, value)
	case c.key == "retention.ms":
		return title, fmt.Sprintf("the records of %s that are older than %s (at most %d %% of its records)", name, value, share)
	case c.unbounded:
		return title, fmt.Sprintf("all but the newest %s of each partition of %s", value, name)
	}
	return title, fmt.Sprintf("all but the newest %s of each partition of %s (at most %d %% of it, and nothing from the last %s)",
		value, name, share, roundedDown(min(c.safe, cmp.Or(c.history, c.safe))))
}
