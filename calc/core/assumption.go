package core

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// Assumption is an input that an answer depends on and that nobody specified.
type Assumption struct {
	Key   string `json:"key"`
	Value string `json:"value"` // the value that was used, in the form that Input.Set accepts
	Why   string `json:"why"`   // one or more full sentences
}

// Setting returns the key without its topic. Key has the form of the JSON output, such as orders:retention.ms.
func (a Assumption) Setting() string { return names.WithoutTopic(a.Key) }

// MarkUnknown records that the source of the input does not show a setting, so the real value may differ from the
// default. If the setting stays unset, [Scenario.Assumed] lists it with why, which is one or more full sentences.
func (in *Input) MarkUnknown(key, why string) {
	if i, ok := slotOf[key]; ok {
		key = settings[slots[i].row].Key // a broker synonym is recorded as its topic setting
		others := slices.DeleteFunc(slices.Clone(in.hidden), func(p Pair) bool { return p.Key == key })
		in.hidden = append(others, Pair{key, why})
	}
}

// IsSet reports whether a setting or one of its broker synonyms has a value.
func (in Input) IsSet(key conf.ID) bool { return in.IsSetByName(key.String()) }

// IsSetByName is [Input.IsSet] for a key that is known only as text, such as a row's, a set's member or a broker synonym.
func (in Input) IsSetByName(key string) bool {
	given := func(key string) bool {
		text, ok := in.Given(key)
		return ok && (key != "produce.series" || strings.TrimFunc(text, betweenRatePoints) != "") // a series needs an entry
	}
	if key == "record.keys" && given("topic.keys") { // it implies the keys of each partition
		return true
	}
	if given(key) {
		return true
	}
	i, ok := slotOf[key]
	// A topic setting inherits from its broker synonyms, but a synonym inherits from nothing.
	isOwnKey := ok && slots[i].synonym < 0
	return isOwnKey && slices.ContainsFunc(settings[slots[i].row].Inherits, func(s Synonym) bool { return given(s.Key) })
}

// IsUnknown reports whether a setting was passed to [Input.MarkUnknown] and is still unset.
func (in Input) IsUnknown(key string) bool {
	return !in.IsSetByName(key) && slices.ContainsFunc(in.hidden, func(p Pair) bool { return p.Key == key })
}

// Assumed returns the settings that were passed to [Input.MarkUnknown] and are still unset.
func (in Input) Assumed() []Assumption {
	var all []Assumption
	for _, p := range in.hidden {
		if !in.IsSetByName(p.Key) {
			all = append(all, Assumption{p.Key, in.Get(p.Key), p.Value})
		}
	}
	return all
}

// Assumed returns the inputs that the answer depends on and that nobody specified.
func (s Scenario) Assumed() []Assumption {
	in := s.input
	all := in.Assumed()
	// add lists a setting only if it is not set, and only with its first reason. assume does so with the default value.
	add := func(key, value, why string) {
		if !in.IsSetByName(key) && !slices.ContainsFunc(all, func(a Assumption) bool { return a.Key == key }) {
			all = append(all, Assumption{key, value, why})
		}
	}
	assume := func(key conf.ID, why string) { add(key.String(), in.Get(key.String()), why) }

	// topic.produce and produce.series each replace produce, whose default is then not used.
	if !in.IsSet(conf.TopicProduce) && len(s.work.series) == 0 {
		assume(conf.Produce, "No write throughput was specified, so this is an example. "+measured.HowToSpecify(""))
	}
	// The default record size is lowered if max.message.bytes or segment.bytes would reject it.
	if _, lowered := in.impliedRecordSize("record.value"); lowered {
		assume(conf.RecordValue, "No record size was specified, so the largest that the topic accepts is used.")
	}
	if s.work.records { // a throughput in bytes hardly depends on the record size
		assume(conf.RecordValue, "The throughput is in records, and no record size was specified.")
	}
	if s.work.peakTime > 0 { // topic.peak is in effect; without it, topic.peak.hours is not used
		assume(conf.TopicPeakHours, "The length of the daily peak was not specified.")
	}
	assume(conf.Partitions, "No partition count was specified.")
	assume(conf.ReplicationFactor, "No replication factor was specified.")
	codec := in.Value(conf.CompressionType)
	topicCompresses := codec != conf.ProducerCodec && codec != conf.Uncompressed
	if s.work.records && topicCompresses { // a throughput in bytes is already compressed
		assume(conf.CompressionRatio, "The topic compresses records, and no ratio was specified. Set the ratio on disk.")
	}
	for _, a := range s.cleanerAssumptions() {
		add(a.Key, a.Value, a.Why)
	}
	if s.disk > 0 { // these two assumptions affect only how full the disk is, so they need a disk size
		add("brokers", in.Text(conf.ReplicationFactor), "No broker count was specified, so the disk holds one replica of every partition.")
		if s.preallocatedPerDisk() >= s.disk/1000 { // less than 0.1 % of the disk is not worth a mention
			assume(conf.DiskSparseFiles, "Preallocated index files use no space on a file system with sparse files. Set false for one without.")
		}
	}
	// At most one of these two reasons applies, because a horizon is shortened only if it still shows the steady state.
	if s.horizon < minHorizon { // an automatic horizon is only that short if it had to be shortened
		add("horizon", s.horizon.Text(), "The usual 30 days have too many events to simulate. This time shows the steady state.")
	}
	if s.steadyAfter > s.horizon { // the log reaches its steady state after the end of the simulation, or never
		add("horizon", s.horizon.Text(), "The log is still growing at the end of the simulation. Set horizon to see a later time.")
	}
	return all
}

// preallocatedPerDisk is the length of the preallocated files of all active segments on the fullest disk.
func (s *Scenario) preallocatedPerDisk() units.Bytes {
	perReplica := 2 * s.log.SegmentIndexBytes // the offset index and the time index
	if s.log.Preallocate {
		perReplica += s.log.SegmentBytes
	}
	return perReplica * units.Bytes(s.evenReplicas())
}
