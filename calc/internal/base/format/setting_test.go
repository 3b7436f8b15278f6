package format

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestARoundedSizeIsWhatItsSettingMeans(t *testing.T) {
	sizes := []units.Bytes{0, 999, 1000, 999_499, 999_999, 16*units.GiB - 1, 16 * units.GiB, math.MaxInt64}
	for size := units.Bytes(1); size < math.MaxInt64/2; size += size/7 + 1 {
		sizes = append(sizes, size)
	}
	read := func(text string) units.Bytes {
		size, err := units.ParseBytes(text)
		require.NoError(t, err)
		return size
	}
	for _, u := range []Units{Decimal, Binary} {
		for _, size := range sizes {
			assert.Equal(t, read(u.SettingUp(size)), u.UpAsSetting(size), "%d up", size)
			assert.Equal(t, read(u.SettingDown(size)), u.DownAsSetting(size), "%d down", size)
		}
	}
}
