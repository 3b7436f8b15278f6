package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// This file reads a command as it is copied from a terminal. A POSIX splitter would drop the backslashes of a Windows path, and end a
// list at ", ". Nothing is expanded.

// shellQuoting matches a quoted part, or an escaped character. Before any other character, a backslash separates folders.
const shellQuoting = `"([^"]*)"|'([^']*)'|\\([ "'()\[\]&;|<>#!,=])`

var (
	shellWord     = regexp.MustCompile(`(?:` + shellQuoting + `|, +|[^\s"'|])+|["'|]`)
	quotedPart    = regexp.MustCompile(shellQuoting)
	shellOperator = regexp.MustCompile(`^(?:[|&;<]+|\d?>+)`)
	programName   = regexp.MustCompile(`^(?:[^=]*[/\\>$])?partsize[\w.-]*["']?$`)
	curlyQuotes   = regexp.MustCompile(`[“”„]([^“”]*)[“”]|‘([^’]*)’`)
)

// straightQuotes undoes the work of a word processor.
func straightQuotes(line string) string { return curlyQuotes.ReplaceAllString(line, `"$1$2"`) }

// shellWords splits a line, without its comment and the mark that continues it in sh, cmd or PowerShell. The words keep their quotes.
func shellWords(line string) []string {
	words := shellWord.FindAllString(straightQuotes(strings.TrimRight(line, "\\^`")), -1)
	if comment := slices.IndexFunc(words, func(word string) bool { return word[0] == '#' }); comment >= 0 {
		return words[:comment]
	}
	return words
}

// cutPrompt returns the words after the prompt and the program's name. It keeps the operator after another program, which is an error.
func cutPrompt(words []string) (rest []string, namesProgram bool) {
	rest = words
	for i, word := range words {
		switch {
		case isCommand(rest[0]), strings.Contains(word, "="):
			return rest, namesProgram
		case word == "|" || word == "&&":
			return words[i:], true
		case programName.MatchString(word):
			rest, namesProgram = words[i+1:], true
		case word == "$":
			rest = words[i+1:]
		}
	}
	return rest, namesProgram
}

// shellArguments returns the arguments that some words stand for, up to the first mistake.
func shellArguments(words []string) (args []string, err error) {
	for _, word := range words {
		if word == `"` || word == "'" {
			return args, errors.New("a quote is not closed; close it on the same line")
		}
		if operator := shellOperator.FindString(word); operator != "" {
			return args, fmt.Errorf("a block runs no shell, so it cannot use %q; keep only the partsize command and its arguments", operator)
		}
		arg := quotedPart.ReplaceAllString(word, "$1$2$3")
		if isSetting := strings.Contains(arg, "=") && !strings.HasPrefix(arg, "-"); !isSetting {
			arg = strings.ReplaceAll(arg, `\`, "/") // CI may run on another system than the author
		}
		args = append(args, arg)
	}
	return args, nil
}
