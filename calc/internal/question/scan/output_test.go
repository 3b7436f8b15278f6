package scan_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

var update = flag.Bool("update", false, "rewrite the expected output in testdata")

func golden(t *testing.T, name string, got []byte) {
	if *update {
		require.NoError(t, os.WriteFile("testdata/"+name, got, 0o644))
	}
	want, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	assert.Equal(t, string(want), string(got), name)
}

func TestExample(t *testing.T) {
	golden(t, "../../../../../docs/examples/snapshot.json", example().file().Data)
	golden(t, "../../../../../app/internal/view/example-snapshot.json", example().file().Data)
	r := example().free(t, 200*GiB, "")
	golden(t, "example.txt", r.DetailedText())
	golden(t, "first-screen.txt", example().scan(t).Text())
	golden(t, "example.md", r.Markdown())
}

func TestTextFitsATerminal(t *testing.T) {
	testsize.Slow(t)
	long := example()
	long.Topics[0].Name, long.Brokers[1].LogDirs[0].Path = strings.Repeat("orders.", 7), "/var/lib/kafka/data-0/kafka-log1"
	for _, files := range [][]inventory.Source{{long.file()}, read(t, scanned), read(t, recorded+"*"), read(t, recorded+"ls-1.txt")} {
		for line := range strings.Lines(string(ask(t, answer.Scan{}, files).Text())) {
			assert.LessOrEqual(t, utf8.RuneCountInString(line), 81, line)
		}
	}
}

func TestLongPathsKeepOneLinePerRow(t *testing.T) {
	c := example()
	for _, b := range c.Brokers {
		for k := range b.LogDirs {
			b.LogDirs[k].Path = fmt.Sprintf("/var/lib/kafka/data-%d/kafka-log%d", k, b.ID)
		}
	}
	assert.Regexp(t, `(?m)^  2 …/data-0/kafka-log2  █`, string(c.scan(t).Text()))
	assert.Contains(t, string(c.scan(t).DetailedText()), "\n2 /var/lib/kafka/data-0/kafka-log2")
}

func TestNamesStayTextInCommands(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("SKIPPED: needs a shell")
	}
	const hostile = `a b'; echo "$(id)" >x; \ ` + "`id` | --y"
	c := newCluster(1, 2, TiB).add(topic{name: hostile, rate: 1e5, age: 7 * day, history: true})
	c.BootstrapServer, c.Brokers[0].LogDirs[1].Path = hostile, hostile
	r := ask(t, answer.Scan{Free: GiB, CommandConfig: hostile}, []inventory.Source{c.file()})
	require.Len(t, r.Free, 2)

	// The commands as the text wraps them, with tools that print their arguments.
	printing := strings.NewReplacer("kafka-configs.sh", "printf '%s\\n'", "kafka-reassign-partitions.sh", "printf '%s\\n'")
	script := printing.Replace(strings.Join(printedBlock.FindAllString(string(r.Text()), -1), ""))
	shell := exec.Command("sh", "-ec", script)
	shell.Dir = t.TempDir()
	out, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.Equal(t, 18, strings.Count(string(out), "\n"+hostile+"\n"), "%s", out)
	var plan struct {
		Partitions []struct {
			Topic   string
			LogDirs []string `json:"log_dirs"`
		}
	}
	data, err := os.ReadFile(shell.Dir + "/move.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &plan))
	assert.Equal(t, []string{hostile, hostile}, append(plan.Partitions[0].LogDirs, plan.Partitions[0].Topic))
}

func TestEveryJSONFieldIsDocumented(t *testing.T) {
	docs, err := os.ReadFile("../../../../docs/json/output.md")
	require.NoError(t, err)
	data, err := example().free(t, 200*GiB, "").JSON()
	require.NoError(t, err)
	for _, field := range regexp.MustCompile(`(?m)^ *"(\w+)":`).FindAllSubmatch(data, -1) {
		assert.True(t, bytes.Contains(docs, []byte("`"+string(field[1])+"`")), "%s", field[1])
	}
}

// answerAll asks everything about a file. Any result or error is fine, but no crash and no endless simulation.
func answerAll(t *testing.T, data []byte) {
	a, err := answer.Ask(t.Context(), load([]inventory.Source{{Data: data}}), answer.Scan{Free: units.MiB})
	for _, format := range []answer.Format{answer.Text, answer.Markdown, answer.JSON} {
		if err == nil {
			require.NoError(t, a.Write(io.Discard, format))
		}
	}
}

func TestExtremeNumbers(t *testing.T) {
	testsize.Slow(t)
	c := newCluster(2, 1, TiB).add(topic{name: "a", replicas: 2, rate: 1e5, age: 8 * day,
		config: "retention.ms=1d segment.ms=1h retention.bytes=1TB file.delete.delay.ms=1s"})
	c.add(topic{name: "b", rate: 1e5, age: day,
		config: "cleanup.policy=compact,delete min.compaction.lag.ms=1 max.compaction.lag.ms=1d", edit: compactedTo(GiB)})
	c.add(topic{name: "c", rate: 1e5, age: day, config: "remote.storage.enable=true local.retention.ms=1h", edit: futureRecord(day)})
	c.BrokerDefaults["log.retention.check.interval.ms"], c.BrokerDefaults["log.cleaner.backoff.ms"] = "1000", "1000"
	observed, err := observe.Split(read(t, recorded+"*"), nil).Scan(nil, inventory.Options{}, nil, false)
	require.NoError(t, err)
	listed := observed.Cluster.Snapshot
	listed.Topics = slices.DeleteFunc(listed.Topics,
		func(t snapshot.Topic) bool { return t.Name != "compacted" && t.Name != "future-clock" })
	extremes := []int64{-1, 0, 1, 2, 1 << 31, 1 << 45, 1 << 61, math.MaxInt64}
	random := rand.New(rand.NewPCG(7, 8))
	for _, data := range [][]byte{c.file().Data, listed.JSON()} {
		numbers := regexp.MustCompile(`\b\d{2,}\b`).FindAllIndex(data, -1)
		for range 100 {
			changed := data
			for _, i := range slices.Backward(slices.Compact(slices.Sorted(slices.Values([]int{random.IntN(len(numbers)),
				random.IntN(len(numbers))})))) {
				changed = slices.Concat(changed[:numbers[i][0]], fmt.Append(nil, extremes[random.IntN(len(extremes))]),
					changed[numbers[i][1]:])
			}
			answerAll(t, changed)
		}
	}
}

func FuzzScan(f *testing.F) {
	f.Add(newCluster(2, 2, TiB).add(topic{name: "t", replicas: 2, rate: 1e5, age: 8 * day}).file().Data)
	f.Add(read(f, "../../model/snapshot/testdata/collected.json")[0].Data)
	f.Fuzz(answerAll)
}
