package scan_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

const threeDays = "259200000" // the retention at which the first topic of a steadyCluster is steady

// inheritingFile is an output of collect.sh whose topic inherits its retention. line replaces the retention in the properties file,
// and each of reported replaces the line of its key in the output of kafka-configs.sh.
func (c steadyCluster) inheritingFile(run scriptRun, line string, reported ...string) inventory.Source {
	f := c.file(run)
	text := strings.NewReplacer(
		"log.retention.hours=168\n", line+"\n", "Configs: retention.ms="+threeDays+",", "Configs: ",
		"DYNAMIC_TOPIC_CONFIG:retention.ms="+threeDays, "",
	).Replace(string(f.Data))
	for _, setting := range reported {
		key, _, _ := strings.Cut(setting, "=")
		text = regexp.MustCompile(`(?m)^  `+regexp.QuoteMeta(key)+`=.*$`).ReplaceAllString(text, "  "+setting)
	}
	return pastedText(f.Name, text)
}

func reportedAs(key, value, source string) string {
	return fmt.Sprintf("%s=%s sensitive=false synonyms={%s:log.%[1]s=%[2]s}", key, value, source)
}

func firstScreen(t *testing.T, files []inventory.Source, settings ...string) (string, judged) {
	t.Helper()
	a, err := answer.Ask(t.Context(), load(files, settings...), answer.Scan{Remedy: true})
	require.NoError(t, err)
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	return strings.Join(strings.Fields(screen.String()), " "), judgedOf(a)
}

func TestGuardsTheDefaultThatKeepsMoreCounts(t *testing.T) {
	t.Parallel()
	const static, month, day = "STATIC_BROKER_CONFIG", "2592000000", "86400000"
	for name, test := range map[string]struct {
		brokers        int
		file, reported string
		typed          []string
		want           string // policy, time and size
		says           string // "" if nothing differs
	}{
		"equal": {1, "log.retention.minutes=4320", "", nil, "delete 3d -1", ""},
		"shorter file": {1, "log.retention.hours=24", "", nil, "delete 3d -1",
			"reports 3 days for retention.ms, but the properties file of broker 1 has 1 day, so a start deletes the records of topic-000.events that are older than 1 day"},
		"out of bounds":  {1, "log.retention.ms=0", "", nil, "delete 3d -1", "reports 3 days for retention.ms"},
		"longer file":    {1, "log.retention.hours=720", reportedAs("retention.ms", day, static), nil, "delete 30d -1", "has 30 days; the value that keeps more"},
		"unlimited file": {1, "log.retention.ms=-1", "", nil, "delete -1 -1", "has no limit; the value that keeps more"},
		"silent file":    {1, "", reportedAs("retention.ms", month, static), nil, "delete 30d -1", "has Kafka's default of 7 days, so a start deletes"},
		"limit in the file": {1, "log.retention.hours=72\nlog.retention.bytes=209715200", "", nil, "delete 3d -1",
			"deletes the records of topic-000.events beyond 200 MiB per partition"},
		"limit in the report": {1, "log.retention.hours=72", reportedAs("retention.bytes", "209715200", static), nil, "delete 3d -1", "reports 200 MiB for retention.bytes"},
		"policy": {1, "log.retention.hours=72", reportedAs("cleanup.policy", "compact", static), nil, "compact 3d -1",
			"deletes the records of topic-000.events that the policy delete does not keep"},
		"own value":             {1, "log.retention.hours=720", "retention.ms=" + threeDays + " sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=" + threeDays + "}", nil, "delete 3d -1", ""},
		"typed value":           {1, "log.retention.hours=24", "", []string{"log.retention.hours=48"}, "delete 2d -1", "reports 3 days"},
		"dynamic default":       {2, "log.retention.hours=720", reportedAs("retention.ms", threeDays, "DYNAMIC_DEFAULT_BROKER_CONFIG"), nil, "delete 3d -1", ""},
		"the only broker's":     {1, "log.retention.hours=720", reportedAs("retention.ms", threeDays, "DYNAMIC_BROKER_CONFIG"), nil, "delete 3d -1", ""},
		"some broker's":         {2, "log.retention.hours=720", reportedAs("retention.ms", day, "DYNAMIC_BROKER_CONFIG"), nil, "delete 30d -1", "has 30 days; the value"},
		"not printed by script": {1, "log.retention.hours=72", reportedAs("local.retention.ms", day, static), nil, "delete 3d -1", ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := steadyCluster{brokers: test.brokers, topics: 1, partitions: 2, replicas: 1, segments: 6}
			var reported []string
			if test.reported != "" {
				reported = []string{test.reported}
			}
			screen, got := firstScreen(t, []inventory.Source{c.inheritingFile(healthyRun(1), test.file, reported...)}, test.typed...)
			topic, time := got.Topics[0], "-1"
			if *topic.RetentionMs >= 0 {
				time = fmt.Sprintf("%dd", int64(*topic.RetentionMs/units.Day))
			}
			assert.Equal(t, test.want, fmt.Sprint(*topic.Policy, " ", time, " ", int64(*topic.RetentionBytes)))
			assert.Contains(t, screen, test.says)
			assert.Equal(t, test.says != "", strings.Contains(screen, "the properties file"), screen)
			if name == "policy" { // neither policy is the worst case
				assert.NotEqual(t, "ok", got.status)
			}
		})
	}
}

// Whichever broker has the longest retention, in its file or in its answer, no record within it is called expired.
func TestGuardsNoShorterDefaultExpiresRecords(t *testing.T) {
	t.Parallel()
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		c.topics = 1
		hours := make([]int, c.brokers+1) // the report, and then each file
		for i := range hours {
			hours[i] = 1 + random.IntN(24)
		}
		hours[random.IntN(len(hours))] = 72
		var files []inventory.Source
		for id := 1; id <= c.brokers; id++ {
			report := reportedAs("retention.ms", fmt.Sprint(hours[0]*3_600_000), "STATIC_BROKER_CONFIG")
			files = append(files, c.inheritingFile(healthyRun(id), fmt.Sprint("log.retention.hours=", hours[id]), report))
		}
		for _, order := range inAnyOrder(random, files...) {
			got := judge(t, order)
			assert.Equal(t, 3*units.Day, *got.Topics[0].RetentionMs, hours)
			assert.Equal(t, "ok", got.status, got.text)
			assert.Empty(t, got.Findings, hours)
		}
	})
}

func TestGuardsAStepThatRestartsNamesTheLoss(t *testing.T) {
	t.Parallel()
	const loss = "A start of broker 1 applies the properties file, and deletes the records of topic-000.events that are older than 1 d. " +
		"To keep them, first set log.retention.ms=259200000 there."
	c := steadyCluster{brokers: 2, topics: 1, partitions: 2, replicas: 1, segments: 6}
	const stray = "/srv/kafka/data/old-0.0123456789abcdef0123456789abcdef-stray"
	for id, want := range map[int]string{1: loss, 2: ""} { // the broker with the stray replica; only broker 1 has an edited file
		files := []inventory.Source{c.inheritingFile(healthyRun(1), "log.retention.hours=24"), c.inheritingFile(healthyRun(2), "log.retention.hours=72")}
		_, size := c.on(id)
		files[id-1].Data = []byte(strings.NewReplacer(
			c.df(healthyRun(id), 50), c.df(healthyRun(id), 94),
			"# From ", fmt.Sprintf("%s:\ntotal %d\n-rw-r--r-- 1 kafka kafka %d 2026-10-01 12:00:00.000000000 +0000 %020d.log\n\n# From ",
				stray, int64(size*88/100/units.KiB), int64(size*88/100), 0),
		).Replace(string(files[id-1].Data)))
		_, got := firstScreen(t, files)
		require.NotNil(t, got.FirstStep, got.text)
		assert.Equal(t, scan.FirstMoveFiles, got.FirstStep.Kind)
		assert.Equal(t, want, got.FirstStep.Loss)
		require.Equal(t, scan.StrayDirectory, got.Findings[0].ID)
		assert.Equal(t, want != "", strings.HasSuffix(got.Findings[0].Next, loss))
	}
}

func TestGuardsEveryReportOfTheScriptCounts(t *testing.T) {
	t.Parallel()
	c := steadyCluster{brokers: 2, topics: 1, partitions: 2, replicas: 1, segments: 6}
	const edited = "log.retention.hours=24"

	// Broker 1 has the newest output, and has been restarted with its file. Broker 2 has not.
	restarted := c.inheritingFile(healthyRun(1), edited, reportedAs("retention.ms", "86400000", "STATIC_BROKER_CONFIG"))
	got := judge(t, []inventory.Source{restarted, c.inheritingFile(healthyRun(2), edited)})
	assert.Equal(t, 3*units.Day, *got.Topics[0].RetentionMs)
	assert.Empty(t, got.Findings)

	// The only broker has stopped since its first output, so the second one has no report.
	c.brokers = 1
	running := c.inheritingFile(scriptRun{broker: 1, ago: time.Minute, percent: 99}, edited)
	stopped, _, _ := strings.Cut(string(c.inheritingFile(scriptRun{broker: 1, percent: 99}, edited).Data), "\nTopic: ")
	stopped += "# failed: kafka-topics: no running broker found\n# partsize-collect end\n"
	screen, got := firstScreen(t, []inventory.Source{running, pastedText("stopped.txt", stopped)})
	require.NotNil(t, got.Failure, screen)
	assert.Contains(t, stepOf(t, got.Result, scan.StepStart).Text, "older than 1 d. To keep them, first set log.retention.ms=259200000 there.")
}

func TestAStartNamesWhatThePropertiesFileMayDelete(t *testing.T) {
	t.Parallel()
	for properties, want := range map[string]string{
		"":                                 "",
		"log.retention.hours=168\n":        "",
		"log.retention.hours=8\n":          "",
		"log.retention.hours=2\n":          "the records of orders that are older than 2 h",
		"log.retention.bytes=8000000000\n": "",
		"log.retention.bytes=2147483648\n": "the records of orders beyond 2 GiB per partition",
	} {
		text := stepOf(t, ask(t, answer.Scan{}, []inventory.Source{stoppedFile("", properties)}), scan.StepStart).Text
		assert.Contains(t, text, want, properties)
		assert.Equal(t, want != "", strings.Contains(text, "properties file"), text)
	}

	c, _ := failedCluster(2, 1, "retention.ms=7d")
	r := ask(t, answer.Scan{}, []inventory.Source{c.file(), stoppedFile("", "log.retention.hours=2\n")})
	assert.NotContains(t, stepOf(t, r, scan.StepStart).Text, "orders", "the topic has its own retention")

	c, _ = failedCluster(2, 1, "")
	r = ask(t, answer.Scan{}, []inventory.Source{c.file(), stoppedFile("", "log.retention.hours=2\n")})
	assert.Equal(t, 1, strings.Count(stepOf(t, r, scan.StepStart).Text, "older than 2 h"), stepOf(t, r, scan.StepStart).Text)
}

func TestAStartNamesWhatAPropertiesFileBesideASnapshotDeletes(t *testing.T) {
	t.Parallel()
	const month = "2592000000"
	for name, test := range map[string]struct{ own, reportedMs, properties, want string }{
		"unchanged":       {"", "", "node.id=1\nlog.retention.hours=168\n", ""},
		"raised":          {"", "", "node.id=1\nlog.retention.hours=720\n", ""},
		"lowered":         {"", "", "node.id=1\nlog.retention.hours=12\n", "orders that are older than 12 h. To keep them, first set log.retention.ms=604800000 there."},
		"size":            {"", "", "node.id=1\nlog.retention.bytes=1073741824\n", "orders beyond 1 GiB per partition"},
		"policy":          {"", "", "node.id=1\nlog.cleanup.policy=compact\n", "that the policy compact does not keep"},
		"any broker's":    {"", "", "log.retention.hours=12\n", "older than 12 h"},
		"another broker":  {"", "", "node.id=2\nlog.retention.hours=12\n", ""},
		"own retention":   {"retention.ms=7d", "", "node.id=1\nlog.retention.hours=12\n", ""},
		"dynamic default": {"", month, "node.id=1\nlog.retention.hours=168\n", ""},
	} {
		c, listing := failedCluster(2, 1, test.own)
		if test.reportedMs != "" {
			c.BrokerDefaults["log.retention.ms"] = test.reportedMs
		}
		file := pastedText("server.properties", "process.roles=broker\nlog.dirs=/data/a\n"+test.properties)
		for _, files := range [][]inventory.Source{{c.file(), file}, {c.file(), listing, file}} {
			text := stepOf(t, ask(t, answer.Scan{}, files), scan.StepStart).Text
			assert.Contains(t, text, test.want, name)
			assert.Equal(t, test.want != "", strings.Contains(text, "properties file"), "%s: %s", name, text)
		}
	}

	// No listed segment is older than 8 hours, but the leader has older ones.
	c, _ := failedCluster(2, 1, "")
	r := ask(t, answer.Scan{}, []inventory.Source{c.file(), stoppedFile("", "log.retention.hours=12\n")})
	assert.Contains(t, stepOf(t, r, scan.StepStart).Text, "older than 12 h")
}
