package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// assumptionList collects assumptions about topics, one per key, with the topics that share it.
type assumptionList struct {
	all    []core.Assumption
	topics map[string][]string
}

func (l *assumptionList) add(t *Topic, a core.Assumption) {
	names := l.topics[a.Key]
	if names == nil {
		l.all = append(l.all, a)
	}
	if len(names) == 0 || names[len(names)-1] != t.Name {
		l.topics[a.Key] = append(names, t.Name)
	}
}

// topicAssumptions lists the inputs about topics that nobody specified.
func (r *runner) topicAssumptions() []core.Assumption {
	if r.assumed != nil {
		return slices.Clone(r.assumed)
	}
	list := assumptionList{topics: map[string][]string{}}
	ofClass := map[int][]core.Assumption{}
	count := 0
	for i := range r.d.Topics {
		t := &r.d.Topics[i]
		if len(t.classes) == 0 || t.classes[0] == internalClass {
			continue
		}
		count++
		assume := func(key conf.ID, value, why string) {
			list.add(t, core.Assumption{Key: key.String(), Value: value, Why: why})
		}
		c := &r.classes[slices.MaxFunc(t.classes, func(a, b int) int { return cmp.Compare(r.classes[a].load.Bytes, r.classes[b].load.Bytes) })]
		if !t.HasThroughput() && c.idle() {
			assume(conf.TopicProduce, "", "The write throughput is unknown, so the simulation adds no data. A size limit counts in full.")
		}
		if a, ok := inferenceAssumption(t); ok && !IsDiskUsage(t) {
			list.add(t, a)
		} else if ok && !r.d.steadyToday {
			list.add(t, steadyUsage)
		}
		if t.unset.partitions && t.Partitions == 1 && (!t.countAssumed || CountAssumptions(r.d) == nil) {
			assume(conf.Partitions, "1", "No partition count was specified.")
		}
		if t.unset.replication && t.Replication == 1 && (!t.divisible || !t.size.Applies()) {
			assume(conf.ReplicationFactor, "1", "No replication factor was specified.")
		}
		if c.staysEmpty(t) {
			continue
		}
		in := r.d.TopicInput(t)
		for _, a := range in.Assumed() {
			list.add(t, a)
		}
		isAnyRetention := r.d.keepsMeasuredSize(t) && (IsDiskUsage(t) || r.d.change != nil)
		if !in.IsSet(conf.RetentionMs) && !r.d.hasBrokerConfig && !isAnyRetention && c.scenario.Log().Delete && (!c.unknown || r.highest > 0 && LogOf(r.d, t).Delete) {
			assume(conf.RetentionMs, in.Text(conf.RetentionMs), "No retention time was specified, so Kafka's default is used.")
		}
		if c.idle() && total(t.Present) > 0 && c.scenario.Input().IsSet(conf.Backlog) && limit.Expires(c.scenario.Log()) {
			assume(conf.BacklogAge, "0", "The age of the existing data is unknown, so it is kept for a full retention time.")
		}
		if _, known := ofClass[t.classes[0]]; !known {
			ofClass[t.classes[0]] = c.scenario.Assumed()
		}
		for _, a := range ofClass[t.classes[0]] {
			// The class may be from another topic, whose source hides other settings.
			hidden := slices.ContainsFunc(c.topic.unknown, func(u inventory.Unknown) bool { return u.Key == a.Key })
			if !hidden && !keyset.DerivedForCluster.Has(a.Key) {
				list.add(t, a)
			}
		}
	}
	for i, a := range list.all {
		if names := list.topics[a.Key]; len(names) < count {
			list.all[i].Why += " " + fmt.Sprintf("This applies to %s.", InWords(r.d, names...))
		}
	}
	return list.all
}

// steadyUsage is assumed for the data of disk.used, in place of an age.
var steadyUsage = core.Assumption{Key: SteadyToday.Key, Value: SteadyToday.Value, Why: "It is assumed that no topic is still filling up."}

// staysEmpty reports whether the partitions of a topic in this class are empty with any settings.
func (c *class) staysEmpty(t *Topic) bool { return c.idle() && t.Present == nil && !c.unknown }

// KeysAssumed reports whether a result treats every key of some compacted topic as unique, because no key count was specified.
// Topics that are too small to matter do not count.
func KeysAssumed(r *Result) bool {
	return slices.ContainsFunc(r.layout.runner.d.Topics, func(t Topic) bool {
		assumes := slices.ContainsFunc(t.classes, func(i int) bool {
			classes := r.layout.runner.classes
			return i != internalClass && !classes[i].staysEmpty(&t) && !classes[i].keysBounded && assumesKeys(&classes[i].scenario)
		})
		d := r.layout.runner.d
		return assumes && !IsUnsized(d, &t) && (d.isWritten(&t) || !areSmall(d, []*Topic{&t})) // without writes, it keeps its measured size with any keys
	})
}

// assumptions lists the inputs that a cluster's result depends on and that nobody specified.
func (r *runner) assumptions() []core.Assumption {
	all := r.topicAssumptions()
	if slices.Contains(r.d.assumed, SteadyToday) {
		all = slices.DeleteFunc(all, func(a core.Assumption) bool { return a.Key == steadyUsage.Key })
	}
	all = append(all, r.d.assumed...)
	var smallest units.Bytes
	unsized, dirs := 0, 0
	for _, b := range r.d.Brokers {
		for _, d := range b.Dirs {
			if dirs++; d.Size == 0 {
				unsized++
			} else {
				smallest = min(cmp.Or(smallest, d.Size), d.Size)
			}
		}
	}
	if unsized > 0 {
		all = append(all, core.Assumption{Key: "disk", Value: "unlimited", Why: fmt.Sprintf(
			"The size of %s is unknown, so no usage threshold is checked there.", textfmt.Count(unsized, "log directory", "log directories"))})
	}
	if smallest > 0 && r.preallocated()/units.Bytes(dirs) >= smallest/1000 {
		all = append(all, SparseFiles)
	}
	if r.d.Horizon == 0 && (r.growing() != nil || slices.ContainsFunc(r.classes, func(c class) bool { return c.input.IsSet(conf.ProduceGrowth) })) {
		all = append(all, core.Assumption{Key: "horizon", Value: r.horizon.Text(),
			Why: "Disk usage is still growing at the end of the simulation. Set horizon to see a later time."})
	}
	return all
}

// SparseFiles is the assumption that preallocated files use no space.
var SparseFiles = core.Assumption{Key: "disk.sparse.files", Value: "true",
	Why: "Preallocated index files use no space on a file system with sparse files. Set false for one without."}

// preallocated returns the length of the preallocated files that are assumed to be sparse.
func (r *runner) preallocated() (sum units.Bytes) {
	each := make([]units.Bytes, len(r.classes))
	for i := range r.classes {
		if log := r.classes[i].scenario.Log(); !r.classes[i].input.IsSet(conf.DiskSparseFiles) {
			if each[i] = 2 * log.SegmentIndexBytes; log.Preallocate {
				each[i] += log.SegmentBytes
			}
		}
	}
	for _, t := range r.topics {
		for n, i := range t.classes {
			if i != internalClass {
				sum += each[i] * units.Bytes(t.replicasOf(n))
			}
		}
	}
	return sum
}

// growing returns the topics that have not reached a steady state at the horizon.
func (r *runner) growing() (names []string) {
	for _, t := range r.topics {
		deleted := r.deletedBefore(t.Name, units.Never)
		if !deleted && slices.ContainsFunc(t.classes, func(i int) bool { return i != internalClass && r.classes[i].growing }) {
			names = append(names, t.Name)
		}
	}
	return names
}

// warnings names the settings that were specified and do not take effect, and any approximation. modelLimits are those of
// them that every tiered topic gets.
func (r *runner) warnings() (all, modelLimits []string) {
	seen := map[string]bool{}
	warn := func(key, text string) {
		if !seen[key] {
			seen[key], all = true, append(all, text)
		}
	}
	ignore := func(pairs conf.Edits) {
		for _, p := range pairs {
			if why := ignoredKeys[p.Key]; why != "" {
				warn(p.Key, fmt.Sprintf("%s=%s is not used: %s", p.Key, p.Value, why))
			}
		}
	}
	ignore(r.d.Settings)
	for i := range r.d.Topics {
		ignore(r.d.Topics[i].Settings)
	}
	compacts := slices.ContainsFunc(r.classes, func(c class) bool { return c.scenario.Log().Compact }) // then the keys are for those topics
	for i := range r.classes {
		for _, n := range r.classes[i].scenario.NotFollowed() {
			isOfBytes := n.Key == "compression.ratio" && HasStatedBytes(r.classes[i].topic)
			if strings.HasPrefix(n.Key, "local.retention.") || isOfBytes { // a finding says so
				continue
			}
			if row, _, _ := core.SettingOf(n.Key); row.Group != core.NoEffect && !seen[n.Key] && !(compacts && (n.Key == "topic.keys" || strings.HasPrefix(n.Key, "record.keys"))) {
				if n.Key == "topic.keys" || n.Key == "topic.peak" { // the class may have only its share
					n.Value = r.d.TopicInput(r.classes[i].topic).Get(n.Key)
				}
				warn(n.Key, fmt.Sprintf("%s=%s: %s", n.Key, textfmt.Clip(n.Value, 60), n.Why))
				if n.Key == "remote.storage.enable" {
					modelLimits = append(modelLimits, all[len(all)-1])
				}
			}
		}
	}
	if r.grouped {
		all = append(all, fmt.Sprintf("more than %d partitions differ in throughput or size; both are rounded by at most 0.4 %%", exactClasses))
	}
	return all, modelLimits
}

// Premise returns the clause that a favourable verdict must end with: ", assuming key=value" for the
// assumptions that can change it most, or "" if there are none.
func Premise(assumed []core.Assumption, topics int) string {
	parts, ofTopics := Premises(assumed)
	if slices.ContainsFunc(assumed, func(a core.Assumption) bool { return a.Key == "oldest.record" }) {
		parts = slices.Insert(parts, 0, "that the measured sizes are in their steady state") //text:yes
	}
	if parts == nil {
		return ""
	}
	if ofTopics && topics > 1 {
		return fmt.Sprintf(", assuming %s where not specified", textfmt.And(parts))
	}
	return ", assuming " + textfmt.And(parts)
}

// Premises returns the assumed settings that a headline names. ofTopics reports whether some are settings of topics.
func Premises(assumed []core.Assumption) (parts []string, ofTopics bool) {
	for _, a := range assumed {
		switch conf.IDOf(a.Key) {
		case conf.Produce, conf.RetentionMs, conf.RetentionBytes, conf.Partitions, conf.ReplicationFactor, conf.Brokers, conf.RecordValue:
			parts, ofTopics = append(parts, a.Key+"="+a.Value), ofTopics || a.Key != "brokers"
		}
	}
	return parts, ofTopics
}

// Premise is [Premise] for the result's own topics.
func (r *Result) Premise() string {
	topics := 0
	for _, t := range r.layout.topics {
		if len(t.classes) > 0 && t.classes[0] != internalClass {
			topics++
		}
	}
	return Premise(r.Assumed, topics)
}

// MergeAssumptions joins two lists. For a key that both have, the first one's entry is kept.
func MergeAssumptions(first, second []core.Assumption) []core.Assumption {
	return append(append([]core.Assumption{}, first...), slices.DeleteFunc(slices.Clone(second), func(a core.Assumption) bool {
		return slices.ContainsFunc(first, func(b core.Assumption) bool { return a.Key == b.Key })
	})...)
}

// Caveat returns the sentences that qualify a favourable verdict, or "": topics that are still growing
// at the horizon, and other placements in which a log directory fills up.
func (r *Result) Caveat() string {
	var sentences []string
	if r.Growing != nil {
		sentences = append(sentences, r.growingText())
	}
	if fulls, _, _ := Fulls(r.Draws); fulls > 0 && !r.Full() {
		sentences = append(sentences, fmt.Sprintf("Placement is random, and a log directory does fill up in %d of %d placements.", fulls, len(r.Draws)))
	}
	return strings.Join(sentences, " ")
}

// growingText returns a sentence about the topics that are still growing at the horizon, or "".
func (r *Result) growingText() string {
	switch {
	case r.Growing == nil:
		return ""
	case slices.Equal(r.Growing, []string{DefaultTopic}):
		return fmt.Sprintf("Disk usage is still growing after %s.", format.Horizon(r.Horizon))
	}
	return fmt.Sprintf("Disk usage is still growing after %s (%s).", format.Horizon(r.Horizon), InWords(r.layout.runner.d, r.Growing...))
}

// UnevenPlacement returns a sentence if Kafka's placement puts more replicas on a broker than an even
// spread would, or "".
func (r *Result) UnevenPlacement() string {
	counts, total := map[int32]int64{}, int64(0)
	for _, ref := range r.layout.snapshot[0].refs {
		if ref.class != internalClass {
			counts[r.Dirs[ref.dir].Broker]++
			total++
		}
	}
	if total == 0 || !r.Drawn() || HasDivisible(r.layout.runner.d) {
		return ""
	}
	most, even := slices.Max(slices.Collect(maps.Values(counts))), core.ReplicasPerBroker(total, int64(len(r.layout.runner.d.Brokers)))
	if most <= even {
		return ""
	}
	return fmt.Sprintf("Kafka's placement puts up to %d replicas on one broker. An even spread would be %d.", most, even)
}
