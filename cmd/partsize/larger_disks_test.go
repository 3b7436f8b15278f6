package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNoFixShrinksADisk(t *testing.T) {
	t.Parallel()
	planWith := func(brokers string) string {
		name := filepath.Join(t.TempDir(), "plan.json")
		plan := `{"format": "partsize-cluster/1", "question": "fit", "brokers": [` + brokers + `],
			"topics": [{"name": "orders", "partitions": 12, "replication.factor": 3, "produce": "4MB/s"}]}`
		require.NoError(t, os.WriteFile(name, []byte(plan), 0o644))
		return name
	}
	for input, fix := range map[string]string{
		planWith(`{"count": 4, "size": "2TB, 2TB, 16TB, 16TB"}`):                       "disk=2.29TB,2.29TB,16TB,16TB",
		planWith(`{"count": 2, "size": "2TB"}, {"count": 2, "size": "16TB"}`):          "disk=16TB",
		planWith(`{"count": 4, "size": "2TB"}`):                                        "disk=2.29TB",
		"brokers=3 log.dirs=/a:500GB,/b:8TB throughput=2MB/s replicas=3 partitions=12": "log.dirs=/a:770GB,/b:8TB",
	} {
		assert.Contains(t, wordsOfScreen(t, "cluster "+input), " "+fix+" peaks at")
		assert.Contains(t, wordsOfScreen(t, "cluster "+input+" "+fix), "The data fits", fix)
	}
}
