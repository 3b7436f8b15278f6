package scenario

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/gap"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/inventory"
)

// Change is a cluster before and after its files change.
type Change struct {
	Before, After *Cluster
	Warnings      []string
	// Gaps are input that can hide a change, such as the topics of a second cluster.
	Gaps []gap.Gap
	// Overridden has a value on which the files disagree. It matters only if something changes.
	Overridden []gap.Gap
}

// Change returns the cluster with each of two versions of its files. The scenario itself is the input that applies to both,
// such as the settings and the state of the running cluster. The error is as in [Scenario.Cluster].
func (s *Scenario) Change(oldFiles, newFiles []cluster.File) (*Change, error) {
	oldFiles, newFiles, state := separateState(oldFiles, newFiles)
	old := s.withFiles(state, oldFiles)
	changed := old.With(nil, nil) // a change of old, because sizes were measured with the old settings
	changed.Input = s.withFiles(state, newFiles).Input
	before, after := newSide(old, oldFiles), newSide(changed, newFiles)
	after.isAfter = true
	after.removeSettings(before)
	after.repartition(before)
	after.resizeVolumes(before)
	before.dropSettingsOfMissingTopics(after)
	after.dropSettingsOfMissingTopics(before)

	c := &Change{}
	var oldErr, newErr error
	c.Before, oldErr = before.Cluster()
	c.After, newErr = after.Cluster()
	c.Warnings = mergeWarnings(without(c.After.Warnings, after.overridesRunning), c.Before.Warnings)
	oldValues, newValues := before.definitions(), after.definitions()
	hidden := cmp.Or(kustomizeChanges(before, after), hiddenChanges(oldValues, newValues))
	if hidden != nil {
		c.Warnings = nil // they describe a merge that must not be used
	}
	var problems []error
	seen := map[string]bool{}
	for _, p := range cluster.ProblemsOf(errors.Join(newErr, oldErr, hidden, unreadChanges(before, after))) {
		if !seen[p.Error()] {
			seen[p.Error()], problems = true, append(problems, p)
		}
	}
	if problems != nil {
		return c, errors.Join(problems...)
	}
	c.Before.Topics, c.After.Topics = before.existing(c.Before, after), after.existing(c.After, before)
	if len(c.Before.Topics)+len(c.After.Topics) == 0 && !before.hasBrokers() && !after.hasBrokers() {
		return c, InputError("", "no topics or brokers were found before or after the change; specify the files that declare them")
	}
	c.Gaps, c.Overridden = overrides(oldValues, newValues, s.Settings)
	c.Gaps = append(c.Gaps, lostStorage(before.Inventory.Pools, after.Inventory.Pools)...)
	if slices.ContainsFunc(c.Warnings, func(w string) bool {
		_, why, skipped := strings.Cut(w, " is not applied; ") //text:no
		// A key that its Helm chart ignores is not missing.
		return skipped && !strings.Contains(why, " chart ") || strings.HasSuffix(w, " specify it as an argument") //text:no
	}) {
		c.Gaps = append(c.Gaps, gap.Gap{Missing: "the resources that the warnings name"})
	}
	return c, nil
}

func (s *side) hasBrokers() bool { return s.Inventory.HasBroker || len(s.Inventory.Pools) > 0 }

// side is the scenario with one version of the files.
type side struct {
	*Scenario
	isAfter  bool
	own      map[string]bool  // the names of its own files
	running  map[string]bool  // the names of the common files that show the running cluster
	files    []inventory.File // all others
	declared declarations     // by files
}

// withFiles returns a new scenario that has the input of s and more files.
func (s *Scenario) withFiles(state, files []cluster.File) *Scenario {
	in := s.Input
	in.Files, in.Inventory = slices.Concat(in.Files, state, files), nil
	return Load(in)
}

func newSide(s *Scenario, files []cluster.File) *side {
	side := &side{Scenario: s, own: map[string]bool{}, running: map[string]bool{}}
	for _, f := range files {
		side.own[f.Name] = true
	}
	for _, f := range side.Inventory.Files {
		if !side.own[f.Name] && showsRunningCluster(f.Format) {
			side.running[f.Name] = true
		} else {
			side.files = append(side.files, f)
		}
	}
	side.declared = declaredIn(side.files)
	return side
}

// removeSettings removes the settings that the running cluster has because the old files declared them.
func (s *side) removeSettings(before *side) {
	inv := s.Inventory
	removedFromBroker := func(key string) bool { return before.declared.broker[key] && !s.declared.broker[key] }
	inv.Broker = without(inv.Broker, func(b inventory.Setting) bool { return s.running[b.File] && removedFromBroker(b.Key) })
	for i := range inv.Topics {
		t := &inv.Topics[i]
		t.Settings = without(t.Settings, func(v inventory.Setting) bool {
			if v.Inherited != nil {
				return s.running[v.File] && removedFromBroker(v.Inherited.Key)
			}
			return s.running[v.File] && before.declared.sets(t.Name, v.Key) && !s.declared.sets(t.Name, v.Key)
		})
	}
}

// repartition removes the replicas of the topics whose partition count changes from that of the running cluster. A
// merge would restore the partitions that they lose, and report those that they gain as not measured.
func (s *side) repartition(before *side) {
	inv := s.Inventory
	running := map[string]int64{}
	for _, size := range inv.Sizes {
		running[size.Topic] = max(running[size.Topic], int64(size.Partition)+1)
	}
	changed := map[string]bool{}
	for i := range inv.Topics {
		t := &inv.Topics[i]
		now, old := s.declared.topics[t.Name], before.declared.topics[t.Name]
		if now == nil || now.partitions == 0 || old != nil && old.partitions == now.partitions {
			continue
		}
		if now.partitions != max(running[t.Name], int64(len(t.Replicas))) {
			t.Replicas, changed[t.Name] = nil, true
		}
	}
	inv.Sizes = without(inv.Sizes, func(size inventory.Size) bool { return changed[size.Topic] })
}

// resizeVolumes lets volume sizes that the change declares replace those of the running cluster.
func (s *side) resizeVolumes(before *side) {
	old, _ := before.Inventory.SmallestVolume()
	if now, ok := s.Inventory.SmallestVolume(); !ok || old.Bytes == 0 || old.Bytes == now.Bytes {
		return
	}
	s.Inventory.LogDirs = slices.Clone(s.Inventory.LogDirs)
	for i := range s.Inventory.LogDirs {
		s.Inventory.LogDirs[i].Total, s.Inventory.LogDirs[i].Usable = 0, 0
	}
}

// dropSettingsOfMissingTopics removes the user's settings for topics that only the other side has.
func (s *side) dropSettingsOfMissingTopics(other *side) {
	if !slices.ContainsFunc(s.Settings, isForOneTopic) {
		return
	}
	own, others := s.topicNames(), other.topicNames()
	s.Settings = without(s.Settings, func(p calc.Pair) bool {
		name, _, _ := strings.Cut(p.Key, ":")
		return isForOneTopic(p) && !own[name] && others[name]
	})
}

func isForOneTopic(p calc.Pair) bool { return strings.Contains(p.Key, ":") }

func (s *side) topicNames() map[string]bool {
	names := map[string]bool{}
	for _, t := range s.merge(nil, cluster.Options{}).Topics {
		names[t.Name] = true
	}
	return names
}

// existing returns the topics of a side's cluster that exist on that side. The common input may also mention topics that
// the change adds or deletes.
func (s *side) existing(c *Cluster, other *side) []cluster.Topic {
	running := map[string]bool{}
	for _, t := range s.Inventory.Topics {
		running[t.Name] = t.Live
	}
	definedBySettings := len(s.Inventory.Topics)+len(s.Inventory.Rates)+len(s.Inventory.Sizes) == 0
	return without(c.Topics, func(t cluster.Topic) bool {
		switch {
		case definedBySettings && t.Place.File == "":
			return len(other.Inventory.Topics) > 0
		case s.declared.topics[t.Name] != nil || other.declared.topics[t.Name] == nil || s.own[t.Place.File]:
			return false
		}
		return s.isAfter || !running[t.Name] && t.Present == nil
	})
}

// overridesRunning reports whether a warning says that a file differs from the running cluster, as every change does.
func (s *side) overridesRunning(warning string) bool {
	for file := range s.running {
		if strings.Contains(warning, " overrides the value ") && strings.HasSuffix(warning, " from "+file) {
			return true
		}
	}
	return false
}

// mergeWarnings returns the warnings of the new files, and those of the old files that differ in more than their place.
func mergeWarnings(after, before []string) []string {
	text := func(warning string) string {
		if place, rest, ok := strings.Cut(warning, ": "); ok && !strings.Contains(place, " ") {
			return rest
		}
		return warning
	}
	seen := map[string]bool{}
	for _, w := range after {
		seen[text(w)] = true
	}
	return slices.Concat(after, without(before, func(w string) bool { return seen[text(w)] }))
}
