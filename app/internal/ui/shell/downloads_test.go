package shell

import (
	"slices"
	"strings"
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const crowdedInstance = "v=1&service=apsaramq&produce=1MB/s&retention.ms=72h&disk=500GB"

// offered returns the charts that the view hands to the Export menu.
func (v *visitor) offered() []ui.Picture {
	defer v.Page.Store.EndRender()
	return v.tab(v.Page.Store.ViewName()).View.Render(v.Page).Pictures
}

func TestExportOffersNothingThatTheScreenWithholds(t *testing.T) {
	t.Parallel()
	crowded, roomy := visit(t, crowdedInstance).exportMenu(), visit(t, strings.Replace(crowdedInstance, "500GB", "5TB", 1)).exportMenu()
	for _, ofPartition := range []string{"SVG: Disk usage per partition", "Download CSV", "Download JSON"} {
		assert.NotContains(t, crowded, ofPartition)
		assert.Contains(t, roomy, ofPartition)
	}
	assert.Contains(t, crowded, "SVG: Disk usage of the instance")

	v := visit(t, "v=1&service=apsaramq&produce=1MB/s&retention.ms=24h&disk=1TB&try=retention.ms%3D10d")
	assert.Contains(t, v.exportMenu(), "SVG: Disk usage of the instance: Try")
	assert.NotContains(t, v.exportMenu(), "Download JSON")
	assert.NotContains(t, v.downloadCSV(), "try_log_high", "only Try fills the disk")
}

func TestDownloadsFollowTheZoom(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&produce=100kB/s&retention.ms=6h&segment.bytes=256MiB&try=retention.ms%3D3h")
	var periods []view.Millis
	for range 2 {
		log, picture, columns := last(v, view.LogPanel), v.offered()[0], v.downloadCSV()
		assert.Equal(t, log.History.Plot+log.ChangeMark, picture.Chart.Plot)
		assert.Contains(t, picture.Chart.Plot, "try-curve")
		assert.EqualValues(t, log.Window.From, columns["from_ms"][0])
		assert.EqualValues(t, log.Window.To, slices.Max(columns["to_ms"]))
		for i, low := range columns["log_low"] { // a row spans one deletion at most
			assert.LessOrEqual(t, columns["log_high"][i]-low, 1.1*(256<<20))
		}
		periods = append(periods, log.Window.To-log.Window.From)
		v.press("log-zoom-in")
	}
	assert.Less(t, periods[1], periods[0])
}

func TestPlanOffersThePictureThatIsSelected(t *testing.T) {
	t.Parallel()
	v := visit(t, store.GrowthExample.Link())
	require.Len(t, v.offered(), 1)
	assert.Equal(t, "The fullest disk over time", v.offered()[0].Title)
	picture := v.click("Each disk").offered()[0]
	assert.Equal(t, "Each disk", picture.Title)
	assert.Contains(t, picture.Chart.Plot, v.answer().Cases[0].Drawing)
	assert.NotContains(t, v.exportMenu(), "SVG: The fullest disk over time")
}

func TestSummaryCardHasBothSides(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&produce=100kB/s&retention.ms=7d&try=retention.ms%3D1d")
	for key, retention := range map[string]string{"card": "retention.ms=7d", "card-try": "retention.ms=1d"} {
		assert.Contains(t, v.exportMenu(), "export-svg-"+key)
		v.handle(ui.Event{Act: "export-card", Key: key, Value: "svg", DOM: app.Event{Value: app.Null()}})
		assert.Regexp(t, `^The change deletes records\..*per partition, `+retention, last(v, view.CardPanel).Alt)
	}
}

func TestCardHasTheVerdictOnTheMetadata(t *testing.T) {
	t.Parallel()
	const tiered, retention = "v=1&remote.storage.enable=true&retention.ms=30d&local.retention.ms=1d&", view.MetadataRetention
	for _, c := range []struct {
		settings         string
		headlines, texts []string // of each card
	}{
		{retention + "=-1", []string{"^Remote data is safe"}, nil},
		{retention + "=90d", []string{"^Remote data is safe"}, nil},
		{retention + "=90d&produce=100kB/s", []string{"peaks at"}, []string{"Remote data is safe"}},
		{retention + "=7d", []string{"^At risk"}, nil},
		{retention + "=7d&try=" + retention + "%3D-1", []string{"^At risk", "^" + view.StillAtRisk}, nil},
	} {
		v := visit(t, tiered+c.settings)
		cards := v.sharedCards()
		require.Len(t, cards, len(c.headlines))
		for i, card := range cards {
			assert.Regexp(t, c.headlines[i], card.headline, c.settings)
			assert.Equal(t, !strings.Contains(c.settings, "produce"), strings.Contains(card.text, "An illustration"), c.settings)
		}
		for i, want := range c.texts {
			assert.Regexp(t, want, cards[i].text, c.settings)
			assert.Regexp(t, want, v.text("sentence"), c.settings)
		}
		if c.texts == nil {
			assert.Regexp(t, c.headlines[len(cards)-1], v.text("sentence"), c.settings)
		}
	}
}

func TestLiveCardKeepsTheChartOfAnInstance(t *testing.T) {
	t.Parallel()
	for disk, isCrowded := range map[string]bool{"500GB": true, "5TB": false} {
		v := &visitor{t: t}
		v.Shell = New(store.New(v), func(func()) {}, "#"+strings.Replace(crowdedInstance, "500GB", disk, 1)+"&view=log&view=card", true)
		page := app.HTMLString(v.Render())
		assert.Equal(t, isCrowded, strings.Contains(page, "whole instance"), disk)
		assert.Equal(t, !isCrowded, strings.Contains(page, "log-row"), disk)
		assert.Contains(t, page, "card-fields")
	}
}
