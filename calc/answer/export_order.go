package answer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
)

// This file has what an export must know beyond its own commands.

// exportOrder collects what decides the order of the commands and the moves.
type exportOrder struct {
	parts   []exportPart
	copies  bool // a topic gains replicas
	repairs bool // the moves replace the replicas of a broker that is down

	postponed []string // the topics whose min.insync.replicas must wait for the moves
	// sets and later have the min.insync.replicas that a topic gets before the moves, and after them.
	sets, later map[string]int
	unmet       bool // a value is too high even then, and has no command
}

const minInSync = "min.insync.replicas"

func newExportOrder(repairs bool) exportOrder {
	return exportOrder{repairs: repairs, sets: map[string]int{}, later: map[string]int{}}
}

// add notes the change of a topic that exists, with its exported text.
func (o *exportOrder) add(t *TopicChange, text string) {
	part := exportPart{topic: t.Name, text: text, change: new(*t), loses: t.effectOf(t.After, effect.SetIn).Loss == effect.Retained}
	if t.Name != core.MetadataTopicName { // it stays first, because it must outlast the records of every tiered topic
		part.configs = t.settings()
	}
	kept := t.keptBeyond(effect.SetIn(t.Before))
	for _, key := range slices.Sorted(maps.Keys(kept)) {
		part.current = append(part.current, conf.Edit{Topic: t.Name, Key: key, Value: kept[key]})
	}
	from := countIn(t.Before, conf.Partitions)
	to := countIn(t.After, conf.Partitions)
	if 0 < from && from < to {
		part.partitions = conf.Edits{conf.Partitions.To(int64(to)).For(t.Name)}
	}
	part.deletes = slices.ContainsFunc(t.effectOf(t.After, effect.ConfigOf).Changes, func(c effect.Change) bool {
		return c.Loss == effect.Retained || c.Side == effect.RemoteReads || c.Side == effect.TieringStays
	})
	o.parts = append(o.parts, part)
	before, after := t.factors()
	o.copies = o.copies || before > 0 && after > before
	if minimum := countIn(t.After, conf.MinInsyncReplicas); minimum != countIn(t.Before, conf.MinInsyncReplicas) {
		o.sets[t.Name] = minimum
	}
}

// factors returns the replication factor on both sides, or 0 where it is unknown. The running topic outranks the baseline.
func (t *TopicChange) factors() (before, after int) {
	const key = conf.ReplicationFactor
	before = countIn(t.Before, key)
	after = countIn(t.After, key)
	if before != after {
		before = cmp.Or(countIn(t.today.Input(), key), before)
	}
	return before, after
}

// postponeMinInSync takes a higher min.insync.replicas out of the change of a topic that gains replicas. Even if today's can meet it,
// one lagging follower would stop writes during the copy. With isCompared, a factor that the baseline lacks is a change too.
func (o *exportOrder) postponeMinInSync(t *TopicChange, isCompared bool) {
	before, after := t.factors()
	if before == 0 && isCompared {
		before = 1
	}
	gainsReplicas := before > 0 && after > before || o.repairs && t.Read != nil && len(t.Read.OutOfSync) > 0
	needed := countIn(t.After, conf.MinInsyncReplicas)
	if !gainsReplicas || needed <= max(countIn(t.Before, conf.MinInsyncReplicas), 1) {
		return
	}
	o.postponed = append(o.postponed, cmp.Or(t.Name, cluster.DefaultTopic))
	if needed <= after {
		o.later[t.Name] = needed
	} else {
		o.unmet = true
	}
	copySetting(&t.After, t.Before, minInSync)
}

// postponedWarning names what [exportOrder.postponeMinInSync] has left out, or is "".
func (o exportOrder) postponedWarning() string {
	if o.postponed == nil {
		return ""
	}
	remedy := "Set it once the reassignment has ended, and the new replicas are in sync."
	if o.unmet {
		remedy = "Choose a value that is not above the new replication factor."
	}
	return fmt.Sprintf("The min.insync.replicas of %s is not included, because it can stop writes with acks=all. %s", cluster.TopicList(o.postponed), remedy)
}

// orderWarning names the order if the change deletes records and copies replicas, and is "" otherwise.
func (r *resolvedPlan) orderWarning() string {
	if r.order.topicsThat(exportPart.mayDelete) != nil && (r.order.copies || r.source.isBalanced() || r.needs.ChangesDirs) {
		return "Reassign after the old records are deleted. Otherwise Kafka copies them too, and a disk can fill up."
	}
	return ""
}

// brokersWarning says that added brokers come first, or is "".
func (r *resolvedPlan) brokersWarning() string {
	if !r.needs.AddsBrokers || r.cutsFirst {
		return ""
	}
	return rollout.BrokersFirst(r.order.topicsThat(exportPart.mayDelete) != nil)
}

// warnOfBrokers starts the warnings with the added brokers, if there is something to apply.
func (r *resolvedPlan) warnOfBrokers(e *Exported) {
	if warning := r.brokersWarning(); warning != "" && e.Text != "" {
		e.Warnings = slices.Insert(slices.Clip(e.Warnings), 0, warning)
	}
}

// minimums returns the min.insync.replicas that the topics which move between brokers have when the moves start.
func (r *resolvedPlan) minimums() (all []advice.Minimum) {
	var stated conf.Edits
	if r.today != nil {
		stated = r.today.Input.Settings
	}
	waiting := r.order.topicsThat(exportPart.follows)
	for _, name := range slices.Sorted(maps.Keys(r.guide.FewestReplicas)) {
		m := existing.MinInSyncOf(r.source.in, name, r.read[name], stated)
		// Unless the steps set it before the moves, the config export may or may not have been run.
		if set := r.order.sets[name]; set > m.Value || set > 0 && r.isChange() && !slices.Contains(waiting, name) {
			m = existing.MinInSync{Value: set}
		}
		all = append(all, advice.Minimum{Topic: name, Replicas: r.guide.FewestReplicas[name], Value: m.Value, Inherited: m.Inherited})
	}
	return all
}

// changesCounts reports whether the topic gets other partitions or replicas than it is known to have.
func (t *TopicChange) changesCounts() bool {
	for _, key := range [...]conf.Key[int64]{conf.Partitions, conf.ReplicationFactor} {
		before := countIn(t.Before, key)
		after := countIn(t.After, key)
		if before > 0 && after > 0 && before != after {
			return true
		}
	}
	return false
}

// leavesToService reports whether a change turns off tiered storage, or changes the retention time, at a service that has its own rule for
// that, and then adds that rule. Neither Kafka's command nor its undo works there.
func (e *Exported) leavesToService(s *Scenario, t *TopicChange) bool {
	const tiering = conf.RemoteStorageEnable
	offer := s.in.Offer().Service
	isRetention := func(changed export.Setting) bool { return changed.Key == "retention.ms" }
	if s.in.Offer().OneRetention() != nil && slices.ContainsFunc(t.Diff(t.Before).Settings, isRetention) {
		e.fail(oneRetention(s) + " " + "Set it on the instance, where a shorter one deletes records of every topic. The change is not exported.")
		return true
	}
	if offer == nil || !isOn(t.Before, tiering) || isOn(t.After, tiering) {
		return false
	}
	rule, hasRule := offer.RuleOf("tiered.off")
	if hasRule {
		e.Incomplete = true
		e.warn(fmt.Sprintf("The change is not exported, because %s has its own rule. %s", offer.Name, rule.Says))
	}
	return hasRule
}

// oneRetention returns the sentence for a scenario with [scenario.Offer.OneRetention].
func oneRetention(s *Scenario) string {
	return fmt.Sprintf("This plan of %s has one retention time for all topics.", s.in.Offer().Service.Name)
}
