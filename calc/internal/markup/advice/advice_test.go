package advice

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
)

var orders = Topic{
	Name: "orders", Complete: true, Overrides: map[string]string{"retention.ms": "5000"},
	Values: map[string]string{"retention.ms": "5000", "retention.bytes": "-1", "cleanup.policy": "compact,delete", "segment.ms": "9000"},
}

func TestDeletingNeedsTheRequestTheStorageAndTheLoss(t *testing.T) {
	asked, unknown := Printer{MayDelete: true}, orders
	unknown.Unknown = "tiered storage"
	for _, change := range []calc.Pair{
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
	_, ok := Printer{}.Alter(compacted, "old records", calc.Pair{Key: "cleanup.policy", Value: "compact,delete"})
	assert.False(t, ok)
	_, ok = Printer{}.RemoveSegments([]Cut{{Topic: orders}}, "old records")
	assert.False(t, ok)
	_, ok = asked.RemoveSegments([]Cut{{Topic: orders}, {Topic: unknown}}, "old records")
	assert.False(t, ok)
	assert.Empty(t, Printer{}.RemoveReplicas([]string{"/data/orders-0"}).Commands)
}

func TestWayBack(t *testing.T) {
	const alter = "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name orders "
	a, ok := Printer{}.Alter(orders, "", calc.Pair{Key: "retention.ms", Value: "-1"}, calc.Pair{Key: "message.timestamp.type", Value: "LogAppendTime"})
	require.True(t, ok)
	assert.Equal(t, []string{alter + "--add-config retention.ms=-1,message.timestamp.type=LogAppendTime"}, a.Commands)
	assert.Equal(t, []string{alter + "--add-config retention.ms=5000 --delete-config message.timestamp.type"}, a.Undo)
	assert.Contains(t, a.Note(), "Consumers then see the broker's time")

	partly := orders
	partly.Complete = false
	a, _ = Printer{}.Alter(partly, "", calc.Pair{Key: "message.timestamp.type", Value: "LogAppendTime"})
	assert.Empty(t, a.Undo, "the topic may have an override that nobody has seen")
	assert.Contains(t, a.Commands[0], "--describe")
}

func TestRemoveSegmentsRemovesOnlyThose(t *testing.T) {
	if _, err := exec.LookPath("awk"); err != nil {
		t.Skip("needs a shell and awk")
	}
	dir := filepath.Join(t.TempDir(), "a b'; $(id)")
	require.NoError(t, os.Mkdir(dir, 0o700))
	kept := []string{"00000000000000000100.index", "00000000000000000100.log", "00000000000000001000.log", "leader-epoch-checkpoint", "partition.metadata"}
	for _, name := range append([]string{"00000000000000000000.log", "00000000000000000099.log", "00000000000000000099.snapshot"}, kept...) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	a, _ := Printer{MayDelete: true}.RemoveSegments([]Cut{{orders, dir, 100}, {orders, dir + "/missing", 5000}}, "old records")
	assert.Contains(t, a.Note(), "only while it is stopped")
	shell := exec.Command("sh", "-c", a.Commands[0]+"\n"+a.Commands[0]+"\n"+a.Commands[1]+"\nls")
	shell.Dir = dir
	out, err := shell.Output()
	require.NoError(t, err)
	assert.Equal(t, kept, strings.Fields(string(out)))
}

func TestRemoveDeletedRemovesOnlyThose(t *testing.T) {
	if _, err := exec.LookPath("find"); err != nil {
		t.Skip("needs a shell and find")
	}
	dir := filepath.Join(t.TempDir(), "a b'; $(id)")
	kept := []string{"t-0/00000000000000000100.log", "t-0/notes.deleted", "backup/t-0/00000000000000000000.log.deleted"}
	removed := []string{"t-0/00000000000000000000.log.deleted", "old-0.1f-delete/00000000000000000000.log"}
	for _, name := range append(removed, kept...) {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	require.NoError(t, exec.Command("sh", "-ec", strings.Join(RemoveDeleted(dir, true, []string{"old-0.1f-delete"}).Commands, "\n")).Run())
	for _, name := range kept {
		assert.FileExists(t, filepath.Join(dir, name))
	}
	for _, name := range removed {
		assert.NoFileExists(t, filepath.Join(dir, name))
	}
}

func TestCheckRoomFailsWithoutRoom(t *testing.T) {
	if _, err := exec.LookPath("df"); err != nil {
		t.Skip("needs a shell, df and awk")
	}
	passes := func(dir string, size calc.Bytes) bool {
		return exec.Command("sh", "-c", CheckRoom(dir, size)).Run() == nil
	}
	dir := t.TempDir()
	assert.True(t, passes(dir, calc.KiB))
	assert.False(t, passes(dir, 1<<60))
	assert.False(t, passes(dir+"/missing", calc.KiB))

	replicas := []string{filepath.Join(dir, "a b-0"), filepath.Join(dir, "c-0")}
	passesUnlessKept := func(size, larger calc.Bytes) bool {
		return exec.Command("sh", "-c", CheckRoomUnlessKept(dir, size, replicas, larger)).Run() == nil
	}
	assert.True(t, passesUnlessKept(calc.KiB, 1<<60))
	assert.False(t, passesUnlessKept(1<<59, 1<<60))
	for _, kept := range replicas {
		require.NoError(t, os.Mkdir(kept, 0o755))
		assert.False(t, passesUnlessKept(calc.KiB, 1<<60), kept)
		assert.True(t, passesUnlessKept(calc.KiB, 2*calc.KiB), kept)
		require.NoError(t, os.Remove(kept))
	}
}
