// Package newer words the warning of all readers that a later output of a command replaces an earlier one.
package newer

import (
	"cmp"
	"fmt"
)

// Replaces returns the warning for the later file. partly reports that some of the earlier output still counts.
func Replaces(command, earlierFile string, partly bool) string {
	earlierFile = cmp.Or(earlierFile, "another file")
	if partly {
		return fmt.Sprintf("replaces part of the earlier output of %s in %s; brokers and topics that only the earlier output shows still count", command, earlierFile)
	}
	return fmt.Sprintf("replaces the earlier output of %s in %s", command, earlierFile)
}
