package notation

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// ThroughputFactor reads a setting such as throughput=2x, under any name of the throughput.
func ThroughputFactor(name, value string) (num, den int64, ok bool) {
	const most = 1_000_000
	if !strings.ContainsAny(value, "xX×*") { // most settings need no parser
		return 0, 0, false
	}
	f, err := figure.Parse(value, figure.Context{Want: figure.Factor})
	if err != nil || f.Unit.Class != figure.Times || f.Value < 0 || f.Value/most > f.Divisor {
		return 0, 0, false
	}
	r, _ := Read(name, "1MB/s")
	return f.Value, f.Divisor, r.Key == "topic.produce" || r.Key == "produce" || r.Key == "cluster.produce" || name == "topic.produce"
}

// FactorText is the inverse of [ThroughputFactor], with up to six decimals.
func FactorText(num, den int64) string {
	return textfmt.Decimal(intmath.MulDiv(num, 1_000_000, den), 6) + "x" //text:no
}
