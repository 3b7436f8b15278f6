package answer

import "github.com/partsize/partsize/calc/internal/parse/notation"

// IsThroughputFactor reports whether a throughput is relative to today's, such as 2x or +30%.
func IsThroughputFactor(text string) bool {
	_, _, ok := notation.ThroughputFactor("topic.produce", text)
	return ok
}
