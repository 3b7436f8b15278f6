package engine_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// runningClusters returns the paths of some outputs of each recorded cluster.
func runningClusters(t *testing.T) (sets [][]string) {
	const root = "../../../"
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

// The CLI's routes have a test of the same name.
func TestAnUnchangedClusterExportsNoCommand(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	var plans, pastes int
	for _, paths := range runningClusters(t) {
		var files []view.File
		var texts []string
		for _, path := range paths {
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			files, texts = append(files, view.File{Name: filepath.Base(path), Data: data}), append(texts, string(data))
		}
		assertNoCommand := func(route string, shown any) {
			assert.NotRegexp(t, `--alter|--create|Not changed, because|planned for your changed settings`, fmt.Sprint(shown), "%s: %v", route, paths)
		}

		p := openFiles(t, files)
		if started := p.Use(view.ScanPlanPanel, p.Running.Request()).Data; started.Errors == nil && started.Document.Topics[0].Name != "" {
			plans++
			p.Handover.PlanRunning(started.Document)
			commands := func(r *view.Request) { r.Item = view.ExportCommand }
			assertNoCommand("Plan", get(p, view.PlanExportPanel, commands))
			p.Plan.Enter("disk", "100TB")
			assertNoCommand("larger disks", get(p, view.PlanExportPanel, commands))
			p.Plan.SetFields("", view.Pair{Key: view.PlacementKey, Value: view.Balanced}, view.Pair{Key: link.Racks, Value: "1"})
			assertNoCommand("the moves", get(p, view.BalancingPanel))
		}

		p = open(t, "")
		if p.paste(texts...); p.Partition.Options.Lists(link.Today, "complete") { // the whole config of a running topic
			pastes++
			text, warnings := p.export(view.ExportCommand)
			assertNoCommand("Partition", text+warnings)
		}
	}
	assert.Greater(t, plans, 8)
	assert.Greater(t, pastes, 20)
}
