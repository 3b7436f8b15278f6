package cluster

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

func pairs(settings string) (all conf.Edits) {
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		all = append(all, conf.ReadEdit(key, value))
	}
	return all
}

// load simulates settings and file contents, and returns all warnings as one text.
func load(t *testing.T, settings string, files ...string) (*Result, string) {
	t.Helper()
	in := Input{Settings: pairs(settings)}
	for i, text := range files {
		in.Files = append(in.Files, File{fmt.Sprint("file", i), []byte(text)})
	}
	d, warnings, err := Load(in)
	require.NoError(t, err)
	r, err := Run(d, nil)
	require.NoError(t, err)
	return r, strings.Join(append(warnings, r.Warnings...), "\n")
}

func peak(r *Result) float64 {
	_, most := r.Cluster.Peak()
	return float64(most)
}

func assumedKeys(r *Result) string {
	return strings.Join(convert(r.Assumed, func(a core.Assumption) string { return a.Key }), " ")
}

const daySeconds = 86_400.0

const listing = "Topic: t\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: \n" +
	"\tTopic: t\tPartition: 0\tLeader: 4\tReplicas: 4,5\tIsr: 4,5\n\tTopic: t\tPartition: 1\tLeader: 5\tReplicas: 5,6\tIsr: 5,6\n"

func TestBrokerConfigApplies(t *testing.T) {
	t.Parallel()
	const config = "log.retention.hours=24\nnum.partitions=4\ndefault.replication.factor=3\nlog.dirs=/x,/y\n"
	r, warnings := load(t, "", config, describe(`{"name":"t","produce":"1MB/s"},{"name":"u","partitions":1,"replication.factor":1}`, ""))
	assert.Equal(t, 4*3+1, r.Replicas)
	assert.InEpsilon(t, 3*(1e6*daySeconds+4*1.07e9), peak(r), 0.01)
	assert.Contains(t, warnings, "log.dirs", "the description has its own log directories")

	r, warnings = load(t, "topic.produce=1MB/s brokers=4 disk=2TB", config)
	assert.Empty(t, warnings)
	require.Len(t, r.Dirs, 8)
	assert.Equal(t, placement.DirSpec{Path: "/y", Size: 1e12}, placement.DirSpec{Path: r.Dirs[1].Path, Size: r.Dirs[1].Size})
	assert.Empty(t, r.Assumed)
}

func TestPrecedence(t *testing.T) {
	t.Parallel()
	const config = "log.retention.hours=24\n"
	for _, c := range []struct {
		settings, topic, more string
		days                  float64
		warning               string
	}{
		{"", "", "", 1, ""},
		{"", "", `,"settings":{"retention.ms":"2d"}`, 2, "log.retention.hours=24 is not used"},
		{"", `,"settings":{"retention.ms":"3d"}`, "", 3, ""},
		{"retention.ms=4d", `,"settings":{"retention.ms":"3d"}`, "", 4, ""},
		{"t:retention.ms=5d retention.ms=4d", "", "", 5, ""},
		{"", `,"settings":{"disk":"1TB"}`, "", 1, "disk=1TB is not used"},
	} {
		r, warnings := load(t, c.settings, config, describe(`{"name":"t","produce":"1MB/s"`+c.topic+`}`, c.more))
		assert.InEpsilon(t, 1e6*daySeconds*c.days, peak(r), 0.025, c)
		assert.Contains(t, warnings, c.warning)
		assert.Equal(t, c.warning == "", warnings == "", warnings)
	}
}

func TestBrokersFromATopicListing(t *testing.T) {
	t.Parallel()
	r, _ := load(t, "topic.produce=2MB/s disk=10TB", listing)
	assert.Equal(t, []int32{4, 5, 6}, convert(r.Brokers, func(b Broker) int32 { return b.ID }))
	assert.Equal(t, 2*r.Dirs[0].Rate(), r.Dirs[1].Rate(), "broker 5 has both partitions")
	assert.Contains(t, assumedKeys(r), "retention.ms", "kafka-topics.sh does not print the broker's default")
	assert.Contains(t, r.Sentence(), "assuming retention.ms=7d")
}

func TestAssumptions(t *testing.T) {
	t.Parallel()
	const all = "topic.produce=1MB/s partitions=3 replication.factor=3 retention.ms=1d brokers=3 disk=1TB "
	for settings, want := range map[string]string{
		all:                         "",
		"topic.produce=1MB/s":       "partitions replication.factor retention.ms brokers disk",
		all + "topic.produce=100/s": "record.value",
		all + "disk=10GB":           "disk.sparse.files",
		all + "retention.ms=-1":     "horizon",
		all + "produce.growth=5%":   "horizon",
		"partitions=3 replication.factor=3 brokers=3 disk=1TB": "topic.produce retention.ms",
	} {
		r, _ := load(t, settings)
		assert.Equal(t, want, assumedKeys(r), settings)
	}
}

func TestAutomaticHorizon(t *testing.T) {
	t.Parallel()
	open := func(topics, more string) *Result {
		return run(t, strings.Replace(strings.Replace(describe(topics, more), `"horizon":"10d",`, "", 1), "100GiB", "10TB", 1))
	}
	const week = `{"name":"w","produce":"1MB/s"}`
	assert.Equal(t, 30*units.Day, open(week, "").Horizon)

	year := open(week+`,{"name":"y","produce":"100kB/s","settings":{"retention.ms":"365d"}}`, "")
	assert.InEpsilon(t, 1e6*7*daySeconds+1e5*365*daySeconds, peak(year), 0.01)
	assert.InEpsilon(t, peak(year), float64(year.Cluster.Low[len(year.Cluster.Low)-1]), 0.01, "the short topic stays until the end")
	assert.Empty(t, year.Growing)

	assert.InEpsilon(t, 2e6*7*daySeconds, peak(open(week, `,"steps":[{"at":"28d","traffic":2}]`)), 0.01, "a step needs a retention time to settle")
	assert.InEpsilon(t, 2e6*7*daySeconds, peak(open(week, `,"steps":[{"at":"90d","create":{"name":"n","produce":"1MB/s"}}]`)), 0.01)
	assert.Len(t, open(week, `,"steps":[{"at":"90d","lose_broker":1}]`).Changes, 1)

	forever := open(`{"name":"f","produce":"1MB/s","settings":{"retention.ms":-1}}`, "")
	assert.True(t, forever.Full(), "10 TB are full after 116 days")
	short := run(t, strings.Replace(describe(`{"name":"y","produce":"1kB/s","settings":{"retention.ms":"365d"}}`, ""), "10d", "20d", 1))
	assert.Equal(t, 20*units.Day, short.Horizon)
	assert.Contains(t, short.Sentence(), "still growing")
}

func TestRatesInRecords(t *testing.T) {
	t.Parallel()
	r := run(t, describe(`{"name":"t","partitions":4,"produce":"400/s","skew":"zipf","settings":{"record.value":100,"batch.records":1,"retention.ms":-1}}`,
		`,"steps":[{"at":"5d","traffic":2}]`))
	assert.InEpsilon(t, 400*170*15*daySeconds, peak(r), 0.01, "a batch of one record has 170 bytes")
	var rate units.ByteRate
	for _, d := range r.Dirs {
		rate += d.Rate()
	}
	assert.InDelta(t, 400*170, int64(rate), 4)
}

func TestApparentSizeWithoutSparseFiles(t *testing.T) {
	t.Parallel()
	r, _ := load(t, "partitions=100 brokers=1 disk=1GB topic.produce=1B/s disk.sparse.files=false")
	assert.True(t, r.Full(), "each partition preallocates 20 MiB of indexes")
}

func TestCompactedTopic(t *testing.T) {
	t.Parallel()
	r, _ := load(t, "topic.produce=1MB/s brokers=1 cleanup.policy=compact record.keys=1000000")
	assert.Less(t, peak(r), 5e9, "about 1 GB of live data, a dirty part and the cleaner's copy")
	assert.Empty(t, r.Growing)
}

// At 12,376 B/s, topic a rises by one segment in the last quarter of its simulation, and then stays there.
func TestOneLateStepOfACompactedLogIsNoGrowth(t *testing.T) {
	t.Parallel()
	growing := func(rate int, retention, keys string) []string {
		r, _ := load(t, "brokers=12 replication.factor=3", fmt.Sprintf("topic,topic.produce,partitions,retention.ms,cleanup.policy,record.keys\n"+
			"a,%dB/s,48,%s,\"compact,delete\",%s\nb,84kB/s,6,365d,,\n", rate, retention, keys))
		return r.Growing
	}
	for rate := 12_370; rate <= 12_380; rate++ {
		assert.Empty(t, growing(rate, "7d", "1000000"), rate)
	}
	assert.Equal(t, []string{"a"}, growing(12_376, "-1", ""), "nothing limits its keys")
}

// Nothing that only changes where replicas are may raise the cluster's peak.
func TestMovedReplicasCountOnce(t *testing.T) {
	t.Parallel()
	const topic = `{"name":"t","assignment":[[1,2],[2,3],[3,1]],"produce":"3MB/s","settings":{"retention.ms":"1d"}}`
	racked := func(steps string) *Result {
		return run(t, strings.Replace(describe(topic, steps), `"count":3`, `"count":3,"racks":["a","b","c"]`, 1))
	}
	before := racked("")
	for _, step := range []string{`"lose_broker":2`, `"lose_broker":2,"throttle":"9MB/s"`, `"lose_rack":"c"`, `"reassign":"t-0","to":[1,3]`} {
		after := racked(`,"steps":[{"at":"121h",` + step + `}]`)
		assert.Equal(t, before.Cluster, after.Cluster, step)
		assert.Len(t, after.Copies, 1)
	}
	for _, dir := range []string{"/a", "/b"} {
		moved := racked(`,"steps":[{"at":"121h","move":"t-0","broker":1,"dir":"` + dir + `"}]`)
		assert.Equal(t, before.Brokers[0].Course, moved.Brokers[0].Course)
	}
}

// Each suggested move is accepted as a step, and lowers the usage of the fuller of its two directories.
func TestSuggestedMovesHelp(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text := fmt.Sprintf(`{"format":"partsize-cluster/1","horizon":"4d","internal":false,"brokers":[{"log.dirs":"/a,/b","size":["300GB","%dGB"]}],
"topics":[{"name":"t","partitions":%d,"produce":"4MB/s","skew":"zipf %s","settings":{"retention.ms":"1d"}}],
"steps":[{"at":"2d","add_dir":"/new","broker":1,"size":"%dGB"}]}`, rapid.IntRange(50, 600).Draw(t, "second"), rapid.IntRange(1, 6).Draw(t, "partitions"),
			rapid.SampledFrom([]string{"0", "1"}).Draw(t, "skew"), rapid.IntRange(10, 900).Draw(t, "new"))
		d, err := Decode([]byte(text))
		require.NoError(t, err)
		r, err := Run(d, nil)
		require.NoError(t, err)
		peakOf := func(r *Result, path string) (peak, size units.Bytes) {
			dir := r.Dirs[slices.IndexFunc(r.Dirs, func(d Dir) bool { return d.Path == path })]
			return slices.Max(dir.High[r.MovesAt/r.Span+1:]), dir.Size
		}
		usage := func(r *Result, path string) float64 {
			peak, size := peakOf(r, path)
			return float64(peak) / float64(size)
		}
		before := r
		for _, m := range r.Moves {
			d.Changes = append(d.Changes, Change{At: r.MovesAt, Do: placement.MoveLog{Partition: m.Partition, Broker: m.Broker, Path: m.To}})
			after, err := Run(d, nil)
			require.NoError(t, err)
			require.Less(t, max(usage(after, m.From), usage(after, m.To)), usage(before, m.From))
			require.Less(t, usage(after, m.To), 1.0)
			before = after
		}
	})
}

func TestMovesUseANewDirectory(t *testing.T) {
	t.Parallel()
	r := run(t, `{"format":"partsize-cluster/1","brokers":[{"log.dirs":"/a","size":"1TB"},{"log.dirs":"/a","size":"500GB"}],
"topics":[{"name":"t","partitions":8,"replication.factor":2,"produce":"600kB/s"}],
"steps":[{"at":"9d","add_dir":"/new","broker":1,"size":"3TB"},{"at":"9d","add_dir":"/new","broker":2,"size":"500GB"}]}`)
	count := map[int32]int{}
	for _, m := range r.Moves {
		assert.Equal(t, "/new", m.To)
		count[m.Broker]++
	}
	assert.Equal(t, map[int32]int{1: 6, 2: 4}, count, "in proportion to the sizes")
	assert.EqualValues(t, 2, r.Moves[0].Broker, "the fullest directory first")
	assert.Equal(t, 9*units.Day, r.MovesAt)
}

func TestMinorMovesComeLast(t *testing.T) {
	t.Parallel()
	r := run(t, `{"format":"partsize-cluster/1","brokers":[{"count":4,"log.dirs":"/a,/b,/c","size":"600GiB"}],"topics":[
{"name":"orders","partitions":12,"replication.factor":3,"produce":"2.4MiB/s","skew":"zipf 0.6"},
{"name":"audit","partitions":24,"replication.factor":3,"produce":"240KiB/s"}],
"steps":[{"at":"5d","add_dir":"/new","broker":1,"size":"2TB"}]}`)
	firstToNew := slices.IndexFunc(r.Moves, func(m placement.LevelMove) bool { return m.To == "/new" })
	firstMinor := slices.IndexFunc(r.Moves, func(m placement.LevelMove) bool { return m.Partition.Topic == "audit" })
	require.GreaterOrEqual(t, firstToNew, 0)
	assert.Less(t, firstToNew, firstMinor)
}

func TestUnevenPlacementIsReported(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=1MB/s partitions=24 replication.factor=3 "
	even, _ := load(t, topic+"brokers=6")
	assert.Empty(t, even.UnevenPlacement())
	uneven, _ := load(t, topic+"brokers=7")
	assert.Contains(t, uneven.UnevenPlacement(), "up to 12 replicas on one broker. An even spread would be 11.")
}

func logDirs(dir string, partitions []string) string {
	return `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"` + dir + `","partitions":[` + strings.Join(partitions, ",") + `]}]}]}`
}

func TestLargeIdleCluster(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	partitions, sum := make([]string, MaxClasses+10_000), 0.0
	for i := range partitions {
		size := 1e9 + 1009*i
		partitions[i], sum = fmt.Sprintf(`{"partition":"t%d-%d","size":%d}`, i/100, i%100, size), sum+float64(size)
	}
	r, warnings := load(t, "", logDirs("/a", partitions))
	assert.Equal(t, len(partitions), r.Replicas)
	assert.GreaterOrEqual(t, peak(r), sum)
	assert.InEpsilon(t, sum, peak(r), 0.005)
	assert.Contains(t, warnings, "rounded by at most 0.4 %")
}

// These inputs are small, but would need gigabytes if the limits were checked late.
func TestLimitsAreCheckedFirst(t *testing.T) {
	t.Parallel()
	var sparse, topics []string
	for i := range 2000 {
		sparse = append(sparse, fmt.Sprintf(`{"partition":"t%d-999999","size":1}`, i))
		topics = append(topics, fmt.Sprintf(`{"name":"t%d","partitions":1000000,"skew":"zipf","produce":"1MB/s"}`, i))
	}
	for _, text := range []string{logDirs("/a", sparse), describe(strings.Join(topics, ","), "")} {
		d, _, err := readFiles([]File{{"f", []byte(text)}})
		if err == nil {
			_, err = Run(d, nil)
		}
		assert.ErrorContains(t, err, "limit of 2000000 replicas")
	}
}

func TestNamesStayText(t *testing.T) {
	t.Parallel()
	for _, dir := range []string{"=1+2", "+1", "-1", "@A1", ` =1`, `\t=1`, `\"=1`, `\u001b[2J`} {
		r, _ := load(t, "", logDirs(dir, []string{`{"partition":"a\u001b[31m\u202e-0","size":5}`}))
		rows, err := csv.NewReader(bytes.NewReader(r.CSV())).ReadAll()
		require.NoError(t, err)
		assert.NotRegexp(t, `^[\s"]*[=+@-]|\x1b`, rows[1][3], dir)
		assert.NotRegexp(t, "[\x1b\t\u202e]", string(r.Text()), dir)
	}
}

func TestPastedDescriptions(t *testing.T) {
	t.Parallel()
	clean := describe(`{"name":"t","produce":"1MB/s","settings":{"record.keys":0}}`, "")
	wide := []byte{0xff, 0xfe}
	for _, c := range []byte(clean) {
		wide = append(wide, c, 0)
	}
	want, _ := load(t, "", clean)
	for _, text := range []string{
		"\ufeff" + clean, string(wide), strings.ReplaceAll(clean, "\n", "\r\n\u00a0"), "$ cat cluster.json\n" + clean + "\n", "```json\n" + clean + "\n```\n",
	} {
		got, _ := load(t, "", text)
		assert.Equal(t, want.Cluster, got.Cluster, text)
	}
}

// Any pair of files and any settings are simulated or refused, without a panic.
func FuzzLoad(f *testing.F) {
	f.Add(listing, logDirs("/a", []string{`{"partition":"t-0","size":5}`}), "disk=1TB t:topic.produce=5/s")
	f.Add("log.dirs=/a,/b\nnum.partitions=2\n", describe(`{"name":"t"}`, `,"steps":[{"at":1,"lose_rack":"rack-1"}]`), "brokers=4 racks=2 produce=1kB/s")
	f.Fuzz(func(t *testing.T, first, second, settings string) {
		d, _, err := Load(Input{Files: []File{{"a", []byte(first)}, {"b", []byte(second)}}, Settings: pairs(settings)})
		if err != nil {
			require.NotEmpty(t, ProblemsOf(err))
			return
		}
		d.Horizon = units.Hour
		if r, err := Run(d, func(done, all int) bool { return all < 100 }); err == nil {
			require.NotContains(t, string(r.Text()), "\x1b")
		}
	})
}

func TestSizesWithoutBrokers(t *testing.T) {
	t.Parallel()
	size := func(file, dir string, partition int32) inventory.Size {
		return inventory.Size{Dir: dir, Topic: "t", Partition: partition, Bytes: units.GiB, File: file}
	}
	for _, c := range []struct {
		name, settings string
		sizes          []inventory.Size
		brokers        int
	}{
		{"two log directories", "", []inventory.Size{size("a", "/x", 0), size("a", "/y", 1)}, 1},
		{"two files", "", []inventory.Size{size("a", "/x", 0), size("b", "/x", 0)}, 2},
		{"the volumes of three containers", "", []inventory.Size{size("a", "/1", 0), size("a", "/2", 0), size("a", "/2", 1), size("a", "/3", 1)}, 3},
		{"concatenated output", "", []inventory.Size{size("a", "/x", 0), size("a", "/x", 0)}, 2},
		{"a given broker count", "brokers=4", []inventory.Size{size("a", "/x", 0), size("b", "/x", 0)}, 4},
	} {
		d, _, err := Load(Input{Inventory: &inventory.Inventory{Sizes: c.sizes}, Settings: pairs(c.settings)})
		require.NoError(t, err)
		r, err := Run(d, nil)
		require.NoError(t, err)
		assert.Len(t, r.Brokers, c.brokers, c.name)
		assert.InEpsilon(t, float64(len(c.sizes)<<30), peak(r), 0.01, c.name)
	}
}

// A verdict from one lucky placement must not hide the others.
func TestVerdictMentionsOtherPlacements(t *testing.T) {
	t.Parallel()
	lucky := 0
	for seed := range 10 {
		r := run(t, fmt.Sprintf(`{"format":"partsize-cluster/1","seed":%d,"horizon":"3d","brokers":[{"count":3,"log.dirs":"/a","size":"150GB"}],
"topics":[{"name":"t","count":2,"produce":"1MB/s","settings":{"retention.ms":"1d"}}]}`, seed))
		require.NoError(t, r.Draw(20, nil))
		if !r.Full() {
			lucky++
			assert.Regexp(t, `does fill up in \d+ of 20 placements`, r.Sentence())
		}
	}
	assert.Positive(t, lucky)
}
