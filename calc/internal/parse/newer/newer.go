// Package newer words the warning of all readers that a later output of a command replaces an earlier one.
package newer

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Replaces returns the warning for the later file. partly reports that some of the earlier output still counts.
func Replaces(command, earlierFile string, partly bool) string {
	earlierFile = cmp.Or(earlierFile, "another file")
	if partly {
		return fmt.Sprintf("replaces part of the earlier output of %s in %s; brokers and topics that only the earlier output shows still count", command, earlierFile)
	}
	return fmt.Sprintf("replaces the earlier output of %s in %s", command, earlierFile)
}

// Dir names a log directory as BROKER:PATH.
func Dir(broker int32, path string) string { return strconv.Itoa(int(broker)) + ":" + path }

// ParseDir is the inverse of [Dir].
func ParseDir(name string) (broker int32, path string) {
	id, path, _ := strings.Cut(name, ":")
	number, _ := strconv.ParseInt(id, 10, 32)
	return int32(number), path
}

// Showed returns the notice for the usage of a log directory in a replaced output.
func Showed(dir string, used units.Bytes) string {
	return fmt.Sprintf("this replaced output shows %s in %s", used, textfmt.Shown(dir))
}
