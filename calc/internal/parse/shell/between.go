package shell

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// This file places the lines between the rows of tools: wrapped ends, headings, errors and other text.

// settle places the lines without a kind that precede a row or a prompt. They continue the open output, are a heading, or
// are outputs of their own.
func (s *splitter) settle(gap []line, next line) {
	if len(gap) == 0 {
		return
	}
	at, h := s.findHeading(gap, next)
	rest := gap[:at]
	for o := s.open; o != nil && len(rest) > 0 && o.continues(rest[0]); rest = rest[1:] {
		o.add(rest[0])
	}
	o := s.open
	isInside := o != nil && at == len(gap) && next.kind == o.Kind && next.role != isHeader && o.Kind != LogDirs && o.Kind != ID
	if len(rest) > 0 && isInside && (o.Kind == Log || o.Kind == Ls || !strings.HasSuffix(rest[len(rest)-1].bare, ":")) {
		for _, l := range rest {
			if o.Kind == Df && strings.Contains(l.bare, "%") { // a damaged row, which the reader would pass over
				s.addText([]line{l}, "")
				s.open = o
			} else if o.Kind != Topics && o.Kind != Configs || !remark.MatchString(l.bare) {
				o.add(l)
			}
		}
		o.resumed = len(o.Rows)
		return
	}
	s.addText(rest, cmp.Or(h.text, s.heading.text))
	if at < len(gap) {
		s.isList = s.isList || h.isBelow && s.command.first > 0 && len(s.counts) == 0
		h.isName = hasDigit(h.text) || h.isBelow && s.isList || s.command.program() == "hostname" //text:no
		s.setHeading(h, gap[at].Number)
		start := s.start // a banner below the heading leaves it to the rows
		s.start = 0
		s.addText(gap[at+1:], "")
		s.start = start
	}
}

// findHeading returns the index of the last heading in a gap, or the gap's length.
func (s *splitter) findHeading(gap []line, next line) (int, heading) {
	isPrompt := next.role == isPrompt
	if !next.kind.IsOfHost() && !isPrompt || next.Number == 0 {
		return len(gap), heading{}
	}
	for i := len(gap) - 1; i >= max(len(gap)-5, 0); i-- {
		l := gap[i]
		name := headingIn(l.bare)
		isBare := name != "" && !strings.ContainsAny(l.bare, " :=#*[")
		// Below a command, a line is its output, unless it is set apart or the command prints the host's name.
		isOutput := s.command.first > 0 && (s.open == nil || isBare) && !l.afterBlank && !strings.Contains("#=-*", l.bare[:1]) && s.command.program() != "hostname" //text:no
		isWrapped := i == 0 && isBare && s.open != nil && s.open.continues(l) && (!s.heading.isBelow || letters(name) != letters(s.heading.text))
		isDocument := i > 0 && !l.afterBlank && setting.MatchString(gap[i-1].bare) && !hasDigit(name)
		if name != "" && !(isPrompt && isOutput) && !isWrapped && !isDocument && (!isPrompt || !slices.ContainsFunc(gap[i+1:], hasWords)) {
			return i, heading{text: name, isBelow: !isPrompt}
		}
		if setting.MatchString(l.bare) || l.Text[0] <= ' ' && gap[0].Text[0] > ' ' {
			break
		}
	}
	return len(gap), heading{}
}

func hasWords(l line) bool { return strings.ContainsFunc(l.bare, unicode.IsLetter) }

// letters returns a name without its number.
func letters(name string) string {
	return strings.Join(strings.FieldsFunc(name, unicode.IsDigit), "")
}

// continues reports whether a line without a kind belongs to the output that it follows.
func (o *Output) continues(l line) bool {
	if o.Kind == Change {
		return !l.afterBlank
	}
	above := o.Rows[len(o.Rows)-1].Text
	isRest := !l.afterBlank && len(above) >= 60 && !strings.ContainsAny(l.bare, " \t")
	switch o.Kind {
	case Df, Du, Ls:
		failed := toolError.FindStringSubmatch(l.bare)
		isEmptyDir := o.Kind == Ls && isPath(l.bare) && strings.HasSuffix(l.bare, ":")
		return failed != nil && toolKinds[failed[1]] == o.Kind || IsEllipsis(l.bare) || isEmptyDir ||
			o.Kind == Du && isRest && !IsPartition(above) && !IsMetaFile(above) || o.Kind == Du && isRest && strings.Trim(l.bare, "0123456789") == "" ||
			o.Kind == Du && !l.afterBlank && isDigit(l.bare[0]) || o.Kind == Ls && o.evidence == 0
	case LogDirs:
		return o.depth > 0 || o.evidence == 0 && (l.bare[0] == '{' || l.bare[0] == '[')
	case Topics, Configs:
		return l.Text[0] <= ' ' && !remark.MatchString(l.bare) || !l.afterBlank && !ownFile.MatchString(l.bare) && !remark.MatchString(l.bare) && l.bare != "exit" //text:no
	case Log:
		return l.Text[0] <= ' ' || strings.Contains(l.bare, " = ") || strings.Contains(l.bare, "| ") || !l.afterBlank && !setting.MatchString(l.bare)
	}
	return false
}

// addText adds the lines that no tool has printed. Each host that a loop reports gets its own output, and has failed if
// its heading, which is like sibling, has no rows below it.
func (s *splitter) addText(lines []line, sibling string) {
	if !slices.ContainsFunc(lines, func(l line) bool { return hasWords(l) || hasDigit(l.bare) || l.bare[0] == '{' }) {
		return
	}
	var o *Output
	name := ""
	for _, l := range lines {
		next := ""
		if len(s.command.calls) > 0 && l.Text[0] > ' ' {
			if next = nameIn(l.bare); reportedHost.MatchString(l.bare) {
				next = shortName(reportedHost.FindStringSubmatch(l.bare)[1])
			}
		}
		if o == nil || next != name && name != "" && (letters(next) == letters(name) || reportedHost.MatchString(l.bare)) {
			o, name = s.begin(Text, l.Number), ""
		}
		if o.add(l); name == "" {
			name = next
		}
		isEmpty := next != "" && next != sibling && letters(next) == letters(sibling) && headingIn(l.bare) == next && s.coversHosts()
		if calls := s.command.calls; len(calls) > 0 && (isEmpty || calls[0].hasFailed(l.bare)) {
			o.Failed, o.Command = calls[0].kind, calls[0].text
		} else if strings.Contains(l.bare, "not found") { //text:no
			o.Program = "" // it may be a password that was typed too early
		}
		if o.Failed != Text && name != "" && s.coversHosts() {
			o.names = []string{name}
		}
	}
	s.open = nil
}

// hasFailed reports whether a line that a tool's command has printed is an error. A single word is a name, and ls shows no sizes without -l.
func (at call) hasFailed(line string) bool {
	return failure.MatchString(line) && strings.ContainsAny(line, " :^") && !(at.kind.IsOfHost() && warning.MatchString(line)) &&
		(at.kind != Ls || longListing.MatchString(at.text))
}

// coversHosts reports whether the command may run on several hosts.
func (s *splitter) coversHosts() bool {
	at := s.command.callOf(Text, 0)
	return s.heading.isBelow || at.route != nil && targets(at.route) == nil
}
