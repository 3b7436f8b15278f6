// Package cleanup reads a value of cleanup.policy, which need not be valid. Package sim has the strict parser.
package cleanup

import "strings"

// Has reports whether a value has the policy "compact" or "delete", in upper or lower case.
func Has(value, policy string) bool { return strings.Contains(strings.ToLower(value), policy) }
