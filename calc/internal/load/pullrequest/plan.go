package pullrequest

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
)

// This file has what a Terraform plan says. Its actions replace all that the files suggest about a resource.

// plan has the resources to which a plan gives actions.
type plan []inventory.Resource

func isPlanned(r inventory.Resource) bool { return r.Actions != nil }

// takePlan removes the resources that a plan on the new side decides from both sides, and returns that plan. A plan that both
// sides have is not the one of this change.
func (p *pairing) takePlan(before, after *side) (planned plan, gaps []gap.Gap) {
	stale, decided := map[string]bool{}, map[string]bool{}
	for _, r := range p.now {
		if !isPlanned(r) {
			continue
		}
		if _, known := stale[r.File]; !known {
			stale[r.File] = before.hasContent(after.content(r.File))
		}
		if !stale[r.File] {
			planned = append(planned, r)
			decided[r.Address] = true
		} else if r.Actions[0] != "no-op" {
			gaps = []gap.Gap{{Missing: "the state before the plan", Of: r.File, Next: gap.Advise("a new plan, without --before")}}
		}
	}
	isDecided := func(r inventory.Resource) bool { return isPlanned(r) || decided[r.Address] }
	p.old = without(p.old, isDecided)
	p.now = without(p.now, isDecided)
	return planned, gaps
}

// destroyedClusters returns a departure for each cluster or pool that the plan deletes or replaces.
func (p plan) destroyedClusters() (departures []Departure) {
	for _, r := range p {
		if r.Role == inventory.RoleBrokers && slices.Contains(r.Actions, "delete") {
			departures = append(departures, Departure{Outcome: Replaced, Tool: r.Tool, Pool: shown(r.Address)})
		}
	}
	return departures
}

// follow applies the actions of a topic's resource.
func (c *topicChange) follow(r *inventory.Resource) []Departure {
	isDeclared := c.after.declared.Topics[r.Topic] != nil
	switch {
	case slices.Contains(r.Actions, "delete") && (isDeclared || slices.Contains(r.Actions, "create")):
		return []Departure{{Outcome: Replaced, Tool: r.Tool, Topic: r.Topic}}
	case slices.Contains(r.Actions, "forget") && !isDeclared && c.oldTopics[r.Topic] != nil:
		return c.keep(r, Retained)
	case !isDeclared && c.oldTopics[r.Topic] != nil:
		return c.followRemoval(r)
	case r.Tool == inventory.ToolStrimzi: // the plan only changes the manifest
		return c.alter(r.Topic, r)
	}
	return nil
}

// followRemoval keeps a topic that the plan no longer declares, if Strimzi or the brokers do not delete it. A changed topicName
// also looks like a removal. Strimzi refuses it, so the topic stays under its old name.
func (c *topicChange) followRemoval(r *inventory.Resource) []Departure {
	old := c.before.strimziResource(func(m inventory.Resource) bool { return m.Topic == r.Topic })
	if old != nil && slices.Contains(r.Actions, "update") { // the manifest stays, with another topicName
		if now := c.after.strimziResource(func(m inventory.Resource) bool { return m.Address == old.Address }); now != nil && !old.Unmanaged {
			refused := c.keep(r, NameRefused)
			refused[0].To = now.Topic
			return refused
		}
	}
	// Retained alone may come from an annotation for Helm or Argo CD, which Terraform ignores.
	if c.keepsTopics || old != nil && old.Unmanaged && old.Retained {
		return c.keep(r, Retained)
	}
	return nil
}

// strimziResource returns the first manifest of Strimzi that matches, or nil.
func (s *side) strimziResource(matches func(inventory.Resource) bool) *inventory.Resource {
	all, _ := s.resources()
	for _, r := range all {
		if r.Tool == inventory.ToolStrimzi && !isPlanned(r) && matches(r) {
			return &r
		}
	}
	return nil
}

// NextStep returns how to find out what a tool does with a change.
func NextStep(tool inventory.Tool) gap.Next {
	if tool == inventory.ToolTerraform {
		return gap.Advise("the plan (terraform show -json), or check that it replaces nothing")
	}
	return gap.Do("check that no topic, volume or controller loses data or fills up")
}
