package store

import (
	"cmp"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

// AsPlan restates a link in the fields of the Plan tab, without changing its answer. Any other view stays as it is.
func AsPlan(state link.State) link.State {
	switch state.Options.Get(link.View) {
	case link.ClusterView:
		state = withClusterAsScenario(state.ClusterState())
	case link.ServiceView:
		state = state.ShareTopics(link.ServiceList)
	case link.SizingView:
	default:
		return state
	}
	if row, err := strconv.Atoi(state.Options.Get(view.MainRow)); err == nil {
		state = state.WithMainTopic(row-1).With(view.MainRow, "")
	}
	return withCountedDirs(state)
}

// withClusterAsScenario makes the topics and brokers that only link.ClusterView uses those of the scenario.
func withClusterAsScenario(state link.State) link.State {
	if state.Options.Get(link.ClusterSource) != link.FromScenario {
		state = withDefaultsOfCreatedTopics(state).With(link.ClusterTopics, link.ClusterOption(state.Options, link.ClusterTopics))
		state.Options = state.Options.Without(link.InstanceKeys...).Without("placement", view.LogDirs) // a separate cluster ignores them
		state = state.AdoptCluster().With(link.ClusterSource, link.FromScenario)
		state = state.With("spread", "none") // it has the defaults of a description, and keeps its order
	}
	state = withCountedDirs(state)
	if brokers := state.Options.Get(link.ClusterBrokers); brokers != "" {
		state = with(state, "brokers", brokers)
	}
	if size := state.Options.Get(link.ClusterSize); size != "" && answer.DiskSizes(size) == nil {
		state = with(state, "disk", view.ScaledSize(size, view.SharingDirs(state.Options), 1)).With(link.ClusterSize, "")
	}
	return state.With(link.ClusterBrokers, "")
}

// withDefaultsOfCreatedTopics adds a step after each that creates a topic in a separate cluster, where the main topic's
// settings are the defaults of all.
func withDefaultsOfCreatedTopics(state link.State) link.State {
	defaults, _ := link.SplitSettings(state.Pairs().Without(volumeKeys...).Without(view.NameKey, "topic.id"))
	overrides := link.MoreList.NewTopic("", defaults)[link.OverridesColumn]
	if overrides == "" {
		return state
	}
	var steps []link.Step
	for _, step := range link.ParseSteps(state.Options.Get(link.ClusterSteps)) {
		if steps = append(steps, step); step.Kind == "create" {
			steps = append(steps, link.Step{Kind: "set", Day: step.Day, Args: []string{step.Args[0], overrides}})
		}
	}
	return state.With(link.ClusterSteps, link.FormatSteps(steps))
}

// withCountedDirs moves the number of log directories to [view.LogDirs].
func withCountedDirs(state link.State) link.State {
	if state.Options.Get(link.ClusterSource) != link.FromScenario {
		return state
	}
	if state.Options.Get("volumes") == "" {
		state = state.With(view.LogDirs, cmp.Or(state.Options.Get(view.LogDirs), state.Options.Get(link.ClusterDirs)))
	}
	return state.With(link.ClusterDirs, "")
}

func planOfLink(state link.State) view.Document {
	return WithMeasuredRetentions(view.DocumentOfLink(AsPlan(state)))
}

// PlanWith returns the state of the Partition tab as a plan, with the topics of one of its lists.
func (s *Store) PlanWith(list *link.TopicList) view.Document {
	state := s.State
	if list != link.MoreList {
		state = state.ShareTopics(list)
	}
	return planOfLink(state.WithView(link.SizingView))
}

// Pasted returns a state of the Partition tab with what was read from files: their first topic or, with all, every one.
func Pasted(state link.State, read *view.Paste, all bool) link.State {
	if state = Applied(state.WithTopicNamed(read.Topic), read.Settings); all {
		state = state.WithFurtherTopics(read.Others)
	}
	return state
}
