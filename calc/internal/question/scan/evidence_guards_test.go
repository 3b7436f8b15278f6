package scan_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

// Each test here compares two inputs that differ in one fact, which changes what the input is evidence of.

// Without the largest timestamp, nothing confirms that a look-up has no result because all records are older than its time.
func TestGuardsALookupWithoutAResultDatesNoRecord(t *testing.T) {
	t.Parallel()
	const limit = "orders:retention.bytes=45GB"
	g := runningTopic()
	g.partition.Newest = nil
	assert.Contains(t, g.lossOf(t, limit), "of each partition of orders (at most 26 % of it, and nothing from the last 5 d).")

	for i := 1; i < len(g.partition.Lookups); i++ {
		g.partition.Lookups[i].Offset, g.partition.Lookups[i].Timestamp = snapshot.None, snapshot.None
	}
	assert.Contains(t, g.lossOf(t, limit), "all but the newest 41.9 GiB of each partition of orders.")
}

// An unassigned replica is no longer written, so its segments may be much older than those that a size limit deletes.
func TestGuardsAnUnassignedReplicaDatesNoRecord(t *testing.T) {
	t.Parallel()
	const limit = "orders:retention.bytes=45GB"
	g := guard(newCluster(2, 1, TiB).add(topic{name: "orders", replicas: 2, rate: 1e5, age: 7 * day}))
	follower := &g.partition.Logs[1]
	follower.ListedAt = now
	for i := range 7 { // one segment per day
		follower.Segments = append(follower.Segments, snapshot.Segment{
			Base: 1_000_000 + units.Offset(i)*8_640_000, Bytes: follower.Bytes / 7, Modified: now - units.Millis(6-i)*day,
		})
	}
	assert.Contains(t, g.lossOf(t, limit), "of each partition of orders (at most 26 % of it, and nothing from the last 5 d).")

	g.partition.Replicas, g.partition.ISR = []int32{1}, []int32{1}
	assert.Contains(t, g.lossOf(t, limit), "all but the newest 41.9 GiB of each partition of orders.")
}

// If many records follow the largest timestamp, they have arrived with older ones. A record that looks old may then be new.
func TestGuardsBackdatedRecordsLeaveALossUnbounded(t *testing.T) {
	t.Parallel()
	for following, isBounded := range map[units.Offset]bool{0: true, 2_000_000: false} {
		g := runningTopic()
		g.partition.Newest.Timestamp -= 2 * hour
		g.partition.Newest.Offset -= following
		options := g.ask(t, 20*GiB).Free
		require.Len(t, options, 1, following)
		assert.Equal(t, isBounded, options[0].Bounded, following)
		assert.Equal(t, isBounded, strings.Contains(options[0].Loss, "nothing from the last"), options[0].Loss)
		assert.Equal(t, !isBounded, strings.Contains(options[0].Note, "those that were just written can be lost too"), options[0].Note)
	}
}

// A .swap file is a compacted segment that replaces the original ones, so it may be the only copy of its records.
func TestGuardsAFileInAReplicaIsNotMoved(t *testing.T) {
	t.Parallel()
	const host = "node.id=1\n$ df -h /data\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 20G 18G 2.0G 90% /data\n" +
		"$ du -ah /data | sort -rh | head\n6.0G\t/data/dumps\n"
	for dir, isMoved := range map[string]bool{"export": true, "events-0": false} {
		file := "/data/host/" + dir + "/00000000000005242880.log.swap"
		_, r, screen := scanOf(t, []string{host + "3.0G\t" + file + "\n", healthy.logDirs()})
		require.NotNil(t, r.FirstStep, screen)
		assert.Equal(t, scan.FirstMoveFiles, r.FirstStep.Kind, screen)
		assert.Contains(t, r.FirstStep.Text, "/data/dumps", screen)
		assert.Equal(t, isMoved, strings.Contains(r.FirstStep.Text, file), screen)
	}
}

// After lost metadata, stray directories may be the only copies. Their backup precedes the steps that make room, and the start.
func TestGuardsStraysAreSavedAfterLostMetadata(t *testing.T) {
	t.Parallel()
	const rest = "enlarge-volume copy-log-directory check-room start-broker remove-cause"
	for name, want := range map[string]string{
		"old":                "stop-restarts " + rest,
		"__consumer_offsets": "stop-restarts " + string(scan.StepSaveStrays) + " " + rest,
	} {
		c, listing := failedCluster(2, 1, "")
		listing = withLines(listing, "/data/a/"+name+"-0.0123abcd-stray", map[string]units.Bytes{"00000000000000000000.log": 4096})
		assert.Equal(t, want, kinds(guard(c, listing).ask(t, 0)), name)
	}
}

// A file that cannot be read may have further replicas, or a longer retention.
func TestGuardsAnUnreadableFileWithholdsAnAllClear(t *testing.T) {
	t.Parallel()
	g := runningTopic()
	assert.Equal(t, scan.Fits, g.ask(t, 0).LogDirs[0].Verdict)

	g.addFile("log-dirs.json", `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data/a","partitions":[{"partition":`)
	r := ask(t, answer.Scan{SkipUnreadable: true}, append(g.files, g.file()))
	assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict)
	assert.False(t, r.Decided())
}
