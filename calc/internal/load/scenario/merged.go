package scenario

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file passes a scenario to [cluster.Merge]. It merges all settings once for each view, and gives each reader a copy.
// A merge reads the input, its [measurements] and [terms], and the merges of earlier scenarios. [Today] and [Offer] come after it.

// Description returns all topics and brokers as they are merged, even if the input is invalid. The caller may change it.
func (s *Scenario) Description() *cluster.Description { return s.mergeAll(false).Description }

// mergeAll merges all settings as a question about one topic or about all does, without reviewing them.
func (s *Scenario) mergeAll(oneTopic bool) *cluster.Merged {
	if !s.remembers() {
		return s.Input.withWarnings(cluster.Merge(s.inputOfAll(oneTopic)))
	}
	return s.Input.withWarnings(s.results.merged.of(oneTopic)())
}

// inputOfAll returns the arguments of that merge.
func (s *Scenario) inputOfAll(oneTopic bool) (cluster.Input, cluster.Options) {
	var o cluster.Options
	if oneTopic {
		o.OfTopic, o.Select = link.IsTopicSetting, func(d *cluster.Description) int { return new(Topic).choose(s, d) }
	}
	if !oneTopic || !s.Input.KafkaDefaults {
		o.Defaults = s.serviceDefaults(&Service{}, s.Input.serviceOptions())
	}
	return s.inputOf(without(s.Input.Settings, isServiceOption), o)
}

// mergeOrTake is [Scenario.merge] for settings without the goals. It takes the result of [Scenario.mergeAll] if that has the same arguments.
func (s *Scenario) mergeOrTake(settings conf.Edits, o cluster.Options) *cluster.Merged {
	hasService := s.Input.ServiceID != "" || s.Input.Inventory.Service != ""
	if !hasService && reflect.ValueOf(o).IsZero() && slices.Equal(settings, withoutGoals(s.Input.Settings)) {
		return s.mergeAll(false)
	}
	return s.merge(settings, o)
}

// Filed returns the merged files, which the scenario shares with its variants.
func (in *Input) Filed() *cluster.Filed { return in.filed }

// merge merges the files with some of the settings.
func (s *Scenario) merge(settings conf.Edits, o cluster.Options) *cluster.Merged {
	return s.Input.withWarnings(cluster.Merge(s.inputOf(settings, o)))
}

// inputOf returns the arguments of such a merge.
func (s *Scenario) inputOf(settings conf.Edits, o cluster.Options) (cluster.Input, cluster.Options) {
	in := s.Input.Input
	settings, isListed := s.withListedSize(settings)
	if isListed {
		in.Used |= inventory.Segments
	}
	in.Settings, o.Series, o.SeriesScope = withoutGoals(s.Input.withDisksCountedOnce(settings)), s.Input.Series, s.Input.SeriesScope
	if s.base != nil && o.Earlier == nil {
		o.Earlier = s.base.measuredSizes(o.Select != nil)
	}
	if s.Input.comparison != nil {
		o.Baseline = s.Input.comparison.baselines.of(o.Select != nil)
	}
	if s.Input.Document != nil {
		o.Edits, in.Settings = s.Input.editsOf(in.Settings)
		o.Complete = func(d *cluster.Description) []*cluster.Problem { return s.completeDocument(d, o.Defaults != nil) }
	} else if sizes := without(in.Settings, func(p conf.Edit) bool { return !resizesDir(p) }); len(sizes) > 0 {
		in.Settings = without(in.Settings, resizesDir)
		o.Complete = func(d *cluster.Description) []*cluster.Problem { return resizeDirs(d, sizes) }
	}
	if s.Input.Defaults != nil {
		o.Described = s.Input.Defaults.Description
	}
	o.Forecast, o.BacklogContinues = s.Input.Forecast, s.Input.backlogContinues
	o.Edits.AddDir = s.Input.AddDir
	o.Edits.ChangesDirs, o.Edits.Disks = s.Input.dirs.isChange, s.Input.dirs.kept
	o.Edits.Later = s.Input.createdLater
	o.Edits.New, o.Edits.Factors, o.Edits.For = s.Input.added, s.Input.factors, s.Input.lasts
	o.Edits.In, _ = s.Input.LoadStarts()
	o.Edits.Restore = cmp.Or(s.Input.restore.found, s.Input.cutLasts())
	if ofTopic := o.OfTopic; ofTopic != nil {
		in.Settings = defaultsFirst(in.Settings) // both kinds then go to the selected topic, where the last one wins
		o.OfTopic = func(key string) bool { return ofTopic(key) && s.Input.isOfSelected(key) }
	}
	o.Cache, o.Filed = s.Input.cache, s.Input.filed
	o.Goals, o.SteadyToday = usage.Goals{Usage: s.Goals.Usage}, s.Goals.SteadyToday
	o.DiskUsage = s.Input.used.DiskUsage
	o.DiskUsage.MayBeOnePartition = s.Input.keepsMeaning
	s.addRules(&o)
	return in, o
}

func (in *Input) withWarnings(m *cluster.Merged) *cluster.Merged {
	m.Warnings = slices.Concat(in.Warnings, m.Warnings)
	return m
}
