package formats

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/partsize/partsize/calc/inventory"
)

// terraformSet is what the Terraform files of a call share.
type terraformSet struct {
	budget       budget
	functions    map[string]function.Function
	directories  map[string]*directory
	byName       map[string]*file
	hasResources bool // a file has a supported resource

	// Metering changes an expression, so each is analyzed once, whatever the number of module instances.
	analyses   map[hclsyntax.Expression]*analysis
	referenced map[hclsyntax.Expression][]namedValue
	types      map[hclsyntax.Expression]variableType
	assigned   map[hclsyntax.Expression]bool // the entries of .tfvars files that were used

	cluster       string          // the unique address of the cluster that is read
	clusterName   string          // that cluster in messages
	withTopics    map[string]bool // the clusters that topics refer to
	otherClusters map[string]bool // by address, whether a cluster or its configuration is left out
	configured    bool            // the files show which aws_msk_configuration the cluster that is read has, if any
}

// directory is the Terraform files of one directory, which form a module.
type directory struct {
	*terraformSet
	files            []*file
	variableFiles    []*file      // the .tfvars files that apply to it
	root             *module      // the instance for a directory that no file calls
	hasConfiguration bool         // it has more than .tfvars files
	hasResources     bool         // it has a supported resource
	callees          []*directory // the sources of its module blocks
	hasCaller        bool         // a module block has it as its source
	called           bool         // it is read with each call, and not on its own
}

// module is an instance of a module, with the values of its variables.
type module struct {
	*terraformSet
	directory   *directory
	address     string                          // the prefix that makes the addresses of its resources unique
	depth       int                             // of module calls
	call        inventory.Place                 // in the root module, if depth > 0
	bindings    map[string]*binding             // "var.name" and "local.name"
	tfvars      map[string]hclsyntax.Expression // by "var.name"
	expressions map[hclsyntax.Expression]*expression
}

// moduleFile is a parsed Terraform file.
type moduleFile struct {
	*module
	body     *hclsyntax.Body
	defaults map[string]bool // the variables whose default value was used
}

// binding is a variable or a local value. It is evaluated when it is first needed.
type binding struct {
	file      *file
	expr      hclsyntax.Expression // nil for a variable without a default
	variable  *hclsyntax.Body      // nil for a local value
	argument  *argument            // nil unless a module call sets the variable
	evaluated bool
	value     cty.Value
	dependencies
}

// argument is the value that a module call gives a variable.
type argument struct {
	caller *module
	expr   hclsyntax.Expression
	it     iterators
}

// dependencies are the inputs that a value depends on and that the files do not fix.
type dependencies struct {
	missing  []string // references and functions that cannot be evaluated; the first few
	defaults []string // variables whose default was used; the first few
}

func (d *dependencies) add(other dependencies) {
	const limit = 10
	union := func(a, b []string) []string {
		all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
		return all[:min(len(all), limit)]
	}
	d.missing, d.defaults = union(d.missing, other.missing), union(d.defaults, other.defaults)
}

// expression is an expression with everything that it refers to, apart from each, count and iterators.
type expression struct {
	metered hclsyntax.Expression
	scope   *hcl.EvalContext
	dependencies
}

// loadTerraform parses a .tf or .tfvars file and adds it to the module of its directory.
func (f *file) loadTerraform() error {
	data := []byte(f.Body)
	if err := checkNesting(data); err != nil {
		return err
	}
	parsed, diagnostics := hclsyntax.ParseConfig(data, f.Name, hcl.InitialPos)
	if diagnostics.HasErrors() {
		first := diagnostics[0]
		return fmt.Errorf("invalid Terraform: line %d: %s", cmp.Or(first.Subject, &hcl.Range{}).Start.Line, strings.ToLower(first.Summary))
	}
	if f.set.terraform == nil {
		f.set.terraform = newTerraformSet()
	}
	set := f.set.terraform
	set.byName[f.Name] = f
	d := set.directories[f.dir()]
	if d == nil {
		d = &directory{terraformSet: set}
		d.root, set.directories[f.dir()] = d.newModule(f.dir()+"\x00", 0), d
	}
	f.module = &moduleFile{d.root, parsed.Body.(*hclsyntax.Body), map[string]bool{}}
	d.files, d.hasConfiguration = append(d.files, f), d.hasConfiguration || len(f.module.body.Blocks) > 0
	d.root.declare(f)
	return nil
}

func newTerraformSet() *terraformSet {
	t := &terraformSet{
		budget: budget{evaluationBudget}, directories: map[string]*directory{}, analyses: map[hclsyntax.Expression]*analysis{},
		types: map[hclsyntax.Expression]variableType{}, assigned: map[hclsyntax.Expression]bool{}, otherClusters: map[string]bool{},
		byName: map[string]*file{}, withTopics: map[string]bool{}, referenced: map[hclsyntax.Expression][]namedValue{},
	}
	t.functions = terraformFunctions(&t.budget)
	return t
}

// newModule returns an instance of the module in a directory.
func (d *directory) newModule(address string, depth int) *module {
	m := &module{
		terraformSet: d.terraformSet, directory: d, address: address, depth: depth, bindings: map[string]*binding{},
		tfvars: map[string]hclsyntax.Expression{}, expressions: map[hclsyntax.Expression]*expression{},
	}
	for _, f := range d.files {
		m.declare(f)
		m.budget.left -= expressionCost * (1 + len(f.module.body.Blocks))
	}
	m.budget.left -= expressionCost * len(m.bindings)
	return m
}

// declare adds the variables and local values of a file.
func (m *module) declare(f *file) {
	for _, block := range f.module.body.Blocks {
		switch {
		case block.Type == "locals":
			for name, a := range block.Body.Attributes {
				m.bindings["local."+name] = &binding{file: f, expr: a.Expr}
			}
		case block.Type == "variable" && len(block.Labels) == 1:
			b := &binding{file: f, variable: block.Body}
			if a := block.Body.Attributes["default"]; a != nil {
				b.expr = a.Expr
			}
			m.bindings["var."+block.Labels[0]] = b
		}
	}
}

// assign sets the variables that a .tfvars file has, unless a file of higher precedence sets them.
func (m *module) assign(f *file) {
	d := m.directory
	i := len(d.variableFiles)
	for i > 0 && byVariablePrecedence(d.variableFiles[i-1], f) > 0 {
		i--
	}
	d.variableFiles = slices.Insert(d.variableFiles, i, f)
	for name, a := range f.module.body.Attributes {
		if assigner(d.variableFiles[i+1:], name) == nil {
			m.tfvars["var."+name] = a.Expr
		}
	}
}

// resolve returns the binding of "var.name" or "local.name", evaluated. Its value is unknown if the files do not define it.
func (m *module) resolve(name string) *binding {
	b := m.bindings[name]
	if b == nil {
		b = &binding{}
		m.bindings[name] = b
	}
	if b.evaluated { // or being evaluated, in a cycle
		return b
	}
	b.evaluated, b.value = true, cty.DynamicVal
	source := argument{m, b.expr, nil}
	switch assigned := m.tfvars[name]; {
	case b.argument != nil:
		source = *b.argument
	case assigned != nil:
		m.assigned[assigned], source.expr = true, assigned
	case b.variable != nil && b.expr != nil && m.depth == 0:
		b.defaults = []string{name}
	}
	if source.expr == nil || b.isSensitive() {
		b.dependencies = dependencies{missing: []string{name}}
		return b
	}
	e := source.caller.prepare(source.expr)
	b.add(e.dependencies)
	v := e.value(source.it)
	if v.IsNull() && b.expr != nil && b.hasLiteral("nullable", cty.False) {
		v = m.prepare(b.expr).value(nil)
	}
	b.value = m.typed(b, v)
	return b
}

func (b *binding) isSensitive() bool { return b.hasLiteral("sensitive", cty.True) }

// hasLiteral reports whether a variable's declaration has an argument with a literal value.
func (b *binding) hasLiteral(name string, value cty.Value) bool {
	if b.variable == nil || b.variable.Attributes[name] == nil {
		return false
	}
	literal, ok := b.variable.Attributes[name].Expr.(*hclsyntax.LiteralValueExpr)
	return ok && literal.Val.RawEquals(value)
}

// variableType is the type of a variable, with the defaults of its optional attributes.
type variableType struct {
	cty.Type
	defaults *typeexpr.Defaults
	valid    bool // false for the quoted types of Terraform 0.11, for example
}

func (t *terraformSet) typeOf(expr hclsyntax.Expression) variableType {
	if known, ok := t.types[expr]; ok {
		return known
	}
	// The defaults of optional attributes are expressions, too.
	var defaults []*hclsyntax.Expression
	_ = hclsyntax.VisitAll(expr, func(n hclsyntax.Node) hcl.Diagnostics {
		if call, ok := n.(*hclsyntax.FunctionCallExpr); ok && call.Name == "optional" && len(call.Args) == 2 {
			defaults = append(defaults, &call.Args[1])
		}
		return nil
	})
	for _, d := range defaults {
		*d = t.budget.meter(*d)
	}
	constraint, optional, diagnostics := typeexpr.TypeConstraintWithDefaults(expr)
	t.types[expr] = variableType{constraint, optional, !diagnostics.HasErrors()}
	return t.types[expr]
}

// typed converts a variable's value to its type, and fills in the defaults of optional attributes.
func (m *module) typed(b *binding, v cty.Value) cty.Value {
	if b.variable == nil || b.variable.Attributes["type"] == nil || !v.IsKnown() {
		return v
	}
	t := m.typeOf(b.variable.Attributes["type"].Expr)
	if !t.valid {
		return v
	}
	if t.defaults != nil && !v.IsNull() {
		v = t.defaults.Apply(v)
	}
	if !m.budget.charge(v) {
		return cty.DynamicVal
	}
	if v, err := convert.Convert(v, t.Type); err == nil {
		return v
	}
	return cty.DynamicVal
}

// analysis is the part of an expression that is the same in all instances of a module.
type analysis struct {
	metered    hclsyntax.Expression
	references []namedValue
	calls      []string
}

// namedValue is the start of a reference, such as var.topics. name is "" if the reference has only a root.
type namedValue struct{ root, name string }

// referencesOf returns what an expression refers to. Unlike analyze, it does not meter the expression, so its parts can
// still be analyzed on their own.
func (t *terraformSet) referencesOf(expr hclsyntax.Expression) []namedValue {
	all, known := t.referenced[expr]
	if known {
		return all
	}
	for _, traversal := range expr.Variables() {
		r := namedValue{root: traversal.RootName()}
		if len(traversal) > 1 {
			if attribute, ok := traversal[1].(hcl.TraverseAttr); ok {
				r.name = attribute.Name
			}
		}
		all = append(all, r)
	}
	t.referenced[expr] = all
	return all
}

func (t *terraformSet) analyze(expr hclsyntax.Expression) *analysis {
	if a := t.analyses[expr]; a != nil {
		return a
	}
	a := &analysis{references: t.referencesOf(expr)}
	_ = hclsyntax.VisitAll(expr, func(n hclsyntax.Node) hcl.Diagnostics {
		if call, ok := n.(*hclsyntax.FunctionCallExpr); ok {
			a.calls = append(a.calls, call.Name)
		}
		return nil
	})
	a.metered, t.analyses[expr] = t.budget.meter(expr), a
	return a
}

// prepare resolves what an expression refers to.
func (m *module) prepare(expr hclsyntax.Expression) *expression {
	if e := m.expressions[expr]; e != nil {
		return e
	}
	e := &expression{scope: &hcl.EvalContext{Variables: map[string]cty.Value{}, Functions: map[string]function.Function{}}}
	m.expressions[expr] = e
	a := m.analyze(expr)
	m.budget.left -= len(a.references) + len(a.calls)
	objects := map[string]map[string]cty.Value{}
	for _, r := range a.references {
		root, name := r.root, r.name
		if root != "var" && root != "local" || name == "" {
			e.scope.Variables[root] = cty.DynamicVal
			if root != "each" && root != "count" && name != "value" && name != "key" {
				e.add(dependencies{missing: []string{root + "." + name}})
			}
			continue
		}
		b := m.resolve(root + "." + name)
		if e.add(b.dependencies); objects[root] == nil {
			objects[root] = map[string]cty.Value{}
		}
		objects[root][name] = b.value
	}
	for root, attributes := range objects {
		if _, whole := e.scope.Variables[root]; !whole {
			e.scope.Variables[root] = cty.ObjectVal(attributes)
		}
	}
	for _, name := range a.calls {
		var ok bool
		if e.scope.Functions[name], ok = m.functions[name]; !ok {
			e.scope.Functions[name] = unsupportedFunction
			e.add(dependencies{missing: []string{name + "()"}})
		}
	}
	e.metered = a.metered
	return e
}

// iterators are the values of each, count and the iterators of dynamic blocks.
type iterators map[string]cty.Value

// value evaluates the expression. What cannot be evaluated is unknown.
func (e *expression) value(it iterators) cty.Value {
	if e.metered == nil { // a cycle
		return cty.DynamicVal
	}
	scope := e.scope.NewChild()
	scope.Variables = it
	v, diagnostics := e.metered.Value(scope)
	if diagnostics.HasErrors() {
		return cty.DynamicVal
	}
	return v
}

// evaluate returns the value of an expression of the file, and how to resolve the parts that are unknown.
func (f *file) evaluate(expr hclsyntax.Expression, it iterators) (v cty.Value, hint string) {
	e := f.module.prepare(expr)
	for _, name := range e.defaults {
		f.module.defaults[name] = true
	}
	hint = "add the files that define it, or use the output of terraform show -json"
	if len(e.missing) > 0 {
		hint = fmt.Sprintf("add the files that define %s, or use the output of terraform show -json", safe(strings.Join(e.missing, ", ")))
	}
	if slices.ContainsFunc(e.missing, func(name string) bool { return !strings.HasPrefix(name, "var.") && !strings.HasPrefix(name, "local.") }) {
		hint = fmt.Sprintf("it depends on %s; use the output of terraform show -json", safe(strings.Join(e.missing, ", ")))
	}
	return e.value(it), hint
}
