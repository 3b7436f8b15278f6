package report

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// CSV formats disk usage over time: a header, then the minimum and maximum of each total in at most 1025
// equal intervals. A compacted topic has additional columns for its clean and dirty bytes and its cleanings,
// and a tiered one for remote storage. All cells are non-negative integers, so a spreadsheet cannot mistake one for a formula.
func CSV(a *core.Answer) []byte {
	log := CSVLog{Spans: slices.Clone(a.Timeline.Envelope())}
	for i := range log.Spans {
		log.Spans[i].To = min(log.Spans[i].To, a.Timeline.Until())
	}
	_, log.Compacted = a.Scenario.Compaction()
	_, log.Tiered = a.Scenario.Remote()
	return CSVOf(log)
}

// CSVLog is the columns of one log.
type CSVLog struct {
	Prefix            string // of their names
	Compacted, Tiered bool
	Spans             []sim.Bucket
}

// CSVOf is [CSV] for logs side by side. The intervals are those of the first. The cells of a log that ends earlier are empty.
func CSVOf(logs ...CSVLog) []byte {
	b := []byte("from_ms,to_ms")
	for _, log := range logs {
		for _, c := range log.cells(sim.Bucket{}) {
			b = append(b, ","+log.Prefix+c.name...)
		}
	}
	for i, s := range logs[0].Spans {
		b = strconv.AppendInt(append(b, '\n'), int64(s.From), 10)
		b = strconv.AppendInt(append(b, ','), int64(s.To), 10)
		for _, log := range logs {
			if i >= len(log.Spans) {
				b = append(b, strings.Repeat(",", len(log.cells(s)))...)
				continue
			}
			for _, c := range log.cells(log.Spans[i]) {
				b = strconv.AppendInt(append(b, ','), c.value, 10)
			}
		}
	}
	return append(b, '\n')
}

type csvCell struct {
	name  string
	value int64
}

//text:no
func (log CSVLog) cells(s sim.Bucket) (cells []csvCell) {
	add := func(name string, r sim.Range[units.Bytes]) {
		cells = append(cells, csvCell{name + "_low", int64(r.Low)}, csvCell{name + "_high", int64(r.High)})
	}
	add("log", s.Log)
	add("indexes", s.Indexes)
	add("awaiting", s.Awaiting)
	add("apparent", s.Apparent)
	add("allocated", s.Allocated)
	if log.Compacted {
		add("clean", s.Clean)
		add("dirty", s.Dirty)
		cells = append(cells, csvCell{"cleanings", s.Cleanings})
	}
	if log.Tiered {
		add("remote", s.Remote)
	}
	return cells
}
