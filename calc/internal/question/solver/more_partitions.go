package solver

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file offers partition counts that are a multiple of the brokers. Kafka spreads such a topic evenly by itself.

// MorePartitions is the answer with more partitions for the largest new topics, under Kafka's placement.
type MorePartitions struct {
	Settings  []string    `json:"settings"` // as key=value
	DiskBytes units.Bytes `json:"disk_bytes"`
	Brokers   int         `json:"brokers"`

	offer PlanOffer
	fix   brief.Fix
}

// PlanOffer is a change of settings and its answer. Package answer describes its fields.
type PlanOffer struct {
	Label, Value string
	Settings     []core.Pair
}

// mostRoundedTopics limits the offer. Balancing is simpler than changing more topics, and each try simulates all of them again.
const mostRoundedTopics = 100

// mostListedSettings is the number of topics whose settings a fix lists on a first screen. The details list all.
const mostListedSettings = 5

// morePartitions returns the offer, or nil unless it is clearly better than Kafka's placement and within 25 % of the balanced one.
func (s *solver) morePartitions(both *placements) *MorePartitions {
	if !s.buysHardware() || len(s.largestNewTopics(both.balanced)) > mostRoundedTopics {
		return nil
	}
	from, to := both.balanced.brokers, both.balanced.brokers
	if s.target == Brokers {
		to = withinQuarter(from) // the offer may use up to 25 % more brokers than balancing
	}
	return s.under(false).firstOffer(both.balanced, from, to, func(a *attempt) bool {
		return s.better(a, both.kafka) && s.solved(a) <= withinQuarter(s.solved(both.balanced))
	})
}

// splitOversized returns the offer for a question in which one partition exceeds a disk, so that no number of brokers helps.
func (s *solver) splitOversized(a *attempt) *MorePartitions {
	oversized := false
	for i := range a.workload.sizes.Topics {
		oversized = oversized || s.isOversized(a, &a.workload.sizes.Topics[i])
	}
	if !oversized {
		return nil
	}
	// No count fits, so the range starts at the count that perfectly even disks would need.
	even := max(s.fewestBrokers(), a.workload.sizes.EvenBrokers(s.limit(a)))
	fits := func(*attempt) bool { return true }
	if offer := s.firstOffer(a, even, withinQuarter(even), fits); offer != nil {
		return offer
	}
	return s.firstOffer(a, withinQuarter(even)+1, 2*even+s.racks, fits) // a lost broker or a small cluster needs more
}

// isOversized reports whether a partition of a topic is too large for any number of brokers. It is false unless the brokers are solved
// for, because every other target adapts the disk or the size of the partition.
func (s *solver) isOversized(a *attempt, t *usage.Topic) bool {
	room := s.limit(a) / units.Bytes(s.template.FewestDirs())
	return s.target == Brokers && slices.ContainsFunc(t.Profiles, func(i int) bool { return a.workload.Profiles[i].Peak > room })
}

// isWorthTrying reports whether a topic of an attempt may fit with more partitions, and can be simulated soon. A replica with a
// part of the throughput has at least that part of the size, so the hottest one needs no simulation to be ruled out.
func (s *solver) isWorthTrying(a *attempt, name string, count int) bool {
	i := slices.IndexFunc(a.topics.Topics, func(t cluster.Topic) bool { return t.Name == name })
	k := slices.IndexFunc(a.workload.sizes.Topics, func(t usage.Topic) bool { return t.Name == name })
	if s.target != Brokers || i < 0 || k < 0 { // only a given disk and a simulated topic can rule out a count
		return true
	}
	t := &a.topics.Topics[i]
	if t.Skew.Kind != cluster.Even && count > 10*manyProfiles { // with skew, every partition differs and needs its own simulation
		return false
	}
	var largest units.Bytes
	for _, profile := range a.workload.sizes.Topics[k].Profiles {
		largest = max(largest, a.workload.Profiles[profile].Peak)
	}
	// num/den is the hottest partition's new share of its throughput, such as 1/2 for twice as many even partitions.
	num, den := cluster.HottestWith(t, count)
	least := units.Bytes(intmath.MulDiv(int64(largest-largest/10), num, den)) // a margin of 10 % covers the phase of the segments
	return least <= s.limit(a)/units.Bytes(s.template.FewestDirs())
}

// firstOffer returns the first offer that isGood accepts, or nil. For numbers of brokers in the range from..to, it rounds the partition
// counts of the largest new topics up to a multiple of that number, and solves the question again.
func (s *solver) firstOffer(sized *attempt, from, to int, isGood func(*attempt) bool) *MorePartitions {
	// On a service that sells no disk per broker, the broker count is only assumed, so a multiple of it would not spread a topic evenly.
	// Each count costs a simulation, which a caller that wants only the answer does not wait for.
	if !s.service.PerBroker() || s.question.AnswerOnly {
		return nil
	}
	const mostTries = 8
	largest := s.largestNewTopics(sized)
	group := 1
	if s.target == Brokers { // a given count must be tried as it is, even if the racks do not divide it
		group = s.racks // only equal racks are filled evenly
	}
	step := ((to-from)/group/mostTries + 1) * group // whole groups, and at most mostTries counts
	for brokers := roundUp(from, group); brokers <= to && s.progress.alive(); brokers += step {
		isHopeless := func(t *cluster.Topic) bool {
			return !s.isWorthTrying(sized, t.Name, roundUp(t.Partitions, brokers))
		}
		if slices.ContainsFunc(largest, isHopeless) {
			continue
		}
		settings := s.roundedCounts(sized.topics, largest, brokers)
		if a := s.solveWithCounts(settings, brokers); a != nil && isGood(a) {
			// They are "the largest topics" only if each of them gets a setting, and no existing topic may be larger.
			return s.describeOffer(a, settings, brokers, len(settings) == len(largest) && !slices.Contains(s.running, true))
		}
	}
	return nil
}

func roundUp(n, multiple int) int { return (n + multiple - 1) / multiple * multiple }

// largestNewTopics returns those that hold 95 % of the new data, and those with a partition that exceeds a disk.
func (s *solver) largestNewTopics(a *attempt) (largest []*cluster.Topic) {
	var added []int // indexes of the new topics
	var total units.Bytes
	sizes := make([]units.Bytes, len(a.topics.Topics))
	oversized := make([]bool, len(a.topics.Topics))
	simulated := a.workload.sizes.Topics // a topic with a Count has that many equal entries here
	for i, t := range a.topics.Topics {
		count := max(t.Count, 1)
		if !s.running[i] { // more partitions would not divide the data that a topic has already
			sizes[i] = a.workload.bytesOf(&simulated[0]) * units.Bytes(count)
			oversized[i] = s.isOversized(a, &simulated[0])
			total += sizes[i]
			added = append(added, i)
		}
		simulated = simulated[count:]
	}
	topics := a.topics.Topics
	stable.Sort(added, func(i, k int) int {
		return cmp.Or(cmp.Compare(sizes[k], sizes[i]), cmp.Compare(topics[i].Name, topics[k].Name))
	})
	rest := total // of this topic and the smaller ones
	for _, i := range added {
		if rest > total/20 || oversized[i] { // the last 5 % are left out
			largest = append(largest, &topics[i])
		}
		rest -= sizes[i]
	}
	return largest
}

// roundedCounts returns the settings that round the partition counts of some topics up to a multiple of the brokers. It leaves
// out those whose total would grow.
func (s *solver) roundedCounts(d *cluster.Description, topics []*cluster.Topic, brokers int) (settings []core.Pair) {
	for _, t := range topics {
		// With a size limit or a throughput per partition, a topic does not share its load, and more partitions add data.
		if count := roundUp(t.Partitions, brokers); count > t.Partitions && cluster.SharesItsLoad(d, t) {
			settings = append(settings, core.Pair{Key: s.keyOf(t, "partitions"), Value: strconv.Itoa(count)})
		}
	}
	return settings
}

// solveWithCounts returns the answer with the partition counts in settings, or nil unless they fit on the given number of brokers.
func (s *solver) solveWithCounts(settings []core.Pair, brokers int) *attempt {
	if settings == nil {
		return nil
	}
	o, err := s.withScenario(s.scenario.With(nil, settings))
	if err != nil {
		return nil
	}
	o = o.under(s.template.Balanced) // the new solver has the input's placement, which may not be that of s
	w, err := o.simulate(o.topics)
	if err != nil {
		return nil
	}
	if s.target == Brokers { // one attempt rules out most counts, and saves the search
		if a, err := o.tryBrokers(w, brokers); err != nil || !a.fits {
			return nil
		}
	}
	a, err := o.searchWith(w)
	if err != nil || !a.fits || !o.accepted(a) {
		return nil
	}
	return a
}

// describeOffer puts partition counts and their answer into words. areLargest is true if they are for all the largest topics.
func (s *solver) describeOffer(a *attempt, settings []core.Pair, brokers int, areLargest bool) *MorePartitions {
	m := &MorePartitions{DiskBytes: a.disk, Brokers: a.brokers, offer: PlanOffer{Value: s.figure(a), Settings: settings}}
	m.Settings = entered(settings)
	// offer is for the page, and fix for a terminal, where Short replaces a list of settings that is too long.
	m.fix.Settings = m.Settings
	count, topics := settings[0].Value, len(settings)
	switch {
	case topics == 1:
		name := "the topic"
		if topic, named := strings.CutSuffix(settings[0].Key, ":partitions"); named { // the key has no name if the input has only one topic
			name = cluster.TopicList([]string{topic})
		}
		m.offer.Label = fmt.Sprintf("Give %s %s partitions", name, count)
		m.fix.Effect = fmt.Sprintf("%s, if the topic is created with this count", m.offer.Value)
	case !areLargest || slices.ContainsFunc(settings, func(p core.Pair) bool { return p.Value != count }):
		// The counts differ, or some of the largest topics keep theirs.
		m.offer.Label = fmt.Sprintf("Round the partitions of %d large topics up to a multiple of %d", topics, brokers)
		m.fix.Short = "TOPIC:partitions=N"
		m.fix.Effect = fmt.Sprintf("%s, with a multiple of %d for %d large topics", m.offer.Value, brokers, topics)
	default:
		m.offer.Label = fmt.Sprintf("Give the %d largest topics %s partitions each", topics, count)
		m.fix.Short = "TOPIC:partitions=" + count
		m.fix.Effect = fmt.Sprintf("%s, if set for the %d largest topics", m.offer.Value, topics)
	}
	if topics > 1 && topics <= mostListedSettings { // the first screen has room for the settings themselves
		m.fix.Short = ""
		m.fix.Effect = fmt.Sprintf("%s, if the topics are created with these counts", m.offer.Value)
	}
	return m
}
