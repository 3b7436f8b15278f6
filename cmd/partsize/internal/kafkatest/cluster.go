// Package kafkatest starts real Kafka brokers on loopback for tests. It needs Java 25 and Maven 3.10.
//
// A test that calls [Start] is skipped unless PARTSIZE_KAFKA names a release. make test-brokers sets it, and runs the tests
// below cmd/partsize whose names start with TestRealBrokers.
package kafkatest

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Options describes a cluster.
type Options struct {
	Version    string           // the default is PARTSIZE_KAFKA. Kafka 2 runs with ZooKeeper, and needs Defaults.
	Brokers    int              // with the IDs 1 to Brokers. Broker 1 is also the controller, so it must keep running.
	Tiered     bool             // enables tiered storage in a local directory
	Properties []string         // further lines of server.properties
	LogDirs    map[int][]string // by broker; the default is two temporary directories
	Racks      int              // the brokers are in these in turn; the default is a rack for each
	// Defaults leaves every config at Kafka's default, except those that a node needs to start. Only the [Plaintext] listener
	// exists, and the brokers log at their usual level.
	Defaults bool
}

// Listener is the name of a listener that each broker has.
type Listener string

// The listeners.
const (
	Plaintext Listener = "PLAINTEXT" // every client is a super user
	MutualTLS Listener = "SSL"       // requires the client certificate, whose user is CN=scan
	SASL      Listener = "SASL_SSL"  // SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, and OAUTHBEARER with unsigned tokens

	controller Listener = "CONTROLLER"
)

// Cluster is a running cluster. It stops when the test ends.
type Cluster struct {
	Dir    string      // has the key stores, and a directory for each broker
	Client *kgo.Client // of a super user; records go to the partition that they name

	version   string
	libraries string
	defaults  bool
	logDirs   map[int][]string
	brokers   map[int]*broker
}

type broker struct {
	addresses map[Listener]string
	process   *exec.Cmd // nil while it is stopped
	exited    chan struct{}
}

const startTimeout = 3 * time.Minute

// Start starts a cluster, and waits until all brokers are ready.
func Start(t testing.TB, options Options) *Cluster {
	version := os.Getenv("PARTSIZE_KAFKA")
	if version == "" {
		t.Skip("needs real brokers; run make test-brokers")
	}
	version = cmp.Or(options.Version, version)
	c := &Cluster{Dir: t.TempDir(), version: version, libraries: libraries(t, version), logDirs: options.LogDirs, brokers: map[int]*broker{}}
	if c.defaults = options.Defaults; !c.defaults {
		c.createStores(t)
	}
	var reserved []net.Listener
	for id := 1; id <= options.Brokers; id++ {
		c.brokers[id] = &broker{addresses: map[Listener]string{}}
		for _, name := range []Listener{Plaintext, MutualTLS, SASL, controller} {
			port, err := net.Listen("tcp", "127.0.0.1:0")
			require.NoError(t, err)
			c.brokers[id].addresses[name], reserved = port.Addr().String(), append(reserved, port)
		}
	}
	for id := range c.brokers {
		config := c.path(id, "server.properties")
		write(t, config, c.serverProperties(id, options))
		if !needsZooKeeper(version) {
			run(t, "java", c.javaArgs("kafka.tools.StorageTool", "format", "-t", "cGFydHNpemUtdGVzdC0wMQ", "-c", config)...)
		}
	}
	for _, port := range reserved {
		port.Close()
	}
	if needsZooKeeper(version) {
		c.startZooKeeper(t)
	}
	t.Cleanup(func() {
		for id := range c.brokers {
			c.KillBroker(id)
		}
	})
	for id := range c.brokers {
		c.launch(t, id)
	}
	var err error
	c.Client, err = NewClient(c.Address(1, Plaintext))
	require.NoError(t, err)
	t.Cleanup(c.Client.Close)
	c.WaitForBrokers(t)
	return c
}

// NewClient returns a client for a plaintext listener. Its records go to the partition that they name, uncompressed.
func NewClient(address string, options ...kgo.Opt) (*kgo.Client, error) {
	return kgo.NewClient(append(options, kgo.SeedBrokers(address), kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.NoCompression()), kgo.MetadataMinAge(100*time.Millisecond),
		kgo.UnknownTopicRetries(100))...) // a busy broker learns of a new topic some seconds after the controller
}

// Controller returns the host and the port of the controller.
func (c *Cluster) Controller() string { return c.Address(1, controller) }

// Address returns the host and the port of a broker's listener.
func (c *Cluster) Address(id int, listener Listener) string { return c.brokers[id].addresses[listener] }

// LogDirs returns the log directories of a broker.
func (c *Cluster) LogDirs(id int) []string {
	if dirs := c.logDirs[id]; dirs != nil {
		return dirs
	}
	return []string{c.path(id, "a"), c.path(id, "b")}
}

func (c *Cluster) path(id int, name string) string {
	return filepath.Join(c.Dir, fmt.Sprint("broker-", id), name)
}

func (c *Cluster) serverProperties(id int, options Options) string {
	roles, listeners := "broker", []string{}
	names := []Listener{Plaintext, MutualTLS, SASL}
	if options.Defaults {
		names = names[:1]
	}
	for _, name := range names {
		listeners = append(listeners, string(name)+"://"+c.Address(id, name))
	}
	advertised := strings.Join(listeners, ",")
	if id == 1 {
		roles, listeners = "broker,controller", append(listeners, string(controller)+"://"+c.Address(id, controller))
	}
	lines := []string{
		fmt.Sprint("node.id=", id), fmt.Sprint("broker.rack=rack-", (id-1)%cmp.Or(options.Racks, options.Brokers)+1), "process.roles=" + roles,
		"listeners=" + strings.Join(listeners, ","), "advertised.listeners=" + advertised,
		"listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL",
		"controller.listener.names=CONTROLLER", "controller.quorum.voters=1@" + c.Address(1, controller),
		"log.dirs=" + strings.Join(c.LogDirs(id), ","),
	}
	if needsZooKeeper(c.version) {
		lines = []string{
			fmt.Sprint("broker.id=", id), "listeners=" + advertised, "log.dirs=" + strings.Join(c.LogDirs(id), ","),
			"zookeeper.connect=" + c.Address(1, controller), "zookeeper.connection.timeout.ms=180000",
		}
	}
	if options.Defaults {
		return strings.Join(append(lines, options.Properties...), "\n") + "\n"
	}
	lines = append(lines,
		"log.initial.task.delay.ms=0", "log.cleaner.dedupe.buffer.size=8388608",
		"auto.create.topics.enable=false", "group.initial.rebalance.delay.ms=0",
		"offsets.topic.num.partitions=1", "offsets.topic.replication.factor=1",
		"transaction.state.log.num.partitions=1", "transaction.state.log.replication.factor=1", "transaction.state.log.min.isr=1",
		// A busy test machine must not make a broker look dead.
		"broker.session.timeout.ms=30000", "initial.broker.registration.timeout.ms=180000",
	)
	if options.Tiered {
		lines = append(lines, "remote.log.storage.system.enable=true", "remote.log.manager.task.interval.ms=500",
			"remote.log.storage.manager.class.name=org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
			"rsm.config.dir="+filepath.Join(c.Dir, "remote"), "remote.log.metadata.manager.listener.name=PLAINTEXT",
			"rlmm.config.remote.log.metadata.topic.num.partitions=1", "rlmm.config.remote.log.metadata.topic.replication.factor=1",
			"rlmm.config.remote.log.metadata.topic.min.isr=1")
	}
	return strings.Join(append(append(lines, c.securityProperties()...), options.Properties...), "\n") + "\n"
}

func (c *Cluster) launch(t testing.TB, id int) {
	log, err := os.Create(c.path(id, "server.log"))
	require.NoError(t, err)
	defer log.Close()
	args := c.javaArgs("kafka.Kafka", c.path(id, "server.properties"))
	if c.defaults {
		args = slices.Insert(args, slices.Index(args, "-cp"), usualLogging...)
	}
	process, exited := exec.Command("java", args...), make(chan struct{})
	process.Stdout, process.Stderr = log, log
	require.NoError(t, process.Start())
	c.brokers[id].process, c.brokers[id].exited = process, exited
	go func() {
		_ = process.Wait()
		close(exited)
	}()
}

// KillBroker ends a broker at once. It stays in the metadata until its session expires.
func (c *Cluster) KillBroker(id int) { c.signal(id, os.Kill) }

// StopBroker shuts a broker down in a controlled way, and waits until the metadata omits it.
func (c *Cluster) StopBroker(t testing.TB, id int) {
	c.signal(id, syscall.SIGTERM)
	c.WaitForBrokers(t)
}

// StartBroker starts a stopped broker again.
func (c *Cluster) StartBroker(t testing.TB, id int) {
	c.launch(t, id)
	c.WaitForBrokers(t)
}

func (c *Cluster) signal(id int, signal os.Signal) {
	if b := c.brokers[id]; b.process != nil {
		_ = b.process.Process.Signal(signal)
		select {
		case <-b.exited:
		case <-time.After(time.Minute):
			_ = b.process.Process.Kill()
			<-b.exited
		}
		b.process = nil
	}
}

// WaitForBrokers waits until the metadata of each running broker lists exactly the running brokers.
func (c *Cluster) WaitForBrokers(t testing.TB) {
	var running []int
	for id, b := range c.brokers {
		if b.process != nil {
			running = append(running, id)
		}
	}
	for _, id := range running {
		client, err := NewClient(c.Address(id, Plaintext))
		require.NoError(t, err)
		defer client.Close()
		for deadline := time.Now().Add(startTimeout); countBrokers(client) != len(running); time.Sleep(250 * time.Millisecond) {
			for _, other := range running {
				select {
				case <-c.brokers[other].exited:
					id, deadline = other, time.Time{}
				default:
				}
			}
			if time.Now().After(deadline) {
				log, _ := os.ReadFile(c.path(id, "server.log"))
				t.Fatalf("broker %d is not ready:\n%s", id, log[max(0, len(log)-4000):])
			}
		}
	}
}

func countBrokers(client *kgo.Client) int {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	response, err := client.SeedBrokers()[0].Request(ctx, kmsg.NewPtrMetadataRequest())
	if err != nil {
		return 0
	}
	return len(response.(*kmsg.MetadataResponse).Brokers)
}
