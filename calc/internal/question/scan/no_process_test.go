package scan_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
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
)

const (
	noBroker      = "no running broker found"
	noProcessLine = "# no Kafka process was found with the properties file\n"
)

func withoutProcess(file string) string {
	return strings.Replace(file, " UTC\n", " UTC\n"+noProcessLine, 1)
}

func TestGuardsNoProcessOnANearlyFullDiskGivesRecoverySteps(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 108))
	for i := range testsize.Pick(8, 60) {
		permille := []int{949, 951, 300 + random.IntN(649), 951 + random.IntN(48)}[i%4]
		c := healthy
		c.days = 4 + random.IntN(20)
		c.capacity = units.Bytes(c.days) * GiB * 1000 / units.Bytes(permille)
		// In the second, the tools have asked another broker.
		for _, file := range []string{c.withoutTools(noBroker), withoutProcess(c.file(1))} {
			b, r, screen := scanOf(t, []string{file})
			assert.True(t, strings.HasPrefix(b.Headline, "No Kafka process was found for broker 1"), screen)
			assert.Contains(t, r.Summary, "No Kafka process")
			assert.NotRegexp(t, `has stopped|is down`, b.Headline)
			require.Equal(t, permille >= 950, r.Failure != nil, screen)
			if r.Failure == nil {
				continue
			}
			assert.Equal(t, answer.StatusFails, b.Status)
			assert.Equal(t, "/data/kafka on broker 1", r.LogDirs[0].Name)
			assert.Equal(t, scan.Period{}, r.LogDirs[0].FullIn)
			assert.NotRegexp(t, `fills? up`, b.Headline)
			at := func(kind scan.StepKind) int {
				return slices.IndexFunc(r.Failure.Steps, func(s scan.Step) bool { return s.Kind == kind })
			}
			assert.Zero(t, at(scan.StepStopRestarts))
			assert.Positive(t, at(scan.StepCheckRoom))
			assert.Greater(t, at(scan.StepStart), at(scan.StepCheckRoom))
		}
	}
}

func TestABrokerThatAnswersNeedsNoVisibleProcess(t *testing.T) {
	t.Parallel()
	c := steadyCluster{brokers: 2, topics: 1, partitions: 2, replicas: 2, segments: 4}
	unseen := string(c.file(scriptRun{broker: 1, percent: 97}).Data)
	own, _, _ := strings.Cut(unseen, "\nTopic: ")
	stopped := pastedText("stopped.txt", own+"# failed: kafka-topics: "+noBroker+"\n# partsize-collect end\n")

	assert.Nil(t, judge(t, []inventory.Source{pastedText("a.txt", withoutProcess(unseen))}).Failure, "its own tools list it")
	assert.Nil(t, judge(t, []inventory.Source{stopped, c.file(scriptRun{broker: 2, ago: -time.Minute, percent: 50})}).Failure)
	assert.NotNil(t, judge(t, []inventory.Source{stopped, c.file(scriptRun{broker: 2, ago: time.Minute, percent: 50})}).Failure,
		"it may have stopped since")
}

// exampleOutput is what the script prints for Kafka's example file. A trial has left its log directory behind.
func exampleOutput(percent int, entries string) string {
	return fmt.Sprintf("# partsize-collect/1\n== kafka-1\n# 2026-03-30 11:00:00 UTC\nFilesystem 1024-blocks Used Available Capacity Mounted on\n"+
		"/dev/sda 10000000 %d %d %d%% /\nbroker.id=0\n/tmp/kafka-logs/:\ntotal 4\n"+
		"-rw-r--r-- 1 k k 88 2026-01-01 06:00:00.000000000 +0000 meta.properties\n%s\n"+
		"# From /opt/kafka/config/server.properties\nlog.dirs=/tmp/kafka-logs\nlog.retention.hours=1\n# failed: kafka-topics: %s\n# partsize-collect end\n",
		percent*100000, (100-percent)*100000, percent, entries, noBroker)
}

func TestGuardsAnUnusedPropertiesFileIsNamed(t *testing.T) {
	t.Parallel()
	const metadata = "drwxr-xr-x 2 k k 4096 2026-01-01 06:00:00.000000000 +0000 __cluster_metadata-0\n\n/tmp/kafka-logs/__cluster_metadata-0:\ntotal 8\n" +
		"-rw-r--r-- 1 k k 5000 2026-01-01 06:00:00.000000000 +0000 00000000000000000000.log\n"
	for _, file := range []string{exampleOutput(15, ""), exampleOutput(15, metadata), exampleOutput(97, "")} {
		b, r, screen := scanOf(t, []string{file})
		assert.NotEqual(t, answer.StatusOK, b.Status)
		assert.Nil(t, r.Failure)
		assert.Contains(t, b.Headline, "/opt/kafka/config/server.properties")
		assert.NotContains(t, screen, "does not fill up")
		assert.Contains(t, screen, "sudo sh -s -- PROPERTIES_FILE < collect.sh")
	}

	b, _, screen := scanOf(t, []string{exampleOutput(15, ""), healthy.file(1), healthy.file(2), healthy.file(3)})
	assert.Equal(t, answer.StatusOK, b.Status, "the run with the right file replaces it: %s", screen)

	const failed = "# partsize-collect/1\n== kafka-1\n# failed: df /tmp/kafka-logs: %[1]s\n# failed: ls /tmp/kafka-logs: %[1]s\n" +
		"# From /opt/kafka/config/server.properties\nnode.id=1\n# failed: kafka-topics: " + noBroker + "\n# partsize-collect end\n"
	for reason, want := range map[string]string{
		"No such file": "/opt/kafka/config/server.properties; to name another", "Permission denied": "df /tmp/kafka-logs: Permission denied",
	} {
		_, err := answer.Ask(t.Context(), load([]inventory.Source{pastedText("a.txt", fmt.Sprintf(failed, reason))}), answer.Scan{})
		assert.ErrorContains(t, err, want)
	}
}

func TestGuardsTheRecoveryNamesWhatAStartDeletes(t *testing.T) {
	t.Parallel()
	c := healthy
	c.capacity = units.Bytes(c.days) * GiB * 100 / 97
	file := strings.NewReplacer(
		"\nlog.dirs=", "\nlog.retention.hours=24\nlog.dirs=", ","+c.config, "",
		`{"version"`, "All configs for topic orders are:\n  "+c.config+" sensitive=false synonyms={}\n\n"+`{"version"`,
	).Replace(withoutProcess(c.file(1)))
	_, r, screen := scanOf(t, []string{file})
	require.NotNil(t, r.Failure, screen)
	assert.Regexp(t, `Only then start broker 1 A start of broker 1 applies the properties file, and deletes .*1 d`, screen)
}

func TestExhaustedInodesPrecedeAForecast(t *testing.T) {
	t.Parallel()
	growing := healthy
	growing.config = "retention.ms=-1"
	for c, status := range map[scripted]string{healthy: answer.StatusUnknown, growing: answer.StatusFails} {
		file := strings.Replace(c.file(1), "% /data\n", "% /data\n# inodes: 100% used on /data\n", 1)
		b, _, screen := scanOf(t, []string{file, c.file(2), c.file(3)})
		assert.Equal(t, status, b.Status, screen)
		assert.Equal(t, 1, strings.Count(b.Headline, "free inodes"), b.Headline)
	}
}
