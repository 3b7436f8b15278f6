package conf_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

func TestAnEditPrintsAsItIsTyped(t *testing.T) {
	for want, edit := range map[string]conf.Edit{
		"retention.ms=3d":               conf.RetentionMs.To(3 * units.Day),
		"orders:retention.ms=3d":        conf.RetentionMs.To(3 * units.Day).For("orders"),
		"retention.bytes=-1":            conf.RetentionBytes.To(units.Unlimited).For(""),
		"disk=2TB":                      conf.Disk.ToText("2TB"),
		"cleanup.policy=compact,delete": conf.CleanupPolicy.To(conf.Compact | conf.Delete),
		"topic.peak.hours=5ms":          conf.TopicPeakHours.To(5),
		"record.key=null":               conf.RecordKey.To(-1),
	} {
		assert.Equal(t, want, edit.String())
	}
}

func TestReadEditFindsTheTopic(t *testing.T) {
	for target, want := range map[string]conf.Edit{
		"disk":           {Key: "disk"},
		"orders.v2:disk": {Topic: "orders.v2", Key: "disk"},
		"2:/data/a:disk": {Topic: "2:/data/a", Key: "disk"},
		":disk":          {Key: ":disk"},
	} {
		edit := conf.ReadEdit(target, "")
		assert.Equal(t, want, edit)
		assert.Equal(t, target, edit.Target())
		assert.Equal(t, target != ":disk", edit.Sets(conf.Brokers, conf.Disk), target)
		assert.Equal(t, target == "disk", edit.SetsUnnamed(conf.Brokers, conf.Disk), target)
	}
}

func TestAPlainKeyFindsOnlyAnEditWithoutATopic(t *testing.T) {
	own, shared := conf.Partitions.To(6).For("orders"), conf.Partitions.To(12)
	all := conf.Edits{own, shared}
	assert.Equal(t, "12", all.Get("partitions"))
	assert.Equal(t, "6", all.Of("orders").Get("partitions"))
	assert.Equal(t, conf.Edits{shared}, all.Of(""))
	assert.False(t, all.Of("clicks").Has("partitions"))
	assert.False(t, all.Has("orders:partitions", "brokers"))
	assert.Equal(t, conf.Edits{shared}, all.Except(conf.Edits{conf.Partitions.To(1).For("orders"), conf.Brokers.To(3)}))
	assert.Equal(t, conf.Edits{shared}, all.Only("partitions"))
	assert.Equal(t, conf.Edits{own}, all.Without("partitions"))
	assert.Equal(t, conf.Edits{own}, all.With("partitions", ""))
	assert.Equal(t, conf.Edits{own, conf.Partitions.To(3)}, all.With("partitions", "3"))
	assert.Equal(t, conf.Edits{own, shared}, all, "the list itself stays")
}

func TestIDsWithOneNameAreEqual(t *testing.T) {
	assert.True(t, conf.IDOf("retention.ms") == conf.RetentionMs)
	assert.False(t, conf.IDOf("log.retention.ms") == conf.RetentionMs)
	assert.Equal(t, conf.IDOf("volumes"), conf.IDOf("volumes"))
	for _, name := range []string{"retention.ms", "topic.id", "volumes", ""} {
		assert.Equal(t, name, fmt.Sprint(conf.IDOf(name)))
	}
}
