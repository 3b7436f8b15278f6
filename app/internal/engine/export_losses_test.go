package engine_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

var statesLoss = regexp.MustCompile(`(?i)delete records permanently|permanently|delete\w* records|are lost`)

func TestTheExportDialogStatesALossOnce(t *testing.T) {
	t.Parallel()
	snapshot, err := os.ReadFile("../../../docs/examples/new-broker.json")
	require.NoError(t, err)
	for change, c := range map[string]struct{ says string }{
		"retention.ms=3d":               {"Permanently lost"},
		"retention.bytes=1GB":           {"Permanently lost"},
		"retention.bytes=5TB":           {"deletes records if a partition"},
		"retention.ms=3d&partitions=99": {"Permanently lost"},
		"partitions=99":                 {""},
	} {
		p := openFiles(t, []view.File{{Name: "snapshot.json", Data: snapshot}})
		p.planRunning()
		p.setInFirstRow(change)
		e := get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand })
		assert.Empty(t, e.Tool, "the scan is old, so the text is a script: %s", e.Text)
		banners := slices.DeleteFunc(slices.Clone(e.Warnings), func(text string) bool { return !statesLoss.MatchString(text) })
		comments := strings.ReplaceAll(e.Text, "\n# ", " ")
		if c.says == "" {
			assert.Empty(t, banners, change)
			assert.NotRegexp(t, statesLoss, comments, change)
			continue
		}
		require.Len(t, banners, 1, change)
		assert.Contains(t, banners[0], c.says, change)
		assert.Len(t, statesLoss.FindAllString(banners[0], -1), 1, banners[0])
		assert.Len(t, statesLoss.FindAllString(comments, -1), 1, comments)
	}
}

func TestTheExportDialogOfATypedTopicStatesALossOnce(t *testing.T) {
	t.Parallel()
	const cluster = `"format": "partsize-cluster/1", "question": "fit", "brokers": [{"count": 1, "size": "1TB"}],
		"topics": [{"name": "orders", "partitions": 1, "replication.factor": 1, "settings": {"topic.size": "200GB", `
	for change, says := range map[string]string{
		`"retention.ms": "3d"`:                             "can delete records of topic orders",
		`"retention.ms": "5d", "retention.bytes": "100GB"`: "can delete records of topic orders",
		`"retention.ms": "5d", "retention.bytes": "400GB"`: "deletes records if a partition exceeds 400 GB",
	} {
		b := newBrowserTab(t, newStorage(), "")
		b.openFile("{" + cluster + change + `}}], "baseline": {` + cluster + `"retention.ms": "5d"}}]}}`)
		e := get(b.page, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand })
		banners := slices.DeleteFunc(slices.Clone(e.Warnings), func(text string) bool { return !statesLoss.MatchString(text) })
		require.Len(t, banners, 1, change)
		assert.Contains(t, banners[0], says)
		assert.Len(t, statesLoss.FindAllString(e.Text, -1), 1, e.Text)
	}
}
