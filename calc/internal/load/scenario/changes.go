package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file reads what only a change can say: a multiple of today's throughput, and a topic that the baseline lacks, with its throughput or its size.

// cutFactors separates the settings such as throughput=2x from the others. The result has them by topic, and that for all topics under "".
func cutFactors(settings conf.Edits) (rest conf.Edits, factors map[string]cluster.Factor) {
	factors = map[string]cluster.Factor{}
	for _, p := range settings {
		if num, den, isFactor := notation.ThroughputFactor(p.Key, p.Value); isFactor {
			factors[p.Topic] = cluster.Factor{Num: num, Den: den}
		} else {
			rest = append(rest, p)
		}
	}
	return rest, factors
}

// noteChangedTopics notes the factors of a change, and the topics that it adds to a baseline. A throughput of its own replaces a topic's factor.
func (r *reader) noteChangedTopics(settings conf.Edits, factors map[string]cluster.Factor) {
	all := map[string]cluster.Factor{}
	maps.Copy(all, r.in.factors)
	var named []string
	for _, p := range settings {
		switch {
		case figureOf(p.Key) != "topic.produce":
		case p.Topic == "":
			clear(all)
		default:
			named = append(named, p.Topic)
		}
	}
	maps.Copy(all, factors)
	for _, name := range named {
		if len(all) > 0 {
			all[name] = cluster.Factor{Num: 1, Den: 1}
		}
	}
	r.in.factors = all
	named = append(named, r.reserving(settings)...)
	if named == nil {
		return
	}
	today := r.baseline.Description().Topics
	for _, name := range named {
		exists := slices.ContainsFunc(today, func(t cluster.Topic) bool { return t.Name == name || cluster.HasMember(&t, name) })
		isMeant := !r.baseline.Input.filesMayHaveTopics() || settings.Of(name).Has("partitions") // beside listed topics, it may be a misspelling
		if !exists && isMeant && core.CheckTopicName(name) == nil && !cluster.ResemblesInternal(name) && !slices.Contains(r.in.added, name) {
			r.in.added = append(slices.Clip(r.in.added), name)
		}
	}
}

// reserving returns the topics that get a size limit and a partition count, if the baseline's service needs no more to reserve their storage.
func (r *reader) reserving(settings conf.Edits) (topics []string) {
	for _, p := range settings {
		if p.Topic != "" && p.Sets(conf.RetentionBytes) && settings.Of(p.Topic).Has("partitions") {
			topics = append(topics, p.Topic)
		}
	}
	if topics == nil || r.baseline.Input.service() == nil {
		return nil
	}
	if request := r.baseline.Offer().requestFor(core.Input{}); request.Limits().Scope != provider.ReservedStorage {
		return nil
	}
	return topics
}

// rejectIncrements reports the changes such as retention=+2d. They would set two days, and so delete records.
func (r *reader) rejectIncrements(changes conf.Edits) {
	for _, p := range changes {
		if notation.IsIncrement(KafkaKey(p.Key), p.Value) {
			r.in.reject(invalid(p, "is not added to today's value", "use the new total, without the plus sign"))
		}
	}
}

// AddedTopics returns the topics that the changes of a scenario add.
func (c *Change) AddedTopics() []string { return slices.Concat(c.newRows, c.added) }

// Factors returns the multiples of today's throughput among the changes, as settings such as orders:throughput=2x.
func (c *Change) Factors() (settings conf.Edits) {
	for _, name := range slices.Sorted(maps.Keys(c.factors)) {
		if f := c.factors[name]; f.Num != f.Den {
			settings = append(settings, conf.Edit{Topic: name, Key: "throughput", Value: notation.FactorText(f.Num, f.Den)})
		}
	}
	return settings
}

// usualLoadTime is how long a new topic takes to load its size, unless it has a [cluster.ForKey].
const usualLoadTime = units.Hour

// sizesAsLoads replaces the size of each new topic that has no throughput by a throughput that ends.
func (r *reader) sizesAsLoads(changes conf.Edits) conf.Edits {
	for i, p := range changes {
		name := p.Topic
		if name == "" || slices.Contains(loadsIn(changes), name) {
			continue
		}
		read, _ := notation.Read(p.Key, p.Value)
		size, isValid := core.ParseAmount(conf.TopicSize, read.Value)
		if read.Key != conf.TopicSize.String() || !isValid || size <= 0 {
			continue
		}
		load := slices.Clone(changes)
		load[i] = conf.Edit{Topic: name, Key: names.Throughput, Value: "1B/s"} //text:no
		lasts := conf.Edit{Topic: name, Key: cluster.ForKey, Value: usualLoadTime.Text()}
		if own := valueFor(changes, name, lasts.Key); own != "" {
			lasts.Value = own
		} else if plain := valueOf(changes, cluster.ForKey); plain != "" && loadsIn(changes) == nil {
			lasts.Value = plain
		} else {
			load = append(load, lasts)
		}
		added := r.baseline.With(nil, load) // only that shows whether the topic is new, and its replicas
		topics := added.Description().Topics
		k := slices.IndexFunc(topics, func(t cluster.Topic) bool { return t.Name == name })
		if k < 0 || !slices.Contains(added.Input.added, name) || slices.Contains(r.baseline.Input.added, name) {
			continue
		}
		load[i].Value = throughputOfLoad(int64(size), topics[k].Replication, lasts)
		r.in.loadSizes = append(slices.Clip(r.in.loadSizes), conf.TopicSize.ToText(p.Value).For(name))
		return r.sizesAsLoads(load)
	}
	return changes
}

// rowsAsLoads is [reader.sizesAsLoads] for the new topics of a plan. Only a size with one of the durations is a load: without one, it is the
// size that a topic keeps.
func (r *reader) rowsAsLoads(d planfile.Document, durations conf.Edits) planfile.Document {
	resolved, added := d.Resolved(), planfile.NewRows(d)
	d.Topics = slices.Clone(d.Topics)
	for i, row := range d.Topics {
		name, typed := row.Label(), row.Settings.Get(conf.TopicSize.String())
		lasts := conf.Edit{Topic: name, Key: cluster.ForKey}
		if lasts.Value = valueFor(durations, name, lasts.Key); typed == "" || lasts.Value == "" || !planfile.HasToday(d) || !slices.Contains(added, name) ||
			slices.Contains(planfile.TriedLoads(d), name) {
			continue
		}
		replicas := countOf(cmp.Or(resolved.Topics[i].Settings.Get(conf.ReplicationFactor.String()), d.Cluster.Get("default.replication.factor")))
		if replicas < 1 {
			problem := invalid(conf.TopicSize.ToText(typed).For(name), "counts all replicas", "add the replication factor of the topic")
			r.in.reject(problem)
		}
		size, isValid := core.ParseAmount(conf.TopicSize, typed)
		if isValid { // otherwise it stays, and is reported
			row.Settings = row.Settings.Without(conf.TopicSize.String())
		}
		d.Topics[i].Settings = row.Settings.With(conf.TopicProduce.String(), throughputOfLoad(int64(size), replicas, lasts))
		r.in.loadSizes = append(slices.Clip(r.in.loadSizes), conf.TopicSize.ToText(typed).For(name))
	}
	return d
}

// throughputOfLoad returns the throughput that writes a size with all replicas within a value of [cluster.ForKey].
func throughputOfLoad(size int64, replicas int, lasts conf.Edit) string {
	time, _ := ReadDuration(lasts) // an invalid one is reported as that of the load
	perSecond := intmath.MulDivUp(size/int64(max(replicas, 1)), int64(units.Second), int64(max(time, units.Minute)))
	return fmt.Sprintf("%dB/s", max(perSecond, 1)) //text:no
}

// SizeOfLoad returns the size that a new topic is loaded with, as it was typed, or "" if it has a throughput instead.
func (c *Change) SizeOfLoad(topic string) string { return valueFor(c.loadSizes, topic, "topic.size") }

// ReadChange reads one setting as [Scenario.With] does, and returns its value in plain notation. It is for a value that reaches its
// question through a link, which accepts more than a command.
func ReadChange(p conf.Edit) (value string, problem *units.FieldError) {
	if isDuration(p) {
		lasts, problem := ReadDuration(p)
		return lasts.Text(), problem
	}
	if problem := rejectPlainNumber(p); problem != nil && (isStart(p) || isRestore(p)) {
		return "", problem
	}
	if p.Topic == "" && isHorizon(p.Key) && !calendar.Parse(p.Value).IsZero() {
		return p.Value, nil
	}
	if isStart(p) {
		starts, problem := readStart(p)
		return starts.text(), problem
	}
	if isRestore(p) {
		restore, problem := readRestore(p)
		return restore.text(), problem
	}
	var own reader
	settings, _ := cutFactors(conf.Edits{p})
	own.rejectIncrements(settings)
	own.readSettings(settings, "")
	if len(own.in.unreadable) > 0 {
		return "", own.in.unreadable[0]
	}
	if settings == nil || p.Topic != "" || !notation.IsKey(p.Key) {
		return p.Value, nil
	}
	r, problem := notation.Read(p.Key, p.Value) // a command leaves this problem to its question
	return r.Value, problem
}
