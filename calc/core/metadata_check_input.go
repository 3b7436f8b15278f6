package core

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// MetadataCheck checks the retention of __remote_log_metadata against tiered topics. It is immutable, and only
// [NewMetadataCheckWith] creates one.
type MetadataCheck struct {
	topics  []TieredTopic
	config  MetadataConfig
	horizon units.Millis
	restart units.Millis // time of the restart; Never selects the worst time
	price   int64        // price per GiB-month, in billionths
	outage  units.Millis // remote.outage.tolerated
	skew    units.Millis // clock.skew
	brokers int64
	traps   []Trap
}

// TieredTopic is a tiered topic of a check.
type TieredTopic struct {
	Name     string
	ID       TopicID
	Scenario Scenario

	same string // equal for topics whose partitions have the same remote history
}

// TopicInput is the input for a tiered topic. Its Input includes the broker settings.
type TopicInput struct {
	Name  string // default: the input's topic.name
	ID    string // default: the input's topic.id
	Input Input
}

// Limits of a check.
const (
	MaxCheckedTopics     = 2_000
	MaxCheckedPartitions = 20_000
)

// The keys of the metadata topic's settings.
const (
	metadataRetention  = conf.RlmmConfigRemoteLogMetadataTopicRetentionMs
	metadataPartitions = conf.RlmmConfigRemoteLogMetadataTopicNumPartitions
	metadataReplicas   = conf.RlmmConfigRemoteLogMetadataTopicReplicationFactor
)

// notOfCourse lists the settings that do not affect the remote history of a partition.
var notOfCourse = map[string]bool{
	"topic.name": true, "topic.id": true, "partitions": true, "replication.factor": true, "brokers": true, "restart.all": true,
	"remote.price": true, "remote.outage.tolerated": true, "clock.skew": true, metadataRetention.String(): true,
	metadataPartitions.String(): true, metadataReplicas.String(): true,
}

// NewMetadataCheckWith validates the input for one or more topics. own holds the known config overrides of
// __remote_log_metadata, which take precedence over the broker settings. The other settings of the metadata topic, and
// the horizon, price, outage and restart, are read from the first topic's input.
//
// The default horizon covers the lifetime of a segment and of its metadata, between 30 days and five years. It is
// shorter if the simulation would have too many events.
//
// The error joins one [*FieldError] per problem. With several topics, its key starts with the topic name and a colon.
//
// It calls wanted before each topic. If wanted returns false, the result must be discarded.
func NewMetadataCheckWith(topics []TopicInput, own conf.Edits, wanted func() bool) (MetadataCheck, error) {
	if len(topics) == 0 {
		return MetadataCheck{}, (&units.FieldError{Problem: "there is no tiered topic to check", Hint: "set remote.storage.enable=true"}).At("remote.storage.enable", "false")
	}
	if len(topics) > MaxCheckedTopics {
		return MetadataCheck{}, &units.FieldError{Key: "topic.name", Value: strconv.Itoa(len(topics)) + " topics",
			Problem: fmt.Sprintf("exceeds the maximum of %d per check", MaxCheckedTopics), Hint: "check them in several runs"}
	}
	c := MetadataCheck{}
	var problems []error
	// The settings of the whole check are those of the first topic.
	first := newResolver(topics[0].Input, every)
	c.restart = units.Millis(first.number(conf.RestartAll))
	c.price = first.number(conf.RemotePrice)
	c.outage = units.Millis(first.number(conf.RemoteOutageTolerated))
	c.skew = units.Millis(first.number(conf.ClockSkew))
	c.brokers = first.number(conf.Brokers)
	config, wrong := metadataConfig(first, own)
	problems = append(problems, wrong...)
	c.config = config
	var given bool // the user specified the horizon, so it is never shortened
	c.horizon, given = c.chooseHorizon(topics, first)
	// A default horizon is halved until the topics have few enough events. Only the problems at the final one count, because a topic
	// that is rejected for its events may be accepted at a shorter horizon.
	for {
		found, partitions, events := c.checkTopics(topics, wanted)
		if given || c.horizon < leastSpan || events <= fewEvents {
			problems = append(problems, found...)
			if partitions > MaxCheckedPartitions {
				problems = append(problems, &units.FieldError{Key: "partitions", Value: strconv.FormatInt(partitions, 10),
					Problem: fmt.Sprintf("exceeds the maximum of %d tiered partitions per check", MaxCheckedPartitions), Hint: "check the topics in several runs"})
			}
			break
		}
		c.horizon /= 2
	}
	if len(problems) > 0 {
		return MetadataCheck{}, errors.Join(problems...)
	}
	c.traps = c.findTraps(own)
	return c, nil
}

// A check shortens its default horizon until its topics have at most this many events, which take a second or two. It
// stops halving once the horizon is below one hour.
const (
	fewEvents = 10_000_000
	leastSpan = units.Hour
)

// checkTopics validates the topics for the check's horizon. events estimates the total events of their simulations.
func (c *MetadataCheck) checkTopics(topics []TopicInput, wanted func() bool) (problems []error, partitions, events int64) {
	c.topics = nil               // drops those of an earlier, longer horizon
	counted := map[string]bool{} // topics with the same history are simulated once, and so counted once
	seen := map[string]bool{}
	for i := range topics {
		if !wanted() {
			break
		}
		t, err := c.topic(topics[i])
		for _, p := range Problems(err) {
			if p.HorizonTooLong { // the topic alone has too many events
				events = intmath.Add(events, fewEvents+1) // this makes the caller try a shorter horizon
			}
			if len(topics) > 1 {
				// The error names its topic, as in orders:retention.ms.
				e := *p
				e.Key = t.Name + ":" + e.Key
				p = &e
			}
			problems = append(problems, p)
		}
		if seen[t.Name] {
			problems = append(problems, &units.FieldError{Key: "topic.name", Value: t.Name, Problem: "is listed twice", Hint: "remove one of them"})
		}
		seen[t.Name] = true
		if err == nil { // an invalid topic has no scenario to count
			partitions = intmath.Add(partitions, t.Scenario.partitions)
			if !counted[t.same] {
				counted[t.same] = true
				events = intmath.Add(events, t.Scenario.events)
			}
			c.topics = append(c.topics, t)
		}
	}
	return problems, partitions, events
}

// topic validates one topic, and resolves its scenario for the check's horizon.
func (c *MetadataCheck) topic(given TopicInput) (TieredTopic, error) {
	in := given.Input
	t := TieredTopic{Name: given.Name}
	if t.Name == "" {
		t.Name = in.Text(conf.TopicName)
	}
	if err := validateTieredName(t.Name); err != nil {
		return t, err.At("topic.name", t.Name)
	}
	text := given.ID
	if text == "" {
		text = in.Text(conf.TopicID)
	}
	t.ID = TopicIDOf(t.Name) // a stand-in, unless the real ID is given; it selects the metadata partitions
	if text != "" {
		if err := topicID(text); err != nil {
			return t, err.At("topic.id", text)
		}
		t.ID, _ = ParseTopicID(text)
	}
	if on, _ := parseFlag(in.Text(conf.RemoteStorageEnable)); !on {
		return t, bad("", "the topic is not tiered, so it has no remote log metadata").WithHint("set remote.storage.enable=true").At("remote.storage.enable", in.Text(conf.RemoteStorageEnable))
	}
	// Topics with equal texts here have the same remote history, and share one simulation.
	var same strings.Builder
	for key, value := range in.Changed() {
		if !notOfCourse[key] {
			fmt.Fprintf(&same, "%q=%q\n", key, value)
		}
	}
	in.Put(conf.Horizon, c.horizon) // all topics are simulated for the same time
	s, err := NewScenario(in)
	if err != nil {
		return t, err
	}
	if s.remote == nil { // a tiered topic has no simulated remote storage only if its steps state the uploads
		return t, bad("", "sets the uploads manually, so the check cannot simulate them").WithHint("remove copied-to and copy-every").At("steps", in.Text(conf.Steps))
	}
	// The partition count affects one partition only through its throughput and its batches.
	fmt.Fprint(&same, s.hottest, s.Rate(), s.work.batching.at(s.work.peak()), s.Batch())
	t.Scenario, t.same = s, same.String()
	return t, nil
}

// validateTieredName returns an error for an invalid topic name.
func validateTieredName(name string) *units.FieldError {
	if name == MetadataTopicName {
		return bad(name, "is the metadata topic, which cannot be tiered").WithHint("specify a tiered topic")
	}
	return topicName(name)
}

// metadataConfig returns the configuration of the metadata topic. Its own overrides take precedence, then the settings
// with which the brokers' plugin creates it, then the broker defaults.
func metadataConfig(r *resolver, own conf.Edits) (c MetadataConfig, problems []error) {
	c = MetadataConfig{Partitions: r.number(metadataPartitions), Replicas: r.number(metadataReplicas), Broker: r.broker(), Version: r.version}
	// Of the tiered topic's input, only the broker defaults and the version apply to the metadata topic.
	var in Input
	for _, g := range r.in.given {
		if s := slots[g.slot]; s.synonym >= 0 || s.key == "kafka.version" {
			_ = in.Set(s.key, g.text)
		}
	}
	// The plugin creates the topic with these two overrides.
	in.Put(conf.CleanupPolicy, conf.Delete)
	in.PutText(conf.RetentionMs, strconv.FormatInt(r.number(metadataRetention), 10))
	itself := map[string]bool{} // the keys that own sets
	for _, p := range own {
		switch {
		// An existing topic has its own counts, whatever the plugin would create it with.
		case p.Sets(conf.Partitions):
			problems = append(problems, parseOwnCount(&c.Partitions, metadataPartitions, p)...)
		case p.Sets(conf.ReplicationFactor):
			problems = append(problems, parseOwnCount(&c.Replicas, metadataReplicas, p)...)
		case topicKey(p.Key) == nil && !p.Sets(conf.RemoteStorageEnable) && !p.Sets(conf.CleanupPolicy):
			// topicKey accepts the topic configs that affect the log, and the others are ignored. The simulation of the metadata
			// topic supports only an untiered log with retention, so the two other keys are left out. findTraps reports compact.
			itself[p.Key] = true
			_ = in.Set(p.Key, p.Value) // the resolver reports invalid values
		}
	}
	m := newResolver(in, ofLog)
	c.Log = m.log()
	c.Log.RemoteStorage = false
	// People write the largest long for no limit.
	if c.Log.RetentionMs == math.MaxInt64 {
		c.Log.RetentionMs = units.Unlimited
	}
	if c.Log.RetentionBytes == math.MaxInt64 {
		c.Log.RetentionBytes = units.Unlimited
	}
	for _, p := range m.problems {
		if itself[p.err.Key] { // a wrong broker default is reported with the tiered topic
			problems = append(problems, ofMetadataTopic(p.err))
		}
	}
	return c, problems
}

// parseOwnCount parses a count from the metadata topic's description, within the bounds of the equivalent setting key.
func parseOwnCount(to *int64, key conf.ID, p conf.Edit) []error {
	var in Input
	if err := in.Set(key.String(), p.Value); err != nil {
		for _, e := range Problems(err) {
			own := *e
			own.Key = p.Key
			return []error{ofMetadataTopic(&own)}
		}
	}
	*to = newResolver(in, every).number(key)
	return nil
}

// ofMetadataTopic attributes an error to a setting of the metadata topic.
func ofMetadataTopic(e *units.FieldError) *units.FieldError {
	own := *e
	own.Key = MetadataTopicName + ":" + e.Key
	return &own
}

// chooseHorizon returns the specified horizon, or else one that covers the lifetimes of an uploaded segment and its
// metadata, and every scheduled outage.
func (c *MetadataCheck) chooseHorizon(topics []TopicInput, first *resolver) (span units.Millis, given bool) {
	if given := first.in.Has(conf.Horizon); given && first.sound(conf.Horizon) {
		return units.Millis(first.number(conf.Horizon)), true
	}
	var longest, outageEnds units.Millis
	for _, t := range topics {
		r := newResolver(t.Input, every)
		longest = max(longest, units.Millis(r.number(conf.RetentionMs)))
		for _, o := range GivenOutages(t.Input.Text(conf.Steps)) {
			if o.To != units.Never {
				outageEnds = max(outageEnds, o.To)
			}
		}
	}
	const least, most = 30 * units.Day, 5 * 365 * units.Day
	// The horizon adds up both retentions, two rolls of a metadata segment (each at most 14 days), and a margin of two days.
	span = intmath.Add(longest, max(c.config.Log.RetentionMs, 0))
	if c.config.Log.RetentionMs < 0 {
		span = max(span, 365*units.Day) // the metadata is never deleted, so the check shows a year of its growth
	}
	span = intmath.Add(span, intmath.Add(min(c.config.Log.SegmentMs, 14*units.Day)*2, 2*units.Day))
	return min(max(span, intmath.Add(outageEnds, 2*units.Day), least), most), false
}

// TrapKind identifies a cause that makes a retention unsafe although it looks safe.
type TrapKind string

// The kinds of traps.
//
//text:no
const (
	TrapSize      TrapKind = "size limit on the metadata topic"
	TrapForever   TrapKind = "topic kept for ever"
	TrapSizeOnly  TrapKind = "topic limited by size only"
	TrapRaised    TrapKind = "retention raised later"
	TrapAhead     TrapKind = "timestamps without limit"
	TrapMSK       TrapKind = "Amazon MSK's least retention"
	TrapOutage    TrapKind = "outage that does not end"
	TrapCompacted TrapKind = "compacted metadata topic"
)

// Title describes the kind in a few words. The kind itself is a stable value for programs.
func (k TrapKind) Title() string {
	switch k {
	case TrapSize:
		return "Size limit on the metadata topic"
	case TrapForever:
		return "Topic with unlimited retention"
	case TrapSizeOnly:
		return "Topic limited by size only"
	case TrapRaised:
		return "Topic retention is raised later"
	case TrapAhead:
		return "No limit on future timestamps"
	case TrapMSK:
		return "Minimum retention on Amazon MSK"
	case TrapOutage:
		return "Remote storage outage with no end"
	case TrapCompacted:
		return "Compacted metadata topic"
	}
	return string(k)
}

// Trap is a setting that makes a metadata retention unsafe although it looks safe.
type Trap struct {
	Kind  TrapKind
	Topic string // "" for the metadata topic
	Key   string // the setting that causes the problem
	Found string // its value
	Why   string // a sentence that describes the effect
	Way   string // a sentence that describes the fix
}

// TrapGroup holds traps of one kind that differ only in their topics and values.
type TrapGroup struct {
	Trap        // the first trap
	All  []Trap // never empty
}

// TrapGroups returns the traps grouped by kind, in order of first occurrence.
func (f *MetadataFinding) TrapGroups() (groups []TrapGroup) {
	for _, t := range f.Traps {
		i := slices.IndexFunc(groups, func(g TrapGroup) bool {
			sameCause := g.Kind == t.Kind && g.Key == t.Key
			return sameCause && g.Why == t.Why && g.Way == t.Way
		})
		if i < 0 {
			i = len(groups)
			groups = append(groups, TrapGroup{Trap: t})
		}
		groups[i].All = append(groups[i].All, t)
	}
	return groups
}

// Where returns the topic and the setting, as key=value, of the first three traps. more counts the others.
func (g *TrapGroup) Where() (some []Pair, more int) {
	const most = 3
	for _, t := range g.All[:min(len(g.All), most)] {
		topic := t.Topic
		if topic == "" {
			topic = MetadataTopicName
		}
		some = append(some, Pair{topic, t.Key + "=" + t.Found})
	}
	return some, max(len(g.All)-most, 0)
}

// findTraps returns the settings that make a retention unsafe although it looks safe.
func (c *MetadataCheck) findTraps(own conf.Edits) (traps []Trap) {
	meta := &c.config.Log
	finite := meta.RetentionMs >= 0 // metadata that never expires outlives any segment
	if meta.RetentionBytes >= 0 {   // negative means unlimited, here and for every retention below
		traps = append(traps, Trap{TrapSize, "", "log.retention.bytes", meta.RetentionBytes.Text(),
			"The metadata topic inherits the broker's size limit. That limit deletes events regardless of retention.ms.",
			"Set retention.bytes=-1 on " + MetadataTopicName + "."})
	}
	for _, p := range own { // the simulated config always has cleanup.policy=delete, so only the overrides show compact
		if p.Sets(conf.CleanupPolicy) && conf.PolicyIn(p.Value).Compacts() {
			traps = append(traps, Trap{TrapCompacted, "", p.Key, p.Value,
				"Metadata events have no keys. A compacted topic rejects them, so every upload fails.", "Set cleanup.policy=delete on " + MetadataTopicName + "."})
		}
	}
	for i := range c.topics {
		t := &c.topics[i]
		s := &t.Scenario
		found := func(kind TrapKind, key conf.ID, value, why, way string) {
			traps = append(traps, Trap{kind, t.Name, key.String(), value, why, way})
		}
		switch {
		case s.log.RetentionMs >= 0 || !finite: // the segments expire by time, or the metadata never does
		case s.log.RetentionBytes < 0: // neither time nor size limits the topic
			found(TrapForever, conf.RetentionMs, "-1", "The topic's remote segments are never deleted, but their metadata expires.",
				"Set retention.ms=-1 on the metadata topic, or set a retention time on this topic.")
		default: // only retention.bytes limits it
			found(TrapSizeOnly, conf.RetentionBytes, s.log.RetentionBytes.Text(),
				"The age of the remote segments depends on the throughput. If writes stop, the segments stay forever.",
				"Set retention.ms=-1 on the metadata topic, or also set retention.ms on this topic.")
		}
		kept := s.log.RetentionMs // before each scheduled change
		for _, step := range s.steps {
			do, ok := step.Do.(sim.Configure)
			if !ok {
				continue
			}
			raised := kept >= 0 && (do.Log.RetentionMs > kept || do.Log.RetentionMs < 0)
			if finite && raised { // a lower retention only deletes segments sooner
				found(TrapRaised, conf.Steps, step.At.Text()+" retention.ms="+settings[slotRow("retention.ms")].text(int64(do.Log.RetentionMs)),
					"Segments that are already uploaded are retained longer after this change, but their metadata is not.",
					"First raise the metadata retention by the same amount. Then wait for the topic's previous retention time.")
			}
			kept = do.Log.RetentionMs
		}
		// Retention counts from a record's timestamp. A limit of Never means that, at some time, the broker neither replaces the
		// timestamp nor limits how far ahead it may be.
		if finite && slices.Contains(t.futureLimits(), units.Never) {
			value := longMax
			if s.version < units.V4_0 {
				value += ", the default before Kafka 4.0"
			}
			found(TrapAhead, conf.MessageTimestampAfterMaxMs, value,
				"One record with a future timestamp can keep its segment long after the metadata has expired.",
				"Set message.timestamp.after.max.ms=1h, or message.timestamp.type=LogAppendTime.")
		}
		// On MSK, the segments would stay longer than simulated, and could outlive metadata that expires. The check does not know
		// where the cluster runs, so it reports every topic with a retention below MSK's minimum.
		if finite && s.log.RetentionMs >= 0 && s.log.RetentionMs < 3*units.Day {
			found(TrapMSK, conf.RetentionMs, s.log.RetentionMs.Text(),
				"On Amazon MSK, a tiered topic retains records for at least 3 days.",
				"For MSK, run the check with retention.ms=3d.")
		}
		for _, o := range s.scheduledOutages() {
			if o.To == units.Never {
				found(TrapOutage, conf.Steps, o.From.Text()+stepDown, "During an outage, no remote segment is deleted, and local segments stay until they are uploaded.",
					"Specify the length of the outage, such as remote-down 2h.")
			}
		}
	}
	return traps
}
