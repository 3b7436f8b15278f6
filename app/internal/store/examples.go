package store

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// example is what a view shows without input. It is labelled for as long as its first setting keeps its value.
type example struct{ view, link, about string }

const exampleAge = "3.5d"

// The view of the log directories has its own example, in package link.
var examples = []example{
	{link.SizingView, "topic.produce=50MB/s&retention.ms=3d&partitions=24&replication.factor=3&brokers=6", //text:no
		"One busy topic on six brokers."},
	{link.PartitionView, "partition.size=1.5GB&retention.ms=1d&oldest.record=" + exampleAge, //text:no
		"A quiet partition that keeps records past its retention time."},
	{link.ServiceView, "retention.bytes=50GiB&partitions=36&segment.bytes=1GiB&service=ibm-event-streams&storage=2TB", //text:no
		"IBM Event Streams reserves more than retention.bytes for each partition."},
	{link.TieredView, "topic.produce=5MB/s&partitions=6&replication.factor=3&remote.storage.enable=true&local.retention.ms=1d&retention.ms=30d&" + //text:no
		view.MetadataRetention + "=7d", "Remote segments outlive their metadata, as in KAFKA-15682."},
}

// ExampleOf returns the example of a view.
func ExampleOf(name string) link.State { return InView(link.State{}, name) }

// input returns the settings and the options that the answers of a state depend on, apart from the example of a cluster.
func input(state link.State) view.Pairs {
	return slices.Concat(view.Entered(state), state.Options.Without(link.View).Without(link.ClusterKeys...), state.Options.Only(link.ClusterTopics))
}

// exampleIn returns the example that a state is, or nil.
func exampleIn(state link.State) *example {
	entered := input(state)
	for i, e := range examples {
		if pairs := link.Decode(e.link); len(pairs) == len(entered) && !slices.ContainsFunc(pairs, func(p view.Pair) bool { return !slices.Contains(entered, p) }) {
			return &examples[i]
		}
	}
	return nil
}

// withExample returns a state with the example of its view, unless it has input.
func withExample(state link.State) link.State {
	if i := slices.IndexFunc(examples, func(e example) bool { return e.view == state.Options.Get(link.View) }); i >= 0 && len(input(state)) == 0 {
		return Applied(state, link.Decode(examples[i].link))
	}
	return state
}

// InView returns a state in another view. An unchanged example stays behind, and the view shows its own.
func InView(state link.State, name string) link.State {
	if exampleIn(state) != nil {
		state = link.State{Options: state.Options.Only(link.ClusterKeys...)}
	}
	return withExample(state.WithView(name))
}

// ShowsExample reports whether the result rests on a value of an example.
func (s *Store) ShowsExample() bool {
	return s.Example.Value != "" && s.Text(s.Example.Key) == s.Example.Value
}

// WithoutExample returns the state without the values of an example that the user's own would conflict with.
func (s *Store) WithoutExample() link.State {
	switch {
	case !s.ShowsExample():
		return s.State
	case exampleIn(s.State) != nil:
		return link.State{Options: s.Options.Only(link.View, link.Service, link.Plan)}
	}
	return s.withoutExampleVolume()
}

func (s *Store) withoutExampleVolume() link.State {
	if !s.ShowsExample() || !slices.Contains(volumeKeys, s.Example.Key) {
		return s.State
	}
	state := with(s.State, s.Example.Key, "")
	if s.Example.Key == PartitionSize && s.Text(OldestRecord) == exampleAge {
		state = with(state, OldestRecord, "")
	}
	return with(state, view.MeasuredRetention, "")
}

// ExampleLabel returns the words after the label "Example", or nil if the result does not rest on one.
func (s *Store) ExampleLabel() view.Words {
	if e := exampleIn(s.State); e != nil && s.ShowsExample() {
		return view.Sprintf("%s Enter your own values to replace it.", e.about)
	} else if s.ViewName() == link.ClusterView && len(input(s.State))+len(s.Files) == 0 && s.Text(link.ClusterSource) == "" && !s.Embedded {
		return view.Plain("Three topics on brokers with several disks. Edit it, or paste your own files.")
	} else if s.ShowsExample() {
		return view.Sprintf("%s is still from the example.", view.Code(s.Example.Key+"="+s.Example.Value))
	}
	return nil
}
