package intmath_test

import (
	"math/big"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// anySize returns a number whose magnitude is random too.
func anySize(r *rand.Rand) int64 { return r.Int64() >> r.IntN(63) }

func TestGCD(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 10_000 {
		shared := 1 + r.Int64N(1000)
		a, b := anySize(r)/shared*shared, anySize(r)/shared*shared
		require.Equal(t, new(big.Int).GCD(nil, nil, big.NewInt(a), big.NewInt(b)).Int64(), intmath.GCD(a, b), "%d, %d", a, b)
	}
}

func TestSimplestKeepsEveryQuotient(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 10_000 {
		num, den, n := anySize(r), max(1, anySize(r)), 1+r.Int64N(200)
		p, q := intmath.Simplest(num, den, n)
		require.LessOrEqual(t, q, n)
		for i := range n + 1 {
			if intmath.MulDiv(i, num, den) != intmath.MulDiv(i, p, q) {
				t.Fatalf("%d × %d/%d differs from %[1]d × %[4]d/%d", i, num, den, p, q)
			}
		}
		g := intmath.GCD(num, den)
		p, q = intmath.Simplest(num, den, den)
		require.Equal(t, [2]int64{num / g, den / g}, [2]int64{p, q})
	}
}
