package formats

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
)

// describePlanned describes an entry of a plan's resource_changes, if it is about an existing part of Kafka.
//
// Source: the Terraform documentation, "JSON Output Format".
func (d describer) describePlanned(change *yaml.Node) {
	before, after := child(change, "change", "before"), child(change, "change", "after")
	values := cmp.Or(before, after)
	r := inventory.Resource{
		Tool: inventory.ToolTerraform, Role: inventory.RolePart, Address: text(firstChild(change, "previous_address", "address")),
		Actions: strings.Split(joined(child(change, "change", "actions")), ","),
	}
	name := text(child(change, "type"))
	kind, manifest := resourceTypes[name], child(values, "manifest")
	switch {
	case text(child(change, "mode")) == "data":
		return
	case kind.read == nil && r.Actions[0] != "no-op" && d.plansKafka(change, values):
		// The resource is not read, so its actions do not tell what happens to the disks.
		r = inventory.Resource{Address: r.Address, Fields: []inventory.Field{{Value: fieldsText(d.unread(change))}}}
	case kind.read == nil, slices.Equal(r.Actions, keys("create")), name == "ibm_resource_instance" && text(child(values, "service")) != "messagehub":
		return
	case kind.isCluster, slices.Contains(keys("Kafka KafkaNodePool"), kindOf(manifest)):
		r.Role = inventory.RoleBrokers
	case kindOf(manifest) == "KafkaTopic":
		r.Tool = inventory.ToolStrimzi
		r.Unmanaged = isPaused(child(after, "manifest"))
		r.Topic = cmp.Or(text(child(manifest, "spec", "topicName")), nameOf(manifest))
	case kind.isTopic:
		r.Topic = cmp.Or(text(child(values, kind.arguments[0])), text(child(change, "name")))
	}
	d.file.addResource(r, change.Line)
}

// plansKafka is [file.deploysKafka] for an entry of a plan. It includes the types that are named after Kafka.
func (d describer) plansKafka(change, values *yaml.Node) bool {
	source := fieldsText(d.unread(change))
	return isKafkaResource(text(child(change, "type"))) || isKafkaChart(baseName(text(child(values, "chart")))) ||
		kafkaSetting.MatchString(source) || kafkaKind.MatchString(source)
}
