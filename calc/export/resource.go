package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/inventory"
)

// Resource is what the files show of the resource that declares a topic. The zero value says that nothing is known.
type Resource struct {
	inventory.Declaration
	Type   string   // of a Terraform resource, or ""; it decides how the lines are spelled
	Topics []string // all that a shared resource declares
}

// name returns the resource as its tool names it, such as kafka_topic.orders or KafkaTopic orders, or "".
func (r Resource) name() string {
	switch {
	case r.Name == "":
		return ""
	case r.Kind == r.Type:
		return core.Printable(r.Kind + "." + r.Name)
	}
	return core.Printable(r.Kind + " " + r.Name)
}

// obstacle returns a sentence if lines in a format would not fit the topic's resource, or could reach other topics. Otherwise it is "".
func (c *Change) obstacle(format Format) string {
	r := c.Resource
	name := cmp.Or(r.name(), r.Type, "its resource")
	layout, hasLayout := LayoutOf(r.Type)
	var lacking []string
	for _, s := range c.in(TopicScope) {
		if !layout.Has(s.Key) {
			lacking = append(lacking, s.Key)
		}
	}
	switch {
	case r.Sharing != "" || len(r.Topics) > 1:
		return c.sharing(name)
	case format == Terraform && r.IsStrimzi():
		return fmt.Sprintf("Strimzi applies %s, so export the change for Strimzi.", name)
	case format == Strimzi && hasLayout:
		return fmt.Sprintf("Terraform applies %s, so export the change for Terraform.", name)
	case !hasLayout && !r.IsStrimzi() && cmp.Or(r.Type, r.APIVersion) != "":
		return fmt.Sprintf("Partsize does not know how %s spells its configs.", name)
	case lacking != nil:
		return fmt.Sprintf("%s has no known argument for %s.", r.Type, textfmt.Or(lacking))
	}
	return ""
}

// sharing says which topics a value in the shared resource would reach, and where that of one topic belongs.
func (c *Change) sharing(name string) string {
	reach := fmt.Sprintf("A value in %s can reach other topics.", name)
	if others := slices.DeleteFunc(slices.Clone(c.Resource.Topics), func(topic string) bool { return topic == c.Topic }); len(others) > 0 {
		reach = fmt.Sprintf("A value in %s would also change %s.", name, core.Printable(textfmt.And(textfmt.First(others, 10))))
	}
	place := map[inventory.Sharing]string{
		inventory.SharedByLoop:      "Change the topic's own entry in the list or map of topics.",
		inventory.SharedByModule:    "Change the topic's own call of the module.",
		inventory.SharedByReference: "Its configs are a variable or a local value, so give the topic its own copy.",
	}[c.Resource.Sharing]
	if c.Resource.Module == "" {
		return textfmt.Sentences(reach, place)
	}
	return textfmt.Sentences(reach, place, fmt.Sprintf("The call is %s.", core.Printable(c.Resource.CallText())))
}

// refuseLines says why no line is written, and lists the values in Kafka's notation. Only a part of them could delete records.
func (c *Change) refuseLines(o *Output, obstacle string, partitions int64) {
	var values []string
	if partitions > 0 {
		values = append(values, fmt.Sprintf("%s=%d", partitionsKey, partitions))
	}
	for _, s := range c.in(TopicScope) {
		if s.Remove {
			values = append(values, fmt.Sprintf("no %s", s.Key))
		} else {
			values = append(values, s.Key+"="+s.After)
		}
	}
	o.fail("Topic %s is not exported. %s The topic needs %s.", core.Printable(c.topicName()), obstacle, textfmt.And(values))
}

// strimziHeader returns a KafkaTopic up to its spec, and the name of that resource. It resembles the topic's own resource, or else
// those of its cluster.
//
//text:no
func (c *Change) strimziHeader() (text, name string) {
	model, name := inventory.StrimziModel(inventory.StrimziModel(inventory.Declaration{}, c.Resource.Declaration), c.Strimzi), resourceName(c.topicName())
	if own := c.Resource; own.IsStrimzi() && own.Kind == "KafkaTopic" {
		name = cmp.Or(own.Name, name)
	}
	var comments []string
	if model.Cluster == "" {
		comments = append(comments, "Replace my-cluster with the name of the Kafka resource.")
	}
	if model.APIVersion == "" {
		comments = append(comments, "Older Strimzi releases need kafka.strimzi.io/v1beta2.")
	}
	if comments != nil {
		text = "# " + strings.Join(comments, " ") + "\n"
	}
	text += fmt.Sprintf("apiVersion: %s\nkind: KafkaTopic\nmetadata:\n  name: %s\n", yamlName(cmp.Or(model.APIVersion, "kafka.strimzi.io/v1")), yamlString(name))
	if model.Namespace != "" {
		text += fmt.Sprintf("  namespace: %s\n", yamlName(model.Namespace))
	}
	return text + fmt.Sprintf("  labels:\n    strimzi.io/cluster: %s\n", yamlName(cmp.Or(model.Cluster, "my-cluster"))), name
}
