//go:build linux

package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The tests in this file run exported scripts against the stand-ins for Kafka's tools.

func TestGuardsEachStepRunsOnItsDayAndLeavesNothingBehind(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders", "clicks")
		c.set("orders@retention.ms", 7*dayMs)
		today := c.overrides()
		c.export(c.listing() + " partitions=6 replicas=3 throughput=3MB/s --with throughput=3x for=4d in=30d clicks:retention=3d orders:retention=3d " +
			"orders:segment.bytes=100MB orders:partitions=12 fraud:throughput=1MB/s fraud:partitions=3 fraud:retention=1d restore=9d")
		prepared := map[string]int64{"orders@retention.ms": 7 * dayMs, "orders@segment.bytes": 100e6, "fraud@retention.ms": dayMs}
		cut := maps.Clone(prepared)
		cut["orders@retention.ms"], cut["clicks@retention.ms"] = 3*dayMs, 3*dayMs

		c.expect(30, "", false, today)
		c.expect(30, "cut --dry-run", false, today)
		c.expect(0, "now", true, prepared)
		assert.Equal(t, 3, strings.Count(c.expect(0, "now", true, prepared), "Nothing to do"))
		assert.Regexp(t, "^[^\n]*2027-01-31.*deletes records.*--force.\n$", c.expect(29, "cut", false, prepared))
		c.expect(30, "cut", true, cut)
		assert.Contains(t, c.expect(30, "cut", true, cut), "Nothing to do")
		assert.Regexp(t, "2027-02-10.*fill the disks.*--force", c.expect(39, "restore", false, cut))
		c.expect(40, "restore", true, prepared)
		assert.Contains(t, c.expect(40, "restore", true, prepared), "Nothing to do")
		assert.Regexp(t, "deletes records.*--force", c.expect(40, "cut", false, prepared))
		c.expect(40, "cut --force", true, cut)

		c.setDefaults("hours", dayMs/2, dayMs/2)
		prepared["clicks@retention.ms"] = 7 * dayMs
		assert.Contains(t, c.expect(31, "restore --force", true, prepared), "the brokers' default is now 43200000")

		c.set("clicks@retention.ms", 30*dayMs)
		cut["clicks@retention.ms"], prepared["clicks@retention.ms"] = 30*dayMs, 30*dayMs
		assert.Contains(t, c.expect(0, "cut --force", false, cut), "clicks is left alone")
		require.NoError(t, os.Remove(filepath.Join(c.dir, "clicks")))
		assert.Contains(t, c.expect(40, "restore", false, prepared), "clicks is left alone")
	})
}

func TestGuardsAScriptForADashboardChangesOnlyItsRetention(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		for _, days := range []int64{3, 14} {
			c := newCluster("orders")
			c.export(fmt.Sprintf("%s --topic orders --with retention=%dd", dashboardOfAWeek, days))
			assert.Regexp(t, `leaves a topic alone.*To include`, strings.ReplaceAll(c.script, "\n# ", " "))
			c.expect(0, "restore", false, map[string]int64{})
			c.expect(0, "", true, map[string]int64{"orders@retention.ms": days * dayMs})
			for _, own := range []int64{dayMs, 90 * dayMs} {
				c.set("orders@retention.ms", own)
				c.expect(0, "", false, map[string]int64{"orders@retention.ms": own})
			}
		}
	})
}

func TestGuardsARetentionThatNeverFitsReturnsOnlyByForce(t *testing.T) {
	forEachShell(t, func(_ *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders")
		c.export(dashboardOfAWeek + " disk.used=93% --topic orders --with retention=5d restore=3d")
		cut := map[string]int64{"orders@retention.ms": 5 * dayMs}
		c.expect(0, "cut", true, cut)
		assert.Contains(c, c.expect(400, "restore", false, cut), "fill the disks")
		restored := map[string]int64{"orders@retention.ms": 7 * dayMs}
		c.expect(400, "restore --force", true, restored)

		for _, day := range []int{4, 400} {
			assert.Regexp(c, "last day for this step was 2027-01-04.*--force", c.expect(day, "cut", false, restored))
		}
		c.expect(3, "cut", true, cut)
	})
}

func TestGuardsARestoreWaitsUntilSomebodyHasSeenTheAddedSpace(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		cut, restored := map[string]int64{"orders@retention.ms": 5 * dayMs}, map[string]int64{"orders@retention.ms": 7 * dayMs}
		for _, change := range []string{"disk=5TB restore=3d", "brokers=6 restore=2027-01-04", "disk=5TB restore=auto"} {
			c := newCluster("orders")
			c.export(dashboardOfAWeek + " disk.used=93% --topic orders --with retention=5d " + change)
			assert.Regexp(t, `restore .*with --force`, c.script)
			c.expect(0, "cut", true, cut)
			for _, day := range []int{1, 4, 400} {
				assert.Regexp(t, "added disk space is in use.*--force", c.expect(day, "restore", false, cut), change)
			}
			c.expect(4, "restore --force", true, restored)
			assert.Contains(t, c.expect(4, "restore", true, restored), "Nothing to do")
		}

		c := newCluster("orders")
		c.export(dashboardOfAWeek + " --topic orders --with retention=5d restore=3d")
		c.expect(0, "cut", true, cut)
		c.expect(4, "restore", true, restored)
	})
}

// twoTopicsOfAWeek describes orders and clicks, which keep a week.
const twoTopicsOfAWeek = "partitions=6 replicas=3 retention=7d orders:throughput=1MB/s clicks:throughput=1MB/s "

func TestGuardsShowChangesNothingAndSaysWhatEachStepWouldDo(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders", "clicks")
		c.export(twoTopicsOfAWeek + "--with orders:throughput=2x orders:for=1d in=10d orders:retention=1d restore=3d clicks:partitions=12 fraud:throughput=1kB/s fraud:partitions=3")
		none := map[string]int64{}
		assert.Regexp(t, `(?s)now.*--create --topic fraud.*cut.*Refused today.*2027-01-11.*retention.ms=86400000.*restore.*Nothing to do for orders`, c.expect(0, "show", true, none))
		assert.NotContains(t, c.expect(10, "show", true, none), "Refused")
		c.expect(10, "show --force", false, none)
		assert.NotRegexp(t, "--alter|--create", c.read("calls"))

		c.set("orders@retention.ms", 30*dayMs)
		assert.Contains(t, c.expect(10, "show", false, c.overrides()), "orders is left alone")
	})
}

func TestGuardsAScriptLogsInAndReportsAToolThatFails(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders", "clicks")
		c.export(c.listing() + " partitions=6 replicas=3 throughput=1MB/s --with orders:retention=1d restore=3d clicks:partitions=12 fraud:throughput=1kB/s fraud:partitions=3")
		none := map[string]int64{}

		c.write("login", "")
		output := c.expect(0, "cut", false, none)
		assert.Regexp(t, "orders is left alone, because kafka-configs.sh has failed", output)
		assert.NotContains(t, output, "unknown")
		c.environment = append(c.environment, "COMMAND_CONFIG=login")

		c.write("kafka-topics.sh.fails", "")
		c.write("read-only", "")
		assert.Regexp(t, `(?s)orders is left alone.*failed to change.*fraud is left alone.*kafka-topics.sh has failed.*Timed out`, c.expect(0, "cut", false, none))
		assert.NotContains(t, c.read("calls"), "--create", "a topic that cannot be read may exist")
		require.NoError(t, os.Remove(filepath.Join(c.dir, "read-only")))

		for _, tool := range []string{"kafka-configs", "kafka-topics"} { // as in Confluent's images
			require.NoError(t, os.Rename(filepath.Join(c.tools, tool+".sh"), filepath.Join(c.tools, tool)))
		}
		c.expect(0, "cut", true, map[string]int64{"orders@retention.ms": dayMs, "fraud@retention.ms": 7 * dayMs})
		assert.Equal(t, "12 3", c.read("clicks")+" "+c.read("fraud"))
		restored := map[string]int64{"fraud@retention.ms": 7 * dayMs}
		c.expect(4, "restore", true, restored)

		c.environment = nil
		assert.Contains(t, c.expect(0, "cut", false, restored), "BOOTSTRAP_SERVER")
		c.environment, c.tools = []string{"BOOTSTRAP_SERVER=unused"}, t.TempDir()
		assert.Contains(t, c.expect(0, "cut", false, restored), "kafka-configs.sh is not on the PATH")
	})
}

func TestGuardsATopicChangesWholeOrNotAtAll(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders", "clicks")
		c.export(twoTopicsOfAWeek + "--with orders:retention=1d orders:retention.bytes=5GB orders:partitions=12 restore=3d")
		c.set("orders@retention.bytes", 900e9)
		c.expect(0, "cut", false, map[string]int64{"orders@retention.bytes": 900e9})
		assert.Equal(t, "6", c.read("orders"))

		c.set("orders@retention.bytes", -1)
		c.set("orders", 8)
		cut := map[string]int64{"orders@retention.ms": dayMs, "orders@retention.bytes": 5e9}
		assert.Contains(t, c.expect(0, "cut", false, cut), "its partition count is 8, and not 6")
		assert.Equal(t, 1, strings.Count(c.read("calls"), "--alter"))
	})
}

func TestGuardsANewPolicyChecksTheLimitsThatItStarts(t *testing.T) {
	const state = twoTopicsOfAWeek + "state:throughput=1kB/s state:topic.keys=1000 state:retention=30d "
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		for _, tc := range []struct{ policy, key string }{
			{"compact", ""}, {"compact", "retention.ms"}, {"compact", "retention.bytes"},
			{"delete", ""}, {"delete", "delete.retention.ms"}, {"delete", "min.compaction.lag.ms"},
		} {
			c := newCluster("orders", "state")
			c.write("state@cleanup.policy", tc.policy+"\n")
			c.set("state@retention.ms", 30*dayMs)
			c.export(state + "state:cleanup.policy=" + tc.policy + " --with state:cleanup.policy=delete,compact orders:retention=2d restore=5d")
			want := "compact,delete"
			if tc.key != "" {
				c.set("state@"+tc.key, 3_600_000)
				want = tc.policy
			}
			after := c.overrides()
			after["orders@retention.ms"] = 2 * dayMs
			c.expect(0, "cut", tc.key == "", after)
			assert.Equal(t, want, c.read("state@cleanup.policy"), tc)
			if tc.key == "" {
				c.write("state@cleanup.policy", "delete,compact\n")
				assert.Contains(t, c.expect(0, "cut", true, after), "Nothing to do for state")
			}
		}
	})
}

func TestGuardsANewTopicThatExistsMustBeAsPlanned(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders")
		const change = twoTopicsOfAWeek + "--with orders:retention=2d restore=5d fraud:throughput=1kB/s fraud:partitions=12 fraud:retention=30d fraud:replicas="
		c.export(change + "3")
		c.set("orders@retention.ms", 2*dayMs)
		c.set("fraud", 24)
		assert.Contains(t, c.expect(0, "cut", false, c.overrides()), "its partition count is 24, and not 12")
		c.set("fraud", 12)
		assert.Contains(t, c.expect(0, "cut", false, c.overrides()), "its retention.ms is 604800000, and not 2592000000")
		c.set("fraud@retention.ms", 30*dayMs)
		assert.Contains(t, c.expect(0, "cut", true, c.overrides()), "Nothing to do for fraud")
		c.set("fraud@retention.bytes", 1e9)
		assert.Contains(t, c.expect(0, "cut", false, c.overrides()), "overrides retention.bytes")
		c.export(change + "2")
		assert.Contains(t, c.expect(0, "cut", false, c.overrides()), "its replication factor is 3, and not 2")
	})
}

func TestGuardsARestoreKeepsItsOverrideUnlessEveryBrokerShowsTheDefault(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders", "clicks")
		c.export(c.listing() + " partitions=6 replicas=3 throughput=1MB/s --with orders:retention=1d restore=3d")
		for _, brokers := range []string{"", "All configs for broker 1 are:\n  log.segment.bytes=1 sensitive=false synonyms={}\n"} {
			c.write("brokers", brokers)
			c.set("orders@retention.ms", dayMs)
			assert.Contains(t, c.expect(4, "restore", true, map[string]int64{"orders@retention.ms": 7 * dayMs}), "default is now unknown")
		}
		for _, unit := range []string{"hours", "minutes", "ms"} {
			c.setDefaults(unit, 7*dayMs, 7*dayMs)
			c.set("orders@retention.ms", dayMs)
			c.expect(4, "restore", true, map[string]int64{})
		}
	})
}

const oldSnapshot = "../../docs/examples/snapshot.json" // of 2026-10-13

func setEvening(t *testing.T, day string) {
	now, err := time.Parse(time.DateTime, day+" 18:00:00")
	require.NoError(t, err)
	t.Setenv("SOURCE_DATE_EPOCH", fmt.Sprint(now.Unix()))
}

func TestGuardsACommandFromOldFiguresChecksTheOldValue(t *testing.T) {
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		c := newCluster("orders")
		c.export(oldSnapshot + " --with orders:retention=8d")
		c.set("orders@retention.ms", 30*dayMs)
		c.expect(0, "", false, c.overrides())
		c.set("orders@retention.ms", 7*dayMs)
		c.expect(0, "", true, map[string]int64{"orders@retention.ms": 8 * dayMs})

		c.export(oldSnapshot + " --topic orders --with segment.bytes=1GiB")
		c.expect(0, "", true, map[string]int64{"orders@retention.ms": 8 * dayMs, "orders@segment.bytes": 1 << 30})
	})
	setEvening(t, "2026-10-13")
	_, command, _ := runIn(t, "export", oldSnapshot, "--with", "orders:retention=8d")
	assert.Regexp(t, `^(# .*\n)*# Change retention.ms of orders from 7 days to 8 days.\nkafka-configs.sh [^#]*retention.ms=691200000\n$`, command)
}

func TestGuardsTheTimesBesideAnOldScanCountFromToday(t *testing.T) {
	for _, c := range []struct{ today, times, cutsOn, restoresOn, age string }{
		{"2026-10-13", "in=0 restore=9d", "2026-10-13", "2026-10-23", ""},
		{"2026-10-18", "in=0 restore=9d", "2026-10-18", "2026-10-28", "5 days old"},
		{"2026-10-20", "in=3d restore=6d", "2026-10-23", "2026-10-30", "7 days old"},
		{"2026-10-20", "in=10d restore=6d", "2026-10-30", "2026-11-06", "7 days old"},
		{"2027-01-01", "in=0 restore=2027-01-20", "2027-01-01", "2027-01-20", "80 days old"},
		{"2027-01-01", "in=2027-02-01 restore=9d", "2027-02-01", "2027-02-11", "80 days old"},
	} {
		setEvening(t, c.today)
		line := oldSnapshot + " disk=900TB --with throughput=2x for=1d orders:retention=1d " + c.times
		_, script, warnings := runIn(t, strings.Fields("export "+line)...)
		assert.Regexp(t, fmt.Sprintf(`cut +on %s\b.*\n.*restore +from %s`, c.cutsOn, c.restoresOn), script, "%v: %s", c, warnings)
		assert.Contains(t, script, "not_before "+c.restoresOn, c)
		assert.Equal(t, c.age, regexp.MustCompile(`\d+ days old`).FindString(strings.ReplaceAll(script, "\n# ", " ")), c)
		for _, date := range regexp.MustCompile(`\b20\d\d-\d\d-\d\d\b`).FindAllString(script, -1) {
			assert.GreaterOrEqual(t, date, c.today, c)
		}
		if testsize.Pick(c.today == "2026-10-20", true) {
			assert.Regexp(t, `\| Restore \|[^|]*\| `+c.restoresOn, wordsOfScreen(t, "compare "+line+" --format md"), c)
		}
	}
}

// The restore is safe 40 hours after the load starts, which may be at 23:59.
func TestGuardsEveryOutputHasADayOfTheRestoreThatIsSafeAtAnyHour(t *testing.T) {
	t.Parallel()
	const sale = "brokers=3 disk=2.3TB replicas=2 orders:throughput=7MB/s orders:retention=4d orders:partitions=6 " +
		"--with orders:throughput=4x orders:for=20h in=2030-11-29 orders:retention=1d restore="
	assert.Equal(t, int64(40*3_600_000), int64(briefOfLine(t, "compare "+sale+"auto").Restore.At-briefOfLine(t, "compare "+sale+"auto").Cut.At))
	for restore, day := range map[string]string{"auto": "2030-12-02", "40h": "2030-12-02", "2030-12-01": "2030-12-02", "2030-12-02": "2030-12-02", "2030-12-05": "2030-12-05"} {
		assert.Regexp(t, `Restore \S+ \d+ % from `+day, wordsOfScreen(t, "compare "+sale+restore))
		report := wordsOfScreen(t, "compare "+sale+restore+" --format md")
		assert.Regexp(t, fmt.Sprintf(`Restore on %s or later.*\| Restore \|[^|]*\| %[1]s \|.*\| restore \| from %[1]s \|`, day), report)
		assert.NotContains(t, report, "BOOTSTRAP_SERVER")
		_, script, _ := runIn(t, strings.Fields("export "+sale+restore)...)
		assert.Contains(t, script, "not_before "+day, restore)
	}
	_, script, _ := runIn(t, strings.Fields("export "+sale+"2030-11-30")...)
	assert.Contains(t, script, "not_before 2030-12-02", "a typed date that fills a disk")
	assert.Contains(t, script, "if the load has ended by 2030-11-30")
}

func TestGuardsTheStepsOfAReassignmentRunTheScriptInOrder(t *testing.T) {
	t.Parallel()
	c := &standInKafka{T: t, dir: t.TempDir()}
	today := c.unevenBrokers()
	const cut, later = " orders:retention=1d restore=5d", " orders:throughput=1.5x orders:for=1d in=10d"
	for change, order := range map[string]string{
		"clicks:retention=4d":               "export --execute moved",
		"clicks:retention=4d" + cut:         "export cut deleted --execute moved restore",
		"clicks:retention=4d" + cut + later: "export --execute moved cut restore",
		"clicks:partitions=8" + cut + later: "export now --execute cut restore",
	} {
		_, _, steps := runIn(t, strings.Fields("export "+today+" --format reassignment --with placement=balanced "+change)...)
		var found []string
		for _, match := range regexp.MustCompile(`(export) .* > change.sh|sh change.sh (\w+)|records are (deleted), and check|(--execute)`).FindAllStringSubmatch(steps, -1) {
			found = append(found, strings.Join(match[1:], ""))
		}
		assert.Equal(t, order, strings.Join(found, " "), "%s: %s", change, steps)
	}

	// Here, the export of the configs knows of no move, and would raise the retention at once.
	_, _, steps := runIn(t, strings.Fields("export "+today+" placement=balanced --format reassignment --with clicks:retention=4d")...)
	assert.Regexp(t, `(?s)step_moved.*change clicks.*--execute.*sh change.sh moved`, steps)
}

func TestAKeptScriptIsNoChangeOfAFolder(t *testing.T) {
	t.Parallel()
	_, script, _ := runIn(t, strings.Fields("export "+twoTopicsOfAWeek+"--with orders:retention=2d restore=5d fraud:throughput=1kB/s fraud:partitions=3")...)
	const (
		topic   = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\nspec: {partitions: 6, replicas: 3, config: {retention.ms: 604800000}}\n"
		command = "kafka-configs.sh --bootstrap-server x --alter --entity-type topics --entity-name orders --add-config retention.ms=172800000\n"
	)
	base := tree(t, "topics.yaml", topic)
	for kept, isSkipped := range map[string]bool{script: true, "step=$* failed=0 harm='' refused=''\n" + command: true, command: false} {
		exit, answer, problems := runIn(t, "compare", tree(t, "topics.yaml", topic, "sale.sh", kept), "--before", base, "brokers=3", "disk=2TB", "orders:throughput=1MB/s")
		assert.Equal(t, isSkipped, exit == 0 && !strings.Contains(answer+problems, "sale.sh"), answer+problems)
	}
}
