package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file chooses a partition count where none is specified.

// PartitionRule says how many partitions a topic without a count has.
type PartitionRule uint8

// The rules. Stored links and plans keep the one that they were written with.
const (
	OnePartition PartitionRule = iota // Kafka's default
	OnePerBroker
	OnePerDir // "even"
	Automatic // "auto"; see [Description.automaticCount]
)

// assignPartitionRules notes the rule for each topic without a count. Kafka creates the topics of its own files and of
// manifests with one partition.
func (l *loader) assignPartitionRules() {
	isTable := map[string]bool{}
	for _, f := range l.Inventory.Files {
		isTable[f.Name] = f.Format == sheet.Format
	}
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		if specified, _ := Specified(t); specified || t.rule != OnePartition {
			continue
		}
		if i == l.Selected && len(t.Settings) == 0 && !t.HasThroughput() {
			continue // it only illustrates the defaults of the brokers
		}
		isEntered := !t.declared && t.Place.File+t.Place.Path == "" && t.origins.fileOf("produce") == "" || t.unnamed || isTable[t.Place.File]
		if isEntered || l.AnyTopic {
			t.rule = cmp.Or(l.PartitionsOf[t.Name], l.Rules.Partitions)
		}
	}
}

// CountAssumed reports whether a topic's partition count follows from the cluster, because nobody specified one.
func CountAssumed(t *Topic) bool { return t.countAssumed }

// AssumedCounts returns the number of topics for which [CountAssumed] is true.
func AssumedCounts(d *Description) int { return len(ChoicesOf(d).Partitions) }

// HasDefaultCount reports whether some topic has Kafka's default of one partition, although more would share its load.
func HasDefaultCount(d *Description) bool {
	return slices.ContainsFunc(d.Topics, func(t Topic) bool {
		specified, _ := Specified(&t)
		return !specified && !t.countAssumed && d.hasLoad(&t) && !d.hasLoadPerPartition(&t)
	})
}

// OnBrokers returns a description whose assumed partition counts are those for other brokers.
func OnBrokers(d *Description, on usage.Cluster) *Description { return WithCounts(d, on, nil) }

// WithCounts is [OnBrokers] with the counts of some topics already chosen.
func WithCounts(d *Description, on usage.Cluster, counts map[string]int) *Description {
	other := *d
	other.Topics = slices.Clone(d.Topics)
	other.spread(on, counts)
	return &other
}

// AwaitLoad marks a description whose question finds the load of its topics, so that they are spread without one.
func AwaitLoad(d *Description) { d.awaitsLoad = true }

// spread applies each topic's rule, unless counts has the topic. It replaces the counts of an earlier call.
func (d *Description) spread(on usage.Cluster, counts map[string]int) {
	for i := range d.Topics {
		t := &d.Topics[i]
		count, chosen := counts[t.Name]
		if specified, _ := Specified(t); t.rule == OnePartition || specified && !t.countAssumed {
			continue
		}
		if d.hasLoadPerPartition(t) && (!chosen || d.describesEachPartition(t)) { // only the count of today may multiply a load
			continue
		}
		if !chosen && t.rule != Automatic && !d.awaitsLoad && !d.hasLoad(t) {
			continue
		}
		if !chosen || t.divisible { // with any other count, its shares would differ
			count = d.countOn(on, t)
		}
		t.countAssumed = true
		if count != t.Partitions {
			if t.perPartition {
				t.Produce = t.Produce.Scaled(int64(count), int64(t.Partitions))
			}
			t.Partitions = count
			Redistribute(t)
		}
	}
	d.assumeCounts()
}

func (d *Description) hasLoad(t *Topic) bool {
	return !t.Produce.Zero() || t.wholeSeries != "" || HasSetting(d, t, "topic.size")
}

// hasLoadPerPartition reports whether more partitions would add to what the topic receives.
func (d *Description) hasLoadPerPartition(t *Topic) bool {
	var keys []string
	if t.wholeSeries == "" {
		keys = append(keys, "produce.series")
	}
	if t.rule == Automatic {
		keys = append(keys, "burst.rate", "backlog")
	}
	return t.perPartition || d.describesEachPartition(t) || HasSetting(d, t, keys...)
}

// describesEachPartition reports whether a topic has weights or sizes that belong to its own number of partitions.
func (d *Description) describesEachPartition(t *Topic) bool {
	return t.Skew.Kind == Weights || HasSetting(d, t, "partition.size")
}

func (d *Description) countOn(on usage.Cluster, t *Topic) int {
	places := on.DirCount()
	if t.rule == OnePerBroker {
		places = len(on.Brokers)
	}
	switch {
	case t.divisible:
		on.Divisible = d.divided
		return divisibleCount(on, t.Replication, d.survives)
	case t.rule == Automatic:
		return d.automaticCount(t, max(places, 1))
	case places <= t.Replication: // the replicas of one partition use them all
		return 1
	}
	return places
}

const (
	// With replicasToShare on each disk, those of a lost broker can be shared evenly among the others.
	replicasToShare = 20
	// With segmentsPerPartition, the last segment of each partition adds little.
	segmentsPerPartition = 20
)

// automaticCount returns a partition count that uses some log directories evenly, and adds little to the topic's size.
func (d *Description) automaticCount(t *Topic, dirs int) int {
	log, daily := LogOf(d, t), d.dailyBytes(t)
	retention, sizeLimit := log.LocalRetention()
	segments := int64(math.MaxInt32)
	if retention >= 0 && log.Delete {
		stored := intmath.MulDivUp(daily, int64(retention), int64(units.Day))
		segments = min(segments, intmath.MulDivUp(stored, 1, max(int64(log.SegmentBytes), 1)))
	}
	count := dirs
	switch replicas := max(t.Replication, 1); {
	case dirs <= replicas:
		count = 1
	case sizeLimit >= 0 || log.Compact || daily == 0:
	case segments < int64(dirs):
		count = max(int(segments), 1)
	case d.survives:
		count *= max(1, min((replicasToShare+replicas-1)/replicas, int(segments)/(segmentsPerPartition*dirs)))
	}
	least := d.withinSegmentLimit(log, daily, count)
	if log.TieredCopy() {
		least = max(least, d.uploaders(t, daily))
	}
	if least > count {
		return (least + dirs - 1) / dirs * dirs
	}
	return count
}

// uploaders returns the number of partitions that can upload twice what a topic receives.
func (d *Description) uploaders(t *Topic, daily int64) int {
	upload, err := units.ParseRate(d.TopicInput(t).Text(conf.RemoteUploadRate))
	if err != nil || upload.PerSecond() <= 0 {
		return 1
	}
	perDay := intmath.Mul(upload.PerSecond(), int64(units.Day/units.Second))
	return int(min(intmath.MulDivUp(daily, 2, perDay), MaxDirs))
}

// dailyBytes returns what a topic receives per day before any growth, or 0 if that is unknown. A series counts with its peak.
func (d *Description) dailyBytes(t *Topic) int64 {
	rate := t.Produce
	if t.wholeSeries != "" {
		rate = highestRate(t.wholeSeries)
	}
	if rate.Zero() {
		return 0
	}
	amount, per := rate.Ratio()
	daily := intmath.MulDivUp(amount, int64(units.Day), int64(per))
	if rate.Records() {
		whole := *t
		whole.Partitions = 1 // so that an earlier assumption does not change the size of its batches
		return intmath.Mul(daily, int64((&runner{d: d}).recordSize(&whole, rate)))
	}
	return daily
}

// IsCountAssumption reports whether an assumption is about omitted partition counts.
func IsCountAssumption(a core.Assumption) bool { return a.Key == "partitions" }

// assumeCounts lists the chosen counts among the assumptions, with the highest as the value. The simulation lists a count of one.
func (d *Description) assumeCounts() {
	names := map[int][]string{}
	for i := range d.Topics {
		if t := &d.Topics[i]; t.countAssumed && !t.divisible {
			names[t.Partitions] = append(names[t.Partitions], t.Name)
		}
	}
	d.assumed = slices.DeleteFunc(slices.Clone(d.assumed), IsCountAssumption)
	counts := slices.Sorted(maps.Keys(names))
	slices.Reverse(counts)
	if len(counts) == 0 || counts[0] == 1 {
		return
	}
	why := "No partition count was specified, so this one spreads the data over the disks."
	if len(names[counts[0]]) < len(d.Topics) {
		why += " " + fmt.Sprintf("This applies to %s.", TopicList(names[counts[0]]))
	}
	for _, count := range counts[1:min(len(counts), 4)] {
		why += " " + fmt.Sprintf("The count is %d for %s.", count, TopicList(names[count]))
	}
	d.assume("partitions", strconv.Itoa(counts[0]), why)
}

// CountAssumptions returns the assumption about the chosen partition counts, if one of them is above one.
func CountAssumptions(d *Description) []core.Assumption {
	if i := slices.IndexFunc(d.assumed, IsCountAssumption); i >= 0 {
		return d.assumed[i : i+1 : i+1]
	}
	return nil
}

// withinSegmentLimit returns the number of partitions with which a topic can be simulated for its whole retention time, if some count is too low.
func (d *Description) withinSegmentLimit(log sim.LogConfig, daily int64, count int) int {
	kept := log.RetentionMs
	if kept < 0 || kept > usage.LongestFill {
		kept = 0
		if HorizonChosen(d) {
			kept = d.Horizon
		}
	}
	if log.Compact || log.RetentionBytes >= 0 { // a size limit is per partition, so more partitions would store more
		return count
	}
	written := intmath.MulDivUp(daily, int64(kept+kept/10), int64(units.Day)) // the horizon has that margin
	segments := written / max(int64(log.SegmentBytes), 1)
	if segments/int64(count) < core.MaxSegments/20*19 { // batches do not fill a segment to the byte
		return count
	}
	const quickSegments = core.MaxSegments / 4
	return int(min(segments/quickSegments+1, MaxDirs))
}
