package view

import "fmt"

// BriefPanel is the brief of the main topic, beside its baseline if the request has one. It simulates the fixes, which must
// not delay the chart.
var BriefPanel = Panel[Brief]{Name: "brief", Background: true, Batched: true}

// HeadlinePanel is the headline of the link in the request's Item.
var HeadlinePanel = Panel[string]{Name: "headline", Background: true}

// ActFix applies the settings that its Value encodes as a link. Key is the first key.
const ActFix = "fix"

// Brief is an answer.Brief for drawing: the top of every view.
type Brief struct {
	Status   string // "" if there is no answer
	Level    Level  // icon of the headline; empty for an answer that is only a figure
	Headline Words
	Age      Words `json:",omitempty"` // the headline where the question is why data is still there; it may be missing
	Question Words
	Bars     []Gauge
	Causes   []Words // the main cause, and then the findings
	// HasReading reports that the main cause says how the input was read, so it must follow any headline.
	HasReading  bool
	CauseIsCost bool     `json:",omitempty"` // the main cause only states the cost, which is no warning
	Details     []Words  `json:",omitempty"` // findings that belong in a fold
	Fixes       []Action // alternatives; one without an Act can only be read
	Gaps        []Gap
	// AssumedOptions are the options of a service that the answer has assumed, such as its edition.
	AssumedOptions Pairs `json:",omitempty"`
}

// AssumedLabel marks the value that an empty field stands for.
func AssumedLabel(value string) string { return fmt.Sprintf("%s (assumed)", value) }

// Gap is missing input, with the ways to supply it.
type Gap struct {
	Missing, Advice, Command string
	Script                   bool // the output of collect.sh completes it
	Actions                  []Action
}

// Gauge is a labelled horizontal bar.
type Gauge struct {
	Label, Note, Amount, Share string
	Level                      Level
	Chart                      Chart
}

// Result is the brief of a view, with its figures and what it says about the input.
type Result struct {
	Brief
	Example     string // labels the figures if they rest on the example throughput
	Figures     []Figure
	Notices     []Notice
	Assumptions []Assumption
	Leader      Leader `json:"-"` // only of the Partition tab
}

// Assumed returns the value that the answer assumes for a key, or "".
func (r *Result) Assumed(key string) string {
	for _, a := range r.Assumptions {
		if a.Key == key {
			return a.Value
		}
	}
	return ""
}
