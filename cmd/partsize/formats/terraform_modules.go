package formats

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// maxModuleDepth limits how deeply module calls are nested.
const maxModuleDepth = 16

// moduleSource returns the source of a module call, and the module if its files are present.
func (f *file) moduleSource(block *hclsyntax.Block) (source string, callee *directory) {
	a := block.Body.Attributes["source"]
	if a == nil || !isModuleCall(block) {
		return "", nil
	}
	if source = strings.Trim(f.source(a.Expr), `"`); isLocalSource(source) {
		if d := f.set.terraform.directories[path.Join(f.dir(), source)]; d != nil && d.hasConfiguration {
			callee = d
		}
	}
	return source, callee
}

func isLocalSource(source string) bool {
	return source == ".." || strings.HasPrefix(source, "./") || strings.HasPrefix(source, "../")
}

func isModuleCall(block *hclsyntax.Block) bool {
	return block.Type == "module" && len(block.Labels) == 1
}

// linkModules relates the Terraform files to each other before any is read.
func (s *fileSet) linkModules() {
	files := slices.DeleteFunc(slices.Clone(s.files), func(f *file) bool { return f.module == nil })
	for _, f := range files {
		for _, block := range f.module.body.Blocks {
			if _, callee := f.moduleSource(block); callee != nil {
				f.module.directory.callees = append(f.module.directory.callees, callee)
				callee.hasCaller = true
			}
			if isSupportedResource(block) {
				f.module.directory.hasResources, s.terraform.hasResources = true, true
			}
		}
	}
	for _, f := range files {
		if d := f.module.directory; !d.hasCaller { // modules that only call each other are read, and fail
			d.markCallees()
		}
	}
	assignVariables(files)
	findClustersWithTopics(files)
}

// markCallees marks the modules that a module calls, directly or not.
func (d *directory) markCallees() {
	for _, callee := range d.callees {
		if !callee.called {
			callee.called = true
			callee.markCallees()
		}
	}
}

// assignVariables gives each .tfvars file to the module that it is in or below. One outside any module applies to all.
func assignVariables(files []*file) {
	for _, f := range files {
		if len(f.module.body.Attributes) == 0 {
			continue
		}
		owner := f.module.enclosing(f.dir())
		for _, d := range f.module.directories {
			if d == owner || owner == nil && d.hasConfiguration {
				d.root.assign(f)
			}
		}
	}
}

// enclosing returns the nearest directory at or above a path that has .tf files, or nil.
func (t *terraformSet) enclosing(dir string) *directory {
	for ; ; dir = path.Dir(dir) {
		if d := t.directories[dir]; d != nil && d.hasConfiguration {
			return d
		}
		if dir == path.Dir(dir) || path.Base(dir) == ".." {
			return nil
		}
	}
}

// moduleCall reads a module block in one of the passes over the resources.
func (f *file) moduleCall(block *hclsyntax.Block, pass pass) {
	source, callee := f.moduleSource(block)
	switch {
	case callee == nil && pass == otherResources:
		f.missingModule(block, source)
	case callee != nil && callee.mayDeclareKafka():
		f.evaluateModule(block, callee, pass)
	}
}

// mayDeclareKafka reports whether a module has resources that affect Kafka's storage, or calls modules.
func (d *directory) mayDeclareKafka() bool {
	return d.hasResources || slices.ContainsFunc(d.files, func(g *file) bool {
		return slices.ContainsFunc(g.module.body.Blocks, func(b *hclsyntax.Block) bool {
			return isModuleCall(b) || g.mayScaleKafka(b) || b.Type == "resource" && len(b.Labels) == 2 && isKafkaResource(b.Labels[0])
		})
	})
}

// evaluateModule reads the files of a module once for each instance of its call, with the call's arguments.
func (f *file) evaluateModule(block *hclsyntax.Block, callee *directory, pass pass) {
	caller, name, line := f.module, "module."+block.Labels[0], block.TypeRange.Start.Line
	if caller.depth == maxModuleDepth {
		f.fail(fmt.Errorf("line %d: the modules call each other, or are nested more than %d deep", line, maxModuleDepth))
		return
	}
	instances, unresolved := f.instances(block.Body)
	topics, scalers := f.set.topics, len(f.set.scaling.scalers)
	for it := range instances {
		if f.err != nil || caller.budget.exhausted() {
			return
		}
		m := callee.newModule(caller.address+name+instanceKey(it)+".", caller.depth+1)
		m.call = f.origin(line)
		for _, a := range sortedAttributes(block.Body) {
			if b := m.bindings["var."+a.Name]; b != nil {
				b.argument = &argument{caller.module, a.Expr, it}
			}
		}
		for _, g := range callee.files {
			outer := g.module
			g.module = &moduleFile{m, outer.body, caller.defaults}
			g.readBlocks(pass)
			g.module = outer
		}
	}
	switch {
	case unresolved == nil || pass != otherResources:
	case f.set.topics > topics:
		f.unresolved("", unresolved.Anchor, unresolved.Value, unresolved.Line, unresolved.HeadComment)
	case callee.hasResources:
		f.warn(kafkaconf.Incomplete, unresolved.Line, "%s: %s is unresolved; one %s is assumed", unresolved.Anchor, safe(unresolved.Value), safe(name))
	default:
		f.set.scaling.doubt(scalers, unresolved)
	}
}

var (
	// accessWord matches the dotted arguments and the sources of modules that grant access to topics.
	accessWord = regexp.MustCompile(`(?i)(?:^|[^a-z])(?:acls?|access|principals?|permissions?|` +
		`consumer?s?|producer?s?|iam|rbac|users?)(?:$|[^a-z])`)
	topicWord = regexp.MustCompile(`(?i)topic`)
	// otherInfrastructure matches the sources of modules for what surrounds a cluster.
	otherInfrastructure = regexp.MustCompile(`(?i)(?:^|[^a-z])(?:kms|security[-_]groups?|vpc|subnets?|route53|acm|secrets[-_]manager|s3[-_]bucket)(?:$|[^a-z])`)
)

// missingModule reports the call of a module whose files are not present. The call is a problem if it may declare topics,
// because an answer would leave them out. Its arguments decide first, then its source.
func (f *file) missingModule(block *hclsyntax.Block, source string) {
	name, line := "module."+block.Labels[0], block.TypeRange.Start.Line
	hint := "its source is not among the files; use the output of terraform show -json"
	if isLocalSource(source) {
		hint = fmt.Sprintf("add the files in %s, or use the output of terraform show -json", safe(source))
	}
	fields := f.argumentKeys(block)
	has := func(test func(string) bool) bool {
		return slices.ContainsFunc(fields, func(k keyAt) bool { return test(k.key) })
	}
	isNamedKafka := kafkaName.MatchString(name) && !otherInfrastructure.MatchString(source)
	isKafka := isNamedKafka || kafkaName.MatchString(source) || has(isKafkaKey)
	hasPartitions := has(func(key string) bool {
		return slices.Contains(anyTopic.partitions, key) && dotted(key) != "num.partitions"
	})
	hasReplicas := has(func(key string) bool { return dotted(key) == "replication.factor" })
	hasSettings := has(func(key string) bool { return isKafkaKey(key) && isTopicSetting(dotted(key)) })
	grantsAccess := accessWord.MatchString(path.Base(source)) || f.refersToTopic(block) ||
		slices.ContainsFunc(slices.Collect(maps.Keys(block.Body.Attributes)), accessWord.MatchString)
	namedTopics := topicWord.MatchString(source) || isLocalSource(source) && topicWord.MatchString(name)
	switch {
	case hasSettings, hasPartitions && (isKafka || hasReplicas || namedTopics), isKafka && namedTopics && !grantsAccess:
		f.unresolved(name, "module", name, line, hint)
	case isKafka && (!grantsAccess || has(isKafkaKey)), isLocalSource(source) && strings.TrimSuffix(path.Base(source), "s") == "topic":
		f.warn(kafkaconf.Incomplete, line, "%s is not applied; %s", safe(name), hint)
	default:
		return
	}
	f.unapplied = append(f.unapplied, fields...)
	f.describeUnread(name, block)
}

// argumentKeys returns the storage-related keys in the arguments of a module call, including those in local values.
func (f *file) argumentKeys(block *hclsyntax.Block) []keyAt {
	found := &file{}
	found.unapplied = f.keysIn(block)
	for _, a := range sortedAttributes(block.Body) {
		if v := f.module.prepare(a.Expr).value(nil); f.module.budget.charge(v) {
			found.findUnapplied(valueNode(v, &yaml.Node{Kind: yaml.ScalarNode, Line: a.NameRange.Start.Line}), a.Name)
		}
	}
	return found.unapplied
}

// refersToTopic reports whether a block refers to a topic that a resource declares.
func (f *file) refersToTopic(block *hclsyntax.Block) bool {
	return slices.ContainsFunc(f.references(block.Body), func(address string) bool {
		kind, _, _ := strings.Cut(address, ".")
		return resourceTypes[kind].read != nil && strings.HasSuffix(kind, "_topic")
	})
}

// references returns the addresses, such as aws_msk_cluster.main, that the arguments of a body refer to.
func (f *file) references(body *hclsyntax.Body) (all []string) {
	for _, a := range sortedAttributes(body) {
		for _, r := range f.module.referencesOf(a.Expr) {
			all = append(all, r.root+"."+r.name)
		}
	}
	for _, inner := range body.Blocks {
		all = append(all, f.references(inner.Body)...)
	}
	return all
}
