package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// AboveLimit is a disk of a running cluster that exceeds the maximum usage, and does not fill up.
type AboveLimit struct {
	Usage Usage
	Limit Limit
	At    units.Millis // 0 if it does so from the start
	Until units.Millis // if not 0, the usage still grows after this simulated time

	FirstDayOnly bool // all disks are within the limit afterwards
}

// Phrase returns words such as "above the 80 % limit: /data/a on broker 2 reaches 96 %".
func (a AboveLimit) Phrase(w Words) Phrase {
	reaches := w.Say("%s reaches %s", a.Usage.Disk, format.Share(a.Usage.Bytes, a.Usage.Size))
	if a.FirstDayOnly {
		return w.Say("above the %s limit only on the first day: %s, and then its usage falls", a.Limit, reaches)
	}
	if a.Until > 0 {
		reaches = w.Say("%s within %s", reaches, Horizon(a.Until))
	}
	if a.At == 0 || a.At == units.Never {
		return w.Say("above the %s limit: %s", a.Limit, reaches)
	}
	return w.Say("above the %s limit in %s: %s", a.Limit, format.Date(a.At), reaches)
}
