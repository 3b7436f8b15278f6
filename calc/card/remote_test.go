package card_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/card"
)

func TestThePictureOfATieredPlanHasItsRemoteStorage(t *testing.T) {
	t.Parallel()
	const plan = "v=1&brokers=3&replication.factor=3&partitions=12&topic.produce=5MB/s&retention.ms=30d"
	assert.Contains(t, spaced(mustDraw(t, card.Sizing, plan+"&remote.storage.enable=true&local.retention.ms=1d").Alt()), "Remote storage: 13.0 TB")
	assert.NotContains(t, mustDraw(t, card.Sizing, plan).Alt(), "Remote storage")
}
