package goal

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Limit says how full a disk may get. Every question judges and sizes its disks with these methods, so a new field applies to all.
type Limit struct {
	Share int64 // max.disk.usage in hundredths of a percent, or 0 if there is none
}

// The statuses of a disk.
const (
	OK    = "ok"
	Tight = "tight" // it is above the limit
	Fails = "fails" // it is full
)

// wholeDisk is the share of 100 %.
const wholeDisk = 100 * 100

// LimitAt returns the limit of a service's threshold.
func LimitAt(percent int64) Limit { return Limit{Share: 100 * percent} }

// AtMost returns the limit, lowered to a service's threshold if that is below it.
func (l Limit) AtMost(percent int64) Limit {
	l.Share = min(l.Share, 100*percent)
	return l
}

// Of returns the most that a disk of some size may hold.
func (l Limit) Of(size units.Bytes) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(size), l.Share, wholeDisk))
}

// Disk returns the smallest disk on which a peak is within the limit.
func (l Limit) Disk(peak units.Bytes) units.Bytes {
	return max(units.Bytes(intmath.MulDivUp(int64(peak), wholeDisk, l.Share)), intmath.Add(peak, 1))
}

// Below is [Limit.Of] for a solved value, which must not reach the limit: 80 % of 1,000 bytes allows 799.
func (l Limit) Below(size units.Bytes) units.Bytes {
	return units.Bytes(intmath.MulDivUp(int64(size), l.Share, wholeDisk)) - 1
}

// DiskAbove is the inverse of [Limit.Below]: 800 bytes at 80 % need 1,001. Its cap keeps later sums within an int64.
func (l Limit) DiskAbove(peak units.Bytes) units.Bytes {
	return units.Bytes(min(intmath.MulDiv(int64(peak), wholeDisk, l.Share), 1<<62)) + 1
}

// Status returns the status of a disk. A size of 0 is unknown, and is never exceeded.
func (l Limit) Status(peak, size units.Bytes) string {
	switch {
	case size == 0:
		return OK
	case peak >= size:
		return Fails
	case peak > l.Of(size):
		return Tight
	}
	return OK
}

// String returns the limit as a percentage, such as "80 %".
func (l Limit) String() string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%02d", l.Share/100, l.Share%100), "0"), ".") + " %"
}
