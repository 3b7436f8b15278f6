// Package effect says what a change of settings does to a running cluster: which records it deletes, where it is made, and
// what else it changes. Nothing else decides that. [Of] answers from the table, and the other functions prepare its
// arguments. Package advice has the words.
package effect

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/units"
)

// MetadataRetention is the broker property that becomes the retention.ms of __remote_log_metadata.
const MetadataRetention = "rlmm.config.remote.log.metadata.topic.retention.ms"

// Loss is the kind of records that a change deletes. A greater loss is worse.
type Loss uint8

// The losses.
const (
	NoLoss   Loss = iota
	Expired       // records that are beyond the retention time or size, or superseded, are deleted sooner
	Retained      // records that the old settings keep are deleted
)

// Policy is the cleanup policy after a change, which decides which records count as [Expired].
type Policy uint8

// The policies.
const (
	AnyPolicy Policy = iota // both, or an unknown one
	OnlyDelete
	OnlyCompact
)

// Scope says where a setting is changed.
type Scope uint8

// The scopes.
const (
	Unlisted      Scope = iota // the key is not a setting
	Topic                      // on the running topic
	BrokerDynamic              // on the running brokers
	BrokerRestart              // in the brokers' properties, which they read at startup
	TopicCreation              // a broker property that is read only when __remote_log_metadata is created
	Reassignment
	Producer
	Hardware
	Scenario // it describes the traffic or the simulation, and changes nothing in Kafka
)

// Side is a side effect.
type Side uint8

// The side effects.
const (
	NoSide             Side = iota
	ProducersRejected       // the leader rejects more batches
	OtherTimestamps         // consumers see the timestamps of another clock
	SizeLimitCuts           // a higher throughput shortens the retention
	UncleanElection         // a new leader may lack records
	WritesNeedReplicas      // writes with acks=all fail sooner when replicas are down
	KeysMove                // keys are written to other partitions
	RemoteReads             // more reads are served from remote storage
	TieringStays            // Kafka turns tiered storage off only by deleting the remote records
	LocalLogGrows           // the local log keeps the whole retention
	KeysRequired            // records without a key are rejected, and the stored ones are deleted
)

// Loses reports whether a side effect can cost records.
func (s Side) Loses() bool {
	return s == SizeLimitCuts || s == UncleanElection || s == TieringStays || s == KeysRequired
}

// Change is a change of one setting, in Kafka's units, with what it does.
type Change struct {
	Key, Before, After string // a value may be [Unknown]
	Loss               Loss
	Side               Side
}

// Effect is what some changes do together.
type Effect struct {
	Loss    Loss // the worst of the changes, or one that a simulation has shown
	Restart bool // the brokers must restart
	// AtCreation reports that a changed property does nothing on a running cluster; see [TopicCreation].
	AtCreation bool
	Changes    []Change // those with a loss or a side effect, the worst loss first
	Policy     Policy
	Untiered   bool // the topic is known to have no remote records
	// Retention is the new retention.ms. It is negative if that is unlimited or unknown.
	Retention units.Millis
	// OldLife and NewLife are how long records stay readable. They are 0 unless a simulation shows a shorter time.
	OldLife, NewLife units.Millis
	// IsHarmless reports that a simulation shows records to stay for their whole retention time, or as long as before. A loss of
	// [Expired] records then needs no warning.
	IsHarmless bool
}

// Deletes reports whether any record is deleted sooner than before.
func (e Effect) Deletes() bool { return e.Loss != NoLoss }

// LosesBy reports whether the change of a setting deletes records that the old settings keep.
func (e Effect) LosesBy(key string) bool {
	return slices.ContainsFunc(e.Changes, func(c Change) bool { return c.Key == key && c.Loss == Retained })
}

// Without returns the effect of the changes of all other settings.
func (e Effect) Without(key string) Effect {
	e.Changes = slices.DeleteFunc(slices.Clone(e.Changes), func(c Change) bool { return c.Key == key })
	e.Loss = NoLoss
	if e.NewLife > 0 {
		e.Loss = Expired
	}
	for _, c := range e.Changes {
		e.Loss = max(e.Loss, c.Loss)
	}
	return e
}

// Of returns what it does to replace one configuration with another. Only the keys of after can change. If a value is
// unknown, the answer is for the worse case.
func Of(before, after Config) (e Effect) {
	result := before.with(after)
	e.Untiered = before["remote.storage.enable"] == "false" || !mayBeTiered(before, result)
	e.Retention = units.Unlimited
	if ms, known := limitOf(result.value("retention.ms")); known && ms.whole != noLimit {
		e.Retention = units.Millis(ms.whole)
	}
	if !result.possiblePolicy().Compacts() {
		e.Policy = OnlyDelete
	} else if !result.possiblePolicy().Deletes() {
		e.Policy = OnlyCompact
	}
	for key, to := range after {
		from := before.value(key)
		if from == to && to != Unknown {
			continue
		}
		row := table[key]
		c := Change{Key: key, Before: from, After: to}
		if row.deletes.by(from, to) && (row.needs == nil || row.needs(before, result)) {
			c.Loss = row.loss
		}
		if row.sideOn.by(from, to) {
			c.Side = row.side
		}
		if c.Loss != NoLoss || c.Side != NoSide {
			e.Changes = append(e.Changes, c)
		}
		e.Loss = max(e.Loss, c.Loss)
		e.Restart = e.Restart || row.scope == BrokerRestart
		e.AtCreation = e.AtCreation || row.scope == TopicCreation
	}
	stable.Sort(e.Changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(b.Loss, a.Loss), cmp.Compare(position[a.Key], position[b.Key]))
	})
	return e
}

// position is the index of each row of the settings table.
var position = func() map[string]int {
	all := map[string]int{}
	for i, row := range core.Settings() {
		all[row.Key] = i
	}
	return all
}()

// by reports whether a change from one value to another can be of this kind.
func (t Trigger) by(from, to string) bool {
	switch t {
	case IfLowered:
		return exceeds(from, to)
	case IfRaised:
		return exceeds(to, from)
	case IfAdded:
		return to == Unknown || slices.ContainsFunc(words(to), func(word string) bool { return !slices.Contains(words(from), word) })
	case IfCompacted:
		return (to == Unknown || conf.PolicyIn(to).Compacts()) && !conf.PolicyIn(from).Compacts()
	case IfTrue:
		return to != "false" && from != "true"
	case IfFalse:
		return to != "true" && from != "false"
	}
	return t == IfChanged
}

// exceeds reports whether the limit a can be above the limit b.
func exceeds(a, b string) bool {
	x, knowsA := limitOf(a)
	y, knowsB := limitOf(b)
	if !knowsA {
		x = limit{whole: noLimit}
	}
	if !knowsB {
		return true
	}
	return x.whole > y.whole || x.whole == y.whole && x.fraction > y.fraction
}

// limit is a decimal number. The digits after the point have no trailing zeros, so they compare as text.
type limit struct {
	whole    int64
	fraction string
}

const noLimit = int64(units.Never)

func limitOf(text string) (l limit, ok bool) {
	whole, fraction, _ := strings.Cut(text, ".")
	n, err := strconv.ParseInt(whole, 10, 64)
	if n < 0 {
		n = noLimit
	}
	return limit{n, strings.TrimRight(fraction, "0")}, err == nil
}

func words(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' })
}

// ScopeOf returns where a setting, or a broker default such as log.retention.hours, is changed.
func ScopeOf(key string) Scope {
	row, synonym, _ := core.SettingOf(key)
	switch {
	case synonym == nil:
		return table[row.Key].scope
	case slices.Contains(staticSynonyms, key):
		return BrokerRestart
	}
	return BrokerDynamic
}

// Rule is the entry of a setting in the table.
type Rule struct {
	Deletes Trigger
	Loss    Loss
	SideOn  Trigger
	Side    Side
}

// RuleOf returns which changes of a setting have a loss or a side effect.
func RuleOf(key string) Rule {
	row := table[key]
	return Rule{row.deletes, row.loss, row.sideOn, row.side}
}

// DeletingKeys returns the settings whose change can delete records. The caller must not change the result.
var DeletingKeys = sync.OnceValue(func() (keys []string) {
	for key, row := range table {
		if row.deletes != Never {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
})
