package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// movingCluster is a running cluster to which a test applies exports. Broker IDs start at firstBrokerID.
type movingCluster struct{ snapshot.Snapshot }

const firstBrokerID = 101

func newMovingCluster(brokers, racks, dirs int, size func() units.Bytes) *movingCluster {
	c := &movingCluster{snapshot.Snapshot{Format: snapshot.Format, Topics: []snapshot.Topic{}}}
	for i := range brokers {
		b := snapshot.Broker{ID: int32(firstBrokerID + i), State: snapshot.Running, Rack: fmt.Sprint("zone-", i*racks/brokers)}
		for k := range dirs {
			b.LogDirs = append(b.LogDirs, snapshot.LogDir{Path: fmt.Sprint("/kafka/", k), Total: new(size() + units.Bytes(i*dirs+k)*units.GiB)})
		}
		c.Brokers = append(c.Brokers, b)
	}
	return c
}

func (c *movingCluster) add(name string, config map[string]string, size units.Bytes, assignment [][]int32) {
	t := snapshot.Topic{Name: name, PartitionCount: int32(len(assignment)), Config: config}
	for n, ids := range assignment {
		p := snapshot.Partition{ID: int32(n), Replicas: ids, ISR: ids}
		for _, id := range ids {
			p.Logs = append(p.Logs, snapshot.Log{Broker: id, Bytes: size})
		}
		t.Partitions = append(t.Partitions, p)
	}
	c.Topics = append(c.Topics, t)
}

func (c *movingCluster) broker(id int32) *snapshot.Broker { return &c.Brokers[id-firstBrokerID] }

func (c *movingCluster) file() string {
	for _, b := range c.Brokers {
		for k := range b.LogDirs {
			if total := b.LogDirs[k].Total; total != nil {
				b.LogDirs[k].Usable = new(*total)
			}
		}
	}
	for _, t := range c.Topics {
		for _, p := range t.Partitions {
			for _, l := range p.Logs {
				*c.broker(l.Broker).LogDirs[l.Dir].Usable -= l.Bytes
			}
		}
	}
	return string(c.JSON())
}

func (c *movingCluster) racksOf(ids []int32) int {
	racks := map[string]bool{}
	for _, id := range ids {
		racks[c.broker(id).Rack] = true
	}
	return len(racks)
}

var assignedTopic = regexp.MustCompile(`--topic (\S+) --replica-assignment (\S+)`)

func movesIn(t *testing.T, text string) []advice.Assignment {
	var file struct{ Partitions []advice.Assignment }
	if text != "" {
		require.NoError(t, json.Unmarshal([]byte(text), &file))
	}
	return file.Partitions
}

// apply carries out both exports, and checks each move. It returns the number of copies.
func (c *movingCluster) apply(t *testing.T, commands, moves string) (copies int) {
	for _, match := range assignedTopic.FindAllStringSubmatch(commands, -1) {
		var assignment [][]int32
		require.NoError(t, json.Unmarshal([]byte("[["+strings.NewReplacer(",", "],[", ":", ",").Replace(match[2])+"]]"), &assignment))
		c.add(match[1], map[string]string{}, 0, assignment)
	}
	gives, receives, addsRack := map[*snapshot.LogDir]bool{}, map[*snapshot.LogDir]units.Bytes{}, false
	for _, m := range movesIn(t, moves) {
		p := &c.Topics[slices.IndexFunc(c.Topics, func(t snapshot.Topic) bool { return t.Name == m.Topic })].Partitions[m.Partition]
		require.Len(t, slices.Compact(slices.Sorted(slices.Values(m.Replicas))), len(p.Replicas))
		require.GreaterOrEqual(t, c.racksOf(m.Replicas), c.racksOf(p.Replicas))
		addsRack = addsRack || c.racksOf(m.Replicas) > c.racksOf(p.Replicas)
		var logs []snapshot.Log
		for i, id := range m.Replicas {
			dirs, l := c.broker(id).LogDirs, snapshot.Log{Broker: id, Bytes: p.Logs[0].Bytes}
			if m.LogDirs[i] != "any" {
				l.Dir = int32(slices.IndexFunc(dirs, func(d snapshot.LogDir) bool { return d.Path == m.LogDirs[i] }))
				require.False(t, dirs[l.Dir].Cordoned)
			}
			if l.Bytes > 0 && (l.Dir > 0 || !slices.Contains(p.Replicas, id)) { // every replica starts in the first log directory
				require.True(t, len(dirs) == 1 || m.LogDirs[i] != "any", "the log directory is left to chance")
				receives[&dirs[l.Dir]] += l.Bytes
				copies++
			}
			logs = append(logs, l)
		}
		for _, old := range p.Logs {
			if old.Bytes > 0 && !slices.ContainsFunc(logs, func(l snapshot.Log) bool { return l.Broker == old.Broker && l.Dir == old.Dir }) {
				gives[&c.broker(old.Broker).LogDirs[old.Dir]] = true
			}
		}
		p.Replicas, p.ISR, p.Logs = m.Replicas, m.Replicas, logs
	}
	for dir, size := range receives {
		assert.False(t, gives[dir] && !addsRack, "only a move that adds a rack lets a disk both give and receive")
		assert.Less(t, size, *dir.Usable)
	}
	return copies
}

func randomMovingCluster(random *rand.Rand) (c *movingCluster, settings string) {
	brokers, dirs := 4+random.IntN(4), 1+random.IntN(3)
	c = newMovingCluster(brokers, 1+random.IntN(3), dirs, func() units.Bytes { return units.Bytes(1+random.IntN(3)) * 200 * units.GiB })
	c.Brokers[random.IntN(brokers)].LogDirs[random.IntN(dirs)].Cordoned = dirs > 1
	for i, config := range []map[string]string{
		{"retention.ms": "86400000"}, {"retention.ms": "604800000"}, {"retention.ms": "-1"}, {"cleanup.policy": "compact"},
		{"remote.storage.enable": "true", "retention.ms": "604800000", "local.retention.ms": "86400000"},
	} {
		name, replicas := fmt.Sprint("topic", i), 1+random.IntN(3)
		assignment := make([][]int32, 2+random.IntN(7))
		for n := range assignment {
			for _, b := range random.Perm(brokers - 1)[:replicas] {
				assignment[n] = append(assignment[n], int32(firstBrokerID+b))
			}
		}
		c.add(name, config, units.Bytes(1+random.IntN(4))*units.GiB, assignment)
		settings += fmt.Sprintf("%s:topic.produce=%dkB/s ", name, 20+random.IntN(300))
	}
	return c, settings + "topic3:record.keys=1000000 horizon=20d "
}

func TestExportsLeadToTheBalancedFigure(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	copies := 0
	for seed := range testsize.Pick(8, 100) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			c, settings := randomMovingCluster(rand.New(rand.NewPCG(uint64(seed), 1)))
			var table []string
			if seed%2 == 1 {
				table = []string{"name,partitions,replication.factor,topic.produce,retention.ms\nplanned,7,2,500kB/s,2d\n"}
			}
			scenario := func(more string) *answer.Scenario {
				return load(settings+more, append([]string{c.file()}, table...)...)
			}
			simulate := func(more string) (peaks []units.Bytes, full units.Millis) {
				full = units.Never
				for _, dir := range ask(t, scenario(more), answer.Cluster{AnswerOnly: true}).Detail.(*fleet.Result).Dirs {
					peaks = append(peaks, slices.Max(dir.High))
					full = min(full, dir.Crosses[len(dir.Crosses)-1])
				}
				return peaks, full
			}
			_, fullBefore := simulate("")
			promised, _ := simulate("placement=balanced")
			topics, err := answer.ExportTopics(t.Context(), scenario("placement=balanced"), nil, answer.KafkaTopics)
			require.NoError(t, err)
			moves, err := exportMoves(t, scenario("placement=balanced"))
			require.NoError(t, err)
			require.False(t, moves.Incomplete, moves.Warnings)
			copies += c.apply(t, topics.Text, moves.Text)

			peaks, full := simulate("")
			for i, peak := range peaks {
				assert.InDelta(t, int64(promised[i]), int64(peak), float64(peak)/100)
			}
			assert.GreaterOrEqual(t, full, fullBefore)
		})
	}
	assert.Greater(t, copies, 20)
}

// twoListings returns what Kafka's tools print for partitions of 100 GB. Each running broker has an empty second log directory.
func twoListings(running string, partitions ...string) []string {
	topics := fmt.Sprintf("Topic: orders\tPartitionCount: %d\tReplicationFactor: 2\tConfigs: retention.ms=259200000\n", len(partitions))
	logs := map[string][]string{}
	for n, p := range partitions {
		replicas, isr, _ := strings.Cut(p, " ")
		topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %s\tReplicas: %s\tIsr: %s\n", n,
			strings.Replace(isr[:1], "-", "none", 1), replicas, strings.TrimPrefix(isr, "-"))
		for id := range strings.SplitSeq(replicas, ",") {
			logs[id] = append(logs[id], fmt.Sprintf(`{"partition":"orders-%d","size":100000000000,"offsetLag":0,"isFuture":false}`, n))
		}
	}
	var brokers []string
	for id := range strings.SplitSeq(running, ",") {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%s,"logDirs":[{"logDir":"/a","error":null,"partitions":[%s]},`+
			`{"logDir":"/b","error":null,"partitions":[]}]}`, id, strings.Join(logs[id], ",")))
	}
	return []string{topics, `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}"}
}

func TestGuardsMovesNeedProof(t *testing.T) {
	t.Parallel()
	uneven := twoListings("1,2,3", slices.Repeat([]string{"1,2 1,2"}, 6)...)
	down := twoListings("1,2", "1,3 1", "1,3 1", "1,3 1", "2,3 2", "2,3 2", "1,2 1,2")
	const racked = `{"format":"partsize-cluster/1","brokers":[{"id":1,"count":3,"racks":["a","b","b"],"log.dirs":["/a","/b"]}]}`
	for name, c := range map[string]struct {
		settings string
		files    []string
		complete bool
		brokers  []int32 // in the file
		says     string
	}{
		"no racks":         {"racks=1 disk=2TB", uneven, true, []int32{1, 2, 3}, `60.% now, at most 60.% .* 20.% afterwards`},
		"named racks":      {"", append([]string{racked}, uneven...), true, []int32{1, 2, 3}, "sizes are unknown"},
		"unknown racks":    {"", uneven, false, []int32{1, 2}, "racks=1"},
		"a count of racks": {"racks=3", uneven, false, []int32{1, 2}, "each broker's rack"},
		"denied racks":     {"racks=1", append([]string{racked}, uneven...), false, nil, "other brokers"},
		"a planned broker": {"racks=1 brokers=4", uneven, false, nil, "other brokers"},
		"only sizes":       {"racks=1", uneven[1:], false, nil, "whole replica list"},
		"only replicas":    {"racks=1", uneven[:1], false, nil, "real broker IDs"},
		"fewer replicas":   {"racks=1 replication.factor=1", uneven, false, nil, "replication factor of topic orders"},
		"a cut line": {"racks=1", []string{strings.TrimSuffix(uneven[0], ",2\tIsr: 1,2\n"), uneven[1]}, false, []int32{1, 2, 3},
			`every replica: orders-5\.`},
		"a repair":          {"racks=1 disk=2TB", down, true, []int32{1, 2}, `^Broker 3 is down\. .*old ID.* 5 of 12 .*not add --throttle`},
		"a repair, no rack": {"", down, false, nil, "racks=1"},
		"a nearly full disk": {"racks=1 disk=810GB", twoListings("1,2", slices.Repeat([]string{"1,3 1", "2,3 2"}, 4)...), false, nil,
			"neither a cordon nor a throttle is possible.* partitions of orders"},
		"no room": {"racks=1 disk=810GB max.disk.usage=99%", twoListings("1,2", slices.Repeat([]string{"1,3 1", "2,3 2"}, 4)...), false, []int32{1, 2},
			"would fill a disk: orders-"},
		"a repair that fills a disk": {"racks=1 disk=1TB topic.produce=4MB/s", twoListings("1,2", "1,3 1", "1,3 1", "1,3 1", "2,4 2", "2,4 2"),
			true, []int32{1, 2}, "a disk is full in about"},
		"no broker": {"racks=1", twoListings("1", "1,3 1"), false, nil, `lost replica: orders-0\.`},
		"offline":   {"racks=1", twoListings("1,2", "1,3 1", "2,3 -3"), false, []int32{1, 2}, `in sync: orders-1\.`},
		"being reassigned": {"racks=1", twoListings("1,2,3", "1,2 1,2", "1,2 1,2", "1,2,3 1,2\tAdding Replicas: 3\tRemoving Replicas: 2"),
			false, []int32{1, 2, 3}, `in progress: orders-2\..*--additional`},
	} {
		o, err := exportMoves(t, load("placement=balanced "+c.settings, c.files...))
		require.NoError(t, err, name)
		warnings := strings.Join(o.Warnings, " ")
		var brokers []int32
		for _, m := range movesIn(t, o.Text) {
			brokers = append(brokers, m.Replicas...)
			assert.Len(t, m.Replicas, 2, name)
			assert.NotContains(t, warnings, fmt.Sprint("orders-", m.Partition), name)
		}
		assert.Equal(t, c.brokers, slices.Compact(slices.Sorted(slices.Values(brokers))), name)
		assert.Equal(t, c.complete, !o.Incomplete, name)
		assert.Regexp(t, c.says, warnings, name)
	}
}

func TestGuardsAPlanIsCreatedOnTheScannedBrokers(t *testing.T) {
	t.Parallel()
	s := answer.LoadDocument(answer.Document{
		Question: "brokers", Cluster: pairs("brokers=12 disk=1TB placement=balanced"),
		Topics: []answer.DocumentRow{{Name: "orders", Settings: pairs("topic.produce=5MB/s partitions=24 replication.factor=3 retention.ms=3d")}},
	}, answer.Input{})
	a := ask(t, s, s.Question())
	on := func(brokers int, disk units.Bytes) answer.Placement {
		c := newMovingCluster(brokers, 1, 1, func() units.Bytes { return disk })
		c.add("other", map[string]string{"retention.ms": "-1"}, 0, [][]int32{{firstBrokerID}})
		p, err := answer.ExportPlacement(t.Context(), s, a, inventory.Source{Name: "cluster.json", Data: []byte(c.file())})
		require.NoError(t, err)
		return p
	}
	p, err := answer.ExportPlacement(t.Context(), s, a)
	require.NoError(t, err)
	assert.Equal(t, "Create 1 balanced topic on 6 brokers", p.Title)
	assert.True(t, p.NeedsScan)
	assert.Empty(t, p.Steps)

	p = on(4, 1e12)
	assert.Regexp(t, "needs 6 brokers, but the cluster has 4", p.Missing)
	assert.Equal(t, answer.Placement{Title: p.Title, Missing: p.Missing, NeedsScan: true, Incomplete: true}, p, "no steps and no figures")

	assert.False(t, on(4, 2e12).Incomplete, "fewer brokers with larger disks suffice")

	p = on(6, 1e12)
	require.False(t, p.Incomplete, "%+v", p)
	assert.Regexp(t, `--topic orders --replica-assignment (10[1-6][:, ]){72}`, p.Steps[0].Code)
	assert.NotContains(t, p.Steps[0].Code, "other")

	resources, err := answer.ExportTopics(t.Context(), s, a, export.Strimzi)
	require.NoError(t, err)
	assert.True(t, resources.Incomplete)
}
