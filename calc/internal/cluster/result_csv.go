package cluster

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// CSV returns the minimum and maximum usage of each log directory in each interval, with a header
// row.
func (r *Result) CSV() []byte {
	b := []byte(csvHeader)
	places := convert(r.Dirs, func(d Dir) string { return csvPlace(d.Broker, d.Path) })
	for s := range r.Cluster.High {
		from := units.Millis(s) * r.Span
		for i := range r.Dirs {
			b = appendRow(b, from, min(from+r.Span, r.Horizon), places[i], sim.Range[units.Bytes]{Low: r.Dirs[i].Low[s], High: r.Dirs[i].High[s]})
		}
	}
	return b
}

// CourseCSV is [Result.CSV] for the disks under a curve from today.
func CourseCSV(disks []usage.DiskCourse, span units.Millis) []byte {
	b := []byte(csvHeader)
	places := convert(disks, func(d usage.DiskCourse) string { return csvPlace(d.Broker, d.Path) })
	for s := range disks[0].High {
		from := units.Millis(s) * span
		for i, d := range disks {
			low, high := d.Range(s)
			b = appendRow(b, from, from+span, places[i], sim.Range[units.Bytes]{Low: low, High: high})
		}
	}
	return b
}

const csvHeader = "from_ms,to_ms,broker,dir,low,high\n"

// csvPlace returns the two cells that name a log directory. They are empty for the storage of a whole instance, which has no path.
func csvPlace(broker int32, path string) string {
	if path == "" {
		return ","
	}
	return strconv.Itoa(int(broker)) + "," + csvText(path)
}

func appendRow(b []byte, from, to units.Millis, place string, used sim.Range[units.Bytes]) []byte {
	b = append(strconv.AppendInt(b, int64(from), 10), ',')
	b = append(strconv.AppendInt(b, int64(to), 10), ',')
	b = append(append(b, place...), ',')
	b = append(strconv.AppendInt(b, int64(used.Low), 10), ',')
	return append(strconv.AppendInt(b, int64(used.High), 10), '\n')
}

// csvText returns a CSV field that is safe to print and to open in a spreadsheet: control characters
// are escaped, and an apostrophe keeps a formula from being evaluated.
func csvText(text string) string {
	text = core.Printable(text)
	if trimmed := strings.TrimLeft(text, ` "`); trimmed != "" && strings.ContainsAny(trimmed[:1], "=+-@") {
		text = "'" + text
	}
	if strings.ContainsAny(text, `,;"`) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}
