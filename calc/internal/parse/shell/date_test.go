package shell

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestYearlessDatesKeepTheirOrder(t *testing.T) {
	for day := range 365 {
		var files []*File
		for _, age := range []int{181, 180, 2, 1, 0} {
			date := time.Date(2026, 1, 1+day-age, 12, 0, 0, 0, time.UTC)
			files = append(files, parseFile("-rw-r--r-- 1 kafka kafka 100 "+date.Format("Jan 2 15:04")+" x"))
		}
		DateYearless(files)
		require.Equal(t, 181*units.Day, files[4].Modified-files[0].Modified, "day %d", day)
		require.Equal(t, units.Day, files[4].Modified-files[3].Modified, "day %d", day)
	}
}
