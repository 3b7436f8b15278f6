package limit

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// FillingBytes returns what a partition receives in a span of time, for the question how long a size limit keeps records. That is the
// average with its peaks, or that of the busiest week if the throughput grows or follows a series.
func FillingBytes(s calc.Scenario, span calc.Millis) calc.Bytes {
	in, week := s.Input(), min(7*calc.Day, s.Horizon())
	followsSeries := in.IsSet("produce.series") && !in.IsSet("backlog") // a backlog would make the first week the busiest
	if in.IsSet("produce.growth") || followsSeries {
		return calc.Bytes(intmath.MulDiv(int64(s.MostBytes(week)), int64(span), int64(week)))
	}
	return s.MeanBytes(span)
}
