package shell

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/calc/chart"
)

func percentIn(t *testing.T, text string) float64 {
	match := regexp.MustCompile(`(\d+) %`).FindStringSubmatch(plain(text))
	require.NotNil(t, match, text)
	percent, _ := strconv.ParseFloat(match[1], 64)
	return percent
}

func labelOf(t *testing.T, lane []chart.Label, words string) chart.Label {
	i := slices.IndexFunc(lane, func(l chart.Label) bool { return strings.Contains(strings.ToLower(l.Text[0]), words) })
	require.GreaterOrEqual(t, i, 0, "no %q in %v", words, lane)
	return lane[i]
}

func TestTheCutIsDrawnOnTheDisksOfItsLabel(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(236, 4))
	for n, space := range []string{"disk=3", "brokers=9", "disk=4 today:disk.growth=2", "disk=2"} {
		used, kept := 88+r.IntN(8), 4+r.IntN(2)
		fields := fmt.Sprintf("today:brokers=6 today:disk=2 today:disk.used=%d today:retention.ms=7d today:replication.factor=3 retention.ms=%dd retention.restore=%s %s",
			used, kept, []string{"3d", "auto", "5d", "3d"}[n], space)
		drawn := visit(t, store.EmptyChangeLink()).fill(fields).answer().Course.Charts[0]
		bottom, full, cut := drawn.Lanes.Bottom, labelOf(t, drawn.Lanes.Beside, "full: "), labelOf(t, drawn.Lanes.Above, "cut: ")
		percentAt := func(y float64) float64 { return 100 * (bottom - y) / (bottom - full.Y) }
		want := float64(used*kept) / 7
		assert.InDelta(t, want, percentIn(t, cut.Text[0]), 1.5, fields)
		assert.InDelta(t, want, percentAt(cut.Y), 1.5, fields)

		var readings []struct {
			X, Y  float64
			Level string
		}
		require.NoError(t, json.Unmarshal([]byte(drawn.Readings), &readings))
		for _, reading := range readings[1:] {
			assert.InDelta(t, percentIn(t, reading.Level), percentAt(reading.Y), 1.5, "%s: %v", fields, reading)
		}
		assert.InDelta(t, want, percentAt(readings[1].Y), 2, "the curve: %s: %v", fields, readings)
		var percent, terabytes float64
		_, err := fmt.Sscanf(plain(readings[1].Level), "%f %%, %f TB", &percent, &terabytes)
		require.NoError(t, err, readings[1].Level)
		assert.InDelta(t, percent, 100*terabytes/2, 1, "today's disks have 2 TB: %s", fields)
	}
}

func TestEachMarkKeepsItsDateOnTheNarrowestChart(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		const sale = "today:disk.used=45 today:retention.ms=7d today:replication.factor=3 throughput.factor=3 throughput.for=4 throughput.in=2000-11-26 "
		for _, fields := range []string{
			sale + "today:disk.growth=2 retention.ms=3d retention.restore=auto",
			sale + "throughput.factor=4 retention.ms=3d retention.restore=4d",
			sale + "throughput.factor=5",
			"today:disk.used=93 today:retention.ms=7d today:replication.factor=3 retention.ms=6d retention.restore=2000-01-05 disk=4.7",
		} {
			drawn := sixBrokers(t).fill(fields).answer().Course.Charts[0]
			shown := drawn.Lanes.SVG(drawn.Width)
			for _, label := range slices.Concat(drawn.Lanes.Above, drawn.Lanes.Below) {
				if label.Ink == "" || regexp.MustCompile(`^(Today|Cut|With)`).MatchString(label.Text[0]) { // a tick, today, or a curve
					continue
				}
				date := regexp.MustCompile(`2000-\d\d-\d\d`).FindString(label.Text[0])
				require.NotEmpty(t, date, "%s: %v", fields, label.Text)
				assert.Contains(t, shown, strings.TrimPrefix(date, "2000-"), "%s: %v", fields, label.Text)
			}
		}
	})
}
