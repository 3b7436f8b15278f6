package scenario

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// ReadChange reads one setting as [Scenario.With] does, and returns its value in plain notation. It is for a value that reaches its
// question through a link, which accepts more than a command.
func ReadChange(p core.Pair) (value string, problem *units.FieldError) {
	if isDuration(p) {
		lasts, problem := ReadDuration(p)
		return lasts.Text(), problem
	}
	if problem := rejectPlainNumber(p); problem != nil && (isStart(p) || isRestore(p)) {
		return "", problem
	}
	if isHorizon(p.Key) && !calendar.Parse(p.Value).IsZero() {
		return p.Value, nil
	}
	if isStart(p) {
		starts, problem := readStart(p)
		return starts.text(), problem
	}
	if isRestore(p) {
		restore, problem := readRestore(p)
		return restore.text(), problem
	}
	var own reader
	settings, _ := cutFactors([]core.Pair{p})
	own.rejectIncrements(settings)
	own.readSettings(settings, "")
	if len(own.in.unreadable) > 0 {
		return "", own.in.unreadable[0]
	}
	if settings == nil || !notation.IsKey(p.Key) {
		return p.Value, nil
	}
	r, problem := notation.Read(p.Key, p.Value) // a command leaves this problem to its question
	return r.Value, problem
}
