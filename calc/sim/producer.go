package sim

import (
	"maps"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// snapshotHeader and snapshotEntry are the sizes of a producer snapshot's parts.
//
// Kafka: ProducerStateManager.writeSnapshot.
const (
	snapshotHeader Bytes = 10
	snapshotEntry  Bytes = 46
)

// snapshot is a .snapshot file without a segment of its base offset.
type snapshot struct {
	at   Offset
	size Bytes
}

// producerState holds the log's idempotent producers and their snapshots.
//
// Most producers belong to the run that is being appended, and are not listed individually. Batch i of the run belongs
// to the producer first + i mod of, so the known producers are those of its last alive batches.
type producerState struct {
	lastTs map[int64]Millis // timestamp of each producer's last batch, except for the producers of the run
	oldest Millis           // lower bound on the timestamps in lastTs

	run   runTimestamps
	per   int64 // batches per call, which share one timestamp
	first int64 // id of the run's first producer
	of    int64 // number of producers of the run; 0 if there is no run
	alive int64 // number of the run's last batches whose producers have not expired; at most of
	began int64 // number of the first recorded batch of the run
	until int64 // number of the batch after the run's last

	mapEnd   Offset // end offset of the state
	lastSnap Offset // offset of the last snapshot taken
	strays   []snapshot
}

// runTimestamps defines the timestamps of a run in which they do not decrease.
type runTimestamps struct {
	from     Millis // timestamp of call 0
	num, den int64  // that of call i is floor(i·num/den) later
	absent   bool   // the records have no timestamps
}

func (f runTimestamps) at(i int64) Millis {
	if f.absent {
		return NoTimestamp
	}
	return f.from + Millis(intmath.MulDiv(i, f.num, f.den))
}

func (p *producerState) init() { p.lastTs, p.oldest = map[int64]Millis{}, Never }

func (p *producerState) clone() producerState {
	c := *p
	c.lastTs = maps.Clone(p.lastTs)
	c.strays = append([]snapshot(nil), p.strays...)
	return c
}

// count returns the number of known producers.
func (p *producerState) count() int64 { return int64(len(p.lastTs)) + p.alive }

// knows reports whether a producer has written to the log and has not expired.
func (p *producerState) knows(id int64) bool {
	if _, ok := p.lastTs[id]; ok {
		return true
	}
	// The producer must belong to the run and have had its turn. Its last batch must be among the run's last alive ones: with
	// 3 producers and 8 batches, producer 0 last wrote batch 6, which has one batch after it.
	turn := id - p.first
	return turn >= 0 && turn < min(p.of, p.until) && (p.until-1-turn)%p.of < p.alive
}

// settle moves the producers of the run into lastTs, so that another run can start.
func (p *producerState) settle() {
	for i := p.until - p.alive; i < p.until; i++ {
		p.set(p.first+i%p.of, p.stamp(i))
	}
	p.of, p.alive = 0, 0
}

// stamp returns the timestamp of batch i of the run.
func (p *producerState) stamp(i int64) Millis { return p.run.at(i / p.per) }

// touch records a batch of one producer.
func (p *producerState) touch(id int64, timestamp Millis) {
	if p.of > 0 { // the producer may be one of the run's, and would then count twice
		p.settle()
	}
	p.set(id, timestamp)
}

func (p *producerState) set(id int64, timestamp Millis) {
	p.oldest = min(p.oldest, timestamp)
	p.lastTs[id] = timestamp
}

// touchRun records the batches of a run from the number from up to until. per is the number of batches per call.
func (p *producerState) touchRun(first, of, from, until, per int64, stamps runTimestamps) {
	sameProducers := p.of == of && p.first == first
	continuesRun := p.until == from && p.per == per && p.run == stamps
	if !sameProducers || !continuesRun {
		if p.of > 0 {
			p.settle()
		}
		p.first, p.of, p.run, p.per, p.alive, p.began = first, of, stamps, per, 0, from
	}
	if len(p.lastTs) > 0 {
		// A producer that is listed individually must not count twice once it writes in this run. All have written after the
		// first round.
		for i := from; i < min(until, p.began+of); i++ {
			delete(p.lastTs, first+i%of)
		}
	}
	p.alive = min(of, p.alive+until-from)
	p.until = until
}

// expire removes the producers whose last timestamp is at least age before now, a wall clock time.
//
// Kafka: ProducerStateManager.removeExpiredProducers, isProducerExpired.
func (p *producerState) expire(now, age Millis) {
	p.oldest = Never
	for id, timestamp := range p.lastTs {
		if now-timestamp >= age {
			delete(p.lastTs, id)
		} else {
			p.oldest = min(p.oldest, timestamp)
		}
	}
	// The run's timestamps do not decrease, so its known batches are a range that shrinks only from the front.
	if p.alive == 0 || now-p.stamp(p.until-p.alive) < age {
		return
	}
	// Bisect for the first batch that has not expired.
	lo, hi := p.until-p.alive+1, p.until
	for lo < hi {
		mid := lo + (hi-lo)/2
		if now-p.stamp(mid) >= age {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	p.alive = p.until - lo
}

// quiet returns a wall clock time before which no producer expires, or Never if there are no producers. Only an append
// with an older timestamp can lower it.
func (p *producerState) quiet(age Millis) Millis {
	oldest := p.oldest
	if p.alive > 0 {
		oldest = min(oldest, p.stamp(p.until-p.alive))
	}
	return intmath.Add(oldest, age)
}

// forget drops all producers.
func (p *producerState) forget() {
	clear(p.lastTs)
	p.oldest = Never
	p.of, p.alive = 0, 0
}

// take takes a snapshot at mapEnd and returns its size. It returns noFile if the last snapshot already covers that
// offset.
//
// Kafka: ProducerStateManager.takeSnapshot.
func (p *producerState) take() Bytes {
	if p.mapEnd <= p.lastSnap {
		return noFile
	}
	p.lastSnap = p.mapEnd
	return snapshotHeader + snapshotEntry*Bytes(p.count())
}

// snapshotAt takes a snapshot for a segment that begins at base, unless there is one already.
func (p *producerState) snapshotAt(base Offset) Bytes {
	p.mapEnd = base
	if size := p.take(); size != noFile {
		return size
	}
	return p.adopt(base)
}

// adopt removes the stray snapshot at an offset, for the segment that begins there. It returns its size, or noFile.
func (p *producerState) adopt(at Offset) Bytes {
	for i, s := range p.strays {
		if s.at == at {
			p.strays = append(p.strays[:i], p.strays[i+1:]...)
			return s.size
		}
	}
	return noFile
}

// takeStray takes a snapshot that belongs to no segment.
func (p *producerState) takeStray() {
	if size := p.take(); size != noFile {
		p.strays = append(p.strays, snapshot{p.mapEnd, size})
	}
}
