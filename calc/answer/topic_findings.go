package answer

import (
	"context"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/report"
)

// Findings returns the findings of a [Partition] answer in full, with their sources and their simulated fixes. It returns nil
// for other questions. Discard the result if ctx has ended.
func (a *Answer) Findings(ctx context.Context) []report.Finding {
	if a.partition == nil {
		return nil
	}
	findings, _ := report.VerifyFixes(a.partition, report.DetectFindings(a.partition), func(s calc.Scenario) (calc.Answer, bool) {
		return calc.RunWith(s, func(calc.Millis) bool { return ctx.Err() == nil }), ctx.Err() == nil
	})
	return findings
}
