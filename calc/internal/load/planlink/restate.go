package planlink

import (
	"cmp"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
)

// restated returns a link with the same answer, in the keys that a plan has. Any other view stays as it is.
func restated(state link.State) link.State {
	switch state.Options.Get(link.View) {
	case link.ClusterView:
		state = withClusterAsScenario(state.ClusterState())
	case link.ServiceView:
		state = state.ShareTopics(link.ServiceList)
	case link.SizingView:
	default:
		return state
	}
	if row, err := strconv.Atoi(state.Options.Get(mainRow)); err == nil {
		state = state.WithMainTopic(row-1).With(mainRow, "")
	}
	return withCountedDirs(state)
}

// withClusterAsScenario makes the topics and brokers that only link.ClusterView uses those of the scenario.
func withClusterAsScenario(state link.State) link.State {
	if state.Options.Get(link.ClusterSource) != link.FromScenario {
		state = withDefaultsOfCreatedTopics(state).With(link.ClusterTopics, link.ClusterOption(state.Options, link.ClusterTopics))
		state.Options = state.Options.Without(link.InstanceKeys...).Without("placement", logDirs) // a separate cluster ignores them
		state = state.AdoptCluster().With(link.ClusterSource, link.FromScenario)
		state = state.With(spreadOption, "none") // it has the defaults of a description, and keeps its order
	}
	state = withCountedDirs(state)
	if brokers := state.Options.Get(link.ClusterBrokers); brokers != "" {
		state.Settings.PutText(conf.Brokers, brokers) // the question reports invalid values
	}
	if size := state.Options.Get(link.ClusterSize); size != "" && planfile.DiskSizes(size) == nil {
		state.Settings.PutText(conf.Disk, ScaledSize(size, sharingDirs(state.Options), 1))
		state = state.With(link.ClusterSize, "")
	}
	return state.With(link.ClusterBrokers, "")
}

// withDefaultsOfCreatedTopics adds a step after each that creates a topic in a separate cluster, where the main topic's
// settings are the defaults of all.
func withDefaultsOfCreatedTopics(state link.State) link.State {
	defaults, _ := link.SplitSettings(state.Pairs().Without(keyset.Measurement...).Without("produce", "topic.produce", nameKey, "topic.id"))
	overrides := link.MoreList.NewTopic("", defaults)[link.OverridesColumn]
	if overrides == "" {
		return state
	}
	var steps []link.Step
	for _, step := range link.ParseSteps(state.Options.Get(link.ClusterSteps)) {
		steps = append(steps, step)
		if step.Kind == "create" {
			steps = append(steps, link.Step{Kind: "set", Day: step.Day, Args: []string{step.Args[0], overrides}})
		}
	}
	return state.With(link.ClusterSteps, link.FormatSteps(steps))
}

// withCountedDirs moves the number of log directories to [logDirs].
func withCountedDirs(state link.State) link.State {
	if state.Options.Get(link.ClusterSource) != link.FromScenario {
		return state
	}
	if state.Options.Get("volumes") == "" {
		state = state.With(logDirs, cmp.Or(state.Options.Get(logDirs), state.Options.Get(link.ClusterDirs)))
	}
	return state.With(link.ClusterDirs, "")
}
