package store

import (
	"strconv"
	"time"

	"github.com/partsize/partsize/app/internal/view"
)

// PresentDay returns the option by which the engine counts the dates of a plan.
func PresentDay() view.Pair {
	return view.Pair{Key: view.TodayOption, Value: time.Now().Format(time.DateOnly)}
}

// presentTime returns the option by which the engine knows the age of a scan. It changes only once an hour, because each change is a new
// request.
func presentTime() view.Pair {
	return view.Pair{Key: view.RunningNow, Value: strconv.FormatInt(time.Now().Truncate(time.Hour).UnixMilli(), 10)}
}
