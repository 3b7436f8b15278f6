package notation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPriceIsReadWithItsUnits(t *testing.T) {
	for typed, want := range map[string]string{
		"broker.price=400": "400", "broker.price=400USD": "400USD", "broker.price=153USD/month": "153USD", "broker.price=400 USD per month": "400USD",
		"broker.price=0.21USD/h": "0.21USD/h", "broker.price=0.21USD (hourly)": "0.21USD/h", "broker.price=$1.632/h": "$1.632/h",
		"broker.price=1,632EUR/h": "1.632EUR/h", "broker.price=0,35 CHF per hour": "0.35CHF/h", "broker.price=4800USD (per year)": "400USD", "broker.price=5000/year": "416.67",
		"broker.price=4800EUR/a": "400EUR", "broker.price=4800 €/an": "400€", "broker.price=4800EUR (per a)": "400EUR", "broker.price=400EUR a month": "400EUR",
		"disk.price=0.96EUR/GB/a": "0.08EUR", "disk.price=0.96EUR/GB-a": "0.08EUR", "broker.price=400EUR/month each": "400EUR",
		"broker.price=$1,200": "$1200", "broker.price=15,000JPY": "15000JPY", "broker.price=1.200,50 €": "1200.50€", "broker.price=1 200 €": "1200€",
		"broker.price=400\u00a0€": "400€", "broker.price=1\u202f200\u00a0zł": "1200zł", "broker.price=1.2EUR": "1.2EUR",
		"disk.price=$0.10/GB-month": "$0.10", "disk.price=0.10USD/GB": "0.10USD", "disk.price=80USD (per TB)": "80USD/TiB",
		"disk.price=0.125EUR": "0.125EUR", "disk.price=0.35元": "0.35元", "remote.price=0.276USD/GiB/year": "0.023USD",
	} {
		r, err := read(typed)
		require.Nil(t, err, typed)
		assert.Equal(t, want, r.Value, typed)
		assert.Empty(t, r.Doubt, typed)
		again, err := read(r.Key + "=" + r.Value)
		require.Nil(t, err, typed)
		assert.Equal(t, want, again.Value, typed)
	}
}

func TestAPriceIsRefusedWithItsCause(t *testing.T) {
	for typed, cause := range map[string]string{
		"broker.price=1.200EUR": "two readings", "broker.price=1,200EUR": "two readings", "broker.price=1.234€/year": "two readings",
		"broker.price=1,200": "two readings", "broker.price=400USD/GB": "something else", "disk.price=1USD per broker": "something else",
		"broker.price=400USD/week": "not its units", "broker.price=400USD (per quarter)": "not its units", "broker.price=400USD (weekly)": "not its units",
		"broker.price=400USD/": "without its unit", "broker.price=400USD per": "without its unit", "disk.price=1USD/GB a": "without its unit",
		"broker.price=400USD/m": "not its units", "broker.price=400USD (per year, net)": "not its units", "broker.price=1USD/h (per year)": "contradict",
	} {
		r, err := read(typed)
		require.NotNil(t, err, typed)
		assert.Contains(t, err.Problem, cause, typed)
		for _, offered := range r.Offered {
			_, err := read("broker.price=" + offered.Text)
			assert.Nil(t, err, "%s offers %s", typed, offered.Text)
		}
	}
}

func TestTheRemarkOfAPriceIsNeverDropped(t *testing.T) {
	for _, typed := range []string{"broker.price=400USD (m5.large)", "broker.price=400 (reserved)", "broker.price=400USD (zone a)", "disk.price=€0.08 (0.10 in prod)"} {
		r, err := read(typed)
		require.Nil(t, err, typed)
		assert.Contains(t, r.Doubt, "is not used", typed)
	}
}
