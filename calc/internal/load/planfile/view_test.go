package planfile

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestASeparatorOfThousandsMakesNoListOfDiskSizes(t *testing.T) {
	t.Parallel()
	assert.Nil(t, DiskSizes("1,500GB"))
	assert.Equal(t, []units.Bytes{units.GiB, 500 * units.GiB}, DiskSizes("1GiB,500GiB"))
}
