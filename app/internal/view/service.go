package view

// Panels of the Service view.
var (
	ServicePanel     = Panel[Service]{Name: "service"} // Index 1 adds the table of the replica's chart
	QuestionsPanel   = Panel[Questions]{Name: "questions"}
	AllServicesPanel = Panel[Table]{Name: "all-services", Background: true}
)

// Service is what a managed service does with the scenario.
type Service struct {
	Result
	Services, Plans []Choice
	ID, Plan        string
	SelfManaged     bool
	Fields          []Field  // the instance's options; Text is the default
	Findings        []Notice // each rule that has something to say, with its source
	Reservation     []Table  // nil unless the service reserves storage
	Plots           []Plot
	Topics          []Choice // to ask about
	Admits, Cleans  bool     // which [Questions] the service answers
}

// Plot is a chart with a service's thresholds.
type Plot struct {
	ID, Title string
	Decisive  bool // the verdict rests on it, so it is not folded
	Notices   []Notice
	Assumed   []Words // what the service does not document
	Chart     Chart
	Tables    []Table // always shown
	Data      Table   // the chart as a table
}

// Questions holds the answers to the questions that the user asked about an instance. A notice
// without a title is an error in the question.
type Questions struct {
	Create, Add, Set, Why *Notice
	WhyAt                 string // the time used if none was entered
}
