package answer

import (
	"io"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/report"
)

// Report returns the page that [Markdown] writes for a [Partition], [Compare] or [Cluster] question, so that the caller can add
// its inputs and a link. It is nil for the other questions.
func (a *Answer) Report() *export.Report {
	if a.ofUsage != nil {
		return a.ofUsage.Report()
	}
	var r *export.Report
	switch detail := a.Detail.(type) {
	case *calc.Answer:
		r = export.PartitionReport(detail, nil)
	case [2]*calc.Answer:
		r = export.PartitionReport(detail[1], detail[0])
	case *cluster.Result:
		r = export.ClusterReport(detail)
	default:
		return nil
	}
	b := a.brief()
	r.Summary = export.Finding(b.Headline, report.Words{{Text: b.Cause}})
	var remarks []report.Words
	for _, text := range b.Remarks() {
		remarks = append(remarks, report.Words{{Text: text}})
	}
	r.Findings = remarks
	return r
}

func (a *Answer) writeReport(w io.Writer) error {
	_, err := io.WriteString(w, a.Report().Markdown())
	return err
}
