package provider

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// rejectedByKafka validates a topic as Kafka does, with the service's defaults: its configs, its replication factor, and a
// change that disables tiered storage. It returns nil if Kafka accepts the topic.
func (r *Request) rejectedByKafka(t *Topic) *Verdict {
	if problems := r.validate(t); len(problems) > 0 {
		v := &Verdict{}
		for i, p := range problems {
			if problem := fmt.Sprintf("%s=%s: %s.", p.Key, p.Value, p.Problem); i == 0 { // tables show only the statement
				v.Sentence = textfmt.Sentences("The configuration is invalid.", problem)
			} else {
				v.explain(problem)
			}
			// Disabling tiered storage is proposed only if that deletes no remote data. For other keys, the service's own range comes
			// first, because it can be narrower than Kafka's. The nearest value that Kafka accepts is the last choice.
			if p.Key == "remote.storage.enable" {
				v.Fixes = append(v.Fixes, r.withoutTiering(t)...)
			} else if fixes := r.withinBounds(t, p.Key); len(fixes) > 0 {
				v.Fixes = append(v.Fixes, fixes...)
			} else if p.Nearest != "" {
				v.Fixes = append(v.Fixes, set(p.Key, p.Nearest))
			}
		}
		return v
	}
	// Kafka places each replica of a partition on another broker. Only a specified broker count can be too low, because an assumed one
	// is raised to fit. The count is checked only on the plans with a disk per broker (BrokerStorage). A service such as Confluent Cloud
	// chooses its brokers itself, so brokers=2 must not reject a topic there.
	if brokers, _ := r.option("brokers"); r.text("brokers") != "" && brokers < r.replicas(t) && r.Limits().Scope == BrokerStorage {
		return &Verdict{
			Sentence: fmt.Sprintf("replication.factor=%d needs as many brokers, but the cluster has %s.", r.replicas(t), textfmt.Count(brokers, "broker", "brokers")),
			Fixes:    []Fix{set("brokers", strconv.FormatInt(r.replicas(t), 10))},
		}
	}
	// Kafka: LogConfig.validateTurningOffRemoteStorageWithDelete. Fills marks the services on which Kafka's own behaviour applies, such
	// as self-managed Kafka and Strimzi. Amazon MSK and Aiven have their own rules for this change.
	if r.service().Fills && r.wasTiered(t) && !r.tiered(t) {
		if deletes, _ := r.number(t, conf.RemoteLogDeleteOnDisable); deletes == 0 {
			return stating("Kafka disables tiered storage only with remote.log.delete.on.disable=true, which deletes the remote data.",
				"remote.log.copy.disable=true stops uploads and keeps the data.")
		}
	}
	return nil
}

// withinBounds returns the fixes for a setting whose value the service rejects. Its range can be narrower than Kafka's.
func (r *Request) withinBounds(t *Topic, key string) []Fix {
	for _, rule := range r.rules() {
		limitsKey := rule.Bound != nil && rule.key() == key
		if !limitsKey || rule.Effect != Refused || !r.about(rule.When, t) {
			continue
		}
		if v := r.single(rule, t); v != nil {
			return v.proposals()
		}
	}
	return nil
}

// fewerPartitions checks that a change does not lower the partition count of a topic.
//
// Kafka: ReplicationControlManager.createPartitions.
func (r *Request) fewerPartitions(t *Topic) *Verdict {
	old := r.previous(t)
	if old == nil || t.Uncounted() || old.Partitions <= t.Partitions {
		return nil // the topic is new, or its new count is not specified, or the count does not fall
	}
	if slices.ContainsFunc(r.rules(), func(rule *Rule) bool { return rule.Fixed != nil && rule.key() == "partitions" }) {
		return nil // the service's own rule reports it
	}
	v := stating(fmt.Sprintf("Kafka cannot reduce the partition count from %d to %d.", old.Partitions, t.Partitions),
		"Deleting the topic and creating it again deletes its data.")
	v.Fixes = []Fix{set("partitions", strconv.FormatInt(old.Partitions, 10))}
	return v
}

// validate returns the problems that [core.ValidateTopic] finds.
// Topics with the same settings share one result.
func (r *Request) validate(t *Topic) []*units.FieldError {
	in := r.input(t)
	key := signature(in)
	problems, ok := r.cache.problems.Load(key)
	if !ok {
		problems = core.Problems(core.ValidateTopic(in))
		r.cache.problems.Store(key, problems)
	}
	return problems.([]*units.FieldError)
}

// withoutTiering proposes to turn tiered storage off, unless the topic already has remote data that this would delete.
func (r *Request) withoutTiering(t *Topic) []Fix {
	if r.wasTiered(t) {
		return nil
	}
	return []Fix{set("remote.storage.enable", "false")}
}

func (r *Request) wasTiered(t *Topic) bool {
	old := r.previous(t)
	return old != nil && r.Before.tiered(old)
}

// previous returns the topic's state before the change, or nil if it did not exist.
func (r *Request) previous(t *Topic) *Topic {
	if r.Before == nil {
		return nil
	}
	if len(r.Before.Topics) == 1 && r.Before.Topics[0].Name == "" {
		return &r.Before.Topics[0] // was:key=value applies to every topic
	}
	for i := range r.Before.Topics {
		if r.Before.Topics[i].Name == t.Name {
			return &r.Before.Topics[i]
		}
	}
	return nil
}
