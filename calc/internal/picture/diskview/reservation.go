package diskview

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// Reservation draws what a service reserves beside what the topics use.
type Reservation struct {
	*answer.Reservation
	Fills []string // the class of each topic
	units answer.Units
}

// Measure selects one size of a topic.
type Measure func(answer.ReservedTopic) units.Bytes

// Reserved is the [Measure] of the reservation.
func Reserved(t answer.ReservedTopic) units.Bytes { return t.Reserved }

// Used returns the measure of the peak usage, in normal operation or with doubled throughput.
func Used(kind sizing.Kind) Measure {
	return func(t answer.ReservedTopic) units.Bytes {
		if kind == sizing.TrafficDoubled {
			return t.Doubled
		}
		return t.Used
	}
}

// OfReservation assigns the colours, which all cases share.
func OfReservation(r *answer.Reservation, units answer.Units) *Reservation {
	return &Reservation{r, fillsOf(r.Topics, Reserved), units}
}

// Total returns the sum over all topics, or 0 if it is unknown for one.
func (r *Reservation) Total(of Measure) (sum units.Bytes) {
	for _, t := range r.Topics {
		if of(t) == 0 {
			return 0
		}
		sum += of(t)
	}
	return sum
}

// Share formats a total as a share of the storage, if that is known.
func (r *Reservation) Share(of Measure) string {
	if r.Storage == 0 {
		return r.units.Size(r.Total(of))
	}
	return answer.Percent(r.Total(of), r.Storage)
}

// Picture returns the picture of normal operation, or of doubled throughput. The latter is nil without a throughput.
func (r *Reservation) Picture(kind sizing.Kind) *Picture {
	reserved := r.Total(Reserved)
	used := r.Total(Used(kind))
	size := r.units.Size
	if used == 0 && kind != sizing.Normal {
		return nil
	}
	p := &Picture{Capacity: cmp.Or(r.Storage, max(reserved, used, 1)), limit: r.Limit, Sentence: sentence("The topics reserve *%s*.", size(reserved))}
	p.capacityLabel = []string{size(p.Capacity)}
	bar := r.bar("Reserved", Reserved, p.Capacity, true)
	if r.Rejected >= 0 {
		bar.level = full
		bar.room = r.Limit
		bar.excess = fmt.Sprintf("%s too much", size(reserved-r.Limit))
	}
	p.disks = []disk{bar}
	if used > 0 {
		p.disks = append(p.disks, r.bar("Used at the peak", Used(kind), p.Capacity, false))
		p.Sentence = sentence("The topics reserve *%s*, and use *%s*.", size(reserved), size(used))
	}
	if kind != sizing.Normal {
		p.Sentence = sentence("Producers write twice as much, and the topics use *%s*. *The reservation does not change.*", size(used))
	} else if r.Storage > 0 {
		p.Sentence = append(p.Sentence, sentence(" The service rejects a new topic if the reserved total would exceed *%s*.", size(r.Limit))...)
	}
	for i, t := range r.Topics {
		p.explain(r.Fills[i] != otherTopics, r.Fills[i], clip(t.Name))
	}
	p.explain(slices.Contains(r.Fills, otherTopics), otherTopics, "Other topics")
	return p
}

// bar stacks the topics. If it is striped, each stripe is a partition.
func (r *Reservation) bar(name string, of Measure, capacity units.Bytes, striped bool) disk {
	var blocks []block
	for i, t := range r.Topics {
		size := r.units.Size(of(t))
		b := block{fill: r.Fills[i], bytes: of(t), label: []string{clip(t.Name) + " " + size, clip(t.Name), size}}
		if striped {
			b.replicas = int(t.Partitions)
		}
		blocks = append(blocks, b)
	}
	tag := r.units.Size(r.Total(of))
	if r.Storage > 0 {
		tag += ", " + r.Share(of)
	}
	return disk{broker: []string{name}, title: name, tag: tag, fullest: true, size: capacity, room: capacity, blocks: stacked(blocks)}
}
