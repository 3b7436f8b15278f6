package main

import (
	"fmt"
	"html"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

// The picture in docs/scan.md is drawn from the coloured output of a scan.
func TestManualTerminalPicture(t *testing.T) {
	const file = "docs/examples/snapshot.json"
	data, err := os.ReadFile(repository + "/" + file)
	require.NoError(t, err)
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: []inventory.Source{{Name: file, Data: data}}}), answer.Scan{Remedy: true})
	require.NoError(t, err)
	var screen strings.Builder
	require.NoError(t, answer.Terminal{Color: true}.Write(&screen, a))
	require.Equal(t, runExample(t, "partsize scan "+file), colourCode.ReplaceAllString(screen.String(), ""))
	requireCurrent(t, repository+"/docs/images/terminal.svg", drawTerminal(t, "$ partsize scan snapshot.json\n"+screen.String()))
}

var (
	colourCode = regexp.MustCompile(`\x1b\[([\d;]+)m`)
	// screenPart is a colour code, a run of a bar's cells, or words with single spaces between them.
	screenPart = regexp.MustCompile(colourCode.String() + `|█+|▒+|▶| +|[^\x1b█▒▶ ]+(?: [^\x1b█▒▶ ]+)*`)
	// screenStyles has the attributes for each colour code.
	screenStyles = map[string]string{
		"0": "", "1": ` fill="#fff" font-weight="bold"`, "1;31": ` fill="#ff7b72" font-weight="bold"`,
		"31": ` fill="#ff7b72"`, "32": ` fill="#56d364"`, "33": ` fill="#e3b341"`,
	}
)

// drawTerminal draws a screen of 80 columns as SVG. It has its own dark background, so it is legible on any page.
// Bars are shapes and texts have a fixed length, so that the columns line up in any font.
func drawTerminal(t *testing.T, screen string) string {
	const cell, lineHeight, margin = 9, 20, 20
	lines := strings.Split(strings.TrimSuffix(screen, "\n"), "\n")
	width, height := 80*cell+2*margin, len(lines)*lineHeight+2*margin
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" fill="#d1d7e0" font-size="15" `+
		`font-family="ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace">`+"\n", width, height)
	fmt.Fprintf(&b, `<rect x=".5" y=".5" width="%d" height="%d" rx="8" fill="#151b23" stroke="#59636e"/>`+"\n", width-1, height-1)
	style := ""
	for i, line := range lines {
		x, y := margin, margin+i*lineHeight
		for _, m := range screenPart.FindAllStringSubmatch(line, -1) {
			if m[1] != "" {
				require.Contains(t, screenStyles, m[1])
				style = screenStyles[m[1]]
				continue
			}
			length := utf8.RuneCountInString(m[0]) * cell
			switch first, _ := utf8.DecodeRuneInString(m[0]); first {
			case ' ':
			case '█':
				fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%d" height="14"%s/>`+"\n", x, y+3, length, style)
			case '▒':
				fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%d" height="14" opacity=".45"%s/>`+"\n", x, y+3, length, style)
			case '▶':
				fmt.Fprintf(&b, `<path d="M%d %dl8 5l-8 5z"%s/>`+"\n", x+1, y+5, style)
			default:
				fmt.Fprintf(&b, `<text x="%d" y="%d" textLength="%d"%s>%s</text>`+"\n", x, y+15, length, style, html.EscapeString(m[0]))
			}
			x += length
		}
	}
	return b.String() + "</svg>\n"
}
