package scenario

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// LinkDefaults is what a link's Cluster view adds to files, which define the brokers and the topics.
type LinkDefaults struct {
	Description *cluster.Description // the defaults of all topics, and the steps; incomplete if there are problems
	Problems    []FormProblem
	Warnings    []string
}

// addLinkDefaults adds the defaults and the steps of a link, unless a file is a description.
func (r *reader) addLinkDefaults(state link.State) {
	options := state.Options
	r.in.Defaults = defaultsOfLink(state)
	r.in.Warnings = slices.Concat(r.in.Warnings, r.in.Defaults.Warnings)
	r.in.rules = rulesOfLink(options)
	r.in.Settings = slices.Concat(goalsOfLink(options), r.in.Settings)
	for _, p := range r.in.Defaults.Problems {
		r.in.Problems = append(slices.Clip(r.in.Problems), &units.FieldError{Key: p.Field, Problem: p.Text})
	}
	r.in.DirSize, r.in.Feed = options.Get(link.ClusterSize), options.Get(link.ClusterFeed)
}

func defaultsOfLink(state link.State) *LinkDefaults {
	d := &cluster.Description{Internal: true, Seed: 1}
	defaults := &LinkDefaults{Description: d}
	f := &form{options: state.Options}
	main, err := core.NewScenario(state.Settings)
	if err != nil {
		f.check(field{}, err)
		defaults.Problems = f.problems
		return defaults
	}
	if state.Settings.IsSet("kafka.version") {
		d.Version = main.Version()
	}
	if state.Settings.IsSet("horizon") {
		d.Horizon = main.Horizon()
	}
	for _, p := range state.Pairs().Without(keyset.DefinedByFiles...) {
		if _, _, known := core.SettingOf(p.Key); known && cluster.OwnKey(p.Key) {
			defaults.Warnings = append(defaults.Warnings, fmt.Sprintf("The Cluster view ignores %s.", p.Key))
		} else if known {
			d.Settings = append(d.Settings, p)
		}
	}
	for _, key := range []string{link.ClusterDirs, link.ClusterFiles, link.ClusterMaps} {
		f.options = f.options.With(key, link.ClusterOption(state.Options, key))
	}
	f.dirs = int(f.integer(f.option(link.ClusterDirs), 1, cluster.MaxCountedDirs))
	f.dirSize = f.size(f.option(link.ClusterSize))
	f.addOptions(d)
	defaults.Problems = f.problems
	return defaults
}
