package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

func TestAQuestionSeesAnEditOfTheInventory(t *testing.T) {
	t.Parallel()
	const listing = "Topic: orders\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: retention.ms=86400000\n"
	// Each way loads an input, and returns how the program reaches the topic.
	type reach func() *inventory.Topic
	for name, way := range map[string]func(answer.Input) (*answer.Scenario, reach){
		"Inventory": func(in answer.Input) (*answer.Scenario, reach) {
			s := answer.Load(in)
			return s, func() *inventory.Topic { return &s.Inventory().Topics[0] }
		},
		"Inventory of a variant": func(in answer.Input) (*answer.Scenario, reach) {
			s := answer.Load(in)
			return s, func() *inventory.Topic { return &s.With(nil, pairs("racks=3")...).Inventory().Topics[0] }
		},
		"Topic": func(in answer.Input) (*answer.Scenario, reach) {
			s := answer.Load(in)
			return s, func() *inventory.Topic {
				topic, err := s.Topic(t.Context())
				require.NoError(t, err)
				return topic.Read
			}
		},
		"Input.Inventory": func(in answer.Input) (*answer.Scenario, reach) {
			in.Inventory = inventory.Read(in.Files, inventory.Options{})
			return answer.Load(in), func() *inventory.Topic { return &in.Inventory.Topics[0] }
		},
		"Input.Read": func(in answer.Input) (*answer.Scenario, reach) {
			var read *inventory.Inventory
			in.Read = func(files []inventory.Source, o inventory.Options) *inventory.Inventory {
				read = inventory.Read(files, o)
				return read
			}
			return answer.Load(in), func() *inventory.Topic { return &read.Topics[0] }
		},
	} {
		in := answer.InputOf("throughput=10MB/s", "brokers=3", "disk=2TB")
		in.Files = []inventory.Source{{Name: "topics.txt", Data: []byte(listing)}}
		s, topic := way(in)
		earlier := s.With(nil, pairs("disk=3TB")...)
		for _, asked := range []*answer.Scenario{s, earlier} {
			require.Equal(t, answer.StatusOK, ask(t, asked, answer.Cluster{}).Brief().Status, name)
		}
		// 10 MB/s are 6 TB in 7 days, and each broker has a replica of all partitions.
		retention := &topic().Settings[0].Value
		for _, c := range []struct{ retention, status string }{{"604800000", answer.StatusFails}, {"86400000", answer.StatusOK}} {
			*retention = c.retention
			for _, asked := range []*answer.Scenario{s, earlier, s.With(nil, pairs("disk=4TB")...)} {
				assert.Equal(t, c.status, ask(t, asked, answer.Cluster{}).Brief().Status, name)
			}
		}
	}
}
