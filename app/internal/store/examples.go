package store

import (
	"slices"
	"sync"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Example is a scenario that the page offers. Once it is opened, it is ordinary input.
type Example struct {
	Name       string
	view, link string
}

var examples = slices.Concat(planExamples, partitionExamples)

// Three examples are in no menu. Only the start page links to them.
var (
	planExamples      = append(slices.Clip(PlanExamples), CountedDirsExample, GrowthExample)
	partitionExamples = append(slices.Clip(partitionMenu), MetadataAtRiskExample)
)

// MetadataAtRiskExample is that of KAFKA-15682 without its restart, so that the picture of the lifetimes leads.
var MetadataAtRiskExample = Example{view: link.TieredView, link: tieredTopic + view.MetadataRetention + "=7d"}

var partitionMenu = []Example{
	{Name: "Quiet topic", link: "produce=1KiB/s&retention.ms=1d"},
	{Name: "Retention size", link: "produce=2MiB/s&retention.bytes=4GiB"},
	{Name: "Compacted", link: "cleanup.policy=compact&record.key=16&record.keys=600000&produce=20KiB/s&segment.bytes=256MiB"},
	{Name: "Tiered", view: link.TieredView, link: tieredTopic + view.MetadataRetention + "=60d"},
	{Name: "KAFKA-15682", view: link.TieredView, link: tieredTopic + "restart.all=26d&" + view.MetadataRetention + "=7d"},
	{Name: "IBM",
		link: "produce=5KiB/s&retention.bytes=1GiB&retention.ms=1d&segment.bytes=512MiB&replication.factor=3&service=ibm-event-streams&storage=2TB"},
	{Name: "ApsaraMQ", link: "produce=20KiB/s&retention.ms=24h&service=apsaramq"},
	{Name: "700 segments", link: "produce=1.2MiB/s"},
}

const tieredTopic = "remote.storage.enable=true&produce=6KiB/s&retention.ms=30d&local.retention.ms=4d&" //text:no

// Examples returns the examples of the Partition tab.
func Examples() []Example { return partitionMenu }

// State returns the example as a scenario.
func (e Example) State() link.State {
	return Applied(link.State{}.WithView(e.view), link.Decode(e.link)).WithView(e.view)
}

// StartOf returns the fragment that a view starts with: a new plan, an empty field for files, or the view's first example.
func StartOf(name string) string {
	if name == view.RunningView {
		return noCluster
	}
	if i := slices.IndexFunc(examples, func(e Example) bool { return e.view == name }); i >= 0 && name != link.SizingView {
		return examples[i].Link()
	}
	return view.Fragment(link.State{}.With(link.View, name))
}

// orStart returns the state of a link, or what its view starts with if it has no input.
func orStart(state link.State) link.State {
	switch name := state.Options.Get(link.View); {
	case len(inputOf(state)) > 0:
		return state
	case name == link.SizingView:
		return view.LinkOfDocument(NewPlan())
	default:
		return Applied(state, link.Decode(StartOf(name)))
	}
}

// inputOf returns the settings and the options that the answers of a state depend on.
func inputOf(state link.State) view.Pairs {
	return slices.Concat(state.Entered(), state.Options.Without(link.View, link.Try))
}

// openedExample is an example as the page needs it in every render.
type openedExample struct {
	link  string
	input view.Pairs
	plan  view.Document
}

var openedExamples = sync.OnceValue(func() map[Example]openedExample {
	all := map[Example]openedExample{}
	for _, e := range examples {
		state := e.State()
		opened := openedExample{link: view.Fragment(state), input: inputOf(state)}
		if view.IsPlan(e.view) {
			opened.plan = planOfLink(state)
		}
		all[e] = opened
	}
	return all
})

// Link returns the fragment that opens the example.
func (e Example) Link() string { return openedExamples()[e].link }

func (e Example) equals(input view.Pairs) bool {
	return differences(input, openedExamples()[e].input) == nil
}

func (t *PartitionTab) hasExample(e Example) bool { return e.equals(inputOf(t.State)) }

// observationsOfExample returns the keys of what was measured of a topic, or happens to it, if a state is an example. They
// cannot be true of the user's own topic. A restart has a field on the first screen, so it stays.
func observationsOfExample(state link.State) (keys []string) {
	input := inputOf(state)
	if slices.ContainsFunc(partitionExamples, func(e Example) bool { return e.equals(input) }) {
		for _, p := range input.Only(append([]string{"steps"}, volumeKeys...)...) {
			keys = append(keys, p.Key)
		}
	}
	return keys
}

// endedObservations returns the observations of an example that some entered values end, without values, and the keys of the
// others. Any own setting ends them, but the throughput lasts until there is another measure of the topic's data.
func (t *PartitionTab) endedObservations(entered view.Pairs) (ended view.Pairs, rest []string) {
	hasSetting := t.Topic == nil && slices.ContainsFunc(entered, func(p view.Pair) bool { return IsSetting(p.Key) })
	for _, key := range t.sample {
		if hasSetting && (sizeInScope[key] == "" || len(entered.Only(volumeKeys...)) > 0) {
			ended = append(ended, view.Pair{Key: key})
		} else {
			rest = append(rest, key)
		}
	}
	return ended, rest
}

// BeforePaste returns the state of the Partition tab that pasted files are applied to. They replace an unchanged example.
func (t *PartitionTab) BeforePaste() link.State {
	if slices.ContainsFunc(partitionExamples, t.hasExample) {
		return link.State{Options: t.Options.Only(link.View, link.Service)}
	}
	ended, _ := t.endedObservations(view.Pairs{{Key: PerTopic}})
	return Applied(t.State, ended).With(link.Try, "")
}
