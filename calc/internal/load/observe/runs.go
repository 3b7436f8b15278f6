package observe

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
)

// This file separates the runs of one command in a pasted session, so that the later output replaces the earlier one.

const runMark = " (from line " //text:no

// byRun starts a new file, named "FILE (from line N)", wherever a named host repeats a command. The lines keep their numbers.
// Without a host, the second output may be that of another broker, so the text stays whole.
func byRun(name, text string) (parts []inventory.Source) {
	var answered, pending []string // commands, with and without output so far
	part, start, skipped := name, 0, 0
	end := func(offset int) {
		parts = append(parts, inventory.Source{Name: part, Data: []byte(strings.Repeat("\n", skipped) + text[start:offset])})
	}
	offset, lines := 0, 0
	for line := range strings.Lines(text) {
		switch command := repeatableCommand(line); {
		case command != "" && slices.Contains(answered, command) && len(parts) < maxRuns:
			end(offset)
			part, start, skipped = fmt.Sprintf("%s%s%d)", name, runMark, lines+1), offset, lines //text:no
			answered, pending = nil, []string{command}
		case command != "":
			pending = []string{command}
		case pending != nil && showsUsage(strings.TrimSpace(line)):
			answered, pending = append(answered, pending...), nil
		}
		offset += len(line)
		lines++
	}
	end(len(text))
	return parts
}

// maxRuns limits the parts of one host's output. A file with more is rejected if it shows anything twice.
const maxRuns = 20

// repeatableCommand returns the host and the command of a line that runs df, du or ls on absolute paths, or "". Relative
// paths may mean other directories each time.
func repeatableCommand(line string) string {
	host := commandHost(line)
	if host == "" {
		return ""
	}
	at := ownCommand.FindStringIndex(line)
	if at == nil {
		return ""
	}
	words := strings.Fields(line[at[0]+1:])
	isAbsolute := func(word string) bool { return strings.HasPrefix(strings.Trim(word, `'"`), "/") }
	if words[0] != "df" && !slices.ContainsFunc(words, isAbsolute) {
		return ""
	}
	return host + " " + strings.Join(words, " ")
}
