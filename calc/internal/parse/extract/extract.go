// Package extract identifies the files that a saved plan has in place of the user's own. An extract has only what was read from a
// file, so it has none of its credentials or comments. Saved plans must keep opening, so a format can only gain fields.
package extract

import "bytes"

// Format is the first line of an extract.
type Format string

// The formats.
//
//text:no
const (
	Settings Format = "partsize-settings/1\n" // followed by JSON, which package inventory writes and reads
	Listing  Format = "partsize-listing/1\n"  // followed by lines of ls and df, which package observe writes and reads
)

// Is reports whether a file has the format.
func (f Format) Is(data []byte) bool { return bytes.HasPrefix(data, []byte(f)) }

// BrokerHeading is a key in the list "identity" of [Settings]. Its value is the ID of the broker that has reported the next setting.
const BrokerHeading = "broker" //text:no
