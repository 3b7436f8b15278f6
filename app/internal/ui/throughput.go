package ui

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

const actScope = "scope"

func scopeSwitch(key string) Node {
	return Switch(".fill.scope", "Scope of the throughput", actScope, "",
		[]view.Choice{{Value: store.PerTopic, Label: "Per topic"}, {Value: store.PerPartition, Label: "Per partition"}}, key)
}

// keepScope remembers the scope of an edited field, so that it stays when the field is emptied.
func (p *Page) keepScope(key string) {
	switch key {
	case store.PerTopic, store.PerPartition:
		p.throughput = key
	case store.TopicSize:
		p.sizeScope, p.throughput = store.PerTopic, p.Store.Partition.ThroughputKey(store.PerTopic)
	case store.PartitionSize:
		p.sizeScope, p.throughput = store.PerPartition, p.Store.Partition.ThroughputKey(store.PerPartition)
	}
}

// Example draws the label of an example, or nothing if label is empty.
func Example(label string) any {
	return When(label != "", El("p.small.example", El("span.pill", label), " ", "These figures are not a prediction."))
}

// ExampleTitle marks a title as that of an example, unless label is empty.
func ExampleTitle(title, label string) string {
	if label == "" {
		return title
	}
	return fmt.Sprintf("%s (example)", title)
}
