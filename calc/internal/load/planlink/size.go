package planlink

import (
	"math/big"
	"strings"

	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// sharingDirs returns the number of log directories that share the setting disk. It is 1 for an invalid value.
func sharingDirs(options link.Pairs) int {
	if options.Get("volumes") != "" {
		return 1
	}
	return planfile.Document{Cluster: options}.DisksPerBroker()
}

// ScaledSize multiplies a size by a fraction, and keeps its unit if it can. Any other text stays as it is.
func ScaledSize(text string, times, by int) string {
	size, err := units.ParseBytes(text)
	if err != nil || times == by {
		return text
	}
	trimmed := strings.TrimSpace(text)
	unit := strings.TrimLeft(trimmed, "0123456789.")
	number, isNumber := new(big.Rat).SetString(strings.TrimSuffix(trimmed, unit))
	if !isNumber || unit == "" || strings.ContainsAny(unit, "0123456789") {
		return (size * units.Bytes(times) / units.Bytes(by)).ShortText()
	}
	digits := number.Mul(number, big.NewRat(int64(times), int64(by))).FloatString(4)
	return strings.TrimSuffix(strings.TrimRight(digits, "0"), ".") + unit
}
