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
	var first, last commandLine // of the current part
	var answered []string       // the commands of that part that have output
	end := func(offset int) {
		part := inventory.Source{Name: name, Data: []byte(strings.Repeat("\n", first.index) + text[first.offset:offset])}
		if first.index > 0 {
			part.Name = fmt.Sprintf("%s%s%d)", name, runMark, first.index+1) //text:no
		}
		parts = append(parts, part)
	}
	offset, index := 0, 0
	for line := range strings.Lines(text) {
		if host := commandHost(line); host != "" {
			last = commandLine{repeatableCommand(host, line), offset, index}
		} else if last.command != "" && showsUsage(strings.TrimSpace(line)) {
			if slices.Contains(answered, last.command) && len(parts) < maxRuns {
				end(last.offset)
				first, answered = last, nil
			}
			answered = append(answered, last.command)
			last.command = ""
		}
		offset += len(line)
		index++
	}
	end(len(text))
	return parts
}

// commandLine is a line with df, du or ls.
type commandLine struct {
	command       string // see [repeatableCommand]
	offset, index int
}

// maxRuns limits the parts of one host's output. A file with more is rejected if it shows anything twice.
const maxRuns = 20

// repeatableCommand returns the host and the command of a line that runs df, du or ls on absolute paths, or "". Relative
// paths may mean other directories each time.
func repeatableCommand(host, line string) string {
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
