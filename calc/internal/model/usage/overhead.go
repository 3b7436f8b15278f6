package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Overhead is the share that the user adds to the size of every replica, in hundredths of a percent.
type Overhead int64

const hundredPercent = 10_000

// OverheadOf returns the setting overhead of a validated input. given looks up a key.
func OverheadOf(given func(key string) (string, bool)) Overhead {
	text, ok := given("overhead")
	if !ok {
		return 0
	}
	share, _ := units.ParseScaled(text, 100, true)
	return Overhead(max(share, 0))
}

// On returns a size with the overhead.
func (o Overhead) On(size units.Bytes) units.Bytes {
	if o == 0 || size <= 0 {
		return size
	}
	return units.Bytes(intmath.MulDivUp(int64(size), hundredPercent+int64(o), hundredPercent))
}

// In returns the part of a result of [Overhead.On] that is overhead.
func (o Overhead) In(size units.Bytes) units.Bytes {
	return size - units.Bytes(intmath.MulDiv(int64(size), hundredPercent, hundredPercent+int64(o)))
}

// OnSeries returns a copy of a series with the overhead.
func (o Overhead) OnSeries(c Series) Series {
	c = slices.Clone(c)
	for i, size := range c {
		c[i] = o.On(size)
	}
	return c
}

// OnProfile returns a profile with the overhead.
func (o Overhead) OnProfile(p Profile) Profile {
	if o == 0 {
		return p
	}
	p.High = o.OnSeries(p.High)
	p.Peak, p.Daily, p.Margin = o.On(p.Peak), o.On(p.Daily), o.On(p.Margin)
	if p.Settled != nil {
		p.Settled = new(o.OnProfile(*p.Settled))
	}
	if c := p.Cleaning; c != nil {
		p.Cleaning = &Cleaning{without: o.OnSeries(c.without), copy: o.On(c.copy), most: o.On(c.most)}
	}
	return p
}
