package scan_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// scripted is a cluster as collect.sh prints it. Each of three brokers has one partition of a topic, and a segment of 1 GiB for each day.
type scripted struct {
	topic    string
	dir      string
	days     int         // of data
	config   string      // the topic's retention
	capacity units.Bytes // of each disk
}

var healthy = scripted{topic: "orders", dir: "/data/kafka", days: 8, config: "retention.ms=604800000", capacity: 30 * GiB}

func (c scripted) df() string {
	used := units.Bytes(c.days) * GiB
	return fmt.Sprintf("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %d %d %d %d%% /data\n",
		c.capacity/1024, used/1024, (c.capacity-used)/1024, 100*used/c.capacity)
}

func (c scripted) listing(broker int) string {
	date := func(daysAgo int) string {
		return time.Date(2026, 3, 30-daysAgo, 12, 0, 0, 0, time.UTC).Format("2006-01-02 15:04:05.000000000 -0700")
	}
	partition := fmt.Sprintf("%s-%d", c.topic, broker-1)
	text := fmt.Sprintf("node.id=%d\n%s/:\ntotal 8\n-rw-r--r-- 1 k k 122 %s meta.properties\ndrwxr-xr-x 2 k k 4096 %s %s\n"+
		"-rw-r--r-- 1 k k 46 %[4]s replication-offset-checkpoint\n\n%[2]s/%[5]s:\ntotal %[6]d\n", broker, c.dir, date(90), date(0), partition, c.days<<20)
	for n := range c.days {
		text += fmt.Sprintf("-rw-r--r-- 1 k k %d %s %020d.log\n", GiB-1024, date(c.days-1-n), (n+5)<<20)
	}
	return text + "\n"
}

func (c scripted) topics() string {
	text := fmt.Sprintf("Topic: %s\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: cleanup.policy=delete,%s\n", c.topic, c.config)
	for n := range 3 {
		text += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: %d\tReplicas: %[3]d\tIsr: %[3]d\n", c.topic, n, n+1)
	}
	return text
}

func (c scripted) logDirs() string {
	var brokers []string
	for n := range 3 {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":%q,"partitions":[{"partition":"%s-%d","size":%d}]}]}`,
			n+1, c.dir, c.topic, n, units.Bytes(c.days)*(GiB-1024)))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n"
}

// file returns the output of a broker.
func (c scripted) file(broker int) string {
	return fmt.Sprintf("# partsize-collect/1\n== kafka-%d\n# 2026-03-30 12:00:00 UTC\n%s%s# From /etc/kafka/server.properties\nlog.dirs=%s\n\n%s\n%s# partsize-collect end\n",
		broker, c.df(), c.listing(broker), c.dir, c.topics(), c.logDirs())
}

// withoutTools returns the output of broker 1 if Kafka's tools fail for a reason.
func (c scripted) withoutTools(reason string) string {
	own, _, _ := strings.Cut(c.file(1), "\nTopic: ")
	return own + "# failed: kafka-topics: " + reason + "\n# partsize-collect end\n"
}

func scanOf(t *testing.T, texts []string, settings ...string) (b answer.Brief, r *scan.Result, screen string) {
	t.Helper()
	var files []inventory.Source
	for i, text := range texts {
		files = append(files, inventory.Source{Name: fmt.Sprintf("input-%c.txt", 'a'+i), Data: []byte(text)})
	}
	in := answer.InputOf(settings...)
	in.Files, in.Read = files, formats.ReadFiles
	a, err := answer.Ask(t.Context(), answer.Load(in), answer.Scan{Remedy: true})
	require.NoError(t, err)
	var out bytes.Buffer
	require.NoError(t, a.Write(&out, answer.Text))
	return a.Brief(), a.Detail.(*scan.Result), strings.Join(strings.Fields(spaced(out.String())), " ")
}

var singleCommands = regexp.MustCompile(`\b(ls|du|df) [-/]|lsof|kafka-(topics|configs|log-dirs)`)

func TestGuardsOfAPartialPaste(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 101))
	for range testsize.Pick(6, 40) {
		c := healthy
		percent := 82 + random.IntN(15)
		c.capacity = units.Bytes(c.days) * GiB * 100 / units.Bytes(percent)
		texts := []string{"node.id=1\n" + c.df()}
		for _, tool := range []string{c.logDirs(), c.topics()} {
			if random.IntN(2) == 0 {
				texts = append(texts, tool)
			}
		}
		b, r, screen := scanOf(t, texts)
		require.Equal(t, scan.UnknownCause, r.Cause.ID, screen)
		assert.True(t, b.Request.Script, screen)
		assert.Contains(t, screen, "partsize scan --script > collect.sh")
		assert.Contains(t, screen, "--bootstrap-server", "for people without a shell")
		assert.NotRegexp(t, singleCommands, screen)
		assert.NotRegexp(t, `disk=\d|Enlarge the disks? to`, screen, "a size would be a guess")
		assert.Equal(t, percent >= 95, r.FirstStep != nil, screen)
	}
}

func TestGuardsOfABrokenFile(t *testing.T) {
	t.Parallel()
	c := healthy
	c.days, c.config, c.capacity = 20, "retention.ms=259200000", 22*GiB
	_, whole, _ := scanOf(t, []string{c.file(1)})
	require.Equal(t, scan.RetentionBlocked, whole.Cause.ID)
	require.NotNil(t, whole.FirstStep)

	b, r, screen := scanOf(t, []string{strings.TrimSuffix(c.file(1), "# partsize-collect end\n")})
	assert.Nil(t, r.FirstStep, "what is missing may forbid the step")
	assert.Contains(t, b.Cause, "from broker 1 is cut off")
	assert.Regexp(t, `script on brokers? 1\b`, screen)

	cut := strings.TrimSuffix(healthy.file(2), "# partsize-collect end\n")
	b, r, screen = scanOf(t, []string{healthy.file(1), cut, healthy.file(3)})
	assert.Equal(t, answer.StatusUnknown, b.Status)
	assert.False(t, r.Decided())
	assert.Contains(t, screen, "script on broker 2,")

	_, _, screen = scanOf(t, []string{healthy.file(1), cut, strings.TrimSuffix(healthy.file(3), "# partsize-collect end\n")})
	assert.Contains(t, screen, "script on brokers 2 and 3,")
}

func TestGuardsNothingIsMovedAfterACutFile(t *testing.T) {
	t.Parallel()
	const df = "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 31457280 28311552 3145728 90% /data\n"
	whole := strings.Replace(healthy.file(1), healthy.df(), df+"# du -xak /data\n19922944\t/data/backup\n\n", 1)
	_, r, screen := scanOf(t, []string{whole})
	require.Equal(t, scan.FirstMoveFiles, r.FirstStep.Kind, screen)

	_, r, screen = scanOf(t, []string{strings.TrimSuffix(whole, "# partsize-collect end\n")})
	assert.Nil(t, r.FirstStep, screen)
}

// A cut file can still show a cause, such as a stray replica. What is missing may forbid that cause's step, so the only step is to buy time.
func TestGuardsNoCutLeavesTheStepOfACause(t *testing.T) {
	t.Parallel()
	blocked, unlimited, strayed := healthy, healthy, healthy
	blocked.config, blocked.capacity = "retention.ms=259200000", 9*GiB
	unlimited.config, unlimited.capacity = "retention.ms=-1", 9*GiB
	strayed.capacity = 9 * GiB
	const stray = "orders-0.0123456789abcdef0123456789abcdef-stray"
	withStray := strings.NewReplacer(" orders-0\n", " "+stray+"\n", "/orders-0:", "/"+stray+":", `"size":8589926400`, `"size":0`)
	files := map[string]string{
		scan.RetentionBlocked: blocked.file(1), scan.UnlimitedGrowth: unlimited.file(1), scan.StrayDirectory: withStray.Replace(strayed.file(1)),
	}
	for cause, whole := range files {
		_, r, screen := scanOf(t, []string{whole})
		require.Equal(t, cause, r.Cause.ID, screen)
		require.NotNil(t, r.FirstStep, screen)

		cut, rest, _ := strings.Cut(whole, "node.id=1\n") // without df, the file is refused
		for line := range strings.Lines("node.id=1\n" + rest) {
			if _, r, screen := scanOf(t, []string{cut}); r.FirstStep != nil {
				assert.Contains(t, r.FirstStep.Text, "before you look for the cause", "%s, cut before %q: %s", cause, line, screen)
				assert.Empty(t, r.FirstStep.Commands)
			}
			cut += line
		}
	}
}

// The broker calls its log directory /data/kafka. On the host, /data/part has 5 of its 8 GiB.
func TestGuardsAnEntryLargerThanTheOtherDataIsNotMoved(t *testing.T) {
	t.Parallel()
	const host = "node.id=1\n$ df -h /data\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 12G 11G 1.0G 92% /data\n" +
		"$ du -sh /data/* | sort -h | tail -2\n2.9G\t/data/backup\n5.0G\t/data/part\n"
	_, r, screen := scanOf(t, []string{host, healthy.logDirs()})
	require.NotNil(t, r.FirstStep, screen)
	assert.Contains(t, r.FirstStep.Text, "/data/backup")
	assert.NotContains(t, r.FirstStep.Text, "/data/part")
}

func TestGuardsTheSizesOfSomeTopicsGiveNoAllClear(t *testing.T) {
	t.Parallel()
	b, _, screen := scanOf(t, []string{healthy.logDirs(), healthy.topics()}, "disk=1TB", "throughput=40kB/s")
	require.Equal(t, answer.StatusOK, b.Status, screen)

	const filtered = "$ kafka-log-dirs.sh --describe --topic-list orders\n"
	b, r, screen := scanOf(t, []string{filtered + healthy.logDirs(), healthy.topics()}, "disk=1TB", "throughput=40kB/s")
	assert.Equal(t, answer.StatusUnknown, b.Status, screen)
	assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict)
}

func TestABrokerWithACompleteFileIsNotAskedAgain(t *testing.T) {
	t.Parallel()
	b, _, screen := scanOf(t, []string{healthy.file(2)})
	assert.Equal(t, answer.StatusUnknown, b.Status)
	assert.Equal(t, "Broker 2 is 27 % full, and does not fill up within 30 days; this assumes the traffic of Monday", b.Headline)
	assert.Equal(t, "Brokers 1 and 3 were not checked.", b.Cause)
	assert.Equal(t, "Run the script on brokers 1 and 3, and add its output.", b.Request.Help)
	assert.Equal(t, "2 /data/kafka", b.Bars[0].Label)
	assert.NotRegexp(t, singleCommands, screen)

	b, _, _ = scanOf(t, []string{healthy.file(3), healthy.file(1), healthy.file(2)})
	assert.Equal(t, answer.StatusOK, b.Status)
	assert.Nil(t, b.Request)
}

func TestAFailureOfTheToolsSaysWhatToChange(t *testing.T) {
	t.Parallel()
	const withClientConfig = "sudo sh -s -- --bootstrap-server BROKER:PORT --command-config FILE < collect.sh > collected-1.txt"
	for reason, want := range map[string]struct{ help, command string }{
		"TimeoutException":           {`"sh -s -- --bootstrap-server BROKER:PORT --command-config FILE" in place of "sh"`, withClientConfig},
		"SslAuthenticationException": {"name in the broker's certificate", withClientConfig},
		"AccessDeniedException":      {"Kafka's user, who must be able to read FILE", withClientConfig},
		"not on the PATH":            {"env PATH=", "sudo env PATH=KAFKA_DIR/bin:/usr/bin:/bin sh < collect.sh > collected-1.txt"},
		"a program is missing":       {"env JAVA_HOME=", "sudo env JAVA_HOME=JAVA_DIR sh < collect.sh > collected-1.txt"},
		"no running broker found":    {"on a running broker", "sudo sh < collect.sh > collected.txt"},
		"not run as root; run the script as its owner, the user with the ID 1001": {"the user who owns", "sudo -u KAFKA_USER sh < collect.sh > collected-1.txt"},
	} {
		// Kafka's user cannot see the open files of others, which does not explain why the tools have failed.
		file := strings.Replace(healthy.withoutTools(reason), "# From ", "# failed: open files: Permission denied\n# From ", 1)
		b, r, screen := scanOf(t, []string{file})
		assert.Equal(t, answer.StatusUnknown, b.Status, reason)
		assert.Equal(t, 1, r.LogDirs[0].Replicas, "the listing counts")
		assert.Contains(t, b.Request.Help, want.help)
		assert.Contains(t, strings.ReplaceAll(screen, ` \ `, " "), "ssh HOST "+want.command)
	}
}

func TestAmazonMSKIsAskedOnceForKafkasTools(t *testing.T) {
	t.Parallel()
	c := healthy
	c.dir = "/kafka/datalogs/logs"
	b, _, screen := scanOf(t, []string{c.logDirs()}, "disk=9GiB")
	assert.Regexp(t, `(?s)^kafka-log-dirs.*\nkafka-topics.*\nkafka-configs`, b.Request.Command)
	assert.NotContains(t, screen, "collect.sh")
	assert.Contains(t, screen, "Enlarge the disks to", "nothing can show more")

	b, _, _ = scanOf(t, []string{c.logDirs(), c.topics()}, "disk=9GiB")
	assert.True(t, b.Request == nil || b.Request.Command == "" && !b.Request.Script, "%+v", b.Request)
}

func TestTheHeadlineNamesTheBlamedTopic(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 100))
	configs := []string{"retention.ms=259200000", "retention.ms=-1", "retention.ms=-1,retention.bytes=107374182400"}
	for i := range testsize.Pick(6, 30) {
		c := scripted{
			topic: strings.Repeat("shop.", random.IntN(7)) + "orders", dir: "/data" + strings.Repeat("/kafka", 1+random.IntN(12)),
			days: 20, config: configs[i%len(configs)], capacity: units.Bytes(22+random.IntN(20)) * GiB,
		}
		b, r, screen := scanOf(t, []string{c.file(1)})
		require.NotNil(t, r.Cause.Topic, screen)
		assert.Contains(t, b.Headline, c.topic)
		assert.NotContains(t, b.Cause, "% full", "the bar shows that")
		assert.NotContains(t, b.Cause, "of the growth", "the headline says that")
	}
}

func TestRecordsFarPastTheirRetentionAreNamedWithoutDf(t *testing.T) {
	t.Parallel()
	c := healthy
	c.days = 20
	const override = "Dynamic configs for topic orders are:\n  retention.ms=259200000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=259200000}\n"
	b, _, _ := scanOf(t, []string{c.listing(1), override})
	assert.Contains(t, b.Headline, "Retention does not delete expired segments of topic orders")
	assert.Contains(t, b.Cause, "a future timestamp, and a cleanup.policy without delete")

	b, _, _ = scanOf(t, []string{c.listing(1)}, "retention.ms=3d")
	assert.Contains(t, spaced(b.Cause), "16 days past that retention")

	c.days = 4
	_, r, _ := scanOf(t, []string{c.listing(1), override})
	assert.Empty(t, r.Findings)
}

func TestWithoutACauseTheLeadExplainsRetention(t *testing.T) {
	t.Parallel()
	c := healthy
	c.capacity = 9 * GiB
	b, _, _ := scanOf(t, []string{"node.id=1\n" + c.df(), c.logDirs()})
	assert.Contains(t, spaced(b.Cause), "7 days by default, even after they were consumed")

	c.config = "retention.bytes=107374182400"
	b, _, _ = scanOf(t, []string{"node.id=1\n" + c.df(), c.logDirs(), c.topics()})
	assert.Regexp(t, "(applies to each|100 GiB per) partition", spaced(b.Cause))

	c.config = "retention.bytes=107374182400,retention.ms=604800000"
	b, _, _ = scanOf(t, []string{c.file(1)})
	assert.NotContains(t, b.Cause, "retention.bytes", "the time limit deletes the records first")
}

func TestAnEmptyBrokerIsNamedBesideAForecast(t *testing.T) {
	t.Parallel()
	var brokers []string
	for id := range 6 {
		partitions := fmt.Sprintf(`{"partition":"orders-%d","size":250000000000},{"partition":"orders-%d","size":250000000000}`, 2*id, 2*id+1)
		if id == 5 {
			partitions = ""
		}
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","partitions":[%s]}]}`, id+1, partitions))
	}
	b, _, _ := scanOf(t, []string{`{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}"}, "disk=1TB", "throughput=5MB/s")
	assert.Equal(t, answer.StatusFails, b.Status)
	assert.Regexp(t, "(?i)broker 6 is empty", b.Headline+b.Cause)
}

func TestADiskAtItsSizeLimitsLeadsWithItsUsage(t *testing.T) {
	t.Parallel()
	c := healthy
	c.days, c.capacity, c.config = 40, 44*GiB, "retention.ms=-1,retention.bytes=41875931136"
	b, _, _ := scanOf(t, []string{c.file(1), c.file(2), c.file(3)})
	assert.Equal(t, answer.StatusTight, b.Status)
	assert.Contains(t, b.Headline, "91 % full")
	assert.Contains(t, spaced(b.Cause), "No log directory fills up")
	assert.Contains(t, spaced(b.Cause), "The retention.bytes of orders applies to each partition, and allows 40 GiB on this disk.")
}

func TestASmallListingBlamesNoTopic(t *testing.T) {
	t.Parallel()
	const paste = "$ df -h /data\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 100G 92G 8G 92% /data\n" +
		"$ du -sh /data/kafka/* | sort -h | tail -2\n2G\t/data/kafka/clicks-0\n18G\t/data/kafka/events-0\n"
	b, _, screen := scanOf(t, []string{paste})
	assert.Equal(t, "/data/kafka is 92 % full, and the listed replicas use only 20 GiB", b.Headline)
	assert.NotContains(t, screen, "--free", "it would find no option")
}

func TestASlowStepSaysHowLongItTakes(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 950e6).add(topic{name: "sensors", rate: 2000, age: 5 * day, config: "retention.ms=6h"})
	b, _ := briefOf(t, answer.Scan{Remedy: true}, []inventory.Source{c.file()})
	require.NotNil(t, b.Remedy)
	assert.Regexp(t, `segment\.ms of sensors .* within [67] hours`, spaced(b.Remedy.Text))
}
