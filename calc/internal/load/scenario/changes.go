package scenario

import (
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	quoting "github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/provider"
)

// This file reads what only a change can say: a multiple of today's throughput, and a topic that the baseline lacks.

// cutFactors separates the settings such as throughput=2x from the others. The result has them by topic, and that for all topics under "".
func cutFactors(settings []core.Pair) (rest []core.Pair, factors map[string]cluster.Factor) {
	factors = map[string]cluster.Factor{}
	for _, p := range settings {
		name := names.WithoutTopic(p.Key)
		if num, den, isFactor := notation.ThroughputFactor(name, p.Value); isFactor {
			factors[names.TopicOf(p.Key)] = cluster.Factor{Num: num, Den: den}
		} else {
			rest = append(rest, p)
		}
	}
	return rest, factors
}

// noteChangedTopics notes the factors of a change, and the topics that it adds to a baseline. A throughput of its own replaces a topic's factor.
func (r *reader) noteChangedTopics(settings []core.Pair, factors map[string]cluster.Factor) {
	all := map[string]cluster.Factor{}
	maps.Copy(all, r.in.factors)
	var named []string
	for _, p := range settings {
		name, key, isNamed := names.CutTopic(p.Key)
		if !isNamed && figureOf(p.Key) == "topic.produce" {
			clear(all)
		} else if isNamed && figureOf(key) == "topic.produce" {
			named = append(named, name)
		}
	}
	maps.Copy(all, factors)
	for _, name := range named {
		if len(all) > 0 {
			all[name] = cluster.Factor{Num: 1, Den: 1}
		}
	}
	r.in.factors = all
	named = append(named, r.baseline.reserving(settings)...)
	if named == nil {
		return
	}
	today := r.baseline.mergeAll(false).Description.Topics
	for _, name := range named {
		exists := slices.ContainsFunc(today, func(t cluster.Topic) bool { return t.Name == name || cluster.HasMember(&t, name) })
		isMeant := !r.baseline.Input.filesMayHaveTopics() || names.HasKey(settings, name+":partitions") // beside listed topics, it may be a misspelling
		if !exists && isMeant && core.CheckTopicName(name) == nil && !cluster.ResemblesInternal(name) && !slices.Contains(r.in.added, name) {
			r.in.added = append(slices.Clip(r.in.added), name)
		}
	}
}

// reserving returns the topics that get a size limit and a partition count, if the scenario's service needs no more to reserve their storage.
func (s *Scenario) reserving(settings []core.Pair) (topics []string) {
	for _, p := range settings {
		if name, isLimit := strings.CutSuffix(p.Key, ":retention.bytes"); isLimit && names.HasKey(settings, name+":partitions") {
			topics = append(topics, name)
		}
	}
	if topics == nil || s.Offer() == nil {
		return nil
	}
	if request := s.requestFor(core.Input{}); request.Limits().Scope != provider.ReservedStorage {
		return nil
	}
	return topics
}

// rejectIncrements reports the changes such as retention=+2d. They would set two days, and so delete records.
func (r *reader) rejectIncrements(changes []core.Pair) {
	for _, p := range changes {
		if notation.IsIncrement(names.WithoutTopic(KafkaKey(p.Key)), p.Value) {
			r.in.reject(invalid(p, "is not added to today's value", "use the new total, without the plus sign"))
		}
	}
}

// AddedTopics returns the topics that the changes of a scenario add.
func (c *Change) AddedTopics() []string { return slices.Concat(c.newRows, c.added) }

// Factors returns the multiples of today's throughput among the changes, as settings such as orders:throughput=2x.
func (c *Change) Factors() (settings []core.Pair) {
	for _, name := range slices.Sorted(maps.Keys(c.factors)) {
		if f := c.factors[name]; f.Num != f.Den {
			settings = append(settings, core.Pair{Key: names.WithTopic(name, "throughput"), Value: notation.FactorText(f.Num, f.Den)})
		}
	}
	return settings
}

// AsComparison returns the command that compares the files of a scan with its what-ifs. files replaces those of the scenario, unless it is nil.
func (s *Scenario) AsComparison(files []cluster.File) string {
	var today, changes []core.Pair
	for _, p := range s.typed {
		key := names.WithoutTopic(p.Key)
		if r, _ := notation.Read(key, p.Value); r.Key != "" {
			key = r.Key
		}
		switch {
		case key == "move": // only a scan has it
		case IsGoal(key) || keyset.DescribesToday.Has(key):
			today = append(today, p)
		default:
			changes = append(changes, p)
		}
	}
	if files == nil {
		files = s.Input.Files
	}
	return commandLine("compare", files, today, changes)
}

// commandLine returns a command of the CLI. The changes follow --with.
func commandLine(command string, files []cluster.File, settings, changes []core.Pair) string {
	words := []string{"partsize", command} //text:no
	for _, f := range files {
		words = append(words, quoting.Shell(f.Name))
	}
	for i, p := range slices.Concat(settings, changes) {
		if i == len(settings) {
			words = append(words, "--with")
		}
		words = append(words, quoting.Shell(p.Key+"="+p.Value))
	}
	return strings.Join(words, " ")
}
