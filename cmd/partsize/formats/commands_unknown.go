package formats

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// This file finds what a script does that only a shell could follow. Such variables become unknown, and such functions are gaps.

var (
	// openers are the reserved words after which a command starts.
	openers = keys("then else do {")
	// commandPrefixes may stand before the name of a command.
	commandPrefixes = append(keys("if elif while until ! ( time command builtin"), openers...)
	// setters are the builtins that set the variables among their arguments.
	setters = keys("read unset mapfile readarray getopts let select")
	// switches are the options of the tools that take no value.
	switches = keys("--create --alter --if-not-exists --if-exists")
	// inspections are the arguments with which a tool changes nothing.
	inspections = keys("--list --describe --version --help list describe cluster version")

	leadingName    = regexp.MustCompile(`^[A-Za-z_]\w*`)
	partialUpdate  = regexp.MustCompile(`^([A-Za-z_]\w*)(?:\+=|\[[^\]]*\]\+?=)`)
	anyName        = regexp.MustCompile(`[A-Za-z_]\w*`)
	functionHeader = regexp.MustCompile(`^(?:function ([\w.:-]+)(?: ?\( ?\))?|([\w.:-]+) ?\( ?\))`)
)

// forget makes a variable unknown. In a function, that is permanent.
func (s *script) forget(name string) {
	delete(s.variables, name)
	s.unknown[name] = true
	if s.function.isOpen() {
		s.volatile[name] = true
	}
}

// mayHoldOptions reports whether a word is a variable that the script has set in a way that only a shell could follow.
func (s *script) mayHoldOptions(w keyAt) bool {
	value := s.expand(w.key)
	name, isReference := strings.CutPrefix(value, "$")
	return isReference && reference.MatchString(value) && (s.sourced || s.unknown[leadingName.FindString(strings.TrimPrefix(name, "{"))])
}

// commandWords returns a command from its name on, or nil if it has only assignments.
func commandWords(words []keyAt) []keyAt {
	if len(words) > 3 && words[0].key == "case" {
		words = words[3:] // its first pattern follows the word "in"
	}
	for i, w := range words {
		isPattern := strings.HasSuffix(w.key, ")") && !strings.Contains(w.key, "(") // of a case
		if !slices.Contains(commandPrefixes, w.key) && !shellAssignment.MatchString(w.key) && !isPattern {
			return words[i:]
		}
	}
	return nil
}

// followBuiltins forgets the variables that a command sets in any other way than NAME=value.
func (s *script) followBuiltins(words []keyAt) {
	words = commandWords(words)
	if words == nil {
		return
	}
	var names []string
	switch name := words[0].key; {
	case (name == "." || name == "source" || name == "eval") && s.function.isOpen():
		s.warnOfFunction(words[0].line)
	case name == "." || name == "source" || name == "eval":
		names, s.sourced = slices.Collect(maps.Keys(s.variables)), true
		for _, w := range words[1:] {
			if script := baseName(withoutQuotes.Replace(w.key)); isScriptName(script) && !s.topicsOnly && !s.file.set.hasFileNamed(script) {
				s.scripts = append(s.scripts, keyAt{script, w.line})
			}
		}
	case slices.Contains(setters, name), name == "printf" && len(words) > 1 && words[1].key == "-v":
		for _, w := range words[1:] {
			names = append(names, leadingName.FindString(withoutQuotes.Replace(w.key)))
		}
	case strings.HasPrefix(name, "(("):
		for _, w := range words {
			names = append(names, anyName.FindAllString(w.key, -1)...)
		}
	case slices.Contains(declarations, name) || partialUpdate.MatchString(name):
		for _, w := range words {
			if m := partialUpdate.FindStringSubmatch(w.key); m != nil {
				names = append(names, m[1])
			} else if strings.Contains(w.key, "$(") && !shellAssignment.MatchString(w.key) { // export $(cat prod.env)
				names, s.sourced = slices.AppendSeq(names, maps.Keys(s.variables)), true
			}
		}
	}
	for _, name := range names {
		// An unknown variable among the options of a tool is skipped, so the settings in it must be named here.
		s.file.unapplied = append(s.file.unapplied, storageKeysIn(s.variables[name], words[0].line)...)
		s.forget(name)
	}
}

// shellFunction is a function whose definition has begun. The zero value is none.
type shellFunction struct {
	name   string
	braces int // that are open
}

func (f shellFunction) isOpen() bool { return f.name != "" }

// followFunctions notes where a function begins and ends. It returns the words without the header. A body that is not in braces
// reaches to the end of the script.
func (s *script) followFunctions(words []keyAt) []keyAt {
	const longestHeader = 4 // function name ( )
	var start []string
	for _, w := range words[:min(len(words), longestHeader)] {
		start = append(start, w.key)
	}
	text := strings.Join(start, " ")
	if m := functionHeader.FindStringSubmatch(text); m != nil {
		if !s.function.isOpen() {
			s.function.name = m[1] + m[2]
		}
		last := strings.Count(m[0], " ")
		rest, _, _ := strings.Cut(text[len(m[0]):], " ") // the brace of name(){
		words = words[last+1:]
		if rest != "" {
			words = slices.Concat([]keyAt{{key: rest}}, words)
		}
	}
	for i, w := range words {
		switch {
		case !s.function.isOpen():
		case w.key == "{":
			s.function.braces++
		case w.key == "}" && i == 0:
			if s.function.braces--; s.function.braces == 0 {
				s.function = shellFunction{}
			}
		}
	}
	return words
}

// skipInFunction warns of a call of a tool in a function, unless it only inspects the cluster. It reports whether it has warned.
func (s *script) skipInFunction(words []keyAt) bool {
	tool := slices.IndexFunc(words, func(w keyAt) bool { return isTool(w.key) })
	if !s.function.isOpen() || tool < 0 || slices.ContainsFunc(words[tool:], func(w keyAt) bool { return changesNothing(strings.TrimRight(w.key, `)"`)) }) {
		return false
	}
	s.warnOfFunction(words[tool].line)
	return true
}

// changesNothing reports whether a tool with an argument leaves the topics as they are.
func changesNothing(argument string) bool {
	return slices.Contains(inspections, argument) || slices.Contains(otherEntities, argument) || slices.Contains(keys("acl user users"), argument)
}

func (s *script) warnOfFunction(line int) {
	s.warnOfHidden(line, "the function %s is not evaluated, so its topics are unknown; use the output of kafka-topics.sh --describe instead", safe(s.function.name))
}
