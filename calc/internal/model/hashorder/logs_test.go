package hashorder

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// Package placement compares the order of one broker with recordings of Kafka.
func TestEachListHasTheOrderThatItHasAlone(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	var shared Logs
	for range 200 {
		lists := 1 + random.IntN(12)
		alone, numbers, added := make([]Logs, lists), make([][]int32, lists), int32(0)
		for range random.IntN(6) {
			topic := strconv.Itoa(random.Int())
			for partition := range random.Int32N(60) {
				list := random.IntN(lists)
				shared.Add(list, topic, partition)
				alone[list].Add(0, topic, partition)
				numbers[list] = append(numbers[list], added)
				added++
			}
		}
		var want []int32
		for list := range alone {
			for _, i := range alone[list].Take() {
				want = append(want, numbers[list][i])
			}
		}
		got := shared.Take()
		require.True(t, slices.Equal(want, got), "want %v, got %v", want, got)
	}
}
