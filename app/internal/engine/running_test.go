package engine_test

import (
	"context"
	"encoding/json"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

const (
	observedFiles = "../../../calc/internal/input/observe/testdata/cluster/"
	snapshotFiles = "../../../calc/internal/input/snapshot/testdata/"
	checkFiles    = "../../../cmd/partsize/testdata/checks/no-throughput/"
)

// openRunning returns a page with files as its running cluster, or with the example if there are none.
func openRunning(t *testing.T, paths ...string) *page {
	p, files := open(t, "#v=1&view=running"), []view.File{view.ExampleSnapshot()}
	if paths != nil {
		files = nil
	}
	for _, path := range paths {
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		files = append(files, view.File{Name: path[strings.LastIndexByte(path, '/')+1:], Data: data})
	}
	p.OpenRunning(files, paths == nil)
	return p
}

// scanned returns a panel of the running cluster. options are keys and values in turn.
func scanned[T any](p *page, panel view.Panel[T], options ...string) *T {
	r := p.FreeRequest(view.Pair{Key: view.RunningDirs, Value: "6"}, view.Pair{Key: view.RunningTopics, Value: "7"})
	for i := 0; i < len(options); i += 2 {
		r.Options = r.Options.With(options[i], options[i+1])
	}
	return store.Use(p.Store, panel, r).Data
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
	t.Parallel()
	for _, paths := range [][]string{
		nil, {snapshotFiles + "steady.json"}, {snapshotFiles + "collected.json"}, {observedFiles + "ls-2.txt"},
		{observedFiles + "topics.txt", observedFiles + "configs.txt", observedFiles + "log-dirs.txt", observedFiles + "ls-1.txt"},
	} {
		p := openRunning(t, paths...)
		v := scanned(p, view.RunningPanel)
		amount, err := calc.ParseBytes(scanned(p, view.FreeSpacePanel).Amount)
		require.NoError(t, err, paths)
		_, want := p.askCLI(answer.Scan{}, answer.JSON)
		var cli struct{ Summary string }
		require.NoError(t, json.Unmarshal([]byte(want), &cli))
		assert.True(t, strings.HasPrefix(plain(view.Plain(cli.Summary)), plain(v.Headline)), "%s: %s", paths, cli.Summary)

		for _, o := range scanned(p, view.FreeSpacePanel).Options {
			assert.False(t, o.Deletes, "no size was entered: %s", o.Title)
		}
		p.Running.Free = amount.ShortText()
		a, _ := p.askCLI(answer.Scan{Free: amount, On: v.Selected}, answer.JSON)
		options := scanned(p, view.FreeSpacePanel).Options
		require.Len(t, options, len(a.Detail.(*answer.ScanResult).Free), paths)
		for i, o := range a.Detail.(*answer.ScanResult).Free {
			assert.Equal(t, o.Commands, options[i].Commands)
			assert.Equal(t, o.Undo, options[i].Undo)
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
	assert.Equal(t, "/data/a on broker 2 is 82 % full.", plain(sizes.Headline))
	assert.Zero(t, sizes.Chart.Height)
	assert.Empty(t, sizes.Dirs[0].When)

	v := scanned(p, view.RunningPanel, view.RunningNow, "4000000000000")
	assert.Equal(t, "/data/a on broker 2 is 82 % full. It fills up in 3 to 6 d.", plain(v.Headline), "the example is never old")
	assert.Equal(t, []bool{true, true, false}, []bool{v.Dirs[0].Alarming, v.Dirs[1].Alarming, v.Dirs[2].Alarming})
	assert.Equal(t, "Full in 3 to 6 d", v.Dirs[0].When)
	assert.Equal(t, "6 × expected", v.Topics[1].Excess)
	assert.Equal(t, []string{"Now", "1.65\u00a0TiB"}, []string{v.ChartTable.Rows[1][0].Text, v.ChartTable.Rows[1][1].Text})
	assert.Equal(t, "full", v.ChartTable.Rows[3][1].Text)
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

	p.SetWhatIf("disk", "2TB")
	v = scanned(p, view.RunningPanel)
	assert.Equal(t, "/var/lib/kafka/data on broker 1 is 93 % full.", plain(v.Headline))
	assert.Contains(t, plain(v.Summary), "enter it in the table of topics")
	assert.Equal(t, "Time to full unknown", v.Dirs[0].When)
	assert.Zero(t, v.Chart.Height)

	for topic, rate := range map[string]string{"orders": "1.79MB/s", "clicks": "4.86MB/s", "ledger": "350kB/s"} {
		p.SetWhatIf(topic+":topic.produce", rate)
	}
	assert.Contains(t, plain(scanned(p, view.RunningPanel).Headline), "It fills up in 4 to 5 d.", "140 GB are free, and ledger adds 30 GB per day")

	assert.Contains(t, scanned(p, view.RunningPanel).Findings[0].Evidence, "grow by 90.7 GB per day")

	p.SetWhatIf("disk", "2000")
	assert.Equal(t, "disk", scanned(p, view.RunningPanel).Problems[0].Field)
	p.Undo()
	assert.Empty(t, scanned(p, view.RunningPanel).Problems)
	assert.Equal(t, "v=1&view=running", p.Link())
}

func TestOldSnapshotHasDates(t *testing.T) {
	t.Parallel()
	p := openRunning(t, "../view/example-snapshot.json")
	later := scanned(p, view.SizesPanel).TakenAt + 2*calc.Day
	v := scanned(p, view.RunningPanel, view.RunningNow, strconv.FormatInt(int64(later), 10))
	assert.True(t, v.Old)
	assert.Contains(t, plain(v.Headline), "was 82 % full on 13 Oct 2026")
	assert.Equal(t, "Full by 18\u00a0Oct", v.Dirs[0].When)
	assert.Equal(t, "Snapshot", v.ChartTable.Rows[1][0].Text)
}

func TestFilesAreAddedToARunningCluster(t *testing.T) {
	t.Parallel()
	p, sizes := openRunning(t), openRunning(t, observedFiles+"log-dirs.txt").Running.Files
	p.AddToRunning(sizes)
	assert.False(t, p.Running.Example, "real files replace the example")
	p.AddToRunning([]view.File{{Name: "notes.txt", Data: []byte("hello")}})
	p.AddToRunning(sizes)
	assert.Len(t, p.Running.Files, 2)
	assert.Contains(t, scanned(p, view.SizesPanel).Problems[0].Text, "notes.txt")
	p.RemoveFromRunning(0)
	assert.Empty(t, scanned(p, view.SizesPanel).Problems)
	p.AddToRunning([]view.File{view.ExampleSnapshot()})
	assert.Len(t, p.Running.Files, 1, "a snapshot replaces the files")
}

func TestWhatIfStartsFromTheMeasuredTopic(t *testing.T) {
	t.Parallel()
	settings := scanned(openRunning(t), view.WhatIfPanel, view.RunningTopic, "clicks").Settings
	assert.Equal(t, view.Pairs{
		{Key: "retention.ms", Value: "3d"}, {Key: "partitions", Value: "12"}, {Key: "topic.produce", Value: "1260kB/s"},
	}, settings.Only("retention.ms", "partitions", "topic.produce", "disk"))

	// A size that gives no throughput stays a size.
	p := openRunning(t, checkFiles+"running-cluster-a.topics.txt", checkFiles+"running-cluster-a.log-dirs.txt")
	settings = scanned(p, view.WhatIfPanel, view.RunningTopic, "ledger").Settings
	assert.Equal(t, view.Pairs{{Key: "partition.size", Value: "120GB"}}, settings.Only("topic.produce", "partition.size"))
	assert.Contains(t, scanned(p, view.WhatIfPanel, view.RunningTopic, "orders").Estimated, "The throughput of orders is not measured")
	assert.Empty(t, scanned(openRunning(t), view.WhatIfPanel, view.RunningTopic, "orders").Estimated)
}

func TestOtherQuestionsAboutARunningClusterAgreeWithTheCLI(t *testing.T) {
	t.Parallel()
	p, horizon := openRunning(t), view.Pair{Key: "horizon", Value: "30d"}
	for name, question := range map[string]answer.Question{
		link.SizingView: answer.Size{For: "disk"}, link.ServiceView: answer.Service{ID: "all"}, link.TieredView: answer.Metadata{},
	} {
		r := p.RunningRequest()
		r.Item = name
		want, _ := p.askCLI(question, answer.JSON, horizon)
		assert.Equal(t, view.Sentence(want.Summary), store.Use(p.Store, view.PlanPanel, r).Data.Text.String())
	}
}

// A copy is placed anew, so only the sizes of its topics are those of the running cluster.
func TestCopyOfARunningClusterHasItsTopics(t *testing.T) {
	t.Parallel()
	for _, paths := range [][]string{nil, {snapshotFiles + "steady.json"}} {
		p, horizon := openRunning(t, paths...), view.Pair{Key: "horizon", Value: "30d"}
		copied := scanned(p, view.PastePanel, view.PasteRunning, "true")
		require.Empty(t, copied.Errors)
		state := store.Applied(link.State{}, append(copied.Settings, horizon)).WithFurtherTopics(copied.Others)
		got, err := answer.Ask(context.Background(), answer.LoadLink(view.Entered(state), state.Options, nil), answer.Size{})
		require.NoError(t, err, paths)
		want, _ := p.askCLI(answer.Size{For: "disk"}, answer.JSON, horizon)
		peaks := map[string]calc.Bytes{}
		for _, topic := range got.Detail.(*sizing.Result).Topics {
			peaks[topic.Name] = topic.Bytes
		}
		for _, topic := range want.Detail.(*sizing.Result).Topics {
			if !strings.HasPrefix(topic.Name, "__") {
				assert.InEpsilon(t, int64(topic.Bytes), int64(peaks[topic.Name]), 0.15, topic.Name)
			}
		}
	}
}
