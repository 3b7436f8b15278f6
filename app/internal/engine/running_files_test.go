package engine_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// listingOf returns the output of ls -lR for partitions of topic a that have 40 GB each.
func listingOf(partitions, segments int) string {
	var text strings.Builder
	for id := range partitions {
		fmt.Fprintf(&text, "/d1/a-%d:\ntotal 39062500\n", id)
		for i := range segments {
			fmt.Fprintf(&text, "-rw-r--r-- 1 kafka kafka %d 2026-10-13 %02d:%02d:00.000000000 +0000 %020d.log\n", int64(40e9)/int64(segments), i/60, i%60, i*1000)
		}
		text.WriteString("\n")
	}
	return text.String()
}

// In a file of its own, the listing would count as a third host.
func TestAListingJoinsEarlierPastesAtAnySize(t *testing.T) {
	t.Parallel()
	const du = " du -sh /d1/* | head -3\n38G\t/d1/a-0\n38G\t/d1/a-1\n38G\t/d1/a-2\n"
	const first, second = "ops@kafka-1:~$", "ops@kafka-2:~$"
	earlier := dfOf(first, 40) + first + du + dfOf(second, 88) + second + du
	for _, segments := range []int{4, 100} {
		listing := second + " echo node.id=2\nnode.id=2\n" + second + " ls -lR --full-time /d1\n" + listingOf(20, segments)
		p, inOneFile := open(t, store.StartOf(view.RunningView)), openFiles(t, textFile("all.txt", earlier+listing))
		p.engine.ReadAll, inOneFile.engine.ReadAll = readAll, readAll
		p.pasteText(earlier)
		p.pasteText(listing)
		assert.Equal(t, len(listing) > view.MaxText, p.Running.Text() == nil)

		v := scanned(p, view.RunningPanel)
		assert.Equal(t, plain(scanned(inOneFile, view.RunningPanel).Headline), plain(v.Headline), segments)
		require.Len(t, v.Dirs, 2, segments)
		assert.Equal(t, "Broker 2", v.Dirs[0].Label, segments)
		assert.Contains(t, plain(v.Dirs[0].Used), "88 %", segments)
		assert.False(t, slices.ContainsFunc(v.Outputs, func(o view.Output) bool { return o.State == view.OutputSkipped }), v.Outputs)
		p.StepRunning(true)
		assert.Equal(t, earlier, string(p.Running.Text()), "undo")
	}
}

// collectedOf returns an output of collect.sh from a broker that has 20 partitions of 40 GB, and whose tools have failed.
func collectedOf(id, segments int) string {
	return fmt.Sprintf("# partsize-collect/1\n== kafka-%d\n# 2026-10-13 14:10:02 UTC\n", id) +
		"Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 976562500 781250000 195312500 80% /d1\n\n" +
		fmt.Sprintf("node.id=%d\n/d1/:\ntotal 0\n\n%s", id, listingOf(20, segments)) +
		fmt.Sprintf("# From /opt/kafka/config/server.properties\nlog.dirs=/d1\nlog.retention.hours=72\nnode.id=%d\n", id) +
		"# failed: kafka-topics: TimeoutException\n# failed: kafka-configs, kafka-log-dirs: skipped\n# partsize-collect end\n"
}

func TestTheScriptsOutputReplacesPastesAtAnySize(t *testing.T) {
	t.Parallel()
	for _, segments := range []int{4, 100} {
		p := openFiles(t, textFile("", dfOf("ops@kafka-1:~$", 80)))
		p.pasteText(collectedOf(1, segments))
		v := scanned(p, view.RunningPanel)
		require.Len(t, v.Outputs, 2, "one row for all of the script's output")
		assert.Equal(t, view.OutputReplaced, outputOf(t, v, "df").State, segments)
		assert.Equal(t, "broker 1", outputOf(t, v, view.ScriptName).Detail, segments)
		assert.Len(t, v.Dirs, 1, segments)
	}
}

func TestTheRowOfACutOutputSaysSo(t *testing.T) {
	t.Parallel()
	whole := collectedOf(2, 4)
	v := scanned(openFiles(t, slices.Concat(textFile("1.txt", collectedOf(1, 4)), textFile("2.txt", whole[:len(whole)/2]))), view.RunningPanel)
	require.Len(t, v.Outputs, 2)
	assert.False(t, v.Outputs[0].Incomplete)
	assert.True(t, v.Outputs[1].Incomplete)
	assert.Contains(t, v.Outputs[1].Why, "cut off")
	require.NotNil(t, v.Request)
	assert.True(t, v.Request.Script)
}

func TestOutputsOfTheScriptMayShareAName(t *testing.T) {
	t.Parallel()
	from := func(host string) []view.File { return textFile("kafka.txt", "# partsize-collect/1\n== "+host+"\n") }
	p := open(t, store.StartOf(view.RunningView))
	p.Running.Add(from("a"))
	p.Running.Add(from("a"))
	assert.Equal(t, []string{"kafka.txt"}, p.fileNames(), "the same file again")
	p.Running.Add(slices.Concat(from("b"), from("c")))
	assert.Equal(t, []string{"kafka.txt", "kafka.txt (2)", "kafka.txt (3)"}, p.fileNames())
	assert.Empty(t, p.Running.Replaced)
}

// All brokers have the same replicas, so nothing shows whose listing it is.
func TestTheMeasuredDiskHasTheFirstBar(t *testing.T) {
	t.Parallel()
	var partitions []string
	for id := range 20 {
		partitions = append(partitions, fmt.Sprint("a-", id))
	}
	for _, id := range []string{"", "node.id=2\n"} {
		p := openFiles(t, textFile("", id+dfOf("$", 86)+"$ ls -lR --full-time /d1\n"+listingOf(20, 4)))
		p.Running.Add(listedDirs("sizes", partitions...))
		v := scanned(p, view.RunningPanel)
		require.NotEmpty(t, v.Dirs, id)
		assert.Contains(t, plain(v.Dirs[0].Used), "86 %", id)
		assert.Equal(t, v.Dirs[0].Name, v.Selected, id)
	}
}

func TestEachColourOfTheLegendHasOneMeaning(t *testing.T) {
	t.Parallel()
	onlyDf := dfOf("ops@kafka-1:~$", 70)
	partial := dfOf("ops@kafka-2:~$", 80) + "ops@kafka-2:~$ du -sh /d1/* | head -2\n38G\t/d1/a-0\n38G\t/d1/a-1\n"
	complete := dfOf("ops@kafka-3:~$", 90) + "ops@kafka-3:~$ ls -lR --full-time /d1\n" + listingOf(10, 4)
	for _, text := range []string{onlyDf + partial, onlyDf + complete, onlyDf + partial + complete} {
		labels := map[string]string{}
		p := openFiles(t, textFile("", text))
		p.engine.ReadAll = readAll
		legend := scanned(p, view.RunningPanel).Legend
		for _, item := range legend {
			assert.Empty(t, labels[item.Swatch], item.Label)
			labels[item.Swatch] = item.Label
		}
		assert.True(t, slices.ContainsFunc(legend, func(item view.LegendItem) bool { return item.Label == "Not listed" }), text)
	}
}

func TestOnlyADiskThatFitsHasRoom(t *testing.T) {
	t.Parallel()
	assert.False(t, scanned(openRunning(t), view.RunningPanel).HasRoom, "it fills up")
	assert.False(t, scanned(openFiles(t, textFile("", dfOf("$", 30))), view.RunningPanel).HasRoom, "it has no forecast")

	p := openRunning(t, checkFiles+"running-cluster-a.topics.txt", checkFiles+"running-cluster-a.log-dirs.txt")
	for topic, rate := range map[string]string{"orders": "1.79MB/s", "clicks": "4.86MB/s", "ledger": "1kB/s"} {
		p.whatIf(topic+":topic.produce", rate)
	}
	for disk, hasRoom := range map[string]bool{"2TB": false, "20TB": true} {
		p.whatIf("disk", disk)
		assert.Equal(t, hasRoom, scanned(p, view.RunningPanel).HasRoom, disk)
	}
}
