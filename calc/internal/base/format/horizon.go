package format

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Year is the time that "1y" is read as.
const Year = 365 * units.Day

// IsYears reports whether a time is one or more whole years.
func IsYears(t units.Millis) bool { return t > 0 && t%Year == 0 }

// Horizon formats the time that a forecast covers as people type it: in whole years, in whole months above 90 days, and otherwise as [Duration] does.
// It is not for retentions or the limits of services, which are set in days.
func Horizon(t units.Millis) string {
	if IsYears(t) {
		return textfmt.Count(int64(t/Year), "year", "years")
	}
	if month := 30 * units.Day; t > 3*month && t%month == 0 {
		return textfmt.Count(int64(t/month), "month", "months")
	}
	return Duration(t)
}
