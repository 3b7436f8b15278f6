package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const (
	// tieredLink is a tiered topic with an outage, whose metadata retention is too short.
	tieredLink = "#v=1&view=tiered&produce=1MiB/s&remote.storage.enable=true&local.retention.ms=6h&retention.ms=5d&horizon=12d" +
		"&steps=6d%20remote-down%2018h&rlmm.config.remote.log.metadata.topic.retention.ms=3d&log.roll.ms=1d"

	metadataFix = `[data-act=fix][data-key*=metadata]`

	// The status of the metadata check, as in the brief of the CLI's JSON.
	safe   = "ok"
	atRisk = "fails"
)

func (p *tab) waitVerdict(verdict string) {
	p.t.Helper()
	p.wait(`$("#meta")?.dataset.verdict === `+quote(verdict), `$("#meta")?.dataset.verdict`)
}

func TestTieredFromTheDefaults(t *testing.T) {
	journey(t)
	p := visit(t, "#v=1&view=tiered&produce=1MiB/s&horizon=12d&log.roll.ms=1d")
	p.click("#not-tiered button")
	p.waitLink("remote.storage.enable=true")
	p.unfold("detail")
	p.waitText("#meta-verdict", "needs more than 7 days")
	p.waitText("#meta", "grows by")
	p.set("#meta [name$='metadata.topic.retention.ms']", "1d")
	p.waitVerdict(atRisk)
	p.waitText("#sentence", "unreadable")
	p.click("#fixes " + metadataFix)
	p.waitText("#risk-try", "never for new segments")
	p.waitFor("#sentence[data-verdict=ok]")
	p.waitText("#apply .cmd", "--entity-name __remote_log_metadata --add-config retention.ms=777600000")
}

func TestMetadataCheck(t *testing.T) {
	detail(t)
	p := visit(t, tieredLink)
	p.unfold("detail")
	p.waitVerdict(atRisk)
	p.waitFor("#meta .chain .now")

	p.waitChange("#restart", func() { p.pressOn("#restart-at", kb.ArrowLeft) })
	p.waitLink("restart.all=")
	p.waitChange("#restart", func() { p.set("#m-restart-all", "1h") })
	p.waitValue(field("restart.all"), "1h")

	p.set("#m-remote-price", "cheap")
	p.waitFor("#m-remote-price-err")
	assert.Equal(t, "cheap", p.value("#m-remote-price"))
	p.click(metadataFix)
	p.waitText("#risk-try", "never for new segments")
}

func TestOutageIsEditedInAnEmbed(t *testing.T) {
	detail(t)
	p := newTab(t).resize(1440, 1000).load(siteURL() + "embed/" + tieredLink)
	p.drag(".grip.chosen", 100)
	p.waitLink("!steps=6d%20remote-down", "remote-down%2018h")
	p.waitChange("#findings", func() { p.drag(`.edge-hit[data-part=to]`, 60) })
	p.waitLink("!remote-down%2018h")

	from := p.value("#outage-from")
	p.pressOn("#outage-from", kb.ArrowUp)
	p.wait(`$("#outage-from").value !== ` + quote(from))
	p.waitChange("#findings", func() { p.set("#outage-to", "never") })
	p.set("#outage-to", "soon")
	p.waitFor("#outage-err")
	assert.Equal(t, "soon", p.value("#outage-to"))

	p.click("#outage-remove")
	p.waitLink("!steps")
	p.waitFocus("#outage-add")
	p.press(kb.Enter)
	p.waitFocus("#outage-from")
	p.waitLink("remote-down")
}

func TestTieredCursorFarFromTheStart(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=tiered&remote.storage.enable=true&produce=5MiB/s&retention.ms=30d&local.retention.ms=6h&horizon=30d")
	p.set(scrubber, "864000000")
	p.wait(`/4\.1\d TiB/.test(textOf("#log-today-total"))`, `textOf("#log-today-total")`) // ten days of 5 MiB/s
}
