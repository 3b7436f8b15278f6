package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// everyFiveMinutes returns an export of some days, with a single row of 196 MB/s.
func everyFiveMinutes(days int) view.File {
	random := rand.New(rand.NewPCG(1, 2))
	var text strings.Builder
	text.WriteString("Time,bytes/s\n")
	for i := range days*288 + 1 {
		rate := 30e6 + 30e6*random.Float64()
		if i == 1000 {
			rate = 196e6
		}
		fmt.Fprintf(&text, "%d,%f\n", 1798416000000+int64(i)*300_000, rate)
	}
	return view.File{Data: []byte(text.String())}
}

func TestAWeekAtFiveMinutesKeepsItsPeakAndHasALink(t *testing.T) {
	t.Parallel()
	for _, row := range []string{"0", "1"} {
		p := newPaster(t, ordersPlan)
		p.Page.Store.AddTopic()
		p.Page.Store.Enter(view.RowField(1, store.PerTopic), "100kB/s")
		p.Page.Paste([]view.File{everyFiveMinutes(7)})
		p.handle(ui.Event{Act: ui.ActInput, Key: "paste-series-topic", Value: row})
		require.True(t, p.choose("paste-series"), p.dialog())
		p.render()
		require.Len(t, p.seriesLines(), 1)
		assert.Contains(t, p.seriesLines()[0].text(), "196 MB/s")
		shared := p.Page.Store.SharedLink()
		require.Empty(t, shared.NoLink, "row %s", row)
		assert.Equal(t, p.verdict(), newPaster(t, shared.Fragment).verdict())
	}
}

func TestAMergedSeriesStatesThePeakOfItsFile(t *testing.T) {
	t.Parallel()
	p := newPaster(t, ordersPlan)
	p.Page.Paste([]view.File{everyFiveMinutes(14)})
	assert.Contains(t, p.dialog(), "peak of 196 MB/s")
}
