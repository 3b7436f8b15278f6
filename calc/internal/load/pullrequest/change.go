// Package pullrequest applies a change to the files of a cluster as their tools would, and returns the cluster before and after it.
// A Terraform plan decides what applies (plan.go), or else the table in harmless.go.
package pullrequest

import (
	"cmp"
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Change is a cluster before and after its files change. After is what their tools leave behind.
type Change struct {
	Before, After *scenario.Cluster
	Departures    []Departure
	// Rebalances reports that an operator moves replicas to added brokers.
	Rebalances bool
	// Relocates reports that a reassignment empties brokers or log directories of the running cluster, which After then lacks.
	Relocates bool
	// Drift has the values of the old files in whose place Before has those of the running cluster.
	Drift    Drift
	Warnings []string
	// Gaps are input that changes and is not applied, or that can hide a change.
	Gaps []gap.Gap
	// Standing are the gaps of both sides, such as a value on which the files disagree. They matter only if something changes.
	Standing []gap.Gap
	// OfOthers are the files that neither side reads. They matter only if the change can add to the disks.
	OfOthers []gap.Gap
	// HidesCut reports that a setting overrides a change which can delete records.
	HidesCut bool
	// Undeclared reports that the brokers may have created topics which the input does not show.
	Undeclared bool

	before, after *side
	resized       bool               // After has another number of brokers than the running cluster
	requests      []provider.Request // both sides for their service; nil without one

	// These are for [Change.Sides].
	measured                    *inventory.Inventory // that of after, with today's partitions of the repartitioned topics
	repartitioned               map[string]bool
	brokersBefore, brokersAfter usage.Cluster          // as the files have them, without what a service makes of the disks
	brokersMerged               []placement.BrokerSpec // brokersAfter without [Change.resizeRunning]
}

// Apply returns the cluster with each of two versions of its files. The scenario itself is the input that applies to both,
// such as the settings and the state of the running cluster. The error is as in [scenario.Scenario.Cluster].
func Apply(s *scenario.Scenario, oldFiles, newFiles []cluster.File) (*Change, error) {
	oldFiles, newFiles, state := separateState(withPriorStates(oldFiles, newFiles), newFiles)
	running := s
	if state != nil {
		running = withFiles(s.Input, state, nil).Scenario()
	}
	oldInput, newInput := withFiles(s.Input, state, oldFiles), withFiles(s.Input, state, newFiles)
	if typed, hasUsage := s.AsMeasured(); hasUsage {
		today := asRunning(typed, state, oldFiles, running).AsToday()
		oldInput.TakeUsageOf(today)
		newInput.TakeUsageOf(today)
	}
	old := oldInput.Scenario()
	changed := old.With(nil, nil) // a change of old, because sizes were measured with the old settings
	changed.Input = newInput.Scenario().Input
	before, after := newSide(old, oldFiles), newSide(changed, newFiles)
	after.isAfter = true
	after.keepPoolOrder(before)
	after.keepZones(before)
	before.excuseUnchanged(after)
	after.excuseUnchanged(before)
	common := fillUnresolved(before, after)

	paired := pairResources(before, after)
	planned, stale := paired.takePlan(before, after)
	resources := paired.changes()
	declaredDefaults := before.scenario.Input.Inventory.Broker
	drift := before.takeRunningValues(running)
	after.keepRunningDefaults(before, declaredDefaults, paired.now)
	c := &Change{
		Departures: slices.Concat(planned.destroyedClusters(), after.applyTopicChanges(before, paired, planned, drift),
			after.refuseStorage(before, resources), after.keepFixedVolumes(before)),
		Undeclared: len(after.running) == 0 && !turnsOff(paired.now, "auto.create.topics.enable"),
		Rebalances: slices.ContainsFunc(paired.now, func(r inventory.Resource) bool { return r.Rebalances }),
		before:     before, after: after,
	}
	c.Drift = drift.without(common)
	kept, ignored := after.keepIgnored(before, paired.now)
	after.removeSettings(before)
	c.Departures = slices.Concat(c.Departures, kept, after.untieredBrokers(before))
	after.resizeVolumes(before)
	measured := *after.scenario.Input.Inventory
	c.repartitioned = after.repartition(before)
	c.measured = withCountsOf(before.scenario.Input.Inventory, measured, c.repartitioned)
	before.dropSettingsOfMissingTopics(after)
	after.dropSettingsOfMissingTopics(before)

	var oldErr, newErr error
	c.Before, oldErr = before.scenario.Cluster()
	c.After, newErr = after.scenario.Cluster()
	defined := definitionsOf(before, after)
	hidden := cmp.Or(kustomizeChanges(before, after), hiddenChanges(defined))
	if hidden == nil { // otherwise they describe a merge that must not be used
		c.Warnings = after.warningsOf(c.Before, c.After)
	}
	if err := distinctProblems(errors.Join(newErr, oldErr, hidden)); err != nil {
		return c, err
	}
	c.Before.Description.Topics = before.existing(c.Before, after)
	c.After.Description.Topics = after.existing(c.After, before)
	c.brokersMerged = c.After.Description.Brokers
	c.resizeRunning()
	c.brokersBefore, c.brokersAfter = cluster.BrokersOf(c.Before.Description), cluster.BrokersOf(c.After.Description)
	cluster.Align(c.Before.Description, c.After.Description)
	if len(c.Before.Description.Topics)+len(c.After.Description.Topics) == 0 && !before.hasBrokers() && !after.hasBrokers() {
		return c, cluster.InputError("", "no topics or brokers were found before or after the change; specify the files that declare them")
	}
	c.Departures = append(c.Departures, c.refusals()...)
	stays := func(topic string) bool {
		if topic == "" {
			return before.hasBrokers() && after.hasBrokers()
		}
		return before.declared.Topics[topic] != nil && after.declared.Topics[topic] != nil
	}
	overridden, disagreement := overrides(defined, common, stays)
	c.HidesCut = slices.ContainsFunc(defined, func(d definition) bool { return d.isEdited(stays) && d.mayCut() && d.overridingKey(common) != "" })
	lost := lostStorage(before.scenario.Input.Inventory, after.scenario.Input.Inventory, paired.old, cluster.BrokersOf(c.After.Description).Balanced)
	unread := unaccounted(resources)
	oneSided, twoSided := splitNotices(before.noticesOf(c.Before), after.noticesOf(c.After))
	// A gap that names a field says more than one about its file.
	unnamed := without(s.GapsOf(oneSided, scenario.Plan{}), func(g gap.Gap) bool {
		return !g.Loses && slices.ContainsFunc(unread, func(named gap.Gap) bool { return scenario.BaseName(named.Of) == scenario.BaseName(g.Of) })
	})
	c.Gaps = slices.Concat(stale, unread, ignored, overridden, lost, unnamed, reducedAutoscaling(c.Before, c.After))
	if planned == nil {
		c.Gaps = append(c.Gaps, serviceChanges(before.scenario.Input.Inventory, after.scenario.Input.Inventory)...)
	}
	c.Standing = slices.Concat(disagreement, s.GapsOf(without(twoSided, isOfOthers), scenario.Plan{}))
	for _, g := range before.scenario.Today().StartingSizeGaps() {
		g.If = "" // that would ask for the size before --with
		c.Standing = append(c.Standing, g)
	}
	c.OfOthers = s.GapsOf(without(twoSided, func(n inventory.Notice) bool {
		return !isOfOthers(n) || len(after.running) > 0 && after.own[n.File] // the cluster shows what that file has done
	}), scenario.Plan{})
	for i := range c.OfOthers {
		if len(after.running) == 0 {
			c.OfOthers[i].Next = gap.Advise("a snapshot of partsize scan")
		}
	}
	return c, nil
}

// distinctProblems returns the problems of an error, each once.
func distinctProblems(err error) error {
	var problems []error
	seen := map[string]bool{}
	for _, p := range cluster.ProblemsOf(err) {
		if !seen[p.Error()] {
			seen[p.Error()] = true
			problems = append(problems, p)
		}
	}
	return errors.Join(problems...)
}

func (s *side) hasBrokers() bool {
	return s.scenario.Input.Inventory.HasBroker || len(s.scenario.Input.Inventory.Pools) > 0
}

// side is the scenario with one version of the files.
type side struct {
	scenario *scenario.Scenario
	isAfter  bool
	own      map[string]bool       // the names of its own files
	running  map[string]bool       // the names of the common files that show the running cluster
	files    []inventory.File      // all others
	declared scenario.Declarations // by files
}

// withFiles returns an input with more files, whose scenario knows their resources.
func withFiles(in scenario.Input, state, files []cluster.File) scenario.Input {
	in.Files = slices.Concat(in.Files, state, files)
	in.Inventory = nil
	if read := in.Read; read != nil {
		in.Read = func(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
			options.Resources = true
			return read(sources, options)
		}
	}
	return in
}

// asRunning returns the scenario of [withFiles], with the values of the running cluster in place of those of the files.
func asRunning(in scenario.Input, state, files []cluster.File, running *scenario.Scenario) *scenario.Scenario {
	s := withFiles(in, state, files).Scenario()
	if len(running.Input.Files) == 0 {
		return s
	}
	newSide(s, files).takeRunningValues(running)
	in.Files, in.Inventory = s.Input.Files, s.Input.Inventory
	return in.Scenario()
}

func newSide(s *scenario.Scenario, files []cluster.File) *side {
	s.EditInPlace()
	side := &side{scenario: s, own: map[string]bool{}, running: map[string]bool{}}
	for _, f := range files {
		side.own[f.Name] = true
	}
	for _, f := range side.scenario.Input.Inventory.Files {
		if !side.own[f.Name] && showsRunningCluster(f.Format) {
			side.running[f.Name] = true
		} else {
			side.files = append(side.files, f)
		}
	}
	side.declared = scenario.DeclaredIn(side.files)
	return side
}

// keepZones gives a cluster on Amazon MSK the zones that it has today, if the reader has derived them from the new number of brokers.
func (s *side) keepZones(before *side) {
	inv, old := s.scenario.Input.Inventory, before.scenario.Input.Inventory
	isAssumed := slices.ContainsFunc(inv.Unknown, func(u inventory.Unknown) bool { return u.Key == "racks" })
	if isAssumed && inv.Service == "amazon-msk" && old.Service == inv.Service && old.Racks != nil {
		inv.Racks = old.Racks
	}
}

// removeSettings removes the settings that the running cluster has because the old files declared them.
func (s *side) removeSettings(before *side) {
	inv := s.scenario.Input.Inventory
	removedFromBroker := func(key string) bool { return before.declared.Broker[key] && !s.declared.Broker[key] }
	inv.Broker = without(inv.Broker, func(b inventory.Setting) bool { return s.running[b.File] && removedFromBroker(b.Key) })
	for i := range inv.Topics {
		t := &inv.Topics[i]
		t.Settings = without(t.Settings, func(v inventory.Setting) bool {
			if v.Inherited != nil {
				return s.running[v.File] && removedFromBroker(v.Inherited.Key)
			}
			return s.running[v.File] && (before.declared.Sets(t.Name, v.Key) && !s.declared.Sets(t.Name, v.Key) || s.changesDefault(before, v))
		})
	}
}

// changesDefault reports whether a listed config is the brokers' old default, and the change alters that. kafka-topics.sh prints
// such a default like an override, unless the brokers have it in hours or minutes.
func (s *side) changesDefault(before *side, v inventory.Setting) bool {
	row, _, _ := core.SettingOf(v.Key)
	if v.Origin != kafkaconf.OriginUnclear || len(row.Inherits) == 0 {
		return false
	}
	key := row.Inherits[0].Key
	return before.brokerValue(key) == v.Value && s.brokerValue(key) != v.Value
}

// repartition removes the replicas of the topics whose partition count changes from that of the running cluster. A
// merge would restore the partitions that they lose, and report those that they gain as not measured. It returns those topics.
func (s *side) repartition(before *side) map[string]bool {
	inv := s.scenario.Input.Inventory
	inv.Topics = slices.Clone(inv.Topics)
	running := listedCountsOf(inv.Sizes)
	changed := map[string]bool{}
	for i := range inv.Topics {
		t := &inv.Topics[i]
		now, old := s.declared.Topics[t.Name], before.declared.Topics[t.Name]
		if now == nil || now.Partitions == 0 || old != nil && old.Partitions == now.Partitions {
			continue
		}
		if listed := running[t.Name]; now.Partitions != max(listed.partitions, int64(len(t.Replicas))) {
			t.Replicas, changed[t.Name] = nil, true
			if t.Replication == nil && listed.replication > 0 { // only the sizes show it
				t.Replication = &inventory.Count{N: listed.replication}
			}
		}
	}
	// A merge would take the space of those replicas for other data, which is not part of the capacity.
	type dirID struct {
		broker int32
		path   string
	}
	unlisted := map[dirID]units.Bytes{}
	for _, size := range inv.Sizes {
		if changed[size.Topic] && size.Broker != nil {
			unlisted[dirID{*size.Broker, size.Dir}] += size.Bytes
		}
	}
	inv.LogDirs = slices.Clone(inv.LogDirs)
	for i, dir := range inv.LogDirs {
		if dir.Usable > 0 { // otherwise it is unknown
			inv.LogDirs[i].Usable = min(dir.Usable+unlisted[dirID{dir.Broker, dir.Path}], max(dir.Total, dir.Usable))
		}
	}
	inv.Sizes = without(inv.Sizes, func(size inventory.Size) bool { return changed[size.Topic] })
	return changed
}

// dropSettingsOfMissingTopics removes the user's settings for topics that only the other side has.
func (s *side) dropSettingsOfMissingTopics(other *side) {
	if !slices.ContainsFunc(s.scenario.Input.Settings, isForOneTopic) {
		return
	}
	own, others := s.scenario.TopicNames(), other.scenario.TopicNames()
	s.scenario.Input.Settings = without(s.scenario.Input.Settings, func(p conf.Edit) bool {
		name := p.Topic
		return isForOneTopic(p) && !own[name] && others[name]
	})
}

func isForOneTopic(p conf.Edit) bool { return p.Topic != "" }

// existing returns the topics of a side's cluster that exist on that side. The common input may also mention topics that
// the change adds or deletes.
func (s *side) existing(c *scenario.Cluster, other *side) []cluster.Topic {
	running := map[string]bool{}
	for _, t := range s.scenario.Input.Inventory.Topics {
		running[t.Name] = t.Live
	}
	definedBySettings := len(s.scenario.Input.Inventory.Topics)+len(s.scenario.Input.Inventory.Rates)+len(s.scenario.Input.Inventory.Sizes) == 0
	return without(c.Description.Topics, func(t cluster.Topic) bool {
		switch {
		case cluster.IsDiskUsage(&t):
			return false
		case definedBySettings && t.Place.File == "":
			return len(other.scenario.Input.Inventory.Topics) > 0
		case s.declared.Topics[t.Name] != nil || other.declared.Topics[t.Name] == nil || s.own[t.Place.File]:
			return false
		}
		return s.isAfter || !running[t.Name] && t.Present == nil
	})
}

// without returns a copy of a list without some of its items.
func without[T any](items []T, remove func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), remove)
}
