package export_test

import (
	"encoding/xml"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
)

func TestPictureKeepsNamesAsText(t *testing.T) {
	t.Parallel()
	for _, name := range append(hostileNames, "\x00\x1b") {
		svg := export.Picture(chart.Chart{Height: 20}, name, []string{name}, true)
		var parsed struct {
			Title string   `xml:"title"`
			Texts []string `xml:"text"`
		}
		require.NoError(t, xml.Unmarshal([]byte(svg), &parsed))
		shown := core.Printable(name)
		assert.Equal(t, shown, parsed.Title)
		assert.Equal(t, []string{shown, shown}, parsed.Texts)
		assert.NotRegexp(t, `<script|var\(|light-dark`, svg)
	}
}
