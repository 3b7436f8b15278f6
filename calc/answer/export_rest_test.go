package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

// This file tests that an export says what else its change needs.

func TestGuardsAnExportSaysWhatItLeavesOut(t *testing.T) {
	const (
		real  = "racks=1 disk=2TB "
		added = " new:throughput=1kB/s new:partitions=2 new:replicas=2"
		typed = "--format=properties brokers=3 throughput=1kB/s log.dirs=/a,/b,/c disk=3x1TB --with retention=9d"
	)
	checkExports(t, map[string]exportCase{
		"a placement hides a broker setting":     {"level " + real + "--with log.cleaner.threads=2 placement=balanced", "^1 .*log.cleaner.threads", ""},
		"a level cluster needs nothing":          {"level " + real + "--with orders:segment.ms=1d placement=balanced", "^0 .*--alter", ""},
		"a saved script does not wait for moves": {"uneven " + real + "--with orders:retention=30d placement=balanced", "# Reassign the replicas first.*WARNINGS", ""},
		"a small topic need not wait":            {"one-disk " + real + "--with brokers=4" + added, "--create", "this script can fill a disk"},
		"a removed log directory goes unsaid":    {typed + " log.dirs=/a,/b", "log.dirs is not included", ""},
		"the same log directories need no word":  {typed, "log.retention.ms", "log.dirs"},
		"an unknown disk size is exceeded":       {"--format=all-strimzi one-disk racks=1 --with placement=balanced" + added, "KafkaTopic", "fullest disk can reach"},
		"the end of tiering loses nothing":       {"tiered plain --with tiered:remote.storage.enable=false tiered:remote.log.delete.on.disable=true plain:segment.ms=1d", "can delete records of topic tiered.*UNDO.*--add-config remote.storage.enable=true", ""},
		"a table rules out an override":          {"broker more --with retention=9d", "If the topic has a higher retention.ms", ""},
	})
}

func TestGuardsAConfigExportLeadsToItsMoves(t *testing.T) {
	t.Parallel()
	for cluster, moves := range map[string]bool{"uneven": true, "level": false} {
		e, err := exportOf(t.Context(), cluster+" racks=1 disk=2TB --with orders:retention=9d placement=balanced")
		require.NoError(t, err)
		assert.Equal(t, moves, e.Moves != nil, cluster)
	}
}

func TestGuardsTheStepsOfAMoveNameABrokerSettingThatTheyLack(t *testing.T) {
	t.Parallel()
	for setting, isLacking := range map[string]bool{"log.cleaner.threads=2": true, "": false} {
		today := readCaseInput("uneven racks=1 --plan=fit")
		change, err := changeBetween(today, readCaseInput("racks=1 disk=2TB placement=balanced "+setting))
		require.NoError(t, err)
		p, err := answer.ExportPlacement(t.Context(), change.After, nil)
		require.NoError(t, err)
		require.NotEmpty(t, p.Steps)
		assert.Equal(t, isLacking, p.Incomplete, p.Warnings)
		assert.Equal(t, isLacking, strings.Contains(strings.Join(p.Warnings, " "), "log.cleaner.threads"), p.Warnings)
	}
}
