// Package changetest writes the files of a pull request for tests. «OLD|NEW» in a name or a file has the text of each side.
package changetest

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/pullrequest"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
)

var choice = regexp.MustCompile(`«([^|»]*)\|([^»]*)»`)

// Input is the files of a change, and what applies to both sides.
type Input struct {
	Files    []string // each name is followed by its content
	settings string
	running  string // the output of one of Kafka's tools
}

// Files returns a change of several files.
func Files(all ...string) Input { return Input{Files: all} }

// YAML returns a change of one YAML file.
func YAML(parts ...string) Input { return Files("a.yaml", strings.Join(parts, "")) }

// TF returns a change of one Terraform file.
func TF(parts ...string) Input { return Files("a.tf", strings.Join(parts, "")) }

// Added returns text that only the new side has.
func Added(text string) string { return "«|" + text + "»" }

// Removed returns text that only the old side has.
func Removed(text string) string { return "«" + text + "|»" }

// With adds key=value pairs with spaces between them.
func (in Input) With(settings string) Input {
	return Input{in.Files, in.settings + " " + settings, in.running}
}

// On adds the state of the running cluster.
func (in Input) On(running string) Input { return Input{in.Files, in.settings, running} }

// Load reads both sides. The readers are a parameter, because they are not part of the engine.
func (in Input) Load(read func([]inventory.Source, inventory.Options) *inventory.Inventory) (*scenario.Scenario, *pullrequest.Change, error) {
	common := cluster.Input{Files: Side("", []string{"running.txt", in.running})}
	for pair := range strings.FieldsSeq(in.settings) {
		key, value, _ := strings.Cut(pair, "=")
		common.Settings = append(common.Settings, conf.ReadEdit(key, value))
	}
	s := scenario.Load(scenario.Request{Input: common, Read: read})
	c, err := pullrequest.Apply(s, Side("base", in.Files), Side("head", in.Files))
	return s, c, err
}

// Side returns the files of the side "base" or "head", apart from empty ones. Each name is followed by its content.
func Side(side string, files []string) (all []cluster.File) {
	own := map[string]string{"base": "$1", "head": "$2"}[side]
	for i := 0; i < len(files); i += 2 {
		if content := choice.ReplaceAllString(files[i+1], own); content != "" {
			all = append(all, cluster.File{Name: side + "/" + choice.ReplaceAllString(files[i], own), Data: []byte(content)})
		}
	}
	return all
}

// Object returns a resource of Strimzi. More metadata may follow the name.
//
//text:no
func Object(kind, name, spec string) string {
	return fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}\n", kind, name, spec)
}

// Topic returns a KafkaTopic.
//
//text:no
func Topic(name string, partitions, replicas any, config string) string {
	return Object("KafkaTopic", name, fmt.Sprintf("partitions: %v, replicas: %v, config: {%s}", partitions, replicas, config))
}

// Kafka returns a Kafka resource with three brokers.
//
//text:no
func Kafka(disk, config string) string {
	return Object("Kafka", "main", fmt.Sprintf("kafka: {replicas: 3, storage: {type: persistent-claim, size: %s}, config: {%s}}", disk, config))
}

// Pool returns a KafkaNodePool of brokers.
//
//text:no
func Pool(name string, replicas any, volumes string) string {
	return Object("KafkaNodePool", name, fmt.Sprintf("replicas: %v, roles: [broker], storage: {type: jbod, volumes: [%s]}", replicas, volumes))
}

// Block returns a Terraform resource.
//
//text:no
func Block(kind, label string, lines ...string) string {
	return fmt.Sprintf("resource %q %q {\n%s\n}\n", kind, label, strings.Join(lines, "\n"))
}

// MSK returns an Amazon MSK cluster in three zones.
//
//text:no
func MSK(brokers, gibibytes any, lines ...string) string {
	group := fmt.Sprintf("number_of_broker_nodes = %v\nbroker_node_group_info {\nclient_subnets = [1, 2, 3]\nebs_volume_size = %v\n}", brokers, gibibytes)
	return Block("aws_msk_cluster", "main", append(lines, group)...)
}
