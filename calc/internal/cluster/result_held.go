package cluster

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// Held is a replica in a log directory, or a copy in progress.
type Held struct {
	Topic           string
	Partition       int32
	Leader, Copying bool
	Internal        bool       // of an internal topic; Bytes is then its bound
	Bytes           calc.Bytes // the most in the span of time
	topic, class    int32
}

// during returns the placement in effect at a time.
func (p *layout) during(at calc.Millis) *period {
	now := &p.snapshot[0]
	for i := range p.snapshot {
		if p.snapshot[i].from <= at {
			now = &p.snapshot[i]
		}
	}
	return now
}

// Held returns the replicas of a log directory at a time, with their peak size in that time's
// interval. Identical replicas of a topic are adjacent.
func (r *Result) Held(dir int, at calc.Millis) []Held {
	p := r.layout
	at = max(0, min(at, r.Horizon))
	span := int(at / r.Span)
	refs := p.during(at).of(dir)
	all := make([]Held, 0, len(refs))
	for _, ref := range refs {
		h := Held{Topic: p.topics[ref.topic].Name, Partition: ref.number, Leader: ref.leader, Copying: ref.copying, topic: ref.topic, class: ref.class}
		if h.Internal = ref.class == internalClass; h.Internal {
			h.Bytes = usage.InternalReplicaBytes
		} else {
			h.Bytes = p.classes[ref.class].high.At(span)
		}
		all = append(all, h)
	}
	return all
}

// Rate returns a replica's write throughput at a time.
func (r *Result) Rate(h Held, at calc.Millis) calc.ByteRate {
	if h.Internal {
		return 0
	}
	return r.layout.classes[h.class].rateAt(at)
}

// Input returns the settings that a replica was simulated with. For a repeated key, the last value
// wins.
func (r *Result) Input(h Held) []calc.Pair {
	if h.Internal {
		return nil
	}
	p := r.layout
	topic, _ := Configured(*p.topics[h.topic])
	if estimate.IsRepartition(topic.Name) { // the name stands for its purges
		topic.Settings = append(topic.Settings, calc.Pair{Key: "topic.name", Value: topic.Name})
	}
	return slices.Concat(p.d.Settings, topic.Settings, p.classes[h.class].own,
		[]calc.Pair{{Key: "horizon", Value: r.Horizon.Text()}, {Key: "replication.factor", Value: strconv.Itoa(p.topics[h.topic].replicasOf(int(h.Partition)))}})
}
