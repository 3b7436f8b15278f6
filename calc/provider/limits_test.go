package provider

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestLimits(t *testing.T) {
	t.Parallel()
	limits := func(s *Service, text string) Limits {
		r, err := Parse(s, text)
		require.NoError(t, err)
		return r.Limits()
	}
	msk := limits(&amazonMSK, "partitions=1")
	assert.Equal(t, BrokerStorage, msk.Scope)
	assert.Equal(t, int64(80), msk.UsagePercent)
	assert.Equal(t, int64(1000), msk.MaxReplicasPerBroker)
	assert.Zero(t, msk.MinRetention)
	size, _ := msk.Purchasable(units.TiB + 1)
	assert.Equal(t, units.TiB+units.GiB, size)
	_, ok := msk.Purchasable(16*units.TiB + 1)
	assert.False(t, ok)
	assert.Equal(t, 3*units.Day, limits(&amazonMSK, "remote.storage.enable=true").MinRetention)
	assert.Equal(t, NoStorage, limits(&amazonMSK, "plan=serverless").Scope)

	ibm := limits(&ibmEventStreams, "throughput=300")
	assert.Equal(t, ReservedStorage, ibm.Scope)
	size, _ = ibm.Purchasable(5e12)
	assert.Equal(t, units.Bytes(8e12), size)

	assert.Equal(t, InstanceStorage, limits(&apsaraMQ, "").Scope)
	assert.Equal(t, 5*units.GiB, limits(&redpanda, "").MinFree)
	assert.Equal(t, units.Bytes(33e9), limits(&huaweiDMS, "").Overhead)
	assert.Equal(t, Limits{Scope: BrokerStorage}, limits(nil, ""))
}
