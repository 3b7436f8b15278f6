package main

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// quickScans is set for a partsize process that must not wait between the readings of a scan.
const quickScans = "PARTSIZE_TEST_QUICK_SCANS"

func init() {
	if os.Getenv(quickScans) != "" {
		scanInterval = time.Millisecond
	}
}

// runScript runs a shell script in a directory, with quick scans.
func runScript(t *testing.T, dir, script string) (stdout, stderr string, code int) {
	t.Helper()
	var out, messages bytes.Buffer
	cmd := exec.Command("sh", "-c", script)
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.Env = dir, &out, &messages, append(os.Environ(), quickScans+"=1")
	if err := cmd.Run(); cmd.ProcessState == nil {
		require.NoError(t, err)
	}
	return out.String(), messages.String(), cmd.ProcessState.ExitCode()
}

// growingCluster returns the address of a cluster that has received 1 kB/s for 1000 s.
func growingCluster(t *testing.T) string {
	address := fakeCluster(t).ListenAddrs()[0]
	client, err := kafkatest.NewClient(address)
	require.NoError(t, err)
	defer client.Close()
	kafkatest.Produce(t, client, "orders", 0, 1000, 1000, time.Now().Add(-1000*time.Second), time.Second)
	return address
}

func TestSaveToStandardOutput(t *testing.T) {
	dir, scan := t.TempDir(), "partsize scan --save - --bootstrap-server "+growingCluster(t)
	for disk, want := range map[string]int{" disk=10GB": exitDone, " disk=2MB": exitFinding} {
		stdout, stderr, code := runScript(t, dir, scan+disk)
		assert.Equal(t, want, code, stderr)
		var snapshot struct{ Format string }
		require.NoError(t, json.Unmarshal([]byte(stdout), &snapshot), "the output is one JSON value")
		assert.Equal(t, "partsize-snapshot/1", snapshot.Format)
		assert.Empty(t, stderr, "a container's log mixes both streams")

		_, stderr, code = runScript(t, dir, scan+" | partsize scan -"+disk)
		assert.Equal(t, want, code, stderr)
	}
	for _, mistake := range []string{"--json", "--format md", "--details", "--free 1GB", "disk=x", "--command-config missing"} {
		stdout, stderr, code := runScript(t, dir, scan+" "+mistake)
		assert.Equal(t, exitBad, code, mistake)
		assert.Empty(t, stdout, mistake)
		assert.Contains(t, stderr, strings.Fields(mistake)[0])
	}
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, files)
}
