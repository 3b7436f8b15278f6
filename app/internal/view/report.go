package view

// ReportPanel is the Markdown report of a plan, or else of the main topic with the changes that are tried. Its request also has these options.
var ReportPanel = Panel[Export]{Name: "export-report"}

// The options of [ReportPanel].
const (
	ReportLink   = "report-link"    // the address that opens the answer
	ReportNoLink = "report-no-link" // a clause that says why there is none
	// ReportLead has the headline of the Partition tab and its causes, one per line. That tab may lead with a second answer, such as a scan.
	ReportLead = "report-lead"
)
