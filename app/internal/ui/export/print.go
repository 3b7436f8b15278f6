package export

import (
	"html"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
)

// This file lays out the report for paper. It reads only the Markdown that a report has, because a whole parser would add half a megabyte to
// every first visit. All of it becomes text nodes.

func printedReport(markdown string) ui.Node {
	var blocks []ui.Node
	lines := strings.Split(markdown, "\n")
	// take removes the leading lines that start in some way, or that do not.
	take := func(start string, has bool) (taken []string) {
		for len(lines) > 0 && strings.HasPrefix(lines[0], start) == has {
			taken, lines = append(taken, lines[0]), lines[1:]
		}
		return taken
	}
	for len(lines) > 0 {
		switch line := lines[0]; {
		case strings.HasPrefix(line, "|"):
			blocks = append(blocks, printedTable(take("|", true)))
		case strings.HasPrefix(line, "- "):
			blocks = append(blocks, ui.El("ul", ui.Each(take("- ", true), func(item string) ui.Node { return ui.El("li", inline(item[2:])) })))
		case strings.HasPrefix(line, "```"):
			lines = lines[1:]
			blocks = append(blocks, printedScript(take("```", false)))
			lines = lines[min(1, len(lines)):]
		default:
			lines = lines[1:]
			if marks, title, _ := strings.Cut(line, " "); strings.HasPrefix(line, "#") {
				blocks = append(blocks, ui.El("h"+ui.Int(len(marks)), inline(title)))
			} else if line != "" {
				blocks = append(blocks, ui.El("p", inline(line)))
			}
		}
	}
	return ui.El("article#printed-report", blocks)
}

// printedScript marks a script that would take the report to a second sheet.
func printedScript(lines []string) ui.Node {
	const fitting = 20
	return ui.El("pre", ui.Attrs{"class", ui.If(len(lines) > fitting, "long")}, strings.Join(lines, "\n"))
}

// printedTable lays out a header, the line that aligns the columns, and the rows.
func printedTable(lines []string) ui.Node {
	alignments := strings.Split(lines[1], "|")[1:]
	row := func(tag, line string) ui.Node {
		var cells []ui.Node
		for i, cell := range strings.Split(strings.TrimSuffix(line[2:], " |"), " | ") { // a bar in a cell follows a backslash
			cells = append(cells, ui.El(tag, ui.Attrs{"class", ui.If(i < len(alignments) && alignments[i] == "--:", "n")}, inline(cell)))
		}
		return ui.El("tr", cells)
	}
	return ui.El("table", ui.El("thead", row("th", lines[0])), ui.El("tbody", ui.Each(lines[2:], func(line string) ui.Node { return row("td", line) })))
}

// inline lays out a line with strong text, code and links. A report escapes those marks wherever they are text.
func inline(line string) (nodes []any) {
	for {
		i := strings.IndexAny(line, "\\`*[")
		if i < 0 || i+1 == len(line) {
			return append(nodes, html.UnescapeString(line))
		}
		nodes = append(nodes, html.UnescapeString(line[:i]))
		var content string
		switch rest := line[i+1:]; line[i] {
		case '\\':
			nodes, line = append(nodes, rest[:1]), rest[1:]
		case '`':
			content, line, _ = strings.Cut(rest, "`")
			nodes = append(nodes, ui.El("code", content))
		case '*':
			content, line = cutStrong(rest[1:])
			nodes = append(nodes, ui.El("b", inline(content)))
		default:
			var address string
			content, rest, _ = strings.Cut(rest, "](")
			address, line, _ = strings.Cut(rest, ")")
			nodes = append(nodes, ui.El("a", ui.Attrs{"href", address}, inline(content)))
		}
	}
}

// cutStrong cuts text at its first two stars that are not escaped.
func cutStrong(text string) (strong, rest string) {
	for i := 0; i < len(text); i++ {
		if text[i] == '\\' {
			i++
		} else if strings.HasPrefix(text[i:], "**") {
			return text[:i], text[i+2:]
		}
	}
	return text, ""
}
