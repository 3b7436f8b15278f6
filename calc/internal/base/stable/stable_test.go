package stable_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/stable"
)

func TestSortKeepsTheOrderOfEqualElements(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	byLastDigit := func(a, b int) int { return a%10 - b%10 }
	for length := range 100 {
		got := random.Perm(length)
		want := slices.Clone(got)
		slices.SortStableFunc(want, byLastDigit)
		stable.Sort(got, byLastDigit)
		assert.Equal(t, want, got)
	}
}
