package core

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file checks the retention of __remote_log_metadata (KAFKA-15682). Brokers keep the metadata of remote segments in
// memory, and reload it from that topic after a restart or reassignment. If the event COPY_SEGMENT_STARTED has expired by
// then, the segment is orphaned ("dangling"): it can be neither read nor deleted.
//
// A segment is at risk from the retention check that deletes its event until DELETE_SEGMENT_FINISHED is written.

// Verdict is the result of a metadata check.
type Verdict uint8

// The verdicts.
const (
	VerdictSafe      Verdict = iota // every segment is deleted before its metadata is lost
	VerdictAtRisk                   // from some time on, a restart orphans segments
	VerdictUnbounded                // no metadata is deleted, so the metadata topic grows without limit
)

//text:yes
var verdictNames = [...]string{VerdictSafe: "safe", VerdictAtRisk: "at risk", VerdictUnbounded: "unbounded growth"}

// String returns the verdict in words.
func (v Verdict) String() string { return verdictNames[v] }

// Window is the time from Lost until Deleted, in which a restart orphans a remote segment.
type Window struct {
	Topic             string
	Partition         int64 // partition of the tiered topic
	MetadataPartition int64 // partition of __remote_log_metadata
	Base              units.Offset
	Log               units.Bytes  // size of the segment's batches
	Stored            units.Bytes  // size of all its remote objects
	Newest            units.Millis // timestamp of its newest record, relative to the start of the scenario
	Started           units.Millis // when COPY_SEGMENT_STARTED was written
	MetadataNewest    units.Millis // time of the newest event in the metadata segment that has that event
	Lost              units.Millis // when that metadata segment was deleted
	Deleted           units.Millis // when the remote segment was deleted; [Never] if not within the horizon
	LostBy            sim.Reason   // [ByTime] or [BySize]
}

// TopicRisk is the result of the check for one topic.
type TopicRisk struct {
	Name       string
	Partitions int64
	Retention  units.Millis // its retention.ms, or [Never] without a limit
	Segments   int64        // segments that a restart within the horizon can orphan
	Stored     units.Bytes  // their size in remote storage
	First      Window
	Copied     int64 // segments uploaded within the horizon
}

// AtRisk reports whether a restart can orphan any segment of the topic.
func (t *TopicRisk) AtRisk() bool { return t.Segments > 0 }

// Dangling describes the segments that are orphaned if all brokers restart at one time.
type Dangling struct {
	At       units.Millis
	Segments int64
	Stored   units.Bytes
	Cost     int64 // monthly cost, in billionths of the price's currency
}

// MetadataDisk is the size of the metadata topic's batches with one retention. It excludes the index files, which are
// about 20 MiB long per partition but use almost no blocks.
type MetadataDisk struct {
	Retention units.Millis // retention of the metadata topic, or [Unlimited]
	PerBroker units.Bytes  // peak per broker over the sample times, with evenly spread replicas
	Total     units.Bytes  // peak of all replicas together
}

// MetadataFinding holds all results of a metadata check.
type MetadataFinding struct {
	Verdict   Verdict
	From      units.Millis // start of the risk, or [Never]
	Covered   bool         // safe for any traffic: the retention is at least Least.Time, and there is no size limit
	Horizon   units.Millis
	Retention units.Millis // retention of the metadata topic, or [Unlimited]
	Config    MetadataConfig

	Topics  []TopicRisk // in input order
	Example Window      // see [MetadataFinding.Lives]
	Windows []Window    // the first windows of partition 0 of the first topic, in order
	Short   bool        // Windows is truncated
	Restart Dangling    // result of a restart at the chosen time, or at the worst sample time
	Chosen  bool        // the user chose the restart time
	Price   int64       // price per GiB-month, in billionths of its currency
	Curve   []Dangling  // result of a restart at each of 513 sample times
	Least   LeastRetention
	Disk    MetadataDisk // with the current retention
	Advised MetadataDisk // with Least.Advised
	Default MetadataDisk // with Kafka's default, unlimited
	Events  int64        // events per 365 days, at the average rate of the horizon
	PerYear units.Bytes  // their size, for all replicas
	Traps   []Trap
	Outages []sim.Outage // remote storage outages of all topics
}

// mostWindows is the maximum number of windows in a finding. It limits their memory to about 50 MB.
const mostWindows = 500_000

// curvePoints is the number of intervals in a finding's curve.
const curvePoints = 512

// Progress receives the completed share of a check, in thousandths. Returning false cancels the check.
type Progress func(thousandths int64) bool

// Lives returns the lifetimes of one segment and its metadata, as an example. If the topic is at risk, this is the first
// segment that can be orphaned. Otherwise it is the segment with the smallest margin, or the first deleted segment with
// [Never] for Lost. ok is false if no segment is uploaded.
func (f *MetadataFinding) Lives() (w Window, ok bool) { return f.Example, f.Example.Topic != "" }

// Run simulates all topics and the metadata topic. progress may be nil. If it returns false, the run stops and the
// finding is incomplete.
func (c MetadataCheck) Run(progress Progress) (MetadataFinding, error) {
	f := MetadataFinding{
		From: units.Never, Horizon: c.horizon, Retention: c.config.Log.RetentionMs, Config: c.config,
		Chosen: c.restart != units.Never, Restart: Dangling{At: c.restart}, Price: c.price, Traps: slices.Clone(c.traps),
	}
	topics, err := c.simulate(progress)
	if err != nil || topics == nil {
		return f, err // Kafka itself failed, or progress cancelled the run
	}
	r := riskRun{check: &c, finding: &f, topics: topics}
	for i := range c.topics {
		t := &c.topics[i]
		retention := t.Scenario.log.RetentionMs
		if retention < 0 {
			retention = units.Never
		}
		f.Topics = append(f.Topics, TopicRisk{
			Name: t.Name, Partitions: t.Scenario.partitions, Retention: retention, Copied: int64(topics[i].all.Len()), First: Window{Lost: units.Never},
		})
		f.Outages = append(f.Outages, t.Scenario.Outages()...)
	}
	f.Least = c.least(topics)
	r.run(progress)
	r.example()
	// A negative retention is unlimited. A size limit can delete events of any age, so no retention time is safe with one.
	timeCovers := f.Retention < 0 || (f.Least.OK && f.Retention >= f.Least.Time)
	f.Covered = timeCovers && c.config.Log.RetentionBytes < 0
	// The simulation assumes cleanup.policy=delete. A compacted metadata topic is at risk from the start, whatever it shows.
	if slices.ContainsFunc(f.Traps, func(t Trap) bool { return t.Kind == TrapCompacted }) {
		f.Config.Log.Compact = true
		f.From = 0 // the log cleaner deletes the stored events, which have no key
		f.Covered = false
	}
	switch {
	case f.From != units.Never: // some segment outlives its metadata
		f.Verdict = VerdictAtRisk
	case f.Retention < 0 && c.config.Log.RetentionBytes < 0: // neither time nor size limits the metadata topic
		f.Verdict = VerdictUnbounded
	}
	return f, nil
}

// simulate returns the remote history of each topic. Topics that differ only in name and partition count are simulated
// once. It is the first half of a check, so it reports a progress of 0 to 500. If progress cancels it, it returns nil.
func (c *MetadataCheck) simulate(progress Progress) ([]*RemoteCourse, error) {
	type played struct {
		course *RemoteCourse
		shape  EventShape
	}
	known := map[string]played{}
	all := make([]*RemoteCourse, len(c.topics))
	for i := range c.topics {
		t := &c.topics[i]
		shape := t.shape()
		p, ok := known[t.same] // same is equal for topics with the same remote history
		if !ok {
			course, err := simulateRemote(t.Scenario.Plan(), shape, func(at units.Millis) bool {
				// part is this topic's progress in thousandths. Each topic has an equal share of the first half.
				part := intmath.MulDiv(int64(at), 1000, int64(max(c.horizon, 1)))
				return progress == nil || progress((int64(i)*1000+part)/2/int64(len(c.topics)))
			})
			if err != nil || course == nil {
				return nil, err // Kafka itself failed, or progress canceled the run
			}
			p = played{course, shape}
			known[t.same] = p
		}
		all[i] = p.course.reshaped(p.shape, shape) // the events contain the topic's name, so their sizes may differ
		if progress != nil && !progress(int64(i+1)*500/int64(len(c.topics))) {
			return nil, nil
		}
	}
	return all, nil
}

// shape returns the shape of the topic's events.
func (t *TieredTopic) shape() EventShape {
	return EventShape{Topic: len(t.Name), Epochs: 1, TxnTag: t.Scenario.version >= units.V4_0}
}

// riskRun simulates the metadata partitions and collects the segments at risk.
type riskRun struct {
	check   *MetadataCheck
	finding *MetadataFinding
	topics  []*RemoteCourse

	samples  []units.Millis
	live     []units.Bytes // size of one replica of the metadata topic, at each sample
	advised  []units.Bytes // the same with the advised retention
	segments []int64       // change in the number of segments at risk, at each sample
	stored   []units.Bytes // change in their size, at each sample

	closest Window // of the segments that are deleted before their metadata, the one with the smallest margin
}

// member is a tiered partition that writes to the current metadata partition.
type member struct {
	topic     int
	partition int64
}

// run simulates each partition of the metadata topic with the events of its tiered partitions, and completes the finding with
// the segments at risk and the topic's size. It is the second half of a check, so it reports a progress of 500 to 1000.
func (r *riskRun) run(progress Progress) {
	c, f := r.check, r.finding
	n := curvePoints + 1 // both ends of the horizon are sampled
	r.live, r.advised = make([]units.Bytes, n), make([]units.Bytes, n)
	r.segments, r.stored = make([]int64, n+1), make([]units.Bytes, n+1) // a window can end after the last sample
	for i := range n {
		r.samples = append(r.samples, units.Millis(intmath.MulDiv(int64(c.horizon), int64(i), curvePoints)))
	}

	// Kafka hashes each tiered partition to one metadata partition.
	members := make([][]member, c.config.Partitions)
	for i := range c.topics {
		t := &c.topics[i]
		for p := range t.Scenario.partitions {
			m := MetadataPartition(t.ID, int32(p), c.config.Partitions)
			members[m] = append(members[m], member{i, p})
		}
	}
	var events int64
	var bytes units.Bytes
	for p, in := range members {
		streams := make([]*RemoteCourse, len(in))
		for i, m := range in {
			streams[i] = r.topics[m.topic]
			count, sum := streams[i].Events()
			events, bytes = intmath.Add(events, count), intmath.Add(bytes, sum)
		}
		wanted := func() bool { return progress == nil || progress(500+int64(p)*500/c.config.Partitions) }
		if len(in) > 0 { // a metadata partition without tiered partitions stays empty
			r.partition(int64(p), in, streams, wanted)
		}
		if !wanted() {
			return // cancelled
		}
	}
	r.close()

	// The sizes so far are those of one replica.
	all := func(b units.Bytes) units.Bytes { return units.Bytes(intmath.MulDiv(int64(b), c.config.Replicas, 1)) }
	disk := func(retention units.Millis, live []units.Bytes) MetadataDisk {
		d := MetadataDisk{Retention: retention, Total: all(slices.Max(live))}
		// A cluster has at least as many brokers as the topic has replicas.
		d.PerBroker = units.Bytes(intmath.MulDivUp(int64(d.Total), 1, max(c.brokers, c.config.Replicas)))
		return d
	}
	f.Disk = disk(f.Retention, r.live)
	f.Advised = disk(f.Least.Advised, r.advised)
	f.Default = disk(units.Unlimited, []units.Bytes{bytes}) // every event stays
	const year = 365 * units.Day
	f.Events = intmath.MulDiv(events, int64(year), int64(c.horizon))
	f.PerYear = all(units.Bytes(intmath.MulDiv(int64(bytes), int64(year), int64(c.horizon))))
}

// partition simulates a partition of the metadata topic. With the current retention it finds the segments at risk, and with
// the advised retention only the size. streams has the events of each member in the list in.
func (r *riskRun) partition(number int64, in []member, streams []*RemoteCourse, wanted func() bool) {
	c := r.check
	m := metadataLog{
		config: c.config, streams: streams, until: c.horizon, samples: r.samples, wanted: wanted,
		sample: func(i int, live units.Bytes) { r.live[i] += live },
	}
	// When a metadata segment g is deleted, judge each remote segment whose COPY_SEGMENT_STARTED event it held. Of stream i, g
	// held the events from from[i] up to g.ends[i]. course.started has the event index of each remote segment.
	m.gone = func(g *metadataSegment, from []int32) {
		for i, course := range streams {
			first, _ := slices.BinarySearch(course.started, from[i])
			for s := first; s < len(course.started) && course.started[s] < g.ends[i]; s++ {
				switch u := course.all.At(s); {
				case u.Failed: // it stored nothing that could be orphaned
				case u.Deleted > g.lost: // it outlives its metadata
					r.risk(number, in[i], u, g)
				case r.closest.Topic == "" || g.lost-u.Deleted < r.closest.Lost-r.closest.Deleted:
					// It is the first safe segment, or has the smallest margin so far. It serves as the example if none is at risk.
					r.closest = r.window(number, in[i], u, g)
				}
			}
		}
	}
	m.simulate()
	advised := r.finding.Least.Advised
	if advised == c.config.Log.RetentionMs && c.config.Log.RetentionBytes < 0 {
		return // the advice is this retention without a size limit, which was just simulated, so close copies the result
	}
	other := metadataLog{
		config: c.config, streams: streams, until: c.horizon, samples: r.samples, wanted: wanted,
		sample: func(i int, live units.Bytes) { r.advised[i] += live },
	}
	other.config.Log.RetentionMs, other.config.Log.RetentionBytes = advised, units.Unlimited
	other.simulate()
}

// risk records a segment whose metadata is deleted before the segment is.
func (r *riskRun) risk(number int64, m member, u *sim.RemoteSegment, g *metadataSegment) {
	f := r.finding
	t := &f.Topics[m.topic]
	t.Segments++
	t.Stored = intmath.Add(t.Stored, u.Stored)
	if g.lost < t.First.Lost {
		t.First = r.window(number, m, u, g)
	}
	if m == (member{}) { // only partition 0 of the first topic is listed, as a sample; the totals count all partitions
		f.Short = len(f.Windows) >= mostWindows
		if !f.Short {
			f.Windows = append(f.Windows, r.window(number, m, u, g))
		}
	}
	f.From = min(f.From, g.lost)
	if at := f.Restart.At; f.Chosen && g.lost <= at && at < u.Deleted { // the user's restart falls within the window
		f.Restart.Segments++
		f.Restart.Stored += u.Stored
	}
	// The segment is at risk at the samples in [from, to). Only the two changes are recorded, and close adds them up.
	from, _ := slices.BinarySearch(r.samples, g.lost)
	to, _ := slices.BinarySearch(r.samples, u.Deleted)
	r.segments[from]++
	r.segments[to]--
	r.stored[from] += u.Stored
	r.stored[to] -= u.Stored
}

// window returns the lifetimes of a segment and of the metadata segment that has its first event.
func (r *riskRun) window(number int64, m member, u *sim.RemoteSegment, g *metadataSegment) Window {
	return Window{
		Topic: r.check.topics[m.topic].Name, Partition: m.partition, MetadataPartition: number, Base: u.Base, Log: u.Log, Stored: u.Stored,
		Newest: u.Newest - Epoch, Started: u.Started, MetadataNewest: g.last, Lost: g.lost, Deleted: u.Deleted, LostBy: g.lostBy,
	}
}

// example chooses the segment of [MetadataFinding.Lives]. It takes the first of three choices that exists.
func (r *riskRun) example() {
	f := r.finding
	// The first segment that can be orphaned.
	for i := range f.Topics {
		if t := &f.Topics[i]; t.AtRisk() && t.First.Lost == f.From {
			f.Example = t.First
			return
		}
	}
	// The safe segment with the smallest margin.
	f.Example = r.closest
	if f.Example.Topic != "" {
		return
	}
	// No metadata of an upload was deleted. Take the first deleted segment, or else the first uploaded one.
	none := metadataSegment{last: units.Never, lost: units.Never}
	for i, course := range r.topics {
		t := &r.check.topics[i]
		for s := range course.all.Len() {
			u := course.all.At(s)
			// A failed upload stored nothing. A segment that is never deleted is only the fallback, so the first one stays.
			if u.Failed || (f.Example.Topic != "" && u.Deleted == units.Never) {
				continue
			}
			f.Example = r.window(MetadataPartition(t.ID, 0, r.check.config.Partitions), member{i, 0}, u, &none)
			if u.Deleted != units.Never {
				return
			}
		}
	}
}

// close accumulates the curve, and finds the worst restart time unless the user chose one.
func (r *riskRun) close() {
	f := r.finding
	if f.Least.Advised == f.Retention && f.Config.Log.RetentionBytes < 0 {
		copy(r.advised, r.live) // the advised retention is the current one, so it was not simulated again
	}
	// segments and stored hold the changes at each sample, so their running sums are the curve.
	var d Dangling
	for i, at := range r.samples {
		d.At = at
		d.Segments += r.segments[i]
		d.Stored += r.stored[i]
		d.Cost = r.check.cost(d.Stored)
		f.Curve = append(f.Curve, d)
		if !f.Chosen && (f.Restart.At == units.Never || d.Stored > f.Restart.Stored) { // the worst restart orphans the most bytes
			f.Restart = d
		}
	}
	// If every window falls between two samples, the verdict would be "at risk" beside a worst restart that orphans nothing. The restart
	// is then put at the start of the first window, and orphans the first segment of each topic that is at risk from then.
	if !f.Chosen && f.From != units.Never && f.Restart.Segments == 0 {
		f.Restart.At = f.From
		for i := range f.Topics {
			if t := &f.Topics[i]; t.First.Lost == f.From {
				f.Restart.Segments++
				f.Restart.Stored += t.First.Stored
			}
		}
	}
	f.Restart.Cost = r.check.cost(f.Restart.Stored)
}

// cost returns the monthly cost of b bytes, in billionths.
func (c *MetadataCheck) cost(b units.Bytes) int64 {
	return intmath.MulDiv(c.price, int64(b), int64(units.GiB))
}

// LeastRetention is the minimum retention.ms of the metadata topic at which no traffic can orphan a segment.
type LeastRetention struct {
	OK      bool         // false: only an unlimited retention is safe
	Why     string       // a clause that explains why OK is false
	Time    units.Millis // the sum of the terms; [Unlimited] if OK is false
	Advised units.Millis // Time plus one day, rounded up to whole days; [Unlimited] if OK is false
	Terms   []TimeTerm
	Without []TimeTerm // delays that do not count, each with its reason and a Time of 0
}

// TimeTerm is a part of a sum of times.
type TimeTerm struct {
	Name string
	Time units.Millis
	Why  string // a sentence without a full stop
	Keys []string
}

// least calculates the minimum safe retention.
//
// A segment whose newest record has the timestamp m is deleted by a run that starts after m + retention.ms. Its event
// was written at s, and is deleted after s plus the metadata retention. So the metadata retention must be at least m −
// s + retention.ms + the time that the deletion takes.
func (c *MetadataCheck) least(topics []*RemoteCourse) LeastRetention {
	l := LeastRetention{OK: true}
	var (
		name           string       // of the topic whose segments stay longest
		longest, ahead units.Millis // its retention, and how far its timestamps can be in the future
		interval, runs units.Millis // the longest interval and the longest run of an expiration task
	)
	outage := c.outage
	for i := range c.topics {
		t := &c.topics[i]
		s := &t.Scenario
		// A topic counts with the longest retention that it has at any time.
		kept := s.log.RetentionMs
		lead := t.ahead()
		for _, step := range s.steps {
			if do, ok := step.Do.(sim.Configure); ok && kept >= 0 { // negative is unlimited, which no change exceeds
				kept = max(kept, do.Log.RetentionMs)
				if do.Log.RetentionMs < 0 {
					kept = units.Unlimited
				}
			}
		}
		if kept < 0 && l.OK { // here and below, the first reason is the one that is reported
			l.OK, l.Why = false, t.Name+" has unlimited retention (retention.ms=-1)"
		}
		// Retention counts from the timestamp, so the topic with the largest sum keeps its segments longest.
		if name == "" || intmath.Add(kept, lead) > intmath.Add(longest, ahead) {
			name = t.Name
			longest, ahead = kept, lead
		}
		interval = max(interval, s.remote.TaskInterval)
		runs = max(runs, topics[i].runs)
		for _, o := range s.scheduledOutages() {
			switch {
			case o.To == units.Never && l.OK:
				l.OK, l.Why = false, "remote storage for "+t.Name+" never recovers, so no segment is deleted"
			case o.To != units.Never && o.To >= c.horizon: // the simulated runs do not show its length
				outage = max(outage, o.To-o.From)
			}
		}
	}
	if c.outage == units.Never && l.OK { // c.outage is the length of an outage that the retention should tolerate
		l.OK, l.Why = false, "no retention time covers an unlimited remote.outage.tolerated"
	}
	l.Terms = []TimeTerm{
		{"longest topic retention", max(longest, 0), "a segment of " + name + " is retained until its newest record reaches this age", []string{"retention.ms"}},
		{"future timestamps", ahead, "a timestamp can be this far in the future, and retention counts from the timestamp", []string{"message.timestamp.after.max.ms"}},
		{"expiration task interval", interval, "an expired segment waits for the next run of the task", []string{"remote.log.manager.task.interval.ms"}},
		{"deletion and a retry", intmath.Add(intmath.Add(runs, runs), interval), "allows for a run in progress, the deletion itself and one retry", []string{"remote.delete.latency"}},
		{"remote storage outage", outage, "no segment is deleted during an outage", []string{"remote.outage.tolerated"}},
		{"clock skew", c.skew, "different brokers delete the metadata and the segment", []string{"clock.skew"}},
	}
	l.Without = []TimeTerm{
		{Name: "segment age at upload", Why: "the event is written after the segment's newest record, which only adds margin", Keys: []string{"segment.ms"}},
		{Name: "metadata segment roll time", Why: "events are deleted with their whole segment, which only delays the deletion", Keys: []string{"log.roll.ms", "log.segment.bytes"}},
		{Name: "metadata retention check", Why: "the check interval only delays the deletion", Keys: []string{"log.retention.check.interval.ms"}},
		{Name: "file delete delay", Why: "a segment becomes unreadable when it is marked for deletion, not when its files are removed", Keys: []string{"file.delete.delay.ms"}},
	}
	for _, t := range l.Terms {
		l.Time = intmath.Add(l.Time, t.Time)
	}
	l.Advised = l.Time
	if l.Time > math.MaxInt64-2*units.Day && l.OK { // the advice adds a day, and rounds up to a whole one
		l.OK, l.Why = false, "the sum exceeds the maximum of retention.ms"
	}
	if !l.OK {
		l.Time, l.Advised = units.Unlimited, units.Unlimited
		return l
	}
	l.Advised = units.Millis(intmath.MulDivUp(int64(l.Time+units.Day), 1, int64(units.Day))) * units.Day
	return l
}

// ahead returns how far a record's timestamp can be ahead of the clock at any time. That is the broker's limit or, without one,
// the maximum in the topic's traffic. A broker without a limit also accepts all that the default of Kafka 4.0 does.
func (t *TieredTopic) ahead() (most units.Millis) {
	for _, limit := range t.futureLimits() {
		if limit == units.Never {
			limit = max(t.Scenario.MostAhead(), units.Hour)
		}
		most = max(most, limit)
	}
	return most
}

// futureLimits returns the topic's message.timestamp.after.max.ms at the start, and after each scheduled change. It leaves out the
// times at which LogAppendTime replaces the producer's timestamps.
func (t *TieredTopic) futureLimits() (limits []units.Millis) {
	if c := &t.Scenario.log; !c.LogAppendTime {
		limits = append(limits, c.TimestampAfterMax)
	}
	for _, step := range t.Scenario.steps {
		if do, ok := step.Do.(sim.Configure); ok && !do.Log.LogAppendTime {
			limits = append(limits, do.Log.TimestampAfterMax)
		}
	}
	return limits
}
