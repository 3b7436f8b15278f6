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
	if at == len(gap) && o != nil && o.surrounds(rest, next) {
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
		// If a loop prints a heading first, even one without a number, such as "alpha", names a host.
		startsOutput := h.isBelow && s.command.first > 0 && len(s.counts) == 0
		s.isList = s.isList || startsOutput
		isInList := h.isBelow && s.isList
		h.isName = hasDigit(h.text) || isInList || s.command.printsHostName()
		s.setHeading(h, gap[at].Number)
		start := s.start // a banner below the heading leaves it to the rows
		s.start = 0
		s.addText(gap[at+1:], "")
		s.start = start
	}
}

// surrounds reports whether some lines are in the middle of the output, because next is another of its rows. An example is
// "/dev/sdc 100G 99G 99%" between two whole rows of df.
func (o *Output) surrounds(lines []line, next line) bool {
	if len(lines) == 0 || next.kind != o.Kind || next.role == isHeader {
		return false
	}
	switch o.Kind {
	case LogDirs, ID:
		return false
	case Log, Ls:
		return true
	}
	introducesNext := strings.HasSuffix(lines[len(lines)-1].bare, ":")
	return !introducesNext
}

// findHeading returns the index of the last heading in a gap, or the gap's length.
func (s *splitter) findHeading(gap []line, next line) (int, heading) {
	isPrompt := next.role == isPrompt
	if !next.kind.IsOfHost() && !isPrompt || next.Number == 0 {
		return len(gap), heading{}
	}
	for i := len(gap) - 1; i >= max(len(gap)-5, 0); i-- {
		l := gap[i]
		if name := headingIn(l.bare); name != "" && s.isHeading(gap, i, name, isPrompt) {
			return i, heading{text: name, isBelow: !isPrompt, names: strings.Join(namesIn(l.bare), " ")}
		}
		if setting.MatchString(l.bare) || l.Text[0] <= ' ' && gap[0].Text[0] > ' ' {
			break
		}
	}
	return len(gap), heading{}
}

// isHeading reports whether gap[i], which has a name, is a heading and not a part of what stands above it.
func (s *splitter) isHeading(gap []line, i int, name string, abovePrompt bool) bool {
	l := gap[i]
	isBare := !strings.ContainsAny(l.bare, " :=#*[") // "alpha", but not "== k1" or "kafka1:"
	if abovePrompt && (s.isPrinted(l, isBare) || slices.ContainsFunc(gap[i+1:], hasWords)) {
		return false
	}
	if i == 0 {
		return !isBare || !s.isWrappedEnd(l, name)
	}
	// Directly below a setting such as "log.dirs=/data", a word without a number belongs to the document.
	isDocument := !l.afterBlank && setting.MatchString(gap[i-1].bare) && !hasDigit(name)
	return !isDocument
}

// isPrinted reports whether a line above a prompt is the output of the command before it, and names no host. It is not
// if it is set apart, or if the command prints the host's name.
func (s *splitter) isPrinted(l line, isBare bool) bool {
	isSetApart := l.afterBlank || strings.Contains("#=-*", l.bare[:1])
	if s.command.first <= 0 || isSetApart || s.command.printsHostName() {
		return false
	}
	return s.open == nil || isBare
}

// isWrappedEnd reports whether a single word is the end of the row above it. In a loop, a name that differs from the last
// heading only in its number, as "kafka2" does from "kafka1", is the next heading.
func (s *splitter) isWrappedEnd(l line, name string) bool {
	if s.open == nil || !s.open.continues(l) {
		return false
	}
	return !s.heading.isBelow || letters(name) != letters(s.heading.text)
}

func hasWords(l line) bool { return strings.ContainsFunc(l.bare, unicode.IsLetter) }

// letters returns a name without its number.
func letters(name string) string {
	return strings.Join(strings.FieldsFunc(name, unicode.IsDigit), "")
}

// continues reports whether a line without a kind belongs to the output that it follows.
func (o *Output) continues(l line) bool {
	isIndented := l.Text[0] <= ' '
	switch o.Kind {
	case Change: // Completed updating config.
		return !l.afterBlank
	case Df, Du, Ls:
		return o.continuesRows(l)
	case LogDirs:
		startsJSON := l.bare[0] == '{' || l.bare[0] == '['
		return o.depth > 0 || (o.evidence == 0 && startsJSON)
	case Topics, Configs:
		if isIndented {
			return !remark.MatchString(l.bare)
		}
		// "retention.ms=1" is the end of a wrapped line, but "Thanks in advance!" is not.
		mayBeWrapped := !l.afterBlank && !ownFile.MatchString(l.bare) && l.bare != "exit" //text:no
		return mayBeWrapped && !remark.MatchString(l.bare)
	case Log:
		if isIndented || strings.Contains(l.bare, " = ") || strings.Contains(l.bare, "| ") {
			return true
		}
		return !l.afterBlank && !setting.MatchString(l.bare) // java.io.IOException: No space left on device
	}
	return false
}

// continuesRows is [Output.continues] for df, du and ls.
func (o *Output) continuesRows(l line) bool {
	failed := toolError.FindStringSubmatch(l.bare) // du: cannot read '/data': Permission denied
	isOwnError := failed != nil && toolKinds[failed[1]] == o.Kind
	switch {
	case isOwnError || IsEllipsis(l.bare):
		return true
	case o.Kind == Ls:
		isEmptyDir := isPath(l.bare) && strings.HasSuffix(l.bare, ":")
		return isEmptyDir || o.evidence == 0
	case o.Kind == Df || l.afterBlank:
		return false
	case isDigit(l.bare[0]):
		return true
	}
	// A word is the rest of a long row of du, unless that already ends in a name such as orders-0 or meta.properties.
	above := o.Rows[len(o.Rows)-1].Text
	mayBeRest := len(above) >= minWrappedLength && !strings.ContainsAny(l.bare, " \t")
	return mayBeRest && !IsPartition(above) && !IsMetaFile(above)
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
		// "k3 | UNREACHABLE! => {" starts another host after "k2 | UNREACHABLE! => {".
		hasOtherName := name != "" && next != name
		isNextHost := hasOtherName && (letters(next) == letters(name) || reportedHost.MatchString(l.bare))
		if o == nil || isNextHost {
			o = s.begin(Text, l.Number)
			name = ""
		}
		o.add(l)
		if name == "" {
			name = next
		}
		// "== k1" directly above "== k2" is a host that has printed nothing.
		isLikeSibling := next != "" && next != sibling && letters(next) == letters(sibling)
		isEmpty := isLikeSibling && headingIn(l.bare) == next && s.coversHosts()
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
	isMessage := failure.MatchString(line) && strings.ContainsAny(line, " :^") // not the topic "failed-orders"
	if !isMessage || (at.kind.IsOfHost() && warning.MatchString(line)) {
		return false
	}
	return at.kind != Ls || longListing.MatchString(at.text)
}

// coversHosts reports whether the command may run on several hosts.
func (s *splitter) coversHosts() bool {
	at := s.command.callOf(Text, 0)
	return s.heading.isBelow || at.route != nil && targets(at.route) == nil
}
