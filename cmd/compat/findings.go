package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A finding is a command whose result differs from a release in ways that no correction allows.
type finding struct {
	release     release
	command     string
	differences []difference
}

type findings []finding

// add compares the results of a release with the current ones. It omits the fields that a newer release has reported.
func (all *findings) add(r release, released, current results, allowed corrections) {
	for _, command := range slices.Sorted(maps.Keys(released)) {
		var reported []string
		for _, f := range *all {
			if f.command == command {
				reported = append(reported, f.fields()...)
			}
		}
		differences := slices.DeleteFunc(compare("", released[command], current[command]), func(d difference) bool {
			return allowed.cover(command, d.field()) || slices.Contains(reported, d.field())
		})
		if len(differences) > 0 {
			*all = append(*all, finding{r, command, differences})
		}
	}
}

// fields returns the distinct fields that differ.
func (f finding) fields() (fields []string) {
	for _, d := range f.differences {
		fields = append(fields, d.field())
	}
	slices.Sort(fields)
	return slices.Compact(fields)
}

// lines returns the report: one example of each field, every difference with -v, or entries with -draft.
func (all findings) lines() (lines []string) {
	if *draft {
		return all.drafts()
	}
	const maxFields = 8
	for _, f := range all {
		lines = append(lines, fmt.Sprintf("%s: %s", f.release, f.command))
		var shown []string
		for _, d := range f.differences {
			if *verbose || len(shown) < maxFields && !slices.Contains(shown, d.field()) {
				lines, shown = append(lines, "    "+d.String()), append(shown, d.field())
			}
		}
		if more := len(f.differences) - len(shown); more > 0 {
			lines = append(lines, fmt.Sprintf("    and %d more (-v prints all)", more))
		}
	}
	return lines
}

// drafts returns entries for corrections.txt, one for each set of fields. Their reasons are empty, so they are rejected
// until somebody explains the difference.
func (all findings) drafts() (lines []string) {
	commands := map[string][]string{}
	for _, f := range all {
		fields := strings.Join(f.fields(), " ")
		commands[fields] = append(commands[fields], "command: ^"+regexp.QuoteMeta(f.command)+"$")
	}
	for _, fields := range slices.Sorted(maps.Keys(commands)) {
		lines = slices.Concat(lines, []string{"", "reason:"}, commands[fields], []string{"fields: " + fields})
	}
	return lines
}
