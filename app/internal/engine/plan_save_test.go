package engine_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/inventory"
)

// readAllAsJSON crosses the boundary between the page's two programs.
func readAllAsJSON(sources []inventory.Source, options inventory.Options) (inv *inventory.Inventory, err error) {
	read, _ := readAll(sources, options)
	data, err := json.Marshal(read)
	if err == nil {
		err = json.Unmarshal(data, &inv)
	}
	return inv, err
}

func (p *page) openCluster(files ...view.File) {
	started := p.Use(view.ScanPlanPanel, view.Request{Files: files, FilesID: p.NewFilesID()}).Data
	require.Empty(p.t, started.Errors)
	started.Document.Files = view.FilesOfPlan(files)
	p.Plan.Open(started.Document)
}

// outcome returns the status, the figures and the commands of the plan.
func (p *page) outcome() []any {
	shown, r := p.plan(), p.Plan.Request()
	r.Item = "kafka-configs"
	return []any{shown.Status, shown.Headline, shown.Gaps, shown.Breakdown, p.Use(view.PlanExportPanel, r).Data.Text}
}

func TestNoSecretIsSavedLinkedOrKept(t *testing.T) {
	t.Parallel()
	const secret = "hunter2"
	archive, err := txtar.ParseFile("testdata/secrets.txtar")
	require.NoError(t, err)
	for _, f := range archive.Files {
		t.Run(f.Name, func(t *testing.T) {
			require.Contains(t, string(f.Data), secret)
			b := newBrowserTab(t, newStorage(), "view=sizing")
			b.engine.ReadAll = readAllAsJSON
			read := b.Use(view.PlanPastePanel, view.Request{Files: []view.File{view.File(f)}, FilesID: b.NewFilesID()}).Data
			b.Plan.AddTopics(b.Plan.PastedTopics(read, nil), b.Plan.PastedFields(read))
			written := b.save() + b.Link()

			b.openCluster(view.File{Name: "dirs.txt", Data: []byte(unevenDirs())}, view.File(f))
			b.Plan.Enter("disk", "2TB")
			b.Plan.Enter(view.RowField(0, "retention.bytes"), "900GB")
			want, file := b.outcome(), b.save()
			b.Keep()
			assert.NotContains(t, fmt.Sprint(written, file, b.Link(), b.Address(), b.local.texts, b.session.texts), secret)

			b.openFile(file)
			assert.Equal(t, want, b.outcome())
			assert.Equal(t, file, b.save())
		})
	}
}

func TestReleasedPlans(t *testing.T) {
	t.Parallel()
	const release = "../../../cmd/compat/testdata/d2fd5884/"
	figures := map[string]string{
		"even.json": "5.42 TB", "growth.json": "13.7 TB", "retention.json": "24 days 14 hours", "service.json": "441 GB", "running.json": "2.31 GB",
	}
	local := newStorage()
	kept, err := os.ReadFile(release + "kept.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(kept, &local.texts))
	assert.Equal(t, []string{"3", "6", "3", "6"}, keptBrokers(t, local))

	archive, err := txtar.ParseFile(release + "commands/plans.txtar")
	require.NoError(t, err)
	require.Len(t, archive.Files, len(figures))
	for _, f := range archive.Files {
		b := newBrowserTab(t, local, "")
		b.engine.ReadAll = readAllAsJSON
		b.openFile(string(f.Data))
		assert.Contains(t, b.headline(), figures[f.Name])
		file := b.save()
		assert.NotContains(t, file, "example-password")
		b.openFile(file)
		assert.Contains(t, b.headline(), figures[f.Name])
	}
	assert.Len(t, local.texts, 4, "each file equals its kept plan")
}

// The extracts in these plans have the numbers of constants, such as the kind of a value and the effect of a notice.
func TestReleasedPlansWithExtracts(t *testing.T) {
	t.Parallel()
	want := map[string]struct{ status, headline string }{
		"saved-listing.json":    {"ok", "at 5 %"},
		"saved-properties.json": {"unknown", "53 %"},
		"saved-levels.json":     {"fails", "1 day 11 hours"},
		"saved-configs.json":    {"tight", "80 %"},
		"saved-filtered.json":   {"fails", "1 day 11 hours"},
		"saved-manifests.json":  {"fails", "1 day 11 hours"},
		"saved-session.json":    {"unknown", "54 %"},
	}
	archive, err := txtar.ParseFile("../../../cmd/compat/testdata/89e558e9/commands/extracts.txtar")
	require.NoError(t, err)
	require.Len(t, archive.Files, len(want))
	for _, f := range archive.Files {
		t.Run(f.Name, func(t *testing.T) {
			b := newBrowserTab(t, newStorage(), "")
			b.engine.ReadAll = readAllAsJSON
			b.openFile(string(f.Data))
			assert.EqualValues(t, want[f.Name].status, b.plan().Status)
			assert.Contains(t, b.headline(), want[f.Name].headline)
			outcome := b.outcome()
			b.openFile(b.save())
			assert.Equal(t, outcome, b.outcome())
		})
	}
}

func TestPlanIsNotSavedWithoutAFileThatCannotBeRead(t *testing.T) {
	t.Parallel()
	p, plan := open(t, ""), planFrom(t, unevenDirs())
	plan.Files = append(plan.Files, view.File{Name: "values.yaml", Data: []byte("extraConfig: |\n  log.retention.hours=72\n")})
	p.Plan.Open(plan) // this engine has no YAML reader
	p.Plan.Enter("disk", "2TB")
	p.Plan.Save(func(string) { t.Error("the file would have another answer") })
	assert.Contains(t, allText(t, p.Notices()), "values.yaml")
	assert.True(t, p.Plan.IsUnsaved())
}

func TestPlanAcceptsTheFieldsOfADescription(t *testing.T) {
	t.Parallel()
	saved := string(view.EncodeDocument(documentOf(view.Fit, "brokers=6&racks=3&disk=10TB&retention.ms=5 days&replication.factor=3",
		"a topic.produce=10 MB/s&partitions=12", "b topic.produce=10 MB/s")))
	for _, c := range []struct{ old, next, usage string }{
		{`"brokers"`, `"internal": true, "brokers"`, "43 %"},
		{`"brokers"`, `"steps": [{"at": "1d", "traffic": 2, "topic": "a"}], "brokers"`, "65 %"},
		{`"name": "b"`, `"name": "b", "count": 2`, "65 %"},
		{`"racks": 3`, `"racks": ["x", "y", "z"]`, "43 %"},
		{`"count": 6`, `"count": 3, "racks": 3, "size": "20TB"}, {"count": 3`, "43 %"},
	} {
		t.Run(c.next, func(t *testing.T) {
			p := open(t, "")
			p.openCluster(view.File{Name: "plan.json", Data: []byte(strings.Replace(saved, c.old, c.next, 1))})
			assert.Len(t, p.Plan.Document.Topics, 2)
			assert.Contains(t, p.headline(), c.usage)
			p.openFile(p.save())
			assert.Contains(t, plain(savedAnswer(t, *p.Plan.Document).Headline), c.usage)
		})
	}
}
