package solver

import (
	"iter"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/units"
)

// This file has the kinds of fixes for a question in which nothing fits. Each unknown lists those that apply to it.

// cure finds a fix of one kind.
type cure func(*adviser) (fix testedFix, ok bool)

// testedFixes returns changes of a single setting with which the question has an answer. It solves the question again for each.
func (ad *adviser) testedFixes() (fixes []testedFix) {
	// Only a fix for assumed brokers can change the verdict; see [adviser.blameAssumptions].
	assumesBrokers := slices.ContainsFunc(ad.solution.Assumed, func(assumed core.Assumption) bool { return assumed.Key == "brokers" })
	wantsOnlyVerdict := ad.wanted.AnswerOnly && ad.wanted.FirstScreen
	if wantsOnlyVerdict && !assumesBrokers {
		return nil
	}
	for _, find := range ad.words.unknown().cures() {
		if fix, ok := find(ad); ok {
			fixes = append(fixes, fix)
		}
	}
	return fixes
}

// firstThatWorks returns the fix with the first of some values of a key that works.
func (ad *adviser) firstThatWorks(key conf.ID, values iter.Seq[string]) (fix testedFix, ok bool) {
	for value := range values {
		if fix, ok = ad.test(ad.problem.ForAll(conf.Edit{Key: key.String(), Value: value})); ok || !ad.mayTryAgain() {
			break
		}
	}
	return fix, ok
}

// frequentChecks shortens the time between two retention checks, if the writes of that time are what does not fit. The interval is a broker
// property, so it is offered only for self-managed brokers.
func (ad *adviser) frequentChecks() (fix testedFix, ok bool) {
	if ad.problem.Service().Offer != nil || !ad.solution.sheet.sum().waitsForChecks() {
		return fix, false
	}
	return ad.firstThatWorks(conf.LogRetentionCheckIntervalMs, slices.Values([]string{"1min", "30s", "10s"}))
}

// quarteredSegments tries a quarter of the segment size each time, such as 256 MiB and then 64 MiB for 1 GiB, but at least 1 MiB.
func (ad *adviser) quarteredSegments() (fix testedFix, ok bool) {
	p, a := ad.problem, ad.attempt
	if a.Lag != nil { // smaller segments delete records sooner, which is no cure for the pace of autoscaling
		return fix, false
	}
	var segment units.Bytes // the largest of any topic
	for i := range a.Workload.Profiles {
		segment = max(segment, a.Workload.Profiles[i].Scenario.Log().SegmentBytes)
	}
	// The other topics would get these segments too, so the arithmetic decides only if there are none.
	hasArithmetic := p.Target() == SizeLimit && !p.LimitsReservation() && len(p.Varied()) == len(a.Topics.Topics)
	var sizes []string
	for size := range geometric(int64(segment)/4, 1, 4, func(n int64) units.Bytes { return max(units.MiB, units.Bytes(n)) }) {
		if !hasArithmetic || a.AllowsSizeLimit(size) {
			sizes = append(sizes, size.Text())
		}
	}
	return ad.firstThatWorks(conf.SegmentBytes, slices.Values(slices.Compact(sizes)))
}

// partitionPerBroker adds partitions, so that more brokers can share a topic. It suits only solved brokers, because the counts start from
// the brokers that the given disk needs.
//
// The topic must be new, because added partitions do not divide existing data. It must be the only one, because the setting is for all
// topics; see [adviser.splitOversized] for several. With a throughput per partition (produce), more partitions would only add data.
func (ad *adviser) partitionPerBroker() (fix testedFix, ok bool) {
	p, a := ad.problem, ad.attempt
	if len(a.Topics.Topics) != 1 || p.Running()[0] || p.Scenario().Given("produce") != nil {
		return fix, false
	}
	// Kafka places replicas evenly if there is one partition per broker. A margin of 3 % covers the extra active segments.
	onePerBroker := int64(a.Workload.Sizes.EvenBrokers(p.UsageLimit(p.Disk())))*103/100 + 1
	t := &a.Topics.Topics[0]
	var counts []string
	for n := range geometric(max(onePerBroker, int64(t.Partitions)+1), 2, 1, func(n int64) int { return int(n) }) {
		if isWorthTrying(a, t.Name, n) {
			counts = append(counts, strconv.Itoa(n))
		}
	}
	return ad.firstThatWorks(conf.Partitions, slices.Values(counts))
}

// largerDisk starts with the disk that the request or else the closest attempt needs, and doubles it.
func (ad *adviser) largerDisk() (fix testedFix, ok bool) {
	if ad.problem.LimitsReservation() { // no hardware adds to the reserved storage of a service
		return fix, false
	}
	least := max(ad.attempt.SmallestDisk(ad.attempt.Limiting.Scaled), largestDisk(ad.problem))
	if requested := ad.hardwareForRequest(Disk); requested != nil {
		least = max(least, requested.Disk)
	}
	if fix, ok := ad.higherMaximum(least); ok {
		return fix, true
	}
	return ad.firstThatWorks(conf.Disk, geometric(int64(least), 2, 1, func(n int64) string {
		value, _ := ad.problem.DiskSetting(units.Bytes(n))
		return value
	}))
}

// largestDisk returns the least that a fix may give each broker, so that no disk shrinks. It is 0 if the disks are equal.
func largestDisk(p *problem.Problem) units.Bytes {
	return max(p.Input().LargestListed, fit.Disks{Scenario: p.Scenario(), Cluster: cluster.BrokersOf(p.Topics())}.LargestOfEach())
}

// moreBrokers starts with the brokers that the request needs, if they are a reasonable fix.
func (ad *adviser) moreBrokers() (fix testedFix, ok bool) {
	if ad.problem.LimitsReservation() || !ad.problem.Scenario().Offer().SellsMoreBrokers() {
		return fix, false
	}
	counts, given := ad.brokerCounts(), ad.attempt.Brokers
	if requested := ad.hardwareForRequest(Brokers); requested != nil && given < requested.Brokers && requested.Brokers <= usage.ReasonableBrokers(given) {
		counts = slices.Values(slices.AppendSeq([]string{strconv.Itoa(requested.Brokers)}, counts))
	}
	return ad.firstThatWorks(conf.Brokers, counts)
}

// brokerCounts yields broker counts to try if an attempt does not fit. If its disk is larger than the service sells, they start
// with the fewest brokers that fit on the largest disk.
func (ad *adviser) brokerCounts() iter.Seq[string] {
	p, a := ad.problem, ad.attempt
	count := func(n int64) string { return strconv.FormatInt(n, 10) }
	from := 2 * int64(a.Brokers)
	if largest := p.Service().Limits.MaxDisk; p.DiskIsOpen() && largest > 0 {
		if fewest, ok := a.FewestBrokersWith(largest); ok {
			from = int64(fewest)
		}
		// That count is tried, and then up to two more brokers in each rack.
		return func(yield func(string) bool) {
			for i := int64(0); i < 3 && yield(count(from+i*int64(p.Racks()))); i++ {
			}
		}
	}
	// Otherwise the count doubles each time, for as long as it is a reasonable fix.
	sold := p.Scenario().Offer().SoldBrokers()
	return func(yield func(string) bool) {
		for n := from; n <= int64(usage.ReasonableBrokers(a.Brokers)); n *= 2 {
			if i := slices.IndexFunc(sold, func(brokers int) bool { return int64(brokers) >= n }); i >= 0 {
				n = int64(sold[i])
			}
			if onSale := int64(p.Scenario().Offer().AtMostSold(int(n))); !yield(count(onSale)) || onSale < n {
				return
			}
		}
	}
}

// hardwareForRequest solves a change for the disks or the brokers, with the retention that it requests. It returns nil for any other
// question, and if nothing fits.
func (ad *adviser) hardwareForRequest(target Target) *search.Attempt {
	p := ad.problem
	if p.Target() != Retention || !p.Input().IsChange {
		return nil
	}
	other, err := p.For(target, ad.progress)
	if err != nil {
		return nil
	}
	if a, ok := search.SolveFix(other, ad.progress); ok {
		return a
	}
	return nil
}

// geometric yields up to 8 values from start on, each num/den times the one before.
func geometric[T any](start, num, den int64, value func(int64) T) iter.Seq[T] {
	return func(yield func(T) bool) {
		const mostValues = 8
		const tooLarge = 1 << 61 // doubling a smaller value cannot overflow
		for n, i := start, 0; i < mostValues && n < tooLarge && yield(value(n)); i++ {
			n = n * num / den
		}
	}
}
