package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

const correctionsFile = "corrections.txt"

// A correction allows intended differences from the recordings. corrections.txt describes the format.
type correction struct {
	reason   string
	commands []*regexp.Regexp
	fields   []string
	used     bool
}

type corrections []*correction

func readCorrections() (corrections, error) {
	content, err := os.ReadFile(correctionsFile)
	if err != nil {
		return nil, err
	}
	return parseCorrections(string(content))
}

func parseCorrections(text string) (all corrections, err error) {
	var c *correction
	for i, line := range strings.Split(text, "\n") {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		key, value, _ := strings.Cut(line, ": ")
		if key == "reason" {
			c = &correction{reason: value}
			all = append(all, c)
			continue
		}
		if c == nil || key != "command" && key != "fields" {
			return nil, fmt.Errorf("%s:%d: expected a reason, followed by command or fields", correctionsFile, i+1)
		}
		switch key {
		case "command":
			pattern, err := regexp.Compile(value)
			if err != nil {
				return nil, fmt.Errorf("%s:%d: %w", correctionsFile, i+1, err)
			}
			c.commands = append(c.commands, pattern)
		case "fields":
			c.fields = append(c.fields, strings.Fields(value)...)
		}
	}
	return all, nil
}

// cover reports whether a correction allows a field of a command to differ from a release.
func (all corrections) cover(command, field string) (covered bool) {
	for _, c := range all {
		if slices.ContainsFunc(c.commands, func(pattern *regexp.Regexp) bool { return pattern.MatchString(command) }) &&
			slices.ContainsFunc(c.fields, func(f string) bool { return strings.HasPrefix(field+".", f+".") || f == "output" && field != "exit" }) {
			c.used, covered = true, true
		}
	}
	return covered
}

// unused lists the corrections that matched nothing, which would hide a later regression.
func (all corrections) unused() (messages []string) {
	for _, c := range all {
		if !c.used {
			messages = append(messages, "no difference matches, so remove: "+c.reason)
		}
	}
	return messages
}
