package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func onMSK(settings string) *Scenario {
	request := inputWith("", settings)
	request.ServiceID = "amazon-msk"
	return Load(request)
}

func TestWithoutAServiceAnyOrderIsOnSale(t *testing.T) {
	for _, o := range []Offer{(*Scenario)(nil).Offer(), Load(inputWith("", runningCluster)).Offer()} {
		assert.Nil(t, o.Service)
		assert.True(t, o.HasBrokerDisks())
		assert.True(t, o.SellsDisk(100*units.TiB))
		assert.True(t, o.SellsBrokers(7))
		assert.Equal(t, 500, o.AtMostSold(500))
		assert.Equal(t, int64(1), o.Volumes())
	}
}

func TestAnOfferHasTheLimitsOfItsService(t *testing.T) {
	running, planned := onMSK(runningCluster).Offer(), onMSK("brokers=6 disk=2TB throughput=1MB/s").Offer()
	assert.True(t, running.SellsDisk(16*units.TiB))
	assert.False(t, running.SellsDisk(17*units.TiB))
	assert.Equal(t, units.Bytes(2e12), running.DiskToday())
	assert.Zero(t, planned.DiskToday(), "a new cluster has no disks to keep")
}

func TestADiskIsOrderedAsItWasTyped(t *testing.T) {
	for typed, want := range map[string]string{
		"disk=2TB":               "disk=4TB",
		"disk=1TB volumes=2":     "disk=2TB",
		"log.dirs=/a:1TB,/b:2TB": "disk=4TB log.dirs=/a,/b",
	} {
		o := Load(inputWith("", "brokers=3 "+typed)).Offer()
		assert.Equal(t, pairsOf(want), o.DiskSettings(4e12, units.Bytes.ShortText), typed)
	}
}

func TestTodayIsWhatWasMeasured(t *testing.T) {
	for _, c := range []struct {
		typed     string
		isRunning bool
		used      units.Bytes
		levels    Levels
	}{
		{typed: "brokers=3 disk=2TB throughput=1MB/s"},
		{typed: "topic.size=1TB", isRunning: true},
		{typed: "brokers=3 disk=2TB throughput=1MB/s disk.growth=1GB/day", isRunning: true},
		{typed: runningCluster, isRunning: true, used: 1.2e12},
		{typed: "disk=2TB disk.used=80%,40%,60% replicas=2", isRunning: true, used: 1.6e12, levels: Levels{8000, 4000, 6000}},
	} {
		s := Load(inputWith("", c.typed))
		require.Empty(t, s.InvalidGoals, c.typed)
		for _, today := range []Today{s.Today(), s.With(nil, pairsOf("disk=4TB")).Today()} {
			assert.Equal(t, c.isRunning, today.IsRunning(), c.typed)
			assert.Equal(t, c.used, today.UsedBytes(), c.typed)
			assert.Equal(t, c.levels, today.UsedLevels(), c.typed)
		}
	}
}

func TestOnlyStoredInputKeepsAStepThatIsRefusedWhereItIsTyped(t *testing.T) {
	typed := inputWith("", "throughput=1MB/s")
	typed.Settings = append(typed.Settings, conf.Steps.ToText("4000d retention.ms=1d"))
	assert.Equal(t, []string{"steps"}, keysOf(Load(typed).InvalidGoals))

	block := typed
	block.InBlock = true
	assert.Empty(t, Load(block).InvalidGoals)
	assert.Empty(t, Load(Request{Link: &LinkParts{Settings: link.PairsOf(typed.Settings[1:])}}).InvalidGoals)
}
