package advice

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// Owner is a tool that manages a topic, and so reverts a change that is made with Kafka's tools. The zero Owner is none.
type Owner struct {
	Tool     Manager
	Resource string // such as "kafka_topic.orders in topics.tf:3"; "" if no file declares the topic
}

// Manager is a tool that manages topics.
type Manager int

// The tools.
const (
	NoManager Manager = iota
	Strimzi
	Terraform
	OtherManager // another operator, a Helm chart, or a tool for topic files
)

// Reverts says what to change in place of a topic's config, or returns "" if nothing reverts the command.
func (o Owner) Reverts(topic string) string {
	switch {
	case o.Tool == Strimzi && o.Resource == "":
		return fmt.Sprintf("If %s has a KafkaTopic, change its spec.config instead. "+
			"Strimzi's Topic Operator reverts the command within 2 min, possibly before it takes effect.", topic)
	case o.Tool == Strimzi:
		return fmt.Sprintf("Change spec.config of %s instead. "+
			"Strimzi's Topic Operator reverts the command within 2 min, possibly before it takes effect.", o.Resource)
	case o.Tool == Terraform:
		return fmt.Sprintf("Make the same change to %s, or the next terraform apply reverts the command.", o.Resource)
	case o.Tool == OtherManager:
		return fmt.Sprintf("Make the same change to %s, or the tool that applies that file can revert the command.", o.Resource)
	}
	return ""
}

// RevertsReplicas warns that the owner may undo a change of the replication factor, or returns "".
func (o Owner) RevertsReplicas() string {
	switch o.Tool {
	case NoManager:
		return ""
	case Strimzi:
		return "Until then, pause the reconciliation of the KafkaTopic."
	}
	return fmt.Sprintf("Until then, do not apply %s, which can restore the replicas or recreate the topic.", o.Resource)
}

// RevertsMoves warns that the owner undoes the steps of a reassignment. values are those that the steps leave changed, and may be "".
func (o Owner) RevertsMoves(values string) string {
	warning := fmt.Sprintf("The tool that applies %s can revert these steps, so do not run it during the move.", o.Resource)
	switch o.Tool {
	case Strimzi:
		warning = fmt.Sprintf("Strimzi's Topic Operator reverts the configs and throttles of these steps. "+
			"Annotate %s with strimzi.io/pause-reconciliation=true until the last step.", o.Resource)
	case Terraform:
		warning = fmt.Sprintf("The next terraform apply reverts the configs and throttles of these steps, so do not apply %s during the move.", o.Resource)
	}
	switch {
	case values == "":
		return warning
	case o.Tool == Strimzi:
		return textfmt.Sentences(warning, fmt.Sprintf("Before you remove the annotation, set %s there.", values))
	}
	return textfmt.Sentences(warning, fmt.Sprintf("Afterwards, set %s there, and check that the tool does not plan to recreate the topic.", values))
}
