package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const apiPage = workingTree + "/docs/go-api.md"

var (
	packageRow = regexp.MustCompile("(?m)^\\| `([a-z/]+)` \\|[^|]*\\|(.*)\\|$")
	listedName = regexp.MustCompile("`(\\w+)`(?: \\(([^)]*)\\))?") // with the fields and methods of a type
	goBlock    = regexp.MustCompile("(?s)```go\n(.*?)```")
)

func TestTheProgramUsesExactlyTheSupportedNames(t *testing.T) {
	supported, used := supportedNames(t), usedNames(t, read(t, namesProgram))
	for _, name := range missingIn(used, supported) {
		t.Errorf("%s does not use %s", namesProgram, name)
	}
	for _, name := range missingIn(supported, used) {
		t.Errorf("docs/go-api.md does not list %s", name)
	}
}

func TestExamplesUseSupportedNames(t *testing.T) {
	supported := supportedNames(t)
	for _, source := range []string{
		goBlock.FindStringSubmatch(read(t, apiPage))[1],
		read(t, workingTree+"/calc/answer/example_test.go"),
		read(t, workingTree+"/calc/scenario_example_test.go"),
	} {
		for _, name := range missingIn(supported, usedNames(t, source)) {
			t.Errorf("an example uses %s, which docs/go-api.md does not list", name)
		}
	}
}

// A nameSet has entries such as "answer.Load" and "answer.Input.Files".
type nameSet map[string]bool

func missingIn(set, wanted nameSet) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(wanted)), func(name string) bool { return set[name] })
}

func supportedNames(t *testing.T) nameSet {
	names := nameSet{}
	for _, row := range packageRow.FindAllStringSubmatch(read(t, apiPage), -1) {
		for _, listed := range listedName.FindAllStringSubmatch(row[2], -1) {
			name := path.Base(row[1]) + "." + listed[1]
			names[name] = true
			for _, member := range listedName.FindAllStringSubmatch(listed[2], -1) {
				names[name+"."+member[1]] = true
			}
		}
	}
	return names
}

// usedNames returns the names of Partsize's packages in a Go file, and the fields and methods that it selects from their types.
func usedNames(t *testing.T, source string) nameSet {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	var packages []string
	for _, spec := range file.Imports {
		if imported, _ := strconv.Unquote(spec.Path.Value); strings.HasPrefix(imported, "github.com/partsize/") {
			packages = append(packages, path.Base(imported))
		}
	}
	names := nameSet{}
	for node := range ast.Preorder(file) {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			if name := dotted(selector); slices.Contains(packages, strings.Split(name, ".")[0]) {
				names[name] = true
			}
		}
	}
	if len(names) == 0 {
		t.Fatalf("no name of Partsize is in:\n%s", source)
	}
	return names
}

// dotted returns "a.B.C" for a.B.C, a.B{}.C and (*a.B).C.
func dotted(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return dotted(e.X) + "." + e.Sel.Name
	case *ast.CompositeLit:
		return dotted(e.Type)
	case *ast.ParenExpr:
		return dotted(e.X)
	case *ast.StarExpr:
		return dotted(e.X)
	}
	return ""
}

func read(t *testing.T, file string) string {
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}
