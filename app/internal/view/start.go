package view

// StartPanel has the figures of the start page. Its options are the links of the examples that the page leads to.
var StartPanel = Panel[Start]{Name: "start"}

// The options of [StartPanel].
const (
	StartPlan      = "start.plan"
	StartGrowth    = "start.growth"
	StartPartition = "start.partition"
)

// Start is the start page: a steady log, and the answers of three examples.
type Start struct {
	Loop                    Loop
	Plan, Growth, Partition Preview
}

// Loop is a steady log. It repeats with every roll.
type Loop struct {
	Segment   string // the size of a full segment
	Roll      Millis // between two rolls
	Retention Millis
	Oldest    Millis // the age of a segment's first record when it is deleted
}

// Preview is the answer of an example, with a small picture.
type Preview struct {
	Text  Words
	Bars  [][]PreviewPart // an empty bar is a lost disk
	Curve *PreviewCurve   // in place of Bars
}

// PreviewCurve is a disk that grows evenly, from today until it is full. The levels are percentages.
type PreviewCurve struct {
	Today, Limit float64
	Full         string // the time until then
}

// PreviewPart is a piece of a bar.
type PreviewPart struct {
	Class   string
	Percent float64
}
