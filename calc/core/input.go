package core

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/secret"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// Input holds the text that was entered for each setting, valid or not. The zero Input has only defaults. A copy is
// independent of the original.
type Input struct {
	given   []givenText // by slot, ascending; never changed in place
	unknown []Pair      // keys that are in no table, in the order given; never changed in place
	hidden  []Pair      // keys passed to MarkUnknown, with the reason; never changed in place
	example string      // replaces the default of produce; see [withLowerExample]
	Site    *usage.Site `json:"-"` // not for programs: the cluster around the topic; nil: see [Scenario.site]
}

// givenText is the text given for a slot.
type givenText struct {
	slot int
	text string
}

// Pair is a key and a value.
type Pair struct{ Key, Value string }

// ProblemUnknownSetting is the [FieldError.Problem] of a key that is not a setting.
const ProblemUnknownSetting = "unknown setting"

// Limits on keys that nobody knows, so that a pasted text cannot ask for endless work.
const (
	maxUnknown     = 1000
	maxSuggestions = 100
)

// Defaults returns an Input in which nothing is set.
func Defaults() Input { return Input{} }

// InputOf returns the defaults with some edits; see [Input.Apply].
func InputOf(edits conf.Edits) (in Input) {
	in.Apply(edits...)
	return in
}

// Set sets a topic setting or one of its broker synonyms. Whatever the order of the calls, the topic setting takes
// precedence, followed by the synonyms in the order of [Setting.Inherits].
//
// The error is a [*FieldError] for an unknown key, or for a value that is invalid in every Kafka version. The value is
// stored anyway, unless it is a secret. [NewScenario] checks the settings against each other and against the version.
func (in *Input) Set(key, value string) error {
	i, ok := slotOf[key]
	if !ok {
		return in.setUnknown(key, value)
	}
	// Copies of the Input share the slice, so the new value goes into a new one.
	at, found := in.find(i)
	given := make([]givenText, 0, len(in.given)+1)
	given = append(given, in.given[:at]...)
	given = append(given, givenText{i, value})
	if found {
		at++ // skip the previous value
	}
	in.given = append(given, in.given[at:]...)
	if err := slots[i].check(value, anyVersion); err != nil {
		return err.At(key, value)
	}
	return nil
}

// Apply makes some edits in their order. It stores an invalid one too, such as one that names a topic, and [NewScenario] reports it.
func (in *Input) Apply(edits ...conf.Edit) {
	for _, p := range edits {
		_ = in.Set(p.Target(), p.Value)
	}
}

// CopyFrom gives a key the text that was set for it in another input, valid or not. It resets the key if there is none.
func (in *Input) CopyFrom(other Input, key string) {
	if text, given := other.Given(key); given {
		_ = in.Set(key, text)
	} else {
		in.Reset(key)
	}
}

// Differs reports whether a key has another effective text in another input. Two spellings of one value differ.
func (in Input) Differs(other Input, key string) bool { return in.Get(key) != other.Get(key) }

// setUnknown stores an unknown key, and returns an error that suggests the closest known one. The error has the
// value only if there is such a suggestion, because the value of any other key may be a secret.
func (in *Input) setUnknown(key, value string) error {
	if secret.IsName(key) {
		value = secret.Hidden // the name is that of a password or a token
	}
	i := slices.IndexFunc(in.unknown, func(p Pair) bool { return p.Key == key })
	switch {
	case i >= 0: // the key was set before; copies of the Input share the slice, so it is cloned
		in.unknown = slices.Clone(in.unknown)
		in.unknown[i].Value = value
	case len(in.unknown) < maxUnknown: // further keys get their error, but are not stored
		in.unknown = append(slices.Clone(in.unknown), Pair{key, value})
	}
	e := &units.FieldError{Key: key, Problem: ProblemUnknownSetting}
	if len(in.unknown) <= maxSuggestions { // the search is too slow for a paste with thousands of unknown keys
		e.Nearest = NearestKey(strings.ToLower(strings.TrimSpace(key)))
	}
	// A bare "size" can be that of a record or of a topic. Brokers reject records above about 1 MiB by default.
	if size, err := units.ParseBytes(value); err == nil && size > units.MiB && e.Nearest == "record.value" && strings.EqualFold(key, "size") {
		e.Nearest = "topic.size"
	}
	if e.Nearest != "" {
		e.Value, e.Hint = value, "did you mean "+e.Nearest+"?"
		// If the name has another unit than the setting, the same value would mean something else after a mere rename:
		// retention.days=7 is not retention.ms=7. Period is the time of a rate, as in "per day". A single letter, as in
		// retention.m, is more likely a typing error than a unit. A name with the setting's own unit, as in retention.byte, needs
		// only the rename. A smaller unit is treated in the same way.
		unit, _ := names.CutUnit(names.Words(key))
		own, _ := names.CutUnit(names.Words(e.Nearest))
		largerUnit := len(unit.Text) > 1 && figure.Lookup(unit.Text).Size > max(figure.Lookup(own.Text).Size, 1)
		if unit.Period != own.Period || largerUnit {
			e.Hint = fmt.Sprintf("use %s, with the unit in its value", e.Nearest)
		}
	} else if name := names.Misspelled(key); name != "" {
		// The key resembles an everyday name that the manual teaches. Nearest must be a setting's key, so only the hint has it.
		e.Value, e.Hint = value, "did you mean "+name+"?"
	}
	// A misspelled key in a broker's config file has no effect on the broker either, which the user should know. The hint must not
	// claim that for a name from elsewhere, or for a correct key in another notation, such as KAFKA_LOG_RETENTION_HOURS.
	switch row, synonym, _ := SettingOf(e.Nearest); {
	case e.Nearest == "" && names.IsOtherKafkaKey(key): // a real broker or client config
		e.Hint = "Kafka has this config, but Partsize does not use it here, so remove it"
	case !names.LooksLikeBrokerKey(key) || e.Nearest == names.Dotted(key): // the hint stays as it is
	case synonym != nil || row.Broker: // the nearest key is a broker key itself
		e.Hint = fmt.Sprintf("Kafka ignores it too; %s", e.Hint)
	case row.Inherits != nil: // the nearest key is a topic's, and a broker needs its synonym
		e.Hint = fmt.Sprintf("Kafka ignores it too, and the broker's key is %s; %s", row.Inherits[0].Key, e.Hint)
	}
	return e
}

// Reset removes the value of a key.
func (in *Input) Reset(key string) {
	if at := in.indexOf(key); at >= 0 {
		in.given = slices.Concat(in.given[:at], in.given[at+1:]) // nil when none is left
	} else if names.HasKey(in.unknown, key) {
		in.unknown = slices.DeleteFunc(slices.Clone(in.unknown), func(p Pair) bool { return p.Key == key })
	}
}

// HasThroughput reports whether a throughput is set: produce, topic.produce or produce.series. Without one, a simulation is
// only an example.
func (in Input) HasThroughput() bool {
	return in.IsSet(conf.Produce) || in.IsSet(conf.TopicProduce) || in.IsSet(conf.ProduceSeries)
}

// Get returns the effective text of a key: its own value, the inherited broker value, or the default of the Kafka
// version. A count such as 3x comes back as 3. It returns "" for an unknown key that is not set.
func (in Input) Get(key string) string {
	i, known := slotOf[key]
	if !known {
		text, _ := in.Given(key)
		return text
	}
	if at, found := in.find(i); found {
		return slots[i].plain(in.given[at].text)
	}
	return in.otherwise(i)
}

// Given returns the text that was set for exactly this key.
func (in Input) Given(key string) (text string, ok bool) {
	if at := in.indexOf(key); at >= 0 {
		return in.given[at].text, true
	}
	for _, p := range in.unknown {
		if p.Key == key {
			return p.Value, true
		}
	}
	return "", false
}

// Changed yields the keys that are set, in the order of [Settings], followed by unknown keys. It skips values that
// change nothing. Setting these pairs on [Defaults] describes the same scenario.
func (in Input) Changed() iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for _, g := range in.given {
			s := slots[g.slot]
			// A value that equals what would apply anyway is skipped, unless it is invalid, because its error must not be lost. A
			// broker synonym has no default to compare with.
			mayBeOmitted := s.synonym < 0 && !presenceMatters[s.key]
			if mayBeOmitted && g.text == in.otherwise(g.slot) && s.check(g.text, in.version()) == nil {
				continue
			}
			if !yield(s.key, g.text) {
				return
			}
		}
		// A retention that is implied for a tiered topic depends on MarkUnknown, which the pairs do not carry, so it is yielded.
		for _, key := range [...]string{"retention.ms", "retention.bytes"} {
			if text, ok := in.impliedRetention(key); ok && !yield(key, text) {
				return
			}
		}
		for _, p := range in.unknown {
			if !yield(p.Key, p.Value) {
				return
			}
		}
	}
}

// presenceMatters lists settings whose default means something else when it is given explicitly. For example, horizon=30d turns
// off the automatic horizon, and brokers=3 turns on the placement of replicas.
var presenceMatters = map[string]bool{"produce": true, "horizon": true, "brokers": true, "record.key": true, "remote.log.storage.system.enable": true}

// Unknown yields the keys that are not settings, in the order in which they were set.
func (in Input) Unknown() iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for _, p := range in.unknown {
			if !yield(p.Key, p.Value) {
				return
			}
		}
	}
}

// indexOf returns where a key is among the given ones, or -1. They are few, so comparing them is faster than a look at [slotOf].
func (in Input) indexOf(key string) int {
	for at := range in.given {
		if slots[in.given[at].slot].key == key {
			return at
		}
	}
	return -1
}

// find is where a slot is, or would be, among the given ones.
func (in Input) find(slot int) (at int, found bool) {
	for at < len(in.given) && in.given[at].slot < slot { // there are few
		at++
	}
	return at, at < len(in.given) && in.given[at].slot == slot
}

// version is the version given, or the default one where that text is wrong.
func (in Input) version() units.Version {
	if text, isGiven := in.Given("kafka.version"); isGiven {
		if v, err := parseVersion(text); err == nil {
			return v
		}
	}
	return defaultVersion()
}

var defaultVersion = sync.OnceValue(func() units.Version {
	v, _ := parseVersion(settings[slotRow("kafka.version")].Default)
	return v
})

// otherwise returns the text that applies to a slot if it is not set. That is the first of: a value that follows from a
// figure for the whole topic, the value of a broker synonym, a value that other settings imply, and the default.
func (in Input) otherwise(i int) string {
	s := slots[i]
	if s.synonym >= 0 {
		return "" // a broker synonym has no default of its own
	}
	row := &settings[s.row]
	if row.Key == "record.keys" {
		text, _ := in.keysPerPartition() // from topic.keys
		return text
	}
	if row.Key == "produce" {
		if rate, ok := in.averagePartitionRate(); ok {
			return rate.Text()
		}
		// example is set if the default throughput had too many events to simulate. It must not outlive a throughput that is set later.
		if in.example != "" && !in.HasThroughput() {
			return in.example
		}
	}
	for j := range row.Inherits {
		text, ok := in.Given(row.Inherits[j].Key)
		if !ok {
			continue
		}
		syn := slot{row.Inherits[j].Key, s.row, j}
		if row.number() {
			if n, err := syn.number(text); err == nil {
				return row.text(n) // in the setting's own unit: log.retention.hours=48 gives 2d
			}
		} else if syn.check(text, anyVersion) == nil {
			return text
		}
		break // only the first synonym that is set applies, even if it is invalid
	}
	// A default gives way if Kafka would reject it: a retention below the local retention of a tiered topic, or a record or batch
	// size above max.message.bytes.
	if text, ok := in.impliedRetention(row.Key); ok {
		return text
	}
	if text, ok := in.impliedRecordSize(row.Key); ok {
		return text
	}
	if len(row.Older) == 0 {
		return row.Default // it is the same in all Kafka versions, so the version need not be parsed
	}
	return row.In(in.version()).Default
}

// averagePartitionRate is topic.produce divided by the partitions. ok is false unless both are valid.
func (in Input) averagePartitionRate() (rate units.Rate, ok bool) {
	text, given := in.Given("topic.produce")
	if !given {
		return units.Rate{}, false
	}
	rate, rateErr := parseRate(text)
	partitions, countErr := parseCount(in.Text(conf.Partitions))
	if rateErr != nil || countErr != nil || partitions == 0 {
		return units.Rate{}, false
	}
	return rate.Scaled(1, partitions), true
}
