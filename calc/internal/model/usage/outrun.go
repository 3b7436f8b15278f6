package usage

import "github.com/partsize/partsize/calc/units"

// Outrun is the mark in a chart for a disk that fills up before autoscaling has enlarged it.
type Outrun struct {
	At   units.Millis
	Size units.Bytes // of the disk at that time
	Text string      // such as "Full after 1 d 8 h"
}
