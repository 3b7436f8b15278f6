package formats_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

func readRange(t *testing.T, results ...string) *inventory.Inventory {
	data := `{"status":"success","data":{"resultType":"matrix","result":[` + strings.Join(results, ",") + `]}}`
	inv := formats.ReadFiles([]inventory.Source{{Data: []byte(data)}}, inventory.Options{Series: true})
	require.NoError(t, inv.Err())
	return inv
}

// The brokers come and go, and their metric is a rate or a counter.
func TestARangeIsTheSumOfItsBrokers(t *testing.T) {
	const steps, start = 50, 1798416000
	for seed := range uint64(30) {
		random := rand.New(rand.NewPCG(seed, 2))
		isCounter := seed%2 == 0
		var want [steps]int64
		var results []string
		for broker := range 3 {
			from, to := min(broker, 1)*random.IntN(20), steps-min(broker, 1)*random.IntN(20)
			var values []string
			name, total := "", int64(0)
			for i := from; i < to; i++ {
				rate := int64(random.IntN(1_000_000))
				value := rate
				if want[i] += rate; isCounter {
					value, total = total, total+60*rate
				}
				values = append(values, fmt.Sprintf(`[%d,"%d"]`, start+60*i, value))
			}
			if isCounter {
				name, values = "kafka_server_brokertopicmetrics_bytesin_total", append(values, fmt.Sprintf(`[%d,"%d"]`, start+60*to, total))
			}
			results = append(results, fmt.Sprintf(`{"metric":{"__name__":%q,"topic":"orders","pod":"kafka-%d"},"values":[%s]}`, name, broker, strings.Join(values, ",")))
		}
		inv := readRange(t, results...)
		require.Len(t, inv.Series, 1)
		var pieces []kafkaconf.Piece
		for i, rate := range want {
			pieces = append(pieces, kafkaconf.Piece{At: units.Millis(i) * units.Minute, Length: units.Minute, Amount: 60 * rate})
		}
		assert.Equal(t, pieces, inv.Series[0].Series.Pieces, "seed %d", seed)
		assert.Equal(t, "orders", inv.Series[0].Series.Topic)
		assert.Empty(t, inv.Rates)
	}
}

func TestAGapInARangeIsNoPause(t *testing.T) {
	inv := readRange(t, `{"metric":{},"values":[[60,"10"],[120,"20"],[180,"30"],[600,"40"],[660,"50"]]}`)
	assert.Equal(t, kafkaconf.Piece{At: 2 * units.Minute, Length: 7 * units.Minute, Amount: 30 * 420}, inv.Series[0].Series.Pieces[2])
	assert.Contains(t, fmt.Sprint(inv.Warnings), "has a gap")
}
