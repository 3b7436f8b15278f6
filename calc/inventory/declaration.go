package inventory

import (
	"cmp"
	"fmt"
	"strings"
)

// Declaration identifies the Kubernetes or Terraform resource of a topic or a cluster. Saved plans have the names in its JSON, which
// are permanent. A value that the file lacks, or that another tool fills in, is "".
type Declaration struct {
	Kind string `json:"kind,omitempty"` // such as KafkaTopic or aiven_kafka_topic
	Name string `json:"name,omitempty"` // of the resource, which may differ from that of its topic

	// These are from a Kubernetes resource.
	APIVersion string `json:"api_version,omitempty"`
	Namespace  string `json:"namespace,omitempty"`
	Cluster    string `json:"cluster,omitempty"`

	Sharing Sharing `json:"sharing,omitempty"`
	// Module is the address of the Terraform module that has the resource, such as module.audit. Call is where the root module calls
	// it, which a plan or a state does not show.
	Module string `json:"module,omitempty"`
	Call   Place  `json:"call,omitzero"`
}

// Sharing is the reason why the configs in a Terraform resource can reach several topics. It is "" if they cannot.
type Sharing string

// The reasons.
const (
	SharedByLoop      Sharing = "loop"      // for_each, count or a dynamic block
	SharedByModule    Sharing = "module"    // each call of the module has the resource
	SharedByReference Sharing = "reference" // the configs are a variable or a local value
)

// CallText names the call of the module, and its place if that is known.
func (d Declaration) CallText() string {
	if d.Call.Line == 0 {
		return d.Module
	}
	return fmt.Sprintf("%s in line %d of %s", d.Module, d.Call.Line, d.Call.FileName())
}

// IsStrimzi reports whether Strimzi applies the resource.
func (d Declaration) IsStrimzi() bool { return strings.HasPrefix(d.APIVersion, "kafka.strimzi.io/") }

// StrimziModel returns the one of two resources that a new KafkaTopic should resemble, or the zero value if Strimzi applies neither.
// A topic outranks the brokers, because the operator may watch another namespace than theirs.
func StrimziModel(first, next Declaration) Declaration {
	if !next.IsStrimzi() {
		return first
	}
	if first.Kind != "KafkaTopic" && next.Kind == "KafkaTopic" {
		first, next = next, first
	}
	return Declaration{
		Kind: cmp.Or(first.Kind, next.Kind), APIVersion: cmp.Or(first.APIVersion, next.APIVersion),
		Namespace: cmp.Or(first.Namespace, next.Namespace), Cluster: cmp.Or(first.Cluster, next.Cluster),
	}
}
