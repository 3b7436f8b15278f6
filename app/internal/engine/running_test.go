package engine_test

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

const (
	observedFiles = "../../../calc/internal/load/observe/testdata/cluster/"
	snapshotFiles = "../../../calc/internal/model/snapshot/testdata/"
	checkFiles    = "testdata/"
)

// openRunning returns a page with files as its running cluster, or with the example if there are none.
func openRunning(t *testing.T, paths ...string) *page {
	p := open(t, "#v=1&view=running")
	var files []view.File
	for _, path := range paths {
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		files = append(files, view.File{Name: path[strings.LastIndexByte(path, '/')+1:], Data: data})
	}
	if files != nil {
		p.Running.Open(files)
	}
	return p
}

// scanned returns a panel of the running cluster. options are keys and values in turn.
func scanned[T any](p *page, panel view.Panel[T], options ...string) *T {
	r := p.Running.FreeRequest(view.Pair{Key: view.RunningDirs, Value: "6"}, view.Pair{Key: view.RunningTopics, Value: "7"})
	for i := 0; i < len(options); i += 2 {
		r.Options = r.Options.With(options[i], options[i+1])
	}
	return p.Use(panel, r).Data
}

func (p *page) whatIf(key, value string) {
	p.Running.SetWhatIfs(key, view.Pair{Key: key, Value: value})
}

// askCLI answers a question about the page's files as the CLI does.
func (p *page) askCLI(q answer.Question, format answer.Format, settings ...view.Pair) (*answer.Answer, string) {
	a, err := answer.Ask(context.Background(), answer.Load(answer.Input{Files: p.Running.Files, Settings: settings}), q)
	require.NoError(p.t, err)
	var text strings.Builder
	require.NoError(p.t, a.Write(&text, format))
	return a, text.String()
}

func TestRunningClusterIsTheScanOfTheCLI(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, paths := range [][]string{
		nil, {snapshotFiles + "steady.json"}, {snapshotFiles + "collected.json"}, {observedFiles + "ls-2.txt"},
		{observedFiles + "topics.txt", observedFiles + "configs.txt", observedFiles + "log-dirs.txt", observedFiles + "ls-1.txt"},
	} {
		p := openRunning(t, paths...)
		v := scanned(p, view.RunningPanel)
		amount, err := units.ParseBytes(scanned(p, view.FreeSpacePanel).Amount)
		require.NoError(t, err, paths)
		now := units.Millis(number(t, cmp.Or(p.Running.Request().Options.Get(view.RunningNow), "0")))
		cli, _ := p.askCLI(answer.Scan{Now: now}, answer.JSON)
		assert.Equal(t, []string{cli.Brief().Status, cli.Brief().Headline}, []string{v.Status, plain(v.Headline)}, paths)

		a, _ := p.askCLI(answer.Scan{Free: amount, On: v.Selected, PrintedAt: now}, answer.JSON)
		options := scanned(p, view.FreeSpacePanel).Options
		require.Len(t, options, len(a.Detail.(*answer.ScanResult).Free), paths)
		for i, o := range a.Detail.(*answer.ScanResult).Free {
			if assertSameMove(t, o.Move, options[i].Move); o.Kind == "move" {
				assert.NotEmpty(t, options[i].Move.Back)
				assert.Empty(t, append(options[i].Commands, options[i].Undo...), "no button copies several steps")
				assert.Equal(t, o.Move.Note, options[i].Note)
			} else {
				assert.Equal(t, o.Commands, options[i].Commands)
				assert.Equal(t, o.Undo, options[i].Undo)
			}
			assert.Equal(t, strings.HasPrefix(o.Loss, "Permanently lost"), options[i].Deletes, o.Title)
		}
		assert.Equal(t, a.Detail.(*answer.ScanResult).Failure != nil, v.WayOut != nil, paths)
		assert.NotRegexp(t, "NaN|Inf|width='-", v.Chart.Plot+v.Dirs[len(v.Dirs)-1].Bar.Plot, paths)
	}
}

func TestRunningExample(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	sizes := scanned(p, view.SizesPanel)
	assert.Contains(t, plain(sizes.Headline), "/data/a on broker 2 is 82 % full")
	assert.Zero(t, sizes.Chart.Height)
	assert.Empty(t, sizes.Dirs[0].When.Text)

	v := scanned(p, view.RunningPanel)
	assert.Equal(t, "At risk: /data/a on broker 2 fills up in 3 to 6 days, because a future timestamp blocks retention in topic audit", plain(v.Headline), "the example is never old")
	assert.Contains(t, plain(v.Summary), "dated up to 1600 days ahead")
	assert.Contains(t, plain(v.Dirs[0].Used), "82 %")
	assert.Equal(t, view.Error, v.Dirs[0].Level)
	assert.Equal(t, "Full in 3 to 6 d", v.Dirs[0].When.Text)
	assert.Equal(t, "6 × expected", v.Topics[1].Excess)
	assert.Equal(t, []string{"Now", "1.65\u00a0TiB"}, []string{v.ChartTable.Rows[0][0].Text, v.ChartTable.Rows[0][1].Text})
	assert.Equal(t, "full", v.ChartTable.Rows[2][1].Text)
	assert.Equal(t, 3, v.MoreTopics)

	filtered := scanned(p, view.RunningPanel, view.RunningFilter, " MENT")
	require.Len(t, filtered.Topics, 2)
	assert.Equal(t, v.Total, filtered.Total, "the total includes all topics")

	p.Running.Dir, p.Running.Free = "/data/b on broker 3", "lots"
	assert.Contains(t, scanned(p, view.RunningPanel).Chart.Summary, "/data/b on broker 3")
	assert.Contains(t, scanned(p, view.FreeSpacePanel).Problem, "“lots” is not a size")
	p.Running.Free = "50GiB"
	report := scanned(p, view.ScanExportPanel)
	assert.Contains(t, report.Text, "To free 50 GiB in /data/b on broker 3")
	assert.Contains(t, report.Text, "invented example")
	assert.Contains(t, report.Card.Alt, "invented example")
}

func TestRunningClusterWithoutCapacityOrThroughput(t *testing.T) {
	t.Parallel()
	p := openRunning(t, checkFiles+"running-cluster-a.topics.txt", checkFiles+"running-cluster-a.log-dirs.txt")
	v := scanned(p, view.RunningPanel)
	assert.True(t, v.NeedsCapacity)
	assert.Equal(t, "1.69 TiB in replicas", plain(v.Dirs[0].Used))

	p.whatIf("disk", "20TB")
	assert.Equal(t, view.Unknown, scanned(p, view.RunningPanel).Level)

	p.whatIf("disk", "2TB")
	v = scanned(p, view.RunningPanel)
	assert.Equal(t, view.Warning, v.Level, "the disk is above its limit, whatever the throughput")
	assert.Regexp(t, `is 93 % full, and topic ledger has no retention limit`, plain(v.Headline))
	assert.True(t, v.NeedsThroughput)
	assert.Nil(t, v.Tried, "the capacity only completes the input")
	assert.Empty(t, v.Dirs[0].When.Text)
	assert.Zero(t, v.Chart.Height)

	for topic, rate := range map[string]string{"orders": "1.79MB/s", "clicks": "4.86MB/s", "ledger": "350kB/s"} {
		p.whatIf(topic+":topic.produce", rate)
	}
	assert.Contains(t, plain(scanned(p, view.RunningPanel).Headline), "fills up in 4 to 5 d", "140 GB are free, and ledger adds 30 GB per day")

	assert.Contains(t, scanned(p, view.RunningPanel).Findings[0].Evidence, "grows by 90.7 GB per day")

	p.whatIf("disk", "20000")
	assert.Equal(t, "disk", scanned(p, view.RunningPanel).Problems[0].Field)
	p.Undo()
	assert.Empty(t, scanned(p, view.RunningPanel).Problems)
	assert.Equal(t, "v=1&view=running", p.Link())
}

func TestOldSnapshotHasDates(t *testing.T) {
	t.Parallel()
	p := openRunning(t, "../view/example-snapshot.json")
	later := time.Date(2026, 10, 16, 0, 0, 0, 0, time.UTC).UnixMilli()
	v := scanned(p, view.RunningPanel, view.RunningNow, strconv.FormatInt(later, 10))
	assert.True(t, v.Old)
	assert.Contains(t, plain(v.Headline), "was 82 % full on 13 Oct 2026")
	assert.Equal(t, "Full between 16\u00a0Oct and 18\u00a0Oct", v.Dirs[0].When.Text)
	assert.Equal(t, "Snapshot", v.ChartTable.Rows[0][0].Text)
}

func TestFilesAreAddedToARunningCluster(t *testing.T) {
	t.Parallel()
	p, sizes := openRunning(t), openRunning(t, observedFiles+"log-dirs.txt").Running.Files
	p.Running.Add(sizes)
	assert.False(t, p.Running.Example, "real files replace the example")
	p.Running.Add([]view.File{{Name: "notes.txt", Data: []byte("hello")}})
	p.Running.Add(sizes)
	assert.Len(t, p.Running.Files, 2)
	v := scanned(p, view.RunningPanel)
	assert.NotEmpty(t, v.Dirs, "an unreadable file does not block the answer")
	assert.Equal(t, []any{"notes.txt", view.OutputSkipped}, []any{v.Outputs[0].File, v.Outputs[0].State})
	p.Running.Remove("notes.txt")
	assert.NotContains(t, plain(scanned(p, view.RunningPanel).Headline), "notes.txt")
	p.Running.Add([]view.File{view.ExampleSnapshot()})
	assert.Len(t, p.Running.Files, 1, "a snapshot replaces the files")
}

func TestWhatIfIsShownBesideTheMeasuredState(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	measured := scanned(p, view.RunningPanel)
	p.whatIf(measured.Topics[0].Retention.Key, "3d")
	v := scanned(p, view.RunningPanel)
	assert.Equal(t, "Frees about 710 GiB per broker, and deletes records. Full in 7 to 12 d, instead of 3 to 6 d", plain(v.Tried.Effect))
	assert.Equal(t, view.Editable{Key: "orders:retention.ms", Text: "3 d", Measured: "7 d", IsValue: true}, v.Topics[0].Retention)
	assert.Contains(t, v.Chart.Plot, "l-measured")
	assert.Contains(t, plain(v.Tried.Loss), "older than 3 d")
	assert.Contains(t, plain(v.Tried.Notes...), "Not yet read by group warehouse")
	assert.NotContains(t, allText(t, v.Tried), "--alter", "it deletes records")
	asked := scanned(p, view.FreeSpacePanel).Changes[0]
	assert.Contains(t, asked.Commands[0], "--add-config retention.ms=259200000")
	assert.NotEmpty(t, asked.Undo)

	p.whatIf(v.Dirs[0].Capacity.Key, "64TiB") // a what-if must last for a year
	v = scanned(p, view.RunningPanel)
	assert.Equal(t, measured.Dirs[0].Name, v.Dirs[0].Name, "a bar stays in place")
	assert.Equal(t, view.OK, v.Dirs[0].Level)
	assert.Equal(t, view.Error, v.Dirs[2].Level)
	assert.Contains(t, plain(v.Tried.Effect), "Full in 8 to 15 d, instead of 3 to 6 d")
}

func TestDisksOfAPlanHoldItsRunningCluster(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	p := openRunning(t)
	p.whatIf("horizon", "30d")
	p.whatIf("disk", "10.78TiB") // two disks of the size in TestBothTabsAgreeOnASnapshot
	assert.Equal(t, "ok", scanned(p, view.RunningPanel).Status)
	assert.Greater(t, len(scanned(p, view.ServicesPanel).Table.Rows), 15)
}

func TestAnySubsetOfFilesHasAnAnswer(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const partial = "testdata/"
	for _, paths := range [][]string{
		{partial + "full-df-without-listing-a.txt"}, {partial + "df-and-du-a.txt"}, {partial + "df-and-du-a.du.txt"},
		{partial + "df-and-du-a.txt", partial + "df-and-du-a.du.txt"}, {partial + "scan-refuses-partition-listing-a.txt"}, {observedFiles + "topics.txt"},
	} {
		p := openRunning(t, paths...)
		p.engine.ReadAll = readAll
		for _, setting := range []view.Pair{{}, {Key: "cluster.produce", Value: "5MB/s"}, {Key: "disk", Value: "9TB"}} {
			p.whatIf(setting.Key, setting.Value)
			v := scanned(p, view.RunningPanel)
			assert.Empty(t, v.Problems, paths)
			assert.NotEqual(t, "ok", v.Status, paths)
			assert.NotRegexp(t, `NaN|Inf|\b0.B\b`, fmt.Sprint(v.Headline, v.Dirs), paths)
			scanned(p, view.SizesPanel)
			scanned(p, view.FreeSpacePanel)
			scanned(p, view.ScanExportPanel)
			scanned(p, view.ServicesPanel)
		}
	}
}

func TestListingsOfTwoDaysAreSaidToCountAsTwoBrokers(t *testing.T) {
	t.Parallel()
	listing := []byte("$ df /data\nFilesystem 1K-blocks Used Available Use% Mounted on\n/dev/sda 1000000 400000 600000 40% /data\n$ du -sk /data/*\n390000\t/data/orders-0\n")
	later := []byte(strings.Replace(string(listing), "390000", "395000", 1))
	files := []view.File{{Name: "yesterday.txt", Data: listing}, {Name: "today.txt", Data: later}}
	assert.Contains(t, allText(t, panelOf(t, view.SizesPanel, view.Document{Files: files}).Notices), "counts as another broker")
	assert.NotContains(t, allText(t, panelOf(t, view.SizesPanel, view.Document{Files: files[:1]}).Notices), "counts as another broker")
}
