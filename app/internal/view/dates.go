package view

import (
	"strings"
	"time"
)

// DayKey is the key of a plan's cluster for the day of today's figures. No field shows it.
const DayKey = "today.date"

// TodayOption is the option of a request that has today's date in the browser.
const TodayOption = "browser.day"

// DayIn returns midnight UTC of a date such as 2027-11-26, or the zero time for any other text.
func DayIn(text string) time.Time {
	day, _ := time.Parse(time.DateOnly, strings.TrimSpace(text)) // it is zero after an error
	return day
}
