package limit

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Patience returns how late a deletion may be in a healthy log. interval is that of the task that deletes, and one of
// its runs may be missed. A retention of 7 days with a check every 5 min gets 1 h, and one of 1 h gets 10 min.
func Patience(retention, interval units.Millis) units.Millis {
	return max(intmath.Add(interval, interval), min(retention/20, units.Hour), 5*units.Second)
}
