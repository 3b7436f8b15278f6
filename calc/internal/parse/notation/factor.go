package notation

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// ThroughputFactor reads a setting such as throughput=2x or throughput=+30%, under any name of the throughput.
func ThroughputFactor(name, value string) (num, den int64, ok bool) {
	const most = 1_000_000
	if num, den, ok = factorOf(strings.TrimSpace(value)); !ok || num < 0 || num/most > den {
		return 0, 0, false
	}
	r, _ := Read(name, "1MB/s")
	return num, den, r.Key == "topic.produce" || r.Key == "produce" || r.Key == "cluster.produce" || name == "topic.produce"
}

// IsIncrement reports whether a value such as +2d reads as an amount to add to a setting, although it would replace it.
func IsIncrement(name, value string) bool {
	if !strings.HasPrefix(strings.TrimSpace(value), "+") {
		return false
	}
	r, err := Read(name, value)
	if err != nil || r.IsFactor || r.Key == "disk.growth" || r.Key == "horizon" { // these two count from today anyway
		return false
	}
	c := Field{Key: r.Key}.Context()
	return !c.Signed && slices.Contains([]figure.Quantity{figure.Size, figure.Duration, figure.Count, figure.Rate}, c.Want)
}

// factorOf reads a multiple, or a percentage with a sign. Without one, 30% could mean 0.3x or 1.3x.
func factorOf(text string) (num, den int64, ok bool) {
	if strings.HasSuffix(text, "%") && strings.ContainsAny(text[:1], "+-") {
		points, den, ok := factorOf(strings.TrimSuffix(text[1:], "%") + "x")
		whole := intmath.Mul(den, 100)
		if text[0] == '-' {
			return whole - points, whole, ok && points >= 0
		}
		return intmath.Add(whole, points), whole, ok && points >= 0
	}
	if !strings.ContainsAny(text, "xX×*") { // most settings need no parser
		return 0, 0, false
	}
	f, err := figure.Parse(text, figure.Context{Want: figure.Factor})
	return f.Value, f.Divisor, err == nil && f.Unit.Class == figure.Times
}

// FactorText is the inverse of [ThroughputFactor], with up to six decimals.
func FactorText(num, den int64) string {
	return textfmt.Decimal(intmath.MulDiv(num, 1_000_000, den), 6) + "x" //text:no
}
