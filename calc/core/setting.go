package core

import (
	"iter"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// Kind is the syntax of a setting's value.
type Kind uint8

// The kinds of settings.
const (
	KindSize     Kind = iota + 1 // [ParseBytes]
	KindDuration                 // [ParseMillis]
	KindShift                    // a duration that may have a sign
	KindCount                    // a whole number
	KindFlag                     // true or false
	KindWord                     // one of Words
	KindWords                    // a comma-separated list of Words, possibly empty
	KindRate                     // [ParseRate]
	KindRatio                    // [ParseRatio]
	KindFraction                 // 0 to 1, with up to 9 digits after the point
	KindVersion                  // [ParseVersion]
	KindLength                   // a size or null
	KindHeaders                  // lengths of record headers: key:value, key:value, …
	KindWeights                  // comma-separated percentages
	KindPercent                  // a percentage that may have a sign
	KindSeries                   // times and rates: 0:1MiB/s, 1h:2MiB/s, …
	KindSteps                    // scheduled changes: 5d retention.ms=1h; 6d restart 60s
	KindText                     // anything
)

//text:yes
var kindNouns = [...]string{
	KindSize: "size", KindDuration: "duration", KindShift: "signed duration", KindCount: "number", KindFlag: "true or false",
	KindWord: "word", KindWords: "list of words", KindRate: "rate", KindRatio: "ratio", KindFraction: "fraction",
	KindVersion: "version", KindLength: "size or null", KindHeaders: "headers", KindWeights: "percentages",
	KindPercent: "percentage", KindSeries: "times and rates", KindSteps: "scheduled changes", KindText: "text",
}

// String names the kind, as a noun.
func (k Kind) String() string { return kindNouns[k] }

// Group is a heading under which settings are shown. Groups come in the order of the table.
type Group string

// The groups.
const (
	Traffic    Group = "Traffic"
	Records    Group = "Records and batches"
	Retaining  Group = "Retention"
	Segmenting Group = "Segments"
	Timestamps Group = "Timestamps"
	Brokers    Group = "Broker"
	Tiering    Group = "Tiered storage"
	Compacting Group = "Compaction"
	NoEffect   Group = "No effect on size"
	Scenarios  Group = "Scenario"
)

// Setting describes one setting: a row of the table that [Settings] returns.
type Setting struct {
	Key        string          // Kafka's topic, broker or producer key, or a key of Partsize's own
	Label      string          // the key in words
	Group      Group           //
	Kind       Kind            //
	Default    string          // as a user would write it, for the latest version; "" means not set
	Min, Max   int64           // bounds in the kind's unit (bytes, milliseconds or a count), for the latest version
	Words      []string        // the valid values of a KindWord or KindWords
	Names      []Named         // words that stand for a number
	Older      []Older         // earlier versions with another Default or Min, oldest first
	Inherits   []Synonym       // broker keys that supply the default, in order of precedence
	Since      units.Version   // first version that has the setting; 0 for all
	Backported []units.Version // patch releases before Since that added the setting to their release line
	Until      units.Version   // first version without the setting; 0 for none
	Own        bool            // the key is Partsize's, not Kafka's
	Broker     bool            // the key is a broker setting only
	Doc        string          // one to three sentences
	Source     string          // Kafka's class or KIP
	Followed   bool            // the setting is simulated
	Why        string          // why it is not simulated, as a clause
}

// Named is a word that stands for a number, such as "unlimited".
type Named struct {
	Word  string
	Value int64
}

// Older is the default and the minimum of a setting in versions before Before.
type Older struct {
	Before  units.Version
	Default string
	Min     int64
}

// Synonym is a broker setting that supplies the default of a topic setting.
type Synonym struct {
	Key       string
	Unit      int64         // the unit of a plain number, in the topic setting's unit: 3,600,000 for .hours
	Max       int64         // maximum of the plain number
	Min       int64         // minimum of the plain number, from version MinSince on
	MinSince  units.Version //
	Retention bool          // any negative number means unlimited, and 0 is invalid
}

// Settings returns all settings, in display order.
func Settings() []Setting { return slices.Clone(settings[:len(settings)-1]) }

// SettingOf looks up a key. For a broker synonym such as log.retention.hours, it returns the topic setting and the
// synonym. For any other key, synonym is nil.
func SettingOf(key string) (row Setting, synonym *Synonym, ok bool) {
	i, ok := slotOf[key]
	if !ok {
		return Setting{}, nil, false
	}
	s := slots[i]
	row = settings[s.row]
	if s.synonym >= 0 {
		syn := row.Inherits[s.synonym]
		return row, &syn, true
	}
	return row, nil, true
}

// NearestKey returns the key that an unknown key probably means: that of an everyday name, or the closest spelling. It returns ""
// if there is none, or if the key is another config of Kafka.
func NearestKey(key string) string {
	// The key may be a known one in another notation, such as KAFKA_LOG_RETENTION_HOURS, or have a missing or extra "log.".
	dotted := names.Dotted(key)
	for _, same := range [...]string{key, dotted, "log." + dotted, strings.TrimPrefix(dotted, "log.")} {
		if _, ok := slotOf[same]; ok && same != usage.LoadKey {
			return same
		}
	}
	if names.IsOtherKafkaKey(key) {
		return "" // a real config is no typing error, however close it is to a setting
	}
	misspelled := textfmt.Nearest(key, allKeys())
	// A name of several words without dots, such as "segment size", is a phrase. Its first word alone can make it close to a key that
	// means something else, so it counts as a misspelling only if its last word resembles a part of that key too.
	if words := names.Words(key); !strings.Contains(key, ".") && len(words) > 1 {
		if textfmt.Nearest(words[len(words)-1], strings.SplitSeq(misspelled, ".")) == "" {
			misspelled = ""
		}
	}
	// names.Of returns what an everyday name may stand for, the likeliest first, with the unit that the name contains.
	for _, m := range names.Of(key) {
		_, isSetting := slotOf[m.Key]
		if !isSetting || m.Text == names.Saved { // a share that compression saves is not the value of compression.ratio
			continue
		}
		// A meaning takes precedence over the closest spelling, unless the name contains a unit of size or time. Kafka's keys end
		// in such units, and retention.byte is a misspelling of retention.bytes, not a name for retention.ms.
		isSizeOrTime := m.Class == figure.Bytes || m.Class == figure.Time
		if misspelled == "" || !isSizeOrTime {
			return m.Key
		}
	}
	return misspelled
}

// In returns the setting with the default and the minimum of a Kafka version.
func (s Setting) In(v units.Version) Setting {
	for _, o := range s.Older {
		if v < o.Before {
			s.Default, s.Min = o.Default, o.Min
			break
		}
	}
	return s
}

// Known reports whether Kafka has the setting in a version.
func (s Setting) Known(v units.Version) bool {
	// A version is 10,000 × major + 100 × minor + patch, so v/100 is its release line.
	backported := slices.ContainsFunc(s.Backported, func(first units.Version) bool { return v/100 == first/100 && v >= first })
	notRemoved := s.Until == 0 || v < s.Until
	return backported || (v >= s.Since && notRemoved)
}

// slot is a key that accepts a value: a setting or one of its synonyms.
type slot struct {
	key     string
	row     int
	synonym int // −1: the row's own key
}

// slots are all keys: each row's, then those it inherits from.
var slots = func() (all []slot) {
	for i, s := range settings {
		all = append(all, slot{s.Key, i, -1})
		for j, syn := range s.Inherits {
			all = append(all, slot{syn.Key, i, j})
		}
	}
	return all
}()

// slotOf finds a key.
var slotOf = func() map[string]int {
	m := make(map[string]int, len(slots))
	for i, s := range slots {
		m[s.key] = i
	}
	return m
}()

// allKeys are the keys in the order of the table.
func allKeys() iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, s := range slots {
			if s.key != usage.LoadKey && !yield(s.key) {
				return
			}
		}
	}
}
