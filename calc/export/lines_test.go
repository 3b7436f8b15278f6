package export_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/export"
)

// The expected arguments are from the providers' docs/resources.
func TestTerraformArgumentsAreThoseOfTheProvider(t *testing.T) {
	const aiven, digitalOcean = "aiven_kafka_topic", "digitalocean_database_kafka_topic"
	for _, c := range []struct{ resource, key, argument string }{
		{aiven, "message.timestamp.after.max.ms", "message_timestamp_after_max_ms"},
		{aiven, "message.timestamp.before.max.ms", "message_timestamp_before_max_ms"},
		{aiven, "message.downconversion.enable", "message_downconversion_enable"},
		{aiven, "unclean.leader.election.enable", "unclean_leader_election_enable"},
		{digitalOcean, "message.downconversion.enable", "message_down_conversion_enable"},
		{digitalOcean, "message.timestamp.after.max.ms", ""},
		{digitalOcean, "unclean.leader.election.enable", ""},
	} {
		layout, _ := export.LayoutOf(c.resource)
		var argument string
		if layout.Has(c.key) {
			argument, _, _ = layout.Notation(c.key, "1")
		}
		assert.Equal(t, c.argument, argument, c)
	}
}
