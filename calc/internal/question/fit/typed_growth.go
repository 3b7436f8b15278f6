package fit

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// typedGrowth returns the produce.growth of a validated input in the user's period, such as "45 % per year".
func typedGrowth(in core.Input) string {
	text, _ := in.Given("produce.growth")
	f, _ := figure.Parse(text, figure.Context{Want: figure.Growth})
	growth, period := f.GrowthAsTyped()
	share := textfmt.Decimal(growth, 2) + " %"
	switch period {
	case "day":
		return fmt.Sprintf("%s per day", share)
	case "week":
		return fmt.Sprintf("%s per week", share)
	case "month":
		return fmt.Sprintf("%s per month", share)
	case "quarter":
		return fmt.Sprintf("%s per quarter", share)
	case "year":
		return fmt.Sprintf("%s per year", share)
	}
	return fmt.Sprintf("%s every %s", share, format.SpellOut(format.Duration(units.Millis(f.Period))))
}
