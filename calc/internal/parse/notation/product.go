package notation

import (
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/units"
)

// mostDisks is the highest factor that is taken for a number of disks. A higher one converts a unit, as in 1024 x 4GB.
const mostDisks = 100

// Disks reads a value of disk such as 4x1TB. count is 0 for any other text.
func Disks(text string) (count int, each string) {
	f, err := figure.Parse(text, figure.Context{Want: figure.Size, Scoped: true})
	if err != nil || f.Copies < 2 || f.Copies > mostDisks || f.Value < f.Copies {
		return 0, ""
	}
	size := f.Value / f.Copies
	if f.Unit.Size > 0 && size%f.Unit.Size == 0 { // its unit selects that of the answer
		return int(f.Copies), strconv.FormatInt(size/f.Unit.Size, 10) + f.Unit.Symbol
	}
	return int(f.Copies), units.Bytes(size).ShortText()
}
