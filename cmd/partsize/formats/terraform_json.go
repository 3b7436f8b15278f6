package formats

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// terraformJSON reads a plan or a state from terraform show -json, or a state file.
func (f *file) terraformJSON(root *yaml.Node) {
	f.use(root) // the values are repeated in several sections
	if errored := child(root, "errored"); text(errored) == "true" {
		f.warn(kafkaconf.Incomplete, errored.Line, "the plan has errors, so it may omit resources; correct them and plan again")
	}
	if f.set.options.Resources {
		f.doc.Supporting = true // the state before the first plan is empty, and so is a plan that deletes everything
	}
	unknown := plannedUnknowns(root)
	planned := map[string]bool{} // by address
	for _, change := range items(child(root, "resource_changes")) {
		planned[text(child(change, "address"))], planned[text(child(change, "previous_address"))] = true, true
	}
	var readModule func(module *yaml.Node, isPrior bool)
	read := func(resource, index, values *yaml.Node) {
		name, kind := text(child(resource, "name")), text(child(resource, "type"))
		address := text(child(resource, "address"))
		f.planModule, _, _ = strings.Cut(cmp.Or(address, text(child(resource, "module"))), kind+".")
		switch t := resourceTypes[kind]; {
		case text(child(resource, "mode")) == "data" || !isMap(values):
		case isScaler(kind):
			f.readPlannedScaler(root, resource, withUnknowns(values, unknown[address]))
		case t.read == nil:
			f.unsupportedResource(kind, name, resource.Line)
			found := &file{}
			found.findUnapplied(values, "")
			f.addUnapplied(kind, found.unapplied)
		default:
			if kind == mskClusterType {
				f.addClusterName(name, child(values, "cluster_name"))
			}
			arguments := &yaml.Node{Kind: yaml.MappingNode, Line: resource.Line}
			for key, value := range pairs(withUnknowns(values, unknown[address])) {
				if slices.Contains(t.arguments, key.Value) || isStorageKey(key.Value) {
					arguments.Content = append(arguments.Content, key, withoutZeroValues(value))
				}
			}
			applied := f.readResource(t, name, arguments, f.plannedSharing(index))
			if manifest := child(arguments, "manifest"); manifest != nil {
				f.manifests = append(f.manifests, manifest)
				maps.Copy(f.used, applied)
			}
		}
	}
	readModule = func(module *yaml.Node, isPrior bool) {
		for _, resource := range items(child(module, "resources")) {
			address := text(child(resource, "address"))
			if isPrior && planned[address] {
				continue
			}
			planned[address] = true
			read(resource, child(resource, "index"), child(resource, "values"))
			for _, instance := range items(child(resource, "instances")) {
				read(resource, child(instance, "index_key"), child(instance, "attributes"))
			}
		}
		for _, inner := range items(child(module, "child_modules")) {
			readModule(inner, isPrior)
		}
	}
	if module := cmp.Or(child(root, "planned_values", "root_module"), child(root, "values", "root_module")); module != nil {
		readModule(module, false)
		readModule(child(root, "prior_state", "values", "root_module"), true) // a plan with -target omits what stays
		return
	}
	readModule(root, false)
	for _, change := range items(child(root, "resource_changes")) {
		read(change, child(change, "index"), child(change, "change", "after"))
	}
}

// plannedUnknowns returns, by address, the arguments that the configuration sets and that are known only after apply.
// The other unknown values of a plan are those that the provider computes.
func plannedUnknowns(plan *yaml.Node) map[string]*yaml.Node {
	configured := map[string]bool{} // type.name.argument, and type.name.block.argument
	var addArguments func(body *yaml.Node, prefix string)
	addArguments = func(body *yaml.Node, prefix string) {
		for argument, value := range pairs(body) {
			configured[prefix+argument.Value] = true
			for _, inner := range items(value) {
				addArguments(inner, prefix+argument.Value+".")
			}
		}
	}
	var visit func(module *yaml.Node)
	visit = func(module *yaml.Node) {
		for _, r := range items(child(module, "resources")) {
			addArguments(child(r, "expressions"), text(child(r, "type"))+"."+text(child(r, "name"))+".")
		}
		for _, call := range pairs(child(module, "module_calls")) {
			visit(child(call, "module"))
		}
	}
	visit(child(plan, "configuration", "root_module"))
	unknown := map[string]*yaml.Node{}
	for _, r := range items(child(plan, "resource_changes")) {
		marks, prefix := &yaml.Node{Kind: yaml.MappingNode}, text(child(r, "type"))+"."+text(child(r, "name"))+"."
		for argument, mark := range pairs(child(r, "change", "after_unknown")) {
			if len(configured) == 0 || configured[prefix+argument.Value] {
				marks.Content = append(marks.Content, argument, configuredMarks(mark, prefix+argument.Value+".", configured))
			}
		}
		unknown[text(child(r, "address"))] = marks
	}
	return unknown
}

// configuredMarks returns the marks of nested blocks with only the storage arguments that the configuration sets.
func configuredMarks(marks *yaml.Node, prefix string, configured map[string]bool) *yaml.Node {
	if !isList(marks) {
		return marks
	}
	kept := &yaml.Node{Kind: yaml.SequenceNode}
	for _, block := range items(marks) {
		own := &yaml.Node{Kind: yaml.MappingNode}
		for argument, mark := range pairs(block) {
			if path := prefix + argument.Value; configured[path] && (isList(mark) || isStorageKey(argument.Value)) {
				own.Content = append(own.Content, argument, configuredMarks(mark, path+".", configured))
			}
		}
		kept.Content = append(kept.Content, own)
	}
	return kept
}

// knownAfterApply is how Terraform shows a value that a plan leaves open.
const knownAfterApply = "(known after apply)"

// withUnknowns returns a map, or a list of blocks, with an unresolved entry for each key that marks has as true.
func withUnknowns(values, marks *yaml.Node) *yaml.Node {
	if isList(marks) && isList(values) {
		blocks := *target(values)
		blocks.Content = slices.Clone(blocks.Content)
		for i := range min(len(blocks.Content), len(items(marks))) {
			blocks.Content[i] = withUnknowns(blocks.Content[i], items(marks)[i])
		}
		return &blocks
	}
	if !isMap(marks) || !isMap(values) {
		return values
	}
	merged := *target(values)
	merged.Content = nil
	for key, value := range pairs(values) {
		merged.Content = append(merged.Content, key, value)
	}
	index := map[string]int{}
	for i := 0; i < len(merged.Content); i += 2 {
		index[merged.Content[i].Value] = i + 1
	}
	for key, mark := range pairs(marks) {
		if i, ok := index[key.Value]; ok && text(mark) != "true" {
			merged.Content[i] = withUnknowns(merged.Content[i], mark)
		} else if text(mark) == "true" {
			merged.Content = append(merged.Content, key, &yaml.Node{
				Kind: yaml.ScalarNode, Tag: unresolvedTag, Value: knownAfterApply, Line: key.Line,
				HeadComment: "write the value into the Terraform files, or add what it depends on in an earlier change",
			})
		}
	}
	return &merged
}

// withoutZeroValues removes "" and the number 0 from the blocks of a state, where providers store them for arguments
// that are not set.
func withoutZeroValues(blocks *yaml.Node) *yaml.Node {
	for _, block := range items(blocks) {
		if block = target(block); !isMap(block) {
			continue
		}
		var kept []*yaml.Node
		for key, value := range pairs(block) {
			zero, err := strconv.ParseFloat(text(value), 64)
			if value.Kind != yaml.ScalarNode || text(value) != "" && (value.Tag == stringTag || err != nil || zero != 0) {
				kept = append(kept, key, withoutZeroValues(value))
			}
		}
		block.Content = kept
	}
	return blocks
}
