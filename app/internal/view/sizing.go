package view

// SizingPanel is the Sizing view's only panel.
var SizingPanel = Panel[Sizing]{Name: "sizing"}

// Sizing is the answer to a sizing question.
type Sizing struct {
	Result
	Problems []Problem
	Solved   bool     // false if the input is invalid or incomplete; only Result and Rows are set then
	Services []Choice // for the form

	Rows TopicResults // also of the complete topics, if others are not

	Apply     *Action // puts the solved value into the scenario
	Retention string  // the solved value of retention.ms, if any
	Chart     Chart
	Data      Table // the chart as a table
	Tables    []Table
	Notes     []string
}
