package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRoughDollars(t *testing.T) {
	for cents, want := range map[int64]string{
		0: "less than $1", 99: "less than $1", 149: "about $1", 77_11: "about $77", 99_60: "about $100", 345_00: "about $350", 16_656_62: "about $17,000",
	} {
		assert.Equal(t, want, roughDollars(cents))
	}
}
