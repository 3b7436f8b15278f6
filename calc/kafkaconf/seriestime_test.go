package kafkaconf

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// readTimes reads a series from the cells of its time column, the first of which is the name.
func readTimes(column string) (*Series, error) {
	name, cells, _ := strings.Cut(column, "|")
	return ReadSeries(strings.NewReader(name+";MB/s\n"+strings.ReplaceAll(cells, "|", ";1\n")+";1\n"), SeriesOptions{})
}

func TestSeriesTimesFollowTheirColumn(t *testing.T) {
	for column, want := range map[string]units.Millis{
		"days|0,750|0,875|1,000|1,125":                      12 * units.Hour,
		"seconds|0|500|1,000|1,500":                         2000 * units.Second,
		"elapsed_ms|172800000|259200000":                    2 * units.Day,
		"timestamp_ms|1776124800000|1776211200000":          2 * units.Day,
		"timestamp|1776124800|1776211200":                   2 * units.Day,
		"Time of day (h)|0|1|2":                             3 * units.Hour,
		"hour of day|0|1|2":                                 3 * units.Hour,
		"day of week|0|1|2":                                 3 * units.Day,
		"date|4/1/26|4/2/26|4/3/26":                         3 * units.Day,
		"date|30.04.26|01.05.26|02.05.26":                   3 * units.Day,
		"date|14/04/26 00:00|14/04/26 12:00|15/04/26 00:00": 36 * units.Hour,
	} {
		if s, err := readTimes(column); assert.NoError(t, err, column) {
			assert.Equal(t, want, s.Length(), column)
		}
	}
}

func TestSeriesWithAmbiguousTimesIsRefused(t *testing.T) {
	for column, want := range map[string]string{
		"date|26-04-01|26-04-02|26-04-03": "four digits",
		"date|26.04.30|26.05.01":          "four digits",
		"days|1,000|1,125|1,250":          "thousands separator",
	} {
		_, err := readTimes(column)
		assert.ErrorContains(t, err, want, column)
	}
}
