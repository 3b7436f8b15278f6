package engine_test

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// These plans have the extracts of their manifests, so they open without the reader of files.
func TestReleasedPlansWithACut(t *testing.T) {
	t.Parallel()
	const release = "../../../cmd/compat/testdata/ff3e5fe4/"
	want := map[string]struct{ restore, retention string }{
		"declared.json":         {"", "864000000"},
		"declared-sale.json":    {"auto", "172800000"},
		"declared-sale-8d.json": {"8d", "172800000"},
	}
	check := func(b *browserTab, name string) {
		assert.EqualValues(t, "ok", b.plan().Status, name)
		assert.Len(t, b.Plan.Document.Topics, 2, name)
		assert.Equal(t, want[name].restore, b.Text("retention.restore"), name)
		assert.Contains(t, b.exportedPlan(view.ExportCommand), want[name].retention, name)
		assert.NotRegexp(t, `--create --if-not-exists|\n  create `, b.exportedPlan(view.ExportCommand), name)
	}

	archive, err := txtar.ParseFile(release + "commands/cuts.txtar")
	require.NoError(t, err)
	require.Len(t, archive.Files, len(want))
	for _, f := range archive.Files {
		b := newBrowserTab(t, newStorage(), "")
		b.openFile(string(f.Data))
		check(b, f.Name)
	}

	local := newStorage()
	kept, err := os.ReadFile(release + "kept.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(kept, &local.texts))
	listed := newBrowserTab(t, local, "").Plan.Kept
	require.Len(t, listed, 1)
	check(newBrowserTab(t, local, store.KeptAddress(listed[0].ID)), "declared-sale.json")
}
