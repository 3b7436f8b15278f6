package scenario

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// ReadChange reads one setting as [Scenario.With] does, and returns its value in plain notation. It is for a value that reaches its
// question through a link, which accepts more than a command.
func ReadChange(p calc.Pair) (value string, problem *calc.FieldError) {
	if isDuration(p) {
		lasts, problem := ReadDuration(p)
		return lasts.Text(), problem
	}
	if isStart(p) {
		starts, problem := readStart(p)
		return StartText(starts), problem
	}
	var in Input
	settings, _ := cutFactors([]calc.Pair{p})
	in.rejectIncrements(settings)
	in.readSettings(settings, "", false)
	if len(in.unreadable) > 0 {
		return "", in.unreadable[0]
	}
	if settings == nil || !notation.IsKey(p.Key) {
		return p.Value, nil
	}
	r, problem := notation.Read(p.Key, p.Value) // a command leaves this problem to its question
	return r.Value, problem
}
