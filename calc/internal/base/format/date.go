package format

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Date formats the time until a disk passes its limit or is full, rounded down. No forecast knows the hour of a day that is over a month away.
// Above two years, it is in tenths of a year.
func Date(t units.Millis) string {
	if t > 2*Year && t != units.Never {
		return fmt.Sprintf("%s years", textfmt.Decimal(t/(Year/10), 1))
	}
	if t >= 30*units.Day {
		return RoundedDown(t)
	}
	return Duration(t)
}
