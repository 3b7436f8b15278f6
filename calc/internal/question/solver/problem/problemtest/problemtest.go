// Package problemtest loads the input of a sizing question for tests.
package problemtest

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// Load returns the scenario for a target, from settings such as "brokers=3 orders:topic.produce=5MB/s". service may be "".
func Load(service, target, settings string) *scenario.Scenario {
	in := scenario.Request{ServiceID: service}
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		in.Settings = append(in.Settings, conf.ReadEdit(key, value))
		if topic := names.TopicOf(key); topic != "" && !slices.Contains(in.Topics, topic) {
			in.Topics = append(in.Topics, topic)
		}
	}
	return scenario.Load(in).WithOpenDisk(target)
}
