package engine_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestAListingOfOneTopicExplainsItsOldRecords(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile(checkFiles + "old-records.txt")
	require.NoError(t, err)
	scan := func(text string) *view.Running {
		p := openRunning(t)
		p.Running.Open([]view.File{{Name: "ls.txt", Data: []byte(text)}})
		return scanned(p, view.RunningPanel)
	}
	isLateRoll := func(f view.RunningFinding) bool { return f.ID == "segment-not-rolled" }
	withPolicy := func(policy string) string {
		return strings.Replace(string(data), "are:\n", "are:\n  cleanup.policy="+policy+" sensitive=false synonyms={}\n", 1)
	}
	for _, listing := range []string{string(data), withPolicy("delete")} {
		for _, size := range []string{"900", "401234", "84012345", "984012345"} {
			listing := strings.Replace(listing, "84012345", size, 1)
			old, young := scan(listing), scan(strings.ReplaceAll(listing, "7200000", "1209600000"))
			assert.Contains(t, fmt.Sprint(old.Headline), "roll late", size)
			assert.True(t, slices.ContainsFunc(old.Findings, isLateRoll), size)
			assert.Empty(t, young.Findings, size)
			assert.Equal(t, young.Status, old.Status, size)
		}
		quiet := strings.Replace(listing, "84012345", "900", 1)
		assert.False(t, scan(quiet+strings.ReplaceAll(quiet, "alerts", "audit")).HasCause, "several quiet topics")
	}
	assert.False(t, slices.ContainsFunc(scan(withPolicy("compact")).Findings, isLateRoll))
	assert.Empty(t, scan(strings.ReplaceAll(string(data), "Nov 13", "Oct 13")).Findings, "the segment was empty for weeks, so its records may be new")
}

func TestAFasterRollCanBeTriedOnAListing(t *testing.T) {
	t.Parallel()
	p := openRunning(t, checkFiles+"old-records.txt")
	p.openTopic("alerts")
	p.Partition.SetTry("segment.ms", "1h")
	log, _ := p.scannedLog()
	assert.Nil(t, log.Finding, "it would hide the fixes")
	assert.NotEmpty(t, log.Try.Figures)
}
