package usage

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestAPackedSeriesKeepsEverySize(t *testing.T) {
	for _, c := range []Series{nil, {}, {0}, {0, 0}, {math.MaxInt64, 0, math.MaxInt64}, {math.MinInt64, 0}, {-4096, 8192}} {
		assert.Equal(t, c, c.Packed().Series())
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		c, bits, shift := make(Series, 1+random.IntN(50)), 1+random.IntN(50), random.IntN(13)
		for i := range c {
			c[i] = units.Bytes(random.Int64N(1<<bits) << shift)
		}
		require.Equal(t, c, c.Packed().Series())
	}
}

func TestASawtoothIsPackedIntoAQuarter(t *testing.T) {
	c := make(Series, 1000)
	for i := range c {
		c[i] = units.Bytes(i%300) * 1_234_567_890 / 4096 * 4096
	}
	assert.Less(t, len(c.Packed()), 8*len(c)/4)
}

func TestAnAdderAddsSeriesOfAnyLength(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 200 {
		sum := make([]units.Bytes, 1+random.IntN(40))
		want, adder := make([]units.Bytes, len(sum)), NewAdder(sum)
		for range random.IntN(14) {
			c, count := make(Series, 1+random.IntN(50)), random.Int64N(5)
			for i := range c {
				c[i] = units.Bytes(random.Int64N(1 << 40))
			}
			adder.Add(c, count)
			for i := range want {
				want[i] += units.Bytes(count) * c.At(i)
			}
		}
		adder.Finish()
		require.Equal(t, want, sum)
	}
}
