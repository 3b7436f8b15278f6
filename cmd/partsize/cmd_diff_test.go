package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

const (
	gib = int64(units.GiB)
	// overhead is a default segment and its two indexes.
	overhead = gib + 20*int64(units.MiB)
	tenGiB   = "retention.bytes=10737418240"
	oneDay   = "retention.ms=86400000"
	twoDays  = "retention.ms=172800000"

	steadySnapshot = repository + "/calc/internal/model/snapshot/testdata/steady.json"
)

// manifest returns a Strimzi topic. config has key=value pairs.
func manifest(name string, partitions, replicas int, config ...string) string {
	return fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: %q}\n"+
		"spec: {partitions: %d, replicas: %d, config: {%s}}\n", name, partitions, replicas,
		strings.ReplaceAll(strings.Join(config, ", "), "=", ": "))
}

// strimziCluster returns a Kafka resource with three brokers.
func strimziCluster(disk string, config ...string) string {
	return fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: main}\n"+
		"spec: {kafka: {replicas: 3, storage: {type: persistent-claim, size: %s}, config: {%s}}}\n", disk,
		strings.ReplaceAll(strings.Join(config, ", "), "=", ": "))
}

// runIn runs a command line, and returns its exit code and all its output.
func runIn(t testing.TB, args ...string) (exit int, stdout, stderr string) {
	dir := t.TempDir()
	out, err := os.Create(filepath.Join(dir, "out"))
	require.NoError(t, err)
	defer out.Close()
	errs, err := os.Create(filepath.Join(dir, "err"))
	require.NoError(t, err)
	defer errs.Close()
	exit = (&terminal{in: strings.NewReader(""), out: out, err: errs}).run(args)
	text := func(f *os.File) string {
		data, err := os.ReadFile(f.Name())
		require.NoError(t, err)
		return string(data)
	}
	return exit, text(out), text(errs)
}

// tree writes a new directory. Each name is followed by its content.
func tree(t testing.TB, files ...string) string {
	dir := t.TempDir()
	for i := 0; i < len(files); i += 2 {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, files[i])), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, files[i]), []byte(files[i+1]), 0o600))
	}
	return dir
}

func fileWith(t testing.TB, name, content string) string {
	return filepath.Join(tree(t, name, content), name)
}

type diffTopic struct {
	Name, Change, Basis string
	Before              *int64 `json:"before_bytes"`
	After               *int64 `json:"after_bytes"`
	Flags               []string
}

type diffDir struct {
	Peak int64 `json:"peak_bytes"`
}

type diffResult struct {
	Format, Headline string
	Deletes          bool                          `json:"deletes_records"`
	Limit            struct{ Before, After int64 } `json:"limit_bytes"`
	Increase         int64                         `json:"increase_bytes"`
	Disk             struct {
		Broker        *int
		Before, After diffDir
		Exceeded      bool
	}
	Topics     []diffTopic
	Problems   []struct{ File, Problem string }
	Warnings   []string
	Departures []struct{ Outcome, Topic, Pool string }
	Brief      struct {
		Status, Headline string
		Findings         []string
		Gaps             []struct{ Missing, Next string }
		Fixes            []struct {
			Settings []string
			Effect   string
		}
	}

	exit int
}

// diffOf compares two versions of a file of manifests.
func diffOf(t *testing.T, before, after string, more ...string) diffResult {
	t.Helper()
	return diffOfArgs(t, append([]string{tree(t, "a.yaml", after), "--before", tree(t, "a.yaml", before)}, more...)...)
}

func diffOfArgs(t *testing.T, args ...string) (r diffResult) {
	t.Helper()
	var stdout, stderr string
	r.exit, stdout, stderr = runIn(t, append([]string{"compare", "--json"}, args...)...)
	require.NoError(t, json.Unmarshal([]byte(stdout), &r), stderr)
	require.Equal(t, "partsize-diff/1", r.Format)
	return r
}

func TestDiffFigures(t *testing.T) {
	t.Parallel()
	limited, day := new(6*(10*gib+overhead)), new(int64(259_200_000_000))
	topic := func(config ...string) string { return manifest("a", 2, 3, config...) }
	tiered := []string{twoDays, "remote.storage.enable=true"}
	for name, c := range map[string]struct {
		before, after string
		want          diffTopic
	}{
		"first topic": {"", topic(tenGiB), diffTopic{"a", "added", "size_limit", new(int64), limited, nil}},
		"last topic":  {topic(oneDay), "", diffTopic{"a", "removed", "time_limit", day, new(int64), []string{"topic_deleted"}}},
		"size limit removed": {topic(tenGiB, oneDay), topic(oneDay),
			diffTopic{"a", "changed", "time_limit", limited, day, []string{"limit_removed"}}},
		"time limit removed": {topic(oneDay), topic("retention.ms=-1"),
			diffTopic{"a", "changed", "unbounded", day, nil, []string{"limit_removed"}}},
		"Long.MAX_VALUE is no limit": {topic(tenGiB), topic("retention.ms=9223372036854775807", "retention.bytes=9223372036854775807"),
			diffTopic{"a", "changed", "unbounded", limited, nil, []string{"limit_removed"}}},
		"compaction ignores retention.bytes": {topic(tenGiB), topic(tenGiB, "cleanup.policy=compact"),
			diffTopic{"a", "changed", "unbounded", limited, nil, []string{"limit_removed"}}},
		"limit added": {topic(oneDay), topic(oneDay, tenGiB), diffTopic{"a", "changed", "size_limit", day, limited, nil}},
		"local size limit": {topic(append(tiered, "local.retention.bytes=10737418240")...), topic(twoDays),
			diffTopic{"a", "changed", "time_limit", limited, new(2 * *day), []string{"limit_removed", "tiered_storage_removed"}}},
		"fewer partitions": {manifest("a", 4, 3, tenGiB), topic(tenGiB),
			diffTopic{"a", "changed", "size_limit", new(2 * *limited), new(2 * *limited), []string{"fewer_partitions"}}},
		"inherited": {strimziCluster("1Ti", "log.retention.hours=24") + topic() + manifest("own", 1, 1, oneDay),
			strimziCluster("1Ti", "log.retention.hours=48") + topic() + manifest("own", 1, 1, oneDay),
			diffTopic{"a", "changed", "time_limit", day, new(2 * *day), nil}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := diffOf(t, c.before, c.after)
			c.want.Flags = append([]string{}, c.want.Flags...)
			assert.Equal(t, []diffTopic{c.want}, r.Topics)
			isRejected := slices.Contains(c.want.Flags, "fewer_partitions") || slices.Contains(c.want.Flags, "tiered_storage_removed")
			assert.Equal(t, map[bool]int{false: exitDone, true: exitFinding}[isRejected], r.exit)
		})
	}
}

func TestDiffIgnoresWhatDoesNotChangeTheSize(t *testing.T) {
	t.Parallel()
	r := diffOf(t, manifest("a", 2, 3, "min.insync.replicas=1"), manifest("a", 2, 3, "retention.ms=604800000", "max.message.bytes=2000000"))
	assert.Empty(t, r.Topics)
	assert.Equal(t, "No topic changes its storage settings.", r.Headline)
}

func TestDiffExitCode(t *testing.T) {
	t.Parallel()
	small, large := manifest("a", 3, 3, tenGiB), manifest("a", 6, 3, tenGiB) // 33.06 GiB and 66.12 GiB per broker
	lowered := manifest("a", 6, 3, "retention.bytes=10200547328")            // 63.12 GiB
	timed, endless := manifest("a", 3, 3, oneDay), manifest("a", 3, 3, "retention.ms=-1")
	for name, c := range map[string]struct {
		before, after, args string
		exit                int
	}{
		"stays below":              {small, large, "brokers=3 disk=100GiB", 0},
		"goes above":               {small, large, "brokers=3 disk=80GiB", 1},
		"goes above own maximum":   {small, large, "brokers=3 disk=100GiB max.disk.usage=60%", 1},
		"rises while above":        {small, large, "brokers=3 disk=10GiB", 1},
		"falls while above":        {large, lowered, "brokers=3 disk=70GiB", 0},
		"its tool refuses it":      {large, small, "", 1},
		"stays above":              {small, small + manifest("b", 1, 1, oneDay), "brokers=3 disk=10GiB", 0},
		"first topic, brokers":     {"", large, "disk=80GiB", 1},
		"disk grows with it":       {strimziCluster("40Gi") + small, strimziCluster("81Gi") + large, "", 0},
		"disk shrinks":             {strimziCluster("100Gi") + small, strimziCluster("40Gi") + small, "", 1},
		"a limit needs no space":   {timed, manifest("a", 3, 3, oneDay, tenGiB), "brokers=3 disk=10GiB", 0},
		"unless retention grows":   {timed, manifest("a", 3, 3, twoDays, tenGiB), "brokers=3 disk=10GiB", 1},
		"endless at a throughput":  {timed, endless, "brokers=3 disk=10TiB topic.produce=1MB/s", 1},
		"endless at unknown rate":  {timed, endless, "brokers=3 disk=10TiB", 0},
		"endless already":          {endless, endless + manifest("b", 1, 1, tenGiB), "brokers=3 disk=1TiB a:topic.produce=1MB/s", 1},
		"endless, and no addition": {endless + manifest("b", 1, 1, tenGiB), endless, "brokers=3 disk=1TiB a:topic.produce=1MB/s", 0},
		"increase allowed":         {small, large, "--max-increase 100GiB", 0},
		"increase exceeded":        {small, large, "--max-increase 99GiB", 1},
		"no increase":              {large, lowered, "--max-increase 0", 0},
		"a removed limit exceeds":  {small, timed, "--max-increase 1PiB", 1},
		"bad increase":             {small, large, "--max-increase much", 2},
		"no topics":                {"", "", "", 2},
		"unknown topic":            {small, large, "b:topic.produce=1MB/s", 2},
		"too few brokers":          {small, large, "brokers=2 disk=1TiB", 2},
		"invalid old value":        {manifest("a", 1, 1, "retention.ms=soon"), small, "", 2},
		"local above total":        {small, manifest("a", 3, 3, oneDay, "remote.storage.enable=true", "local.retention.ms=172800000"), "", 2},
		"more replicas than limit": {small, manifest("a", 1_000_000, 3), "", 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := diffOf(t, c.before, c.after, strings.Fields(c.args)...)
			assert.Equal(t, c.exit, r.exit, "%+v", r)
		})
	}
}

func TestDiffWithThroughput(t *testing.T) {
	t.Parallel()
	before, after := manifest("a", 2, 3, oneDay), manifest("a", 2, 3, twoDays)+manifest("new", 1, 1, oneDay)
	description := fileWith(t, "cluster.json", `{"format": "partsize-cluster/1", "topics": [
		{"name": "a", "partitions": 2, "produce": "10MB/s"}, {"name": "new", "partitions": 1, "produce": "10MB/s"}]}`)
	for _, args := range [][]string{{"topic.produce=10MB/s"}, {"a:topic.produce=10MB/s", "new:topic.produce=10MB/s"}, {description}} {
		r := diffOf(t, before, after, args...)
		require.Len(t, r.Topics, 2, "%+v", r)
		a, added := r.Topics[0], r.Topics[1]
		assert.Equal(t, []string{"throughput", "throughput", "added"}, []string{a.Basis, added.Basis, added.Change})
		assert.InEpsilon(t, 2.592e12, *a.Before, 0.02)
		assert.InEpsilon(t, 5.184e12, *a.After, 0.02)
		assert.InEpsilon(t, 2.592e12+0.864e12, r.Increase, 0.02)
	}
	assert.Len(t, diffOf(t, "", before, "topic.produce=1MB/s").Topics, 1, "the setting does not define a topic on the empty side")
}

// randomCluster returns topics whose placement on 7 brokers depends on the seed and on their order.
func randomCluster() (topics []string) {
	for i := range 6 {
		topics = append(topics, manifest(fmt.Sprint("t", i), 1+i, 2, fmt.Sprint("retention.ms=", (7-i)*3_600_000)))
	}
	return topics
}

func TestDiffAgreesWithCluster(t *testing.T) {
	t.Parallel()
	topics := randomCluster()
	before, after := strings.Join(topics[:5], ""), strings.Join(topics[1:], "")
	args := []string{"brokers=7", "disk=2TiB", "log.dirs=/a,/b", "topic.produce=3MB/s"}
	r := diffOf(t, before, after, args...)
	for content, got := range map[string]diffDir{before: r.Disk.Before, after: r.Disk.After} {
		_, stdout, _ := runIn(t, append([]string{"cluster", "--json", fileWith(t, "a.yaml", content)}, args...)...)
		var cluster struct {
			Dirs []diffDir `json:"dirs"`
		}
		require.NoError(t, json.Unmarshal([]byte(stdout), &cluster))
		var fullest int64
		for _, d := range cluster.Dirs {
			fullest = max(fullest, d.Peak)
		}
		assert.Equal(t, fullest, got.Peak)
	}
}

func TestDiffIsNotDecidedByRandomPlacement(t *testing.T) {
	t.Parallel()
	topics := randomCluster()
	// The disks are above their limit on both sides, but not full. So only a rise may fail the change.
	all, args := strings.Join(topics, ""), []string{"brokers=7", "disk=1000GiB", "max.disk.usage=1%", "topic.produce=3MB/s"}
	for i, topic := range topics {
		others := strings.Replace(all, topic, "", 1)
		deleted, added := diffOf(t, all, others, args...), diffOf(t, others, all, args...)
		assert.False(t, deleted.Disk.Exceeded, "topic %d deleted", i)
		assert.Equal(t, exitDone, deleted.exit, "topic %d deleted", i)
		assert.True(t, added.Disk.Exceeded, "topic %d added", i)
		assert.Equal(t, exitFinding, added.exit, "topic %d added", i)
		moved := diffOf(t, all, others+topic, args...)
		assert.Equal(t, moved.Disk.Before, moved.Disk.After, "topic %d moved", i)
	}
}

// listing is a running cluster on which broker 1 has only topic full, and brokers 2 and 3 have only topic a.
const listing = `Topic: full	PartitionCount: 1	ReplicationFactor: 1	Configs: retention.bytes=96636764160
	Topic: full	Partition: 0	Leader: 1	Replicas: 1	Isr: 1
Topic: a	PartitionCount: 2	ReplicationFactor: 2	Configs: retention.bytes=10737418240
	Topic: a	Partition: 0	Leader: 2	Replicas: 2,3	Isr: 2,3
	Topic: a	Partition: 1	Leader: 2	Replicas: 2,3	Isr: 2,3
`

func TestDiffKeepsTheAssignment(t *testing.T) {
	t.Parallel()
	running, before, replica := fileWith(t, "topics.txt", listing), manifest("a", 2, 2, tenGiB), 10*gib+overhead
	diff := func(after string) diffResult { return diffOf(t, before, after, running, "disk=100GiB") }

	r := diff(manifest("a", 2, 2, "retention.bytes=21474836480"))
	assert.Equal(t, exitDone, r.exit, "the broker that is above the maximum does not change")
	assert.Contains(t, r.Headline, "Broker 2 goes from 22 % to 42 % of its disk. The fullest is broker 1, at 91 %.")

	r = diff(manifest("a", 2, 2, "retention.bytes=42949672960"))
	assert.Equal(t, exitFinding, r.exit, "a broker other than the fullest goes above")
	assert.Contains(t, r.Headline, "broker 2 needs 82 % of its disk. The fullest is broker 1")

	r = diff(manifest("a", 3, 2, tenGiB))
	assert.Equal(t, exitFinding, r.exit, "the added partition may be placed on broker 1")
	assert.Equal(t, replica, r.Disk.After.Peak-r.Disk.Before.Peak)

	const cruiseControl = "---\napiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: main}\nspec: {kafka: {}, cruiseControl: {}}\n"
	r = diffOf(t, cruiseControl+before, cruiseControl+manifest("a", 2, 1, tenGiB), running, "disk=100GiB")
	assert.Contains(t, r.Headline, "Broker 3 goes from 22 % to 0 %")

	assert.Equal(t, []string{"fewer_partitions"}, diff(manifest("a", 1, 2, tenGiB)).Topics[0].Flags)
	assert.Equal(t, []string{"limit_removed"}, diff(manifest("a", 2, 2)).Topics[0].Flags, "the listing does not restore the setting")
	assert.Equal(t, -4*replica, diff("").Increase, "the listing does not restore the topic")
	assert.Empty(t, diffOf(t, "", before, running).Topics, "a running topic is imported")

	two := diffOfArgs(t, fileWith(t, "new.txt", strings.Replace(listing, "retention.bytes=10737418240", "", 1)), "--before", running)
	assert.Equal(t, []string{"limit_removed"}, two.Topics[0].Flags, "each side has its own listing")
}

func TestDiffCountsMeasuredSizes(t *testing.T) {
	t.Parallel()
	replica := func(partition int) string {
		return fmt.Sprintf(`{"partition":"a-%d","size":%d,"offsetLag":0,"isFuture":false}`, partition, 30*gib)
	}
	sizes := fileWith(t, "log-dirs.json", fmt.Sprintf(`{"version":1,"brokers":[{"broker":7,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s,%s]}]}]}`,
		replica(0), replica(1)))
	compacted := func(partitions int) string { return manifest("a", partitions, 1, "cleanup.policy=compact") }
	for partitions := 1; partitions <= 3; partitions++ {
		r := diffOf(t, compacted(2), compacted(partitions)+manifest("b", 2, 1, tenGiB), sizes, "disk=100GiB")
		assert.Equal(t, exitFinding, r.exit, partitions)
		assert.Contains(t, r.Headline, "82 %", partitions)
		assert.Equal(t, 60*gib, r.Disk.Before.Peak, partitions)
	}
}

// The sizes were measured with the old retention, so doubling it doubles them.
func TestDiffInfersTheThroughputBeforeTheChange(t *testing.T) {
	t.Parallel()
	replica := func(partition int) string {
		return fmt.Sprintf(`{"partition":"a-%d","size":%d,"offsetLag":0,"isFuture":false}`, partition, 150*gib)
	}
	sizes := fileWith(t, "log-dirs.json", fmt.Sprintf(`{"version":1,"brokers":[{"broker":7,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s,%s]}]}]}`,
		replica(0), replica(1)))
	for _, partitions := range []int{1, 2, 4} {
		r := diffOf(t, manifest("a", 2, 1, "retention.ms=86400000"), manifest("a", partitions, 1, "retention.ms=172800000"), sizes, "disk=1000GiB")
		assert.Regexp(t, `(to|fits at) 6[01] %`, r.Headline, partitions)
	}
}

func TestDiffWithSnapshot(t *testing.T) {
	t.Parallel()
	keyed := func(partitions int, config ...string) string {
		return manifest("steady-keyed", partitions, 3, append(config, "segment.bytes=1048576")...)
	}
	before := keyed(6, "retention.ms=180000")
	diff := func(after string) diffResult { return diffOf(t, before, after, steadySnapshot, "horizon=2h") }

	r := diff(keyed(6, "retention.ms=1800000"))
	require.Len(t, r.Topics, 1)
	assert.Equal(t, "throughput", r.Topics[0].Basis)
	assert.Regexp(t, `log directory peaks at 72 %`, r.Headline, "other data takes 71 % of the volume")
	assert.Greater(t, r.Limit.Before, 5**r.Topics[0].Before, "the snapshot's other topics count")
	assert.Greater(t, *r.Topics[0].After, 5**r.Topics[0].Before)

	more := diff(keyed(12, "retention.ms=1800000"))
	assert.InEpsilon(t, *r.Topics[0].After, *more.Topics[0].After, 0.1, "the partitions share the throughput")
	assert.Equal(t, r.Warnings, more.Warnings)
	fewer := diff(keyed(3, "retention.ms=1800000")).Topics[0]
	assert.InEpsilon(t, *r.Topics[0].After, *fewer.After, 0.1)
	assert.Equal(t, []string{"fewer_partitions"}, fewer.Flags)
	assert.Equal(t, "removed", diff("").Topics[0].Change)

	// The removed setting reverts to the brokers' 7 days. The snapshot may be on either side, or in both directories.
	data, err := os.ReadFile(steadySnapshot)
	require.NoError(t, err)
	old, changed := fileWith(t, "a.yaml", before), fileWith(t, "a.yaml", keyed(6))
	for _, args := range [][]string{
		{changed, steadySnapshot, "--before", old},
		{changed, "--before", steadySnapshot, old},
		{tree(t, "a.yaml", keyed(6), "s.json", string(data)), "--before", tree(t, "a.yaml", before, "s.json", string(data))},
	} {
		r := diffOfArgs(t, append(args, "horizon=2h")...)
		require.Len(t, r.Topics, 1)
		assert.Greater(t, *r.Topics[0].After, 20**r.Topics[0].Before)
	}
}

func TestDiffRefusesAHiddenChange(t *testing.T) {
	t.Parallel()
	side := func(first, second string) string { return tree(t, "dev.yaml", first, "prod.yaml", second) }
	dev, prod, other := manifest("a", 1, 1, oneDay), manifest("a", 9, 3, oneDay), manifest("b", 1, 1, tenGiB)
	r := diffOfArgs(t, side(manifest("a", 1, 1, twoDays), prod), "--before", side(dev, prod))
	assert.Equal(t, exitBad, r.exit)
	require.Len(t, r.Problems, 1)
	assert.Contains(t, r.Problems[0].Problem, "compare one environment at a time")

	r = diffOfArgs(t, side(dev, manifest("a", 9, 3, twoDays)), "--before", side(dev, prod))
	assert.Contains(t, r.Problems[0].Problem, "declares it differently", "the change is in the last file")
	assert.Equal(t, exitBad, diffOfArgs(t, side(dev, ""), "--before", side(dev, prod)).exit, "one of the two is deleted")
	assert.Len(t, diffOfArgs(t, side(dev+other, prod), "--before", side(dev, prod)).Topics, 1, "the change is in another topic")
	patch := "kind: KafkaTopic\napiVersion: kafka.strimzi.io/v1beta2\nmetadata: {name: a}\nspec: {config: {retention.ms: 5}}\n"
	assert.Len(t, diffOfArgs(t, side(dev, patch), "--before", side(dev, "")).Topics, 1, "a patch is merged")
}

func TestDiffMarkdownIsSafe(t *testing.T) {
	t.Parallel()
	const hostile = "a`@octocat|<img src=x>[x](y)**"
	topics := `{"format": "partsize-cluster/1", "topics": [{"name": "a", "partitions": 1}]}`
	before := tree(t, "topics.txt", "Topic: "+strings.ReplaceAll(hostile, " ", "/")+"\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n")
	after := filepath.Join(t.TempDir(), "```@team <b>\n# title")
	require.NoError(t, os.Rename(tree(t, "README.md", "text", "cluster.json", topics), after))
	exit, md, stderr := runIn(t, "compare", after, "--before", before, "--format", "md")
	require.Equal(t, exitDone, exit, stderr)
	assert.Contains(t, md, "octocat")
	assert.Contains(t, md, "team")
	assert.NotRegexp(t, `@|<[^/ds]|\n# `, md)
	assert.Equal(t, 2, strings.Count(md, "```"))
	assert.NotRegexp(t, `octocat|\[x\]`, regexp.MustCompile("(?s)```.*```|`[^`\n]+`").ReplaceAllString(md, ""), "names are in code")
	for _, row := range regexp.MustCompile(`(?m)^\|.*`).FindAllString(md, -1) {
		assert.Equal(t, 6, strings.Count(row, "|"), row)
	}
}

func TestDiffMarkdownFitsAComment(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	var before, after strings.Builder
	for i := range 1000 {
		name := fmt.Sprintf("%s-%04d", strings.Repeat("x", 240), i)
		before.WriteString(manifest(name, 1, 1, tenGiB, "remote.storage.enable=true"))
		after.WriteString(manifest(name, 2+i, 1, tenGiB, "retention.ms=-1", "segment.ms=60000"))
	}
	_, md, _ := runIn(t, "compare", tree(t, "a.yaml", after.String()), "--before", tree(t, "a.yaml", before.String()), "--format", "md")
	assert.Less(t, len(md), 65_536)
	visible, folded, _ := strings.Cut(md, "<details>")
	assert.Regexp(t, "(?s)-0999` \\|.*-0998` \\|", visible, "the largest changes are first")
	assert.Equal(t, 10, strings.Count(visible, "\n| `"))
	assert.Regexp(t, `\d+ topics are not shown`, folded)
	assert.Equal(t, strings.Count(md, "<details>"), strings.Count(md, "</details>"))
}

// BenchmarkDiff compares 2,000 topics in 500 files per side. Every topic has its own settings, and every tenth changes.
func BenchmarkDiff(b *testing.B) {
	side := func(growth int) string {
		files := make([]string, 1000)
		for i := range 2000 {
			size := fmt.Sprint("retention.bytes=", (i+1)<<20)
			if i%10 == 0 {
				size = fmt.Sprint("retention.bytes=", growth*(i+1)<<20)
			}
			files[i/4*2] = fmt.Sprintf("topics%d.yaml", i/4)
			files[i/4*2+1] += manifest(fmt.Sprint("t", i), 12, 3, size, oneDay)
		}
		return tree(b, files...)
	}
	before, after := side(1), side(2)
	for _, settings := range []string{"", "brokers=12 disk=100TiB", "brokers=12 disk=100TiB topic.produce=100kB/s"} {
		b.Run(settings, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				exit, _, stderr := runIn(b, append([]string{"compare", after, "--before", before, "--format", "md"}, strings.Fields(settings)...)...)
				require.Equal(b, exitDone, exit, stderr)
			}
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.Sys)/1e6, "process-MB")
		})
	}
}
