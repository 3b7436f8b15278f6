package formats

import (
	"fmt"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v4"
)

// This file finds the keys that a map has twice. A reader would see only the last of their values.

// SplitAppended returns the Kubernetes objects of a document to which several outputs of kubectl were appended without "---". Each
// of those starts with its apiVersion, and has a kind. Any other document is returned as it is.
func SplitAppended(root *yaml.Node) []*yaml.Node {
	if root.Kind != yaml.MappingNode || len(root.Content) == 0 || root.Content[0].Value != "apiVersion" {
		return []*yaml.Node{root}
	}
	var objects []*yaml.Node
	for pair := range slices.Chunk(root.Content, 2) {
		if pair[0].Value == "apiVersion" {
			objects = append(objects, &yaml.Node{Kind: yaml.MappingNode, Tag: root.Tag, Line: pair[0].Line, Column: pair[0].Column})
		}
		last := objects[len(objects)-1]
		last.Content = append(last.Content, pair...)
	}
	isPart := func(object *yaml.Node) bool {
		return kindOf(object) == "" || firstChild(object, "metadata", "items") == nil
	}
	if len(objects) == 1 || slices.ContainsFunc(objects, isPart) {
		return []*yaml.Node{root}
	}
	return objects
}

// repeatedKey returns the error for the first key that has two different values in one map, or nil. It names no key, because a
// wrapped password can look like one.
func repeatedKey(roots []*yaml.Node) error {
	for _, root := range roots {
		first, again := findRepeatedKey(root)
		switch {
		case again == nil:
		case slices.Contains(root.Content, again):
			return fmt.Errorf("line %d: the key is already in line %d; remove one of them, or separate the documents with a line ---", again.Line, first.Line)
		default:
			return fmt.Errorf("line %d: the key is already in line %d; merge the two entries, or remove one of them", again.Line, first.Line)
		}
	}
	return nil
}

// findRepeatedKey returns both places of such a key in or below a node. An alias is searched where its anchor is.
func findRepeatedKey(n *yaml.Node) (first, again *yaml.Node) {
	if n.Kind == yaml.MappingNode {
		seen := map[string]int{}
		for i := 0; i+1 < len(n.Content); i += 2 {
			key := n.Content[i]
			if key.Kind != yaml.ScalarNode || key.Tag == mergeTag {
				continue
			}
			if before, isRepeated := seen[key.Value]; isRepeated && !isSameScalar(n.Content[before+1], n.Content[i+1]) {
				return n.Content[before], key
			}
			seen[key.Value] = i
		}
	}
	for _, inner := range n.Content {
		if first, again = findRepeatedKey(inner); again != nil {
			return first, again
		}
	}
	return nil, nil
}

func isSameScalar(a, b *yaml.Node) bool {
	return a.Kind == yaml.ScalarNode && b.Kind == yaml.ScalarNode && a.Value == b.Value
}

// mayHideKafka reports whether a file from which nothing was read may have topics or brokers under a repeated key.
func (f *file) mayHideKafka(unapplied []keyAt) bool {
	return f.hasUnreadKafkaContent(unapplied) || kafkaDeclaration.MatchString(f.Body) || kafkaSection.MatchString(f.Body)
}

// kafkaSection matches the start of a subchart's values or of a compose service, and an image, that is named after Kafka.
var kafkaSection = regexp.MustCompile(`(?m)^ *(?:kafka: *$|image: .*kafka)`)
