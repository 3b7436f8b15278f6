package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/provider"
)

// Sign returns the status whose sign and colour stand beside the headline, on the page and in a picture. It is "" for an answer that judges
// nothing. An answer that deletes records gets no tick, although its status may be [StatusOK].
func (a *Answer) Sign() string {
	b := a.Brief()
	isJudged := func(bar Bar) bool { return bar.Size > 0 && (!bar.Aside || !a.isSize()) } // a service judges its reservation
	isAboveLimit := func(bar Bar) bool { return bar.Size > 0 && !bar.Aside && bar.Used > a.UsageLimit(bar.Size) }
	isAccepted := func(row provider.Row) bool { return row.Verdict.Effect == provider.Accepted }
	service, isService := a.result.(*serviceResult)
	metadata, isMetadata := a.result.(*metadataResult)
	hasRules := isService || isMetadata && metadata.finding != nil
	switch {
	case isService && slices.ContainsFunc(service.rules.Rows, isAccepted): // each service has its own sign
		return ""
	case b.Status == StatusFails:
		return StatusFails
	case len(b.Shortened) > 0 || b.Tried != nil && b.Tried.Loss != "" || b.Status == StatusOK && a.brief().NeedsNewTopic():
		return StatusTight
	case b.Status == StatusUnknown && slices.ContainsFunc(b.Bars, isAboveLimit): // that was measured, whatever else is missing
		return StatusTight
	case b.Status == StatusOK && !hasRules && !slices.ContainsFunc(b.Bars, isJudged):
		return ""
	}
	return b.Status
}

// CauseIsCost reports whether [Brief.Cause] only states the cost, so that it needs no warning sign.
func (a *Answer) CauseIsCost() bool { return a.brief().CauseIsCost() }
