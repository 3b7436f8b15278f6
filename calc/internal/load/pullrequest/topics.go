package pullrequest

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file applies a change of topics as its tool does.

// Departure is a part of a change that its tool does not carry out as the files suggest.
type Departure struct {
	Outcome     Outcome
	Tool        inventory.Tool
	Topic, Pool string // one of them
	// From and To are the old and the new address of a Renamed topic. To is also the new name of a topic, and From the
	// address of the resource of an Unaltered pool.
	From, To string
	// KeepsVolumes reports that an Unaltered pool keeps its volumes. Otherwise it keeps its number of brokers.
	KeepsVolumes bool
	// LeavesState reports that the new resource of a Renamed topic is in another state of Terraform, or another tool's.
	LeavesState bool
	// Cause is the field that makes the tool refuse a change of storage, or a sentence that says why a change is Rejected.
	Cause string
	Edit  ClaimEdit // what that field does to a volume claim
}

// MayDetachVolumes reports whether the brokers of a StatefulSet may start without their data.
func (d Departure) MayDetachVolumes() bool {
	return d.Outcome == StorageRefused && d.Tool != inventory.ToolStrimzi && d.Edit == MayDetach
}

// Outcome is what a tool does instead.
type Outcome uint8

// The outcomes.
const (
	Replaced          Outcome = iota // a plan deletes the cluster, or replaces the topic
	Renamed                          // the topic's resource has another address, so the topic is deleted and created again
	Recreated                        // Terraform deletes the topic and creates it with fewer partitions, or refuses that
	NameReplaced                     // Terraform deletes the topic and creates an empty one with the new name
	TieringRefused                   // the topic is tiered, and the brokers have no tiered storage
	Rejected                         // Kafka or the service refuses the change
	Protected                        // prevent_destroy makes the plan fail
	PartitionsRefused                // Strimzi keeps the number of partitions
	NameRefused                      // Strimzi keeps the topic, and does not create the one with the new name
	StorageRefused                   // the tool keeps the volumes of a pool as they are
	CannotGrow                       // the storage class of a volume allows no expansion
	CannotShrink                     // a volume keeps its size
	ReplicasStay                     // Strimzi changes no replication factor without Cruise Control; no saving is counted
	MayReplace                       // the tool is not known to change the replication factor in place
	ConfigsStay                      // the tool is not known to reset a config that is removed
	Unaltered                        // the tool does not alter the topic or the pool
	Ignored                          // ignore_changes, or a command that only creates, keeps some settings
	Retained                         // the topic stays without its resource
)

// Destroys reports whether the topic is deleted with its records, and created again.
func (o Outcome) Destroys() bool { return o <= NameReplaced }

// IsRefusal reports whether the tool answers the change with an error.
func (o Outcome) IsRefusal() bool { return TieringRefused <= o && o <= CannotShrink }

// topicChange changes the topics of the new side to those that the tools leave behind.
type topicChange struct {
	before, after *side
	old, now      map[string]*inventory.Resource // by topic
	oldTopics     map[string]*inventory.Topic
	listed        map[string]listedCounts
	position      map[string]int      // of each topic in the new inventory
	successors    map[identity]string // the topic of each new resource
	protected     map[identity]bool   // by the address of the block
	cruiseControl bool
	keepsTopics   bool // the brokers refuse to delete a topic
}

// applyTopicChanges applies the change of each topic as its tool does, and returns where that departs from the files.
func (s *side) applyTopicChanges(before *side, p *pairing, planned plan, drift Drift) (departures []Departure) {
	c := topicChange{
		before: before, after: s, old: byTopic(p.old), now: byTopic(p.now), oldTopics: topicsByName(before.scenario.Input.Inventory),
		position: map[string]int{}, successors: map[identity]string{}, protected: map[identity]bool{},
		cruiseControl: slices.ContainsFunc(p.now, func(r inventory.Resource) bool { return r.CruiseControl }),
		listed:        listedCountsOf(before.scenario.Input.Inventory.Sizes),
		keepsTopics:   turnsOff(p.old, "delete.topic.enable") && turnsOff(p.now, "delete.topic.enable"),
	}
	for i, t := range s.scenario.Input.Inventory.Topics {
		c.position[t.Name] = i
	}
	for topic, r := range c.now {
		c.successors[identityOf(r)] = topic
		if r.Protected {
			c.protected[blockOf(r)] = true
		}
	}
	for name, values := range drift.Topics {
		c.keepRunningValues(name, values)
	}
	decided := map[string]bool{}
	for _, r := range planned {
		if r.Topic != "" {
			decided[r.Topic] = true
			departures = append(departures, c.follow(&r)...)
		}
	}
	for _, t := range before.scenario.Input.Inventory.Topics {
		if !decided[t.Name] {
			departures = append(departures, c.apply(t.Name)...)
		}
	}
	return departures
}

func topicsByName(inv *inventory.Inventory) map[string]*inventory.Topic {
	all := map[string]*inventory.Topic{}
	for i, t := range inv.Topics {
		all[t.Name] = &inv.Topics[i]
	}
	return all
}

// byTopic returns the resource of each topic. Of several, as in a handover to another tool, it is the first that manages it.
func byTopic(resources []inventory.Resource) map[string]*inventory.Resource {
	all := map[string]*inventory.Resource{}
	for i, r := range resources {
		if first := all[r.Topic]; r.Topic != "" && (first == nil || first.Unmanaged) {
			all[r.Topic] = &resources[i]
		}
	}
	return all
}

func blockOf(r *inventory.Resource) identity {
	return identity{r.Tool, r.Root, blockAddress(r.Address)}
}

// apply applies the change of an existing topic.
func (c *topicChange) apply(name string) []Departure {
	old, now := c.old[name], c.now[name]
	isDeclared := c.after.declared.Topics[name] != nil
	isDropped := old != nil && (!isDeclared || now != nil && old.Address != "" && now.Address != "" && identityOf(old) != identityOf(now))
	switch {
	case !isDropped || isDeclared && old.Retained:
		return c.alter(name, now)
	case old.Retained:
		return c.keep(old, Retained)
	case c.protected[blockOf(old)]:
		return c.keep(old, Protected)
	case isDeclared:
		d := Departure{Outcome: Renamed, Tool: old.Tool, Topic: name, From: shown(old.Address), To: shown(now.Address), LeavesState: old.Root != now.Root}
		if old.Root != "" {
			d.Tool = inventory.ToolTerraform // also for a manifest
		}
		if d.LeavesState && old.Root != "" && now.Root != "" {
			d.From = fmt.Sprintf("%s in %s", d.From, scenario.BaseName(old.Root))
			d.To = fmt.Sprintf("%s in %s", d.To, scenario.BaseName(now.Root))
		}
		return []Departure{d}
	}
	successor := c.successors[identityOf(old)]
	switch {
	case successor == "" || old.Address == "" || c.oldTopics[successor] != nil:
	case old.Tool == inventory.ToolStrimzi:
		refused := c.keep(old, NameRefused)
		refused[0].To = successor
		return refused
	case old.Tool == inventory.ToolTerraform:
		return []Departure{{Outcome: NameReplaced, Tool: old.Tool, Topic: name, To: successor}}
	}
	if c.keepsTopics {
		return c.keep(old, Retained)
	}
	return nil
}

// keep gives the new side the topic of a resource as it was, and returns that departure.
func (c *topicChange) keep(r *inventory.Resource, o Outcome) []Departure {
	inv := c.after.scenario.Input.Inventory
	if i, exists := c.position[r.Topic]; exists {
		inv.Topics[i] = *c.oldTopics[r.Topic]
	} else {
		inv.Topics = append(inv.Topics, *c.oldTopics[r.Topic])
	}
	c.after.declared.Topics[r.Topic] = c.before.declared.Topics[r.Topic]
	return []Departure{{Outcome: o, Tool: r.Tool, Topic: r.Topic}}
}

// alter applies the change of a topic that keeps its resource r, which may be nil.
//
// Source: customDiff of Mongey/terraform-provider-kafka, and BatchingTopicController of Strimzi.
func (c *topicChange) alter(name string, r *inventory.Resource) (departures []Departure) {
	i, exists := c.position[name]
	declared := c.after.declared.Topics[name]
	if !exists || declared == nil || c.oldTopics[name] == nil || r == nil && declared.File.Format != kafkaconf.FormatYAML {
		return nil // a listing shows what has happened
	}
	r = cmp.Or(r, &inventory.Resource{Tool: listOfTopics})
	known := inPlace[kindOf(r)]
	old, now := new(*c.oldTopics[name]), &c.after.scenario.Input.Inventory.Topics[i]
	old.Partitions, now.Partitions = c.counts(name, "partitions", "num.partitions", old.Partitions, now.Partitions)
	old.Replication, now.Replication = c.counts(name, "replication.factor", "default.replication.factor", old.Replication, now.Replication)
	depart := func(o Outcome) { departures = append(departures, Departure{Outcome: o, Tool: r.Tool, Topic: name}) }
	if known.removedConfig && c.takesOver(name, r) {
		now.Settings = without(now.Settings, func(s inventory.Setting) bool {
			return c.after.running[s.File] && s.Inherited == nil && !declared.Keys[s.Key]
		})
	}
	written := *now
	c.ignore(old, now, r.Ignored)
	if !sameTopic(&written, now) {
		depart(Ignored)
	}
	// The running cluster may still supply such a config, so that both topics have it.
	removesConfig := slices.ContainsFunc(old.Settings, func(s inventory.Setting) bool {
		return scenario.AffectsSize(s.Key) && c.before.declared.Sets(name, s.Key) && !c.after.declared.Sets(name, s.Key)
	})
	if r.Unmanaged {
		if !sameTopic(old, now) || removesConfig {
			depart(Unaltered)
		}
		return departures
	}
	switch {
	case difference(old.Partitions, now.Partitions) >= 0:
	case r.Protected:
		return c.keep(r, Protected)
	case r.Tool == inventory.ToolTerraform:
		depart(Recreated)
	case r.Tool == inventory.ToolStrimzi:
		c.ignore(old, now, []string{"partitions"})
		depart(PartitionsRefused)
	}
	switch added := difference(old.Replication, now.Replication); {
	case added == 0:
	case !known.replication:
		depart(MayReplace)
	case r.Tool == inventory.ToolStrimzi && !c.cruiseControl:
		if added < 0 {
			now.Replication = old.Replication
		}
		depart(ReplicasStay)
	}
	if !known.removedConfig && removesConfig {
		depart(ConfigsStay)
	}
	return departures
}

// takesOver reports whether a resource starts to manage an existing topic. Its tool then removes the configs that it lacks.
func (c *topicChange) takesOver(name string, r *inventory.Resource) bool {
	wasManaged := c.before.declared.Topics[name] != nil && (c.old[name] == nil || !c.old[name].Unmanaged)
	return !wasManaged && !r.Unmanaged && r.Tool != listOfTopics
}

// ignore gives some keys of a topic their old values. The keys are as in [inventory.Resource.Ignored].
func (c *topicChange) ignore(old, now *inventory.Topic, keys []string) {
	declared := c.after.declared.Topics[now.Name]
	if slices.Contains(keys, "partitions") {
		now.Partitions = old.Partitions
		declared.Partitions = 0 // so the replicas of the running cluster stay
	}
	if slices.Contains(keys, "replication.factor") {
		now.Replication = old.Replication
	}
	isIgnored := func(key string) bool { return slices.Contains(keys, key) || slices.Contains(keys, "config") }
	now.Settings = without(now.Settings, func(s inventory.Setting) bool { return isIgnored(s.Key) })
	for _, s := range old.Settings {
		if isIgnored(s.Key) {
			now.Settings = append(now.Settings, s)
			declared.Keys[s.Key] = c.before.declared.Sets(now.Name, s.Key)
		}
	}
	slices.SortFunc(now.Settings, func(a, b inventory.Setting) int { return cmp.Compare(a.Key, b.Key) })
}

// difference returns by how much a count grows, or 0 if a side does not specify it.
func difference(old, now *inventory.Count) int64 {
	if old == nil || now == nil {
		return 0
	}
	return now.N - old.N
}

func sameTopic(a, b *inventory.Topic) bool {
	return difference(a.Partitions, b.Partitions) == 0 && difference(a.Replication, b.Replication) == 0 &&
		sameSettings(a.Settings, b.Settings)
}

func sameSettings(a, b []inventory.Setting) bool {
	return slices.EqualFunc(a, b, func(x, y inventory.Setting) bool { return x.Key == y.Key && x.Value == y.Value })
}
