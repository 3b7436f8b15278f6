package view

// ReportPanel is the Markdown report of a plan, or else of the main topic with the changes that are tried. Its request also has these options.
var ReportPanel = Panel[Export]{Name: "export-report"}

// The options of [ReportPanel].
const (
	ReportLink    = "report-link"    // the address that opens the answer
	ReportNoLink  = "report-no-link" // a clause that says why there is none
	ReportDay     = "report-day"     // today in the browser, as in 2027-01-05; the request of a scan has it too
	ReportWarning = "report-warning" // a sentence about the input that only the form knows
	// ReportLeader is the [Leader] of the Partition tab. ReportLead has the headline of that tab and its causes, one per line.
	ReportLeader = "report-leader"
	ReportLead   = "report-lead"
)

// Leader is the answer whose headline the Partition tab shows. A report starts with any headline whose leader is "".
type Leader string

// The leaders that have a report of their own.
const (
	TopicLeads    Leader = "topic"
	MetadataLeads Leader = "metadata"
)
