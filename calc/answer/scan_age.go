package answer

import (
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// OldScan returns the warning for whatever rests on the scenario's scan, or "" unless that was taken over a day before now. If an answer
// is given, the warning also says if its date of a full disk has passed.
func (s *Scenario) OldScan(now units.Millis, a *Answer) string {
	age := brief.ScanAge{Now: now}
	if _, age.At = s.Scanned(); a != nil && age.IsOld() {
		age.Full = a.brief().FirstFull()
	}
	return brief.Words{}.Sentences(age)
}
