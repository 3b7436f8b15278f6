package shell

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// This file gives each line of a paste its kind.

// role is what a line does in an output.
type role uint8

const (
	isRow      role = iota
	isPrompt        // with or without a command
	isHeader        // of df, or of a directory in ls
	isHelper        // part of an output, but no evidence of one: half of a row, or an error of the tool
	isPrefixed      // it stands for the prefix of the lines that follow, and is not in the paste
)

// line is a line that is not blank.
type line struct {
	Row
	bare       string // without indentation
	kind       Kind
	role       role
	afterBlank bool
}

//text:no
var (
	fence      = regexp.MustCompile("^\\s*(?:(?:```|~~~)(?:\\w*$)?|\\{(?:code|noformat)[^}]*\\})|(?:```|\\{(?:code|noformat)\\})$")
	hostPrefix = regexp.MustCompile(`^\w[\w.-]*$`)
	percentage = regexp.MustCompile(`\d ?%`)
	toolError  = regexp.MustCompile(`^(?:/\S*/)?(df|du|ls): `)
)

// classify returns the lines of a text that are not blank.
func classify(text string) []line {
	rest := strings.TrimLeft(text, "\n") // part of a paste starts with a blank line for each line above it
	lines := make([]line, 0, strings.Count(rest, "\n")+1)
	number := len(text) - len(rest)
	afterBlank := number > 0
	for raw := range strings.Lines(rest) {
		number++
		raw = strings.TrimSuffix(raw, "\n")
		if strings.Contains(raw, "```") || strings.Contains(raw, "~~~") || strings.Contains(raw, "{code") || strings.Contains(raw, "{noformat") {
			raw = fence.ReplaceAllString(strings.TrimRight(raw, " \t"), "")
		}
		l := line{Row: Row{number, raw}, bare: strings.TrimSpace(raw), afterBlank: afterBlank}
		if afterBlank = l.bare == ""; !afterBlank {
			l.classify()
			lines = append(lines, l)
		}
	}
	lines = groupPrefixed(lines)
	for i := 1; i < len(lines); i++ {
		lines[i].follow(&lines[i-1])
	}
	for i := len(lines) - 2; i >= 0; i-- {
		lines[i].precede(lines[i+1])
	}
	return lines
}

// classify sets what the line shows by itself.
func (l *line) classify() {
	l.kind, l.role = Text, isRow
	_, name, isDu := DuRow(l.bare)
	_, isID := BrokerID(l.bare)
	switch {
	case isDu && (strings.Contains(name, "/") || IsPartition(name) || IsMetaFile(name)) && !strings.Contains(name, "% "):
		l.kind = Du
	case strings.Contains(l.bare[:min(len(l.bare), 40)], "r") && modeIndex(strings.Fields(l.bare[:min(len(l.bare), 40)])) >= 0:
		l.kind = Ls
	case isID:
		l.kind = ID
	default:
		l.kind = kafkaKind(l.bare)
	}
	switch {
	case l.kind != Text || len(l.bare) > longestRow:
	case DfRow(l.bare) != nil:
		l.kind = Df
	case strings.HasPrefix(l.bare, "total ") && Total(l.bare) != "": //text:no
		l.kind = Ls
	case IsCommandLine(l.bare):
		l.role = isPrompt
	}
}

// groupPrefixed removes the prefixes of tools such as pdsh, and sorts each command's lines by host, because hosts answer at once.
func groupPrefixed(lines []line) []line {
	cut := func(l line) (string, line) {
		prefix, _, ok := strings.Cut(l.bare[:min(len(l.bare), 300)]+" ", ": ")
		if !ok || l.role == isPrompt || !hostPrefix.MatchString(prefix) || toolError.MatchString(prefix+": ") {
			return "", l
		}
		rest := l.bare[len(prefix)+1:]
		return prefix, line{Row: Row{l.Number, rest}, bare: strings.TrimSpace(rest)}
	}
	hosts := map[string]bool{}
	for _, l := range lines {
		if l.kind != Text && l.kind != Df && l.kind != Ls {
			continue
		}
		if prefix, rest := cut(l); prefix != "" && !hosts[prefix] && rest.bare != "" {
			if rest.classify(); rest.kind.IsOfHost() {
				hosts[prefix] = true
			}
		}
	}
	if len(hosts) == 0 {
		return lines
	}
	var all []line
	for len(lines) > 0 {
		length := 1 + slices.IndexFunc(lines[1:], func(l line) bool { return l.role == isPrompt })
		block := lines[:cmp.Or(length, len(lines))]
		lines = lines[len(block):]
		var order []string
		byHost := map[string][]line{}
		for _, l := range block {
			prefix, rest := cut(l)
			switch {
			case !hosts[prefix] && order == nil:
				all = append(all, l)
			case !hosts[prefix]:
				byHost[""] = append(byHost[""], l)
			case rest.bare != "":
				if byHost[prefix] == nil {
					order = append(order, prefix)
				}
				rest.classify()
				byHost[prefix] = append(byHost[prefix], rest)
			}
		}
		for _, prefix := range append(order, "") {
			if own := byHost[prefix]; own != nil {
				all = append(append(all, line{Row: Row{Number: own[0].Number}, bare: prefix, role: isPrefixed}), own...)
			}
		}
	}
	return all
}

// follow gives a line the kind of the one above it, if it continues that. A terminal breaks a long row anywhere.
func (l *line) follow(above *line) {
	if l.kind != Text || l.role != isRow || above.role != isRow || len(l.bare) > longestRow {
		return
	}
	_, _, isDu := DuRow(l.bare)
	switch {
	case above.kind == Du && isDu && !l.afterBlank:
		l.kind = Du
	case above.kind == Ls && (&Line{Text: above.bare}).join(l.bare):
		l.kind, l.role = Ls, isHelper
	case above.kind != Text || !isPath(l.bare) || strings.ContainsAny(l.bare, " :"):
	case isSize(above.bare):
		above.kind, l.kind, l.role = Du, Du, isHelper
	case DfRow(above.bare+" "+l.bare) != nil:
		above.kind, l.kind, l.role = Df, Df, isHelper
	}
}

// precede gives a line the kind of the one below it, if it introduces that.
func (l *line) precede(below line) {
	if l.kind != Text || l.role != isRow || below.role == isPrefixed || len(l.bare) > longestRow {
		return
	}
	_, _, isDu := DuRow(l.bare)
	dir, isDir := strings.CutSuffix(l.bare, ":")
	failed := toolError.FindStringSubmatch(l.bare)
	switch {
	case failed != nil && toolKinds[failed[1]] == below.kind:
		l.kind, l.role = below.kind, isHelper
	case below.kind == Du && isDu && !below.afterBlank:
		l.kind = Du
	case below.kind == Df && below.role != isHeader && IsDfHeader(l.bare+" ") && !percentage.MatchString(l.bare):
		l.kind, l.role = Df, isHeader
	case below.kind == Df && below.role == isRow && isDigit(below.bare[0]) && strings.Contains(l.bare, "/") && !strings.Contains(l.bare, " "),
		below.kind == Df && below.role != isHeader && strings.HasSuffix("Mounted on", l.bare): //text:no
		l.kind, l.role = Df, isHelper
	case below.kind != Ls:
	case isDir && (isPath(unquote(dir)) || dir == "." || IsPartition(unquote(dir)) && strings.Contains(dir, "/") || !strings.Contains(dir, " ") && below.role != isHeader):
		l.kind, l.role = Ls, isHeader
	case below.role == isRow && Total(l.bare) != "" && !strings.HasPrefix(below.bare, "total"): //text:no
		l.kind = Ls
	}
}
