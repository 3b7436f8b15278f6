package engine

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
)

// This file handles scenarios without a throughput. Their simulation is only an example, so nothing may predict from it.

// volumeActions lead to the fields that end an example.
var volumeActions = []view.Action{
	{Label: "Enter a throughput", Act: view.ActGo, Key: "topic.produce"}, {Label: "Enter a measured size", Act: view.ActGo, Key: "topic.size"},
}

// exampleLabel returns the label of everything that shows an example, or "" if the answer has a throughput.
func exampleLabel(a *core.Answer) string {
	if a.Scenario.Input().HasThroughput() {
		return ""
	}
	return fmt.Sprintf("Example at %s per partition", a.Scenario.TopicRate().Scaled(1, a.Scenario.Partitions()))
}

// drawn returns the answer that charts are drawn from. An example has no disk, because its line would predict a full disk.
func drawn(a *core.Answer) *core.Answer {
	if exampleLabel(a) == "" {
		return a
	}
	example := *a
	example.Disk = nil
	return &example
}

// markExample labels the figures of an example.
func markExample(a *core.Answer, figures []view.Figure) {
	if exampleLabel(a) == "" {
		return
	}
	for i := range figures {
		figures[i].Label = fmt.Sprintf("%s (example)", figures[i].Label)
	}
}

// labelExample adds the label of an example to a chart's legend, which embeds and exported pictures include.
func labelExample(a *core.Answer, c *view.Chart) {
	if label := exampleLabel(a); label != "" {
		c.Legend = slices.Insert(c.Legend, 0, view.LegendItem{Label: label})
	}
}
