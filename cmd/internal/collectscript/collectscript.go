// Package collectscript holds collect.sh, which prints the facts about one broker that a scan needs. The site serves it, and
// partsize scan --script prints it. docs/scan-reference.md describes it.
package collectscript

import _ "embed"

// Name is the script's file name, and its path on the site.
const Name = "collect.sh"

// Text is the script.
//
//go:embed collect.sh
var Text string
