// Package calendar relates the times of an answer to dates. It has no clock.
package calendar

import (
	"strings"
	"time"

	"github.com/partsize/partsize/calc/units"
)

// Calendar says from when the times of an answer count. The zero value knows no day.
type Calendar struct {
	// Origin is the moment of today's figures: that of the scan, or else the start of the day on which they were entered. It is in UTC.
	Origin time.Time
	// Today is the start of the day on which the answer is read, or the zero time.
	Today time.Time
	// HasDate reports that the user has typed a date.
	HasDate bool
}

// Day is the start of a day, or a moment in it. It is in UTC, and zero if it is unknown.
type Day = time.Time

// At returns the moment of a timestamp.
func At(timestamp units.Millis) Day { return time.UnixMilli(int64(timestamp)).UTC() }

// Parse returns midnight UTC of a date such as 2027-11-26, or the zero time for any other text.
func Parse(text string) time.Time {
	day, _ := time.Parse(time.DateOnly, strings.TrimSpace(text)) // it is zero after an error
	return day
}

// Text is the inverse of [Parse]. It returns "" for the zero time.
func Text(day time.Time) string {
	if day.IsZero() {
		return ""
	}
	return day.Format(time.DateOnly)
}

// DayAfter returns the date on which some time has passed, or "" without an origin.
func (c Calendar) DayAfter(t units.Millis) string {
	if c.Origin.IsZero() {
		return ""
	}
	return Text(c.Origin.AddDate(0, 0, int(t/units.Day)).Add(time.Duration(t%units.Day) * time.Millisecond))
}

// Until returns the whole days from the day of the origin until a date. They are negative for an earlier one.
func (c Calendar) Until(day time.Time) units.Millis {
	return units.Millis(day.UnixMilli() - c.Origin.Truncate(24*time.Hour).UnixMilli())
}

// Age returns the whole days from the origin until today, or 0 if either is unknown.
func (c Calendar) Age() units.Millis {
	if c.Origin.IsZero() || c.Today.IsZero() {
		return 0
	}
	return max(c.Until(c.Today), 0)
}
