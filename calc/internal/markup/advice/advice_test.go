package advice

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

var orders = Topic{
	Name: "orders", Complete: true, Overrides: map[string]string{"retention.ms": "5000"},
	Values: map[string]string{"retention.ms": "5000", "retention.bytes": "-1", "cleanup.policy": "compact,delete", "segment.ms": "9000"},
}

func TestDeletingNeedsTheRequestTheStorageAndTheLoss(t *testing.T) {
	asked, unknown := Printer{MayDelete: true}, orders
	unknown.Unknown = "tiered storage"
	for _, change := range []conf.Edit{
		{Key: "retention.ms", Value: "4999"}, {Key: "retention.bytes", Value: "0"}, {Key: "segment.ms", Value: "1"},
		{Key: "min.compaction.lag.ms", Value: "1"}, {Key: "delete.retention.ms", Value: "1"},
		{Key: "remote.log.delete.on.disable", Value: "true"},
	} {
		allowed := func(p Printer, topic Topic, loss string) bool {
			a, ok := p.Alter(topic, loss, change)
			assert.Equal(t, ok, len(a.Commands) == 1 && len(a.Undo) == 1 && a.Loss == "Permanently lost: old records.", change)
			return ok
		}
		assert.True(t, allowed(asked, orders, "old records"), change)
		assert.False(t, allowed(Printer{}, orders, "old records"), change)
		assert.False(t, allowed(asked, unknown, "old records"), change)
		assert.False(t, allowed(asked, orders, ""), change)
	}
	compacted := Topic{Name: "state", Values: map[string]string{"cleanup.policy": "compact"}}
	_, ok := Printer{}.Alter(compacted, "old records", conf.Edit{Key: "cleanup.policy", Value: "compact,delete"})
	assert.False(t, ok)
	known := Broker{ID: new(int32(2))}
	_, ok = Printer{}.RemoveSegments(known, []Cut{{Topic: orders}}, "old records")
	assert.False(t, ok)
	_, ok = asked.RemoveSegments(known, []Cut{{Topic: orders}, {Topic: unknown}}, "old records")
	assert.False(t, ok)
	assert.Empty(t, Printer{}.RemoveReplicas(known, []string{"/data/orders-0"}).Commands)
}

func TestWayBack(t *testing.T) {
	const alter = "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name orders "
	a, ok := Printer{}.Alter(orders, "", conf.Edit{Key: "retention.ms", Value: "-1"}, conf.Edit{Key: "message.timestamp.type", Value: "LogAppendTime"})
	require.True(t, ok)
	assert.Equal(t, []string{alter + "--add-config retention.ms=-1,message.timestamp.type=LogAppendTime"}, a.Commands)
	assert.Equal(t, []string{alter + "--add-config retention.ms=5000 --delete-config message.timestamp.type"}, a.Undo)
	assert.Contains(t, a.Note(), "Consumers then see the broker's time")

	partly := orders
	partly.Complete = false
	a, _ = Printer{}.Alter(partly, "", conf.Edit{Key: "message.timestamp.type", Value: "LogAppendTime"})
	assert.Empty(t, a.Undo, "the topic may have an override that nobody has seen")
	assert.Contains(t, a.Commands[0], "--describe")
}

func TestDeleteRecordsNeedsTheRequestTheStorageAndOffsets(t *testing.T) {
	asked, unknown, starts := Printer{MayDelete: true}, orders, []LogStart{{"orders", 1, 500}}
	unknown.Unknown = "tiered storage"
	commands := func(p Printer, topic Topic, starts []LogStart) []string {
		a, _ := p.DeleteRecords(topic, starts, "old records")
		return a.Commands
	}
	assert.Equal(t, []string{`printf %s '{"version":1,"partitions":[{"topic":"orders","partition":1,"offset":500}]}' > expired-records.json && ` +
		"kafka-delete-records.sh --bootstrap-server HOST:PORT --offset-json-file expired-records.json"}, commands(asked, orders, starts))
	assert.Empty(t, commands(Printer{}, orders, starts))
	assert.Empty(t, commands(asked, unknown, starts))
	assert.Empty(t, commands(asked, orders, []LogStart{{"orders", 1, -1}}), "that offset would delete every record")
}

func TestCheckRoomFailsWithoutRoom(t *testing.T) {
	if _, err := exec.LookPath("df"); err != nil {
		t.Skip("SKIPPED: needs a shell, df and awk")
	}
	passes := func(dir string, size units.Bytes) bool {
		return exec.Command("sh", "-c", CheckRoom(dir, size)).Run() == nil
	}
	dir := t.TempDir()
	assert.True(t, passes(dir, units.KiB))
	assert.False(t, passes(dir, 1<<60))
	assert.False(t, passes(dir+"/missing", units.KiB))

	replicas := []string{filepath.Join(dir, "a b-0"), filepath.Join(dir, "c-0")}
	passesUnlessKept := func(size, larger units.Bytes) bool {
		return exec.Command("sh", "-c", CheckRoomUnlessKept(dir, size, replicas, larger)).Run() == nil
	}
	assert.True(t, passesUnlessKept(units.KiB, 1<<60))
	assert.False(t, passesUnlessKept(1<<59, 1<<60))
	for _, kept := range replicas {
		require.NoError(t, os.Mkdir(kept, 0o755))
		assert.False(t, passesUnlessKept(units.KiB, 1<<60), kept)
		assert.True(t, passesUnlessKept(units.KiB, 2*units.KiB), kept)
		require.NoError(t, os.Remove(kept))
	}
}
