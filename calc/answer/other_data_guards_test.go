package answer_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// drawnHost is the one volume of a broker's host. Sizes are in MiB.
type drawnHost struct {
	*rand.Rand
	mount     string
	logDir    string           // where the replicas are
	kafkaPath string           // what Kafka calls that
	isLinked  bool             // the host knows kafkaPath too
	files     map[string]int64 // the replicas, and all other files
	hidden    int64            // in deleted files that are still open
	zooKeeper string           // its directory, or ""
}

func anyOf[T any](random *rand.Rand, all ...T) T { return all[random.IntN(len(all))] }

func drawHost(seed uint64) *drawnHost {
	h := &drawnHost{Rand: rand.New(rand.NewPCG(seed, 101)), files: map[string]int64{}}
	h.mount = anyOf(h.Rand, "/", "/data", "/srv")
	h.logDir = path.Join(h.mount, anyOf(h.Rand, "kafka", "kafka/logs", "apps/broker/data", "var/lib/kafka", "var/lib/docker/volumes/k/_data", "disk-1"))
	if h.mount != "/" && h.IntN(6) == 0 {
		h.logDir = h.mount
	}
	switch h.IntN(3) {
	case 0:
		h.kafkaPath = h.logDir
	case 1:
		h.kafkaPath, h.isLinked = anyOf(h.Rand, "/opt/kafka/data", path.Join(h.mount, "link/kafka")), true
	default:
		h.kafkaPath = anyOf(h.Rand, "/var/lib/kafka/data", "/bitnami/kafka/data", "/data/kafka")
	}
	topic, scale := anyOf(h.Rand, "orders", "events-2026-12"), anyOf[int64](h.Rand, 1000, 10_000, 40_000)
	for i := range 1 + h.IntN(5) {
		h.files[fmt.Sprintf("%s/%s-%d/%020d.log", h.logDir, topic, 10+i, 0)] = scale + h.Int64N(scale)
	}
	for range 1 + h.IntN(3) {
		dir := anyOf(h.Rand, path.Join(h.mount, "backup"), path.Join(h.mount, "var/log"), path.Dir(h.logDir), h.mount)
		if !isBelow(dir, h.mount) {
			dir = h.mount
		}
		h.files[path.Join(dir, anyOf(h.Rand, "java_pid7.hprof", "server.log.2026-12-29-13", "backup-2026-12-01", "dump-3"))] = 1000 + h.Int64N(150_000)
	}
	if h.IntN(3) == 0 {
		h.zooKeeper = path.Join(h.mount, anyOf(h.Rand, "zookeeper", "var/lib/zookeeper", "apps/zk"))
		h.files[h.zooKeeper+"/version-2/snapshot.3"] = 1000 + h.Int64N(150_000)
	}
	h.hidden = anyOf(h.Rand, 0, 0, h.Int64N(100_000))
	return h
}

func isBelow(name, dir string) bool {
	return name == dir || strings.HasPrefix(name, strings.TrimSuffix(dir, "/")+"/")
}

// du returns the output for the entries of a directory down to a depth, the largest last.
func (h *drawnHost) du(dir string, depth, most int) string {
	sizes := map[string]int64{}
	for file, size := range h.files {
		for name := file; isBelow(name, dir); name = path.Dir(name) {
			if strings.Count(strings.TrimPrefix(name, strings.TrimSuffix(dir, "/")), "/") <= depth {
				sizes[name] += size
			}
			if name == "/" {
				break
			}
		}
	}
	names := slices.Sorted(maps.Keys(sizes))
	slices.SortStableFunc(names, func(a, b string) int { return int(sizes[a] - sizes[b]) })
	text := fmt.Sprintf("$ du -xam -d%d %s | sort -n | tail -%d\n", depth, dir, most)
	for _, name := range names[max(len(names)-most, 0):] {
		text += fmt.Sprintf("%d\t%s\n", sizes[name], name)
	}
	return text
}

// paste returns df, du of the volume, and perhaps what locates or measures the log directory.
func (h *drawnHost) paste() string {
	var partitions []string
	used, replicas := h.hidden, int64(0)
	for _, name := range slices.Sorted(maps.Keys(h.files)) {
		if used += h.files[name]; strings.HasSuffix(name, "0.log") {
			replicas += h.files[name]
			partitions = append(partitions, fmt.Sprintf(`{"partition":%q,"size":%d}`, path.Base(path.Dir(name)), h.files[name]<<20))
		}
	}
	size := used * 100 / int64(85+h.IntN(13))
	text := fmt.Sprintf("$ df -m %s\nFilesystem 1M-blocks Used Available Use%% Mounted on\n/dev/sdb %d %d %d %d%% %s\n",
		anyOf(h.Rand, h.mount, h.kafkaPath), size, used, size-used, used*100/size, h.mount)
	text += h.du(h.mount, 1+h.IntN(5), anyOf(h.Rand, 3, 10, 40))
	if h.isLinked && h.IntN(2) == 0 {
		text += fmt.Sprintf("$ du -sm %s/\n%d\t%[1]s/\n", h.kafkaPath, replicas)
	}
	if h.IntN(3) == 0 {
		text += fmt.Sprintf("$ grep log.dirs server.properties\nlog.dirs=%s\n", h.kafkaPath)
	}
	if h.IntN(4) > 0 {
		text += fmt.Sprintf("$ kafka-log-dirs.sh --describe\n"+`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":%q,"partitions":[%s]}]}]}`+"\n",
			h.kafkaPath, strings.Join(partitions, ","))
	}
	return text
}

var absolutePath = regexp.MustCompile(`(?:^|\s)(/[\w/.-]*\w)`)

func TestGuardsNoStepNamesLiveData(t *testing.T) {
	t.Parallel()
	seen := map[string]int{}
	seeds := []uint64{2258, 2779, 5383, 9605} // they have found faults
	for seed := range uint64(testsize.Pick(300, 3000)) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		h := drawHost(seed)
		text := h.paste()
		r := askPaste(t, answer.Scan{Remedy: true}, text, nil).Detail.(*answer.ScanResult)
		what := fmt.Sprintf("seed %d, replicas in %s:\n%s", seed, h.logDir, text)
		for _, topic := range r.Topics {
			assert.NotRegexp(t, `^(version|server|backup)`, topic.Name, what)
		}
		var advice []string
		if step := r.FirstStep; step != nil {
			seen[step.Kind]++
			advice = append(advice, step.Text+" "+step.Note+" "+strings.Join(step.Commands, " "))
			if step.Kind == "move-files" {
				assert.Regexp(t, `^sudo find -L /`, strings.Join(step.Commands, "\n"), what)
			}
		}
		for _, f := range r.Findings {
			if f.ID == "not-in-replicas" {
				advice = append(advice, f.Next+" "+strings.Join(f.Commands, " "))
			}
		}
		for _, words := range advice {
			isPurge := strings.Contains(words, "autopurge")
			if isPurge {
				seen["autopurge"]++
			}
			for _, match := range absolutePath.FindAllStringSubmatch(words, -1) {
				named := match[1]
				for file := range h.files {
					assert.False(t, strings.HasSuffix(file, "0.log") && isBelow(file, named), "%s holds replicas: %s\n%s", named, words, what)
				}
				isZooKeepers := h.zooKeeper != "" && (isBelow(named, h.zooKeeper) || isBelow(h.zooKeeper, named) && strings.Contains(text, h.zooKeeper))
				assert.False(t, isZooKeepers && !isPurge, "%s is ZooKeeper's: %s\n%s", named, words, what)
			}
		}
	}
	for _, kind := range []string{"move-files", "check", "autopurge"} {
		assert.Greater(t, seen[kind], 5, kind)
	}
}

func TestGuardsTheCommandOfAStepFindsLiveData(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("SKIPPED: this needs a shell")
	}
	const du = "$ du -sh /data/*\n68G\t/data/old files\n20G\t/data/kafka\n"
	cluster := strings.ReplaceAll(pastedCluster(20), `"/data"`, `"/data/kafka"`)
	step := askPaste(t, answer.Scan{Remedy: true}, "node.id=1\n"+pastedDf("$", 90)+du+cluster, nil).Detail.(*answer.ScanResult).FirstStep
	require.Len(t, step.Commands, 1)
	for file, matches := range map[string]bool{
		"a/b/meta.properties": true, "a/myid": true, "a/version-2/log.1": true, "a/server.log": false,
		"orders-1/leader-epoch-checkpoint": true, // a replica that a log directory links to
	} {
		root := t.TempDir()
		target := filepath.Join(root, "elsewhere", file)
		require.NoError(t, os.MkdirAll(filepath.Dir(target), 0o755))
		require.NoError(t, os.WriteFile(target, nil, 0o644))
		require.NoError(t, os.Symlink("elsewhere", filepath.Join(root, "old files")))
		command := strings.Replace(strings.TrimPrefix(step.Commands[0], "sudo "), "/data", root, 1)
		out, err := exec.CommandContext(t.Context(), "sh", "-c", command).CombinedOutput()
		require.NoError(t, err, "%s: %s", command, out)
		assert.Equal(t, matches, len(out) > 0, "%s: %s", command, out)
	}
}

func TestGuardsTheCommandOfAStepFindsAReplicaWithADateInItsName(t *testing.T) {
	t.Parallel()
	const du = "$ du -sh /data/*\n68G\t/data/backup-2026-12-01\n20G\t/data/kafka\n"
	cluster := strings.ReplaceAll(pastedCluster(20), `"/data"`, `"/data/kafka"`)
	step := askPaste(t, answer.Scan{Remedy: true}, "node.id=1\n"+pastedDf("$", 90)+du+cluster, nil).Detail.(*answer.ScanResult).FirstStep
	assert.Equal(t, []string{"sudo find -L /data/backup-2026-12-01 -name meta.properties -o -name myid -o -name version-2 -o -name leader-epoch-checkpoint"},
		step.Commands)
}

func TestGuardsANameIsAPartitionOnlyInALogDirectory(t *testing.T) {
	t.Parallel()
	const replica = "20G\t/data/kafka/orders-0\n"
	for rows, want := range map[string][]string{
		"60G\t/data/zookeeper/version-2\n":                                                 nil,
		"60G\t/data/logs/server.log.2026-12-29-13\n9G\t/data/old/backup-20261201\n":        nil,
		replica + "60G\t/data/backup-1\n":                                                  {"orders"},
		replica + "4.0K\t/data/kafka/meta.properties\n9G\t/data/kafka/version-2\n":         {"orders", "version"},
		"20G\t/data/kafka/events-2026-12-11\n4.0K\t/data/kafka/meta.properties\n":          {"events-2026-12"},
		replica + "4.0K\t/data/kafka/meta.properties\n9G\t/data/dumps/heap-1\n":            {"orders"},
		replica + "9G\t/data/dumps/heap-1\n$ grep log.dirs *.conf\nlog.dirs=/data/kafka\n": {"orders"},
		"9G\t/data/jdk-17\n70G\t/data/kafka\n":                                             nil,
		replica + "9G\t/data/kafka2/clicks-0\n":                                            {"orders", "clicks"},
	} {
		var got []string
		for _, topic := range askPaste(t, answer.Scan{}, pastedDf("$", 90)+"$ du -ah /data\n"+rows, nil).Detail.(*answer.ScanResult).Topics {
			got = append(got, topic.Name)
		}
		assert.Equal(t, want, got, rows)
	}
}
