package diff

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// This file has the changes to the cluster itself, which matter also if the files declare no topic.

// brokerKeys are the keys of [Result.Cluster] that are not topic defaults. disk is the smallest storage of a broker.
var brokerKeys = []string{"brokers", "disk", "volumes"}

// clusterChanges returns the differences in the brokers, and then those in the settings that topics inherit.
func clusterChanges(before, after *side) (all []Setting) {
	old, now := before.brokers(), after.brokers()
	for i, key := range brokerKeys {
		if old[i] != now[i] && old[i] > 0 && now[i] > 0 {
			all = append(all, Setting{key, strconv.FormatInt(old[i], 10), strconv.FormatInt(now[i], 10)})
		}
	}
	return append(all, changedSettings(before.defaults, after.defaults)...)
}

// brokers returns the values of brokerKeys, with 0 for an unknown one.
func (s *side) brokers() (values [3]int64) {
	if !s.BrokersAssumed() {
		values[0] = int64(len(s.Brokers))
	}
	for _, b := range s.Brokers {
		var disk int64
		for _, dir := range b.Dirs {
			disk = intmath.Add(disk, int64(dir.Size))
		}
		if disk > 0 && (values[1] == 0 || disk < values[1]) {
			values[1], values[2] = disk, int64(len(b.Dirs))
		}
	}
	return values
}

// defaultTopic returns a topic that has no settings of its own.
func defaultTopic(d *cluster.Description) *state {
	s := &state{input: d.TopicInput(&cluster.Topic{})}
	for _, p := range d.Settings {
		if p.Key == "num.partitions" {
			s.Partitions, _ = strconv.Atoi(p.Value)
		} else if p.Key == "default.replication.factor" {
			s.Replication, _ = strconv.Atoi(p.Value)
		}
	}
	s.Partitions, s.Replication, s.config = max(s.Partitions, 1), max(s.Replication, 1), resolve(s.input)
	return s
}

// ignoreLooseLimit removes the size limit of the topics that inherit one which no log directory can hold on either side. Only
// time limits such a topic. A limit that the change sets or alters always counts. It reports whether a topic has such a limit.
func ignoreLooseLimit(before, after *side) (found bool) {
	inherited, largest := after.defaults.sizeLimit, calc.Bytes(0)
	for _, b := range slices.Concat(before.Brokers, after.Brokers) {
		for _, dir := range b.Dirs {
			largest = max(largest, dir.Size)
		}
	}
	if largest == 0 || inherited <= largest || before.defaults.sizeLimit != inherited {
		return false
	}
	limit, _ := after.defaults.input.KafkaValue("retention.bytes")
	inherits := func(s *state) bool {
		if s == nil {
			return true
		}
		own, _ := s.input.KafkaValue("retention.bytes")
		return own == limit && s.sizeLimit > largest && !s.HasThroughput()
	}
	var loose []*state
	for _, s := range slices.Concat(before.topics, after.topics) {
		if inherits(before.byName[s.Name]) && inherits(after.byName[s.Name]) {
			loose = append(loose, s)
		}
	}
	for _, s := range loose {
		own := *s.config
		own.hasSizeLimit, own.sizeLimit, s.config = false, 0, &own
	}
	return loose != nil
}

// brokerSentences describes the changes to the brokers.
func (r *Result) brokerSentences() (sentences []string) {
	for _, s := range r.Cluster {
		old, _ := strconv.ParseInt(s.Before, 10, 64)
		now, _ := strconv.ParseInt(s.After, 10, 64)
		switch s.Key {
		case "brokers":
			sentences = append(sentences, fmt.Sprintf("The number of brokers goes from %d to %d.", old, now))
		case "disk":
			size := func(n int64) string { return format.UnitsOf(calc.Bytes(n), format.Binary).Size(calc.Bytes(n)) }
			sentences = append(sentences, fmt.Sprintf("The disk per broker goes from %s to %s.", size(old), size(now)))
		case "volumes":
			sentences = append(sentences, fmt.Sprintf("The number of log directories per broker goes from %d to %d.", old, now))
		}
	}
	return sentences
}

// defaultSentences describes the changes to the settings that topics inherit.
func (r *Result) defaultSentences(q quote) (sentences []string) {
	t := r.defaults
	if t.Settings == nil {
		return nil
	}
	what := textfmt.First(t.what(q), maxSettings)
	sentences = append(sentences, fmt.Sprintf("The %s: %s.", textfmt.Plural(len(what), "default changes", "defaults change"), strings.Join(what, ", ")))
	effect := ""
	switch {
	case t.Before.Basis != Unbounded && t.After.Basis == Unbounded || t.losesBound():
		effect = "loses its limit"
	case t.Before.Basis == t.After.Basis && t.After.Bytes > t.Before.Bytes:
		effect = "grows" + byHowMuch([]int64{t.ratio()})
	case t.Before.Basis == t.After.Basis && t.After.Bytes < t.Before.Bytes:
		effect = "shrinks" + byHowMuch([]int64{t.ratio()})
	}
	if effect != "" && len(r.Topics) == 0 {
		sentences = append(sentences, "A topic that uses the defaults "+effect+".")
	}
	return sentences
}
