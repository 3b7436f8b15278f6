package report

import (
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// worstCaseBound returns the closed-form bound on record data that applies to the scenario.
func worstCaseBound(a *core.Answer) core.Bound {
	if a.Scenario.Log().Compact {
		return a.Compacted
	}
	return a.Bound
}

// WorstCase returns the worst-case disk usage of one replica, for any timing of retention checks and cleanings. It is
// the closed-form bound on record data plus the indexes and other overhead at the simulated peak, so it is never below
// that peak. ok is false if no bound is known.
func WorstCase(a *core.Answer) (bytes units.Bytes, ok bool) {
	b := worstCaseBound(a)
	if !b.OK {
		return 0, false
	}
	return b.OnDisk + min(worstCaseOverhead(a), outcome.MaxBytes-b.OnDisk), true
}

// worstCaseOverhead returns the disk space at the peak that the bound on record data does not cover.
func worstCaseOverhead(a *core.Answer) units.Bytes {
	u := a.Timeline.AtPeak()
	return max(u.Allocated-min(u.Log+u.AwaitingLog, worstCaseBound(a).OnDisk), 0)
}

// termLabel names a term of the worst case, and the Kafka rule behind it.
type termLabel struct {
	long, short string
	rule        Rule
}

// describeTerm labels a term of the scenario's worst case by the setting that determines it.
func describeTerm(a *core.Answer, t core.Term) termLabel {
	compacted := a.Scenario.Log().Compact
	switch key := t.Keys[0]; {
	case strings.HasSuffix(key, "retention.ms") && key != "delete.retention.ms":
		return termLabel{"Written within the retention time", "retained data", ruleByTime}
	case strings.HasSuffix(key, "retention.bytes"):
		return termLabel{"Retention size", "retained data", ruleBySize}
	case key == outcome.CheckKey:
		return termLabel{"Written until the next retention check", "until the next retention check", ruleCheck}
	case strings.HasPrefix(key, "remote."):
		return termLabel{"Waiting for upload to remote storage", "waiting for upload", ruleDeletable}
	case compacted:
		return describeCompactedTerm(t)
	case t.Removed:
		return termLabel{"Written during the file delete delay", "pending deletion", ruleRemove}
	}
	return termLabel{"Oldest segment", "oldest segment", ruleDeletable}
}

// overheadLabel names the disk space that is not record data.
const overheadLabel = "Indexes, snapshots and block rounding"

// boundReceipt breaks down the worst case.
func boundReceipt(a *core.Answer) (r Receipt) {
	b := worstCaseBound(a)
	total, ok := WorstCase(a)
	if !ok {
		r.Title = "No worst case"
		r.note("No upper bound is known: %s.", b.Why)
		return r
	}
	r.Title = "Worst case per partition, for any retention check timing"
	if a.Scenario.Log().Compact {
		r.Title = "Worst case per partition, while the log cleaner keeps up"
	}
	r.Total = ReceiptLine{What: "Maximum disk usage", Value: int64(total)}
	if total == outcome.MaxBytes {
		r.note("The total is too large to calculate.")
		return r
	}
	for _, term := range b.Terms {
		label := describeTerm(a, term)
		r.Lines = append(r.Lines, ReceiptLine{What: label.long, Key: term.Keys[0], Rule: label.rule, Value: int64(term.Bytes)})
	}
	r.add(overheadLabel, "as at the simulated peak", "", ruleIndex, int64(total-b.OnDisk))
	if a.Scenario.Log().Compact {
		r.note("If the log cleaner stops after an error, the partition grows by %s per day until the broker restarts.", sizeText(a, a.Scenario.MeanBytes(units.Day)))
	}
	if outcome.KeepsGrowing(a) {
		r.note("This applies only to the simulated %s. Disk usage is still growing.", Span(a.Timeline.Until()))
	}
	r.short(a)
	return r
}
