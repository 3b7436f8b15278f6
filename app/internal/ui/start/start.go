// Package start is the start page: a living log, and three ways into the views. It is complete without the program.
package start

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Title is the document's title.
const Title = "Partsize: disk usage calculator for Apache Kafka"

// GrowthPage is the name of the prerendered page of [store.GrowthExample].
const GrowthPage = "growth"

// The IDs of the three ways. They are released addresses.
const (
	planID      = "new"
	runningID   = "running"
	partitionID = "one"
)

// IsAddress reports whether a fragment is the start page, or one of its ways.
func IsAddress(fragment string) bool {
	return slices.Contains([]string{"", planID, runningID, partitionID}, strings.TrimPrefix(fragment, "#"))
}

// Render draws the page's main element.
func Render(p *ui.Page) ui.Node {
	examples := view.Pairs{
		{Key: view.StartPlan, Value: view.Fragment(view.LinkOfDocument(store.NewPlan()))},
		{Key: view.StartGrowth, Value: store.GrowthExample.Link()},
		{Key: view.StartPartition, Value: store.StartOf(link.PartitionView)},
	}
	figures := cmp.Or(p.Store.Use(view.StartPanel, view.Request{Options: examples}).Data, &view.Start{})
	return ui.El("main.start#answer", ui.Attrs{"tabindex", "-1"},
		ui.El("div", ui.El("h1", view.Sprintf("See how %s fills your disks", view.Strong("Apache Kafka"))),
			ui.El("p.claim", "A disk usage calculator that simulates every segment.")),
		loop(figures.Loop),
		ui.El("ul.ways",
			way(planID, "How much disk do I need?", figures.Plan, exampleLink(link.SizingView, "Plan a cluster")),
			way(runningID, "When are my disks full?", figures.Growth,
				linkTo(GrowthPage, store.GrowthExample.Link(), "Get your date"), linkTo(view.RunningView, store.ExampleCluster, "Find out what fills them")),
			way(partitionID, "Why is my data still there?", figures.Partition, exampleLink(link.PartitionView, "Explain a partition"))),
		ui.El("p.also", ui.El("span", "Also:"), //text:yes
			linkTo(link.ClusterView, store.EmptyChangeLink(), "Change a running cluster"),
			ui.Anchor("docs/how-kafka-uses-your-disk.html", "How Kafka uses your disk"),
			exampleLink(link.ServiceView, "Managed service limits"),
			linkTo(link.ClusterView, store.CountedDirsExample.Link(), "Adding a disk to log.dirs"),
			linkTo(link.TieredView, store.MetadataAtRiskExample.Link(), "Tiered storage (KAFKA-15682)"),
			ui.Button(".bare#paste-open", view.Action{Label: "Paste or drop files", Act: ui.ActPaste}, "aria-haspopup", "dialog")),
		ui.El("div.notices#notices", ui.Each(p.Store.Status(), ui.Notice)),
		p.RecentList())
}

// exampleLink leads to the example of a view. Without the program, it opens the view's prerendered page.
func exampleLink(name, label string) ui.Node { return linkTo(name, store.StartOf(name), label) }

func linkTo(name, fragment, label string) ui.Node {
	return ui.El("a", ui.Attrs{"href", ui.PageOf(name) + ".html#" + fragment, "data-link", "#" + fragment}, label)
}

// way draws a question with the answer of the example that its first link opens.
func way(id, question string, preview view.Preview, links ...ui.Node) ui.Node {
	return ui.El("li", ui.Attrs{"id", id}, ui.El("h2", question),
		ui.El("div.mini", ui.Attrs{"aria-hidden", "true"}, ui.Each(preview.Bars, bar), curve(preview.Curve)), ui.El("p", preview.Text), ui.El("div.opens", links))
}

// curve draws a disk that fills up, and its date. c may be nil.
//
//text:no
func curve(c *view.PreviewCurve) any {
	if c == nil {
		return nil
	}
	const fullAt = 85 // of the width; the rest stays full
	y := func(level float64) string { return ui.Pixels(100 - level) }
	rise := fmt.Sprintf("M0 %sL%d 0", y(c.Today), fullAt)
	return []any{
		ui.Shape("svg", ui.Attrs{"viewBox", "0 0 100 100", "preserveAspectRatio", "none"},
			ui.Shape("path.level", ui.Attrs{"d", rise + "V100H0Z"}), ui.Shape("path.full", ui.Attrs{"d", fmt.Sprintf("M%d 0H100V100H%[1]dZ", fullAt)}),
			ui.Shape("path.limit", ui.Attrs{"d", "M0 " + y(c.Limit) + "H100"}), ui.Shape("path.rise", ui.Attrs{"d", rise + "V100"})),
		ui.El("span", c.Full),
	}
}

// bar draws parts from left to right. The style turns those of a plan upright.
func bar(parts []view.PreviewPart) ui.Node {
	var shapes []ui.Node
	x := 0.0
	for _, part := range parts {
		shapes = append(shapes, ui.Shape("rect."+part.Class, ui.Attrs{"x", ui.Pixels(x), "width", ui.Pixels(part.Percent), "height", "100"}))
		x += part.Percent
	}
	return ui.Shape("svg", ui.Attrs{"viewBox", "0 0 100 100", "preserveAspectRatio", "none", "class", ui.If(len(parts) == 0, "absent")}, shapes) //text:no
}
