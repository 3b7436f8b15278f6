package formats

import (
	"path"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file passes the entrypoint and the command of a container to the reader of scripts.

var (
	changesTopics = regexp.MustCompile(`(?s)\bkafka-(?:topics|configs)\b.*[-\s]-(?:create|alter)\b|\brpk\b.*\btopic\s+(?:create|alter-config|add-partitions)\b|` + unreadCommands)
	// argumentPart matches a quoted text, an escaped character, or a run of other characters. An argument consists of adjacent parts.
	argumentPart     = regexp.MustCompile(`(?s)"(?:\\.|[^"\\])*"|'[^']*'|\\[^\s]|[^\s"'\\]+`)
	escapedCharacter = regexp.MustCompile(`\\([\\"'$` + "`" + ` ])`)
	shellProgram     = regexp.MustCompile(`^(?:ba|da|a|z)?sh$`)
	commandFlag      = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	plainWord        = regexp.MustCompile(`^[^\s;&|#]+$`)
)

// composeScript reads the topics that a service creates or alters. It reports whether the service does so.
func (f *file) composeScript(c container) bool {
	commands, line := scriptOf(c.arguments())
	return changesTopics.MatchString(commands) && f.topicScript(c, f.interpolated(c, commands, line), line)
}

// topicScript reads the commands that the shell of a container gets. It reports whether they change topics or records.
func (f *file) topicScript(c container, commands string, line int) bool {
	s := f.newScript()
	s.topicsOnly = true
	for _, v := range c.variables {
		if value, _, ok := interpolate(v.value, c.interpolate); ok && !v.external {
			s.variables[v.name] = value
			if strings.Contains(commands, "$"+v.name) || strings.Contains(commands, "${"+v.name+"}") {
				v.markUsed(f)
			}
		}
	}
	// A loop or an unset variable leaves a warning. It must not make the brokers of the file unusable.
	unresolved := len(f.doc.Unresolved)
	s.read(commands, line)
	f.doc.Unresolved = f.doc.Unresolved[:unresolved]
	f.doc.Supporting = f.doc.Supporting || s.hasGap && f.set.sources > 1
	return s.declared != nil || s.hasGap
}

// interpolated replaces the variables in a command as Compose does, which passes $$ to the shell as $.
func (f *file) interpolated(c container, commands string, line int) string {
	parts := strings.Split(commands, "$$")
	for i, part := range parts {
		f.addEnvAlternatives(part, c.interpolate)
		var defaulted []string
		parts[i], defaulted, _ = interpolate(part, c.interpolate)
		for _, name := range defaulted {
			f.warn(kafkaconf.Harmless, line, "%s uses the default value of %s, which the environment can override", safe(c.name), safe(name))
		}
	}
	return strings.Join(parts, "$")
}

// arguments returns the program of a service with its arguments. Compose splits a text as a shell would, and takes a list as it is.
func (c container) arguments() (all []keyAt) {
	for _, command := range c.command {
		for _, item := range items(command) {
			all = append(all, keyAt{text(item), firstLine(target(item))})
		}
		if text(command) != "" {
			all = append(all, splitArguments(target(command))...)
		}
	}
	return all
}

// splitArguments splits the text of a node, and removes one level of quotes.
func splitArguments(n *yaml.Node) (all []keyAt) {
	var argument strings.Builder
	parts := argumentPart.FindAllStringIndex(n.Value, -1)
	line, counted := firstLine(n), 0
	for i, at := range parts {
		if argument.Len() == 0 {
			line, counted = line+strings.Count(n.Value[counted:at[0]], "\n"), at[0]
		}
		switch part := n.Value[at[0]:at[1]]; part[0] {
		case '\'':
			argument.WriteString(part[1 : len(part)-1])
		case '"':
			argument.WriteString(escapedCharacter.ReplaceAllString(part[1:len(part)-1], "$1"))
		default:
			argument.WriteString(strings.TrimPrefix(part, `\`))
		}
		if i+1 == len(parts) || parts[i+1][0] > at[1] {
			all = append(all, keyAt{argument.String(), line})
			argument.Reset()
		}
	}
	return all
}

// scriptOf returns the script that some arguments pass to sh -c, or else the arguments as one command. It also returns the first line.
func scriptOf(arguments []keyAt) (commands string, line int) {
	if len(arguments) == 0 {
		return "", 0
	}
	inShell, hasFlag := strings.HasPrefix(arguments[0].key, "-"), false // the entrypoint of the image can be the shell
	var b strings.Builder
	for i, a := range arguments {
		if hasFlag && !strings.HasPrefix(a.key, "-") {
			return a.key, a.line
		}
		inShell, hasFlag = inShell || shellProgram.MatchString(path.Base(a.key)), hasFlag || inShell && commandFlag.MatchString(a.key)
		if a.line > arguments[max(i-1, 0)].line {
			b.WriteString(strings.Repeat("\\\n", a.line-arguments[i-1].line))
		}
		if !plainWord.MatchString(a.key) {
			a.key = "'" + a.key + "'"
		}
		b.WriteString(a.key + " ")
	}
	return b.String(), arguments[0].line
}

// useCommands marks the entrypoint and the command of a service as applied, in each file that has a part of them.
func useCommands(layers []definition) {
	for _, l := range layers {
		l.file.use(child(l.service, "entrypoint"))
		l.file.use(child(l.service, "command"))
	}
}
