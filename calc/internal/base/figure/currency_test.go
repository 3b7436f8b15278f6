package figure

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestACurrencyIsPrintedAsTyped(t *testing.T) {
	for typed, printed := range map[string]string{
		"400": "5", "400USD": "5 USD", "400 chf": "5 chf", "CHF 400": "CHF 5", "$0.08": "$5", "0,08 €": "5 €", "R$400": "R$5", "₹400": "₹5",
		"1.2k EUR": "5 EUR", "`400USD`": "5 USD", "~400USD (list price)": "5 USD", "0.08GiB": "5", "400 dollars": "5",
	} {
		assert.Equal(t, printed, CurrencyOf(typed).Text("5"), typed)
	}
}

func TestOnlyTwoNamedCurrenciesDiffer(t *testing.T) {
	for pair, differs := range map[[2]string]bool{
		{"1USD", "1EUR"}: true, {"$1", "1CAD"}: true, {"1USD", "1usd"}: false, {"€1", "1EUR"}: false, {"$1", "1USD"}: false, {"1", "1EUR"}: false,
	} {
		assert.Equal(t, differs, CurrencyOf(pair[0]).Differs(CurrencyOf(pair[1])), pair)
	}
}

func TestAGrowthKeepsItsPeriod(t *testing.T) {
	for typed, kept := range map[string]string{
		"45%/year": "45%/year", "2x per year": "100%/year", "-10% yearly": "-10%/year", "1.5% a week": "1.5%/week", "9%/90d": "9%/90d", "2%/month": "2%",
	} {
		f, err := Parse(typed, Context{Want: Growth})
		assert.Nil(t, err, typed)
		assert.Equal(t, kept, f.String())
		again, _ := Parse(kept, Context{Want: Growth})
		assert.Equal(t, f.Value, again.Value, typed)
	}
}
