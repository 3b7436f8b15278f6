package logview

import (
	"github.com/partsize/partsize/calc"
)

// isOnlyCutAnew reports whether a config changes only the segments of a simulated log that has many. The way there shows nothing but the old
// segments, so the changed log is drawn as it settles.
func (l *Log) isOnlyCutAnew(changed calc.LogConfig) bool {
	const manySegments = 10
	config := l.answer.Scenario.Log()
	isChanged := config != changed
	config.SegmentBytes, config.SegmentMs = changed.SegmentBytes, changed.SegmentMs
	return isChanged && config == changed && !l.source.Stored && l.answer.Timeline.Counts().Segments > manySegments
}
