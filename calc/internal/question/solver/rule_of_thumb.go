package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/units"
)

const failureLabel = "Replicas of lost brokers"

// terms are the reasons why the simulation differs from the rule of thumb.
var terms = []Term{
	{Kind: "failure", Label: failureLabel, Why: "A reassignment moves them to the remaining brokers."},
	{Kind: "placement", Label: "Uneven placement", Why: "The fullest broker has more or larger replicas than the average one."},
	{Kind: "stated_overhead", Label: "Overhead", Why: "The share that you specified is added to the data."},
	{Kind: "segments", Label: "Data past retention", Why: "Kafka deletes only whole, rolled segments, at the next retention check."},
	{Kind: "stored", Label: "Stored today", Why: "Without a retention time, the data that a topic already has stays."},
	{Kind: "uploads", Label: "Waiting for upload", Why: "Uploads to remote storage fall behind, and Kafka deletes only uploaded segments."},
	{Kind: "indexes", Label: "Indexes and snapshots", Why: "Each segment has index files, and files use whole blocks."},
	{Kind: "traffic", Label: "Varying throughput", Why: "Growth, peaks and pauses change how much one retention period holds."},
	{Kind: "growth", Label: "Growth", Why: "The throughput grows until the horizon."},
	{Kind: "size_limit", Label: "Size limit", Why: "retention.bytes deletes data before the retention time ends."},
	{Kind: "compaction", Label: "Compaction", Why: "A compacted topic's size depends on its keys and on the log cleaner."},
	{Kind: "existing", Label: "Topics without throughput", Why: "Topics without a throughput count at their size limit or their measured size."},
	{Kind: "not_in_replicas", Label: "Other data", Why: "The volumes also hold data that is not in replicas, or reserve blocks."},
	{Kind: "horizon", Label: "Short horizon", Why: "The simulation ends before the retention time does."},
}

// causes returns throughput × retention × replicas for the cluster, and what the replicas' peaks add to it, by kind of term.
func (de *describer) causes(a *search.Attempt) (thumb units.Bytes, byKind map[string]units.Bytes) {
	w, staggered := a.Workload, a.Evaluate().Profiles
	byKind = map[string]units.Bytes{}
	for i := range w.Profiles {
		p, count := &w.Profiles[i], units.Bytes(w.Replicas[i])
		product := productOf(p, w.Horizon, w.Replicas[i])
		overhead := cluster.OverheadOf(p) * count
		data := min(batchesOf(p)*count, p.Peak*count-overhead)
		if p.Rate == 0 { // the peak is a measured size or a size limit, which is not divided into batches and indexes
			data = p.Peak*count - overhead
		}
		thumb += product
		byKind[reasonFor(p, data-product)] += data - product
		// The log cleaner copies one log at a time, so the disks are sized for lower, staggered peaks.
		byKind["compaction"] -= (p.Peak - staggered[i].Peak) * count
		byKind["indexes"] += p.Peak*count - overhead - data
		byKind["stated_overhead"] += overhead
	}
	for _, d := range a.Placement.Dirs {
		byKind["not_in_replicas"] += d.Other
	}
	return thumb, byKind
}

// batchesOf returns the part of a replica's peak that is in its .log files.
func batchesOf(p *cluster.Profile) units.Bytes { return min(p.AtPeak.Log+p.AtPeak.AwaitingLog, p.Peak) }

// addComparison compares the limiting case with throughput × retention × replicas, per broker. It lists the three largest
// reasons for the difference, and a remainder with which they add up. Only the JSON has it.
func (de *describer) addComparison(r *Solution, a *search.Attempt) {
	const mostDifferences = 3
	n := units.Bytes(a.Brokers)
	thumb, byKind := de.causes(a)
	r.RuleOfThumbBytes = thumb
	for kind := range byKind {
		byKind[kind] /= n
	}
	limiting := r.FullestBrokerBytes // unless a failure limits the answer
	for _, failure := range r.Failures {
		if failure.Limiting {
			limiting = *failure.Bytes
		}
	}
	c := Comparison{Formula: de.formula(a), BrokerBytes: r.RuleOfThumbBytes / n, SimulatedBytes: limiting, Differences: []Term{}}
	byKind["failure"] = max(0, limiting-r.FullestBrokerBytes)
	// Placement is what the fullest broker has above the average one.
	byKind["placement"] = r.FullestBrokerBytes - r.ClusterBytes/n - byKind["not_in_replicas"]

	negligible := c.SimulatedBytes / 10_000 // 0.01 %
	var all []Term
	for _, t := range terms {
		t.Bytes = byKind[t.Kind]
		if magnitude(t.Bytes) > negligible {
			all = append(all, t)
		}
	}
	stable.Sort(all, func(x, y Term) int { return cmp.Compare(magnitude(y.Bytes), magnitude(x.Bytes)) })
	rest := c.SimulatedBytes - c.BrokerBytes
	for _, t := range all[:min(len(all), mostDifferences)] {
		c.Differences = append(c.Differences, t)
		rest -= t.Bytes
	}
	if len(all) > 0 && magnitude(rest) <= negligible {
		c.Differences[0].Bytes += rest // the differences must add up, so the largest, if there is one, takes a negligible remainder
	} else if rest != 0 {
		c.Differences = append(c.Differences, Term{"other", "Other", "Smaller effects, and peaks that do not coincide.", rest})
	}
	c.Sentence = fmt.Sprintf("The rule of thumb gives %s for the cluster, or %s per broker. The simulation gives %s for the fullest broker.",
		de.words.size(r.RuleOfThumbBytes), de.words.size(c.BrokerBytes), de.words.size(c.SimulatedBytes))
	r.RuleOfThumb = c
}

// productOf returns throughput × retention × replicas for one partition. Without a retention
// time, it uses the size limit or else the horizon.
func productOf(p *cluster.Profile, horizon units.Millis, replicas int64) units.Bytes {
	const most = 1 << 61 // 2 EiB, the limit of a workload
	ms, size := p.Scenario.Log().LocalRetention()
	if ms < 0 && size >= 0 && p.Rate > 0 {
		return units.Bytes(min(intmath.MulDiv(int64(size), replicas, 1), most))
	}
	if ms < 0 {
		ms = horizon
	}
	amount, per := int64(p.Rate), units.Second
	// p.Rate is rounded to whole bytes per second. A constant rate in bytes has an exact ratio, such as 400 GB per day.
	if rate := p.Scenario.Rate(); !rate.Records() && !p.Scenario.Input().IsSet(conf.ProduceSeries) {
		amount, per = rate.Ratio()
	}
	return units.Bytes(min(intmath.MulDiv(amount, intmath.MulDiv(int64(ms), replicas, 1), int64(per)), most))
}

// reasonFor returns the kind of term that explains why a partition's data differs from the product.
func reasonFor(p *cluster.Profile, difference units.Bytes) string {
	log, in := p.Scenario.Log(), p.Scenario.Input()
	_, size := log.LocalRetention()
	switch {
	case p.Rate == 0:
		return "existing"
	case log.Compact:
		return "compaction"
	case difference > 0 && search.UploadsFallBehind(*p, 1):
		return "uploads"
	case difference < 0 && size >= 0: // the size limit deletes before the retention time ends
		return "size_limit"
	case slices.ContainsFunc(keyset.Curve, in.IsSetByName):
		return "traffic"
	case difference < 0 && p.Growing: // the simulation ends before the log has its full size
		return "horizon"
	case size < 0 && !limit.Expires(log): // no limit of size or time, so nothing is past retention
		return "stored"
	}
	return "segments"
}

// formula returns the rule of thumb in words, with the values if there is a single topic.
func (de *describer) formula(a *search.Attempt) string {
	if t := a.Topics.Topics; len(t) == 1 && t[0].Count <= 1 && !t[0].Produce.Zero() {
		if ms, _ := a.Workload.Profiles[0].Scenario.Log().LocalRetention(); ms >= 0 {
			return fmt.Sprintf("%s × %s × %s", de.words.rateText(t[0].Produce), format.Duration(ms), textfmt.Count(t[0].Replication, "replica", "replicas"))
		}
	}
	return "throughput × retention × replicas"
}

func magnitude(b units.Bytes) units.Bytes { return max(b, -b) }
