package formats

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
)

// This file records which resource declares each topic, so that an export can say where a value belongs.

// kubernetesDeclaration returns the identity of an object of a cluster. kind and api are those of its list unless it has its own.
func kubernetesDeclaration(root *yaml.Node, kind, api string, cluster clusterRef) inventory.Declaration {
	return inventory.Declaration{
		Kind: kind, Name: literal(child(root, "metadata", "name")), APIVersion: api, Namespace: namespaceOf(root), Cluster: cluster.name,
	}
}

// noteStrimzi keeps the object that a new KafkaTopic should resemble.
func (f *file) noteStrimzi(d inventory.Declaration) {
	f.doc.Strimzi = inventory.StrimziModel(f.doc.Strimzi, d)
}

// declare records the resource of a topic.
func (f *file) declare(topic string, d inventory.Declaration) {
	if f.doc.Declarations == nil {
		f.doc.Declarations = map[string]inventory.Declaration{}
	}
	f.doc.Declarations[topic] = d
}

// declareInTerraform is [file.declare] for a resource of Terraform. The topic of a kubernetes_manifest keeps its object's name, unless
// that resource is shared.
func (f *file) declareInTerraform(topic, kind, label string, sharing inventory.Sharing) {
	if f.doc.TopicTypes == nil {
		f.doc.TopicTypes = map[string]string{}
	}
	f.doc.TopicTypes[topic] = kind
	d := f.doc.Declarations[topic]
	if d.APIVersion == "" || sharing != "" {
		d.Kind, d.Name, d.Sharing = kind, label, sharing
	}
	d.Module, d.Call = f.calledModule()
	f.declare(topic, d)
}

// calledModule returns the address of the module that is being read, and its call. They are empty for the root module.
func (f *file) calledModule() (address string, call inventory.Place) {
	address = f.planModule
	if f.module != nil && f.module.depth > 0 {
		_, address, _ = strings.Cut(f.module.address, "\x00")
		call = f.module.call
	}
	return strings.TrimSuffix(address, "."), call
}

// sharingOf returns why the configs of a resource block can reach several topics.
func (f *file) sharingOf(block *hclsyntax.Block, kind resourceType) inventory.Sharing {
	switch {
	case cmp.Or(block.Body.Attributes["count"], block.Body.Attributes["for_each"]) != nil,
		slices.ContainsFunc(block.Body.Blocks, func(b *hclsyntax.Block) bool { return b.Type == "dynamic" && slices.Contains(b.Labels, "topic") }):
		return inventory.SharedByLoop
	case f.module.depth > 0:
		return inventory.SharedByModule
	case kind.isTopic && addressOf(withoutJSONEncode(argumentOf(block, kind.arguments[3]))) != "":
		return inventory.SharedByReference
	}
	return ""
}

func withoutJSONEncode(expr hclsyntax.Expression) hclsyntax.Expression {
	if call, ok := expr.(*hclsyntax.FunctionCallExpr); ok && call.Name == "jsonencode" && len(call.Args) == 1 {
		return call.Args[0]
	}
	return expr
}

// plannedSharing is [file.sharingOf] for an instance in a plan or a state. index is its key, or nil.
func (f *file) plannedSharing(index *yaml.Node) inventory.Sharing {
	switch {
	case index != nil:
		return inventory.SharedByLoop
	case strings.HasPrefix(f.planModule, "module."):
		return inventory.SharedByModule
	}
	return ""
}
