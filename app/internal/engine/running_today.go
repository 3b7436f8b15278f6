package engine

import (
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// This file carries the output of df over to the column Today of a plan.

// typedToday returns the size, the used space and the growth of the fullest disk. Reserved space counts as used. With a growth, the fullest
// disk is the one with the least free space, which has the date of the scan.
func (s *scanned) typedToday() view.Pairs {
	growth := s.settings.Get(view.DiskGrowth)
	free := func(d *answer.ScanLogDir) units.Bytes { return *d.Capacity - *d.VolumeUsed }
	room := func(d *answer.ScanLogDir) float64 {
		if growth != "" {
			return float64(free(d))
		}
		return float64(free(d)) / float64(*d.Capacity)
	}
	var fullest *answer.ScanLogDir
	for i := range s.result.LogDirs {
		if d := &s.result.LogDirs[i]; d.VolumeUsed != nil && (fullest == nil || room(d) < room(fullest)) {
			fullest = d
		}
	}
	if fullest == nil {
		return nil
	}
	var ofHost []answer.ScanLogDir
	for _, d := range s.result.LogDirs {
		if hostOf(d) == hostOf(*fullest) {
			ofHost = append(ofHost, d)
		}
	}
	const precision = 5000 // of the free space, so that the date of a year is off by a few hours at most
	size := func(b units.Bytes) string { return s.sizeWithin(b, free(fullest)/precision) }
	today := view.Pairs{}.With("disk", size(*fullest.Capacity)).With(view.UsedKey, size(*fullest.VolumeUsed)).With(view.DiskGrowth, growth)
	if disks, _ := dataVolumes(ofHost); len(disks) > 1 {
		today = today.With(view.LogDirs, strconv.Itoa(len(disks)))
	}
	return today
}

// sizeWithin returns a size as input text, with the fewest decimals that keep it within a tolerance.
func (s *scanned) sizeWithin(b, tolerance units.Bytes) string {
	const mostDecimals = 6
	name := strings.TrimLeft(sizeSetting(s.size(b)), "0123456789.")
	unit, _ := units.ParseBytes("1" + name) // the scan has written it
	exact := float64(b) / float64(unit)
	for decimals, scale := 0, 1.0; ; decimals, scale = decimals+1, 10*scale {
		rounded := math.Round(exact*scale) / scale
		if math.Abs(rounded-exact)*float64(unit) <= float64(tolerance) || decimals == mostDecimals {
			return strconv.FormatFloat(rounded, 'f', -1, 64) + name
		}
	}
}
