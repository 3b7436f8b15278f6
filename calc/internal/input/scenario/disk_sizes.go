package scenario

import (
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc"
)

// DiskSizes reads a size per broker, such as "2TB, 2TB, 4TB". It returns nil for any other text. Each size needs a unit, so
// that 1,500GB is no list.
func DiskSizes(list string) (sizes []calc.Bytes) {
	for item := range strings.SplitSeq(list, ",") {
		size, err := calc.ParseBytes(item)
		if err != nil || size <= 0 || !strings.ContainsFunc(item, unicode.IsLetter) {
			return nil
		}
		sizes = append(sizes, size)
	}
	if len(sizes) == 1 {
		return nil
	}
	return sizes
}
