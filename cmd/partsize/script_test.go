//go:build linux

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The tests in this file run collect.sh on a made-up broker. They open no connection.

// scriptSecret is a password that looks like the name of an exception.
const scriptSecret = "Hunter2SecretException"

// madeUpBroker has the log directory "kafka logs", which links to "my disk/kafka/data" and holds 24 MiB of the topic orders.
// Stand-ins replace Kafka's tools, and df, which shows "my disk" as a volume of 100 MiB that is 90 % full.
type madeUpBroker struct {
	*testing.T
	scriptRun
	root, volume, logDir, link, properties string
}

func newMadeUpBroker(t *testing.T) *madeUpBroker {
	root := publicTempDir(t)
	b := &madeUpBroker{
		T: t, root: root, volume: root + "/my disk", logDir: root + "/my disk/kafka/data", link: root + "/kafka logs",
		properties: root + "/my config/server.properties",
		path:       root + "/kafka/bin:" + os.Getenv("PATH"), home: root + "/home",
	}
	require.NoError(t, os.Mkdir(b.home, 0o755))
	b.write(b.logDir+"/meta.properties", "#\ncluster.id=cGFydHNpemUtdGVzdC0wMQ\nversion=1\nnode.id=7\n")
	require.NoError(t, os.Symlink(b.logDir, b.link))
	for i := range 3 {
		segment := fmt.Sprintf("%s/orders-0/%020d", b.logDir, i*1000)
		b.write(segment+".index", "")
		b.write(segment+".log", scriptSecret+strings.Repeat("x", 8<<20-len(scriptSecret)))
		require.NoError(t, os.Chtimes(segment+".log", time.Time{}, time.Now().Add(time.Duration(i-2)*80*time.Hour)))
	}
	b.configure("node.id=7", "listeners=CONTROLLER://:9093,PLAINTEXT://:9192", "ssl.key.password="+scriptSecret)

	b.standIn("df", `ls -d "$2" >/dev/null 2>&1 || { echo "df: $2: No such file or directory" >&2; exit 1; }
		echo 'Filesystem 1024-blocks Used Available Capacity Mounted on'
		echo '/dev/sdb 102400 92160 10240 90% `+b.volume+`'`)
	b.standIn("kafka-topics.sh", `printf 'Topic: orders\tTopicId: rjB_bEwORSeYDsabbBoNHw\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: segment.bytes=8388608\n'
		printf '\tTopic: orders\tPartition: 0\tLeader: 7\tReplicas: 7\tIsr: 7\n'
		cat`) // It would swallow the rest of a script that left its standard input open.
	b.standIn("kafka-configs.sh", `echo 'All configs for topic orders are:'
		echo '  cleanup.policy=delete sensitive=false synonyms={}'
		echo '  retention.ms=604800000 sensitive=false synonyms={}'
		echo '  segment.bytes=8388608 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:segment.bytes=8388608}'`)
	b.standIn("kafka-log-dirs.sh", `echo '{"brokers":[{"broker":7,"logDirs":[{"partitions":[{"partition":"orders-0","size":25165824,`+
		`"offsetLag":0,"isFuture":false}],"error":null,"logDir":"`+b.link+`"}]}],"version":1}'`)
	return b
}

func (b *madeUpBroker) write(path, text string) {
	require.NoError(b, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(b, os.WriteFile(path, []byte(text), 0o755))
}

// fill writes a file of some MiB on the volume.
func (b *madeUpBroker) fill(name string, mebibytes int) {
	b.write(b.volume+"/"+name, strings.Repeat("x", mebibytes<<20))
}

func (b *madeUpBroker) standIn(name, script string) {
	b.write(b.root+"/kafka/bin/"+name, "#!/bin/sh\n"+script+"\n")
}

// configure replaces the properties file by log.dirs and further lines.
func (b *madeUpBroker) configure(lines ...string) {
	b.write(b.properties, "log.dirs="+b.link+"\n"+strings.Join(lines, "\n"))
}

// java returns the path of a shell whose processes have the name java.
func (b *madeUpBroker) java() string {
	path := filepath.Join(b.TempDir(), "java")
	require.NoError(b, os.Symlink("/bin/sh", path))
	return path
}

// start starts a process that looks like Kafka, in the root directory.
func (b *madeUpBroker) start(args ...string) { b.startWith(nil, args...) }

// startWith is start with options for Java.
func (b *madeUpBroker) startWith(options []string, args ...string) {
	process := exec.Command(b.java(), slices.Concat([]string{"-c", "echo; read line", "-Dpassword=" + scriptSecret}, options, []string{"kafka.Kafka"}, args)...)
	process.Args[0], process.Dir = "sh", b.root
	_, err := process.StdinPipe()
	require.NoError(b, err)
	ready, err := process.StdoutPipe()
	require.NoError(b, err)
	startUntilCleanup(b.T, process)
	_, err = ready.Read(make([]byte, 1))
	require.NoError(b, err)
}

// collect runs the script on the broker's file, and checks what holds for every complete run.
func (b *madeUpBroker) collect(args ...string) scriptOutput {
	b.Helper()
	out := b.run(b.T, append([]string{b.properties}, args...)...)
	require.Zero(b, out.code, out.terminal)
	assert.True(b, strings.HasPrefix(out.whole, "# partsize-collect/1\n== "), out.whole)
	assert.True(b, strings.HasSuffix(out.whole, "\n# partsize-collect end\n"), out.whole)
	assert.NotContains(b, out.whole+out.terminal, scriptSecret)
	for line := range strings.Lines(out.terminal) {
		assert.True(b, strings.HasPrefix(line, "# failed: ") && strings.Contains(out.whole, line), "only on the terminal: %s", line)
	}
	return out
}

// inEveryShell runs a test with sh. The full counts add bash, dash, and BusyBox as the shell and as all standard programs.
func inEveryShell(t *testing.T, test func(*madeUpBroker)) {
	for _, name := range testsize.Pick([]string{"sh"}, []string{"sh", "bash", "dash", "busybox"}) {
		t.Run(name, func(t *testing.T) {
			program, err := exec.LookPath(name)
			if err != nil && os.Getenv("CI") == "" {
				t.Skip("SKIPPED: " + name + " is not installed")
			}
			require.NoError(t, err)
			b := newMadeUpBroker(t)
			b.shell = []string{program}
			if name == "busybox" {
				b.useBusyBox(program)
			}
			test(b)
		})
	}
}

func (b *madeUpBroker) useBusyBox(program string) {
	applets := publicTempDir(b.T)
	names, err := exec.Command(program, "--list").Output()
	require.NoError(b, err)
	for name := range strings.FieldsSeq(string(names)) {
		require.NoError(b, os.Symlink(program, filepath.Join(applets, name)))
	}
	b.shell, b.path = []string{program, "sh"}, b.root+"/kafka/bin:"+applets

	// A static BusyBox prefers its own programs to the PATH, so its timeout would miss the stand-in for df.
	if exec.Command(program, "sh", "-c", "PATH=/nowhere; timeout 1 true").Run() == nil {
		timeout, err := exec.LookPath("timeout")
		require.NoError(b, err)
		b.prelude = "timeout() { " + timeout + " \"$@\"; }\n"
	}
}

func TestScriptDescribesARunningBroker(t *testing.T) {
	inEveryShell(t, func(b *madeUpBroker) {
		b.fill("backup 2026-12-01/orders.tar", 2)
		holdDeleted(b.T, b.volume+"/gc (old).log", 60<<20)
		b.start("my config/server.properties", "--override", "log.retention.hours=168", "--override=ssl.key.password="+scriptSecret)
		before := fileStates(b.T, b.root)
		out := b.collect()
		assert.Equal(b, before, fileStates(b.T, b.root), "the script writes nothing")

		assert.Empty(b, out.lines("# failed: "))
		assert.Contains(b, out.text, "\nnode.id=7\ncluster.id=cGFydHNpemUtdGVzdC0wMQ\n# link: "+b.link+" -> "+b.logDir+"\n")
		assert.NotContains(b, out.text, ".index")
		assert.Contains(b, out.text, "\n# From "+b.properties+"\nlog.dirs="+b.link+"\nnode.id=7\nlog.retention.hours=168\n\nTopic: orders")
		require.Len(b, out.lines("# open: "), 1)
		assert.Regexp(b, `^62914560 bytes, /proc/\d+/fd/[34] \(sleep\), /.*/my disk/gc \(old\)\.log \(deleted\)$`, out.lines("# open: ")[0])

		a := out.scan(b.T)
		a.assertNamesOpenFile(b.T, "gc (old).log")
		assert.Equal(b, "tight", a.Brief.Status)
		assert.Empty(b, a.Warnings)
		assert.EqualValues(b, 7, *a.LogDirs[0].Broker)
		assert.Equal(b, b.link, a.LogDirs[0].Path)
		assert.EqualValues(b, 24<<20, *a.LogDirs[0].Used)
	})
}

func TestScriptReadsPropertiesAsKafkaDoes(t *testing.T) {
	inEveryShell(t, func(b *madeUpBroker) {
		second := b.volume + "/second:dir"
		b.write(second+"/meta.properties", "version=0\nbroker.id=7\n")
		b.configure(
			"log.dirs : "+b.link+" , \\\r", "\t"+strings.ReplaceAll(second, ":", `\:`)+"\r",
			"# a comment does not continue \\", "  log.retention.hours 72  \rssl.key.password="+scriptSecret,
			"!log.retention.hours=1", "#log.retention.hours=2",
			`sasl.jaas.config=Module required \`, "  log.cleaner.password="+scriptSecret+` \`, "  log.dirs="+scriptSecret+";",
			`ssl.key.password=ends with a backslash\\`, "log.roll.ms=5", "log.segment.bytes=1", `log.segment.bytes=20\`, `  48\`)
		b.start(b.properties, "--override=log.roll.ms=6")
		out := b.collect()
		assert.Empty(b, out.lines("# failed: "))
		assert.Equal(b, []string{"dirs=" + b.link + "," + second, "retention.hours=72", "roll.ms=6", "segment.bytes=2048"}, out.lines("log."))
		assert.Contains(b, out.text, "\nbroker.id=7\n"+second+"/:\n")
		assert.Len(b, out.lines("Filesystem"), 1)
		assert.Len(b, out.lines("/dev/sdb"), 1)
	})
}

func TestScriptListsTheLargestOtherEntries(t *testing.T) {
	inEveryShell(t, func(b *madeUpBroker) {
		entries := func() (names []string) {
			_, rows, _ := strings.Cut(b.collect().text, "# du -xak "+b.volume+"\n")
			rows, _, _ = strings.Cut(rows, "\n\n")
			for row := range strings.Lines(rows) {
				_, name, _ := strings.Cut(strings.TrimSpace(row), "\t"+b.volume+"/")
				names = append(names, name)
			}
			return names
		}
		b.fill("kafka/data/orders-0/00000000000000009000.log", 2)
		b.write(b.volume+"/other broker/data/meta.properties", "node.id=8\n")
		b.fill("other broker/data/clicks-0/00000000000000000000.log", 2)
		b.write(b.volume+"/small.txt", "small")
		assert.Empty(b, entries(), "no log directory is among them")

		b.fill("kafka/logs/old/server.log", 4)
		b.fill("kafka/data.bak/orders-0/00000000000000000000.log", 2)
		b.fill("heap dump.hprof", 3)
		largest := []string{"kafka/data.bak", "heap dump.hprof", "kafka/logs"}
		assert.Equal(b, largest, entries())

		for i := range 9 {
			b.fill(fmt.Sprint("core.", i), 1)
		}
		ten := entries()
		require.Len(b, ten, 10)
		assert.Equal(b, largest, ten[7:])
	})
}

func TestScriptReportsOnlyTheKindOfAToolsError(t *testing.T) {
	testsize.Slow(t)
	b := newMadeUpBroker(t)
	assert.Equal(t, []string{"no running broker found"}, b.collect().lines("# failed: kafka-topics: "))

	b.start(b.properties)
	for script, reason := range map[string]string{
		`echo "Value not specified for key '` + scriptSecret + `'" | tee /dev/stderr
		echo 'Caused by: org.apache.kafka.common.errors.SaslAuthenticationException: no' >&2; exit 1`: "SaslAuthenticationException",
		`echo 'java.lang.OutOfMemoryError: Java heap space' >&2; exit 1`: "OutOfMemoryError",
		"echo " + scriptSecret + " >&2; exit 1":                          "error",
		"exec no-such-java":                                              "a program is missing",
		"echo 'Topic: half'; exit 124":                                   "timed out",
	} {
		b.standIn("kafka-topics.sh", script)
		out := b.collect()
		assert.Equal(t, []string{reason}, out.lines("# failed: kafka-topics: "))
		assert.Len(t, out.lines("# failed: kafka-configs, kafka-log-dirs: skipped"), 1)
		assert.Empty(t, out.lines("Topic"))
	}
}

func TestScriptPrintsOnlyTheRacksAndCordonsOfTheBrokersConfigs(t *testing.T) {
	inEveryShell(t, func(b *madeUpBroker) {
		b.start(b.properties)
		ofBrokers := func(script string) {
			b.standIn("kafka-configs.sh", `case $* in *brokers) ;; *) echo 'All configs for topic orders are:'
				echo '  retention.ms=604800000 sensitive=false synonyms={}'; exit ;; esac
				`+script)
		}
		ofBrokers(`echo 'All configs for broker 7 are:
  broker.rack=zone a sensitive=false synonyms={STATIC_BROKER_CONFIG:broker.rack=${vault:` + scriptSecret + `}}
  broker.rack.token=` + scriptSecret + ` sensitive=false synonyms={}
  cordoned.log.dirs=* sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:cordoned.log.dirs=*}
  log.retention.hours=1 sensitive=false synonyms={}
  metrics.url=https://user:` + scriptSecret + `@example.invalid broker.rack=x sensitive=false synonyms={}
All configs for broker 8 are:
  broker.rack=null sensitive=false synonyms={}'`)
		out := b.collect()
		assert.Equal(b, []string{"7: broker.rack=zone a", "7: cordoned.log.dirs=*", "8: broker.rack=null"}, out.lines("# broker "))
		assert.NotContains(b, out.text, "hours=1")
		whole := out.scan(b.T)
		assert.True(b, whole.LogDirs[0].Cordoned)
		assert.Empty(b, whole.Warnings)

		ofBrokers("echo " + scriptSecret + " | tee /dev/stderr; exit 1")
		out = b.collect()
		assert.Equal(b, []string{"kafka-configs for brokers: error"}, out.lines("# failed: "))
		failed := out.scan(b.T)
		assert.Equal(b, whole.Brief, failed.Brief)
		assert.Empty(b, failed.Warnings)
	})
}

func TestScriptStartsAtItsOwnHost(t *testing.T) {
	testsize.Slow(t)
	b := newMadeUpBroker(t)
	b.standIn("kafka-topics.sh", `echo "arguments: $*"; echo "environment: $KAFKA_HEAP_OPTS$JMX_PORT"`)
	out := b.collect("--command-config", "client file", "--bootstrap-server", "localhost:1")
	assert.Equal(t, []string{"--describe --bootstrap-server localhost:1 --command-config " + b.home + "/client file"}, out.lines("arguments: "))
	assert.Equal(t, []string{"-Xmx256m"}, out.lines("environment: "))

	b.start(b.properties)
	host, err := os.Hostname()
	require.NoError(t, err)
	for listeners, server := range map[string]string{
		"":                                      "localhost:9092",
		"SSL://:9093, PLAINTEXT://0.0.0.0:9094": "localhost:9094",
		"CONTROLLER://:9093,INTERNAL://[::]:9095":     "localhost:9095",
		"REPLICATION-9091://:9091,TLS-9093://:9093":   "localhost:9093",
		"PLAINTEXT://another-host.example.invalid:92": host + ":92",
	} {
		b.configure("listeners=" + listeners)
		assert.Equal(t, []string{"--describe --bootstrap-server " + server}, b.collect().lines("arguments: "))
	}
}

func TestScriptRejectsOtherArguments(t *testing.T) {
	b := newMadeUpBroker(t)
	for _, args := range [][]string{{"--delete"}, {"--bootstrap-server"}, {"second.properties"}} {
		out := b.run(t, append([]string{b.properties}, args...)...)
		assert.Equal(t, 2, out.code, args)
		assert.Empty(t, out.whole)
		assert.Contains(t, out.terminal, "usage: ")
	}
	out := b.run(t, "missing.properties")
	assert.Equal(t, 1, out.code)
	assert.Len(t, out.lines("# failed: properties file: not found"), 1)
}

func TestScriptOmitsAnIncompleteListing(t *testing.T) {
	inEveryShell(t, func(b *madeUpBroker) {
		b.configure("log.dirs=" + b.link + "," + b.volume + "/lost")
		b.asNobody = os.Getuid() == 0
		closed := b.logDir + "/clicks-0"
		require.NoError(b, os.Mkdir(closed, 0))
		b.Cleanup(func() { _ = os.Chmod(closed, 0o755) })
		out := b.collect("--bootstrap-server", "localhost:1")
		assert.Equal(b, []string{
			"df " + b.volume + "/lost: No such file", "du " + b.volume + ": Permission denied",
			"ls " + b.link + ": Permission denied", "ls " + b.volume + "/lost: No such file",
		}, out.lines("# failed: "))
		assert.NotContains(b, out.text, "00.log")

		b.configure()
		b.collect("--bootstrap-server", "localhost:1").scan(b.T).assertBlamesNothing(b.T)
	})
}

func TestScriptIgnoresOpenFilesOfOtherVolumes(t *testing.T) {
	b := newMadeUpBroker(t)
	var here, there syscall.Stat_t
	require.NoError(t, syscall.Stat(b.volume, &here))
	if err := syscall.Stat("/dev/shm", &there); err != nil || here.Dev == there.Dev {
		t.Skip("SKIPPED: /dev/shm is not a second volume")
	}
	elsewhere := fmt.Sprint("/dev/shm/partsize-test-", os.Getpid())
	holdDeleted(t, elsewhere, 11<<20)
	assert.NotContains(t, b.collect().whole, elsewhere)
}

func TestScriptRunsNoOtherUsersProgramAsRoot(t *testing.T) {
	testsize.Slow(t)
	if os.Getuid() != 0 {
		t.Skip("SKIPPED: needs root")
	}
	for _, owned := range []string{"kafka", "kafka/bin", "kafka/bin/kafka-topics.sh", "kafka/libs/tools.jar"} {
		b := newMadeUpBroker(t)
		b.write(b.root+"/kafka/libs/tools.jar", "")
		b.standIn("kafka-topics.sh", `echo "runs as: $(id -u) $(id -G)"`)
		require.NoError(t, os.Chown(b.root+"/"+owned, nobody, 0))
		assert.Equal(t, []string{"65534 65534"}, b.collect("--bootstrap-server", "localhost:1").lines("runs as: "), owned)

		b.standIn("setpriv", "exit 1") // as that of BusyBox does
		out := b.collect("--bootstrap-server", "localhost:1")
		assert.Empty(t, out.lines("runs as: "), owned)
		assert.Len(t, out.lines("# failed: kafka-topics: not run as root"), 1, owned)
	}
}

// alone runs the script where it sees no other process than those that some commands start. In these,
// `started "$java" -c "$stay" kafka.Kafka FILE` starts a process that looks like Kafka.
func (b *madeUpBroker) alone(commands string, args ...string) scriptOutput {
	isolated := []string{"unshare", "--map-root-user", "--pid", "--fork", "--mount-proc"}
	if out, err := exec.Command(isolated[0], append(isolated[1:], "true")...).CombinedOutput(); err != nil {
		b.Skipf("SKIPPED: this user cannot create namespaces: %v %s", err, out)
	}
	if user := os.Getuid(); user != 0 {
		// The user is root only in the namespace, where the directories of the real root seem to belong to a stranger. Believing
		// itself root, the script would refuse to run the tools below them.
		b.standIn("id", fmt.Sprint("echo ", user))
	}
	prelude := `java='` + b.java() + `'; stay='echo; sleep 3600; :'; started() { { "$@" 2>&1 & } | read -r line; }` + "\n"
	run := b.scriptRun
	run.shell = slices.Concat(isolated, []string{"sh", "-c", prelude + commands + "\n" + `sh "$@"`, "sh"})
	return run.run(b.T, args...)
}

func TestScriptFindsTheBrokerBesideAController(t *testing.T) {
	b := newMadeUpBroker(t)
	controller := b.root + "/controller.properties"
	b.write(controller, "process.roles=controller\n")
	// Like a service of systemd, the broker has mounts of its own, but the host's files.
	out := b.alone(`started "$java" -c "$stay" kafka.Kafka '` + controller + `'
		started unshare --mount "$java" -c "$stay" kafka.Kafka '` + b.properties + `' --override log.roll.ms=6`)
	assert.Zero(t, out.code, out.terminal)
	assert.Equal(t, []string{b.properties}, out.lines("# From "))
	assert.Equal(t, []string{"6"}, out.lines("log.roll.ms="))
	assert.Equal(t, []string{"to collect it, pass " + controller}, out.lines("# failed: another Kafka process: "))
}

func TestScriptRefusesABrokerInAContainer(t *testing.T) {
	b := newMadeUpBroker(t)
	for _, own := range []string{filepath.Dir(b.properties), b.logDir} {
		for _, args := range [][]string{nil, {b.properties}} {
			out := b.alone(`started unshare --mount sh -c 'mount -t tmpfs none "$0" && exec "$@"' '`+own+`' `+
				`"$java" -c "$stay" kafka.Kafka '`+b.properties+`'`, args...)
			assert.Equal(t, 1, out.code, "%s %s", own, args)
			assert.Equal(t, []string{"the broker runs in a container; use docker exec or kubectl exec"}, out.lines("# failed: properties file: "))
			assert.NotContains(t, out.whole, "orders-0")
		}
	}
}
