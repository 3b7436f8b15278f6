package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

func TestPastedTerraformIsExportedAsOneLine(t *testing.T) {
	journey(t)
	_, file, _ := strings.Cut(projectFile(t, "app/internal/ui/shell/testdata/pasted.txtar"), "-- main.tf --\n")
	file, _, _ = strings.Cut(file, "\n-- ")
	p := visit(t, "")
	p.run(`const clipboardData = new DataTransfer();
		clipboardData.setData("text", ` + quote(file+"\n# password: hunter2\n") + `);
		document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}))`)
	p.waitText("#plan-source", "pasted text")
	p.waitValue("main select[name=service]", "amazon-msk")
	for row := range 5 {
		p.typeAll(fmt.Sprintf("today.topics.%d.topic.produce=300kB/s", row))
	}
	p.typeAll("topics.0.retention.ms=10d")
	exportsOneLine := func() {
		t.Helper()
		p.waitFor("#sentence[data-verdict=ok]")
		p.click("#export")
		p.click("#export-terraform")
		p.wait(`$("#export-text")?.value.includes('topic "orders"')`)
		assert.Equal(t, []string{`"retention.ms" = "864000000"`},
			eval[[]string](p, `$("#export-text").value.split("\n").map((line) => line.trim()).filter((line) => /^[^#]/.test(line))`))
		p.press(kb.Escape)
	}
	exportsOneLine()
	p.reload().waitValue(cell(0, "retention.ms"), "10d")
	exportsOneLine()
	assert.NotRegexp(t, "hunter2|prevent_destroy", eval[string](p, `JSON.stringify([localStorage, sessionStorage, location.href])`))

	p.click("#share")
	p.wait(`$("#share-link")?.value.includes("orders")`)
	p.waitFor("#share-preview")
}
