package usage

import "github.com/partsize/partsize/calc/sim"

// Outlined returns a plan whose survey is faster for a plain log. The timeline of such a log has only the peaks, the maximums of open
// files and memory maps, and what [Axis.Series] reads. A simulation that records the remote history also skips the states between its events.
func Outlined(p sim.Plan) sim.Plan {
	p.AllowOutline = true
	return p
}
