package main

import (
	"cmp"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// use is whom a string is for, as far as its place in the source says.
type use int

const (
	byItsLooks use = iota // for readers if it has words beside each other, or a capital
	inMessages            // for programs, except in the arguments of a warning or an error
	forReaders
	forPrograms
)

// useOfFile is the use of strings about which nothing else is known. All strings of cmd/site/text.go are text. The readers of
// YAML and Terraform are full of names and paths that look like words.
func useOfFile(name string) use {
	if name == "cmd/site/text.go" {
		return forReaders
	}
	if strings.HasPrefix(name, formatsDir) {
		return inMessages
	}
	return byItsLooks
}

// marked are the declarations, statements and rows that a comment //text:yes or //text:no stands above, or behind.
func marked(files *token.FileSet, f *ast.File) map[ast.Node]use {
	lines := map[int]use{}
	begins := map[int]ast.Node{} // the outermost node that begins in a line
	for n := range ast.Preorder(f) {
		switch n.(type) {
		case *ast.Comment, *ast.CommentGroup:
		default:
			if line := files.Position(n.Pos()).Line; begins[line] == nil {
				begins[line] = n
			}
		}
	}
	for _, group := range f.Comments {
		for _, c := range group.List {
			if u, ok := map[string]use{"//text:yes": forReaders, "//text:no": forPrograms}[strings.Fields(c.Text)[0]]; ok {
				lines[files.Position(c.Pos()).Line] = u
			}
		}
	}
	marks := map[ast.Node]use{}
	for line, u := range lines {
		marks[cmp.Or(begins[line], begins[line+1])] = u
	}
	return marks
}

// names are those whose strings are for programs or for readers, whatever they look like.
type names struct{ programs, readers string }

var (
	functions = names{
		programs: `panic key limit Get Set Call Announce HasPrefix HasSuffix Contains ContainsAny Cut CutLast CutPrefix CutSuffix Index IndexAny LastIndex
			EqualFold Trim TrimLeft TrimRight TrimPrefix TrimSuffix Fields FieldsSeq Split SplitSeq Replace ReplaceAll NewReplacer MustCompile`,
		readers: "say Say figure count plural numberOf Count Plural",
	}
	fields = names{programs: "Key ID URL Default Pass Break Error Nearest", readers: "Label Says Problem Hint Title What"}
	types  = names{programs: "Source"} // a page is cited by its own title
)

// of is the use of the strings that go with a name, where it is u without it.
func (n names) of(name ast.Expr, u use) use {
	if s, ok := name.(*ast.SelectorExpr); ok {
		name = s.Sel
	}
	switch id, ok := name.(*ast.Ident); {
	case !ok || u == forPrograms || u == inMessages:
	case slices.Contains(strings.Fields(n.programs), id.Name):
		return forPrograms
	case slices.Contains(strings.Fields(n.readers), id.Name):
		return forReaders
	}
	return u
}

// isNamesake reports whether a function only has the name of one that writes words. The real count has a number and two nouns,
// and the real say is a method.
func isNamesake(call *ast.CallExpr) bool {
	id, ok := call.Fun.(*ast.Ident)
	return ok && (id.Name == "say" || id.Name == "count" && len(call.Args) != 3)
}

var messageFunction = regexp.MustCompile(`^(?:warn\w*|fail|unread|Errorf)$`)

// isMessage reports whether a function writes a warning or an error.
func isMessage(function ast.Expr) bool {
	method, ok := function.(*ast.SelectorExpr)
	return ok && messageFunction.MatchString(method.Sel.Name)
}

// useIn is the use of the strings in a child of a node.
func useIn(parent, child ast.Node, u use) use {
	switch p := parent.(type) {
	case *ast.ImportSpec, *ast.Field:
		return forPrograms
	case *ast.BinaryExpr:
		if p.Op == token.EQL || p.Op == token.NEQ {
			return forPrograms
		}
	case *ast.CaseClause:
		if child.Pos() < p.Colon {
			return forPrograms
		}
	case *ast.IndexExpr:
		if child == p.Index {
			return forPrograms
		}
	case *ast.KeyValueExpr:
		if child == p.Key {
			return forPrograms
		}
		return fields.of(p.Key, u)
	case *ast.CompositeLit:
		return types.of(p.Type, u)
	case *ast.CallExpr:
		if u == inMessages && isMessage(p.Fun) {
			return byItsLooks
		}
		if method, ok := p.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "Count" {
			if pkg, ok := method.X.(*ast.Ident); ok && (pkg.Name == "strings" || pkg.Name == "bytes") {
				return forPrograms
			}
		}
		if _, runs := child.(*ast.FuncLit); !runs && child != p.Fun && !isNamesake(p) {
			return functions.of(p.Fun, u)
		}
	}
	return u
}

var (
	placeholder = regexp.MustCompile(`\{(\d+)\}`)
	verb        = regexp.MustCompile(`%[-+#0]*\d*(?:\.\d+)?(?:\[(\d+)\])?[a-zA-Z%]`)
	// name is what no language changes: a key with its value, a file, a tool, an option, an address.
	name = regexp.MustCompile("`[\\w-][^`%{]*`|" + `https?://[^\s)]+|[a-z][a-z.]*=[\w/-]*(?:,[a-z]+)?|kafka-[a-z-]+|[a-zA-Z_][\w-]+(?:\.[a-z]\w+)+|(?:du )?--[a-z][a-z-]+|\b_*[a-zA-Z]+(?:_[a-zA-Z]+)+|\{[a-z]+\}`)
	// fixed is all of a message that a translation keeps.
	fixed = regexp.MustCompile(placeholder.String() + "|" + verb.String() + "|" + name.String())

	unit  = regexp.MustCompile(`\b(?:[kKMGTPE]i?B|ms|min)\b`)
	word  = regexp.MustCompile(`[a-zA-Z][a-z]|^a `)
	prose = regexp.MustCompile(`[a-zA-Z][a-z][,:;.]?[ \x{a0}]|[ \x{a0}]\(?[a-zA-Z][a-z]|^[A-Z][a-z]+[.…]?$`)
)

// isText reports whether a string with its values is something to translate.
func isText(id string, u use) bool {
	if u == forPrograms || u == inMessages {
		return false
	}
	rest := unit.ReplaceAllString(fixed.ReplaceAllString(id, "0"), "0")
	return word.MatchString(rest) && (u == forReaders || prose.MatchString(rest))
}
