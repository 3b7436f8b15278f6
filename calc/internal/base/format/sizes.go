package format

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// noBreakSpace keeps a number with its unit.
const noBreakSpace = "\u00a0"

// NoBreak replaces the spaces of a figure with no-break spaces.
func NoBreak(figure string) string { return strings.ReplaceAll(figure, " ", noBreakSpace) }

// Sizes formats the sizes of one answer. The zero value is for an answer without a disk, which has binary units.
type Sizes struct {
	Units
	HasDisk bool
}

// SizesFor returns the formatter for an answer about a disk. A size of 0 means that there is no disk.
func SizesFor(disk units.Bytes) Sizes { return Sizes{UnitsOf(disk, Binary), disk > 0} }

// Setting formats the value of a setting in the units in which it was most likely written, so that
// segment.bytes=1GiB stays 1 GiB beside a disk of 8 TB. Without a disk, it uses binary units like all other sizes.
func (s Sizes) Setting(b units.Bytes) string {
	switch {
	case !s.HasDisk:
		return b.String()
	case b.ShortText() != b.Text():
		return b.Decimal()
	case b%units.KiB == 0:
		return b.String()
	}
	return s.Size(b)
}

// Text is [Units.Size] with a no-break space, for sentences and labels.
func (u Units) Text(b units.Bytes) string { return NoBreak(u.Size(b)) }

// Base returns the factor between two neighbouring units: 1000 or 1024.
func (u Units) Base() units.Bytes {
	if u == Decimal {
		return 1000
	}
	return 1024
}

// Unit is one unit of a family, such as GiB.
type Unit struct {
	Size units.Bytes
	Name string
}

// UnitFor returns the largest unit that is at most b, or bytes.
func (u Units) UnitFor(b units.Bytes) Unit {
	names := [...]string{"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"}
	if u == Decimal {
		names = [...]string{"B", "kB", "MB", "GB", "TB", "PB", "EB"}
	}
	size, i := units.Bytes(1), 0
	for ; b/size >= u.Base(); i++ {
		size *= u.Base()
	}
	return Unit{size, names[i]}
}

// Number formats b as a multiple of the unit, with the given number of decimals and without the unit's name.
func (u Unit) Number(b units.Bytes, places int) string {
	steps := powerOfTen(places)
	n := intmath.Add(intmath.MulDiv(int64(b), 2*steps, int64(u.Size)), 1) / 2
	if places == 0 {
		return textfmt.Number(n)
	}
	return textfmt.Fixed(n, places)
}

func powerOfTen(exponent int) int64 {
	n := int64(1)
	for range exponent {
		n *= 10
	}
	return n
}

// Range formats two sizes in a common unit, with enough digits to show their difference. If low is much smaller than
// high, numbers includes its own unit.
func (u Units) Range(low, high units.Bytes) (numbers, name string) {
	unit, places := u.UnitFor(high), 2
	switch n := high / unit.Size; {
	case unit.Size == 1 || n >= 100:
		places = 0
	case n >= 10:
		places = 1
	}
	if low == high {
		return unit.Number(high, places), unit.Name
	}
	if low > 0 && low < high/50 {
		if u.UnitFor(low) != unit {
			return NoBreak(u.Size(low)+" – ") + unit.Number(high, places), unit.Name
		}
		number, _, _ := strings.Cut(u.Size(low), " ")
		return number + "–" + unit.Number(high, places), unit.Name
	}
	for unit.Size > 1 && places < 3 && intmath.MulDiv(int64(high-low), powerOfTen(places), int64(unit.Size)) < 10 {
		places++
	}
	from, to := unit.Number(low, places), unit.Number(high, places)
	if from == to {
		return to, unit.Name
	}
	return from + "–" + to, unit.Name
}

// Share formats part/whole as a whole percentage, rounded as by [Percent]. Only a part that equals the whole is 100 %,
// and only an empty one is 0 %.
func Share(part, whole units.Bytes) string {
	permille := Permille(part, whole)
	switch {
	case part > 0 && permille < 5:
		return "< 1 %"
	case part < whole:
		permille = min(permille, 990)
	case part > whole:
		permille = max(permille, 1010)
	}
	return Percent(permille)
}

// ShareBeside is [Share] with a decimal if it would round to a threshold, which is a percentage or 0. The decimal is on the true side of that.
func ShareBeside(part, whole units.Bytes, threshold int64) string {
	share := Share(part, whole)
	if threshold == 0 || threshold >= 100 || share != Percent(10*threshold) {
		return share
	}
	permille := intmath.MulDiv(int64(part), 1000, int64(whole))
	if permille >= 10*threshold {
		permille = intmath.MulDivUp(int64(part), 1000, int64(whole))
	}
	return fmt.Sprintf("%s %%", textfmt.Decimal(permille, 1))
}

// SizesOf returns the formatter for a simulation that has no scenario around it. given returns a setting as it was written.
func SizesOf(disk units.Bytes, given func(key string) (string, bool)) Sizes {
	return Choose(given).Sizes(disk)
}

// Disk formats the size of a disk. One that was ordered in GiB, such as 1000 GiB, stays in that unit.
func Disk(u Units, size units.Bytes) string { return OnDisk(u, size, size) }

// OnDisk formats bytes beside the [Disk] that holds them.
func OnDisk(u Units, b, disk units.Bytes) string {
	if !OrderedInGiB(u, disk) || b < 100*units.GiB || b >= 100_000*units.GiB {
		return u.Size(b)
	}
	return textfmt.Digits(int64((b+units.GiB/2)/units.GiB), ",") + " GiB" //text:no
}

// OrderedInGiB reports whether a disk is a round figure only in that unit, although it is large enough for TiB.
func OrderedInGiB(u Units, disk units.Bytes) bool {
	return u == Binary && disk%units.GiB == 0 && disk%(units.TiB/4) != 0 && 1000*units.GiB <= disk && disk < 64*units.TiB
}
