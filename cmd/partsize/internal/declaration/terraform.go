package declaration

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
)

// block is a Terraform resource. It is edited as text, because hclwrite cannot change one entry of a map.
type block struct {
	export.Layout
	before, text, after string // together they are the file; text has the comments above the resource
	hasEnvironments     bool   // a .tfvars file is one of several that the resource can be applied with
	ownPlace            string // where the values of the one topic are, if others can share the resource
}

// isEnvironment reports whether a file has variables that Terraform reads only with -var-file.
func isEnvironment(s inventory.Source) bool {
	return strings.HasSuffix(s.Name, ".tfvars") && filepath.Base(s.Name) != "terraform.tfvars" && !strings.HasSuffix(s.Name, ".auto.tfvars")
}

func parseHCL(text string) (*hclsyntax.Body, error) {
	file, problems := hclsyntax.ParseConfig([]byte(text), "", hcl.InitialPos)
	if problems.HasErrors() {
		return nil, errors.New("its syntax is not supported")
	}
	return file.Body.(*hclsyntax.Body), nil
}

// commentsAbove matches the line comments at the end of a text.
var commentsAbove = regexp.MustCompile(`(?m)(^[ \t]*(#|//).*\n)*^[ \t]*\z`)

// findBlock looks for the resource that contains the topic's line.
func (d *Declaration) findBlock(file string, declared inventory.Declaration) {
	isCalled := declared.Module != ""
	d.Tool, d.Name, d.Reverts = Terraform, "the topic's resource", true
	d.obstacle = errors.New("its resource type is not supported")
	body, err := parseHCL(file)
	if err != nil {
		d.obstacle = err
		return
	}
	for _, b := range body.Blocks {
		r := b.Range()
		if d.Line < int64(r.Start.Line) || d.Line > int64(r.End.Line) {
			continue
		}
		d.Name, d.Partial = strings.Join(b.Labels, "."), len(body.Blocks) > 1
		if b.Type != "resource" || len(b.Labels) != 2 {
			return
		}
		layout, known := export.LayoutOf(b.Labels[0])
		if !known {
			return
		}
		start := r.Start.Byte - len(commentsAbove.FindString(file[:r.Start.Byte]))
		resource := &block{layout, file[:start], file[start:r.End.Byte], file[r.End.Byte:], slices.ContainsFunc(d.files.Sources, isEnvironment), ""}
		if repeatedBy(b.Body) != "" {
			resource.ownPlace = "its own entry"
		} else if isCalled {
			resource.ownPlace = fmt.Sprintf("its own call, %s", core.Printable(declared.CallText()))
		}
		d.resource, d.obstacle = resource, resource.obstacle(b.Body, file)
		d.removesUnlisted = b.Labels[0] == "kafka_topic"
		if isCalled {
			d.obstacle = errors.New("it is in a module, so an edit can change the topics of other calls")
		}
	}
}

// repeatedBy returns the argument with which one resource declares several topics, or "".
func repeatedBy(body *hclsyntax.Body) string {
	for _, name := range []string{"for_each", "count"} {
		if body.Attributes[name] != nil {
			return name
		}
	}
	return ""
}

// obstacle returns the reason why no edit of a resource is safe, or nil.
func (b *block) obstacle(body *hclsyntax.Body, file string) error {
	if name := repeatedBy(body); name != "" {
		return fmt.Errorf("it uses %s, so an edit can change other topics", name)
	}
	for _, inner := range body.Blocks {
		if inner.Type == "dynamic" && slices.Contains(inner.Labels, b.Config) {
			return fmt.Errorf("its %s is a dynamic block", b.Config)
		}
		if a := inner.Body.Attributes["ignore_changes"]; inner.Type == "lifecycle" && a != nil {
			ignored := regexp.MustCompile(`\b(all|` + b.Config + `|` + b.Partitions + `)\b`)
			if name := ignored.Find(a.Expr.Range().SliceBytes([]byte(file))); name != nil {
				return fmt.Errorf("its ignore_changes lists %s, so Terraform may not apply the change", name)
			}
		}
	}
	if b.hasSecret() {
		return errSecret
	}
	return nil
}

var (
	// reference matches an argument whose value is only a variable or an attribute of another resource.
	reference       = regexp.MustCompile(`(?m)^[ \t]*\w+[ \t]*=[ \t]*("\$\{)?[a-z]\w*(\.[\w-]+|\[\d+\]|\["[\w.-]+"\])+(\}")?[ \t]*$`)
	literalsInBlock = regexp.MustCompile(`credentials\s*\{[^}]*"`)
)

func (b *block) hasSecret() bool {
	text := reference.ReplaceAllString(b.text, "")
	return hasSecret(text) || literalsInBlock.MatchString(text)
}

func (b *block) edit(edits []core.Pair) (text, file string, err error) {
	text = b.text
	for _, e := range edits {
		if text, err = b.set(text, e); err != nil {
			return "", "", err
		}
	}
	text = string(hclwrite.Format([]byte(text)))
	return text + "\n", b.before + text + b.after, nil
}

// notation returns the name and the value of an edit as the resource writes them. ok is false if they are unknown.
func (b *block) notation(e core.Pair) (name, value string, ok bool) {
	if e.Key == Partitions {
		return b.Partitions, e.Value, true
	}
	name, value, ok = b.Notation(e.Key, e.Value)
	return name, value, ok && b.Has(e.Key)
}

func (b *block) line(e core.Pair) string {
	name, value, ok := b.notation(e)
	line := name + " = " + value
	if !ok {
		line = kafkaLine(e)
	}
	switch {
	case b.ownPlace != "":
		return fmt.Sprintf("%s through %s. In the resource itself, the value would reach every topic.", line, b.ownPlace)
	case !ok || e.Key == Partitions:
		return line
	}
	return fmt.Sprintf("%s (in %s)", line, b.Config)
}

// set returns the text of the resource with one edit.
func (b *block) set(text string, e core.Pair) (string, error) {
	file, err := parseHCL(text)
	if err != nil {
		return "", err
	}
	resource := file.Blocks[0]
	name, value, ok := b.notation(e)
	if e.Key != Partitions && !b.Has(e.Key) {
		return "", fmt.Errorf("its %s has no known argument for %s", b.Config, e.Key)
	} else if !ok {
		return "", fmt.Errorf("the provider has its own words for the values of %s", e.Key)
	}
	if e.Key == Partitions {
		return b.setArgument(text, resource, name, value)
	}
	line := name + " = " + value
	if a := resource.Body.Attributes[b.Config]; a != nil {
		expr := a.Expr
		if call, ok := expr.(*hclsyntax.FunctionCallExpr); ok && call.Name == "jsonencode" && len(call.Args) == 1 {
			expr = call.Args[0]
		}
		object, ok := expr.(*hclsyntax.ObjectConsExpr)
		if !ok {
			return "", fmt.Errorf("its %s is an expression, not a literal map", b.Config)
		}
		for _, item := range slices.Backward(object.Items) { // the last duplicate wins
			key, _ := item.KeyExpr.Value(nil)
			if key.RawEquals(cty.StringVal(strings.Trim(name, `"`))) {
				return b.setValue(text, item.ValueExpr, name, value)
			}
		}
		return appendLine(text, object.Range(), line), nil
	}
	for _, inner := range resource.Body.Blocks {
		if inner.Type == b.Config {
			return b.setArgument(text, inner, name, value)
		}
	}
	template := map[export.ConfigStyle]string{export.InMap: "\n%s = {\n%s\n}", export.InJSON: "\n%s = jsonencode({\n%s\n})"}[b.Style]
	if template == "" {
		template = "\n%s {\n%s\n}"
	}
	return appendLine(text, braces(resource), fmt.Sprintf(template, b.Config, line)), nil
}

func braces(b *hclsyntax.Block) hcl.Range {
	return hcl.RangeBetween(b.OpenBraceRange, b.CloseBraceRange)
}

func (b *block) setArgument(text string, in *hclsyntax.Block, name, value string) (string, error) {
	if a := in.Body.Attributes[name]; a != nil {
		return b.setValue(text, a.Expr, name, value)
	}
	return appendLine(text, braces(in), name+" = "+value), nil
}

// setValue replaces an expression with a literal, unless that would also replace the values of other environments.
func (b *block) setValue(text string, old hclsyntax.Expression, name, value string) (string, error) {
	if b.hasEnvironments && len(old.Variables()) > 0 {
		return "", fmt.Errorf("its %s can differ between .tfvars files, so an edit can change other environments", strings.Trim(name, `"`))
	}
	return replace(text, old.Range(), value), nil
}

func replace(text string, r hcl.Range, with string) string {
	return text[:r.Start.Byte] + with + text[r.End.Byte:]
}

// appendLine adds a line at the end of a range that braces enclose.
func appendLine(text string, braces hcl.Range, line string) string {
	content := strings.TrimRight(text[braces.Start.Byte+1:braces.End.Byte-1], " \t\n")
	if braces.Start.Line == braces.End.Line && content != "" {
		content = "\n" + content
	}
	return replace(text, braces, "{"+content+"\n"+line+"\n}")
}
