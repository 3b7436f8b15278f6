package notation

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/units"
)

// limitWords show that a name of the usage limit is no measurement.
//
//text:no
var limitWords = strings.Fields("max maximum min minimum target limit threshold headroom margin buffer safety factor")

// MayMeanToday reports whether a name that is read as some key is that of the usage limit, and could also be today's level, as disk.usage
// and disk.free can.
func MayMeanToday(name, key string) bool {
	return key == maxUsage && !slices.ContainsFunc(strings.Split(names.Dotted(name), "."), func(word string) bool { return slices.Contains(limitWords, word) })
}

// pointToDiskUsed rewords the problem of a size under such a name, which is likely a measurement.
func pointToDiskUsed(problem *units.FieldError, f Field, text string) {
	if f.Key != maxUsage && f.Key != names.Headroom || !MayMeanToday(problem.Key, maxUsage) {
		return
	}
	if size, err := figure.Parse(text, figure.Context{Want: figure.Size}); err == nil && !size.Bare {
		problem.Problem = "sets the usage limit, and needs a percentage"
		problem.Hint = "for today's level, set disk.used to the size of the fullest disk minus its available space"
	}
}
