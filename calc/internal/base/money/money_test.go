package money

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/figure"
)

func TestTotalsHaveNoCentsFrom100(t *testing.T) {
	for cents, want := range map[int64]string{5: "0.05 USD", 99_99: "99.99 USD", 100_49: "100 USD", 4187_50: "4,188 USD"} {
		assert.Equal(t, want, Text(Total(cents), figure.Dollars))
	}
}

func TestSignsPrecedeASymbol(t *testing.T) {
	euro := figure.CurrencyOf("€1")
	assert.Equal(t, "+€2,265", Signed(2265_00, euro))
	assert.Equal(t, "−€12.50", Signed(-12_50, euro))
	assert.Equal(t, "0", Signed(0, euro))
}

func TestAPriceKeepsAllDigits(t *testing.T) {
	for price, want := range map[int64]string{Scale / 10: "0.10 USD", 23 * Scale / 1000: "0.023 USD", 1250 * Scale: "1,250 USD"} {
		assert.Equal(t, want, Price(price, figure.Dollars))
	}
}
