package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/internal/testsize"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// runScan runs the command with JSON output, and returns the result and the exit code.
func runScan(t *testing.T, args ...string) (result *answer.ScanResult, code int) {
	t.Helper()
	dir := t.TempDir()
	out, err := os.Create(filepath.Join(dir, "out"))
	require.NoError(t, err)
	defer out.Close()
	messages, err := os.Create(filepath.Join(dir, "err"))
	require.NoError(t, err)
	defer messages.Close()
	code = (&terminal{out: out, err: messages}).run(append([]string{"scan", "--json"}, args...))
	data, err := os.ReadFile(out.Name())
	require.NoError(t, err)
	require.NotEqual(t, exitBad, code, "%s", data)
	require.NoError(t, json.Unmarshal(data, &result))
	return result, code
}

func shortenScans(t *testing.T, interval time.Duration) {
	scanInterval = interval
	t.Cleanup(func() { scanInterval = 0 })
}

func findingsOf(r *answer.ScanResult) (all []string) {
	for _, f := range r.Findings {
		if f.Topic != nil {
			all = append(all, f.ID+" "+*f.Topic)
		}
	}
	return all
}

func fakeCluster(t *testing.T) *kfake.Cluster {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "orders", "audit"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	return cluster
}

func TestScanOfAConnectionEqualsThatOfItsSnapshot(t *testing.T) {
	shortenScans(t, time.Millisecond)
	address := fakeCluster(t).ListenAddrs()[0]
	client, err := kafkatest.NewClient(address)
	require.NoError(t, err)
	defer client.Close()
	kafkatest.Produce(t, client, "orders", 0, 1000, 1000, time.Now().Add(-1000*time.Second), time.Second)
	kafkatest.Produce(t, client, "audit", 0, 2, 1000, time.Now().Add(-time.Hour), 110*time.Minute)

	file := filepath.Join(t.TempDir(), "cluster.json")
	live, code := runScan(t, "--bootstrap-server", address, "--save", file, "disk=100MB", "--free", "100kB")
	assert.Equal(t, exitFinding, code, "1 kB/s fills the disk in a day")
	assert.Equal(t, []string{"retention-blocked audit"}, findingsOf(live))
	assert.InEpsilon(t, 1010, *live.Topics[0].Produce, 0.1)

	saved, _ := runScan(t, file, "disk=100MB", "--free", "100kB")
	assert.Equal(t, live, saved)
	larger, code := runScan(t, file, "disk=10GB")
	assert.Equal(t, exitDone, code, "%s", larger.Summary)
}

func TestInterruptedScanLeavesNoFile(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("SKIPPED: a process cannot be interrupted")
	}
	cluster, dir, scanning := fakeCluster(t), t.TempDir(), make(chan struct{})
	cluster.ControlKey(kmsg.DescribeLogDirs.Int16(), func(kmsg.Request) (kmsg.Response, error, bool) {
		close(scanning)
		cluster.DropControl()
		return nil, nil, false
	})
	process := exec.Command("partsize", "scan", "--bootstrap-server", cluster.ListenAddrs()[0], "--save",
		filepath.Join(dir, "cluster.json"))
	require.NoError(t, process.Start())
	<-scanning
	require.NoError(t, process.Process.Signal(os.Interrupt))
	assert.EqualError(t, process.Wait(), "exit status 2")
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, files)
}

func TestScanAndClusterGiveOneStatus(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	var snapshots []inventory.Source
	for _, c := range readCases(t, "*/*") {
		for _, file := range c.inputs {
			if inventory.Detect(file.Data, file.Name) == "partsize-snapshot/1" {
				snapshots = append(snapshots, inventory.Source{Name: file.Name, Data: file.Data})
			}
		}
	}
	require.Greater(t, len(snapshots), 25)
	for _, file := range snapshots {
		name, s := file.Name, answer.Load(answer.Input{Files: []inventory.Source{file}})
		scanned, err := answer.Ask(t.Context(), s, answer.Scan{})
		require.NoError(t, err, name)
		if len(s.Inventory().Topics) == 0 {
			continue // there is nothing to plan
		}
		planned, err := answer.Ask(t.Context(), s, answer.Cluster{})
		// cluster starts from the end of a running move, so it refuses a move that does not fit.
		if slices.Contains([]string{"overfill-a.json", "one-way.json", "added-leader-real.json"}, name) {
			assert.Equal(t, "fails", scanned.Brief().Status, name)
			assert.ErrorContains(t, err, "after the running move", name)
			continue
		}
		require.NoError(t, err, name)
		want := scanned.Brief().Status
		if name == "snapshot-sized-for-30-days-a.json" { // its disk fills up after the horizon of a scan
			want = "fails"
		}
		// scan accepts a compacted topic that fits even with unique keys. cluster still asks for their number.
		if gaps := planned.Brief().Gaps; want == "ok" && len(gaps) > 0 && gaps[0].Decides && strings.HasSuffix(gaps[0].Setting, "topic.keys") {
			want = "unknown"
		}
		// Without any throughput, scan has no forecast. cluster says up to which throughput the size limits hold.
		if want == "unknown" && strings.Contains(strings.Join(planned.Brief().Findings, " "), "while writes stay below") {
			want = "ok"
		}
		assert.Equal(t, want, planned.Brief().Status, name)
	}
}
