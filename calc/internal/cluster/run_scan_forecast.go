package cluster

import "math/bits"

// The usage of a running partition is the forecast of a scan. Its own scenario and timeline only give its config and its
// number of files, so similar partitions of a topic share those of the busiest.

// likeness is what running partitions must have in common to share a timeline.
type likeness struct {
	topic      *Topic
	rate, size int // their magnitudes
}

// groupRunning sets which classes use the scenario and the timeline of another.
func (r *runner) groupRunning() {
	groups := map[likeness][]int{}
	for i := range r.classes {
		if c := &r.classes[i]; c.running > 0 && c.running <= len(c.topic.Present) && len(r.d.Changes) == 0 {
			key := likeness{c.topic, magnitude(int64(c.rateAt(0)), 2), magnitude(int64(c.topic.Present[c.running-1]), 0)}
			groups[key] = append(groups[key], i)
		}
	}
	r.lenders, r.borrowers = map[int]int{}, map[int][]int{}
	for key, group := range groups {
		if len(group) == 1 || LogOf(r.d, key.topic).RemoteStorage { // the timeline has the size in remote storage
			continue
		}
		busiest := group[0]
		for _, i := range group {
			if r.classes[i].rateAt(0) > r.classes[busiest].rateAt(0) {
				busiest = i
			}
		}
		for _, i := range group {
			if i != busiest {
				r.lenders[i], r.borrowers[busiest] = busiest, append(r.borrowers[busiest], i)
			}
		}
	}
}

// magnitude returns a number that is equal for values with the same length and some equal bits after the first.
func magnitude(value int64, precision int) int {
	length := bits.Len64(uint64(value))
	return length<<(precision+1) | int(value>>max(length-precision-1, 0))
}

// simulateAnew records the timeline of a class, also for the classes that borrow it.
func (r *runner) simulateAnew(i int, logs *surveyor) {
	if _, borrows := r.lenders[i]; borrows {
		return
	}
	c := &r.classes[i]
	if c.isConstant() {
		r.simulateConstant(c, logs)
		return
	}
	t := logs.survey(c.scenario.Plan())
	r.record(c, t)
	for _, k := range r.borrowers[i] {
		if logs.alive() { // each continues its own log
			r.record(&r.classes[k], t)
		}
	}
}
