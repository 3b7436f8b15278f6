package solver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// This file leads from throughput × retention × replicas to the size of a log directory.

// Line is a row of the breakdown. Package answer describes its fields.
type Line struct {
	Kind, Sign         string
	Label, Note, Value string
	Bytes              calc.Bytes
}

// mostTopicLines limits the lines for topics. The last one then has all the smaller topics.
const mostTopicLines = 7

// topicLines returns the rule of thumb for each topic, the largest first.
func (s *solver) topicLines(a *attempt) (lines []Line) {
	w := a.workload
	for _, t := range w.sizes.Topics {
		line := Line{Kind: "topic", Label: t.Name, Note: s.topicFormula(a, t)}
		for partition, i := range t.Profiles {
			replicas := int64(t.Replicas(partition))
			line.Bytes += cmp.Or(liveKeys(&w.Profiles[i])*calc.Bytes(replicas), productOf(&w.Profiles[i], w.Horizon, replicas))
			line.Bytes += countedLimit(&w.Profiles[i]) * calc.Bytes(t.Replicas(partition))
		}
		lines = append(lines, line)
	}
	slices.SortStableFunc(lines, func(x, y Line) int { return cmp.Compare(y.Bytes, x.Bytes) })
	if shown := mostTopicLines - 1; len(lines) > mostTopicLines {
		lines = append(lines[:shown], Line{Kind: "topic", Label: fmt.Sprintf("%d more topics", len(lines)-shown)})
	}
	total, _ := s.causesWithLimits(a)
	sum := format.Sum{Unit: s.units.UnitFor(total)}
	for i := range lines {
		if i == len(lines)-1 {
			lines[i].Bytes = max(0, total-sum.Bytes)
		}
		lines[i].Value = sum.Add(lines[i].Bytes)
	}
	return lines
}

// countedLimit returns retention.bytes for a partition that counts at that limit, because it has no throughput. Otherwise it is 0.
func countedLimit(p *cluster.Profile) calc.Bytes {
	log := p.Scenario.Log()
	if replica, limited := limit.OfReplica(log); p.Rate > 0 || !limited || p.Peak != replica {
		return 0
	}
	_, size := log.LocalRetention()
	return size
}

// liveKeys returns the size of one record per key for a partition that only compaction limits. Otherwise it is 0.
func liveKeys(p *cluster.Profile) calc.Bytes {
	k, _ := p.Scenario.Compaction()
	if log := p.Scenario.Log(); !log.Compact || log.Delete || p.Rate == 0 || k.LiveBytes > p.Peak {
		return 0
	}
	return k.LiveBytes
}

// keysInAll returns the keys of the first topic whose size they decide and that has several partitions, or nil.
func keysInAll(a *attempt) brief.Part {
	for _, t := range a.workload.Topics {
		if p := &a.workload.Profiles[t.Profiles[0]]; len(t.Profiles) > 1 && liveKeys(p) > p.Scenario.Log().SegmentBytes {
			k, _ := p.Scenario.Compaction()
			return brief.KeysInAll{Topic: cluster.TopicList([]string{t.Name}), Keys: intmath.Mul(k.Keys, int64(len(t.Profiles)))}
		}
	}
	return nil
}

// sumFormula returns the factors of the first line of the sum.
func (s *solver) sumFormula(r *Solution, a *attempt) string {
	switch w := a.workload; {
	case !slices.ContainsFunc(w.Profiles, func(p cluster.Profile) bool { return liveKeys(&p) > 0 }):
		return r.RuleOfThumb.Formula
	case len(w.Topics) == 1:
		return s.topicFormula(a, w.sizes.Topics[0])
	}
	return "retained data or live keys × replicas"
}

// causesWithLimits is [solver.causes], but a counted size limit or the live keys take the place of throughput × retention.
func (s *solver) causesWithLimits(a *attempt) (thumb calc.Bytes, byKind map[string]calc.Bytes) {
	thumb, byKind = s.causes(a)
	for i := range a.workload.Profiles {
		p, count := &a.workload.Profiles[i], calc.Bytes(a.workload.replicas[i])
		if live := liveKeys(p); live > 0 {
			more := live*count - productOf(p, a.workload.Horizon, int64(count))
			thumb += more
			byKind["compaction"] -= more
		}
		if size := countedLimit(p); size > 0 {
			thumb += size * count
			byKind["segments"] += (p.Peak - size) * count
			byKind["existing"] -= p.Peak * count
		}
	}
	return thumb, byKind
}

// topicFormula returns the factors of [productOf] for a topic.
func (s *solver) topicFormula(a *attempt, t usage.Topic) string {
	w := a.workload
	ms, size := w.Profiles[t.Profiles[0]].Scenario.Log().LocalRetention()
	switch {
	case liveKeys(&w.Profiles[t.Profiles[0]]) > 0:
		k, _ := w.Profiles[t.Profiles[0]].Scenario.Compaction()
		return fmt.Sprintf("%s × %s × %d", textfmt.Count(intmath.Mul(k.Keys, int64(len(t.Profiles))), "key", "keys"), s.size(k.LiveBytes/calc.Bytes(k.Keys)), t.Replication)
	case t.Rate == 0 && countedLimit(&w.Profiles[t.Profiles[0]]) == 0:
		return "no throughput"
	case t.Rate == 0, ms < 0 && size >= 0:
		return fmt.Sprintf("%s × %s × %d", s.size(size), textfmt.Count(len(t.Profiles), "partition", "partitions"), t.Replication)
	case ms < 0:
		ms = w.Horizon
	}
	rate := s.units.Rate(t.Rate)
	if i := slices.IndexFunc(a.topics.Topics, func(o cluster.Topic) bool { return o.Name == t.Name }); i >= 0 {
		if given := &a.topics.Topics[i]; !given.Produce.Zero() && !given.Produce.Records() && !cluster.SizeOf(given).Applies() {
			rate = s.rateText(given.Produce)
		}
	}
	return fmt.Sprintf("%s × %s × %d", rate, format.Duration(ms), t.Replication)
}

// diskLines returns the sum from the average log directory to the size that the fullest one needs.
func (s *solver) diskLines(r *Solution, a *attempt) []Line {
	deciding := r.deciding()
	thumb, byKind := s.causesWithLimits(a)
	needed := s.neededDisk(a, deciding)
	sum := format.Sum{Unit: s.units.UnitFor(needed)}
	if s.service.Limits.DiskStep == calc.GiB {
		sum.Unit = format.Binary.UnitFor(calc.GiB)
	}
	total := format.Sum{Unit: s.units.UnitFor(thumb), Bytes: thumb}
	average := thumb / calc.Bytes(len(a.placement.Dirs))
	lines := []Line{{"average", "", "Average per disk", fmt.Sprintf("%s ÷ %s", total, a.disksText()), sum.Add(average), average}}
	for _, t := range diskTerms(r, a, average, byKind, max(needed/500, sum.Unit.Size/100)) {
		line := Line{"term", "+", t.Label, s.termNote(r, a, t), sum.Add(t.Bytes), t.Bytes}
		if t.Bytes < 0 {
			line.Sign = "-"
		}
		lines = append(lines, line)
	}
	lines = append(lines, Line{"peak", "=", "Peak of the fullest disk", "", sum.String(), sum.Bytes})

	headroom := Line{Kind: "headroom", Sign: "+", Label: "Headroom", Bytes: needed - sum.Bytes} //text:yes
	headroom.Value = sum.Add(headroom.Bytes)
	switch {
	case s.service.Offer != nil:
		headroom.Note = "For the limits and sizes of the service"
	case s.limit(a) < s.usageLimit(a.disk):
		headroom.Note = "For the internal topics and the metadata log"
	default:
		headroom.Note = fmt.Sprintf("To stay below %s", brief.Limit(s.maxUsage()))
	}
	disk := Line{"disk", "=", "Disk needed", "", sum.String(), needed}
	if size := deciding.Fullest.Size; s.target != Disk && size > 0 {
		disk.Note = fmt.Sprintf("It has %s", s.size(size))
	} else if dirs := len(a.placement.Dirs); dirs > 1 {
		disk.Note = fmt.Sprintf("%d disks, %s in total", dirs, s.size(calc.Bytes(intmath.Mul(int64(needed), int64(dirs)))))
	}
	return append(lines, headroom, disk)
}

// termNote returns the arithmetic of a term where all replicas are equal, and otherwise its reason.
func (s *solver) termNote(r *Solution, a *attempt, t Term) string {
	normal, deciding := r.diskCases[0], r.deciding().Fullest
	var replicas int64 // of the fullest log directory in normal operation; 0 if they differ
	if profiles := a.workload.Profiles; len(profiles) == 1 && !profiles[0].Scenario.Log().Compact && normal.Fullest.Peak%max(profiles[0].Peak, 1) == 0 {
		replicas = int64(normal.Fullest.Peak / max(profiles[0].Peak, 1))
	}
	switch placements := s.evaluate(a).Placements(); {
	case t.Kind == "segments":
		return "Kafka deletes only whole segments"
	case t.Kind == "compaction" && t.Bytes > 0:
		return "Old values until the log cleaner runs, and its copies in the worst case"
	case t.Kind == "placement" && replicas > 0:
		tenths := (20*a.workload.replicas[0]/int64(len(a.placement.Dirs)) + 1) / 2
		return fmt.Sprintf("%s; the average is %s", textfmt.Count(replicas, "replica", "replicas"), textfmt.Decimal(tenths, 1))
	case t.Kind == "placement" && placements > 1:
		return fmt.Sprintf("Worst of %d random placements", placements)
	case t.Kind == "failure" && replicas > 0:
		more := int64(len(deciding.Partitions)+deciding.Received) - replicas
		return fmt.Sprintf("%s × %s, after a reassignment", textfmt.Count(more, "more replica", "more replicas"), s.size(a.workload.Profiles[0].Peak))
	case t.Kind == "failure":
		return "After a reassignment"
	}
	return strings.TrimSuffix(t.Why, ".")
}

// deciding returns the case that decides the answer.
func (r *Solution) deciding() DiskCase {
	return r.diskCases[max(0, slices.IndexFunc(r.diskCases, func(c DiskCase) bool { return c.Limiting }))]
}

// diskTerms returns the steps from the average log directory to the fullest. Those below least count towards the largest step
// within the replicas, and so do peaks that do not coincide.
func diskTerms(r *Solution, a *attempt, average calc.Bytes, ofCluster map[string]calc.Bytes, least calc.Bytes) (shown []Term) {
	dirs := calc.Bytes(len(a.placement.Dirs))
	normal, peak := r.diskCases[0].Fullest.Peak, r.deciding().Fullest.Peak
	byKind, largest := map[string]calc.Bytes{}, "segments"
	for _, t := range terms {
		byKind[t.Kind] = ofCluster[t.Kind] / dirs
		if magnitude(ofCluster[t.Kind]) > magnitude(ofCluster[largest]) {
			largest = t.Kind
		}
	}
	byKind["placement"] = normal - r.ClusterBytes/dirs - byKind["not_in_replicas"]
	byKind["failure"] = peak - normal
	rest := peak - average
	for _, t := range slices.Backward(terms) {
		t.Bytes = byKind[t.Kind]
		if t.Kind == largest || magnitude(t.Bytes) >= least {
			shown = append(shown, t)
			rest -= t.Bytes
		}
	}
	shown[slices.IndexFunc(shown, func(t Term) bool { return t.Kind == largest })].Bytes += rest
	return shown
}

// neededDisk returns the size that the fullest log directory of a case needs, rounded up as it is printed.
func (s *solver) neededDisk(a *attempt, c DiskCase) calc.Bytes {
	needed := c.Fullest.Size
	if dirs := a.dirsOf(c.Fullest.Broker); s.target != Disk {
		needed = s.smallestDisk(a, c.Fullest.Peak*dirs) / dirs
	}
	if s.service.Limits.DiskStep == calc.GiB {
		needed = (needed + calc.GiB - 1) / calc.GiB * calc.GiB
	} else {
		needed = s.units.Up(needed)
	}
	if s.target != Disk && c.WithinLimit && c.Fullest.Size > 0 {
		return min(needed, c.Fullest.Size)
	}
	return needed
}

// disksText counts the log directories, which are brokers if each has one.
func (a *attempt) disksText() string {
	if dirs := len(a.placement.Dirs); dirs > a.brokers {
		return fmt.Sprintf("%d log directories", dirs)
	}
	return textfmt.Count(a.brokers, "broker", "brokers")
}

// totalLines returns the figures that stand beside the sum.
func (s *solver) totalLines(r *Solution, a *attempt) (lines []Line) {
	if s.target == Disk && r.LogDirs > 1 {
		lines = append(lines, Line{"broker", "", "Per broker", fmt.Sprintf("%d log directories, rounded", r.LogDirs), s.diskText(a.disk), a.disk})
	}
	if r.BrokerWrites > 0 {
		note := "Only disk space is sized"
		if hasGrowth(a.workload) {
			note = "Before the growth; only disk space is sized"
		}
		lines = append(lines, Line{"writes", "", "Writes per broker", note, s.units.Rate(r.BrokerWrites), 0})
	}
	if r.RemoteBytes > 0 {
		storage := fit.StorageOf(0, a.workload.Workload)
		_, cents := storage.Cents(0)
		note := fmt.Sprintf("One copy; %s per month at remote.price=%s per GiB", format.Money(cents), storage.Settings.Get("remote.price"))
		lines = append(lines, Line{"remote", "", "Remote storage", note, s.size(r.RemoteBytes), r.RemoteBytes})
	}
	if r.Cost != nil {
		lines = append(lines, Line{"cost", "", "Cost per month", r.Cost.Sentence, format.Money(r.cents), 0})
	}
	return lines
}
