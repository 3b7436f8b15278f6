package card_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/link"
)

// datedSale has three times the throughput for 4 days from 2027-03-01, and a cut to 3 days. Its figures are from 2027-01-09.
const datedSale = "v=1&view=cluster&disk.growth=1GB/day&c-source=scenario&all.topics=v%3D1%26replication.factor%3D3%26retention.ms%3D3d&typed=v%3D1%26:disk.used:%3D55%2525&spread=auto&throughput.factor=3x&throughput.for=4d&throughput.in=2027-03-01&retention.restore=auto&today.date=2027-01-09&baseline.plan=v%3D1%26view%3Dcluster%26disk.growth%3D1GB/day%26c-source%3Dscenario%26spread%3Dauto%26all.topics%3Dv%253D1%2526replication.factor%253D3%2526retention.ms%253D7d%26replication.factor%3D3%26brokers%3D6%26disk%3D4TB%26disk.used%3D55%2525%26retention.ms%3D7d&replication.factor=3&brokers=6&disk=4TB&retention.ms=3d"

func editedSale(options, fields, edit, today string) (*card.Card, error) {
	state, _ := link.Parse(datedSale + options)
	return card.New(card.Source{State: state.With("fields", fields), Changes: link.Decode(edit), Today: today})
}

func TestAReaderCanRemoveTheCutOfASale(t *testing.T) {
	for _, fields := range []string{"retention", "retention,restore"} {
		c, err := editedSale("", fields, "retention=7d", "2027-02-09")
		require.NoError(t, err, fields)
		assert.NotContains(t, c.Headline.String(), "deletes", fields)
	}
}

func TestTheErrorsOfASaleNameOnlyTheReadersField(t *testing.T) {
	for _, c := range []struct{ options, field, value string }{
		{"&retention.restore=2027-03-08", "in", "2027-04-01"}, {"&horizon=200d", "in", "2028-04-01"},
		{"&horizon=200d", "horizon", "20d"}, {"", "throughput", "5MB/s"},
	} {
		_, err := editedSale(c.options, c.field, c.field+"="+c.value, "2027-02-09")
		require.Error(t, err, c)
		assert.Regexp(t, "^"+c.field+"=[^=]*$", err.Error())
		assert.NotRegexp(t, "set horizon|script", err.Error())
	}
}

func TestAReadersUsageIsOfTodayUntilTheSaleHasPassed(t *testing.T) {
	for today, counted := range map[string]string{"2027-02-09": "2027-02-09", "2027-06-01": "2027-01-09"} {
		c, err := editedSale("", "disk.used", "disk.used=40%25", today)
		require.NoError(t, err)
		assert.Contains(t, c.SVG("light"), "from "+counted)
		assert.Contains(t, c.Fragment, "throughput.in=2027-03-01")
	}
}
