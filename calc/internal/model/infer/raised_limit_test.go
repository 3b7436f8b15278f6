package infer

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

func TestTheLargestLimitFitsAndALargerOneDoesNot(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		const allowed = 800 * units.GiB
		partitions := make([]units.Bytes, 2+rng.IntN(30)) // their sizes without a limit
		for i := range partitions {
			partitions[i] = units.GiB << rng.IntN(11)
		}
		knowsSlope, vetoAbove := rng.IntN(2) == 0, allowed>>rng.IntN(3) // something other than the level rejects larger limits
		probe := func(size units.Bytes) LimitProbe {
			p := LimitProbe{Size: size, Allowed: allowed}
			for _, natural := range partitions {
				p.Used += min(natural, size)
				if knowsSlope && natural > size {
					p.Reaching++
				}
			}
			p.Fits = p.Used <= allowed && size <= vetoAbove
			return p
		}
		search := LimitSearch{From: probe(allowed / units.Bytes(len(partitions)+2)), Most: 2 * allowed, Units: format.Decimal, Try: probe}
		size := search.Largest()
		if size == 0 {
			assert.False(t, probe(search.From.Size+search.From.Size/30).Fits, partitions)
			continue
		}
		require.True(t, probe(size).Fits, partitions)
		assert.Equal(t, size, search.rounded(size))
		assert.False(t, probe(size+size/50).Fits, "%d of %v", size, partitions)
	}
}

func TestAnObjectionToEveryLimitEndsTheSearch(t *testing.T) {
	t.Parallel()
	probes := 0
	search := LimitSearch{From: LimitProbe{Size: units.GiB, Used: units.GiB, Allowed: units.TiB}, Most: units.TiB, Units: format.Binary}
	search.Try = func(units.Bytes) LimitProbe {
		probes++
		return LimitProbe{}
	}
	assert.Zero(t, search.Largest())
	assert.Equal(t, 2, probes)
}
