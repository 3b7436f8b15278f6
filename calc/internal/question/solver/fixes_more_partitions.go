package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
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
	Settings     conf.Edits
}

// mostRoundedTopics limits the offer. Balancing is simpler than changing more topics, and each try simulates all of them again.
const mostRoundedTopics = 100

// mostListedSettings is the number of topics whose settings a fix lists on a first screen. The details list all.
const mostListedSettings = 5

// morePartitions returns the offer, or nil unless it is clearly better than Kafka's placement and within 25 % of the balanced one.
func (ad *adviser) morePartitions(both *placements) *MorePartitions {
	if !ad.problem.Target().IsHardware() || len(largestNewTopics(both.balanced)) > mostRoundedTopics {
		return nil
	}
	from, to := both.balanced.Brokers, both.balanced.Brokers
	if ad.problem.BrokersAreOpen() {
		to = withinQuarter(from) // the offer may use up to 25 % more brokers than balancing
	}
	return ad.firstOffer(both.balanced, false, from, to, func(a *search.Attempt) bool {
		return a.IsBetterThan(both.kafka) && a.Value() <= withinQuarter(both.balanced.Value())
	})
}

// splitOversized returns the offer for a question in which one partition exceeds a disk, so that no number of brokers helps.
func (ad *adviser) splitOversized() *MorePartitions {
	p, a := ad.problem, ad.attempt
	oversized := false
	for i := range a.Workload.Sizes.Topics {
		oversized = oversized || isOversized(a, &a.Workload.Sizes.Topics[i])
	}
	if !oversized {
		return nil
	}
	// No count fits, so the range starts at the count that perfectly even disks would need.
	even := max(p.FewestBrokers(), a.Workload.Sizes.EvenBrokers(a.Limit()))
	fits := func(*search.Attempt) bool { return true }
	if offer := ad.firstOffer(a, p.Template().Balanced, even, withinQuarter(even), fits); offer != nil {
		return offer
	}
	return ad.firstOffer(a, p.Template().Balanced, withinQuarter(even)+1, 2*even+p.Racks(), fits) // a lost broker or a small cluster needs more
}

// isOversized reports whether a partition of a topic is too large for any number of brokers. It is false unless the brokers are solved
// for, because every other target adapts the disk or the size of the partition.
func isOversized(a *search.Attempt, t *usage.Topic) bool {
	room := a.Limit() / units.Bytes(a.Problem.Template().FewestDirs())
	return a.Problem.BrokersAreOpen() && slices.ContainsFunc(t.Profiles, func(i int) bool { return a.Workload.Profiles[i].Peak > room })
}

// isWorthTrying reports whether a topic of an attempt may fit with more partitions, and can be simulated soon. A replica with a
// part of the throughput has at least that part of the size, so the hottest one needs no simulation to be ruled out.
func isWorthTrying(a *search.Attempt, name string, count int) bool {
	i := slices.IndexFunc(a.Topics.Topics, func(t cluster.Topic) bool { return t.Name == name })
	k := slices.IndexFunc(a.Workload.Sizes.Topics, func(t usage.Topic) bool { return t.Name == name })
	if !a.Problem.BrokersAreOpen() || i < 0 || k < 0 { // only a given disk and a simulated topic can rule out a count
		return true
	}
	t := &a.Topics.Topics[i]
	if t.Skew.Kind != cluster.Even && count > 10*search.ManyProfiles { // with skew, every partition differs and needs its own simulation
		return false
	}
	var largest units.Bytes
	for _, profile := range a.Workload.Sizes.Topics[k].Profiles {
		largest = max(largest, a.Workload.Profiles[profile].Peak)
	}
	// num/den is the hottest partition's new share of its throughput, such as 1/2 for twice as many even partitions.
	num, den := cluster.HottestWith(t, count)
	least := units.Bytes(intmath.MulDiv(int64(largest-largest/10), num, den)) // a margin of 10 % covers the phase of the segments
	return least <= a.Limit()/units.Bytes(a.Problem.Template().FewestDirs())
}

// firstOffer returns the first offer that isGood accepts, or nil. For numbers of brokers in the range from..to, it rounds the partition
// counts of the largest new topics up to a multiple of that number, and solves the question again, for balanced replicas or for
// Kafka's placement.
func (ad *adviser) firstOffer(sized *search.Attempt, balanced bool, from, to int, isGood func(*search.Attempt) bool) *MorePartitions {
	p := ad.problem
	// On a service that sells no disk per broker, the broker count is only assumed, so a multiple of it would not spread a topic evenly.
	// Each count costs a simulation, which a caller that wants only the answer does not wait for.
	if !p.Service().PerBroker() || ad.wanted.AnswerOnly {
		return nil
	}
	const mostTries = 8
	largest := largestNewTopics(sized)
	group := 1
	if p.BrokersAreOpen() { // a given count must be tried as it is, even if the racks do not divide it
		group = p.Racks() // only equal racks are filled evenly
	}
	step := ((to-from)/group/mostTries + 1) * group // whole groups, and at most mostTries counts
	for brokers := roundUp(from, group); brokers <= to && ad.progress.Alive(); brokers += step {
		isHopeless := func(t *cluster.Topic) bool {
			return !isWorthTrying(sized, t.Name, roundUp(t.Partitions, brokers))
		}
		if slices.ContainsFunc(largest, isHopeless) {
			continue
		}
		settings := ad.roundedCounts(sized.Topics, largest, brokers)
		if a := ad.solveWithCounts(settings, balanced, brokers); a != nil && isGood(a) {
			// They are "the largest topics" only if each of them gets a setting, and no existing topic may be larger.
			return ad.describeOffer(a, settings, brokers, len(settings) == len(largest) && !slices.Contains(p.Running(), true))
		}
	}
	return nil
}

func roundUp(n, multiple int) int { return (n + multiple - 1) / multiple * multiple }

// largestNewTopics returns those that hold 95 % of the new data, and those with a partition that exceeds a disk.
func largestNewTopics(a *search.Attempt) (largest []*cluster.Topic) {
	var added []int // indexes of the new topics
	var total units.Bytes
	sizes := make([]units.Bytes, len(a.Topics.Topics))
	oversized := make([]bool, len(a.Topics.Topics))
	simulated := a.Workload.Sizes.Topics // a topic with a Count has that many equal entries here
	for i, t := range a.Topics.Topics {
		count := max(t.Count, 1)
		if !a.Problem.Running()[i] { // more partitions would not divide the data that a topic has already
			sizes[i] = a.Workload.BytesOf(&simulated[0]) * units.Bytes(count)
			oversized[i] = isOversized(a, &simulated[0])
			total += sizes[i]
			added = append(added, i)
		}
		simulated = simulated[count:]
	}
	topics := a.Topics.Topics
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
func (ad *adviser) roundedCounts(d *cluster.Description, topics []*cluster.Topic, brokers int) (settings conf.Edits) {
	for _, t := range topics {
		// With a size limit or a throughput per partition, a topic does not share its load, and more partitions add data.
		if count := roundUp(t.Partitions, brokers); count > t.Partitions && cluster.SharesItsLoad(d, t) {
			settings = append(settings, ad.problem.ForTopic(t, conf.Partitions.To(int64(count))))
		}
	}
	return settings
}

// solveWithCounts returns the answer with the partition counts in settings, or nil unless they fit on the given number of brokers.
func (ad *adviser) solveWithCounts(settings conf.Edits, balanced bool, brokers int) *search.Attempt {
	if settings == nil {
		return nil
	}
	p, err := ad.problem.With(settings, ad.progress)
	if err != nil {
		return nil
	}
	p = p.Under(balanced)
	if p.BrokersAreOpen() && !search.FitsOnBrokers(p, ad.progress, brokers) { // one attempt rules out most counts, and saves the search
		return nil
	}
	if a, ok := search.SolveFix(p, ad.progress); ok {
		return a
	}
	return nil
}

// describeOffer puts partition counts and their answer into words. areLargest is true if they are for all the largest topics.
func (ad *adviser) describeOffer(a *search.Attempt, settings conf.Edits, brokers int, areLargest bool) *MorePartitions {
	m := &MorePartitions{DiskBytes: a.Disk, Brokers: a.Brokers, offer: PlanOffer{Value: ad.words.figure(a), Settings: settings}}
	m.Settings = brief.Arguments(settings)
	// offer is for the page, and fix for a terminal, where Short replaces a list of settings that is too long.
	m.fix.Settings = settings
	count, topics := settings[0].Value, len(settings)
	switch {
	case topics == 1:
		name := "the topic"
		if topic := settings[0].Topic; topic != "" { // the edit has no name if the input has only one topic
			name = cluster.TopicList([]string{topic})
		}
		m.offer.Label = fmt.Sprintf("Give %s %s partitions", name, count)
		m.fix.Effect = fmt.Sprintf("%s, if the topic is created with this count", m.offer.Value)
	case !areLargest || slices.ContainsFunc(settings, func(p conf.Edit) bool { return p.Value != count }):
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
