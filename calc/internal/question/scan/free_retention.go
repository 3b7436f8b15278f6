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
	maxCombined   = 5  // topics in one option
	maxLocal      = 50 // the same for a local retention, if fewer do not free enough
	cuts          = 20 // a retention is lowered in steps of a twentieth
)

// Losses are in thousandths of a topic. The last two only rank changes: see [lossOf].
const (
	wholeTopic    int64 = 1000
	unboundedLoss       = 2 * wholeTopic // is added to a loss whose age nothing shows
	noBoundedLoss       = 4 * wholeTopic // stands in while no single topic has a bounded loss that frees enough
)

// change is a config change of one topic, or a deletion of its records by offset, with bounds for its effect.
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

	// A deletion by offset has these instead of a key and a value.
	starts    []advice.LogStart
	freedOn   map[*snapshot.Log]calc.Bytes // for each replica in the target directory
	lastWrite calc.Millis                  // of any deleted record; 0 if it is unknown
}

func (c *change) isByOffset() bool { return c.starts != nil }

func (c *change) setting() calc.Pair {
	return calc.Pair{Key: c.key, Value: strconv.FormatInt(c.value, 10)}
}

// whatIf returns the setting of Partsize that has the effect of a config change.
func (c *change) whatIf() calc.Pair {
	key := c.topic.Name + ":" + c.key
	if strings.HasSuffix(c.key, ".ms") {
		return calc.Pair{Key: key, Value: calc.Millis(c.value).Text()}
	}
	return calc.Pair{Key: key, Value: calc.Bytes(c.value).ShortText()}
}

func (c *change) lostHistory() calc.Millis { return max(c.history-c.safe, 0) }

// holdsState reports whether a topic's owner cannot do without its records, as with Kafka's own topics, those of Kafka
// Streams and compacted topics.
func (t *topic) holdsState() bool {
	hasPolicyForState := !t.today.log.Delete || t.today.log.Compact
	isManaged := t.Internal || t.estimate.IsPurged() // by Kafka, or by an application that deletes what it has processed
	return isManaged || t.isNamedLikeState() || hasPolicyForState
}

func (t *topic) isNamedLikeState() bool {
	return strings.HasPrefix(t.Name, "_") || strings.HasSuffix(t.Name, "-changelog") || estimate.IsRepartition(t.Name)
}

// canShrink reports whether a replica has records, and is neither unassigned nor the copy of a move.
func (r *replica) canShrink() bool { return r.Bytes > 0 && !r.orphan && !r.Future }

// candidates returns the largest of the topics that may lose records.
func (p *planner) candidates() []*topic {
	topics := p.shrinkable()
	if i := slices.Index(topics, p.blamed); i >= maxCandidates { // the topic that causes the usage is a candidate even if it is small
		topics[maxCandidates-1] = p.blamed
	}
	return topics[:min(len(topics), maxCandidates)]
}

// shrinkable returns the topics of the target directory that may lose records, largest first, and notes why others are left out.
func (p *planner) shrinkable() (topics []*topic) {
	sizes, excluded := map[*topic]calc.Bytes{}, map[string][]string{}
	for _, r := range p.dir.replicas {
		if t := r.partition.topic; !t.holdsState() && r.canShrink() {
			sizes[t] += r.Bytes
		}
	}
	for _, t := range slices.SortedFunc(maps.Keys(sizes), func(a, b *topic) int {
		return cmp.Or(descending(sizes[a], sizes[b]), cmp.Compare(a.Name, b.Name))
	}) {
		// Each check returns why a lower retention could delete more than stated or free nothing, or "".
		if reason := cmp.Or(p.unknownStorage(t.Topic), p.policyObstacle(t), p.doubtfulSize(t), p.pauseObstacle(t), p.retentionObstacle(t)); reason != "" {
			excluded[reason] = append(excluded[reason], t.Name)
		} else {
			topics = append(topics, t)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(excluded)) {
		p.notes = appendNew(p.notes, fmt.Sprintf("Nothing is deleted from %s, because of %s.", topicList(excluded[reason]), reason))
	}
	return topics
}

// doubtfulSize returns a reason if the topic may be much larger than its listing, so that a limit would delete much more.
func (p *planner) doubtfulSize(t *topic) string {
	v := p.dir.volume
	// df confirms a listing that may omit segments if the replicas explain over nine tenths of the usage.
	if confirmed := v.total > 0 && v.used()-v.replicas < v.used()/10; confirmed || !p.mayOmitSegments(t) {
		return ""
	}
	return "a listing that may be shortened"
}

func (m *model) mayOmitSegments(t *topic) bool {
	return slices.ContainsFunc(m.Gaps, func(g snapshot.Gap) bool { return g.What == snapshot.GapSegments && slices.Contains(g.Topics, t.Name) })
}

// retentionObstacle returns why a lower retention is no option for a topic, or "". A size limit needs no throughput, but its effect is then
// uncertain, so only the blamed topic and those with blocked retention get one.
func (p *planner) retentionObstacle(t *topic) string {
	switch c := &t.today; {
	case !c.timeKnown:
		return notRead
	case c.log.RemoteStorage && c.log.RemoteCopyDisable, t.any(func(p *partition) bool { return p.notUploaded > 0 }):
		return "segments that are not uploaded"
	case t.any(func(p *partition) bool { return p.pending > 0 }): // its retention was probably just lowered
		return fmt.Sprintf("expired segments that Kafka should delete by itself within %s", roundedUp(c.deletionTime()))
	case t.any(func(p *partition) bool {
		return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.overLimit > 0 })
	}):
		return "a replica that already exceeds its size limit"
	case t != p.blamed && !t.isBlocked() && t.lacksThroughput():
		return "an unknown throughput (set TOPIC:topic.produce)"
	}
	return ""
}

func (t *topic) lacksThroughput() bool {
	return t.any(func(p *partition) bool { return p.largest != nil && !p.rate.Known() })
}

// localOptions returns the option that lowers the local retention of tiered topics, if there is one.
func (p *planner) localOptions() []Option {
	local := slices.DeleteFunc(p.shrinkable(), func(t *topic) bool { return !t.today.log.TieredCopy() })
	changes := p.smallestCut(local[:min(len(local), maxCombined)], nil)
	if freedBy(changes) < p.need && len(local) > maxCombined { // many commands are better than an option that deletes records
		if more := p.smallestCut(local[:min(len(local), maxLocal)], nil); freedBy(more) >= p.need {
			changes = more
		}
	}
	if o, ok := p.option(changes); ok {
		return []Option{o}
	}
	return nil
}

// expiredOption returns the option that deletes only the expired records of a topic, if the input shows that in all its partitions.
func (p *planner) expiredOption(t *topic) (o Option, ok bool) {
	if !slices.Contains(p.candidates(), t) || t.today.log.TieredCopy() { // a tiered topic has [planner.localOptions] instead
		return o, false
	}
	c := p.removeExpired(t)
	if c.freed == 0 {
		return o, false
	}
	o, ok = p.option([]change{c})
	// A first step is shown without --free, so it must never delete an unexpired record. removeExpired already ensures that, and the last two
	// terms are only a second safeguard.
	return o, ok && o.Kind == KindExpired && o.Bounded
}

// retentionChanges returns the options that change topic configs: for one topic that is enough, for the local retention of tiered
// topics, for expired records, and last for several topics together.
func (p *planner) retentionChanges() (options []Option) {
	var plain, dated []*topic    // the candidates that are not tiered, and those of them for which the age of the lost records is known
	var expired, rolled []change // a faster roll takes a retention time, so it is not combined with other changes
	// Two searches can end with the same changes, which are then offered once.
	offer := func(o Option) {
		options = slices.DeleteFunc(options, func(other Option) bool { return o.ofCause && slices.Equal(o.Commands, other.Commands) })
		if !slices.ContainsFunc(options, func(other Option) bool { return slices.Equal(o.Commands, other.Commands) }) {
			options = append(options, o)
		}
	}
	add := func(changes []change) {
		if o, ok := p.option(changes); ok {
			offer(o)
		}
	}
	for _, t := range p.candidates() {
		if t.today.log.TieredCopy() { // localOptions has these, below
			continue
		}
		plain = append(plain, t)
		if c := p.removeExpired(t); c.freed > 0 && c.isByOffset() {
			expired = append(expired, c)
		} else if c.freed > 0 {
			rolled = append(rolled, c)
		}
	}
	for _, t := range plain {
		changes := p.smallestCut([]*topic{t}, nil)
		if len(changes) > 0 && !changes[0].unbounded {
			dated = append(dated, t)
		}
		// A topic is cut only for the space that expired records do not free, unless it is to blame for another reason.
		if expired != nil && (t != p.blamed || t.isBlocked()) {
			changes = p.smallestCut([]*topic{t}, expired)
			if freedBy(expired) >= p.need {
				continue
			}
		}
		if freedBy(changes) >= p.need {
			add(changes)
		}
	}
	least := noBoundedLoss // the smallest bounded loss of one topic that is enough
	for _, o := range options {
		if o.Bounded {
			least = min(least, o.lost)
		}
	}
	single := len(options) > 0 // one topic is enough
	options = append(options, p.localOptions()...)
	// Each of the two lists becomes one option, with the fewest changes that free enough.
	for _, changes := range [][]change{expired, rolled} {
		slices.SortStableFunc(changes, func(a, b change) int { return descending(a.freed, b.freed) })
		n := 0
		for n < len(changes) && freedBy(changes[:n]) < p.need {
			n++
		}
		add(changes[:n])
	}
	if freedBy(expired) >= p.need { // no combination needs to lose unexpired records
		return options
	}
	// If nothing shows which records of a blocked topic have expired, it still frees all that it can before another topic adds the rest.
	first := expired
	if slices.Contains(plain, p.blamed) && p.blamed.isBlocked() && !slices.ContainsFunc(expired, func(c change) bool { return c.topic == p.blamed }) {
		first = p.smallestCut([]*topic{p.blamed}, expired)
	}
	if i := slices.Index(plain, p.blamed); i >= 0 && !slices.ContainsFunc(options, func(o Option) bool { return o.ofCause && o.Enough }) {
		// The blamed topic is not enough, so others add the rest. smallestCut leaves out a topic that frees nothing or is not needed, and an
		// option without the blamed topic must not rank as that of the cause.
		topics := slices.Insert(slices.Delete(slices.Clone(plain), i, i+1), 0, p.blamed)
		if o, ok := p.option(p.smallestCut(topics[:min(len(topics), maxCombined)], first)); ok && slices.Contains(o.Topics, p.blamed.Name) {
			o.ofCause = true
			offer(o)
		}
	}
	// Several topics together lose a smaller share each. Those of unknown age are combined only if nothing else is enough.
	changes := p.smallestCut(dated[:min(len(dated), maxCombined)], expired)
	if freedBy(changes) < p.need && !single {
		changes = p.smallestCut(plain[:min(len(plain), maxCombined)], first)
	}
	// If one topic is enough, changing several is worth the trouble only if that halves the loss. Otherwise, the combination is offered
	// whatever it loses, because no single topic can replace it.
	if 2*lossOf(changes) < least || !single {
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
			most = max(most, unboundedLoss+c.lost)
		} else if c.kind == KindRetention {
			most = max(most, c.lost)
		}
	}
	return most
}

// smallestCut lowers the retention of topics by the smallest common share that frees enough, or by the largest. A topic
// keeps its change in lossless if that frees more. It prefers a time to a size, unless that loses a tenth of a topic more.
func (p *planner) smallestCut(topics []*topic, lossless []change) []change {
	search := func(byTime bool) (changes []change) {
		for step := int64(1); step < cuts && len(topics) > 0; step++ {
			// Each step cuts another twentieth. changes are those of the previous step, and proceed is false once the user has cancelled.
			if isEnough := step > 1 && freedBy(changes) >= p.need; isEnough || !p.proceed() {
				break
			}
			changes = slices.Clone(lossless)
			for _, t := range topics {
				c := p.cut(t, step, byTime)
				// A topic has at most one change: its cut, or its change from lossless.
				if i := slices.IndexFunc(changes, func(other change) bool { return other.topic == t }); i < 0 && c.freed > 0 {
					changes = append(changes, c)
				} else if i >= 0 && c.freed > changes[i].freed {
					changes[i] = c
				}
			}
		}
		// The last topics are the smallest, and may not be needed. A change that deletes only expired records costs nothing, and stays.
		for i := len(changes) - 1; i >= 0; i-- {
			if changes[i].kind != KindExpired && freedBy(changes)-changes[i].freed >= p.need {
				changes = slices.Delete(changes, i, i+1)
			}
		}
		return changes
	}
	byTime, bySize := search(true), search(false)
	var prefersTime bool
	if freedBy(bySize) >= p.need {
		prefersTime = freedBy(byTime) >= p.need && lossOf(byTime) <= lossOf(bySize)+wholeTopic/10
	} else { // the sizes are not enough, so the one that frees more wins
		prefersTime = freedBy(byTime) > freedBy(bySize)
	}
	if prefersTime {
		return byTime
	}
	return bySize
}

// newChange returns a change of a topic that has no key yet.
func (t *topic) newChange(kind string) change {
	c := change{topic: t, kind: kind, within: t.today.deletionTime(), firstKept: map[*partition]calc.Offset{}}
	retention, limited := t.today.localTime()
	// The history is the age of the oldest record when the change takes effect. Records beyond today's retention do not count.
	if t.estimate.Oldest != nil && t.estimate.Oldest.High != calc.Never {
		c.history = sum(t.estimate.Oldest.High, c.within)
	}
	if limited && (c.history == 0 || retention < c.history) {
		c.history = retention
	}
	return c
}

// cut lowers a topic's retention by some twentieths of what it holds. At step 5, a topic with 20 days of records keeps 15 days, or
// 3/4 of the size of its largest partition.
func (p *planner) cut(t *topic, step int64, byTime bool) change {
	c := t.newChange(KindRetention)
	if byTime && t.allowsCutByTime() {
		held := min(c.history, ageOf(t.estimate.Oldest))
		c.key = "retention.ms"
		c.safe = roundTime(scaled(held, cuts-step, cuts))
		if c.safe > 0 { // a limit of 0 would delete everything, so c.freed stays 0, and the caller drops the change
			c.value = int64(c.safe)
			p.bound(&c)
		}
		return c
	}
	c.key = "retention.bytes"
	if t.today.log.TieredCopy() { // only the local copies are deleted, and remote storage keeps the records
		c.kind = KindLocal
		c.key = "local.retention.bytes"
	}
	largest := t.most(func(p *partition) calc.Bytes { return p.largest.Bytes })
	if _, limit := t.today.log.LocalRetention(); limit >= 0 {
		largest = min(largest, limit) // a log exceeds its limit by up to a segment, and the new limit must be lower
	}
	c.value = int64(p.units.Down(scaled(largest, cuts-step, cuts)))
	if c.value > 0 { // as for c.safe above
		p.bound(&c)
	}
	if c.kind == KindExpired { // that holds only for today's records, and more can arrive before the limit is set
		c.kind = KindRetention
	}
	return c
}

// allowsCutByTime reports whether the effect of a lower retention.ms is known. That needs look-ups in every partition with records,
// and timestamps that follow the clock.
func (t *topic) allowsCutByTime() bool {
	return t.estimate.Oldest != nil && !t.today.log.TieredCopy() && !t.any(func(p *partition) bool {
		if p.largest == nil { // no healthy replica shows whether it has records
			return true
		}
		lacksLookups := p.largest.Bytes > 0 && (p.last() == nil || len(p.Lookups) == 0)
		hasOddTimestamps := p.blocked() || p.estimate.Future > 0 || p.isReplay()
		return lacksLookups || hasOddTimestamps
	})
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

// removeExpired returns the change that deletes a topic's expired records. Its freed size is 0 if there is none.
func (p *planner) removeExpired(t *topic) change {
	c := t.newChange(KindExpired)
	retention, _ := t.today.localTime()
	switch {
	case t.isBlocked():
		return p.deleteByOffset(t)
	case t.rate.Mean > 0 && t.rollsLate() && t.today.log.SegmentMs > retention:
		// The expired records are in segments that roll late. With a lower segment.ms, the active segment rolls with the next record, so the
		// topic needs traffic. If segment.ms is already within the retention, the late segment is from an earlier config, and a lower value
		// would not help. The rolled segment expires a retention time later, and a tenth of that is the margin.
		c.key = "segment.ms"
		c.safe = retention
		c.within = sum(c.within, retention, max(retention/10, 10*calc.Second))
		c.value = int64(t.fasterRoll())
		p.bound(&c)
	}
	return c
}

// bound sets what a change loses at most, and what it frees at least in the target directory. The freed size is what
// Kafka deletes, less what the topic receives meanwhile at the highest throughput that was observed.
func (p *planner) bound(c *change) {
	t := c.topic
	limit := calc.Bytes(c.value)
	bySize := strings.HasSuffix(c.key, ".bytes")
	var lost, all int64 // bytes for a size limit, and records for a time limit
	// A config applies to every partition, including those that the input does not show. A PartitionCount of 0 means that it is unknown.
	c.unbounded = t.PartitionCount == 0 || len(t.partitions) < int(t.PartitionCount)
	if bySize { // the loop lowers it to the age of the youngest deleted record; for a time limit, the caller has set it
		c.safe = calc.Never
	}
	for i := range t.partitions {
		part := &t.partitions[i]
		start, end := part.offsets()
		if part.largest == nil { // no healthy replica shows its size, so it may lose any record
			c.unbounded = true
			c.firstKept[part] = math.MaxInt64
			continue
		}
		arrives, size := written(part.peakRate(), c.within), part.largest.Bytes
		if bySize {
			// The records that arrive until the check count against the limit too: of 10 GB, 1 GB of new records leave 9 GB for today's.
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
			// The last check can be c.within from now, and the records are older by then.
			c.firstKept[part] = part.firstKeptByTime(p.observedAt(part) + c.within - c.safe)
			lost = sum(lost, int64(max(c.firstKept[part]-start, 0)))
			all = sum(all, int64(max(end-start, 0)))
		}
		for k := range part.replicas {
			r, kept := &part.replicas[k], calc.Bytes(0)
			switch { // the loss is that of all partitions, but only the replicas on the target's volume free space there
			case p.dir == nil || !p.dir.sharesRoom(r.dir) || !r.canShrink():
				continue
			case bySize:
				kept = part.keptBySize(r, limit)
			case c.key == "retention.ms":
				kept = part.keptByTime(r, p.observedAt(part)-c.safe) // at worst, the check runs at once
			default:
				kept = written(part.peakRate(), calc.Millis(c.value)) // one segment of the new segment.ms
			}
			const bytesPerIndexByte = 200 // by default, the indexes have 8 + 12 bytes per 4,096 bytes of records
			kept = min(kept, r.Bytes)
			c.freed += r.Bytes - kept - sum(arrives, kept/bytesPerIndexByte)
		}
	}
	c.freed = max(c.freed, 0)
	c.lost = min(wholeTopic, scaled(wholeTopic, lost, all)+1) // rounded up
	// If records arrive with old timestamps, a record that looks old may just have been written.
	// During a replay, the timestamps overstate the time since any record was written. A lag of up to a tenth of that time is tolerated.
	isReplayed := bySize && t.any(func(p *partition) bool { return p.behind() > c.safe/10 })
	c.unbounded = c.unbounded || isReplayed || t.any((*partition).isBackdated)
	switch retention, limited := t.today.localTime(); {
	case c.kind == KindLocal, c.key == "segment.ms": // neither shortens the retention of any record
		c.unbounded = false
	case !c.unbounded && limited && c.safe >= retention: // every deleted record is past today's retention
		c.kind = KindExpired
	case c.unbounded && bySize: // a size limit deletes records of any age
		c.kind = KindRetention
		c.safe = 0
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
	var titles, changed, expired, losses, notes []string // changed and expired are topics
	for _, c := range changes {
		t := c.topic
		title, loss := p.describe(&c)
		a, allowed := p.commandsFor(&c, loss)
		if !allowed {
			return o, false
		}
		losses = append(losses, loss)
		o.Topics = append(o.Topics, t.Name)
		o.Within = max(o.Within, c.within)
		o.Commands = append(o.Commands, a.Commands...)
		o.Undo = append(o.Undo, a.Undo...)
		if c.isByOffset() {
			expired = append(expired, t.Name)
		} else {
			titles = append(titles, title)
			changed = append(changed, t.Name)
			o.Settings = append(o.Settings, c.whatIf())
		}
		if c.kind == KindRetention { // one change that loses unexpired records decides the kind of the whole option
			o.Kind = KindRetention
			o.LostHistory = max(o.LostHistory, c.lostHistory())
		}
		if c.kind != KindLocal { // after a local deletion, consumers still read the records from remote storage
			o.Unread = append(o.Unread, p.groupsBehind(t, func(p *partition) calc.Offset { return c.firstKept[p] })...)
		}
		if c.unbounded {
			o.Bounded = false
			a.Notes = append(a.Notes, p.whyUnbounded(t))
		} else if retention, limited := t.today.localTime(); c.key == "retention.ms" && (!limited || c.history < retention-retention/10) {
			// The topic is unlimited, or has under nine tenths of its retention, such as 3 of 7 days. So it would still have grown.
			a.Notes = append(a.Notes, fmt.Sprintf("Topic %s holds less than its retention allows, so the new limit also stops growth.", t.Name))
		} else if kept := t.keptAtPresentRate(calc.Bytes(c.value)); c.key == "retention.bytes" && kept < c.safe-c.safe/5 {
			// The loss promises "nothing from the last" c.safe for today's records. After a rise of the throughput, the same limit
			// keeps new records for less time, which is noted from a fifth less on.
			a.Notes = append(a.Notes, fmt.Sprintf("At the present throughput, the limit keeps only about %s of %s.", roundedDown(kept), t.Name))
		}
		for _, note := range a.Notes {
			notes = appendNew(notes, note)
		}
	}
	o.Title = optionTitle(titles, changed, expired)
	o.Loss = advice.Lost(strings.Join(losses, "; "))
	o.Note = sentences(notes...)
	if expired != nil { // no what-if deletes by offset, and the other settings alone would show too little
		o.Settings = nil
		o.Undo = append([]string{}, o.Undo...)
	}
	if !o.Bounded {
		o.Loss += " This may include recent records that have not expired."
	}
	slices.Sort(o.Unread)
	o.Unread = slices.Compact(o.Unread)
	if o.Kind == KindLocal {
		o.Loss = "Nothing is lost; older records are read from remote storage."
	} else if len(o.Unread) == 0 && !p.sawAllGroups() {
		o.Unread = nil // unknown, unlike an empty list
	}
	p.finish(&o, freedBy(changes), func() usage { return p.usageWith(changes) })
	return o, true
}

// commandsFor returns the commands of a change. ok is false if the rules forbid it.
func (p *planner) commandsFor(c *change, loss string) (a advice.Advice, ok bool) {
	t := p.adviceOn(c.topic.Topic)
	if !c.isByOffset() {
		return p.alterTopic(p.printer(), t, loss, c.setting())
	}
	a, ok = p.printer().DeleteRecords(t, c.starts, loss)
	a.Notes = append(a.Notes, "Any future timestamp in the newer records still blocks retention.")
	return a, ok
}

// optionTitle names the config changes of some topics, and the deletion of the expired records of others.
func optionTitle(changes, changed, expired []string) string {
	const mostNamed = 2 // more would make the title too long
	switch {
	case expired == nil && len(changes) > mostNamed:
		return fmt.Sprintf("Lower the retention of %s", topicList(changed))
	case expired == nil:
		return fmt.Sprintf("Set %s", textfmt.And(changes))
	case changes == nil:
		return fmt.Sprintf("Delete the expired records of %s", firstOf(expired, mostNamed))
	case len(changes) > 1:
		return fmt.Sprintf("Delete the expired records of %s, and lower the retention of %s", firstOf(expired, mostNamed), topicList(changed))
	}
	return fmt.Sprintf("Delete the expired records of %s, and set %s", firstOf(expired, mostNamed), changes[0])
}

// usageWith returns the forecast for the target's volume with some changes.
func (p *planner) usageWith(changes []change) usage {
	after := slices.Clone(p.dir.volume.usage)
	for _, c := range changes {
		t := c.topic
		changed := t.planned
		if !c.isByOffset() {
			_, _ = changed.log.Set(c.key, c.setting().Value) // a number for a known key
		}
		for r := range t.replicas {
			if r.dir.volume != p.dir.volume {
				continue
			}
			after.add(p.usageOf(r, &t.planned), 0, -1)
			if c.isByOffset() {
				after.add(p.withoutOldest(r, c.freedOn[r.Log]), 0, 1)
			} else {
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

// whyUnbounded returns the sentence that says why the loss of a change has no bound.
func (p *planner) whyUnbounded(t *topic) string {
	if t.any((*partition).isBackdated) || t.any((*partition).isReplay) {
		return fmt.Sprintf("Records of %s arrive with old timestamps, so those that were just written can be lost too.", t.Name)
	}
	if t.PartitionCount == 0 || len(t.partitions) < int(t.PartitionCount) || t.any(func(p *partition) bool { return p.largest == nil }) {
		return fmt.Sprintf("Not all partitions of %s were seen.", t.Name)
	}
	if p.platform == inMSK || p.hasCompleteFile(p.dir.Broker) { // no further output would show it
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
	share := (c.lost + 9) / 10 // from thousandths to percent, rounded up
	title = fmt.Sprintf("%s of %s to %s", c.key, name, value)
	switch {
	case c.lastWrite > 0: // a date stays true even if the retention was misread
		return title, fmt.Sprintf("the records of %s that were written before %s", name, p.minuteAfter(c.lastWrite))
	case c.kind == KindExpired:
		return title, fmt.Sprintf("the records of %s that are past its retention time", name)
	case c.key == "retention.ms" && share == 100:
		return title, fmt.Sprintf("the records of %s that are older than %s (possibly all that it has now)", name, value)
	case c.key == "retention.ms":
		return title, fmt.Sprintf("the records of %s that are older than %s (at most %d %% of its records)", name, value, share)
	case c.unbounded:
		return title, fmt.Sprintf("all but the newest %s of each partition of %s", value, name)
	}
	// c.safe is Never if nothing is deleted today, so the period is capped at the topic's history.
	return title, fmt.Sprintf("all but the newest %s of each partition of %s (at most %d %% of it, and nothing from the last %s)",
		value, name, share, roundedDown(min(c.safe, cmp.Or(c.history, c.safe))))
}
