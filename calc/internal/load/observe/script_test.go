package observe

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

func savedScript(t *testing.T, name string) string {
	data, err := os.ReadFile("testdata/collected/" + name + ".txt")
	require.NoError(t, err)
	return string(data)
}

func scanTexts(texts ...string) (Observation, error) {
	var sources []inventory.Source
	for i, text := range texts {
		sources = append(sources, source(fmt.Sprintf("%c.txt", 'a'+i), text))
	}
	return Split(sources, nil).Scan(nil, inventory.Options{}, nil, false)
}

func mustScan(t *testing.T, texts ...string) Observation {
	t.Helper()
	o, err := scanTexts(texts...)
	require.NoError(t, err)
	return o
}

// replaced returns a text in which each of some strings, which must occur, is replaced by the next one.
func replaced(t *testing.T, text string, pairs ...string) string {
	t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		require.Contains(t, text, pair[0])
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	return text
}

func TestSavedOutputsOfTheScript(t *testing.T) {
	const first, linked = "/srv/kafka/data", "/var/lib/kafka logs"
	denied := func(step Step, subject string) Failure {
		return Failure{step, subject, PermissionDenied, "Permission denied"}
	}
	gcLog := []OpenFile{{Path: "/srv/kafka/logs/gc.log", Mount: "/srv/kafka", Bytes: 30 * units.MiB, PID: 203}}
	for name, want := range map[string]struct {
		dir, mount string
		usedKiB    units.Bytes
		isComplete bool
		replicas   int
		steps      []Step
		open       []OpenFile
	}{
		"first-running":   {first, "/srv/kafka", 307445, true, 3, nil, gcLog},
		"first-stopped":   {first, "/srv/kafka", 369176, true, 3, []Step{ToolsStep, ToolsStep}, gcLog},
		"first-no-rights": {first, "/srv/kafka", 307454, false, 3, []Step{DuStep, DuStep, ListingStep, OpenFilesStep}, nil},
		"running":         {linked, "/mnt/volume", 162560, true, 1, []Step{OpenFilesStep}, []OpenFile{{"/mnt/volume/gc.log", "/mnt/volume", 130 * units.MiB, 357, "sleep"}}},
		"stopped":         {linked, "/mnt/volume", 171296, true, 1, []Step{OpenFilesStep, ToolsStep, ToolsStep}, nil},
		"no-rights":       {linked, "/mnt/volume", 162564, false, 1, []Step{DuStep, ListingStep, OpenFilesStep}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			o := mustScan(t, savedScript(t, name))
			require.Len(t, o.Collected, 1)
			require.Len(t, o.Cluster.Brokers, 1)
			c, broker := o.Collected[0], o.Cluster.Brokers[0]
			require.Len(t, broker.LogDirs, 1)
			dir := broker.LogDirs[0]
			assert.Equal(t, []any{int32(1), int32(1), true, want.isComplete, false}, []any{broker.ID, c.Broker, c.HasEnd, c.IsComplete, c.IsOutdated})
			assert.Equal(t, []any{want.dir, want.mount, want.usedKiB * units.KiB, want.isComplete}, []any{dir.Path, dir.Mount, *dir.Used, dir.Listed})
			assert.Equal(t, want.open, c.Open)
			var steps []Step
			for _, f := range c.Failures {
				steps = append(steps, f.Step)
			}
			assert.Equal(t, want.steps, steps)
			replicas := 0
			for _, topic := range o.Cluster.Topics {
				for _, p := range topic.Partitions {
					replicas += len(p.Logs)
				}
			}
			assert.Equal(t, want.replicas, replicas)
			if want.isComplete {
				assert.Empty(t, o.Inventory.Warnings)
			} else {
				assert.Contains(t, c.Failures, denied(ListingStep, want.dir))
			}
		})
	}

	o := mustScan(t, savedScript(t, "first-stopped"))
	assert.Equal(t, "kafka-1", o.Collected[0].Host)
	assert.Equal(t, units.Millis(1798661974000), o.Collected[0].TakenAt)
	assert.Equal(t, Failure{ToolsStep, "kafka-topics", BrokerNotRunning, "no running broker found"}, o.Collected[0].Failures[0])
	assert.Equal(t, SkippedAfterFailure, o.Collected[0].Failures[1].Reason)
	assert.Contains(t, o.Cluster.Brokers[0].Other, snapshot.Entry{Name: "/srv/kafka/backup-2026-12-01", Kind: snapshot.KindTotal, Bytes: 40961 * units.KiB})
	assert.Len(t, o.Cluster.Topics, 2, "a row of du is no replica")
	require.Len(t, o.Others, 1, "the volume of metadata.log.dir")
	assert.Equal(t, "/srv/meta", o.Others[0].Mount)
}

func TestScriptOutputInOtherShapes(t *testing.T) {
	for _, name := range []string{"first-running", "first-stopped", "running", "no-rights"} {
		text := savedScript(t, name)
		wide := []byte{0xff, 0xfe}
		for _, code := range utf16.Encode([]rune(strings.ReplaceAll(text, "\n", "\r\n"))) {
			wide = binary.LittleEndian.AppendUint16(wide, code)
		}
		var twice strings.Builder
		for line := range strings.Lines(text) {
			if twice.WriteString(line); strings.HasPrefix(line, "# failed:") {
				twice.WriteString(line)
			}
		}
		want := mustScan(t, text)
		for shape, other := range map[string]string{
			"CRLF": strings.ReplaceAll(text, "\n", "\r\n"), "BOM": "\ufeff" + text, "UTF-16": string(wide), "failures twice": twice.String(),
			"banner":     "Authorized uses only.\n  Usage of /:   45.2% of 19.20GB   Users logged in: 0\n" + text,
			"terminal":   "me@laptop:~$ ssh kafka-1 sudo sh < collect.sh\n[sudo] password for me: " + text + "Connection to kafka-1 closed.\nme@laptop:~$ ",
			"fence":      "```\n" + text + "```\n",
			"no newline": strings.TrimSpace(text),
		} {
			got := mustScan(t, other)
			got.Collected[0].Output = 0
			assert.Equal(t, want.Collected, got.Collected, "%s, %s", name, shape)
			assert.Equal(t, string(want.Cluster.JSON()), string(got.Cluster.JSON()), "%s, %s", name, shape)
			assert.Equal(t, want.Inventory.Warnings, got.Inventory.Warnings, "%s, %s", name, shape)
		}
	}
}

func TestScriptOutputThatIsNotWhole(t *testing.T) {
	text := savedScript(t, "first-running")
	_, err := scanTexts(replaced(t, text, "collect/1", "collect/2"), text)
	assert.ErrorContains(t, err, "a.txt: the output of collect.sh has the format partsize-collect/2, but this release reads only partsize-collect/1; use a newer Partsize")

	_, err = scanTexts("# partsize-collect/1\n== kafka-1\n# failed: properties file: not found; use sudo\n")
	assert.ErrorContains(t, err, "collect.sh has failed at the properties file: not found; use sudo")

	o := mustScan(t, replaced(t, text, "# From", "# failed: quotas: error\n# From"))
	assert.Equal(t, []Failure{{OtherStep, "quotas", OtherReason, "error"}}, o.Collected[0].Failures)
	assert.False(t, o.Collected[0].IsComplete)

	o = mustScan(t, text[strings.Index(text, "Filesystem"):])
	assert.True(t, slices.ContainsFunc(o.Outputs, func(o inventory.Output) bool { return o.Withholds && strings.Contains(o.Detail, "start") }))

	// The settings and the configs count only if all of them are there.
	o = mustScan(t, text[:strings.Index(text, "log.retention.hours=120")+len("log.retention.hours=12")])
	assert.Nil(t, o.Cluster.BrokerDefaults)
	o = mustScan(t, text[:strings.Index(text, "  retention.ms=432000000")+len("  retention.ms=4320")])
	assert.Equal(t, "432000000", o.Cluster.TopicConfig(o.Cluster.Topic("orders"))["retention.ms"])

	// A file that is cut off in the middle of a line takes nothing from the next one.
	other := replaced(t, text, "node.id=1", "node.id=2", "== kafka-1", "== kafka-2")
	o = mustScan(t, other[:strings.Index(other, "2428749")+3]+text)
	require.Len(t, o.Collected, 2)
	assert.Equal(t, []bool{true, false}, []bool{o.Collected[0].IsComplete, o.Collected[1].HasEnd})
	assert.False(t, slices.ContainsFunc(o.Cluster.Topic("orders").Partitions[0].Logs, func(l snapshot.Log) bool { return l.Broker == 2 }))
}

func TestScriptOutputWithASecondLogDir(t *testing.T) {
	withDir := func(name, lines string) string {
		return replaced(t, savedScript(t, "first-running"), "# open:", lines+"# open:", "log.dirs=/srv/kafka/data", "log.dirs=/srv/kafka/data,"+name)
	}
	empty := withDir("/srv/meta/new/", "node.id=1\n/srv/meta/new/:\ntotal 1\n-rw-r--r-- 1 kafka kafka 122 2026-12-30 19:55:13.981337302 +0000 meta.properties\n\n")
	for text, want := range map[string][]bool{
		empty: {true, true},
		withDir("/srv/meta/new", "# failed: ls /srv/meta/new: Input/output error\n"): {true, false},
		// The first volume may hold more replicas: behind a link, or in a directory after the cut.
		withDir("/data", "# failed: ls /data: Permission denied\n"): {false, false},
		empty[:strings.Index(empty, "# From")]:                      {false, false},
	} {
		var listed []bool
		for _, dir := range mustScan(t, text).Cluster.Brokers[0].LogDirs {
			listed = append(listed, dir.Listed)
		}
		assert.Equal(t, want, listed)
	}
}

func TestScriptOutputWithATieredTopic(t *testing.T) {
	o := mustScan(t, replaced(t, savedScript(t, "first-running"), "remote.storage.enable=false", "remote.storage.enable=true",
		"Configs: ", "Configs: remote.storage.enable=true,"))
	notices, problems := o.Inventory.Review(inventory.Use{Parts: inventory.BrokerSettings | inventory.Topics | inventory.Sizes})
	assert.Empty(t, notices)
	assert.Empty(t, problems)
}

func TestPasteCompletesAFailedListing(t *testing.T) {
	whole := savedScript(t, "first-running")
	listing := "root@kafka-1:~# ls -lR --full-time /srv/kafka/data/\n" + whole[strings.Index(whole, "/srv/kafka/data/:"):strings.Index(whole, "# open")]
	o := mustScan(t, listing, savedScript(t, "first-no-rights"))
	require.Len(t, o.Cluster.Brokers, 1)
	assert.True(t, o.Cluster.Brokers[0].LogDirs[0].Listed)
	assert.NotNil(t, o.Cluster.Brokers[0].LogDirs[0].Total)
}

func TestOpenFilesCountOnce(t *testing.T) {
	const line = "# open: 31457280 bytes, /proc/203/fd/3, /srv/kafka/logs/gc.log (deleted)\n"
	o := mustScan(t, replaced(t, savedScript(t, "first-running"), line, line+
		"# open: 31457999 bytes, /proc/204/fd/1, /srv/kafka/logs/gc.log (deleted)\n"+
		"# open: 20000000 bytes, /proc/203/fd/4, /srv/kafka/logs/gc.log (deleted)\n"+
		"# open: 11000000 bytes, /proc/9/fd/5 (my java), /srv/meta/a, b (1).out (deleted)\n"+
		"# open: 99000000 bytes, /proc/9/fd/6, /var/log/syslog (deleted)\n"))
	assert.Equal(t, []OpenFile{
		{"/srv/kafka/logs/gc.log", "/srv/kafka", 31457280, 203, ""}, {"/srv/kafka/logs/gc.log", "/srv/kafka", 20000000, 203, ""},
		{"/srv/meta/a, b (1).out", "/srv/meta", 11000000, 9, "my java"}, {"/var/log/syslog", "", 99000000, 9, ""},
	}, o.Collected[0].Open)
}

func TestPastedDfBesideTheScript(t *testing.T) {
	text := savedScript(t, "first-running") // at 84 %
	df := func(used, percent int) string {
		return fmt.Sprintf("ops@kafka-1:~$ df -Pk\n/dev/loop0 373358 %d %d %d%% /srv/kafka\n/dev/sdc 1000000 970000 30000 97%% /backup\n", used, 369262-used, percent)
	}
	same, fuller, emptier := df(307445, 84), df(360000, 98), df(100000, 28)
	for name, want := range map[string]struct {
		texts                  []string
		isOutdated, isDisputed bool
	}{
		"same": {[]string{text, same}, false, false}, "fuller": {[]string{fuller, text}, true, true}, "fuller above": {[]string{fuller + text}, false, true},
		"emptier": {[]string{text, emptier}, false, false}, "emptier below": {[]string{text + emptier}, true, false},
	} {
		o := mustScan(t, want.texts...)
		assert.Equal(t, want.isOutdated, o.Collected[0].IsOutdated, name)
		assert.Equal(t, want.isDisputed, o.Disputed != nil, name)
		assert.Equal(t, name == "same", len(o.Inventory.Warnings) == 0, name)
		assert.Equal(t, 307445*units.KiB, *o.Cluster.Brokers[0].LogDirs[0].Used, name)
		assert.True(t, slices.ContainsFunc(o.Others, func(v OtherVolume) bool { return v.Mount == "/backup" && v.Broker == 1 }), name)
	}
}

func TestScriptOutputInASavedPlan(t *testing.T) {
	for _, name := range []string{"first-running", "first-stopped", "running", "stopped", "no-rights"} {
		files := Split([]inventory.Source{source("a.txt", savedScript(t, name))}, nil)
		want := files.Inventory(inventory.Options{}, inventory.Read)
		require.NoError(t, want.Err())
		extracts, err := files.Extracts(inventory.Options{}, inventory.Read)
		require.NoError(t, err)
		got := Split(extracts, nil).Inventory(inventory.Options{}, inventory.Read)
		require.NoError(t, got.Err())
		require.Len(t, want.LogDirs, 1, name)
		assert.Equal(t, want.LogDirs, got.LogDirs, name)
		assert.Equal(t, want.Sizes, got.Sizes, name)
	}
}

func TestReportedRacksAndCordonsStayInASavedPlan(t *testing.T) {
	const end = "# partsize-collect end"
	old := replaced(t, savedScript(t, "running"), end, "# broker 1: cordoned.log.dirs=*\n# broker 2: broker.rack=b\n"+end)
	text := replaced(t, savedScript(t, "running"), "# 2026-12-30 ", "# 2026-12-31 ", "node.id=1", "node.id=3",
		end, "# broker 1: broker.rack=null\n# broker 1: cordoned.log.dirs=\n# broker 3: cordoned.log.dirs=*\n"+end)
	files := Split([]inventory.Source{source("a.txt", text), source("b.txt", old)}, nil)
	extracts, err := files.Extracts(inventory.Options{}, inventory.Read)
	require.NoError(t, err)
	for _, read := range []*Files{files, Split(extracts, nil)} {
		inv := read.Inventory(inventory.Options{}, inventory.Read)
		require.NoError(t, inv.Err())
		assert.Equal(t, map[int32]string{1: "", 2: "b"}, cluster.ReportedRacks(inv))
		assert.Len(t, inv.Cordons, 1, "the newer output shows that broker 1 is open again")
		assert.Equal(t, "*", inv.Cordons[3].Value)
	}
}

func TestANewerIncompleteFileOfABroker(t *testing.T) {
	old := savedScript(t, "running")
	later := func(name string, pairs ...string) string {
		return replaced(t, savedScript(t, name), append(pairs, "# 2026-12-30 ", "# 2026-12-31 ")...)
	}
	const ids, denied, broken = "node.id=1\ncluster.id", "# failed: ls /x: Permission denied\n", "# failed: ls /x: Input/output error\n"
	unlimited := []string{"Configs: min.insync.replicas=1", "Configs: retention.ms=-1", ids, denied + ids,
		" retention.ms=604800000 sensitive=false synonyms={}", " retention.ms=-1 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=-1}"}
	whole := later("running", unlimited...)
	withoutConfigs := whole[:strings.Index(whole, "All configs")] + "# failed: kafka-configs: timed out\n# partsize-collect end\n"
	for name, c := range map[string]struct {
		text, retention       string
		isComplete, noProcess bool
	}{
		"missing rights":    {later("running", ids, denied+ids), "604800000", true, false},
		"a new override":    {whole, "-1", true, false},
		"only kafka-topics": {withoutConfigs, "-1", true, false},
		"a new default":     {later("running", ids, denied+ids, "log.dirs=", "log.retention.ms=-1\nlog.dirs="), "-1", true, false},
		"a failed disk":     {later("running", ids, broken+ids), "604800000", false, false},
		"a stopped broker":  {later("stopped", ids, denied+ids), "", false, true},
	} {
		for _, texts := range [][]string{{old, c.text}, {c.text, old}} {
			o := mustScan(t, texts...)
			require.Len(t, o.Collected, 1, name)
			assert.Equal(t, []bool{c.isComplete, c.noProcess}, []bool{o.Collected[0].IsComplete, o.Collected[0].NoProcess}, name)
			if c.retention != "" {
				assert.Equal(t, c.retention, cmp.Or(o.Cluster.Topics[0].Config["retention.ms"], o.Cluster.TopicDefaults["retention.ms"]), name)
			}
		}
	}
}

func TestInodesOfAnOlderFileDoNotCount(t *testing.T) {
	text := savedScript(t, "running")
	old := replaced(t, text, "# 2026-12-30 ", "# 2026-12-29 ", "95% /mnt/volume\n", "95% /mnt/volume\n# inodes: 100% used on /mnt/volume\n")
	assert.NotEmpty(t, mustScan(t, old).Inventory.Warnings)
	assert.Empty(t, mustScan(t, old, text).Inventory.Warnings)
}

func TestRotatedOpenFilesOfOneSize(t *testing.T) {
	const line = "# open: 136314880 bytes, /proc/357/fd/3 (sleep), /mnt/volume/gc.log (deleted)\n"
	o := mustScan(t, replaced(t, savedScript(t, "running"), line, line+strings.Replace(line, "fd/3", "fd/4", 1)))
	assert.Len(t, o.Collected[0].Open, 2)
}

func TestScriptOutputWithOneDiskMountedTwice(t *testing.T) {
	const row = "/dev/loop0          175392 162560      8736      95% /mnt/volume\n"
	const second = "node.id=1\n/d2/:\ntotal 4\n-rw-r--r-- 1 root root 122 2026-12-30 21:16:29.097805454 +0000 meta.properties\n\n"
	for device, volumes := range map[string]int{"/dev/loop0": 1, "/dev/loop1": 2} {
		o := mustScan(t, replaced(t, savedScript(t, "running"), row, row+device+" 175392 162564 8732 95% /d2\n",
			"# failed: open", second+"# failed: open", "log.dirs=", "log.dirs=/d2,"))
		assert.Len(t, o.Cluster.Volumes, volumes, device)
		assert.True(t, o.Collected[0].IsComplete, device)
		assert.Empty(t, o.Others, device)
	}
}

func TestASavedPlanKeepsTheDoubtsAboutScriptOutputs(t *testing.T) {
	reopened := func(texts ...string) *inventory.Inventory {
		var sources []inventory.Source
		for i, text := range texts {
			sources = append(sources, source(fmt.Sprint(i), text))
		}
		for range 2 { // a plan can be saved again
			var err error
			sources, err = Split(sources, nil).Extracts(inventory.Options{}, inventory.Read)
			require.NoError(t, err)
		}
		inv := Split(sources, nil).Inventory(inventory.Options{}, inventory.Read)
		require.NoError(t, inv.Err())
		return inv
	}
	running, stopped := savedScript(t, "running"), savedScript(t, "stopped")
	longer := replaced(t, stopped, "node.id=1", "node.id=2", "== vm", "== vm2", "log.dirs=", "log.retention.hours=1000\nlog.dirs=")
	for _, first := range []string{running, stopped} {
		inv := reopened(first, longer)
		assert.Equal(t, "log.retention.hours=1000\n", string(propertiesOf(inv.Broker)))
	}
	assert.Empty(t, reopened(running).Warnings)
	for _, text := range []string{savedScript(t, "no-rights"), running[:900]} {
		warnings := reopened(text).Warnings
		require.Len(t, warnings, 1)
		assert.Equal(t, kafkaconf.Incomplete, warnings[0].Effect)
	}
}
