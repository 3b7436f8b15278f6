package main

import (
	"os"
	"regexp"
	"strconv"
	"time"

	"github.com/partsize/partsize/calc/units"
)

// This file says which day it is.

// earliestDay is before any release. Build environments set SOURCE_DATE_EPOCH to a much earlier day, such as 1980-01-01 in Nix.
var earliestDay = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)

// calendarDay matches a date in a setting.
var calendarDay = regexp.MustCompile(`=.*\b\d{4}-\d\d-\d\d`)

// currentTime returns the current time, or that of SOURCE_DATE_EPOCH.
func currentTime() (time.Time, error) {
	text := os.Getenv("SOURCE_DATE_EPOCH")
	if text == "" {
		return time.Now(), nil
	}
	seconds, err := strconv.ParseUint(text, 10, 32)
	if err != nil {
		return time.Time{}, bad("specify the seconds since 1970, such as 1798761600", "SOURCE_DATE_EPOCH=%s: not a time", text)
	}
	return time.Unix(int64(seconds), 0).UTC(), nil
}

// presentTime is [currentTime] as a Unix time, for the age of a scan. It ignores an invalid SOURCE_DATE_EPOCH.
func presentTime() units.Millis {
	now, err := currentTime()
	if err != nil {
		now = time.Now()
	}
	return units.Millis(now.UnixMilli())
}

// reportTime is [currentTime] for an output whose dates depend on it. It warns once of a day that cannot be today.
func (t *terminal) reportTime() (time.Time, error) {
	now, err := currentTime()
	if err == nil && now.Before(earliestDay) && os.Getenv("SOURCE_DATE_EPOCH") != "" && !t.warnedOfDay {
		t.warnedOfDay = true
		t.report("warning: all dates count from %s, because SOURCE_DATE_EPOCH is set to that day; unset it to count from today", now.Format(time.DateOnly))
	}
	return now, err
}
