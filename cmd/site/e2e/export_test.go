package e2e

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"image/png"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// recordExports keeps each download and each copied text in window.exported.
const recordExports = `
	const blobs = new Map(), create = URL.createObjectURL;
	URL.createObjectURL = (blob) => { const url = create(blob); blobs.set(url, blob); return url; };
	HTMLAnchorElement.prototype.click = async function () { window.exported = await blobs.get(this.href)?.text() ?? this.href; };
	window.print = () => { window.exported = "printed"; };
	navigator.clipboard.writeText = async (text) => { window.exported = text; };`

// export presses a button with the keyboard, and returns what it downloads or copies.
func (p *tab) export(css string) string {
	p.t.Helper()
	p.run(`window.exported = ""`)
	p.waitFor(css + ":not([aria-disabled])")
	p.pressOn(css, kb.Enter)
	p.wait(`window.exported`)
	return eval[string](p, `window.exported`)
}

func TestExportMenu(t *testing.T) {
	journey(t)
	p := visit(t, "#v=1&produce=5MiB/s&retention.ms=3d&segment.bytes=256MiB&baseline=v%3D1%26produce%3D5MiB/s%26retention.ms%3D3d")
	p.run(recordExports)
	p.pressOn("#export", kb.Enter)
	p.waitFor("#export-copy-report")
	p.press(kb.Tab)
	p.waitFocus("#export-kafka-configs")

	// The dialog has only what differs from the baseline.
	p.press(kb.Enter)
	p.waitFocus("#export-copy")
	p.set("#export-topic", "orders")
	p.wait(`$("#export-text").value.includes("orders")`)
	assert.Equal(t, "kafka-configs.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --alter \\\n"+
		"  --entity-type topics --entity-name orders \\\n  --add-config segment.bytes=268435456\n", p.export("#export-copy"))
	p.waitText("#export-dialog-said", "Copied")
	assert.Contains(t, p.export("#exporting .cmd button"), "--describe --entity-type topics --entity-name orders")
	p.click(`#export-formats [data-value=strimzi]`)
	p.wait(`$("#export-text").value.includes("# Merge only")`)
	assert.Contains(t, p.export("#export-save"), `segment.bytes: "268435456"`)

	// Invalid input exports nothing, although the page still shows its last result.
	p.set("#export-topic", "$(id)")
	p.waitFor("#export-copy[aria-disabled]")
	p.waitValue("#export-text", "")
	p.set("#export-topic", "orders")
	p.waitIdle()
	p.press(kb.Escape)
	p.waitFocus("#export")

	p.click("#export")
	assert.Regexp(t, `(?s)segment size 1 GiB → 256 MiB.*--entity-name orders.*## Inputs and assumptions.*\(http://.*topic.name=orders`, p.export("#export-copy-report"))
	picture, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(p.export("#export-png-0"), "data:image/png;base64,"))
	require.NoError(t, err)
	image, err := png.Decode(bytes.NewReader(picture))
	require.NoError(t, err)
	assert.Equal(t, 1920, image.Bounds().Dx())
	r, _, _, _ := image.At(1, 1).RGBA()
	assert.EqualValues(t, 0xfbfb, r, "the picture's own style sheet applies")

	assert.Contains(t, p.export("#export-svg-card"), "<svg")

	for _, v := range firstIfShort([]struct{ fragment, column string }{
		{"view=cluster", "broker,dir"},
		{"view=sizing&topic.produce=5MB/s&partitions=3&retention.ms=1d", "fullest_broker_high"},
		{"view=tiered&remote.storage.enable=true&local.retention.ms=1h&retention.ms=1d", "remote_high"},
	}) {
		p.follow("#v=1&" + v.fragment)
		p.waitIdle()
		assert.Contains(t, p.export("#export-csv"), v.column)
		assert.True(t, json.Valid([]byte(p.export("#export-json"))), v.fragment)
		assert.Contains(t, p.export("#export-svg-0"), "Simulated by Partsize")
		assert.Contains(t, p.export("#export-report"), v.fragment[:strings.IndexAny(v.fragment+"&", "&")])
	}
	p.follow(clusterLink)
	assert.Equal(t, "printed", p.export("#export-print"))
	p.click("#export")
	p.click("#export-reassignment")
	p.waitText("#export-notices", "Do not run this")
	assert.Contains(t, p.export("#export-copy"), `"log_dirs"`)
}
