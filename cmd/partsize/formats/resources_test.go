package formats

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
)

func TestResourcesSurviveJSON(t *testing.T) {
	t.Parallel()
	sources := []inventory.Source{{Name: "prod/main.tf", Data: []byte(`resource "kafka_topic" "t" {
  for_each   = toset(["orders"])
  name       = each.key
  partitions = 3
  provider   = kafka.east
  lifecycle {
    prevent_destroy = true
    ignore_changes  = [partitions, config["retention.ms"]]
  }
}
moved {
  from = kafka_topic.orders
  to   = kafka_topic.t["orders"]
}`)}}
	assert.Nil(t, ReadFiles(sources, inventory.Options{}).Files[0].Document.Resources, "only a comparison asks for them")

	read := ReadFiles(sources, inventory.Options{Resources: true}).Files[0].Document
	data, err := json.Marshal(inventory.Document{Resources: read.Resources, Moves: read.Moves})
	require.NoError(t, err)
	var d inventory.Document
	require.NoError(t, json.Unmarshal(data, &d))
	assert.Equal(t, []inventory.Move{{Root: "prod", From: "kafka_topic.orders", To: `kafka_topic.t["orders"]`}}, d.Moves)
	assert.Equal(t, inventory.Resource{
		Tool: inventory.ToolTerraform, Role: inventory.RolePart, Root: "prod", Address: `kafka_topic.t["orders"]`, Topic: "orders",
		Fields:  []inventory.Field{{Path: []string{"provider"}, Value: "kafka.east", Line: 5}},
		Ignored: []string{"partitions", "retention.ms"}, Protected: true, File: "prod/main.tf", Line: 1,
	}, d.Resources[0])
}
