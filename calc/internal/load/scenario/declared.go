package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file tells what manifests and configs declare, what they leave to the user, and what only the files themselves can say.

// Declarations is what some files state, before it is merged with other files.
type Declarations struct {
	Broker map[string]bool // the keys of broker settings
	Topics map[string]*DeclaredTopic
}

// DeclaredTopic is what some files state about a topic.
type DeclaredTopic struct {
	Keys       map[string]bool
	Partitions int64           // 0 if no file states it
	File       *inventory.File // the last one
}

// DeclaredIn returns what some files state.
func DeclaredIn(files []inventory.File) Declarations {
	all := Declarations{map[string]bool{}, map[string]*DeclaredTopic{}}
	for i := range files {
		f := &files[i]
		if f.Document == nil || f.Document.Err != nil || f.Document.Config == nil {
			continue
		}
		read := &f.Document.Config.Read
		for key := range read.Broker {
			all.Broker[key] = true
		}
		for k := range read.Topics {
			topic := &read.Topics[k]
			t := all.Topics[topic.Name]
			if t == nil {
				t = &DeclaredTopic{Keys: map[string]bool{}}
				all.Topics[topic.Name] = t
			}
			if t.File = f; topic.Partitions != nil {
				t.Partitions = *topic.Partitions
			}
			for key := range topic.Config {
				t.Keys[key] = true
			}
		}
	}
	return all
}

// Sets reports whether the files set a key for a topic.
func (d Declarations) Sets(topic, key string) bool {
	t := d.Topics[topic]
	return t != nil && t.Keys[key]
}

// AffectsSize reports whether a key is that of a simulated setting.
func AffectsSize(key string) bool {
	row, _, ok := core.SettingOf(key)
	return ok && row.Followed && row.Group != core.NoEffect
}

// editing returns a copy of the scenario whose inventory, with its list of topics, may be changed.
func (s *Scenario) editing() *Scenario {
	edited, inv := s.With(nil, nil), *s.Input.Inventory
	inv.Topics, edited.Input.Inventory = slices.Clone(inv.Topics), &inv
	return edited
}

// TopicNames returns the names of the topics in the scenario's files.
func (s *Scenario) TopicNames() map[string]bool {
	names := map[string]bool{}
	for _, t := range s.merge(nil, cluster.Options{AsEntered: true}).Description.Topics {
		names[t.Name] = true
	}
	return names
}

// OnlyDeclares reports whether the files are manifests or configs, without any output of a running cluster.
func (in *Input) OnlyDeclares() bool {
	if !in.Inventory.OnlyDeclares() {
		return false
	}
	extracts, err := in.Extracts()
	return err == nil && in.onlyConfigures(extracts)
}

// onlyConfigures reports whether the files, which have some extracts, show nothing but settings.
func (in *Input) onlyConfigures(extracts []inventory.Source) bool {
	return !in.HasRows && !in.Inventory.Measures() &&
		!slices.ContainsFunc(extracts, func(f inventory.Source) bool { return !extract.Settings.Is(f.Data) })
}

// gapsOnceCompleted returns the gaps that remain when the user has entered what such files need not have: the throughputs, and the brokers,
// the disks and the topics if they show none. A topic without a throughput lacks nothing else.
func (s *Scenario) gapsOnceCompleted(shown Link) []gap.Gap {
	entered := conf.Edits{conf.Brokers.ToText(someBrokers), conf.Disk.ToText("1TB")}
	entered = without(entered, func(p conf.Edit) bool { return shown.Shared.Get(p.Key) != "" || s.Input.Settings.Has(p.Key) })
	if !s.Input.Inventory.Measures() {
		entered = entered.With("topic.produce", "1MB/s")
	}
	if len(s.Input.Inventory.Topics) == 0 {
		entered = entered.With("partitions", "1").With("replication.factor", "1")
	}
	return s.With(nil, entered).Omissions(Plan{}).Gaps
}

// someBrokers stands in for a count that nobody has entered yet. It suits any usual number of replicas or racks.
const someBrokers = "12"

// lacksCounts reports whether the files leave the partitions or the replicas of some topic open.
func (s *Scenario) lacksCounts() bool {
	l, _, _ := s.Link() // an invalid value is no gap
	return slices.ContainsFunc(s.gapsOnceCompleted(l), func(g gap.Gap) bool { return slices.Contains(planfile.CountKeys, g.Next.Key) })
}

// LinkLosesGaps reports whether the files leave something open that [Scenario.Link] cannot express. Its answer could then be ok where
// theirs is not. A link marks an unknown retention time, repeats the invalid value of a setting, and asks for missing brokers and disks.
func (s *Scenario) LinkLosesGaps() bool {
	_, problems := s.Input.Inventory.Review(inventory.Use{Overrides: s.Input.Settings})
	if slices.ContainsFunc(problems, func(p inventory.Problem) bool { _, _, isSetting := core.SettingOf(p.Key); return !isSetting }) {
		return true
	}
	l, _, _ := s.Link()
	return slices.ContainsFunc(s.gapsOnceCompleted(l), func(g gap.Gap) bool {
		return !slices.ContainsFunc(l.Topics, func(t link.FurtherTopic) bool {
			return t.Name != "" && t.Name == g.Of && g.Next.Key == "retention.ms" && t.Origins.Lists(link.Unknown, g.Next.Key)
		})
	})
}
