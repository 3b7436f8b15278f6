package solver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file puts a solution into words.

// summarize writes the value, the sentence and the notes of an answer that fits. [drafter.draft] makes a first screen of them.
func (de *describer) summarize(r *Solution, a *search.Attempt) {
	de.words.unknown().state(de, r, a)
	de.stateFullestDisk(r, a)
	de.explainSharing(r)
	de.explainQuota(r, a)
	de.noteWhatIsIncluded(r, a)
}

// stateFullestDisk writes the sentence that says how full the fullest disk gets, and in which case.
func (de *describer) stateFullestDisk(r *Solution, a *search.Attempt) {
	p := de.problem
	peak := de.words.size(a.Limiting.Peak + a.Growth/units.Bytes(max(r.LogDirs, 1)))
	used := format.Share(a.Limiting.Scaled+a.Growth, a.Disk)
	result := fmt.Sprintf("fullest broker peaks at %s, which is %s of its disk", peak, used)
	if r.LogDirs > 1 {
		size := cmp.Or(a.Limiting.Size, p.Units().Up(a.Disk/units.Bytes(r.LogDirs))) // Size is 0 if the disk is solved for
		result = fmt.Sprintf("fullest log directory peaks at %s, which is %s of its %s", peak, used, de.words.size(size))
		if p.DiskIsOpen() { // the solved size holds only if it is divided like this; a given disk is divided already
			r.headline.only = append(r.headline.only, brief.InLogDirs{Count: r.LogDirs, Size: size})
		}
	}
	switch kind := kindOf(a.Limiting.Failure); {
	case a.Limiting.Returned():
		r.Sentence = fmt.Sprintf("If a broker returns with empty disks, the %s", result)
	case kind == Normal:
		r.Sentence = fmt.Sprintf("The %s", result)
	case kind == BrokerLost:
		r.Sentence = fmt.Sprintf("If a broker is lost and only its replicas are moved, the %s", result)
	case kind == RackLost:
		r.Sentence = fmt.Sprintf("If a rack is lost and only its replicas are moved, the %s", result)
	}
	if r.StorageBytes != nil {
		r.Sentence = "" // an instance has no fullest broker, and the order says what it uses
	}
	if p.OrdersNothing() {
		r.Sentence = fmt.Sprintf("%s manages storage itself, so there is no disk to buy", p.Service().Offer.Name)
		r.Notes = append(r.Notes, "The sizes are those that Apache Kafka would need.")
	}
	r.Sentence = strings.TrimSpace(r.order.sentence+" "+r.Sentence) + cluster.Premise(r.Assumed, len(r.Topics)) + "."
	r.gist = r.Sentence
}

// noteWhatIsIncluded adds the notes on what the figure includes, and what it assumes.
func (de *describer) noteWhatIsIncluded(r *Solution, a *search.Attempt) {
	// If a failure decides a solved disk, the note gives the size without it, which follows from the normal peak. Another target would need
	// a second search. With several log directories, a replaced broker may fill them unevenly, so the normal peak would not be enough.
	if de.problem.DiskIsOpen() && a.Limiting.Failure != usage.NoFailure && r.LogDirs == 1 {
		r.Notes = append(r.Notes, fmt.Sprintf("If you replace lost brokers instead of moving their replicas, %s per broker is enough.", de.words.sizeUp(a.SmallestDisk(r.FullestDirBytes))))
	}
	de.explainInternal(r, a)
	if de.problem.OrdersVolumes() { // the user will buy and format volumes of this size
		r.Notes = append(r.Notes, "Disk sizes are usable space. With its defaults, ext4 keeps about 7 % of a volume for itself.")
	}
	if de.problem.MaxUsage() != de.problem.Usage() { // the service's threshold is below the user's limit
		r.Notes = append(r.Notes, fmt.Sprintf("The maximum disk usage is %s, because %s has a threshold there.", format.Percent(r.MaxUsagePermille), de.problem.Service().Offer.Name))
	}
	// Only with record.keys does the simulated log cleaner remove records. Without it, the size does not rest on a cleaner that keeps up.
	if slices.ContainsFunc(a.Workload.Profiles, func(p cluster.Profile) bool {
		return p.Scenario.Log().Compact && p.Scenario.Input().IsSet(conf.RecordKeys)
	}) {
		r.Notes = append(r.Notes, "The log cleaner is assumed to keep up, and to clean one log at a time.")
	}
	de.warnOfRacks(r, a)
	switch {
	case remoteSize(a.Workload).Expires:
		r.Notes = append(r.Notes, fmt.Sprintf("Remote storage has %s after %s, and has not settled.", de.words.size(r.RemoteBytes), format.Horizon(r.Horizon)))
	case remoteSize(a.Workload).Until > 0:
		r.Notes = append(r.Notes, fmt.Sprintf("Remote storage reaches %s after %s and is still growing.", de.words.size(r.RemoteBytes), format.Horizon(r.Horizon)))
	case r.RemoteBytes > 0:
		r.Notes = append(r.Notes, fmt.Sprintf("Remote storage peaks at %s. Kafka stores one copy there.", de.words.size(r.RemoteBytes)))
	}
}

// explainInternal says how much space Kafka's own topics can use. That is in the first lines if it decides the answer.
func (de *describer) explainInternal(r *Solution, a *search.Attempt) {
	p := de.problem
	bound := de.words.size(a.Internal)
	r.HasReserve = a.LimitAtAnyPace() < p.UsageLimit(a.Disk)
	_, isCleanerOff := cluster.CleanerOff(a.Topics)
	diskHoldsBoth := a.Disk-a.Internal > a.Limiting.Scaled // the peak of the topics, and the bound of the internal ones
	switch {
	case a.Internal == 0: // they are not counted, as on a service that sells no disk per broker
	case isCleanerOff: // __consumer_offsets then has no bound
		r.Notes = append(r.Notes, fmt.Sprintf("Once the log cleaner runs, the internal topics and the metadata log need up to %s per broker.", bound))
	case diskHoldsBoth && a.Disk-a.Internal > p.UsageLimit(a.Disk): // they fit into the headroom that max.disk.usage leaves
		r.Notes = append(r.Notes, fmt.Sprintf("The headroom holds the internal topics and the metadata log, up to %s per broker.", bound))
	case diskHoldsBoth && p.Service().Offer == nil: // the headroom line of the sum names them, so no finding repeats it
		r.Sentence += " " + fmt.Sprintf("The internal topics and the metadata log can add %s per broker.", bound)
	case diskHoldsBoth:
		r.say(fmt.Sprintf("The internal topics and the metadata log can add %s per broker.", bound))
	default:
		r.say(fmt.Sprintf("That leaves %s for the internal topics and the metadata log. With many consumer groups and transactions, they need up to %s.",
			de.words.size(a.Disk-a.Limiting.Scaled), bound))
	}
}

// warnOfRacks warns if no racks were specified, and the failure to survive would need more space with three.
// Files rarely show the number of racks, even if the brokers have them.
func (de *describer) warnOfRacks(r *Solution, a *search.Attempt) {
	p := de.problem
	const usualRacks = 3
	// With at most one broker per rack, racks do not restrict where the lost replicas go.
	if !p.Adjustments().RacksAssumed || p.Survive() == usage.NoFailure || a.Brokers <= usualRacks {
		return
	}
	if other, err := a.TryPlacedAs(p.InRacks(usualRacks)); err == nil && other.Limiting.Scaled > a.Limit() {
		needed := de.words.sizeUp(other.SmallestDisk(other.Limiting.Scaled))
		r.findings.racks = fmt.Sprintf("the answer is for brokers without racks; in 3 racks or zones each broker would need a disk of %s, so set racks if you use broker.rack", needed)
		r.Warnings = append(r.Warnings, r.findings.racks)
	}
}

// explainQuota says that the upload quota decides an answer.
func (de *describer) explainQuota(r *Solution, a *search.Attempt) {
	if !a.ByQuota {
		return
	}
	if de.problem.Target() == Throughput {
		r.headline.value.ByQuota = true
		r.say(fmt.Sprintf("All partitions that a broker leads share %s. With a higher quota, the disks allow more.", upload.QuotaKey))
		return
	}
	r.headline.only = append(r.headline.only, brief.ForUploads{})
	r.say(fmt.Sprintf("All partitions that a broker leads share %s. With a higher quota, the disks need only %s.",
		upload.QuotaKey, textfmt.Count(a.BrokersForDisks, "broker", "brokers")))
}

// explainThroughputs qualifies an answer whose throughputs are inferred or unknown.
func (de *describer) explainThroughputs(r *Solution, a *search.Attempt) {
	p := de.problem
	unknownRates := a.UnknownRates()
	r.Inferred = measured.Inferred(cluster.Sizes(p.Topics())...)
	r.Unknown = unknownRates.Names()
	r.details.inferred = cluster.InferredTable(p.Topics(), p.Units())
	say := r.say
	if len(p.Topics().Topics) == 1 && cluster.SizeOf(&p.Topics().Topics[0]).Applies() && cluster.DiskUsageOf(p.Topics()) == nil {
		only := cluster.SizeOf(&p.Topics().Topics[0])
		r.fold(only.Implies(p.Units()))
		r.Notes = append(r.Notes, fmt.Sprintf("The size was measured with today's settings. To try others, use topic.produce=%s instead of the size.", only.Rate.Setting(p.Units())))
	}
	say(de.upperEndText(a))
	say(cluster.MismatchText(p.Topics(), p.Units()))
	if !p.CountsAtSolvedLimit() {
		say(unknownRates.LimitText())
	}
	if !p.CountsAtSolvedLimit() && r.Fits && unknownRates.AllAtLimits() {
		// The last finding is LimitText, which is never empty if all topics are at their limits. It says that the limit is per
		// partition, and that writes come on top. The sum on the first screen shows the former, so the finding is shortened to the
		// latter. r.Sentence keeps the whole text, because it is also read without the sum. So does the finding if nothing fits.
		r.findings.shown[len(r.findings.shown)-1] = measured.WritesOnTop
	}
	leftOut := "Growth is not included"
	if a.Growth > 0 {
		leftOut = "Further growth is not included"
	}
	say(unknownRates.OpenText(leftOut, p.Units()))
	if p.Target() == Retention && r.Fits && de.inferredFromDefault() {
		// The throughput was inferred from a size and Kafka's default retention, which may not be the real one. A solved time is
		// proportional to that guess: if the size holds 1 day and not 7, the answer is 7 times too long. Other targets get no such condition.
		r.headline.only = append(r.headline.only, brief.IfDefaultRetention{})
		if !p.Input().IsChange { // a comparison asks for it
			say("If today's retention differs, set retention.ms to it, and use --for retention.")
		}
	}
	// A topic without a throughput counts without growth, so hardware is a minimum, and any other answer has a condition.
	if p.Adjustments().AtTodaysSize != nil {
		say(brief.Words{}.Sentences(brief.AtTodaysSize(cluster.TopicList(p.Adjustments().AtTodaysSize))))
	}
	switch open := slices.Concat(cluster.NamesOf(unknownRates.Open), p.Adjustments().AtTodaysSize); {
	case !r.Fits: // there is no value to qualify
	case len(open) > 0 && p.Target().IsHardware():
		r.headline.value.AtLeast = true
	case len(open) > 0:
		r.headline.only = append(r.headline.only, brief.IfNoGrowth{Count: len(open), Names: cluster.TopicList(open)})
	case unknownRates.Limited != nil && !unknownRates.Others && !p.CountsAtSolvedLimit():
		// No topic has a throughput, so the value is for partitions at their size limits. A solved size limit says that by itself.
		r.headline.value.AtLimits = true
	}
}

// inferredFromDefault reports whether the retention time that explains the size of a varied topic is only Kafka's default.
func (de *describer) inferredFromDefault() bool {
	return slices.ContainsFunc(de.problem.Varied(), func(i int) bool {
		size := cluster.SizeOf(&de.problem.Topics().Topics[i])
		return size.Applies() && size.Source == measured.FromSize && size.DefaultRetention
	})
}

// upperEndText returns a sentence about the answer at the upper end of the inferred throughputs, if that differs by more than
// 10 %.
func (de *describer) upperEndText(a *search.Attempt) string {
	p := de.problem
	if de.atTraffic != nil { // the search would only find the guaranteed limit again
		return ""
	}
	upper, wide := cluster.AtUpperEnd(p.Topics())
	if !wide || !a.Fits { // wide is false if the measured sizes leave only a narrow range of throughputs
		return ""
	}
	if a.Growth > 0 && !p.Service().PerBroker() { // the observed growth of an instance stands for that range
		return ""
	}
	other, err := search.Solve(p.WithTopics(upper.AsTrial()), de.progress, search.Limits{})
	switch {
	case err != nil || !a.IsBetterThan(other):
		return ""
	case !other.Fits:
		return "At the upper end of the inferred throughput, nothing fits."
	}
	return fmt.Sprintf("At the upper end of the inferred throughput, the answer is %s. Set oldest.record to narrow the range.", de.words.answer(other))
}
