package scan

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/output/advice"
	"github.com/partsize/partsize/calc/inventory"
)

// This file gives package advice the facts that its rules need.

// printer builds the commands of findings. They delete nothing.
func (m *model) printer() advice.Printer {
	return advice.Printer{Server: m.BootstrapServer, CommandConfig: m.in.CommandConfig}
}

// printer builds the commands that --free has asked for.
func (p *planner) printer() advice.Printer {
	printer := p.model.printer()
	printer.MayDelete = true
	return printer
}

func (m *model) tool(program string, args ...string) string {
	return m.printer().Tool(program, args...)
}

// alter adds a config change to a finding, with its side effects and its way back.
func (m *model) alter(f *Finding, t *snapshot.Topic, changes ...calc.Pair) {
	if a, ok := m.printer().Alter(m.adviceOn(t), "", changes...); ok {
		f.Next, f.Commands, f.Undo = sentences(f.Next, a.Note()), a.Commands, a.Undo
	}
}

func (m *model) adviceOn(t *snapshot.Topic) advice.Topic {
	return advice.Topic{Name: t.Name, Values: m.TopicConfig(t), Overrides: t.Config, Unknown: m.unknownStorage(t)}
}

// foreignKey matches the settings of other products' tiered storage.
var foreignKey = regexp.MustCompile(`^(?:confluent\.tier\.|redpanda\.(?:remote|storage)\.|diskless\.|inkless\.)`) //text:no

// unknownStorage returns why it is unknown what a deletion would remove from a topic, or "".
func (m *model) unknownStorage(t *snapshot.Topic) string {
	reason := m.UnmodeledTiering(t)
	// The readers of files drop such a setting with a warning, which does not name the topic.
	warnings := m.in.Inventory.Warnings
	if i := slices.IndexFunc(warnings, func(n inventory.Notice) bool { return foreignKey.MatchString(n.Key) }); i >= 0 && reason == "" {
		reason = warnings[i].Key
	}
	switch {
	case reason != "":
		return fmt.Sprintf("tiered storage that Partsize does not model (%s)", reason)
	case !t.KnowsConfig("cleanup.policy") || !t.KnowsConfig("retention.ms") || !t.KnowsConfig("remote.storage.enable"):
		return notRead
	}
	return ""
}

// lacks reports whether the snapshot has a gap of some kinds.
func (m *model) lacks(kinds ...string) bool {
	return slices.ContainsFunc(m.Gaps, func(g snapshot.Gap) bool { return slices.Contains(kinds, g.What) })
}

// sawAllBrokers reports whether no broker is stopped or unreachable.
func (m *model) sawAllBrokers() bool {
	return !m.lacks(snapshot.GapBroker) && !slices.ContainsFunc(m.Brokers, func(b snapshot.Broker) bool {
		return b.State == snapshot.Stopped || b.State == snapshot.Unreachable
	})
}

// sawAllGroups reports whether every committed offset was read. Each broker knows only the groups that it coordinates.
func (m *model) sawAllGroups() bool {
	offsets := m.Topic("__consumer_offsets")
	return m.sawAllBrokers() && !m.lacks(snapshot.GapGroups) && (offsets == nil || leaderless(offsets) == nil)
}

func (m *model) reassignments() advice.Reassignments {
	for _, t := range m.Topics {
		if slices.ContainsFunc(t.Partitions, func(p snapshot.Partition) bool { return len(p.Adding)+len(p.Removing) > 0 }) {
			return advice.Running
		}
	}
	if m.lacks(snapshot.GapReassignments) {
		return advice.NotRead
	}
	return advice.NoneRunning
}
