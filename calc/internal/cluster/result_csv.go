package cluster

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
)

// CSV returns the minimum and maximum usage of each log directory in each interval, with a header
// row.
func (r *Result) CSV() []byte {
	b := []byte("from_ms,to_ms,broker,dir,low,high\n")
	paths := convert(r.Dirs, func(d Dir) string { return csvText(d.Path) })
	for s := range r.Cluster.High {
		from := calc.Millis(s) * r.Span
		for i := range r.Dirs {
			d := &r.Dirs[i]
			b = strconv.AppendInt(b, int64(from), 10)
			b = append(b, ',')
			b = strconv.AppendInt(b, int64(min(from+r.Span, r.Horizon)), 10)
			b = append(b, ',')
			b = strconv.AppendInt(b, int64(d.Broker), 10)
			b = append(append(append(b, ','), paths[i]...), ',')
			b = strconv.AppendInt(b, int64(d.Low[s]), 10)
			b = append(b, ',')
			b = strconv.AppendInt(b, int64(d.High[s]), 10)
			b = append(b, '\n')
		}
	}
	return b
}

// csvText returns a CSV field that is safe to print and to open in a spreadsheet: control characters
// are escaped, and an apostrophe keeps a formula from being evaluated.
func csvText(text string) string {
	text = calc.Printable(text)
	if trimmed := strings.TrimLeft(text, ` "`); trimmed != "" && strings.ContainsAny(trimmed[:1], "=+-@") {
		text = "'" + text
	}
	if strings.ContainsAny(text, `,;"`) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}
