package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/placement"
)

// arrival is the way in which replicas reach a broker. With several log directories, it decides which of them share one.
type arrival int64

const (
	oneTopicAtATime arrival = iota
	inOneRequest            // as Strimzi's Topic Operator creates topics
	onEmptyDisks            // a replaced broker receives all its replicas at once, as a follower
)

// arrivals is the cycle in which the placements of an answer try them.
var arrivals = [...]arrival{oneTopicAtATime, inOneRequest}

// MaxSeeds is the highest number of placements.
const MaxSeeds = 1000

// A seed selects the arrival too, so that it repeats a placement: 1000007 is seed 7 in one request, and 2000007 on empty
// disks. All other seeds, such as those in stored descriptions, create one topic at a time.
const seedsPerArrival = 1_000_000

func splitSeed(seed int64) (random int64, a arrival) {
	random, a = seed%seedsPerArrival, arrival(seed/seedsPerArrival)
	if random < 1 || random > MaxSeeds || a > onEmptyDisks {
		return seed, oneTopicAtATime
	}
	return random, a
}

// ControllerSeed returns the seed of the controller's random numbers in a placement.
func ControllerSeed(seed int64) int64 {
	random, _ := splitSeed(seed)
	return random
}

// ArrivalText returns sentences about how the replicas of a placement reach the brokers, or "" for one topic at a time.
func ArrivalText(seed int64) string {
	switch _, arrives := splitSeed(seed); arrives {
	case inOneRequest:
		return "In this placement, all topics are created in one request."
	case onEmptyDisks:
		return "In this placement, a broker has returned with empty disks. Kafka levels the replica counts, including those of internal topics."
	}
	return ""
}

// InOneRequest reports whether the placement of a seed creates all topics in one request.
func InOneRequest(seed int64) bool {
	_, arrives := splitSeed(seed)
	return arrives == inOneRequest
}

// OneTopicAtATime returns the evaluation for the placements that create each topic in its own request, in any order.
func (e *Evaluation) OneTopicAtATime() *Evaluation {
	p := NewPlacement(e.Placement.Cluster, e.Topics)
	p.mixes = false
	return Evaluate(e.Workload, p)
}

// MixesTopics reports whether the arrival matters, for a number of topics whose log directories are not known.
func (c Cluster) MixesTopics(unlocated int) bool {
	return unlocated > 1 && c.DirCount() > len(c.Brokers)
}

// SeedOf returns the seed of placement number i on some brokers. mixes is the result of [Cluster.MixesTopics].
func SeedOf(c Cluster, i int, mixes bool) int64 {
	seed := c.Seed + int64(i)
	if arrives := arrivals[i%len(arrivals)]; mixes && arrives != oneTopicAtATime && 1 <= seed && seed <= MaxSeeds {
		return seed + int64(arrives)*seedsPerArrival
	}
	if i > 0 && c.startsAlikeWithNearbySeeds() {
		const stride = 6899 // it moves the first random number by 0.618 of its range, which covers that range evenly
		return c.Seed + int64(onEmptyDisks+1)*seedsPerArrival + int64(i)*stride
	}
	return seed
}

// startsAlikeWithNearbySeeds reports whether consecutive seeds would all start a new topic on the same one of some unequal brokers. Below a
// power of two, java.util.Random takes the highest bits of its state, and nearby seeds share those for their first number.
func (c Cluster) startsAlikeWithNearbySeeds() bool {
	if !c.HasReplicas || c.Balanced {
		return false
	}
	usable := map[string]int{}
	for _, b := range c.Brokers {
		if !b.Fenced {
			usable[b.Rack]++
		}
	}
	for _, n := range usable {
		if n > 1 && n&(n-1) == 0 {
			return true
		}
	}
	return false
}

// CreateTopics creates topics in their order, with the arrival of a seed. Replicas whose log directory is known stay there.
func CreateTopics(c *placement.Cluster, seed int64, topics []placement.TopicSpec) error {
	_, arrives := splitSeed(seed)
	ids := placement.NewRandom(seed * seedSpread)
	var request placement.CreateTopics
	request.AsFollowers = arrives == onEmptyDisks
	for _, t := range topics {
		if arrives == oneTopicAtATime || t.Dirs != nil || arrives == inOneRequest && slices.Contains(InternalTopics, t.Name) {
			if err := c.Apply(placement.CreateTopic{Topic: t}); err != nil {
				return err
			}
			continue
		}
		t.ID.Least = uint64(ids.Below(1 << 30))
		request.Topics = append(request.Topics, t)
	}
	return c.Apply(request)
}
