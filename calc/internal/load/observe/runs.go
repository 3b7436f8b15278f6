package observe

import (
	"fmt"
	"path"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
)

// This file separates the runs of a command in a pasted session, so that the later output replaces the earlier one.

const runMark = " (from line " //text:no

// maxRuns limits the parts of one host's output. A file with more is rejected if it shows anything twice.
const maxRuns = 20

// position is the start of a line.
type position struct{ offset, index int }

// byRun starts a new file, named "FILE (from line N)", at each command of a named host that shows a volume, a partition or a
// directory again. The lines keep their numbers. Without a host, the second output may be that of another broker, so the text
// stays whole.
func byRun(name, text string) (parts []inventory.Source) {
	var first, command, at position // of the part, of the last command with a host, and of the line
	shownBy := map[string]position{}
	end := func(offset int) {
		part := inventory.Source{Name: name, Data: []byte(strings.Repeat("\n", first.index) + text[first.offset:offset])}
		if first.index > 0 {
			part.Name = fmt.Sprintf("%s%s%d)", name, runMark, first.index+1) //text:no
		}
		parts = append(parts, part)
	}
	var df dfReader // it knows whether the rows count inodes
	hasHost := false
	for line := range strings.Lines(text) {
		trimmed := strings.TrimSpace(line)
		if commandHost(line) != "" {
			command, hasHost = at, true
		}
		if hasHost && matchRow(trimmed) == nil {
			_ = df.line(trimmed) // only rows have errors
		}
		if subject := subjectOf(trimmed, df.inodes); hasHost && subject != "" {
			if earlier, shown := shownBy[subject]; shown && earlier != command && earlier.offset >= first.offset && len(parts) < maxRuns {
				end(command.offset)
				first = command
			}
			shownBy[subject] = command
		}
		at = position{at.offset + len(line), at.index + 1}
	}
	end(len(text))
	return parts
}

// subjectOf returns the program and the absolute path that a line of df, du or ls is about, or "". A relative path may mean
// another directory each time.
//
//text:no
func subjectOf(line string, inodes bool) string {
	last := line[strings.LastIndexAny(line, " \t")+1:]
	switch {
	case len(line) > 1000 || !strings.HasPrefix(last, "/"):
		return ""
	case last == line && strings.HasSuffix(line, ":"):
		return "ls " + last
	case matchRow(line) != nil && inodes:
		return ""
	case matchRow(line) != nil:
		return "df " + last
	case duLine.MatchString(line):
		return "du " + path.Clean(last)
	}
	return ""
}
