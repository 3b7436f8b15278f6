package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
)

// importer has the packages of a test by their paths.
type importer map[string]*types.Package

func (i importer) Import(path string) (*types.Package, error) { return i[modulePath+"/"+path], nil }

// moduleOf returns the public packages of a module, from pairs of a directory and its source in dependency order.
func moduleOf(t *testing.T, pairs ...string) *apidiff.Module {
	module, all := &apidiff.Module{Path: modulePath}, importer{}
	for pair := range slices.Chunk(pairs, 2) {
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, "", "package "+path.Base(pair[0])+";"+pair[1], 0)
		if err != nil {
			t.Fatal(err)
		}
		p, err := (&types.Config{Importer: all}).Check(modulePath+"/"+pair[0], fset, []*ast.File{file}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if all[p.Path()] = p; !strings.Contains(p.Path(), "/internal/") {
			module.Packages = append(module.Packages, p)
		}
	}
	return module
}

func TestMovedTypes(t *testing.T) {
	released := moduleOf(t,
		"calc", `type Kind int; const A, B Kind = 1, 2; type T struct{K Kind; Lost, Retyped int}; func (*T) Lost2() {}
			func Same(T) {}; func Swapped(T) {}`,
		"calc/user", `import "calc"; func Same(calc.T) {}`)
	current := moduleOf(t,
		"calc/internal/core", "type Kind int; type T struct{K Kind; Retyped string; New int}; func (*T) M() {}; func Hidden() {}",
		"calc/internal/other", "type T struct{}",
		"calc", `import ("calc/internal/core"; "calc/internal/other"); type Kind = core.Kind; type T = core.T
			const A, B Kind = 1, 3; func Same(T) {}; func Swapped(other.T) {}`,
		"calc/user", `import "calc"; func Same(calc.T) {}`)
	var got []string
	for _, change := range apiChanges(released, current) {
		name, _, _ := strings.Cut(change.Message, ":")
		got = append(got, name)
	}
	slices.Sort(got)
	want := []string{"./calc.(*T).Lost2", "./calc.(*T).M", "./calc.B", "./calc.Swapped", "./calc.T.Lost", "./calc.T.New", "./calc.T.Retyped"}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %q", apiChanges(released, current), want)
	}
}

func TestUnlistedAdditions(t *testing.T) {
	released := moduleOf(t,
		"calc", "type A struct{X int}; type B struct{X int}; type C struct{X, Y int}; type Opaque struct{x int}",
	)
	current := moduleOf(t,
		"calc", `type A struct{X, Y int}; type B struct{X, y int}; type C struct{Y, X int}; type Opaque struct{x, y int}
			func (A) M() {}; func F() {}; func Listed() {}; func unexported() {}`,
		"calc/answer", "func Ask() {}",
		"calc/other", "",
	)
	got := unlistedAdditions(released, current, "# comment\npackage ./calc/answer: added\n./calc.Listed: added\n")
	slices.Sort(got)
	want := []string{"./calc.A.M: added", "./calc.A.Y: added", "./calc.B.y: added", "./calc.C: fields reordered",
		"./calc.F: added", "package ./calc/other: added"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestExposedInternalTypes(t *testing.T) {
	released := moduleOf(t,
		"calc/internal/question/scan", `type Result struct{Rows []Row; hidden int}; type Row struct{Lost, Retyped int}; type Unseen struct{X int}
			func (*Result) Same(a int) {}; func (*Result) Gone() {}`,
		"calc/answer", `import "calc/internal/question/scan"; type ScanResult = scan.Result; func Row() scan.Row { panic(0) }`)
	current := moduleOf(t,
		"calc/internal/question/scan", `type Result struct{Rows []Row; New int}; type Row struct{Retyped string}; type Unseen struct{}
			func (*Result) Same(renamed int) {}`,
		"calc/answer", `import "calc/internal/question/scan"; type ScanResult = scan.Result; func Row() scan.Row { panic(0) }`)
	var got []string
	for _, change := range apiChanges(released, current) {
		got = append(got, change.Message)
	}
	slices.Sort(got)
	want := []string{"scan.Result.Gone: removed", "scan.Result.New: added", "scan.Row.Lost: removed", "scan.Row.Retyped: changed from int to string"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
