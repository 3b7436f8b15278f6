package format

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestShare(t *testing.T) {
	for part, want := range map[units.Bytes]string{0: "0 %", 1: "< 1 %", 7990: "80 %", 9999: "99 %", 10_000: "100 %", 10_001: "101 %"} {
		assert.Equal(t, want, Share(part, 10_000))
	}
}

func TestDecimalRange(t *testing.T) {
	numbers, unit := Decimal.Range(540_800_000_000, 542_500_000_000)
	assert.Equal(t, "540.8–542.5 GB", numbers+" "+unit)
	numbers, unit = Decimal.Range(2_000_000, 3_000_000_000)
	assert.Equal(t, NoBreak("2 MB – 3.00")+" GB", numbers+" "+unit)
}
