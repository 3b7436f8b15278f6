package cluster

import (
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// addOverhead adds the setting overhead to the sizes of a class that has just been simulated.
func (c *class) addOverhead() {
	overhead := usage.OverheadOf(c.input.Given)
	if overhead == 0 {
		return
	}
	p := overhead.OnProfile(c.profile())
	c.low, c.high = overhead.OnSeries(c.low), p.High
	c.load.Bytes, c.daily, c.margin = p.Peak, p.Daily, p.Margin
	c.cleaning = p.Cleaning
}

// OverheadOf returns the part of a replica's peak that the setting overhead adds.
func OverheadOf(p *Profile) units.Bytes { return usage.OverheadOf(p.Scenario.Input().Given).In(p.Peak) }
