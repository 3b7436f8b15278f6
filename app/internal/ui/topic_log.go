package ui

import (
	"fmt"
	"html"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file leads from a row of a table to the topic's log, and back.

const (
	actOpenLog = "open-log"
	topicMenu  = "topic-menu"
)

// LogLink returns the button that opens the log of one of the plan's topics.
func LogLink(row int, name string) Node {
	return Button(".bare.log-link", view.Action{Label: "Log", Act: actOpenLog, Value: Int(row)}, "aria-label", fmt.Sprintf("Log %s", view.Clip(name)))
}

func (p *Page) openLog(row int) {
	open := func() {
		p.open[topicMenu] = true // it takes the focus once it is drawn
		if p.Store.Partition.ShowsScannedTopic() {
			p.Navigate(p.Store.Running.ScannedAddress(row))
		} else {
			p.Visit(func() { p.Store.Handover.OpenLog(row) })
		}
	}
	if _, own := p.Store.Handover.SplitEditsFor(""); len(own) > 0 { // the next log has the others too
		p.LeaveLog(open)
	} else {
		open()
	}
}

// WayBack draws the link to the table that the topic was opened from, and the menu of its topics. It may return nil.
func (p *Page) WayBack() any {
	var menu any
	label, fragment := "← Plan", "#"+p.Store.Plan.Address()
	if p.Store.Partition.ShowsScannedTopic() {
		label, fragment = "← Running cluster", "#"+p.Store.Running.Address()
	}
	switch replica := p.Store.Text(link.ClusterReplica); {
	case p.Store.Partition.Topic != nil:
		menu = When(p.Store.Partition.Topic.Name != "", p.topicChoice())
	case replica != "":
		fragment, menu = "#"+view.Fragment(p.Store.Partition.InCluster("")), El("b", view.Clip(replica))
	default:
		return nil
	}
	return El("nav.way-back", Attrs{"aria-label", "Topics"}, El("a#way-back", Attrs{"href", fragment, "data-link", fragment}, label), menu,
		When(p.Store.Partition.ShowsScannedTopic() && p.Store.Running.Example, El("b.pill", "Example")))
}

// topicChoice draws the menu of topics. Its options are markup, because go-app is slow to create thousands of elements.
func (p *Page) topicChoice() Node {
	var options strings.Builder
	for _, name := range p.Store.Partition.Topic.Names {
		options.WriteString("<option>" + html.EscapeString(name) + "</option>") //text:no
	}
	if p.open[topicMenu] && p.Store.Partition.Topic.Name != "" {
		p.open[topicMenu] = false
		p.Focus(topicMenu)
	}
	label := html.EscapeString(view.Count(len(p.Store.Partition.Topic.Names), "%s topic", "%s topics"))
	return El("select", controlled(topicMenu, topicMenu, p.Store.Partition.Topic.Name), Attrs{"aria-label", "Topic"},
		app.Raw("<optgroup label='"+label+"'>"+options.String()+"</optgroup>")) //text:no
}
