package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// source is a file of Go, with the messages in it.
type source struct {
	name, code string
	file       *token.File
	marks      map[ast.Node]use
	messages   []*message // by where they begin; one may lie in a value of another
}

// message is what is translated as a whole: a string, a sum of strings and values, or the calls in a row that add to a sentence
// (report.Words).
type message struct {
	id       string     // the English, with {1}, {2} for the values
	values   []ast.Node // expressions, or calls that add a figure or a key
	sentence string     // what the calls add to; "": it is an expression
	from, to int        // bytes of the source
}

// parse finds the messages of a file.
func parse(name, code string) (*source, error) {
	files := token.NewFileSet()
	f, err := parser.ParseFile(files, name, code, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	s := &source{name: name, code: code, file: files.File(f.Pos()), marks: marked(files, f)}
	s.find(f, useOfFile(name))
	slices.SortStableFunc(s.messages, func(a, b *message) int { return a.from - b.from })
	return s, nil
}

func (s *source) span(n ast.Node) (from, to int) {
	return s.file.Offset(n.Pos()), s.file.Offset(n.End())
}

// find notes the messages in a node whose strings have this use.
func (s *source) find(n ast.Node, u use) {
	if mark, ok := s.marks[n]; ok {
		u = mark
	}
	if e, ok := n.(ast.Expr); ok && slices.ContainsFunc(terms(e), isString) {
		m := &message{}
		m.from, m.to = s.span(n)
		m.add(terms(e)...)
		s.note(m, u)
		return
	}
	for rest := children(n); len(rest) > 0; {
		if m, calls := s.sentence(rest); calls > 1 {
			s.note(m, forReaders)
			rest = rest[calls:]
			continue
		}
		s.find(rest[0], useIn(n, rest[0], u))
		rest = rest[1:]
	}
}

// note keeps a message if it is text, and looks into its values.
func (s *source) note(m *message, u use) {
	if isText(m.id, u) {
		s.messages = append(s.messages, m)
	}
	for _, v := range m.values {
		s.find(v, u)
	}
}

// sentence makes a message of the first statements, as far as they add to one sentence.
func (s *source) sentence(statements []ast.Node) (m *message, calls int) {
	m = &message{}
	for _, n := range statements {
		statement, ok := n.(*ast.ExprStmt)
		if !ok {
			break
		}
		call, ok := statement.X.(*ast.CallExpr)
		if !ok || len(call.Args) != 1 {
			break
		}
		method, ok := call.Fun.(*ast.SelectorExpr)
		if !ok || !slices.Contains([]string{"say", "figure", "key", "limit"}, method.Sel.Name) {
			break
		}
		from, to := s.span(method.X)
		if calls == 0 {
			m.from, m.sentence = from, s.code[from:to]
		} else if m.sentence != s.code[from:to] {
			break
		}
		if method.Sel.Name == "say" {
			m.add(terms(call.Args[0])...)
		} else {
			m.add(statement)
		}
		_, m.to = s.span(n)
		calls++
	}
	return m, calls
}

// add lets strings and values follow.
func (m *message) add(terms ...ast.Node) {
	for _, t := range terms {
		if isString(t) {
			text, _ := strconv.Unquote(t.(*ast.BasicLit).Value) // the parser has read it
			m.id += text
		} else {
			m.values = append(m.values, t)
			m.id += fmt.Sprintf("{%d}", len(m.values))
		}
	}
}

// terms are those of a sum, or the expression itself.
func terms(e ast.Expr) []ast.Node {
	if sum, ok := e.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		return append(terms(sum.X), sum.Y)
	}
	return []ast.Node{e}
}

func isString(n ast.Node) bool {
	literal, ok := n.(*ast.BasicLit)
	return ok && literal.Kind == token.STRING
}

func children(parent ast.Node) (all []ast.Node) {
	ast.Inspect(parent, func(n ast.Node) bool {
		if n != nil && n != parent {
			all = append(all, n)
		}
		return n == parent
	})
	return all
}

// languageConstant is how cmd/site/text.go names the language of the site.
const languageConstant = "const language = %q"

// in is the source in another language.
func (s *source) in(t *translation) string {
	return strings.Replace(s.part(t, 0, len(s.code)), fmt.Sprintf(languageConstant, "en"), fmt.Sprintf(languageConstant, t.language), 1)
}

// part is some bytes of the source, with the messages in them translated.
func (s *source) part(t *translation, from, to int) string {
	var b strings.Builder
	for _, m := range s.messages {
		if text, ok := t.texts[entry{s.name, m.id}]; ok && m.from >= from && m.to <= to {
			b.WriteString(s.code[from:m.from] + s.say(t, m, text))
			from = m.to
		}
	}
	return b.String() + s.code[from:to]
}

// say is the Go that says a text with the values of a message, in the order of the text.
func (s *source) say(t *translation, m *message, text string) string {
	plain, between := "%s", " + "
	if m.sentence != "" {
		plain, between = m.sentence+".say(%s)", "; "
	}
	var all []string
	places := placeholder.FindAllStringSubmatch(text, -1)
	for i, words := range placeholder.Split(text, -1) {
		if words != "" {
			all = append(all, fmt.Sprintf(plain, strconv.Quote(words)))
		}
		if i == len(places) {
			break
		}
		n, _ := strconv.Atoi(places[i][1]) // one of the message's: check has seen to it
		from, to := s.span(m.values[n-1])
		value := s.part(t, from, to)
		if _, adds := m.values[n-1].(ast.Stmt); !adds {
			value = fmt.Sprintf(plain, value)
		}
		all = append(all, value)
	}
	return strings.Join(all, between)
}
