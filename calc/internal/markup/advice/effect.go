package advice

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/units"
)

// This file has the words for an [effect.Effect].

// Caution returns the label of a fix, such as "deletes records; needs a broker restart", or "" if it needs none.
func Caution(e effect.Effect) string {
	var clauses []string
	switch {
	case e.Loss == effect.Retained:
		clauses = append(clauses, "deletes records")
	case e.Loss == effect.Expired && !e.IsHarmless:
		clauses = append(clauses, "deletes records sooner")
	}
	if e.Restart {
		clauses = append(clauses, "needs a broker restart")
	}
	return strings.Join(clauses, "; ")
}

// Cautions is [Caution] in full sentences.
func Cautions(e effect.Effect) (sentences []string) {
	switch e.Loss {
	case effect.Retained:
		sentences = append(sentences, "This deletes records that are retained today.")
	case effect.Expired:
		sentences = append(sentences, fmt.Sprintf("This deletes records sooner, once %s.", expiry(e.Policy)))
	}
	if e.Restart {
		sentences = append(sentences, "This needs a broker restart.")
	}
	if e.AtCreation {
		sentences = append(sentences, "Brokers read this property only when they create __remote_log_metadata. On a running cluster, change that topic.")
	}
	return sentences
}

// expiry says when a record may be deleted under a policy.
func expiry(p effect.Policy) string {
	switch p {
	case effect.OnlyDelete:
		return "they are beyond the retention time or size"
	case effect.OnlyCompact:
		return "they are superseded"
	}
	return "they are beyond the retention time or size, or superseded"
}

// Consequences returns one text with all that a change deletes, and its other side effects. It is for a change that the user has specified.
func Consequences(e effect.Effect) (loss string, others []string) {
	var losses []string
	for _, c := range e.Changes {
		if text := deletion(c, e); c.Loss != effect.NoLoss && !slices.Contains(losses, text) {
			losses = append(losses, text)
		}
	}
	for _, text := range SideEffects(e) {
		if slices.ContainsFunc(e.Changes, func(c effect.Change) bool { return c.Side.Loses() && sideEffects[c.Side] == text }) {
			losses = append(losses, text)
		} else {
			others = append(others, text)
		}
	}
	return strings.Join(losses, " "), others
}

// deletion says which records one change of an effect deletes. Changes that delete the same kind of records get the same sentence.
func deletion(c effect.Change, e effect.Effect) string {
	keysLike := func(same func(effect.Change) bool) (keys []string) {
		for _, other := range e.Changes {
			if other.Loss == c.Loss && same(other) {
				keys = append(keys, other.Key)
			}
		}
		return keys
	}
	switch c.Key {
	case "retention.ms", "retention.bytes":
		keys := textfmt.Or(keysLike(func(other effect.Change) bool {
			return strings.HasPrefix(other.Key, "retention.") && (other.Before == effect.Unknown) == (c.Before == effect.Unknown)
		}))
		when := "at the next retention check, also from remote storage"
		if e.Untiered {
			when = "at the next retention check"
		}
		if c.Before == effect.Unknown {
			return fmt.Sprintf("If the topic has a higher %s today, or no limit, Kafka permanently deletes the records beyond the new one %s.", keys, when)
		}
		return fmt.Sprintf("Kafka permanently deletes the records beyond the new %s %s.", keys, when)
	case effect.MetadataRetention:
		return fmt.Sprintf("If %s has a longer retention today, Kafka permanently deletes its events that are older than the new one. "+
			"Remote segments without their events become unreadable after a restart.", core.MetadataTopicName)
	case "delete.retention.ms":
		return "With a lower delete.retention.ms, Kafka permanently deletes tombstones that a slow consumer may not have read."
	case "min.compaction.lag.ms":
		return "With a lower min.compaction.lag.ms, Kafka permanently deletes superseded records that a slow consumer may not have read."
	case "cleanup.policy":
		return fmt.Sprintf("Adding %s to cleanup.policy can permanently delete existing records.", strings.Join(addedPolicies(c), " and "))
	case "remote.log.delete.on.disable":
		return "With remote.log.delete.on.disable=true, turning tiered storage off permanently deletes the remote records."
	case "remote.storage.enable":
		return "If the topic has tiered storage, turning it off permanently deletes the remote records."
	case "log.cleaner.enable":
		return "The log cleaner then deletes the superseded records of compacted topics."
	}
	keys := textfmt.Or(keysLike(func(other effect.Change) bool { return other.Key != "log.cleaner.enable" }))
	if e.Loss == effect.Retained {
		return fmt.Sprintf("A lower %s also deletes records sooner.", keys)
	}
	return fmt.Sprintf("With a lower %s, Kafka deletes records sooner, once %s.", keys, expiry(e.Policy))
}

func addedPolicies(c effect.Change) (added []string) {
	before, after := conf.PolicyIn(c.Before), conf.PolicyIn(c.After)
	for _, policy := range [...]conf.Policy{conf.Compact, conf.Delete} {
		if before&policy == 0 && (c.After == effect.Unknown || after&policy != 0) {
			added = append(added, policy.String())
		}
	}
	return added
}

// LossClause says in a few words which records the worst part of a change deletes, such as "retention.ms 7 d → 3 d". It
// returns "" if none are deleted.
func LossClause(e effect.Effect) string {
	if e.Loss == effect.NoLoss {
		return ""
	}
	if e.Loss == effect.Expired && e.NewLife > 0 {
		now := format.Duration(format.Nearest(e.NewLife))
		before := format.Duration(format.Nearest(e.OldLife))
		if now == before {
			return fmt.Sprintf("records still stay for about %s", now)
		}
		return fmt.Sprintf("records stay for %s, not %s", now, before)
	}
	c := e.Changes[0]
	switch {
	case c.Key == "cleanup.policy" && slices.Contains(addedPolicies(c), "compact"):
		return "only the last record of each key is kept, and none without a key"
	case c.Key == "cleanup.policy" && e.Retention >= 0:
		return fmt.Sprintf("keys that are not updated for %s are deleted", format.Duration(e.Retention))
	case c.Key == "cleanup.policy":
		return "retention then deletes the oldest keys"
	case c.Key == "remote.storage.enable" || c.Key == "remote.log.delete.on.disable":
		return "the remote segments are deleted"
	case c.Key == "retention.bytes" && c.After != effect.Unknown:
		return fmt.Sprintf("a partition keeps only %s and up to one more segment", valueText(c.Key, c.After))
	}
	return fmt.Sprintf("%s %s → %s", c.Key, valueText(c.Key, c.Before), valueText(c.Key, c.After))
}

// LossSentence is [LossClause] as a sentence, for a text that has already said that records are deleted and which settings change.
func LossSentence(e effect.Effect) string {
	if e.Loss == effect.Retained && e.Changes[0].Key != "retention.bytes" {
		return deletion(e.Changes[0], e)
	}
	return format.Sentence(LossClause(e))
}

func valueText(key, value string) string {
	row, _, _ := core.SettingOf(key)
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case err != nil:
		return value
	case n < 0 || n == int64(units.Never):
		return "unlimited" //text:yes
	case row.Kind == core.KindDuration:
		return format.Duration(units.Millis(n))
	case row.Kind == core.KindSize:
		if short := units.Bytes(n).ShortText(); short != value {
			return short
		}
		return units.Bytes(n).String()
	}
	return value
}

// SideEffects returns a sentence for each side effect of a change.
func SideEffects(e effect.Effect) (sentences []string) {
	for _, c := range e.Changes {
		text := sideEffects[c.Side]
		if c.Side == effect.OtherTimestamps && c.After == "LogAppendTime" {
			text = "Consumers then see the broker's time, and no longer the producer's."
		}
		if text != "" && !slices.Contains(sentences, text) {
			sentences = append(sentences, text)
		}
	}
	return sentences
}

var sideEffects = map[effect.Side]string{
	effect.ProducersRejected:  "Producers get an error for each rejected batch.",
	effect.OtherTimestamps:    "Consumers and retention then use the timestamps of another clock.",
	effect.SizeLimitCuts:      "A size limit deletes newer records when the throughput rises.",
	effect.UncleanElection:    "An unclean leader election loses the records that the new leader lacks.",
	effect.WritesNeedReplicas: "Writes with acks=all fail while fewer replicas are in sync.",
	effect.KeysMove:           MorePartitions,
	effect.KeysRequired:       "A compacted topic rejects every write without a key, and the log cleaner deletes the stored records without one.",
	effect.RemoteReads:        "Consumers read older records from remote storage, which is slower.",
	effect.TieringStays:       "Tiered storage cannot be turned off again without deleting the remote records.",
	effect.LocalLogGrows:      "The local disk must then hold all new records for the whole retention time.",
}

// Describe says where a setting is changed, which change of it deletes records, and its side effect. key may be a broker
// default. All three are "" for a key that changes nothing in Kafka.
func Describe(key string) (where, deletes, side string) {
	scope := effect.ScopeOf(key)
	if scope == effect.Unlisted || scope == effect.Scenario {
		return "", "", ""
	}
	row, _, _ := core.SettingOf(key)
	rule := effect.RuleOf(row.Key)
	deletes = "never" //text:yes
	if rule.Loss != effect.NoLoss {
		deletes = fmt.Sprintf("%s, %s", triggers[rule.Deletes], losses[rule.Loss])
	}
	if rule.Side != effect.NoSide {
		side = fmt.Sprintf("%s: %s", triggers[rule.SideOn], sideEffects[rule.Side])
	}
	return scopes[scope], deletes, side
}

//text:yes
var (
	triggers = map[effect.Trigger]string{
		effect.IfLowered: "if lowered", effect.IfRaised: "if raised", effect.IfAdded: "if a policy is added",
		effect.IfTrue: "if set to true", effect.IfFalse: "if set to false", effect.IfChanged: "if changed",
		effect.IfCompacted: "if compact is added",
	}
	losses = map[effect.Loss]string{
		effect.Retained: "permanently",
		effect.Expired:  "sooner, once they are beyond the retention time or size, or superseded",
	}
	scopes = map[effect.Scope]string{
		effect.Topic:         "on the topic, without a restart",
		effect.BrokerDynamic: "on the brokers, without a restart",
		effect.BrokerRestart: "on the brokers; needs a restart",
		effect.TopicCreation: "only when __remote_log_metadata is created",
		effect.Reassignment:  "after a partition reassignment",
		effect.Producer:      "in the producers; needs their restart",
		effect.Hardware:      "after a change of the hardware",
	}
)

// Labelled returns the results of [Describe], each after its label.
func Labelled(applies, deletes, side string) [][2]string {
	return [][2]string{{"change applies", applies}, {"deletes records", deletes}, {"side effect", side}}
}
