package explain

import (
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file says how large a topic gets.

// PerRate is the size of all replicas for each 1 MB/s. A size per throughput never stands without its whole segments.
type PerRate struct {
	Bytes, Segments units.Bytes
	Endless         bool // nothing is deleted, and Bytes is added each day
	Grows           bool // the throughput does, so Bytes is for each 1 MB/s that it reaches
	Cleaned         bool // the log cleaner's copies come on top
	Topics          int  // that each receive 1 MB/s; 0 for one
}

func (p PerRate) perRate(w brief.Words) brief.Phrase {
	if p.Endless {
		return w.Say("%s more per day for each 1 MB/s", p.Bytes)
	}
	if p.Grows {
		return w.Say("%s for each 1 MB/s after the growth, plus %s for one more segment per replica", p.Bytes, p.Segments)
	}
	return w.Say("%s for each 1 MB/s written, plus %s for one more segment per replica", p.Bytes, p.Segments)
}

// Phrase returns words such as "nothing is ever deleted: each 1 MB/s adds 80.5 GiB per day".
func (p PerRate) Phrase(w brief.Words) brief.Phrase {
	switch {
	case p.Endless:
		return w.Say("nothing is ever deleted: each 1 MB/s adds %s per day", p.Bytes)
	case p.Topics > 1 && p.Grows:
		return w.Say("each 1 MB/s per topic needs %s after the growth, plus %s for one more segment per replica", p.Bytes, p.Segments)
	case p.Topics > 1:
		return w.Say("each 1 MB/s per topic needs %s in total, plus %s for one more segment per replica", p.Bytes, p.Segments)
	case p.Grows:
		return w.Say("each 1 MB/s after the growth needs %s, plus %s for one more segment per replica", p.Bytes, p.Segments)
	}
	return w.Say("each 1 MB/s written needs %s in the cluster, plus %s for one more segment per replica", p.Bytes, p.Segments)
}

// Unlimited is a topic that nothing limits, without a throughput.
type Unlimited struct {
	PerRate
	NoPolicy bool         // cleanup.policy is empty
	Fills    units.Millis // the time in which 1 MB/s fills the disk; 0 without one
	Now      *brief.Usage // nil without a measured size and a disk
}

// Phrase returns the growth, and when it fills the disk.
func (u Unlimited) Phrase(w brief.Words) brief.Phrase {
	switch {
	case u.Now != nil && u.Fills > 0:
		return w.Say("%s, and nothing is ever deleted: 1 MB/s fills it in about %s", u.Now, about(u.Fills))
	case u.Now != nil:
		return w.Say("%s, and nothing is ever deleted", u.Now)
	case u.Fills > 0:
		return w.Say("nothing is ever deleted, so the disk fills up: in about %s at 1 MB/s", about(u.Fills))
	}
	return u.PerRate.Phrase(w)
}

// Explain names the settings.
func (u Unlimited) Explain(w brief.Words) Explanation {
	e := Explanation{Tells: "for the growth", Causes: []brief.Part{w.Say("neither retention.ms nor retention.bytes limits the topic")}}
	if u.NoPolicy {
		e.Causes[0] = w.Say("%s is empty, so Kafka neither deletes nor compacts", "cleanup.policy")
	}
	if u.Fills > 0 || u.Now != nil { // otherwise the headline has the figure
		e.Figures = [][]string{{"Disk usage", u.perRate(w).String()}}
	}
	return e
}

// Limits is what a size limit allows at any throughput.
type Limits struct {
	Key                    string      // retention.bytes or local.retention.bytes
	Limit, Segment         units.Bytes // the settings
	Replica, Topic, Broker units.Bytes // Broker is 0 without brokers
	Window                 units.Millis
	PerRate                units.Bytes // what 1 MB/s adds to the topic within Window
	Cleaned                bool        // the log cleaner's copies come on top
}

// Phrase returns words such as "the topic can reach 793 GiB, plus 6 min of writes: retention.bytes is per partition".
func (l Limits) Phrase(w brief.Words) brief.Phrase {
	more := w.Say("plus the last %s of writes", about(l.Window))
	if l.Cleaned {
		more = w.Say("plus recent writes and the log cleaner's copies")
	}
	switch {
	case l.Broker > 0 && l.Broker != l.Topic:
		return w.Say("a broker can reach %s and the topic %s, %s: %s is per partition", l.Broker, l.Topic, more, l.Key)
	case l.Topic > l.Replica:
		return w.Say("the topic can reach %s, %s: %s is per partition", l.Topic, more, l.Key)
	}
	return w.Say("each partition can reach %s, %s: Kafka keeps %s plus one segment", l.Replica, more, l.Key)
}

// Explain shows the parts of the size.
func (l Limits) Explain(w brief.Words) Explanation {
	e := Explanation{Tells: "for the peak, and for how long records stay"}
	if l.Topic > l.Replica {
		e.Figures = [][]string{{"One partition", cell(w, l.Replica), "the limit, one whole segment and index files"}}
	}
	e.Figures = append(e.Figures, []string{"Each 1 MB/s", cell(w, l.PerRate), "more for the topic, between two retention checks"})
	if l.Cleaned {
		e.Figures = append(e.Figures, []string{"Each cleaning", cell(w, l.Replica), "more for a partition at most, for its copy"})
	}
	if l.Segment > l.Limit {
		e.Causes = []brief.Part{w.Say("a segment of %s (segment.bytes) is larger than the limit, and Kafka deletes only whole segments", l.Segment)}
	}
	return e
}

// LimitEffect is the effect of a fix on what a size limit allows.
type LimitEffect units.Bytes

// Phrase returns words such as "a partition can reach 305 MB".
func (l LimitEffect) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a partition can reach %s", units.Bytes(l))
}

// WithinLimits is a measured size above retention.bytes that the limit explains.
type WithinLimits struct {
	Measured     units.Bytes
	PerPartition bool // Measured is the size of several replicas
	Limits       Limits
}

// Phrase returns words such as "a size of 1.9 GiB is normal: Kafka keeps retention.bytes plus one segment".
func (m WithinLimits) Phrase(w brief.Words) brief.Phrase {
	if m.PerPartition {
		return w.Say("a size of %s is normal: %s is per partition, so the topic can reach %s", m.Measured, m.Limits.Key, m.Limits.Topic)
	}
	return w.Say("a size of %s is normal: Kafka keeps %s plus one segment, up to %s", m.Measured, m.Limits.Key, m.Limits.Replica)
}

// Explain shows the parts of the size.
func (m WithinLimits) Explain(w brief.Words) Explanation {
	e := m.Limits.Explain(w)
	if !m.PerPartition && e.Causes == nil {
		e.Causes = []brief.Part{w.Say("Kafka deletes the oldest segment, of up to %s (segment.bytes), only if the rest still reaches the limit", m.Limits.Segment)}
	}
	return e
}

// AtAge is the peak of a measured topic whose oldest record has some age.
type AtAge struct {
	Age  units.Millis
	Peak units.Bytes
}

// Young is a measured size without an age, which may or may not be that of the steady state.
type Young struct {
	Retention    units.Millis
	Ages         []AtAge // ascending
	Steady       units.Bytes
	PerPartition bool
	IsTiered     bool // Retention is the local one
}

// Phrase returns both cases.
func (y Young) Phrase(w brief.Words) brief.Phrase {
	subject := w.Say("it") //text:yes
	if y.PerPartition {
		subject = w.Say("a partition")
	}
	return w.Say("if the topic is already %s old, %s peaks at about %s", y.Retention, subject, y.Steady)
}

// Explain shows the peak for several ages.
func (y Young) Explain(w brief.Words) Explanation {
	ages, peaks := []string{"Oldest record"}, []string{"Peak"}
	for _, at := range y.Ages {
		ages = append(ages, cell(w, at.Age))
		peaks = append(peaks, cell(w, at.Peak))
	}
	cause := w.Say("records stay for their retention of %s, even after they were consumed", y.Retention)
	shrink := CompareWith("retention.ms=TIME", "to shrink it", effect.Effect{Loss: effect.Retained})
	if y.IsTiered {
		cause = w.Say("records stay on the brokers for %s, even after they were uploaded", y.Retention)
		shrink = CompareWith("local.retention.ms=TIME", "to keep less on the brokers", effect.Effect{})
	}
	return Explanation{
		Causes:  []brief.Part{cause},
		Figures: [][]string{append(ages, "steady state"), append(peaks, cell(w, y.Steady))}, Columns: true,
		Add:  []brief.Step{{Type: "oldest.record=AGE", For: TellsAge}},
		Next: []brief.Step{shrink},
	}
}

// InActive is a measured size without an age, of partitions that are each smaller than a segment.
type InActive struct {
	Measured  units.Bytes
	Retention units.Millis
	Roll      Roll
}

// Phrase returns both cases.
func (a InActive) Phrase(w brief.Words) brief.Phrase {
	return w.Say("all %s may be in active segments; a topic younger than %s also keeps growing", a.Measured, a.Retention)
}

// Explain names the rule.
func (a InActive) Explain(w brief.Words) Explanation {
	return Explanation{Causes: []brief.Part{w.Say("an active segment stays while it is written to"), a.Roll.rule(w)}, Add: []brief.Step{{Type: "oldest.record=AGE", For: TellsAge}}}
}

// NeverDeleted are the topics of a cluster that have neither a retention limit nor a throughput.
type NeverDeleted struct{ Topics string }

// Phrase returns words such as "nothing is ever deleted from topic audit, so any throughput fills the disks".
func (n NeverDeleted) Phrase(w brief.Words) brief.Phrase {
	if n.Topics == "" {
		return w.Say("nothing is ever deleted from some topics, so any throughput fills the disks")
	}
	return w.Say("nothing is ever deleted from %s, so any throughput fills the disks", n.Topics)
}

// Explain says what leads to a fix. None can be tested without a throughput.
func (NeverDeleted) Explain(brief.Words) Explanation {
	return Explanation{Tells: "for the time until the disks are full, and the fixes"}
}

// Abridged leaves out the names.
func (n NeverDeleted) Abridged() brief.Part {
	if n.Topics == "" {
		return nil
	}
	return NeverDeleted{}
}

// Filling is a measured topic that has not reached its retention time.
type Filling struct {
	Measured, Peak units.Bytes
	PerPartition   bool
}

// Phrase returns words such as "the topic is still filling up, and grows from 4 GB to 10.5 GB".
func (f Filling) Phrase(w brief.Words) brief.Phrase {
	if f.PerPartition {
		return w.Say("the topic is still filling up, and grows from %s to %s per partition", f.Measured, f.Peak)
	}
	return w.Say("the topic is still filling up, and grows from %s to %s", f.Measured, f.Peak)
}

// Growth says whether a simulated log has reached its peak.
type Growth uint8

// The kinds of growth.
const (
	StillGrowing Growth = iota // at the end of the simulation
	Endless
	Settled
)

// Peak is the simulated size of a topic.
type Peak struct {
	Replica, Topic, Broker units.Bytes // Broker is 0 without brokers
	Growth                 Growth
	Until                  units.Millis
	Empty                  bool // nothing is written
}

// Phrase returns the size in the widest scope, such as "the fullest broker peaks at 611 GiB, and the topic at 3.58 TiB".
func (p Peak) Phrase(w brief.Words) brief.Phrase {
	several, brokers := p.Topic > p.Replica, p.Broker > 0 && p.Broker != p.Topic
	switch {
	case p.Empty && !several:
		return w.Say("an empty partition uses %s of disk space", p.Replica)
	case p.Growth == Endless:
		return w.Say("disk usage never stops growing: %s after %s", p.reaches(w), brief.Horizon(about(p.Until)))
	case p.Growth == StillGrowing:
		return w.Say("%s after %s, and is still growing", p.reaches(w), brief.Horizon(about(p.Until)))
	case p.Topic == outcome.MaxBytes:
		return w.Say("the topic needs more than %s with all replicas, and one partition peaks at %s", p.Topic, p.Replica)
	case brokers:
		return w.Say("the fullest broker peaks at %s, and the topic at %s", p.Broker, p.Topic)
	case several:
		return w.Say("the topic peaks at %s with all replicas, and one partition at %s", p.Topic, p.Replica)
	}
	return w.Say("peak disk usage is %s per partition", p.Replica)
}

func (p Peak) reaches(w brief.Words) brief.Phrase {
	switch {
	case p.Broker > 0 && p.Broker != p.Topic:
		return w.Say("the fullest broker reaches %s", p.Broker)
	case p.Topic > p.Replica:
		return w.Say("the topic reaches %s", p.Topic)
	}
	return w.Say("a partition reaches %s", p.Replica)
}

// Rolls is the time after which a segment rolls, and the setting that decides it.
type Rolls struct {
	After units.Millis
	Key   string
}

// Phrase returns words such as "a segment rolls 1 d 6 h after its first record, at segment.bytes".
func (r Rolls) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a segment rolls %s after its first record, at %s", Age(r.After), r.Key)
}

// Failed is a simulation that ends with an error of Kafka.
type Failed struct{ Replica units.Bytes }

// Phrase returns the size until then.
func (f Failed) Phrase(w brief.Words) brief.Phrase {
	return w.Say("disk usage reaches %s per partition before Kafka fails", f.Replica)
}

// Outage is a time without remote storage, for a topic without a throughput.
type Outage struct {
	Time    units.Millis
	PerRate units.Bytes // what 1 MB/s adds in that time
}

// Phrase returns the rule and the growth.
func (o Outage) Phrase(w brief.Words) brief.Phrase {
	return w.Say("during the outage of %s, each 1 MB/s adds %s to the brokers: Kafka deletes no segment before it is uploaded", o.Time, o.PerRate)
}

// Stuck is a topic without a throughput whose scheduled changes stop retention or delete it.
type Stuck struct{ Deleted bool }

// Phrase says what holds after the steps.
func (s Stuck) Phrase(w brief.Words) brief.Phrase {
	if s.Deleted {
		return w.Say("the scheduled changes delete the topic; its size until then depends on the throughput")
	}
	return w.Say("after the scheduled changes, retention cannot delete new records, so any throughput fills the disk")
}

// SizeEffect is the effect of a fix on the peak of a partition.
type SizeEffect units.Bytes

// Phrase returns words such as "3.73 GB per partition".
func (s SizeEffect) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s per partition", units.Bytes(s))
}

// Unbounded are topics of a cluster whose settings give no size per throughput.
type Unbounded struct{ Topics string }

// Phrase returns words such as "the size of topic users depends on the throughput".
func (u Unbounded) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the size of %s depends on the throughput and, with compaction, on the number of keys", u.Topics)
}

// Abridged leaves out the names.
func (u Unbounded) Abridged() brief.Part {
	return brief.Text("The size of the topics depends on the throughput and, with compaction, on the number of keys")
}

// Purged is a topic whose application deletes its records, as Kafka Streams does in a repartition topic.
type Purged struct {
	Peak units.Bytes // 0 without a throughput
}

// Phrase implements [brief.Part].
func (p Purged) Phrase(w brief.Words) brief.Phrase {
	if p.Peak == 0 {
		return w.Say("the topic stays small while its application deletes the records that it has processed")
	}
	return w.Say("the topic peaks at %s while its application deletes the records that it has processed", p.Peak)
}

// Explain says what happens otherwise.
func (Purged) Explain(w brief.Words) Explanation {
	return Explanation{Causes: []brief.Part{w.Say("it grows while the application is stopped. A retention limit would delete unprocessed records")}}
}
