package observe

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/inventory"
)

func TestFewPartitionsCountIfTheyHaveMostOfTheBytes(t *testing.T) {
	const installation = "40G\t/data/kafka/logs\n4.0G\t/data/kafka/libs\n4.0K\t/data/kafka/bin\n"
	for rows, want := range map[string][]string{
		"200G\t/data/kafka/orders-0\n200G\t/data/kafka/orders-1\n": {"orders"},
		"200G\t/data/kafka/orders-3\n200G\t/data/kafka/clicks-7\n": {"clicks", "orders"},
		"200G\t/data/kafka/orders-0\n":                             {"orders"},
		"200G\t/data/kafka/jdk-17\n":                               nil,
		"2.0G\t/data/kafka/jdk-17\n2.0G\t/data/kafka/jdk-21\n":     nil,
	} {
		topics := map[string]bool{}
		for _, out := range Split([]inventory.Source{{Name: "du.txt", Data: []byte(rows + installation)}}, nil).outputs {
			for _, p := range out.pieces {
				for _, e := range p.entries(false) {
					if p.isPartition(e.Name) {
						topics[e.Name[len("/data/kafka/"):len(e.Name)-2]] = true
					}
				}
			}
		}
		assert.Equal(t, want, slices.Sorted(maps.Keys(topics)), rows)
	}
}
