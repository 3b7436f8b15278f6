package scan_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// The follower of orders on broker 1 moves to broker 2, which has 99 GB free, and 1 GB of events. Both leaders have 60 GB, on broker 3.
func TestGuardsNoCopyFillsItsDestination(t *testing.T) {
	t.Parallel()
	events := func(g *guarded) *snapshot.Partition { return &g.Topics[1].Partitions[0] }
	for name, test := range map[string]struct {
		change func(*guarded)
		moves  bool
	}{
		"the small replica there is in sync": {func(*guarded) {}, true},
		"nothing shows that it lags":         {func(g *guarded) { events(g).ISR = nil }, true},
		"it is a leftover":                   {func(g *guarded) { events(g).Replicas, events(g).ISR = []int32{3}, []int32{3} }, true},
		"it is being added":                  {func(g *guarded) { events(g).ISR, events(g).Adding = nil, []int32{2} }, false},
		"it is being copied from another log directory": {func(g *guarded) {
			g.Brokers[1].LogDirs = append(g.Brokers[1].LogDirs, snapshot.LogDir{Path: "/data/b"})
			events(g).Logs[0].Future = true
			events(g).Logs = append(events(g).Logs, snapshot.Log{Broker: 2, Dir: 1, Bytes: 60e9})
		}, false},
		"the copy grows to the leader's size": {func(g *guarded) { g.partition.Logs[0].Bytes, *g.Brokers[1].LogDirs[0].Usable = 1e9, 50e9 }, false},
	} {
		t.Run(name, func(t *testing.T) {
			followedBy := func(id int32, size units.Bytes) func(*snapshot.Partition) {
				return func(p *snapshot.Partition) {
					p.Replicas, p.Leader, p.ISR = []int32{3, id}, new(int32(3)), []int32{3, id}
					p.Logs = []snapshot.Log{{Broker: id, Bytes: size}, {Broker: 3, Bytes: p.Logs[0].Bytes}}
				}
			}
			g := guard(newCluster(3, 1, 0).add(topic{name: "orders", rate: 1e5, age: 7 * day, edit: followedBy(1, 60e9)}).
				add(topic{name: "events", rate: 1e5, age: 7 * day, edit: followedBy(2, 1e9)}))
			g.Brokers[1].LogDirs[0].Total, g.Brokers[1].LogDirs[0].Usable = new(units.Bytes(100e9)), new(units.Bytes(99e9))
			test.change(g)
			assert.Equal(t, test.moves, scan.Changes(g.ask(t, 0, "orders-0@1:move=2:/data/a"), false)[0].Commands != nil)
		})
	}
}

// The replica in the offline /data/a of broker 1 can go only to broker 3.
func TestGuardsNoRecoveryEndangersAnotherBroker(t *testing.T) {
	checkGuards(t, func() *guarded {
		g := guard(failedCluster(3, 2, needsBoth))
		for i := range g.Brokers {
			g.Brokers[i].VersionGuess = "v3.9" // it cannot cordon a log directory
		}
		g.outside[[2]int32{1, 1}] = TiB - 5e9
		g.editFiles("/data/a:", "node.id=1\n/data/a:")
		return g
	}, func(t *testing.T, g *guarded) bool {
		r := ask(t, answer.Scan{Free: 1e9, On: "1:/data/a"}, append(g.files, g.file()))
		return strings.Contains(kinds(r), string(scan.StepReassign))
	}, obstacles{
		// The recovery stops broker 1, and Kafka's tool then fails to set a throttle.
		"only a throttle would protect its other disk": func(g *guarded) { g.outside[[2]int32{3, 0}] = TiB - 5e9 },
		"its other disk has failed":                    func(g *guarded) { g.Brokers[2].LogDirs[0].Error = "KAFKA_STORAGE_ERROR" },
	})
}

// With --topic-list, kafka-log-dirs.sh shows a full disk as empty.
func TestGuardsNoReplicaMovesToADiskOfUnknownUsage(t *testing.T) {
	t.Parallel()
	const (
		orders = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=604800000\n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
		events = "Topic: events\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=604800000\n\tTopic: events\tPartition: 0\tLeader: 2\tReplicas: 2\tIsr: 2\n"
		sizes  = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[` +
			`{"partition":"orders-0","size":60000000000,"offsetLag":0,"isFuture":false}]}]},{"broker":2,"logDirs":[{"logDir":"/data","error":null,"partitions":[]}]}]}`
		df = "node.id=2\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 100000000000 1000000000 99000000000 1% /data\n"
	)
	for name, test := range map[string]struct {
		files []inventory.Source
		moves bool
	}{
		"all replicas are listed": {[]inventory.Source{pastedText("topics.txt", orders)}, true},
		"one is not":              {[]inventory.Source{pastedText("topics.txt", orders+events)}, false},
		"df shows the usage":      {[]inventory.Source{pastedText("topics.txt", orders+events), pastedText("df.txt", df)}, true},
	} {
		r := ask(t, answer.Scan{}, append(test.files, pastedText("sizes.json", sizes)), "disk=100GB", "orders-0@1:move=2:/data")
		var commands []string
		for _, c := range scan.Changes(r, false) {
			commands = append(commands, c.Commands...)
		}
		assert.Equal(t, test.moves, commands != nil, name)
	}
}

// printedBlock matches commands that no text separates, with their continued lines.
var printedBlock = regexp.MustCompile(`(?m)(?:^ *(?:printf|kafka-\S+\.sh[\s\\]+--bootstrap-server) (?:.*\\\n)*.*\n)+`)

// movingBlocks returns what each block of a text does for a move.
func movingBlocks(text []byte) (blocks []string) {
	action := regexp.MustCompile(`> move\S*|--execute|--verify|--preserve-throttles|min\.insync\.replicas\S*`)
	for _, block := range printedBlock.FindAllString(string(text), -1) {
		if actions := action.FindAllString(block, -1); actions != nil {
			blocks = append(blocks, strings.Join(actions, " "))
		}
	}
	return blocks
}

func TestGuardsNoPastedBlockStopsWrites(t *testing.T) {
	t.Parallel()
	for minimum, steps := range map[string]string{
		"1": "--execute, --verify --preserve-throttles, --verify",
		"2": "min.insync.replicas=1, --execute, --verify --preserve-throttles, min.insync.replicas=2, --verify",
	} {
		c := newCluster(2, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day, history: true})
		c.Topics[0].Config = map[string]string{"min.insync.replicas": minimum}
		r := ask(t, answer.Scan{Free: GiB}, []inventory.Source{c.file()})
		for _, text := range [][]byte{r.Text(), r.DetailedText(), r.Markdown()} {
			assert.Equal(t, "> move.json, "+steps+", > move-back.json, "+steps, strings.Join(movingBlocks(text), ", "))
			assert.Equal(t, minimum == "2", strings.Contains(string(text), "exceeds"), "the reason for the lower minimum")
		}
	}
}

func TestGuardsARecoveryWaitsForItsReassignment(t *testing.T) {
	t.Parallel()
	const steps = ".json, --execute, --verify --preserve-throttles"
	for _, c := range []struct {
		brokers      int
		config, back string
	}{{2, "", ", > move-back" + steps}, {3, needsBoth, ""}} {
		cluster, listing := failedCluster(c.brokers, 2, c.config)
		cluster.Brokers[0].LogDirs[1].Cordoned = true
		r := askToFree(t, GiB, cluster, listing)
		assert.Equal(t, "> move"+steps+c.back, strings.Join(movingBlocks(r.DetailedText()), ", "))
	}
}
