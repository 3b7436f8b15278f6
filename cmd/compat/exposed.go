package main

import (
	"fmt"
	"go/types"
	"regexp"
	"strings"

	"golang.org/x/exp/apidiff"
)

// A public package can expose an internal type, through an alias, a field or a signature. Programs then use its fields
// and methods, which apidiff does not compare. They cannot name its package, so the package may move to another folder.

// internalFolders matches the folders between "internal" and the name of a package.
var internalFolders = regexp.MustCompile(`/internal/(\w+/)+`)

// members maps the exported fields and methods of a type to their types. The key "" is the type itself.
type members map[string]string

// exposedChanges compares the members of the internal types that both versions expose.
func exposedChanges(released, current *apidiff.Module) (changes []apidiff.Change) {
	exposed := exposedTypes(current)
	for name, before := range exposedTypes(released) {
		after, ok := exposed[name]
		if !ok { // whatever exposed it is reported as changed
			continue
		}
		for member, was := range before {
			if now, ok := after[member]; !ok {
				changes = append(changes, apidiff.Change{Message: name + member + ": removed"})
			} else if now != was {
				changes = append(changes, apidiff.Change{Message: fmt.Sprintf("%s%s: changed from %s to %s", name, member, was, now)})
			}
		}
		for member := range after {
			if _, ok := before[member]; !ok {
				changes = append(changes, apidiff.Change{Message: name + member + ": added", Compatible: true})
			}
		}
	}
	return changes
}

// exposedTypes returns the internal types that a program can reach from the public packages, by names such as scan.Result.
func exposedTypes(m *apidiff.Module) map[string]members {
	w := walker{}
	for _, p := range m.Packages {
		for _, name := range p.Scope().Names() {
			if object := p.Scope().Lookup(name); object.Exported() {
				w.describe(object.Type())
			}
		}
	}
	exposed := map[string]members{}
	for object, all := range w {
		if strings.Contains(object.Pkg().Path(), "/internal/") {
			exposed[object.Pkg().Name()+"."+object.Name()] = all
		}
	}
	return exposed
}

// walker collects the members of every type of the module that it meets.
type walker map[*types.TypeName]members

// describe returns a type without aliases, folders and the names of parameters.
func (w walker) describe(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		w.visit(t)
		return types.TypeString(t, (*types.Package).Name)
	case *types.Pointer:
		return "*" + w.describe(t.Elem())
	case *types.Slice:
		return "[]" + w.describe(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), w.describe(t.Elem()))
	case *types.Map:
		return fmt.Sprintf("map[%s]%s", w.describe(t.Key()), w.describe(t.Elem()))
	case *types.Tuple:
		var all []string
		for v := range t.Variables() {
			all = append(all, w.describe(v.Type()))
		}
		return "(" + strings.Join(all, ", ") + ")"
	case *types.Signature:
		if t.Variadic() {
			return "variadic func" + w.describe(t.Params()) + w.describe(t.Results())
		}
		return "func" + w.describe(t.Params()) + w.describe(t.Results())
	default:
		return types.TypeString(t, (*types.Package).Name)
	}
}

func (w walker) visit(t *types.Named) {
	if p := t.Obj().Pkg(); p == nil || !strings.HasPrefix(p.Path(), modulePath) || w[t.Obj()] != nil {
		return
	}
	all := members{"": "struct"}
	w[t.Obj()] = all
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			if field.Exported() {
				all["."+field.Name()] = w.describe(field.Type())
			}
		}
	} else {
		all[""] = w.describe(t.Underlying())
	}
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		if method.Obj().Exported() {
			all["."+method.Obj().Name()] = w.describe(method.Type())
		}
	}
}
