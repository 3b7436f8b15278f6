package cluster

import "github.com/partsize/partsize/calc"

// PresentByTopic divides the replicas that [Present] counts for one log directory by their topic.
func PresentByTopic(r *Result, dir int) map[string]calc.Bytes {
	present := map[string]calc.Bytes{}
	for _, ref := range r.layout.during(0).of(dir) {
		if t := r.layout.topics[ref.topic]; int(ref.number) < len(t.Present) {
			present[t.Name] += t.Present[ref.number]
		}
	}
	return present
}
