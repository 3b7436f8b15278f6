package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// runningClusters returns the paths of some outputs of each recorded cluster.
func runningClusters(t *testing.T) (sets [][]string) {
	const root = "../../"
	list, err := os.ReadFile(root + "calc/kafkaconf/testdata/running-clusters.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var paths []string
		for name := range strings.FieldsSeq(line) {
			paths = append(paths, root+name)
			sets = append(sets, []string{root + name})
		}
		if len(paths) > 1 {
			sets = append(sets, slices.Clone(paths), paths)
			slices.Reverse(paths)
		}
	}
	return sets
}

// The page's routes have a test of the same name.
func TestAnUnchangedClusterExportsNoCommand(t *testing.T) {
	testsize.Slow(t)
	for _, paths := range runningClusters(t) {
		t.Run(filepath.Base(paths[0]), func(t *testing.T) { assertExportsNoCommand(t, paths) })
	}
}

// assertExportsNoCommand exports the files of a running cluster without a change of a topic.
func assertExportsNoCommand(t *testing.T, paths []string) {
	for _, route := range []string{
		"--format kafka-topics",
		"--format kafka-topics --with max.disk.usage=85%",
		"--with max.disk.usage=85%",
	} {
		exit, script, warnings := runIn(t, slices.Concat([]string{"export"}, paths, strings.Fields(route))...)
		require.NotEqual(t, exitBad, exit, "%v %s: %s", paths, route, warnings)
		assert.Empty(t, script, "%v %s", paths, route)
		assert.NotRegexp(t, `--alter|Not changed, because|on the brokers\. Broker settings`, warnings, "%v %s", paths, route)
	}
}
