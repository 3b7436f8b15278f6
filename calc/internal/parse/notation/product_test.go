package notation_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/parse/notation"
)

func TestDisks(t *testing.T) {
	for text, want := range map[string]string{
		"4x1TB": "4 1TB", "6 × 16 TB": "6 16TB", "2TiB * 12": "12 2TiB", "12 disks x 2TB (per disk)": "12 2TB", "2x4x960GB": "8 960GB",
		"4x1.5TB": "4 1500GB", "4TB": "0 ", "1x2TB": "0 ", "0.8x2TB": "0 ", "2TB x 1.5": "0 ", "1024x4GB": "0 ", "4x1000": "0 ", "4x": "0 ",
	} {
		count, each := notation.Disks(text)
		assert.Equal(t, want, fmt.Sprint(count, " ", each), text)
	}
}

func TestHintsForAnAmountAndForDisks(t *testing.T) {
	_, err := notation.Read("data", "900GB")
	assert.Contains(t, err.Hint, "topic.size, which counts all replicas")
	_, err = notation.Read("throughput", "900GB")
	assert.NotContains(t, err.Hint, "topic.size")
	assert.Equal(t, "volumes", notation.Nearest("disks"))
}
