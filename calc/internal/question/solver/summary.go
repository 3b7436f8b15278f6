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
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file puts a solution into words.

// longestTopicName is the length at which a headline clips the name of a topic.
const longestTopicName = 60

// summarize writes the value, the sentence and the notes of an answer that fits. [solver.draft] makes a first screen of them.
func (s *solver) summarize(r *Solution, a *attempt) {
	s.stateValue(r, a)
	s.stateFullestDisk(r, a)
	s.explainSharing(r)
	s.explainQuota(r, a)
	s.noteWhatIsIncluded(r, a)
}

// stateValue sets the solved value for the headline, such as "8.14 TB" per broker. A size is rounded up.
func (s *solver) stateValue(r *Solution, a *attempt) {
	switch s.target {
	case Disk:
		r.value = brief.Solved{Sought: brief.DiskPerBroker, Value: s.diskText(a.disk)}
		if r.StorageBytes != nil {
			r.value = brief.Solved{Sought: brief.Storage, Value: s.storageText(*r.StorageBytes)}
		}
	case Brokers:
		r.value = brief.Solved{Sought: brief.BrokerCount, Count: a.brokers}
	case Retention:
		s.summarizeRetention(r, a)
	case SizeLimit:
		s.summarizeSizeLimit(r, a)
	case Throughput:
		s.summarizeThroughput(r, a)
	}
}

// stateFullestDisk writes the sentence that says how full the fullest disk gets, and in which case.
func (s *solver) stateFullestDisk(r *Solution, a *attempt) {
	peak := s.size(a.limiting.Peak + a.growth/units.Bytes(max(r.LogDirs, 1)))
	used := format.Share(a.limiting.Scaled+a.growth, a.disk)
	result := fmt.Sprintf("fullest broker peaks at %s, which is %s of its disk", peak, used)
	if r.LogDirs > 1 {
		size := cmp.Or(a.limiting.Size, s.units.Up(a.disk/units.Bytes(r.LogDirs))) // Size is 0 if the disk is solved for
		result = fmt.Sprintf("fullest log directory peaks at %s, which is %s of its %s", peak, used, s.size(size))
		if s.target == Disk { // the solved size holds only if it is divided like this; a given disk is divided already
			r.only = append(r.only, brief.InLogDirs{Count: r.LogDirs, Size: size})
		}
	}
	switch kind := a.limiting.kind; {
	case a.limiting.Returned():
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
	if s.ordersNothing() {
		r.Sentence = fmt.Sprintf("%s manages storage itself, so there is no disk to buy", s.service.Offer.Name)
		r.Notes = append(r.Notes, "The sizes are those that Apache Kafka would need.")
	}
	r.Sentence = strings.TrimSpace(r.order+" "+r.Sentence) + cluster.Premise(r.Assumed, len(r.Topics)) + "."
	r.gist = r.Sentence
}

// noteWhatIsIncluded adds the notes on what the figure includes, and what it assumes.
func (s *solver) noteWhatIsIncluded(r *Solution, a *attempt) {
	// If a failure decides a solved disk, the note gives the size without it, which follows from the normal peak. Another target would need
	// a second search. With several log directories, a replaced broker may fill them unevenly, so the normal peak would not be enough.
	if s.target == Disk && a.limiting.kind != Normal && r.LogDirs == 1 {
		r.Notes = append(r.Notes, fmt.Sprintf("If you replace lost brokers instead of moving their replicas, %s per broker is enough.", s.sizeUp(s.smallestDisk(a, r.FullestDirBytes))))
	}
	s.explainInternal(r, a)
	if s.ordersVolumes() { // the user will buy and format volumes of this size
		r.Notes = append(r.Notes, "Disk sizes are usable space. With its defaults, ext4 keeps about 7 % of a volume for itself.")
	}
	if s.maxUsage() < s.usage { // the service's threshold is below the user's limit
		r.Notes = append(r.Notes, fmt.Sprintf("The maximum disk usage is %s, because %s has a threshold there.", format.Percent(r.MaxUsagePermille), s.service.Offer.Name))
	}
	// Only with record.keys does the simulated log cleaner remove records. Without it, the size does not rest on a cleaner that keeps up.
	if slices.ContainsFunc(a.workload.Profiles, func(p cluster.Profile) bool {
		return p.Scenario.Log().Compact && p.Scenario.Input().IsSet("record.keys")
	}) {
		r.Notes = append(r.Notes, "The log cleaner is assumed to keep up, and to clean one log at a time.")
	}
	s.warnOfRacks(r, a)
	switch {
	case remoteSize(a.workload).Expires:
		r.Notes = append(r.Notes, fmt.Sprintf("Remote storage has %s after %s, and has not settled.", s.size(r.RemoteBytes), format.Horizon(r.Horizon)))
	case remoteSize(a.workload).Until > 0:
		r.Notes = append(r.Notes, fmt.Sprintf("Remote storage reaches %s after %s and is still growing.", s.size(r.RemoteBytes), format.Horizon(r.Horizon)))
	case r.RemoteBytes > 0:
		r.Notes = append(r.Notes, fmt.Sprintf("Remote storage peaks at %s. Kafka stores one copy there.", s.size(r.RemoteBytes)))
	}
}

// ordersVolumes reports whether the answer is a disk size for self-managed brokers.
func (s *solver) ordersVolumes() bool { return s.target == Disk && s.service.Offer == nil }

// ordersReservation reports whether the answer is the storage of a service that reserves it by the size limits.
func (s *solver) ordersReservation() bool {
	return s.target == Disk && s.service.Limits.Scope == provider.ReservedStorage
}

// volumeLimit says that a solved log directory is larger than a usual cloud volume, or returns "".
func (s *solver) volumeLimit(r *Solution, a *attempt) string {
	const largest = 64 * units.TiB // of Amazon EBS
	if !s.ordersVolumes() || a.disk/units.Bytes(r.LogDirs) <= largest {
		return ""
	}
	return fmt.Sprintf("Cloud volumes such as Amazon EBS end at %s, so you may need more brokers or log.dirs.", s.size(largest))
}

// explainInternal says how much space Kafka's own topics can use. That is in the first lines if it decides the answer.
func (s *solver) explainInternal(r *Solution, a *attempt) {
	bound := s.size(a.internal)
	r.HasReserve = s.limitAtAnyPace(a) < s.usageLimit(a.disk)
	_, isCleanerOff := cluster.CleanerOff(a.topics)
	diskHoldsBoth := a.disk-a.internal > a.limiting.Scaled // the peak of the topics, and the bound of the internal ones
	switch {
	case a.internal == 0: // they are not counted, as on a service that sells no disk per broker
	case isCleanerOff: // __consumer_offsets then has no bound
		r.Notes = append(r.Notes, fmt.Sprintf("Once the log cleaner runs, the internal topics and the metadata log need up to %s per broker.", bound))
	case diskHoldsBoth && a.disk-a.internal > s.usageLimit(a.disk): // they fit into the headroom that max.disk.usage leaves
		r.Notes = append(r.Notes, fmt.Sprintf("The headroom holds the internal topics and the metadata log, up to %s per broker.", bound))
	case diskHoldsBoth && s.service.Offer == nil: // the headroom line of the sum names them, so no finding repeats it
		r.Sentence += " " + fmt.Sprintf("The internal topics and the metadata log can add %s per broker.", bound)
	case diskHoldsBoth:
		r.say(fmt.Sprintf("The internal topics and the metadata log can add %s per broker.", bound))
	default:
		r.say(fmt.Sprintf("That leaves %s for the internal topics and the metadata log. With many consumer groups and transactions, they need up to %s.",
			s.size(a.disk-a.limiting.Scaled), bound))
	}
}

// warnOfRacks warns if no racks were specified, and the failure to survive would need more space with three.
// Files rarely show the number of racks, even if the brokers have them.
func (s *solver) warnOfRacks(r *Solution, a *attempt) {
	const usualRacks = 3
	// With at most one broker per rack, racks do not restrict where the lost replicas go.
	if !s.racksAssumed || s.survive == Normal || a.brokers <= usualRacks {
		return
	}
	racked := *s
	racked.racks = usualRacks
	if other, err := racked.try(a.topics, a.workload, racked.place(a.workload, a.brokers), false); err == nil && other.limiting.Scaled > s.limit(a) {
		needed := s.sizeUp(s.smallestDisk(other, other.limiting.Scaled))
		r.racks = fmt.Sprintf("the answer is for brokers without racks; in 3 racks or zones each broker would need a disk of %s, so set racks if you use broker.rack", needed)
		r.Warnings = append(r.Warnings, r.racks)
	}
}

// summarizeRetention sets the solved retention time as the value of the headline, and adds the notes on how to apply it.
func (s *solver) summarizeRetention(r *Solution, a *attempt) {
	var tiered []string
	for _, i := range s.varied {
		if t := &s.topics.Topics[i]; retentionKey(s.topics.TopicInput(t)) == "local.retention.ms" {
			tiered = append(tiered, t.Name)
		}
	}
	timeKey, sizeKey := "retention.ms", "retention.bytes"
	r.value = brief.Solved{Sought: brief.Retention, Time: a.retention}
	if len(tiered) == len(s.varied) {
		timeKey, sizeKey = "local.retention.ms", "local.retention.bytes"
		r.value.Sought = brief.LocalRetention
	}
	// [solver.withRetention] may have raised a default retention.ms to the local one, and the user must do the same.
	for _, i := range s.varied {
		if before := s.topics.TopicInput(&s.topics.Topics[i]); retentionKey(before) == "local.retention.ms" &&
			a.topics.TopicInput(&a.topics.Topics[i]).Value(conf.RetentionMs) != before.Value(conf.RetentionMs) {
			r.Notes = append(r.Notes, fmt.Sprintf("Also raise retention.ms from its default to %d, because Kafka rejects a longer local retention.", a.retention))
			break
		}
	}
	// Say so if something other than the disk has ended the search.
	switch a.retention {
	case units.Unlimited: // the size limits alone fit, so there is no time to set
		if kept := s.keptBySize(a); kept.Time != units.Never {
			r.only = append(r.only, brief.KeptBySize(kept))
		}
		if s.scenario.Input.IsCompared() {
			r.value.Topics = s.variedNames()
		}
		r.Notes = append(r.Notes, "The size limit (retention.bytes) keeps the topics within the disk.")
		return
	case longestRetention:
		r.Notes = append(r.Notes, "Longer retention times were not tried.")
	case s.service.Limits.MaxRetention:
		r.Notes = append(r.Notes, "The service accepts no longer retention time.")
	case s.remoteRetention(): // all topics are tiered, and a local retention cannot exceed retention.ms
		r.Notes = append(r.Notes, "The whole of retention.ms fits on the brokers.")
	}
	if len(s.topics.Topics) > 1 { // the headline says which topics the time is for
		r.value.Topics = cmp.Or(s.variedNames(), "every topic")
		r.value.Chosen = textfmt.Clip(s.chosenName(), longestTopicName)
	}
	set := fmt.Sprintf("Set %s=%d.", timeKey, a.retention)
	if tiered != nil && len(tiered) < len(s.varied) {
		r.say(fmt.Sprintf("For %s, this time is local.retention.ms. A shorter retention.ms would delete records in remote storage.", cluster.TopicList(tiered)))
		set = fmt.Sprintf("Set local.retention.ms=%d on the tiered topics, and retention.ms=%d on those without tiered storage.", a.retention, a.retention)
		sizeKey = "retention.bytes or local.retention.bytes"
	}
	if capped := s.cappedTopics(a); capped != nil {
		r.say(fmt.Sprintf("For %s, set local.retention.ms=-2 instead, because Kafka rejects a local retention above retention.ms.", cluster.TopicList(capped)))
	}
	var guard string
	switch {
	case a.neededLimits != nil: // the answer names them
	case cluster.HasDivisible(s.topics): // a size limit needs the number of partitions
	case r.RetentionBytes == nil: // it would not keep the disks from filling up; see [solver.guardsProtect]
		guard = fmt.Sprintf("%s cannot protect the disk without deleting data earlier: "+
			"every partition may grow to the limit that the hottest needs, plus a segment.", sizeKey)
	case len(r.Topics) == 1:
		guard = fmt.Sprintf("Set %s=%d as a guard: it limits each partition if the throughput rises.", sizeKey, r.Topics[0].Config[sizeKey])
	default:
		guard = fmt.Sprintf("Set each topic's %s as a guard: it limits each partition if the throughput rises.", sizeKey)
	}
	r.Notes = append(r.Notes, textfmt.Sentences(set, guard))
}

// cappedTopics returns the tiered topics whose own retention.ms is shorter than the solved local retention.
func (s *solver) cappedTopics(a *attempt) (names []string) {
	for _, i := range s.varied {
		t := &a.topics.Topics[i]
		if timeOnDisk(a.topics.TopicInput(t)) != a.retention {
			names = append(names, t.Name)
		}
	}
	return names
}

// keptBySize returns the shortest time for which the size limit of a topic keeps its data, which may be Never. For a solved limit, only
// its own topics count.
func (s *solver) keptBySize(a *attempt) brief.Keeps {
	shortest := brief.Keeps{Time: units.Never}
	var solved map[int]infer.Limited
	if s.target == SizeLimit {
		solved = s.limited(a)
	}
	for i, t := range a.workload.Topics {
		if _, isSolved := solved[i]; s.target == SizeLimit && !isSolved {
			continue
		}
		for _, k := range slices.Compact(slices.Clone(t.Profiles)) {
			p := &a.workload.Profiles[k]
			log := p.Scenario.Log()
			if ms, size := log.LocalRetention(); log.Delete && size >= 0 && p.Rate > 0 {
				kept := keptBy(size, p)
				// Without a retention time (ms < 0), the size limit always decides. One that cuts a time short counts only if it is the answer.
				sizeDecides := ms < 0 || (kept < ms && s.target == SizeLimit)
				if sizeDecides && kept < shortest.Time {
					shortest = brief.Keeps{Time: kept, Topic: textfmt.Clip(t.Name, longestTopicName), IsLocal: log.TieredCopy()}
				}
			}
		}
	}
	if len(s.topics.Topics) == 1 || len(solved) == 1 { // the only topic needs no name, and the headline has that of a chosen one
		shortest.Topic = ""
	}
	return shortest
}

// keptBy returns for how long a size limit keeps the records of a partition at its busiest time. It is Never if compaction keeps the log
// below the limit, whatever is written to it.
func keptBy(size units.Bytes, p *cluster.Profile) units.Millis {
	if p.Scenario.Log().Compact && !p.Growing && p.Peak < size {
		return units.Never
	}
	rate := max(p.Rate, units.ByteRate(limit.FillingBytes(p.Scenario, units.Second))) // p.Rate is only the one at the start
	return limit.KeptAtPeak(p.Scenario, size, keptAt(size, rate))
}

// variedNames names the topics that a solved retention applies to, or returns "" if that is all.
func (s *solver) variedNames() string {
	if len(s.varied) == len(s.topics.Topics) {
		return ""
	}
	return s.topicList(s.namesAt(s.varied))
}
