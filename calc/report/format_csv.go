package report

import (
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// CSV formats disk usage over time: a header, then the minimum and maximum of each total in at most 1025
// equal intervals. A compacted topic has additional columns for its clean and dirty bytes and its cleanings,
// and a tiered one for remote storage. All cells are non-negative integers, so a spreadsheet cannot mistake one for a formula.
func CSV(a *core.Answer) []byte {
	b := []byte("from_ms,to_ms,log_low,log_high,indexes_low,indexes_high,awaiting_low,awaiting_high,apparent_low,apparent_high,allocated_low,allocated_high")
	_, compacted := a.Scenario.Compaction()
	if compacted {
		b = append(b, ",clean_low,clean_high,dirty_low,dirty_high,cleanings"...)
	}
	_, tiered := a.Scenario.Remote()
	if tiered {
		b = append(b, ",remote_low,remote_high"...)
	}
	b = append(b, '\n')
	until := a.Timeline.Until()
	for _, s := range a.Timeline.Envelope() {
		b = strconv.AppendInt(b, int64(s.From), 10)
		b = append(b, ',')
		b = strconv.AppendInt(b, int64(min(s.To, until)), 10)
		ranges := []sim.Range[units.Bytes]{s.Log, s.Indexes, s.Awaiting, s.Apparent, s.Allocated}
		if compacted {
			ranges = append(ranges, s.Clean, s.Dirty)
		}
		for _, r := range ranges {
			b = append(b, ',')
			b = strconv.AppendInt(b, int64(r.Low), 10)
			b = append(b, ',')
			b = strconv.AppendInt(b, int64(r.High), 10)
		}
		if compacted {
			b = strconv.AppendInt(append(b, ','), s.Cleanings, 10)
		}
		if tiered {
			b = strconv.AppendInt(append(b, ','), int64(s.Remote.Low), 10)
			b = strconv.AppendInt(append(b, ','), int64(s.Remote.High), 10)
		}
		b = append(b, '\n')
	}
	return b
}
