// Package render writes the answers that have no renderer in a released package: as text for a terminal, and as JSON. It
// calculates nothing.
package render

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/dustin/go-humanize/english"

	"github.com/partsize/partsize/calc"
)

// mostListed limits the rows of a table of topics.
const mostListed = 20

// count formats a number with a noun whose plural ends in s.
func count(n int64, noun string) string {
	return fmt.Sprintf("%d %s", n, english.PluralWord(int(min(n, 2)), noun, noun+"s"))
}

// moreTopics describes the rows that a table of topics leaves out.
func moreTopics(all int) string {
	if all <= mostListed {
		return ""
	}
	return count(int64(all-mostListed), "more topic")
}

// both formats a size in binary and decimal units.
func both(b calc.Bytes) string {
	if b < 1000 {
		return b.String()
	}
	return b.String() + " (" + b.Decimal() + ")"
}

// indentedJSON returns a value as indented JSON.
func indentedJSON(value any) ([]byte, error) {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(value)
	return b.Bytes(), err
}
