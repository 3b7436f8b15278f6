// Package declaration finds the Kubernetes or Terraform resource that declares a topic, and edits it. An edited
// resource keeps everything that the edit does not change.
package declaration

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// Tool is the tool that applies a declaration.
type Tool int

// The tools.
const (
	Strimzi Tool = iota
	Terraform
	Operator // another Kubernetes operator, or a tool that reads such manifests
	Other    // Helm values, or the YAML of a topic management tool
)

// Partitions is the key of an edit that sets the partition count.
const Partitions = "partitions"

const replication = "replication.factor"

// Declaration is the place where files declare a topic.
type Declaration struct {
	inventory.Place
	Tool Tool
	Name string // such as "KafkaTopic orders" or "kafka_topic.orders"
	// Reverts reports whether the tool is known to undo changes that are made outside the declaration.
	Reverts bool
	// Ignored reports whether the tool does not apply the resource at present.
	Ignored bool
	// Partial reports whether the file has content other than this resource.
	Partial bool
	// Values has the declared config overrides and counts, in Kafka's notation.
	Values map[string]string

	resource resource
	obstacle error // why the resource cannot be edited
	topic    string
	files    Files
	index    int // of the declaring file

	running         running
	removesUnlisted bool // the tool removes the config overrides that the resource does not list
}

// resource is a parsed declaration.
type resource interface {
	// edit returns the edited resource, and a file that can replace the declaring one when the result is read back.
	edit(edits []core.Pair) (text, file string, err error)
	// line returns an edit in the resource's notation.
	line(edit core.Pair) string
}

// Files is the input that a topic was read from.
type Files struct {
	Sources []inventory.Source
	Options inventory.Options
}

// Topics returns the names of the topics in manifests and Terraform files.
func Topics(files Files) map[string]bool {
	names := map[string]bool{}
	declaring := []kafkaconf.Format{kafkaconf.FormatTerraform, kafkaconf.FormatYAML, kafkaconf.FormatJSON}
	for _, file := range formats.ReadFiles(files.Sources, files.Options).Files {
		if file.Document != nil && slices.Contains(declaring, file.Format) {
			for _, topic := range inventory.Of(file.Name, file.Document).Topics {
				names[topic.Name] = true
			}
		}
	}
	return names
}

// Find returns the declaration of a topic, or nil if the files only describe it. Of several, it returns the last one.
func Find(files Files, topic string) (found *Declaration) {
	read := formats.ReadFiles(files.Sources, files.Options).Files
	for i, file := range read {
		values, line := declared(file, topic)
		text, err := kafkaconf.Normalize(files.Sources[i].Data)
		if values == nil || err != nil {
			continue
		}
		d := &Declaration{File: file.Name, Line: line, Values: values, topic: topic, files: files, index: i}
		switch {
		case file.Format == kafkaconf.FormatTerraform:
			d.findBlock(text.Body, file.Document.Declarations[topic])
		case file.Format != kafkaconf.FormatYAML && file.Format != kafkaconf.FormatJSON:
			continue
		case d.findManifest(text.Body, file.Format == kafkaconf.FormatJSON):
		case file.Format == kafkaconf.FormatYAML:
			d.Tool, d.Name, d.obstacle = Other, "the topic", errors.New("its format is not supported")
		case terraformJSON.MatchString(text.Body):
			d.Tool, d.Name, d.Reverts = Terraform, "the topic's resource", true
			d.obstacle = errors.New("the file is a plan or a state, not the configuration")
		default: // the response of a REST API
			continue
		}
		if found != nil {
			d.obstacle = errDeclaredTwice
		}
		d.running = runningIn(read, topic)
		found = d
	}
	return found
}

var (
	terraformJSON    = regexp.MustCompile(`"(terraform_version|root_module|resource_changes)"\s*:`)
	errDeclaredTwice = errors.New("the topic is declared more than once")
	errSecret        = errors.New("it may contain a secret, which is never printed")
)

// declared returns what one file says about a topic, or nil if the file does not have the topic.
func declared(file inventory.File, name string) (values map[string]string, line int64) {
	if topic := topicIn(file, name); topic != nil {
		return valuesOf(topic), topic.Line
	}
	return nil, 0
}

func topicIn(file inventory.File, name string) *inventory.Topic {
	if file.Document == nil {
		return nil
	}
	topics := inventory.Of(file.Name, file.Document).Topics
	if i := slices.IndexFunc(topics, func(t inventory.Topic) bool { return t.Name == name }); i >= 0 {
		return &topics[i]
	}
	return nil
}

// valuesOf returns the configs and counts of a topic, in Kafka's notation.
func valuesOf(topic *inventory.Topic) map[string]string {
	values := map[string]string{}
	for _, s := range topic.Settings {
		values[s.Key] = canonical(s.Key, s.Value)
	}
	for key, count := range map[string]*inventory.Count{Partitions: topic.Partitions, replication: topic.Replication} {
		if count != nil {
			values[key] = strconv.FormatInt(count.N, 10)
		}
	}
	return values
}

// canonical returns a value as [core.Input.KafkaValue] spells it, or unchanged if it is invalid.
func canonical(key, value string) string {
	var in core.Input
	if in.Set(key, value) == nil {
		if spelled, ok := in.KafkaValue(key); ok {
			return spelled
		}
	}
	return value
}

// Edit returns the resource with the given values, which are in Kafka's notation. The error is a clause that says why
// the resource cannot be edited safely; [Declaration.Lines] then tells the user what to change.
func (d *Declaration) Edit(edits []core.Pair) (string, error) {
	if d.obstacle != nil {
		return "", d.obstacle
	}
	want := d.with(edits)
	if err := d.conflict(want); err != nil {
		return "", err
	}
	text, file, err := d.resource.edit(edits)
	if err != nil {
		return "", err
	}
	sources := slices.Clone(d.files.Sources)
	sources[d.index].Data = []byte(file)
	if got, _ := declared(formats.ReadFiles(sources, d.files.Options).Files[d.index], d.topic); !maps.Equal(got, want) {
		return "", errors.New("the edited resource would not have the intended settings")
	}
	return text, nil
}

// with returns the declared values after some edits.
func (d *Declaration) with(edits []core.Pair) map[string]string {
	values := maps.Clone(d.Values)
	for _, e := range edits {
		values[e.Key] = e.Value
	}
	return values
}

// Lines returns the edits in the notation of the declaration, as far as that is known.
func (d *Declaration) Lines(edits []core.Pair) (lines []string) {
	for _, e := range edits {
		if d.resource != nil {
			lines = append(lines, d.resource.line(e))
		} else {
			lines = append(lines, kafkaLine(e))
		}
	}
	return lines
}

// kafkaLine returns an edit in Kafka's own notation.
func kafkaLine(e core.Pair) string { return fmt.Sprintf("%s=%s", e.Key, cmp.Or(e.Value, `""`)) }

// secretName matches a key whose value may be a secret, up to the start of that value.
const secretName = `(?i)(passw(or)?d|passphrase|pwd|secret|token|credential|jaas|authorization|` +
	`(api|access|private).?key|connection.?string)[\w./-]*\\?["']?\s*[:=]`

var (
	assignedSecret = regexp.MustCompile(secretName)
	embeddedSecret = regexp.MustCompile(`://[^/\s:@]*:[^/\s@]+@|PRIVATE KEY-----`) // in a URL, or in PEM format
)

// hasSecret reports whether text assigns a value to a name that suggests a secret.
func hasSecret(text string) bool {
	return assignedSecret.MatchString(text) || embeddedSecret.MatchString(text)
}
