package cluster

import "github.com/partsize/partsize/calc/internal/model/measured"

// This file finds the values of today that a change to measured data depends on, but that no input shows.

// AssumedToday is the part of a [Delta] that names them.
type AssumedToday struct {
	// Undated names the measured topics that get a new retention time, although no file shows today's.
	Undated []string
}

// assumedToday compares the topics of a description with those of the baseline.
func (b *Baseline) assumedToday(d *Description, topics []continuation) (assumed AssumedToday) {
	for _, c := range topics {
		lacksConfig := c.past.size != nil && c.past.size.Source == measured.NoSettings
		if lacksConfig && !c.past.HasThroughput() && hasKey(d.settingsOf(c.now), "retention.ms") {
			assumed.Undated = append(assumed.Undated, c.now.Name)
		}
	}
	return assumed
}
