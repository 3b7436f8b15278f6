package shell

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

var (
	groupedNumber = regexp.MustCompile(`^\d{1,3}(?:[,.']\d{3})+$`)
	roundedSize   = regexp.MustCompile(`^(\d{1,15})(?:[.,](\d{1,2}))? ?([BkKMGTPE])(i?B?)$`)
)

// ParseSize reads a count of units, or a rounded size such as 1.5G.
func ParseSize(text string, unit units.Bytes) (size units.Bytes, rounded, ok bool) {
	if n, err := strconv.ParseUint(text, 10, 63); err == nil {
		return units.Bytes(intmath.MulDiv(int64(n), int64(unit), 1)), false, true
	}
	if groupedNumber.MatchString(text) {
		return ParseSize(strings.NewReplacer(",", "", ".", "", "'", "").Replace(text), unit)
	}
	match := roundedSize.FindStringSubmatch(text)
	if match == nil {
		return 0, false, false
	}
	hundredths, _ := strconv.ParseInt(match[1]+(match[2] + "00")[:2], 10, 64)
	base, scale := int64(1024), int64(1)
	if match[3] == "k" || match[4] == "B" {
		base = 1000
	}
	for range strings.Index("BKMGTPE", strings.ToUpper(match[3])) {
		scale *= base
	}
	return units.Bytes(intmath.MulDiv(hundredths, scale, 100)), scale > 1, true
}
