package shell

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// This file cuts a paste into outputs. A kind is known by its lines, never by its command alone.

// Kind is what printed an output.
type Kind uint8

// The kinds. Those from Df to ID describe one host.
const (
	Text Kind = iota // anything else: a document, the output of another command, or a remark
	Df
	Du
	Ls
	ID // a line such as node.id=2
	LogDirs
	Topics
	Configs
	Log
	Change // a command that sets a storage config, with what it prints
)

// IsOfHost reports whether outputs of the kind describe one host.
func (k Kind) IsOfHost() bool { return Df <= k && k <= ID }

// String returns the name of the tool, or "" for [Text] and [Change].
//
//text:no
func (k Kind) String() string {
	return [...]string{"", "df", "du", "ls", "node.id", "kafka-log-dirs", "kafka-topics", "kafka-configs", "broker log", ""}[k]
}

// Row is a line of a paste, without a fence or a host's prefix.
type Row struct {
	Number int // from 1
	Text   string
}

// Place is the evidence of where a command ran. Its values may contain secrets, so they are only compared.
type Place struct {
	Prompt  string // the host in the prompt
	Hop     string // the command that entered the shell
	Heading string
	Route   string // the words before the tool, without flags; the whole command if it names no tool
}

// Output is what one command printed on one host.
type Output struct {
	Kind        Kind
	First, Last int // its lines, with the prompt and the heading directly above it
	Rows        []Row

	Prompt  int    // the line of its command, or 0
	Program string // of that command, or ""
	Command string // the tool with its arguments, or ""
	Dir     string // the working directory, or ""
	Header  string // of df, if that is above an earlier output

	Label string // the name of its host, or ""
	Place Place
	// Looped reports that its command ran on several hosts, and that no heading says which one this is.
	Looped bool
	// Mixed reports that its rows may be from several hosts or directories, which nothing separates.
	Mixed bool
	// IsFar is for the caller, who sets it if a copy of the rows is not to keep their line numbers.
	IsFar bool
	// Failed is the tool that has printed an error or figures in an unknown form, for an output of the kind [Text].
	Failed Kind

	names    []string // see [namesOf]
	command  *command
	evidence int            // the number of its rows that show their kind
	shown    map[string]int // the index of the row of each mount point, path or directory
	resumed  int            // the index of the last row that follows a blank line or a remark
	depth    int            // of the braces of JSON
}

// heading is a line that names the outputs below it.
type heading struct {
	text    string
	isBelow bool // it is below their command, as in a loop
	isName  bool // it names a host, and not just a part of the paste
}

type splitter struct {
	session
	outputs []*Output
	open    *Output // the one that the next row may continue
	command *command
	heading heading
	counts  map[Kind]int // the outputs since the command or its last heading
	start   int          // the first line of the prompt and the heading that no output has taken, or 0
	isList  bool         // the command's output starts with a heading
}

// Split returns the outputs in a normalized text, in their order. Its time is linear in the text.
func Split(text string) []*Output {
	lines := classify(text)
	s := &splitter{command: &command{}, counts: map[Kind]int{}}
	gap := 0 // the first line that is not placed yet
	for i := 0; i < len(lines); i++ {
		if l := &lines[i]; l.kind == Text && l.role == isRow && s.command.runs(Du) { // a name without a path says little alone
			if _, _, ok := DuRow(l.bare); ok {
				l.kind = Du
			}
		}
		l := lines[i]
		if l.role != isPrompt && l.role != isPrefixed && !s.isRow(lines, gap, i) {
			continue
		}
		s.settle(lines[gap:i], l)
		switch l.role {
		case isPrompt:
			i += s.prompt(lines[i:]) - 1
		case isPrefixed:
			s.setHeading(heading{l.bare, true, l.bare != ""}, 0)
		default:
			s.add(l)
		}
		gap = i + 1
	}
	s.settle(lines[gap:], line{role: isPrompt})
	outputs := s.finish()
	label(outputs)
	return outputs
}

// isRow reports whether lines[i] is from a tool. The lines from gap on have no kind. A document or a table of another
// command can have lines that look like rows.
func (s *splitter) isRow(lines []line, gap, i int) bool {
	l, c := lines[i], s.command
	switch l.kind {
	case Text:
		return false
	case ID: // of a config file
		isSetting := func(k int) bool {
			return k < len(lines) && lines[k].kind == Text && lines[k].role == isRow && setting.MatchString(lines[k].bare)
		}
		return !(gap < i && isSetting(i-1)) && !isSetting(i+1)
	case Du:
		size, _, _ := DuRow(l.bare)
		isCount := strings.Trim(size, "0123456789") == "" && (strings.Contains(c.text, "|") || strings.Contains(c.text, "wc ")) //text:no
		return !isCount || c.runs(Du)
	case Log: // Kafka's tools log their own errors
		return !slices.ContainsFunc(c.calls, func(at call) bool { return !at.kind.IsOfHost() })
	}
	return true
}

//text:no
var (
	setting = regexp.MustCompile(`^[a-z]\w*(?:\.\w+)+ ?=|^version ?=`)
	// ownFile matches the start of server.properties.
	ownFile       = regexp.MustCompile(`^(?:log|num|node|broker|process)\.|^listeners`)
	remark        = regexp.MustCompile(`^[-=#*]{2}|^#|^[\pL ,'’()-]+(?:[.!?]|\pL \pL+ \pL+:|\pL \pL+)(?: [\pL ,.'’!?()-]+)?$`)
	startsLogDirs = regexp.MustCompile(`^(?:[QR]|\{ ?"(?:version|brokers)")`)
	longListing   = regexp.MustCompile(`^ll\b| -[a-zA-Z]*l`)
	warning       = regexp.MustCompile(`(?i)\bwarn`)
)

// prompt reads the command at the start of some lines, and returns the number of its lines.
func (s *splitter) prompt(lines []line) (n int) {
	host, dir, text, _ := parsePrompt(lines[0].bare)
	for n = 1; n < len(lines) && lines[n].kind == Text && len(text) < longestRow; n++ {
		next := lines[n].bare
		isOpen := next[0] == '>' && (hasOpenQuote(text) || loopWord.MatchString(text) && !strings.Contains(text, "done")) //text:no
		if rest, ok := strings.CutSuffix(text, `\`); ok {
			text = rest + " " + strings.TrimPrefix(next, "> ")
		} else if isOpen {
			text += "; " + next[1:]
		} else if lines[n].role == isRow && !lines[n].afterBlank && strings.HasPrefix(next, "--") && unicode.IsLower(rune((next + " ")[2])) {
			text += " " + next
		} else if !lines[n].afterBlank && len(lines[n-1].bare) >= 60 && isRestOfCommand(text, lines[n]) {
			if len(lines[n-1].bare) < 78 { // mail wraps at a space, and a terminal anywhere
				text += " "
			}
			text += next
		} else {
			break
		}
	}
	if s.heading.isBelow || host != s.command.host && s.start != s.headingLine(lines[0]) {
		s.heading = heading{}
	}
	s.start = s.headingLine(lines[0])
	if s.start <= 0 {
		s.start = lines[0].Number
	}
	s.command = s.run(host, dir, text)
	s.command.first, s.command.last = lines[0].Number, lines[n-1].Number
	s.open, s.isList = nil, false
	clear(s.counts)
	if s.command.changesConfig() {
		s.begin(Change, lines[0].Number).Last = s.command.last
	}
	return n
}

// isRestOfCommand reports whether a line has the tool that a command with a target still lacks.
func isRestOfCommand(text string, l line) bool {
	return (l.role == isRow || !strings.ContainsAny(l.bare, "$#%>")) && !toolWord.MatchString(text) && toolWord.MatchString(l.bare) && strings.Contains(text, " -")
}

// headingLine returns the line of a new heading above a prompt, or −1.
func (s *splitter) headingLine(prompt line) int {
	if s.start > s.command.last && s.start < prompt.Number {
		return s.start
	}
	return -1
}

func (s *splitter) setHeading(h heading, number int) {
	s.heading, s.open = h, nil
	if s.start == 0 || !h.isBelow {
		s.start = number
	}
	clear(s.counts)
}

// begin starts an output at a line.
func (s *splitter) begin(kind Kind, number int) *Output {
	c := s.command
	at := c.callOf(kind, s.counts[kind])
	o := &Output{
		Kind: kind, First: number, Prompt: c.first, Program: c.program(), Command: at.text, Dir: at.dir,
		Place:  Place{Prompt: c.host, Hop: strings.Join(c.hop, " "), Heading: s.heading.text, Route: c.text},
		Looped: c.loopsOverHosts(at) && !s.heading.isBelow, names: namesOf(c, at, s.heading), command: c,
	}
	if len(c.calls) > 0 {
		o.Place.Route = strings.Join(slices.DeleteFunc(slices.Clone(at.route), func(word string) bool {
			return word[0] == '-' && !strings.Contains(word, "=")
		}), " ")
	}
	if s.start > 0 {
		o.First, s.start = s.start, 0
	}
	s.counts[kind]++
	s.outputs, s.open = append(s.outputs, o), o
	return o
}

// add puts a row into the open output, or into a new one.
func (s *splitter) add(l line) {
	o := s.open
	isDescription := func(k Kind) bool { return k == Topics || k == Configs }
	if o == nil || o.Kind != l.kind && !(isDescription(o.Kind) && isDescription(l.kind)) || o.Kind == ID ||
		o.Kind == Df && l.role == isHeader && o.evidence > 0 || o.Kind == LogDirs && o.evidence > 0 && startsLogDirs.MatchString(l.bare) {
		o = s.begin(l.kind, l.Number)
	}
	if l.afterBlank {
		o.resumed = len(o.Rows)
	}
	if subject := l.subject(); subject != "" {
		if earlier, again := o.shown[subject]; again {
			o = s.repeat(o, earlier)
		}
		if o.shown == nil {
			o.shown = map[string]int{}
		}
		o.shown[subject] = len(o.Rows)
	}
	o.add(l)
}

// subject returns what one run of a tool shows only once, or "".
func (l line) subject() string {
	switch {
	case l.kind == Ls && l.role == isHeader:
		return l.bare
	case l.role != isRow:
	case l.kind == Df && (isDigit(l.bare[0]) || strings.Contains(strings.Fields(l.bare)[0], "/")): // tmpfs and the like can cover each other
		if row := DfRow(l.bare); row != nil {
			return row[5]
		}
	case l.kind == Du:
		if _, name, _ := DuRow(l.bare); IsPartition(name) {
			return name
		}
	}
	return ""
}

// repeat returns the output for a row that shows again what an earlier row of an output does. Two lists of du can have
// different partitions, so only a blank line or a remark shows where the second one starts.
func (s *splitter) repeat(o *Output, earlier int) *Output {
	if o.Kind == Du && (o.resumed <= earlier || o.Mixed) {
		o.Mixed = true
		return o
	}
	from := len(o.Rows)
	if o.Kind == Du {
		from = o.resumed
	}
	next := s.cut(o, from)
	if first := strings.TrimSpace(o.Rows[0].Text); o.Kind == Df && (o.Header != "" || DfRow(first) == nil) {
		next.Header = o.Header
		if next.Header == "" {
			next.Header = first
		}
	}
	return next
}

// cut moves the rows of an output from some index on into a new one.
func (s *splitter) cut(o *Output, from int) *Output {
	moved := o.Rows[from:]
	o.Rows = o.Rows[:from:from]
	o.Last = o.Rows[from-1].Number
	next := s.begin(o.Kind, 0)
	next.shown = map[string]int{}
	for i, r := range moved {
		l := line{Row: r, bare: strings.TrimSpace(r.Text), kind: o.Kind}
		next.shown[l.subject()] = i
		next.add(l)
	}
	return next
}

func (o *Output) add(l line) {
	if o.First == 0 {
		o.First = l.Number
	}
	o.Rows, o.Last = append(o.Rows, l.Row), l.Number
	isJSON := o.Kind == LogDirs && (o.depth > 0 || l.bare[0] == '{')
	if isJSON {
		o.depth += strings.Count(l.bare, "{") - strings.Count(l.bare, "}")
	}
	if isJSON || l.kind == o.Kind && l.role == isRow && o.Kind != LogDirs {
		o.evidence++
	}
}

// finish settles what only all outputs of a command show.
func (s *splitter) finish() (all []*Output) {
	counts := map[*command][Change + 1]int{}
	for _, o := range s.outputs {
		own := counts[o.command]
		own[o.Kind]++
		counts[o.command] = own
	}
	for _, o := range s.outputs {
		own := counts[o.command]
		lacksOutput := func(at call) bool { return own[at.kind] == 0 }
		isAlone := o.Place.Heading == "" && !o.Looped && (o.Place.Route == "" || targets(o.command.callOf(Text, 0).route) != nil)
		if o.Failed.IsOfHost() && isAlone && len(o.command.calls) == 1 && !slices.ContainsFunc(o.command.calls, lacksOutput) {
			o.Failed = Text // the message is not the tool's
		}
		for _, at := range o.command.calls {
			hasFigures := func(r Row) bool { return hasDigit(r.Text) }
			if o.Kind == Text && (at.kind == Df || at.kind == Du || at.kind == LogDirs) && own == [Change + 1]int{Text: own[Text]} && slices.ContainsFunc(o.Rows, hasFigures) {
				o.Failed, o.Command = at.kind, at.text
			}
		}
		if o.Kind == Du && own[Du] == 1 {
			o.Mixed = o.Mixed || o.Looped && own[Df]+own[Ls]+own[ID] == 0
			all = append(all, o.byDirectory()...)
		} else {
			all = append(all, o)
		}
	}
	return all
}

// byDirectory cuts the output of several calls of du in different directories, whose rows have no paths. Each list is in
// the order of its names.
func (o *Output) byDirectory() []*Output {
	calls := slices.DeleteFunc(slices.Clone(o.command.calls), func(at call) bool { return at.kind != Du })
	_, first, _ := DuRow(strings.TrimSpace(o.Rows[0].Text))
	if len(calls) < 2 || calls[0].dir == calls[1].dir || path.IsAbs(first) || o.Looped {
		return []*Output{o}
	}
	inLocale := func(name string) string {
		return strings.ToLower(strings.Join(strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), ""))
	}
	for _, key := range []func(string) string{strings.Clone, inLocale} {
		starts, above := []int{0}, ""
		for i, r := range o.Rows {
			_, name, _ := DuRow(strings.TrimSpace(r.Text))
			if name = key(name); name <= above && i > 0 {
				starts = append(starts, i)
			}
			above = name
		}
		if starts = append(starts, len(o.Rows)); len(starts) != len(calls)+1 {
			continue
		}
		var all []*Output
		for i, at := range calls {
			part := *o
			part.Rows, part.Dir, part.Command, part.Mixed = o.Rows[starts[i]:starts[i+1]], at.dir, at.text, false
			part.First, part.Last = part.Rows[0].Number, part.Rows[len(part.Rows)-1].Number
			all = append(all, &part)
		}
		all[0].First = o.First
		return all
	}
	o.Mixed = true
	return []*Output{o}
}
