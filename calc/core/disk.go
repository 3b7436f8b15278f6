package core

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// DiskUse describes how the fullest log directory of a scenario fills, in 95 of 100 of Kafka's random placements. Usage is
// counted in blocks, as du counts it, or by file length if disk.sparse.files is false.
// The simulation continues past a full disk. Kafka would take the log directory
// offline, and stop a broker that has no other.
type DiskUse struct {
	Size     units.Bytes // of the log directory
	Replicas int64       // of the topic, in the log directory
	Most     sim.Moment  // peak usage, even if it exceeds Size
	Full     sim.Moment  // when usage first reaches Size; At is [Never] if it does not within the horizon
	Before   bool        // the disk is full before the first segment is deleted
}

// Disk returns the size of the disk. ok is false if none was given.
func (s Scenario) Disk() (size units.Bytes, ok bool) { return s.disk, s.disk > 0 }

// Brokers returns the number of brokers. ok is false if none was given.
func (s Scenario) Brokers() (n int64, ok bool) { return s.brokers, s.brokers > 0 }

// SparseFiles reports whether the file system supports sparse files. If not, the disk is judged by file length.
func (s Scenario) SparseFiles() bool { return s.sparseFiles }

// ReplicasPerDisk returns the highest number of the topic's replicas that Kafka places on one broker. If no broker count was
// given, that broker has one replica of every partition.
func (s Scenario) ReplicasPerDisk() int64 {
	if r := s.Placed; r != nil && r.Broker.Series != nil {
		return r.Broker.Replicas // the scenario comes from an Answer, whose replicas have been placed already
	}
	if s.brokers == 0 {
		return s.partitions
	}
	// Only the count matters, so the replicas are placed with a token size of 1 byte.
	counted := &usage.Workload{Axis: usage.NewAxis(0, 1), Profiles: []usage.Profile{{Peak: 1}}, Topics: []usage.Topic{s.topic(make([]int, s.partitions))}}
	return s.report(counted, s.site(), func() bool { return true }).Broker.Replicas
}

// evenReplicas returns a lower bound of [Scenario.ReplicasPerDisk] that needs no placement.
func (s *Scenario) evenReplicas() int64 {
	if s.brokers == 0 {
		return s.partitions
	}
	return ReplicasPerBroker(s.partitions*s.replicas, s.brokers)
}

// ReplicasPerBroker returns the number of replicas on the fullest broker if they are spread as evenly as possible.
func ReplicasPerBroker(replicas, brokers int64) int64 { return intmath.MulDivUp(replicas, 1, brokers) }

// MostReplicasPerBroker returns the number of a topic's replicas that Kafka can place on one broker without racks. It
// places the leaders in rounds of one per broker, and their followers on the next brokers, so an incomplete last round
// is uneven.
func MostReplicasPerBroker(partitions, replicationFactor, brokers int64) int64 {
	// With 8 partitions, 3 replicas and 6 brokers, the whole round gives each broker 3 replicas, and the other 2 partitions can
	// add 2.
	return intmath.Add(intmath.MulDiv(partitions/brokers, replicationFactor, 1), min(partitions%brokers, replicationFactor))
}

// diskMeasure selects the count of bytes that a disk is judged by.
type diskMeasure struct{ sparseFiles bool }

func (m diskMeasure) usage(u sim.Usage) units.Bytes {
	if m.sparseFiles {
		return u.Allocated
	}
	return u.Apparent
}

// fullAt returns when a log first uses at least disk bytes, or Never.
func (m diskMeasure) fullAt(t *sim.Timeline, disk units.Bytes) units.Millis {
	if m.sparseFiles {
		return t.FullAt(disk)
	}
	return t.ApparentFullAt(disk)
}

func (m diskMeasure) peak(p sim.Peak) sim.Moment {
	if m.sparseFiles {
		return p.Allocated
	}
	return p.Apparent
}

// diskUse returns how the fullest log directory fills, or nil if no disk was given.
func (s *Scenario) diskUse(t *sim.Timeline, r *usage.Report) *DiskUse {
	if s.disk == 0 {
		return nil
	}
	measure, dir := diskMeasure{s.sparseFiles}, &r.Dir
	u := DiskUse{Size: dir.Size, Replicas: dir.Replicas, Full: sim.Moment{At: units.Never}}
	// The timeline t is that of one replica. It gives the directory's exact times only if the directory holds nothing but equal
	// copies of that replica. dir.Replicas is the divisor below.
	onlyThisTopic := r.OtherTopics == 0 && dir.Other == 0 && dir.Replicas > 0 // no other topic or data shares the log directory
	inStep := s.shares == nil && !r.Staggered && !s.rollsOutOfStep()          // no skew, and the replicas reach their peaks together
	// No overhead is added, and the logs start as simulated, not from the observed logs of a running cluster.
	asSimulated := usage.OverheadOf(s.input.Given) == 0 && s.site().Continuer == nil
	if s.site().Stored != nil && (r.Transition == nil || r.Transition.IsJudged) {
		asSimulated = false
	}
	if onlyThisTopic && inStep && asSimulated {
		u.Most = momentTimes(measure.peak(t.Peak()), dir.Replicas)
		if r.FullAt != units.Never {
			// The directory is full when each replica reaches its equal share of it.
			at := measure.fullAt(t, units.Bytes(intmath.MulDivUp(int64(dir.Size), 1, dir.Replicas)))
			u.Full = momentTimes(sim.Moment{At: at, Bytes: measure.usage(t.At(at).Usage())}, dir.Replicas)
		}
	} else {
		// The report has the sum of the replicas per interval of r.Span, so the times are only that precise.
		u.Most = sim.Moment{At: usage.FirstAt(dir.Series, dir.Peak, r.Span), Bytes: dir.Peak}
		if r.FullAt != units.Never {
			u.Full = sim.Moment{At: r.FullAt, Bytes: max(dir.Size, dir.Series[r.FullAt/r.Span])} // a full disk never shows less than its size
		}
	}
	// FirstDeletion is Never if nothing is deleted, so a disk that never fills would otherwise count as full before it.
	u.Before = u.Full.At != units.Never && u.Full.At <= t.Counts().FirstDeletion
	return &u
}

// momentTimes returns the moment with n times its bytes.
func momentTimes(m sim.Moment, n int64) sim.Moment {
	return sim.Moment{At: m.At, Bytes: units.Bytes(intmath.MulDiv(int64(m.Bytes), n, 1))}
}

// Doubled returns the input with twice the throughput, including its daily peak, its series and its bursts.
func (in Input) Doubled() Input {
	produce := "produce"
	if in.IsSet(conf.TopicProduce) {
		produce = "topic.produce" // the two cannot be combined
	}
	for _, key := range [...]string{produce, "topic.peak", "burst.rate"} {
		if key == produce && in.IsSet(conf.ProduceSeries) {
			continue // the series replaces it, and its default
		}
		if r, err := parseRate(in.Get(key)); err == nil && !r.Zero() {
			_ = in.Set(key, r.Scaled(2, 1).Text()) // NewScenario reports a rate above the limit
		}
	}
	text, given := in.Given("produce.series")
	if points, err := parseSeries(text); given && err == nil {
		var series []byte
		if _, isWhole := CutWholeTopic(text); isWhole {
			series = []byte(WholeTopic)
		}
		for i, p := range points {
			if i > 0 {
				series = append(series, ',')
			}
			value := p.rate.Scaled(2, 1).Text()
			if p.repeat > 0 {
				value = repeatWord + " " + p.repeat.Text()
			}
			series = append(series, p.at.Text()+":"+value...)
		}
		in.PutText(conf.ProduceSeries, string(series))
	}
	return in
}
