package planfile

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc"
)

func TestASeparatorOfThousandsMakesNoListOfDiskSizes(t *testing.T) {
	t.Parallel()
	assert.Nil(t, DiskSizes("1,500GB"))
	assert.Equal(t, []calc.Bytes{calc.GiB, 500 * calc.GiB}, DiskSizes("1GiB,500GiB"))
}
