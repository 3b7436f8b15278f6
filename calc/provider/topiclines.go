package provider

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// mostLineProblems limits the reported problems. The last one states how many were omitted.
const mostLineProblems = 8

// ParseTopics parses topics that are separated by newlines or semicolons:
//
//	NAME [PARTITIONS] [key=value …]
//
// Empty lines and lines that start with # are skipped. Each problem has its line number, and parsing continues after
// it. A repeated topic counts once.
func ParseTopics(text string) (topics []Topic, problems []*units.FieldError) {
	more := 0 // problems beyond mostLineProblems
	complain := func(line int, value, problem, hint, nearest string) {
		if len(problems) == mostLineProblems {
			more++
			return
		}
		problems = append(problems, &units.FieldError{Key: "topics", Value: value, Problem: InLine(line) + problem, Hint: hint, Nearest: nearest})
	}
	names := map[string]bool{}
	number := 0
	for line := range strings.SplitSeq(strings.ReplaceAll(text, ";", "\n"), "\n") {
		number++
		words := strings.Fields(line)
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		t := Topic{Name: words[0]}
		if strings.Contains(t.Name, "=") { // the line begins with a setting
			complain(number, t.Name, "the topic name is missing", "start with the name, such as orders 12 retention.bytes=10GiB", "")
			continue
		}
		if names[t.Name] {
			complain(number, t.Name, "duplicate topic", "remove one of the lines", "")
			continue
		}
		if len(topics) == MaxTopics { // every further line would have the same problem, so parsing ends
			complain(number, t.Name, fmt.Sprintf("there are more than %d topics", MaxTopics), "remove some topics", "")
			break
		}
		for _, word := range words[1:] {
			key, value, pair := strings.Cut(word, "=")
			if !pair {
				key, value = "partitions", word // a bare number, as in "orders 12"
			}
			if err := t.Set(key, value); err != nil {
				// The topic is kept despite an invalid setting.
				p := core.Problems(err)[0]
				complain(number, word, p.Problem, p.Hint, p.Nearest)
			}
		}
		names[t.Name] = true
		topics = append(topics, t)
	}
	if more > 0 {
		problems[mostLineProblems-1].Problem += fmt.Sprintf(" (and %d more problems)", more)
	}
	return topics, problems
}

// InLine returns the prefix of a [ParseTopics] problem. Lines are numbered from 1.
func InLine(line int) string { return fmt.Sprintf("in line %d: ", line) }
