package formats

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/kafkafile"
)

// This file finds the lines of each resource, for [inventory.Supersede].

// newObject returns a resource in some lines. Saved plans have its ID, which must not reveal a name that no reader has needed.
func newObject(kind, namespace, name string, first, last int) inventory.Object {
	return inventory.Object{ID: kafkafile.Digest(kind + "|" + namespace + "|" + name), First: int64(first), Last: int64(last)}
}

// objects returns the resources of a file.
func (f *file) objects() (all []inventory.Object) {
	if f.module != nil {
		for _, b := range f.module.body.Blocks {
			if r := b.Range(); b.Type == "resource" && len(b.Labels) == 2 {
				all = append(all, newObject(b.Labels[0], f.dir(), b.Labels[1], r.Start.Line, r.End.Line))
			}
		}
		return all
	}
	all = kubernetesObjects(f.roots, "", strings.Count(strings.TrimRight(f.Full, "\n"), "\n")+1)
	if slices.ContainsFunc(all, func(o inventory.Object) bool { return o.Last < o.First }) { // as in JSON without line breaks
		for i := range all {
			all[i].First, all[i].Last = 0, 0
		}
	}
	return all
}

// kubernetesObjects returns the objects among some documents or the items of a list. Each lasts until the next begins, and the last
// until a line. listed is the kind of those that name none.
func kubernetesObjects(nodes []*yaml.Node, listed string, end int) (all []inventory.Object) {
	for i, n := range nodes {
		last := end
		if i+1 < len(nodes) {
			last = nodes[i+1].Line - 1
		}
		kind, name := cmp.Or(kindOf(n), listed), literal(child(n, "metadata", "name"))
		if ofItems, isList := strings.CutSuffix(kind, "List"); isList && child(n, "items") != nil {
			all = append(all, kubernetesObjects(items(child(n, "items")), ofItems, lastLineOf(n, "items", last))...)
		} else if kind != "" && name != "" {
			all = append(all, newObject(kind, text(child(n, "metadata", "namespace")), name, n.Line, last))
		}
	}
	return all
}

// lastLineOf returns the last line of an entry in a map that ends in a line.
func lastLineOf(n *yaml.Node, entry string, end int) int {
	isNext := false
	for key := range pairs(n) {
		if isNext {
			return key.Line - 1
		}
		isNext = key.Value == entry
	}
	return end
}
