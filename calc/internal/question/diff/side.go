package diff

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/parallel"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// side is the cluster before or after the change.
type side struct {
	*scenario.Cluster
	topics   []*state // in order of creation, with numbered topics expanded
	byName   map[string]*state
	defaults *state // a topic without settings of its own
	// relocates is as in [pullrequest.Change], and false on the old side.
	relocates bool
}

// state is a topic on one side.
type state struct {
	cluster.Topic
	*config
	input core.Input
	// hasOwnThroughput reports whether a file specifies the throughput.
	hasOwnThroughput bool
	isUnsized        bool   // disk.used includes it; see [cluster.IsUnsized]
	was              *state // the topic before the change; nil on the old side, and for a new topic

	simulation
	measured []units.Bytes // the current size of each partition; nil if unknown
}

// simulation is what a topic's throughput leads to.
type simulation struct {
	profiles []int       // of each partition in the simulated sizes; nil unless the topic has a throughput and a steady state
	peak     units.Bytes // of all replicas
	remote   units.Bytes // the peak in remote storage
	grows    bool        // it has a throughput and no steady state
}

// config is a topic's effective settings. Topics with the same settings share it.
type config struct {
	log                        sim.LogConfig
	values                     []string // of comparedSettings
	hasSizeLimit, hasTimeLimit bool
	sizeLimit                  units.Bytes  // of one replica; 0 if there is none
	retention                  units.Millis // on the brokers' disks
	window                     units.Millis // see [limit.Window]
	problems                   []*units.FieldError
}

// comparedSettings are those that can change the size of a replica, apart from those in keyset.NotCompared.
var comparedSettings = slices.DeleteFunc(core.Settings(), func(s core.Setting) bool {
	return !scenario.AffectsSize(s.Key) || keyset.NotCompared.Has(s.Key) || strings.HasPrefix(s.Key, "rlmm.config.")
})

// maxProblems limits how many invalid settings of a side are reported.
const maxProblems = 100

// newSide resolves and validates the settings of every topic. configs has those that are resolved already.
func newSide(c *scenario.Cluster, configs map[string]*config) (*side, error) {
	s := &side{Cluster: c, byName: map[string]*state{}, defaults: defaultTopic(c.Description)}
	inherited := fmt.Sprintf("%v %q", c.Description.Version, c.Description.Settings)
	var own []*config       // of each of c.Topics
	var unresolved []*state // the first topic with each new config
	replicas := int64(0)
	for _, t := range c.Description.Topics {
		replicas = intmath.Add(replicas, intmath.MulDiv(int64(t.Partitions)*int64(max(t.Replication, 1)), int64(max(t.Count, 1)), 1))
		if replicas > cluster.MaxReplicas {
			return nil, &cluster.Problem{Place: t.Place, Topic: t.Name,
				Text: fmt.Sprintf("topic %q: the cluster would exceed the limit of %d replicas", t.Name, cluster.MaxReplicas)}
		}
		in := c.Description.TopicInput(&t)
		key := fmt.Sprintf("%s %q", inherited, t.Settings)
		for unknown := range in.Unknown() {
			key += unknown
		}
		if configs[key] == nil {
			configs[key] = &config{}
			unresolved = append(unresolved, &state{config: configs[key], input: in})
		}
		own = append(own, configs[key])
		_, measuredRate := cluster.OriginOf(c.Description, &t, "topic.produce")
		isUnsized := cluster.IsUnsized(c.Description, &t)
		for n := range max(t.Count, 1) {
			one := &state{Topic: t, config: configs[key], input: in, measured: t.Present, hasOwnThroughput: measuredRate || t.Place.Path != "", isUnsized: isUnsized}
			if t.Count > 1 {
				one.Name = fmt.Sprintf("%s-%d", t.Name, n+1)
				one.Count = 1
			}
			s.topics = append(s.topics, one)
			s.byName[one.Name] = one
		}
	}
	parallel.For(len(unresolved), nil, func(i int) { *unresolved[i].config = *resolve(unresolved[i].input) })
	var problems []error
	for i, t := range c.Description.Topics {
		for _, p := range own[i].problems {
			problems = append(problems, settingProblem(c.Description, &t, p))
		}
	}
	if len(c.Description.Topics) == 0 {
		for _, p := range s.defaults.problems {
			problems = append(problems, &cluster.Problem{Text: p.Error(), Setting: p.Key})
		}
	}
	return s, errors.Join(problems[:min(len(problems), maxProblems)]...)
}

// A retention from these values on, such as Java's Long.MAX_VALUE, is a way to write "unlimited".
const (
	unlimitedSize = 1 << 60
	unlimitedTime = 1000 * 365 * units.Day
)

func resolve(in core.Input) *config {
	c := &config{}
	for _, s := range comparedSettings {
		value, _ := in.KafkaValue(s.Key)
		c.values = append(c.values, value)
	}
	// The simulation validates the workload of the topics that have one.
	for _, key := range keyset.MeasuredOrSeries {
		in.Reset(key)
	}
	in.Put(conf.Produce, units.Rate{})
	in.Put(conf.Partitions, 1)
	in.Put(conf.ReplicationFactor, 1)
	s, err := core.NewScenario(in)
	c.problems = core.Problems(err)
	if err != nil {
		return c
	}
	c.log = s.Log()
	size, limited := limit.OnDisk(s, c.log)
	c.retention, _ = c.log.LocalRetention()
	c.window = limit.Window(c.log, s.Broker().RetentionCheckInterval)
	c.hasSizeLimit = limited && size < unlimitedSize
	if c.hasSizeLimit {
		c.sizeLimit = size
	}
	c.hasTimeLimit = c.log.Delete && 0 <= c.retention && c.retention < unlimitedTime
	return c
}

func settingProblem(d *cluster.Description, t *cluster.Topic, p *units.FieldError) error {
	problem := &cluster.Problem{Place: t.Place, Text: fmt.Sprintf("topic %q: %v", t.Name, p), Setting: p.Key, Topic: t.Name}
	if at, ok := cluster.OriginOf(d, t, p.Key); ok {
		problem.Place = cluster.Place{File: at.File, Line: int(at.Line)}
	}
	return problem
}

// shareThroughput gives a topic the same throughput on both sides, unless each side specifies its own. One that
// follows from a measured size belongs to the old settings.
func shareThroughput(before, after *state) {
	from, to := before, after
	if !before.HasThroughput() {
		from, to = after, before
	}
	if !from.HasThroughput() || to.HasThroughput() && (to.hasOwnThroughput || from.measured == nil) {
		return
	}
	_ = to.Set("topic.produce", "0/s") // marks it as specified
	to.Produce, to.Skew, to.isUnsized = from.Produce, from.Skew, from.isUnsized
	if to.Skew.Kind == cluster.Weights && to.Partitions != from.Partitions {
		to.Skew = cluster.Skew{}
	}
}

// shareMeasured gives a topic whose partition count changes the data that it had. Added partitions are empty. A size that only the
// new files have was measured before the change too.
func shareMeasured(before, after *state) {
	if before.measured == nil && len(after.measured) == before.Partitions {
		before.measured, before.Present = after.measured, after.measured
	}
	if after.measured != nil || before.measured == nil {
		return
	}
	after.measured = before.measured
	if after.Partitions < before.Partitions {
		var sum units.Bytes
		for _, size := range before.measured {
			sum = intmath.Add(sum, size)
		}
		after.measured = slices.Repeat([]units.Bytes{sum / units.Bytes(after.Partitions)}, after.Partitions)
	}
}

// changedSettings returns the settings whose effective values differ.
func changedSettings(before, after *state) (all []Setting) {
	add := func(key, old, now string) {
		if old != now {
			all = append(all, Setting{key, old, now})
		}
	}
	add("partitions", strconv.Itoa(before.Partitions), strconv.Itoa(after.Partitions))
	add("replication.factor", strconv.Itoa(before.Replication), strconv.Itoa(after.Replication))
	for i, s := range comparedSettings {
		isSet := before.input.IsSetByName(s.Key) || after.input.IsSetByName(s.Key)
		switch {
		case !isSet && (s.Group == core.Records || s.Group == core.Timestamps): // their defaults follow other settings, such as the Kafka version
		case s.Broker && s.Group == core.Tiering && !before.log.RemoteStorage && !after.log.RemoteStorage:
		default:
			add(s.Key, before.values[i], after.values[i])
		}
	}
	add("topic.produce", before.Produce.ShortText(), after.Produce.ShortText())
	if before.Partitions == after.Partitions {
		add("skew", cluster.SkewText(before.Skew), cluster.SkewText(after.Skew))
	}
	return all
}

// figure returns the first figure that applies. s may be nil.
func (s *state) figure() Figure {
	switch {
	case s == nil:
		return Figure{}
	case s.profiles != nil:
		return Figure{Throughput, s.peak}
	case s.hasSizeLimit:
		return Figure{SizeLimit, times(s.sizeLimit, s.Partitions*s.Replication)}
	case s.hasTimeLimit:
		return Figure{TimeLimit, s.atOneMBPerSecond()}
	}
	return Figure{Basis: Unbounded}
}

// atOneMBPerSecond returns what all replicas receive within the local retention time, at 1 MB/s for the topic.
func (s *state) atOneMBPerSecond() units.Bytes {
	const bytesPerMillisecond = 1000
	return times(units.Bytes(s.retention), bytesPerMillisecond*s.Replication)
}

// times multiplies a size. The result saturates.
func times(b units.Bytes, n int) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(b), int64(n), 1))
}

// assumed returns the inputs of a topic's figure that nobody specified. s may be nil.
func (s *state) assumed() []core.Assumption {
	if s == nil {
		return nil
	}
	basis := s.figure().Basis
	all := slices.DeleteFunc(s.input.Assumed(), func(a core.Assumption) bool {
		return basis == SizeLimit && a.Key == "retention.ms" || basis != Throughput && a.Key == "segment.ms"
	})
	partitions, replication := cluster.Specified(&s.Topic)
	if !partitions {
		all = append(all, core.Assumption{Key: "partitions", Value: "1", Why: "No partition count was specified."})
	}
	if !replication {
		all = append(all, core.Assumption{Key: "replication.factor", Value: "1", Why: "No replication factor was specified."})
	}
	return all
}
