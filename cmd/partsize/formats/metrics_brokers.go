package formats

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// pod is a pod of a StatefulSet or of a node pool.
type pod struct {
	group, namespace string
	ordinal          int32
}

// podIDs maps pods to broker IDs.
type podIDs map[pod]int32

var podName = regexp.MustCompile(`^([a-zA-Z][\w-]*)-(\d{1,6})(?:$|[.:])`)

func podOf(labels map[string]string) (pod, bool) {
	m := podName.FindStringSubmatch(cmp.Or(labels["pod"], labels["kubernetes_pod_name"]))
	if m == nil {
		return pod{}, false
	}
	ordinal, _ := strconv.Atoi(m[2])
	return pod{m[1], labels["namespace"], int32(ordinal)}, true
}

// labelledBroker returns the broker ID in a label, or nil.
func labelledBroker(labels map[string]string) *int32 {
	for _, label := range []string{"broker_id", "brokerId", "broker", "kafka_broker_id", "node_id"} {
		if id, err := strconv.ParseUint(labels[label], 10, 31); err == nil {
			return new(int32(id))
		}
	}
	return nil
}

// numberPods gives each pod its ordinal as its broker ID, as Strimzi does. If pods share an ordinal, each further group
// of pods starts at the next multiple of 100, as the brokers of Bitnami's chart do after its controllers.
func numberPods(files ...*metrics) podIDs {
	ids, ordinals := podIDs{}, map[int32]bool{}
	for _, m := range files {
		for _, s := range m.sizes {
			if p, ok := podOf(s.labels); ok && labelledBroker(s.labels) == nil {
				ids[p], ordinals[p.ordinal] = p.ordinal, true
			}
		}
	}
	if len(ordinals) == len(ids) {
		return ids
	}
	rank := func(p pod) int { return -strings.Count(p.group, "controller") }
	pods := slices.SortedFunc(maps.Keys(ids), func(a, b pod) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), rank(a)-rank(b), cmp.Compare(a.group, b.group), cmp.Compare(a.ordinal, b.ordinal))
	})
	first := int32(0)
	for i, p := range pods {
		if before := pods[max(i-1, 0)]; before.group != p.group || before.namespace != p.namespace {
			first = (ids[before]/100 + 1) * 100
		}
		ids[p] = first + p.ordinal
	}
	return ids
}

// brokerOf returns the broker ID in a label, or else that of the broker's pod, or nil.
func (m *metrics) brokerOf(labels map[string]string, pods podIDs) *int32 {
	p, ok := podOf(labels)
	if id := labelledBroker(labels); id != nil || !ok {
		return id
	}
	if id := pods[p]; id != p.ordinal {
		m.file.warn(kafkaconf.Harmless, 0, "the pods %s-N are numbered from broker %d, because other pods have the same ordinals; add a broker_id label for the real IDs",
			safe(p.group), id-p.ordinal)
	}
	return new(pods[p])
}
