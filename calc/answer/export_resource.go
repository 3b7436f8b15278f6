package answer

import (
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
)

// sharedResource identifies a Terraform resource that can declare several topics.
type sharedResource struct {
	inventory.Place
	kind, name string
}

// sharedResourceOf returns the resource of a topic. An older saved plan has no declarations, but its topics have their resource's line.
func sharedResourceOf(t *inventory.Topic) (r sharedResource, canBeShared bool) {
	d := t.Declaration
	if d.Name == "" {
		return sharedResource{Place: t.Place, kind: t.ResourceType}, t.ResourceType != ""
	}
	return sharedResource{inventory.Place{File: t.File}, d.Kind, d.Name}, d.Sharing != ""
}

// topicsByResource returns the topics of each resource that can be shared.
func topicsByResource(inv *inventory.Inventory) map[sharedResource][]string {
	topics := map[sharedResource][]string{}
	for i := range inv.Topics {
		if r, canBeShared := sharedResourceOf(&inv.Topics[i]); canBeShared {
			topics[r] = append(topics[r], inv.Topics[i].Name)
		}
	}
	return topics
}

// resource returns what the files show of the topic's resource.
func (t *TopicChange) resource() export.Resource {
	if t.Read == nil {
		return export.Resource{}
	}
	r := export.Resource{Declaration: t.Read.Declaration, Type: t.Read.ResourceType}
	if shared, canBeShared := sharedResourceOf(t.Read); canBeShared {
		r.Topics = t.shared[shared]
	}
	return r
}
