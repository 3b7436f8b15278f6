package usage_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

func TestRateBefore(t *testing.T) {
	for want, hoursAndRates := range map[int64][][2]int64{
		0:   {{0, 0}, {30, 0}},
		100: {{0, 100}, {24, 900}},
		200: {{0, 0}, {12, 400}},
		300: {{0, 900}, {6, 100}, {48, 0}},
		400: {{0, 0}, {30, 0}, {48, 400}, {72, 900}},
	} {
		rate := usage.RateBefore(func(yield func(units.Millis, units.Rate) bool) {
			for _, p := range hoursAndRates {
				if !yield(units.Millis(p[0])*units.Hour, units.RateOf(units.Bytes(p[1]), units.Second)) {
					return
				}
			}
		})
		assert.EqualValues(t, want, rate.PerSecond(), "%v", hoursAndRates)
	}
}
