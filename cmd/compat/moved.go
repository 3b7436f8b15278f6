package main

import (
	"fmt"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// A released type may move to another package under the same name, and leave an alias behind. That is compatible, but
// apidiff reports every use of such a type as changed, and does not compare its fields, methods and constants. This
// file drops those reports and adds that comparison.

var (
	qualifiedName = regexp.MustCompile(regexp.QuoteMeta(modulePath) + `[\w/]*\.\w+`)
	subject       = regexp.MustCompile(`^(\.[\w/]*)\.\(?\*?(\w+)`) // the package and the top-level name of a message
	changedType   = regexp.MustCompile(`: changed from (.*) to (.*)$`)
)

// relative returns a package's path as apidiff prints it, such as ./calc.
func relative(p *types.Package) string { return "." + strings.TrimPrefix(p.Path(), modulePath) }

// apiChanges returns all differences between two versions of the module, looking through the aliases of moved types.
func apiChanges(released, current *apidiff.Module) []apidiff.Change {
	changes := apidiff.ModuleChanges(released, current).Changes
	releasedNames := map[string]string{} // of the moved types, by their current qualified names
	for _, before := range released.Packages {
		at := slices.IndexFunc(current.Packages, func(p *types.Package) bool { return p.Path() == before.Path() })
		if at < 0 {
			continue
		}
		for target, names := range movedTypes(before, current.Packages[at]) {
			for _, name := range names {
				releasedNames[target.Path()+"."+name] = before.Path() + "." + name
			}
			for _, change := range apidiff.Changes(before, target).Changes {
				change.Message = relative(before) + "." + change.Message
				if m := subject.FindStringSubmatch(change.Message); m != nil && slices.Contains(names, m[2]) {
					changes = append(changes, change)
				}
			}
		}
		changes = append(changes, changedConstants(before, current.Packages[at])...)
	}
	changes = slices.DeleteFunc(changes, func(c apidiff.Change) bool { return onlyMoved(c.Message, releasedNames) })
	return append(changes, exposedChanges(released, current)...)
}

// movedTypes returns the names of a package's types that have become aliases, by the package that defines them.
func movedTypes(before, after *types.Package) map[*types.Package][]string {
	moved := map[*types.Package][]string{}
	for _, name := range before.Scope().Names() {
		old, _ := before.Scope().Lookup(name).(*types.TypeName)
		alias, _ := after.Scope().Lookup(name).(*types.TypeName)
		if old == nil || alias == nil || old.IsAlias() || !old.Exported() {
			continue
		}
		if named, ok := types.Unalias(alias.Type()).(*types.Named); ok && named.Obj().Name() == name && named.Obj().Pkg() != after {
			moved[named.Obj().Pkg()] = append(moved[named.Obj().Pkg()], name)
		}
	}
	return moved
}

// changedConstants compares the values of the constants whose type has moved.
func changedConstants(before, after *types.Package) (changes []apidiff.Change) {
	for _, name := range before.Scope().Names() {
		old, _ := before.Scope().Lookup(name).(*types.Const)
		now, _ := after.Scope().Lookup(name).(*types.Const)
		if old != nil && now != nil && old.Exported() &&
			types.Unalias(old.Type()).String() != types.Unalias(now.Type()).String() &&
			old.Val().ExactString() != now.Val().ExactString() {
			message := fmt.Sprintf("%s.%s: value changed from %s to %s", relative(before), name, old.Val(), now.Val())
			changes = append(changes, apidiff.Change{Message: message})
		}
	}
	return changes
}

// onlyMoved reports whether a message names the same type twice, once moved types have their released names.
func onlyMoved(message string, releasedNames map[string]string) bool {
	m := subject.FindStringSubmatch(message)
	if m == nil {
		return false
	}
	message = qualifiedName.ReplaceAllStringFunc(message, func(name string) string {
		if released, moved := releasedNames[name]; moved {
			name = released
		}
		return strings.TrimPrefix(internalFolders.ReplaceAllString(name, "/internal/"), modulePath+m[1][1:]+".")
	})
	match := changedType.FindStringSubmatch(message)
	return match != nil && match[1] == match[2]
}
