package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file gives a throughput to the partitions of which files show only the size. The forecast treats it like a setting.

// sourceEstimate is the source that a result shows for such a throughput.
const sourceEstimate = "estimate"

// lacksRate reports whether a partition has data, and neither a scan nor a listing has measured its throughput.
func (p *partition) lacksRate() bool { return !p.rate.Known() && len(p.Readings) == 0 && p.size() > 0 }

// assumesSteadyState reports whether the throughput of a partition is estimated from its size, as if its log had reached the retention.
// A listing of one broker measures its own partitions, and leaves the others of the same topic to this estimate.
func (p *partition) assumesSteadyState() bool { return p.estimated && p.topic.steady }

// size returns the size of the largest replica. An unassigned copy is not kept up to date, so it counts only if no other was seen.
func (p *partition) size() units.Bytes {
	var assigned, unassigned units.Bytes
	hasAssigned := false
	for i := range p.Logs {
		if log := &p.Logs[i]; p.disowns(log) {
			unassigned = max(unassigned, log.Bytes)
		} else {
			assigned = max(assigned, log.Bytes)
			hasAssigned = true
		}
	}
	if hasAssigned {
		return assigned
	}
	return unassigned
}

// estimateRates infers throughputs from sizes and retention times, as the other questions do, and applies cluster.produce.
// As a cautious limit, nothing is inferred after a live scan, which has a BootstrapServer. A gap then asks for the missing throughput.
func (m *model) estimateRates(r *resolver) {
	var cache infer.Cache
	for _, t := range m.topics {
		settings, today := m.todaysSettingsOf(t.Name), t.today
		today.markKnown(t, settings)
		t.unexplained = m.needsAges(t) && t.exceedsSettings(r, m.settingsOf(t.Name), &cache)
		// Only today's retention time turns a size into a throughput: 700 GB that are kept for 7 days imply about 100 GB per day. A tried
		// one has not applied yet. The size of a topic with another product's tiered storage follows other rules.
		mayInfer := m.BootstrapServer == "" && today.timeKnown
		if !mayInfer || !t.any((*partition).lacksRate) || m.UnmodeledTiering(t.Topic) != "" {
			continue
		}
		var sizes []units.Bytes
		for i := range t.partitions {
			sizes = append(sizes, t.partitions[i].size())
		}
		size := cache.Explain(infer.Topic{Name: t.Name, Input: r.whenMeasured(t, settings), Sizes: sizes})
		for i := 0; size != nil && i < len(sizes); i++ { // size is nil if the topic's settings are invalid
			p := &t.partitions[i]
			mean := estimate.PerDay(size.Rates[i])
			// A measured throughput stays. Unbounded marks a partition whose size does not tell its throughput.
			if p.lacksRate() && size.Rates[i] != measured.Unbounded && !p.mayBeFlooded() {
				p.rate = estimate.Rate{Mean: mean, Low: mean, High: mean, Source: sourceSetting}
				p.estimated = true
				t.steady = true
				if size.Known() { // each partition gets the relative range of its topic
					p.rate.Low = scaled(mean, size.Low, size.Rate)
					p.rate.High = scaled(mean, size.High, size.Rate)
				}
			}
		}
	}
	if m.total > 0 { // the user has set cluster.produce
		m.shareTotal()
	}
	for _, t := range m.topics {
		t.estimated = t.any(func(p *partition) bool { return p.estimated })
		// The topic's throughput is the sum over its partitions. If only 4 of 12 have a size, each counts 3 times.
		// While a partition with data lacks a throughput, that sum would be too low, so the topic gets none from it.
		if t.estimated && !t.any((*partition).lacksRate) {
			t.rate = estimate.Rate{Source: sourceSetting}
			for i := range t.partitions {
				own := share(t.partitions[i].rate, t.partitionCount(), t.seenPartitions())
				t.rate.Mean = sum(t.rate.Mean, own.Mean)
				t.rate.Low = sum(t.rate.Low, own.Low)
				t.rate.High = sum(t.rate.High, own.High)
				// If a partition with traffic was measured, the topic gets the source of that measurement.
				if own.Known() && own.Source != estimate.Idle && !t.partitions[i].estimated {
					t.rate.Source = own.Source
				}
			}
		}
	}
}

// needsAges reports whether only its size can show that the retention of a topic fails. A scan that has read the timestamps shows that
// itself, and checks a tiered topic by its uploads.
func (m *model) needsAges(t *topic) bool {
	if m.BootstrapServer == "" {
		return !t.estimate.Throughput.Known()
	}
	return m.lacks(snapshot.GapTimestamps) && !t.today.log.RemoteStorage
}

// exceedsSettings reports whether a topic is larger than its throughput and key count allow, and no date shows why. Its
// retention or compaction may then not work.
func (t *topic) exceedsSettings(r *resolver, settings conf.Edits, cache *infer.Cache) bool {
	hasOnlyRate := t.rate.Mean > 0 && t.estimate.Oldest == nil
	if !hasOnlyRate || t.bytes == 0 || !t.planned.limitKnown() || t.today.log.Compact && t.keyBytes == 0 {
		return false
	}
	measure := infer.Topic{Name: t.Name, Input: r.whenMeasured(t, settings)}
	for _, p := range settings {
		if keyset.CompactedContent.Has(p.Key) {
			measure.Input.Apply(p)
		}
	}
	for i := range t.partitions {
		if p := &t.partitions[i]; len(p.Logs) > 0 {
			measure.Sizes = append(measure.Sizes, p.size())
			measure.Rates = append(measure.Rates, measured.PerDay(p.rate.Mean))
		}
	}
	size := cache.Explain(measure)
	return size != nil && size.Agreement == measured.Larger
}

// whenMeasured returns the settings that explain a topic's size. A setting is a what-if only if the files show the real value.
func (r *resolver) whenMeasured(t *topic, settings conf.Edits) (in core.Input) {
	r.inv.Apply(&in, r.topics[t.Name])
	for _, p := range settings {
		if row, _, _ := core.SettingOf(p.Key); !row.Own && !t.KnowsConfig(row.Key) {
			in.Apply(p)
		}
	}
	return in
}

// unknownRetentionToday says why the scan cannot show the effect of a typed retention: no file shows today's, nor the throughput. It is ""
// without such a topic.
func (m *model) unknownRetentionToday() string {
	if list := m.topicsWhere(func(t *topic) bool { return t.steady && !t.KnowsConfig("retention.ms") && !t.today.timeKnown }); list != "" {
		return fmt.Sprintf("No file shows the retention of %s, so the scan takes the one that you set for all topics as today's.", list)
	}
	list := m.topicsWhere((*topic).replacesUnknownRetention)
	if list == "" {
		return ""
	}
	return fmt.Sprintf("No file shows today's retention of %s, so the effect of a new one is unknown.", list)
}

func (t *topic) replacesUnknownRetention() bool {
	return t.planned.timeKnown && !t.today.timeKnown && t.planned.log.Delete && t.any((*partition).lacksRate)
}

func (t *topic) partitionCount() estimate.PerDay {
	return estimate.PerDay(max(int(t.PartitionCount), len(t.partitions)))
}

// seenPartitions returns the number of partitions that have a size. The others are taken to be like them.
func (t *topic) seenPartitions() (n estimate.PerDay) {
	for _, p := range t.partitions {
		n += estimate.PerDay(min(len(p.Logs), 1))
	}
	return n
}

// shareTotal divides what is left of cluster.produce after the measured throughputs, as [cluster.Description.FeedPresent] does.
// Of 10 MB/s with 4 MB/s measured, partitions whose sizes imply 5 MB/s keep that, and those without an estimate share 1 MB/s by size.
// If there are none of the latter, or the estimates exceed what is left, the estimates are scaled to it.
func (m *model) shareTotal() {
	var fed []*partition                // those that get a share
	var implied, others estimate.PerDay // the estimates, and the bytes that have none
	left := m.total
	// A compacted topic can receive any throughput without growing, so sizes do not divide the rest if such a topic shares it. A topic whose
	// key count the user has set (keyBytes) is exempt, and gets its share by size.
	absorbs := false
	for _, t := range m.topics {
		if t.rate.Known() && !t.any(func(p *partition) bool { return p.estimated || p.lacksRate() }) {
			left -= min(left, t.rate.Mean) // it includes the partitions that were not seen
			continue
		}
		count, seen := t.partitionCount(), t.seenPartitions() // if only 4 of 12 partitions have a size, each counts 3 times
		for i := range t.partitions {
			switch p := &t.partitions[i]; {
			case p.estimated:
				fed = append(fed, p)
				implied = sum(implied, scaled(p.rate.Mean, count, seen))
			case p.lacksRate() && !t.Internal: // Kafka's own topics get no share
				fed = append(fed, p)
				others = sum(others, scaled(estimate.PerDay(p.size()), count, seen))
				absorbs = absorbs || t.planned.log.Compact && t.keyBytes == 0
			default: // a measured throughput, or none
				left -= min(left, scaled(p.rate.Mean, count, seen))
			}
		}
	}
	rest := max(left-implied, 0) // for the partitions without an estimate
	if others == 0 {
		rest = 0
	}
	if fed == nil || left == 0 {
		m.warnings = append(m.warnings, cluster.TotalKey+" is not used: it is shared among topics with a size, after the measured throughputs")
		return
	}
	for _, p := range fed {
		rate := scaled(p.rate.Mean, left-rest, implied)
		if !p.estimated {
			rate = scaled(rest, estimate.PerDay(p.size()), others)
		}
		if p.estimated || rate > 0 && !absorbs { // otherwise, its throughput stays unknown
			p.rate = estimate.Rate{Mean: rate, Low: rate, High: rate, Source: sourceSetting}
			p.estimated = true
			// steady marks a throughput that is too low if the log is still filling. That doubt ends if the estimated partitions get all that is
			// left, and no less than their sizes imply: with 6 MB/s left and 5 MB/s implied, the user's total sets their throughput.
			p.topic.steady = p.topic.steady && (left < implied || rest > 0)
		}
	}
}

// estimateAssumptions lists what the estimates take for granted.
func (m *model) estimateAssumptions() (all []core.Assumption) {
	if list := m.topicsWhere(func(t *topic) bool { return t.steady }); list != "" {
		all = append(all, core.Assumption{Key: "oldest.record", Why: fmt.Sprintf(
			"The throughput of %s is estimated from the size and the retention time. A log that is still filling receives more.", list)})
	}
	if list := m.topicsWhere(func(t *topic) bool { return t.estimated && !t.steady }); list != "" {
		all = append(all, core.Assumption{Key: cluster.TotalKey, Why: fmt.Sprintf(
			"The throughput of %s is estimated: the total is shared by size and retention time.", list)})
	}
	return slices.Concat(all, m.quietAssumptions(), m.smallAssumptions())
}

// restsOnEstimate reports whether an option changes a topic whose throughput is estimated, or deletes from one whose throughput is unknown.
func (m *model) restsOnEstimate(o *Option) bool {
	return slices.ContainsFunc(m.topics, func(t *topic) bool {
		isUncertain := t.estimated || o.Kind != KindMove && t.lacksThroughput()
		return isUncertain && slices.Contains(o.Topics, t.Name)
	})
}
