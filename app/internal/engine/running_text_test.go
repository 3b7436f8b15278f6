package engine_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// dfOf returns a session with a disk of 1 TB.
func dfOf(prompt string, percent int) string {
	return fmt.Sprintf("%s df -B1\nFilesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb 1000000000000 %d0000000000 %d0000000000 %[2]d%% /d1\n",
		prompt, percent, 100-percent)
}

func (p *page) pasteText(text string) { p.Running.Add(textFile("", text)) }

func (p *page) fileNames() (names []string) {
	for _, f := range p.Running.Files {
		names = append(names, f.Name)
	}
	return names
}

func outputOf(t *testing.T, v *view.Running, kind string) view.Output {
	i := slices.IndexFunc(v.Outputs, func(o view.Output) bool { return o.Kind == kind })
	require.GreaterOrEqual(t, i, 0, "no %s in %v", kind, v.Outputs)
	return v.Outputs[i]
}

func TestRunningClusterOpensOnItsField(t *testing.T) {
	t.Parallel()
	start := store.StartOf(view.RunningView)
	p := open(t, start)
	assert.True(t, p.ShowsRunning() && p.Running.Files == nil && !p.Running.Forgotten)

	p.Open("v=1&view=running")
	assert.True(t, p.Running.Example, "a released link")
	p.Open(start)
	assert.Empty(t, p.Running.Files, "the Back button")

	p.Open(store.ExampleCluster)
	p.pasteText(dfOf("$", 93))
	for _, address := range []string{start, store.ExampleCluster, p.Address()} {
		p.Open(address)
		assert.Equal(t, dfOf("$", 93), string(p.Running.Text()), address)
		assert.Equal(t, []string{""}, p.fileNames())
	}
	assert.True(t, open(t, p.Address()).Running.Forgotten, "a reload")
	p.Running.Open(nil)
	assert.Equal(t, start, p.Address())
}

func TestPastesJoinOneText(t *testing.T) {
	t.Parallel()
	p := open(t, store.StartOf(view.RunningView))
	text := func() string { return string(p.Running.Text()) }
	p.pasteText("$ date\r\nTue Oct 13 14:10:02 UTC 2026")
	p.pasteText(dfOf("$", 93))
	both := "$ date\nTue Oct 13 14:10:02 UTC 2026\n\n" + dfOf("$", 93)
	assert.Equal(t, both, text())

	large := strings.Repeat("40G\t/d1/a-0\n", view.MaxText/10)
	p.pasteText(large)
	p.pasteText(large)
	p.pasteText("apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n")
	assert.Equal(t, []string{"", "Pasted text", "Pasted text (2)", "Pasted text (3)"}, p.fileNames())

	p.Running.TypeText(both + "#")
	p.Running.TypeText(both + "# a note")
	p.Running.ReplaceText(dfOf("$", 40))
	assert.Equal(t, dfOf("$", 40), text())
	assert.Len(t, p.Running.Files, 4)
	p.Running.Open(nil)
	for _, want := range []string{dfOf("$", 40), both + "# a note", both} {
		p.StepRunning(true)
		assert.Equal(t, want, text())
	}
}

func TestAChosenBrokerSurvivesEditsAndSaving(t *testing.T) {
	t.Parallel()
	p := openFiles(t, listedDirs("sizes", "a-0", "a-1"))
	p.pasteText(dfOf("$", 93))
	v := scanned(p, view.RunningPanel)
	df := outputOf(t, v, "df")
	require.True(t, df.IsUndecided())
	assert.Equal(t, []int32{1, 2}, df.Candidates)
	require.Len(t, v.Dirs, 2, "the df has no bar of its own")
	for i, d := range v.Dirs {
		assert.Contains(t, plain(view.Plain(d.Bar.Summary)), fmt.Sprint("773 GiB more if df is from broker ", i+1))
	}

	p.Running.SetBroker(df.Key, "2")
	p.Running.TypeText("$ date\nTue Oct 13 14:10:02 UTC 2026\n" + dfOf("$", 94))
	want := map[string]string{"/d1 on broker 1": "", "/d1 on broker 2": "931 GiB"}
	v = scanned(p, view.RunningPanel)
	assert.Equal(t, want, capacities(v))
	assert.Equal(t, "2", outputOf(t, v, "df").Broker)

	p.planRunning()
	sum := p.plan().Breakdown
	assert.NotContains(t, sum[len(sum)-1].Note, "in total", "one disk's size is unknown")
	assert.Contains(t, p.plan().Missing.Placeholder, "1 TB")
	saved, err := view.DecodeDocument("plan", []byte(p.Use(view.SavedPlanPanel, p.Plan.Request()).Data.File))
	require.NoError(t, err)
	assert.Equal(t, want, capacities(scanned(openFiles(t, saved.Files), view.RunningPanel)))

	p.Running.ReplaceText(dfOf("$", 50))
	assert.Empty(t, outputOf(t, scanned(p, view.RunningPanel), "df").Broker, "this may be another host")
}

func TestRemovingAReplacedOutput(t *testing.T) {
	t.Parallel()
	const prompt = "ops@kafka-1:~$"
	for _, name := range []string{"", "session.txt"} {
		p := openFiles(t, textFile(name, dfOf(prompt, 96)+dfOf(prompt, 40)))
		earlier := scanned(p, view.RunningPanel).Outputs[0]
		require.True(t, earlier.Remove && earlier.State == view.OutputReplaced, earlier)
		p.Running.RemoveOutput(earlier)
		assert.Equal(t, textFile(name, dfOf(prompt, 40)), p.Running.Files)
	}
}

func TestUnreadableTextKeepsItsOutputs(t *testing.T) {
	t.Parallel()
	v := scanned(openFiles(t, textFile("", "$ date\nTue Oct 13 14:10:02 UTC 2026\n")), view.SizesPanel)
	assert.NotEmpty(t, v.Problems)
	require.Len(t, v.Outputs, 1)
	assert.NotEqual(t, view.OutputRead, v.Outputs[0].State)
}

// The mark at the end of the used space has the same distance per byte in every bar, and only a known disk gives a verdict.
func TestBarsHaveOneScale(t *testing.T) {
	t.Parallel()
	mark := regexp.MustCompile(`l-total' x1='([\d.]+)%`)
	random := rand.New(rand.NewPCG(3, 4))
	for range 20 {
		used, brokers, dfs := map[string]float64{}, [][]int64{}, []view.File{}
		for id := range 2 + random.IntN(4) {
			size := (1 + random.Int64N(300)) * 1e9
			brokers, used[fmt.Sprint("Broker ", id+1)] = append(brokers, []int64{size}), float64(size)
			if capacity := (1 + random.Int64N(4)) * 5e11; id > 0 && random.IntN(2) == 0 {
				df := fmt.Sprintf("Filesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %d %d %d 1%% /data1\n", capacity, size, capacity-size)
				dfs = append(dfs, textFile(fmt.Sprintf("broker-%d.txt", id+1), df)...)
			}
		}
		v := scanned(withSizes(t, brokers, dfs...), view.RunningPanel)
		assert.NotEqual(t, "ok", v.Status)
		assert.Equal(t, len(dfs) > 0, v.AssumedDisk != "")
		var widest, most float64
		ends := map[string]float64{}
		for _, d := range v.Dirs {
			ends[d.Label], _ = strconv.ParseFloat(mark.FindStringSubmatch(d.Bar.Plot)[1], 64)
			widest, most = max(widest, ends[d.Label]), max(most, used[d.Label])
			assert.Equal(t, len(dfs) > 0 && d.Capacity.Key == "", strings.Contains(d.Bar.Plot, "dasharray"), d.Label)
		}
		assert.Less(t, widest, 70.0, "no disk is full")
		for label, end := range ends {
			assert.InDelta(t, used[label]/most*widest, end, 0.05, label)
		}
	}
}

func TestPastedTextIsInNoExport(t *testing.T) {
	t.Parallel()
	const secret = "s3cr3t"
	p := open(t, store.StartOf(view.RunningView))
	p.pasteText(dfOf("$ kubectl --token "+secret+" exec kafka-1 --", 93) + "$ export PASSWORD=" + secret + "\n$ ./login --password=" + secret + "\nwelcome, " + secret +
		"\n$ kafka-log-dirs.sh --describe --command-config " + secret + "\n" + string(listedDirs("", "a-0", "a-1")[0].Data))
	asJSON := p.Running.FreeRequest()
	asJSON.Item = view.ExportJSON
	shown := []any{p.Address(), p.Link(), scanned(p, view.RunningPanel), scanned(p, view.ScanExportPanel), p.Use(view.ScanExportPanel, asJSON).Data}
	p.planRunning()
	shown = append(shown, p.Address(), p.Use(view.SavedPlanPanel, p.Plan.Request()).Data)
	assert.NotContains(t, allText(t, shown), secret)
}
