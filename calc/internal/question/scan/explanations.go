package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has the findings about topics that work as they are configured, and still use much of a disk.

// explanations returns the findings of [classExplanation], the smallest topic of each kind first. faults are the other findings about
// topics. Some hide a topic's explanations: a stalled log cleaner, for example, makes a partition look hot.
func (m *model) explanations(faults []Finding) (all []Finding) {
	isFaulty := map[string]bool{}
	for _, f := range faults {
		if row := f.row(); row.hidesExplanations {
			i, _ := m.TopicIndex(f.subject)
			isFaulty[f.subject] = isFaulty[f.subject] || m.largestShareOf(m.topics[i], row.explains) > 0
		}
	}
	for _, row := range causeTable() {
		if row.class != classExplanation {
			continue
		}
		var share int64 // many small topics add up
		for _, t := range slices.Backward(m.largest) {
			f := row.find(m, t)
			if f == nil || isFaulty[t.Name] {
				continue
			}
			share = sum(share, m.largestShareOf(t, row.weighs))
			f.Topic = &t.Name
			f.subject = t.Name
			f.bytes = t.bytes
			// Below a tenth of a disk (blamedFrom), a finding is minor, and below [minorBelow] it is left out. This is a choice of presentation.
			// If the input has only one topic, no other can explain the usage, so its finding is always shown.
			f.Minor = share < blamedFrom && len(m.topics) > 1
			if share >= minorBelow || !f.Minor {
				all = append(all, *f)
			}
		}
	}
	return all
}

// weighs returns the part of a replica that decides whether an explanation is minor.
func (row causeRow) weighs(m *model, r *replica) units.Bytes {
	size := row.explains(m, r)
	if size > 0 && row.isAboutGrowth {
		size = sum(size, max(r.growth, 0))
	}
	return size
}

// largestShareOf returns the largest share of any volume, in millionths, that some part of a topic's replicas has.
func (m *model) largestShareOf(t *topic, part func(*model, *replica) units.Bytes) (most int64) {
	sizes := map[*volume]units.Bytes{}
	for r := range t.replicas {
		v := r.dir.volume
		sizes[v] = sum(sizes[v], part(m, r))
		most = max(most, millionths(sizes[v], cmp.Or(v.total, v.replicas)))
	}
	return most
}

// mostlyIn returns the size of some part of a compacted topic's replicas, and whether that is over half of those with a known part.
func (t *topic) mostlyIn(part func(*replica) (size units.Bytes, known bool)) (total units.Bytes, most bool) {
	if !t.today.policyKnown || !t.today.log.Compact {
		return 0, false
	}
	var all units.Bytes
	for r := range t.replicas {
		if size, known := part(r); known && !r.orphan {
			total = sum(total, size)
			all = sum(all, r.Bytes)
		}
	}
	return total, total > all/2
}

// bytesWithinLag returns the size of the closed segments that min.compaction.lag.ms keeps from the log cleaner.
//
// Kafka: LogCleanerManager.cleanableOffsets.
func bytesWithinLag(r *replica) (size units.Bytes, known bool) {
	p := r.partition
	lag := p.topic.today.log.MinCompactionLagMs
	switch {
	case lag <= 0:
		return 0, false
	case len(r.Segments) > 0 && r.ListedAt > 0: // a listing with dates
		for _, s := range r.Segments[:len(r.Segments)-1] {
			if s.Modified > 0 && r.ListedAt-s.Modified < lag {
				size = sum(size, s.Bytes)
			}
		}
		return size, true
	case p.last() == nil || p.hasOneSegment(): // nothing shows any age, or there is no closed segment
		return 0, false
	case p.estimate.Oldest != nil && ageOf(p.estimate.Oldest) < lag: // the whole log is younger
		return r.Bytes, true
	}
	return min(written(p.rate.Mean, lag), r.Bytes), true
}

func (m *model) compactionLag(t *topic) *Finding {
	size, most := t.mostlyIn(bytesWithinLag)
	if !most {
		return nil
	}
	return &Finding{
		ID: CompactionLag, Title: fmt.Sprintf("A compaction lag keeps topic %s from being compacted", t.Name),
		Cause: "The log cleaner skips the records that are younger than min.compaction.lag.ms.",
		Evidence: fmt.Sprintf("The topic's min.compaction.lag.ms is %s, and %s of its replicas is younger.",
			format.Duration(t.today.log.MinCompactionLagMs), m.units.Size(size)),
		Next: "If no consumer needs the older values of a key for that long, lower the lag.",
	}
}

// hasOneSegment reports whether a scan shows a compacted log that is too small and too young to have rolled.
func (p *partition) hasOneSegment() bool {
	log, oldest := &p.topic.today.log, p.estimate.Oldest
	if p.last() == nil || oldest == nil {
		return false
	}
	// Repeated keys show only after a compaction, which needs a closed segment.
	return ageOf(oldest) < log.MaxSegmentMs() && p.size() < log.SegmentBytes && !p.topic.keysRepeat()
}

// bytesInActiveSegment returns the size of a replica's active segment. Without a listing, a scanned log that may have rolled counts as
// known with 0 bytes, which weighs against the finding.
func bytesInActiveSegment(r *replica) (size units.Bytes, known bool) {
	switch p := r.partition; {
	case len(r.Segments) > 0:
		return r.Segments[len(r.Segments)-1].Bytes, true
	case p.hasOneSegment():
		return r.Bytes, true
	}
	return 0, r.partition.last() != nil
}

func (m *model) activeSegment(t *topic) *Finding {
	size, most := t.mostlyIn(bytesInActiveSegment)
	if !most || t.Internal { // Kafka's own topics have small segments
		return nil
	}
	f := &Finding{
		ID: ActiveSegment, Title: fmt.Sprintf("The active segments of topic %s are not compacted", t.Name),
		Cause:    "Most of the topic is in its active segments.",
		Evidence: fmt.Sprintf("Kafka compacts a segment only after it has rolled, and the active ones have %s.", m.units.Size(size)),
		Next:     "A lower segment.ms rolls them sooner.",
	}
	if t.today.segmentKnown {
		f.Evidence = fmt.Sprintf("Kafka compacts a segment only after it has rolled, at %s or after %s. The active ones have %s.",
			m.units.Size(t.today.log.SegmentBytes), format.Duration(t.today.log.MaxSegmentMs()), m.units.Size(size))
	}
	return f
}

// roomInLimit returns how much a replica grows until it reaches its size limit, or 0 if a time limit may end the growth sooner.
func (r *replica) roomInLimit() units.Bytes {
	p := r.partition
	c := &p.topic.today
	ms, limit := c.log.LocalRetention()
	switch {
	case !c.isLimitedBySize() || !c.timeKnown: // an unknown retention.ms may end the growth
		return 0
	case r.orphan || r.Future: // it is unassigned, or the copy of a move
		return 0
	case p.rate.Known() && p.rate.Mean == 0, r.Bytes == 0: // nothing is written to it
		return 0
	case p.topic.isUnmodeled(), p.topic.estimate.IsPurged(): // another product's tiering or an application removes its records
		return 0
	case ms >= 0 && (p.assumesSteadyState() || written(p.rate.Mean, ms) <= limit):
		// retention.ms applies first. A throughput that is estimated from the size assumes that it already does.
		return 0
	}
	return max(p.mostWithinLimit()-r.Bytes, 0)
}

// mostWithinLimit returns the size that a log reaches under its size limit, which it must have. Kafka deletes a segment only if the
// rest still reaches the limit, so the log exceeds the limit by up to one segment.
//
// Kafka: UnifiedLog.deleteRetentionSizeBreachedSegments.
func (p *partition) mostWithinLimit() units.Bytes {
	log := &p.topic.today.log
	_, limit := log.LocalRetention()
	segment := log.SegmentBytes
	if p.rate.Known() { // a slow log rolls by time
		segment = min(segment, written(p.rate.Mean, log.MaxSegmentMs()))
	}
	return sum(limit, segment)
}

// findOvercommitted marks the volumes on which the size limits allow more growth than there is free space.
func (m *model) findOvercommitted() {
	for _, v := range m.volumes {
		var room units.Bytes
		for _, d := range v.dirs {
			for _, r := range d.replicas {
				room = sum(room, r.roomInLimit())
			}
		}
		if v.total > 0 && room > max(v.usable, 0) {
			v.overcommitted = room
		}
	}
}

// bytesOvercommitted returns the size of a replica, unless its volume has room for all that the size limits allow.
func (*model) bytesOvercommitted(r *replica) units.Bytes {
	if r.dir.volume.overcommitted == 0 {
		return 0
	}
	return r.size()
}

// sizeLimits returns the finding for a topic that still grows on an overcommitted volume, or nil. For example, 12 partitions with a
// retention.bytes of 100 GiB can grow to 1,200 GiB on a disk of 1 TiB. It names the fullest such volume.
func (m *model) sizeLimits(t *topic) *Finding {
	var worst *volume
	allowed := map[*volume]units.Bytes{} // the size of the topic's replicas once they have reached the limit
	grows := map[*volume]bool{}
	for r := range t.replicas {
		v := r.dir.volume
		allowed[v] = sum(allowed[v], r.Bytes, r.roomInLimit())
		grows[v] = grows[v] || v.overcommitted > 0 && r.roomInLimit() > 0
		if grows[v] && (worst == nil || cmp.Or(cmp.Compare(v.pressure(), worst.pressure()), cmp.Compare(allowed[v], allowed[worst])) > 0) {
			worst = v
		}
	}
	if worst == nil {
		return nil
	}
	_, limit := t.today.log.LocalRetention()
	_, key := t.today.log.LocalRetentionKeys()
	d := worst.dirs[0]
	return &Finding{
		ID: SizeLimits, Broker: idOf(d.Broker), Path: &d.Path,
		Title: fmt.Sprintf("Size limits let topic %s grow to %s on a disk of %s", t.Name, m.units.Size(allowed[worst]), m.units.Size(worst.total)),
		Cause: fmt.Sprintf("%s applies to each partition, and no time limit ends the growth sooner.", key),
		Evidence: fmt.Sprintf("The topic's %s is %s per partition, and Kafka keeps up to one segment more. In %s, the size limits allow another %s, and only %s is free.",
			key, m.units.Size(limit), d.name(), m.units.Size(worst.overcommitted), m.units.Size(max(worst.usable, 0))),
		Next: "Add disk space. Otherwise, --free SIZE shows what a lower limit would delete.",
	}
}

// pressure returns how full a volume of known capacity is, in millionths.
func (v *volume) pressure() int64 { return millionths(v.used(), v.total) }

// hotFactor is how many times the median size of its topic's partitions a hot partition exceeds.
const hotFactor = 3

// smallestSize returns the size of a partition's smallest replica that is up to date. A larger one has a fault of its own.
func (p *partition) smallestSize() (size units.Bytes, known bool) {
	for i := range p.replicas {
		r := &p.replicas[i]
		isCurrent := !r.orphan && !r.Future && !p.catchesUp(r)
		if isCurrent && (!known || r.Bytes < size) {
			size, known = r.Bytes, true
		}
	}
	return size, known
}

// siblings describes the partitions of a topic that are no larger than its median.
type siblings struct {
	known  bool // the sizes of at least two partitions are known
	median units.Bytes
	age    units.Millis // the most that any of them can have, or [units.Never]
}

func (t *topic) smallerHalf() siblings {
	if t.siblings != nil {
		return *t.siblings
	}
	t.siblings = new(siblings)
	var sizes []units.Bytes
	for i := range t.partitions {
		if size, known := t.partitions[i].smallestSize(); known {
			sizes = append(sizes, size)
		}
	}
	if len(sizes) > 1 {
		slices.Sort(sizes)
		*t.siblings = siblings{known: true, median: sizes[(len(sizes)-1)/2]}
	}
	for i := range t.partitions {
		if size, known := t.partitions[i].smallestSize(); known && size <= t.siblings.median {
			t.siblings.age = max(t.siblings.age, t.partitions[i].timeSinceCreation())
		}
	}
	return *t.siblings
}

// timeSinceCreation returns for how long a partition has had records, or else for how long it has existed. It is [units.Never] if that is
// unknown, as it is once records were deleted.
func (p *partition) timeSinceCreation() units.Millis {
	switch log := p.largest; {
	case log == nil || p.hasDeleted(log):
		return units.Never
	case p.estimate.Oldest != nil:
		return p.estimate.Oldest.High
	case log.Created > 0 && log.ListedAt >= log.Created:
		return log.ListedAt - log.Created
	}
	return units.Never
}

// medianSize returns the median size of a topic's partitions, or 0 if fewer than two are known.
func (t *topic) medianSize() units.Bytes { return t.smallerHalf().median }

// excessOverSiblings returns by how much a hot partition exceeds the median of its topic without its expired records, or 0.
func (m *model) excessOverSiblings(p *partition) units.Bytes {
	size, known := p.smallestSize()
	others := p.topic.smallerHalf()
	isHot := func(size units.Bytes) bool { // equal logs differ by up to a segment
		return size/hotFactor > others.median && size >= sum(others.median, p.topic.today.log.SegmentBytes)
	}
	if !known || !others.known || !isHot(size) {
		return 0
	}
	size -= m.bytesExpired(p.fullest()) // those have their own finding
	// Partitions that were added later are smaller whatever the keys are, so only what was written since then can be compared.
	recent := size
	if oldest := p.estimate.Oldest; oldest != nil && others.age < oldest.Low-oldest.Low/10 {
		recent = scaled(size, others.age, oldest.Low)
		if p.rate.Known() {
			recent = min(size, written(p.rate.Mean, others.age))
		}
	}
	if !isHot(recent) {
		return 0
	}
	return size - others.median
}

func (m *model) bytesAboveSiblings(r *replica) units.Bytes { return m.excessOverSiblings(r.partition) }

func (m *model) hotPartition(t *topic) *Finding {
	which, p := affected(t, m.excessOverSiblings)
	if p == nil {
		return nil
	}
	// Of several hot partitions, the largest need not be on the disk that is too full.
	worst := p.fullest()
	for r := range t.replicas {
		if excess := m.bytesAboveSiblings(r); excess > 0 && !r.orphan && r.dir.volume.total > 0 &&
			cmp.Or(cmp.Compare(r.dir.volume.pressure(), worst.dir.volume.pressure()), cmp.Compare(excess, m.bytesAboveSiblings(worst))) > 0 {
			worst = r
		}
	}
	p = worst.partition
	size, _ := p.smallestSize()
	median := t.medianSize()
	title := fmt.Sprintf("Partition %s-%d is large while others are empty", t.Name, p.ID)
	if median > 0 {
		title = fmt.Sprintf("Partition %s-%d is %s times as large as the others", t.Name, p.ID, textfmt.Number((size+median/2)/median))
	}
	return &Finding{
		ID: HotPartition, Title: title,
		Cause:    "The producers probably send most records with a few keys.",
		Evidence: fmt.Sprintf("The partition has %s, and the median is %s. This affects %s.", m.units.Size(size), m.units.Size(median), which),
		Next:     "Check the keys of the records. More partitions do not split a single key.",
	}
}
