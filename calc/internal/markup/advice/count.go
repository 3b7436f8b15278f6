package advice

import "strings"

// CountCommands returns the number of commands in a script of this package. Their further lines are indented.
func CountCommands(script string) (count int) {
	for line := range strings.Lines(script) {
		if !strings.ContainsAny(line[:1], "# \n") {
			count++
		}
	}
	return count
}
