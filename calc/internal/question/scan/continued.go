package scan

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	sums "github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Logs lends the forecast of a scan to the other questions. It is a [sums.Continuer], and is safe for concurrent use.
type Logs struct {
	model func() *model // nil for settings that the question reports as invalid
	upper bool
	// fallsLast continues each topic at the level of its recent fall, if it has one.
	fallsLast bool
}

// Lender makes the [Logs] of a scenario and its variants, which share their simulations. The zero value is ready for use.
type Lender struct{ memos sync.Map }

// Logs returns the logs of a cluster under the settings of any question. They continue at their mean traffic.
func (l *Lender) Logs(c *estimate.Cluster, inv *inventory.Inventory, settings conf.Edits) *Logs {
	memo, _ := l.memos.LoadOrStore(c, new(Memo))
	settings = slices.DeleteFunc(slices.Clone(settings), func(p conf.Edit) bool {
		name, key, scoped := p.Topic, p.Key, p.Topic != ""
		// The other question may plan topics and disks that the cluster does not have. Only the logs are lent, so neither matters here.
		isOfUnknownTopic := scoped && c.Topic(name) == nil
		return !Accepts(key) || key == "disk" || isOfUnknownTopic
	})
	return &Logs{model: sync.OnceValue(func() *model {
		m, err := newModel(Input{Cluster: c, Inventory: inv, Settings: settings, Memo: memo.(*Memo)})
		if err == nil {
			m.rank()
		}
		return m
	})}
}

// AtUpperEnd returns the same logs at the upper end of their traffic.
func (l *Logs) AtUpperEnd() *Logs { return &Logs{model: l.model, upper: true} }

// IfFallsLast is [Logs.AtUpperEnd] if no recent fall of the traffic ends.
func (l *Logs) IfFallsLast() *Logs { return &Logs{model: l.model, upper: true, fallsLast: true} }

func (l *Logs) topic(name string) *topic {
	if m := l.model(); m != nil {
		if i, ok := m.TopicIndex(name); ok {
			return m.topics[i]
		}
	}
	return nil
}

// Follows implements [sums.Continuer]. It reports whether the scan can continue a topic: the question must have the partitions that
// were observed, and each needs a replica and a throughput.
func (l *Logs) Follows(name string, partitions int) bool {
	t := l.topic(name)
	if t == nil {
		return false
	}
	hasAllPartitions := len(t.partitions) == partitions && int(t.partitions[partitions-1].ID) == partitions-1
	if !hasAllPartitions || !t.estimate.Throughput.Known() || !t.planned.limitKnown() {
		return false
	}
	// A constant throughput describes the small topics of a large cluster well enough, unless something else decides their size.
	special := t.guessesKeys || t.isUnmodeled() || t.shape() != nil
	for i := range t.partitions {
		p := &t.partitions[i]
		if p.fullest() == nil || !p.rate.Known() {
			return false
		}
		special = special || p.isIrregular() || p.fullest().stalled
	}
	return special || !t.isSmall
}

// isIrregular reports whether a fault, its timestamps or an application's deletions give a partition a size that its config and its
// throughput do not explain.
func (p *partition) isIrregular() bool {
	hasFault := p.blocked() || p.openTransaction || p.notUploaded > 0
	return hasFault || p.isReplay() || p.estimate.Purged > 0
}

// fullest returns the largest replica that is assigned to its broker, or nil. Unlike p.largest, it can be one that the log cleaner skips.
func (p *partition) fullest() (fullest *replica) {
	for i := range p.replicas {
		if r := &p.replicas[i]; !r.orphan && (fullest == nil || r.Bytes > fullest.Bytes) {
			fullest = r
		}
	}
	return fullest
}

// spentForecasters have buffers that every call of [Logs.Continue] would otherwise allocate.
var spentForecasters = sync.Pool{New: func() any { return new(forecaster) }}

// Continue implements [sums.Continuer]. It forecasts the fullest replica of a partition at the times, the throughput and the config
// of another question. It changes only copies, because other calls share the model.
func (l *Logs) Continue(name string, partition int, c sums.Conditions) sums.Continued {
	f := spentForecasters.Get().(*forecaster)
	defer spentForecasters.Put(f)
	m := *l.model()
	t := l.topic(name)
	m.times = f.spentTimes[:0]
	for i := range c.Len() {
		m.times = append(m.times, units.Millis(i)*c.Span)
	}
	// A span lies between two times, so the last span needs one more.
	m.times = append(m.times, max(c.Horizon, m.times[len(m.times)-1]+1))
	p, config := t.partitions[partition], t.planned
	p.setTopicRate(estimate.PerDay(c.Rate))
	config.log, config.broker = c.Log, c.Broker
	skipsCheck := c.AfterFirstCheck && m.times[1] > 1
	if skipsCheck {
		const usualWait = 10 * units.Minute // it lasts several spans of a short horizon
		m.times = slices.Insert(m.times, 1, min(sum(config.deletionTime(), units.Second), max(m.times[1]-1, usualWait)))
		for i := 2; i < len(m.times); i++ {
			m.times[i] = max(m.times[i], m.times[i-1]+1)
		}
	}
	r := *p.fullest()
	r.partition = &p
	r.pause = pause{} // it stands for all replicas; [Logs.Observed] reports the pause
	if l.fallsLast && t.hasFallen() {
		r = *r.ifFallLasts()
	}
	buffer := slices.Grow(f.usage[:0], len(m.times))[:len(m.times)]
	*f = forecaster{model: &m, usage: buffer, spentTimes: m.times, sizeSeries: f.sizeSeries, shapes: map[shape]*sample{}, noLow: c.PeaksOnly, noHigh: !l.upper}
	u := f.usageOf(&r, &config)
	if skipsCheck {
		u = u[1:]
	}

	// u has a level for each time, and out one for each span between two times. The mean and high of a level are the peak since the
	// previous time, and low is the size at that time.
	out := sums.Continued{High: make([]units.Bytes, c.Len())}
	if !c.PeaksOnly {
		out.Low = make([]units.Bytes, c.Len())
	}
	for i := range out.Low {
		out.Low[i] = min(u[i].low, u[i+1].low)
	}
	for i := range out.High {
		next := &u[i+1]
		copied := next.meanCopy
		out.High[i] = next.mean
		if l.upper { // without the part that rests on unknown configs or keys
			out.High[i], copied = next.high-next.guess, next.highCopy
		}
		if copied > 0 && out.Copy == nil { // only a compacted log has copies
			out.Copy = make([]units.Bytes, c.Len())
		}
		if copied > 0 {
			out.Copy[i] = copied
		}
	}
	return out
}

// Freed implements [sums.Continuer], with the figure of a scan's what-if.
func (l *Logs) Freed(name string, partition int, log sim.LogConfig) units.Bytes {
	m, t := *l.model(), l.topic(name)
	planned, r := t.planned, t.partitions[partition].fullest()
	planned.log = log
	if r.skipsRetention() {
		return 0
	}
	m.times = forecastTimes(estimate.DefaultHorizon, m.replicaCount())
	m.times = m.times[:afterDeletion(m.times, &planned)+1]
	return deletedBy(m.newForecaster(), m.newForecaster(), r, &t.today, &planned)
}

// Observed is what a scan sees of a cluster that no setting expresses.
type Observed struct {
	Failure string // such as "broker 2 is down", or ""
	Fault   string // a clause about the worst fault that makes a log grow, or ""
	Limited bool   // a size limit ends that growth
	// Overfill says that a running reassignment does not fit on today's disks, or is "". The other questions start from its end.
	Overfill string
	// Findings are sentences about that fault, and about the traffic.
	Findings []string
	Gaps     []gap.Gap
	// Doubt says why a log may hide the traffic that would fill a disk. It is nil if none can.
	Doubt brief.Part
	// Days are the days of traffic that the forecast rests on. It is nil if a log shows a week.
	Days brief.Part
	// Unmodeled reports that some topic keeps its size only because its storage is not simulated.
	Unmodeled bool
}

// Observed returns what the answers to other questions must say as well. free is the room that their fullest disk has
// left at its peak; it is not positive if there is none, or no disk. named is a fall that the answer describes, or nil.
func (l *Logs) Observed(free units.Bytes, named *Fall) (o Observed) {
	m := l.model()
	if m == nil {
		return o
	}
	r := m.result()
	// There is room for one failure, so the most severe one is named.
	if f := r.Failure; f != nil && f.NoController {
		o.Failure = "the controller does not answer"
	} else if f != nil && len(f.Stopped) > 0 {
		o.Failure = brokerList(f.Stopped) + textfmt.Plural(len(f.Stopped), " is down", " are down")
	} else if f != nil && len(f.Offline) > 0 {
		o.Failure = firstOf(f.Offline, 2) + textfmt.Plural(len(f.Offline), " is offline", " are offline")
	} else if i := slices.IndexFunc(r.Findings, Finding.risksData); i >= 0 {
		o.Failure = asClause(r.Findings[i].Title)
	}
	if slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return m.overfillOf(&d) > 0 }) {
		o.Overfill = "a running move overfills a disk before it ends" //text:yes
	}
	// These faults make a log grow beyond its configs. The findings are ordered by urgency, so the first is the worst.
	if i := slices.IndexFunc(r.Findings, func(f Finding) bool {
		return slices.Contains([]string{RetentionBlocked, UploadLags, OpenTransaction, CleanerStalled}, f.ID) && m.faultMatters(l.topic(*f.Topic))
	}); i >= 0 {
		f := &r.Findings[i]
		o.Fault = asClause(f.Title)
		log := &l.topic(*f.Topic).planned.log
		// A size limit ignores timestamps, so it still applies while a future one blocks retention by time. On a tiered topic, retention.bytes
		// includes remote storage, so it can be far more than the local disk holds.
		o.Limited = f.ID == RetentionBlocked && log.RetentionBytes >= 0 && !log.RemoteStorage
		o.Findings = []string{sentences(f.Cause, f.Evidence)}
	}
	changes, _ := m.observationsWithout(func(t *topic) bool { return named != nil && named.Topic == t.Name })
	o.Days = m.seenDays()
	o.Findings = append(o.Findings, changes...)
	if i := slices.IndexFunc(r.Findings, Finding.isPause); i >= 0 {
		o.Findings = append(o.Findings, sentences(r.Findings[i].Title+".", r.Findings[i].Evidence))
	}
	o.Gaps = m.retentionGaps()
	// A log shows only the traffic within its retention, so one that keeps 2 h hides its daily peak. That matters only if the hidden traffic
	// would use up the room that is left. Without any room, there is no all-clear to put in doubt.
	if hidden, topics := m.mostHidden(); 0 < free && free <= hidden {
		o.Gaps = append(o.Gaps, hiddenGap(topics))
		o.Doubt = topics[0].doubt()
	}
	var young []string
	var unseen units.Bytes // what the young compacted topics add if every key is new
	for _, t := range m.largest {
		if t.isUnmodeled() && !o.Unmodeled { // such as Confluent's tiered storage; the largest topic stands for all
			o.Gaps = append(o.Gaps, m.unmodeledGap(t.Name))
			o.Unmodeled = true
		}
		if t.guessesKeys { // it is compacted, and too young to show whether its keys repeat
			young = append(young, t.Name)
			unseen = sum(unseen, written(t.rate.High, m.horizon))
		}
	}
	if young != nil {
		g := keysGap(young)
		g.AtMost = max(unseen, 1) // 0 would mean that there is no bound
		o.Gaps = append(o.Gaps, g)
	}
	return o
}

// retentionGaps returns what the cluster awaits before retention can be relied on. The gap for a copy that Kafka reports is
// not among them, because every question has it already.
func (m *model) retentionGaps() (gaps []gap.Gap) {
	anyHas := func(condition func(*replica) bool) bool {
		return slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.has(condition) })
	}
	if anyHas(isMovingReplica) && !anyHas(func(r *replica) bool { return r.Future }) {
		gaps = append(gaps, m.moveGap())
	}
	if anyHas(exceedsLimit) { // this gap asks for a later scan, as the one below would
		return append(gaps, m.excessGap())
	}
	for _, v := range m.volumes {
		if pending := m.pendingTopics(v); pending != nil && v.total > 0 { // without a capacity, no free space is known to run out
			return append(gaps, pendingGap(pending))
		}
	}
	return gaps
}

// faultMatters reports whether what a topic writes while its fault lasts adds a tenth to what the cluster stores anyway.
func (m *model) faultMatters(t *topic) bool {
	var excess, stored units.Bytes
	for r := range t.replicas {
		p := r.partition
		// A future timestamp blocks retention for as long as it is ahead. Any other fault is assumed to last until the horizon.
		excess = sum(excess, p.expired, p.notUploaded, written(p.rate.High, min(cmp.Or(p.ahead, m.horizon), m.horizon)))
	}
	for _, other := range m.topics {
		stored = sum(stored, other.bytes)
		if other.isUnlimited() {
			stored = sum(stored, written(other.rate.Mean, m.horizon))
		}
	}
	return excess >= stored/10
}

func asClause(title string) string { return strings.ToLower(title[:1]) + title[1:] }
