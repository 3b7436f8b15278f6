package answer

import (
	"fmt"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file has what an export must know beyond its own commands.

// exportOrder collects whether the changes of some topics free space and copy replicas. Every answer assumes that order.
type exportOrder struct{ deletes, copies bool }

func (o *exportOrder) add(t *TopicChange) {
	for _, c := range effect.Of(effect.ConfigOf(t.Before), effect.ConfigOf(t.After)).Changes {
		o.deletes = o.deletes || c.Loss == effect.Retained || c.Side == effect.RemoteReads
	}
	before := countIn(t.Before, "replication.factor")
	o.copies = o.copies || before > 0 && countIn(t.After, "replication.factor") > before
}

// warning names the order if the changed scenario does both, and is "" otherwise.
func (o exportOrder) warning(s *Scenario) string {
	if o.deletes && (o.copies || s.isBalanced() || s.in.ChangesBrokers()) {
		return "Reassign after the old records are deleted. Otherwise Kafka copies them too, and a disk can fill up."
	}
	return ""
}

// changesCounts reports whether the topic gets other partitions or replicas than it is known to have.
func (t *TopicChange) changesCounts() bool {
	for _, key := range countKeys {
		before := countIn(t.Before, key)
		after := countIn(t.After, key)
		if before > 0 && after > 0 && before != after {
			return true
		}
	}
	return false
}

// leavesToService reports whether a change turns off tiered storage at a service that has its own rule for that, and then adds that rule.
// Neither Kafka's command nor its undo works there.
func (e *Exported) leavesToService(s *Scenario, t *TopicChange) bool {
	isTiered := func(in calc.Input) bool {
		value, _ := in.KafkaValue("remote.storage.enable")
		return value == "true"
	}
	offer := s.in.Offer()
	if offer == nil || !isTiered(t.Before) || isTiered(t.After) {
		return false
	}
	rule, hasRule := offer.RuleOf("tiered.off")
	if hasRule {
		e.Incomplete = true
		e.warn(fmt.Sprintf("The change is not exported, because %s has its own rule. %s", offer.Name, rule.Says))
	}
	return hasRule
}
