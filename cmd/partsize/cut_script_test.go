//go:build linux

package main

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The tests in this file run exported scripts against stand-ins for Kafka's tools. They open no connection.

// fakeConfigs stands for kafka-configs.sh. An override is the file TOPIC@KEY. As in Kafka, no synonym shows the brokers' retention time.
const fakeConfigs = `#!/bin/sh
while [ $# -gt 0 ]; do
  case $1 in --entity-type) type=$2 ;; --entity-name) topic=$2 ;; --add-config) add=$2 ;; --delete-config) delete=$2 ;; esac
  shift
done
[ "$type" = topics ] || exec cat brokers
[ -f "$topic" ] || exit 1
IFS=,
for config in $add; do echo "${config#*=}" > "$topic@${config%=*}"; done
for key in $delete; do rm "$topic@$key"; done
[ -z "$add$delete" ] || exit 0
echo "All configs for topic $topic are:"
echo "  delete.retention.ms=86400000 sensitive=false synonyms={}"
for key in retention.bytes retention.ms segment.bytes; do
  file=$topic@$key
  [ -f "$file" ] || file=default@$key
  read -r value < "$file"
  echo "  $key=$value sensitive=false synonyms={}"
done
`

// fakeTopics stands for kafka-topics.sh. A topic is a file with its partition count.
const fakeTopics = `#!/bin/sh
while [ $# -gt 0 ]; do
  case $1 in --topic) topic=$2 ;; --partitions) count=$2 ;; --config) echo "${2#*=}" > "$topic@${2%=*}" ;; esac
  shift
done
[ ! -f "$topic" ] || read -r had < "$topic"
if [ -z "$count" ]; then [ -z "$had" ] || printf 'Topic: %s\tPartitionCount: %s\tReplicationFactor: 3\n' "$topic" "$had"
else [ "$count" -gt "${had:-0}" ] && echo "$count" > "$topic"
fi
`

const (
	exportEpoch = "1798761600" // 2027-01-01
	dayMs       = int64(24 * time.Hour / time.Millisecond)
	noLimit     = int64(math.MaxInt64)
)

// standInKafka is the state of those stand-ins, with a saved script.
type standInKafka struct {
	*testing.T
	dir, path, script string
	shell             []string
	lowestDefault     int64 // of retention.ms
}

// forEachShell runs a test with sh, dash, and BusyBox as the shell and as all standard programs.
func forEachShell(t *testing.T, test func(t *testing.T, newCluster func(topics ...string) *standInKafka)) {
	t.Setenv("SOURCE_DATE_EPOCH", exportEpoch)
	for _, name := range []string{"sh", "dash", "busybox"} {
		t.Run(name, func(t *testing.T) {
			program, err := exec.LookPath(name)
			if err != nil && os.Getenv("CI") == "" {
				t.Skip("SKIPPED: " + name + " is not installed")
			}
			require.NoError(t, err)
			shell, path := []string{program}, os.Getenv("PATH")
			if name == "busybox" {
				shell, path = []string{program, "sh"}, t.TempDir()
				require.NoError(t, exec.Command(program, "--install", "-s", path).Run())
			}
			tools := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(tools, "kafka-configs.sh"), []byte(fakeConfigs), 0o700))
			require.NoError(t, os.WriteFile(filepath.Join(tools, "kafka-topics.sh"), []byte(fakeTopics), 0o700))
			test(t, func(topics ...string) *standInKafka {
				c := &standInKafka{T: t, dir: t.TempDir(), shell: shell, path: tools + ":" + path}
				for _, topic := range topics {
					c.set(topic, 6)
				}
				c.set("default@retention.bytes", -1)
				c.set("default@segment.bytes", 1<<30)
				c.setDefaults("hours", 7*dayMs, 7*dayMs)
				return c
			})
		})
	}
}

func (c *standInKafka) write(name, text string) {
	require.NoError(c, os.WriteFile(filepath.Join(c.dir, name), []byte(text), 0o600))
}

func (c *standInKafka) set(name string, value int64) { c.write(name, fmt.Sprintln(value)) }

// setDefaults gives each broker a retention time in some unit. The first broker answers for the topics.
func (c *standInKafka) setDefaults(unit string, ms ...int64) {
	var listing string
	for i, value := range ms {
		values := map[string]string{"hours": "168", "minutes": "null", "ms": "null"}
		values[unit] = fmt.Sprint(value / map[string]int64{"hours": 3_600_000, "minutes": 60_000, "ms": 1}[unit])
		listing += fmt.Sprintf("All configs for broker %d are:\n  log.retention.bytes=-1 sensitive=false synonyms={DEFAULT_CONFIG:log.retention.bytes=-1}\n", i+1)
		for _, unit := range []string{"minutes", "ms", "hours"} {
			listing += fmt.Sprintf("  log.retention.%s=%s sensitive=false synonyms={}\n", unit, values[unit])
		}
	}
	c.write("brokers", listing+"Default configs for brokers in the cluster are:\n")
	c.set("default@retention.ms", ms[0])
	c.lowestDefault = slices.Min(ms)
}

// overrides returns those of all topics, by TOPIC@KEY.
func (c *standInKafka) overrides() map[string]int64 {
	all := map[string]int64{}
	files, _ := filepath.Glob(filepath.Join(c.dir, "*@*"))
	for _, file := range files {
		if name := filepath.Base(file); !strings.HasPrefix(name, "default@") {
			text, err := os.ReadFile(file)
			require.NoError(c, err)
			all[name], err = strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
			require.NoError(c, err)
		}
	}
	return all
}

// limits returns the retention limits of two topics on the broker that keeps the least.
func (c *standInKafka) limits() map[string]int64 {
	all, own := map[string]int64{}, c.overrides()
	for _, topic := range []string{"orders", "clicks"} {
		for key, inherited := range map[string]int64{"@retention.ms": c.lowestDefault, "@retention.bytes": -1} {
			if all[topic+key] = cmp.Or(own[topic+key], inherited); all[topic+key] < 0 {
				all[topic+key] = noLimit
			}
		}
	}
	return all
}

func (c *standInKafka) export(line string) {
	exit, script, warnings := runIn(c.T, strings.Fields("export "+line)...)
	require.LessOrEqual(c, exit, 1, "%s: %s", line, warnings)
	require.NotEmpty(c, script, "%s: %s", line, warnings)
	c.script = script
	c.write("saved.sh", script)
}

// run runs the script some days after its export.
func (c *standInKafka) run(day int, arguments string) (output string, succeeds bool) {
	today := time.Date(2027, 1, 1+day, 0, 0, 0, 0, time.UTC).Format("20060102")
	args := slices.Concat(c.shell[1:], []string{"-c", "date() { echo " + today + "; }; . ./saved.sh", "saved.sh"}, strings.Fields(arguments))
	command := exec.Command(c.shell[0], args...)
	command.Dir, command.Env = c.dir, []string{"PATH=" + c.path, "BOOTSTRAP_SERVER=unused"}
	out, err := command.CombinedOutput()
	return string(out), err == nil
}

func (c *standInKafka) expect(day int, arguments string, succeeds bool, overrides map[string]int64) (output string) {
	c.Helper()
	output, ok := c.run(day, arguments)
	assert.Equal(c, succeeds, ok, "%q on day %d: %s", arguments, day, output)
	assert.Equal(c, overrides, c.overrides(), "%q on day %d: %s", arguments, day, output)
	return output
}

// listing returns a file with the overrides of orders and clicks.
func (c *standInKafka) listing() string {
	var text string
	for _, topic := range []string{"orders", "clicks"} {
		text += "Dynamic configs for topic " + topic + " are:\n"
		if ms, has := c.overrides()[topic+"@retention.ms"]; has {
			text += fmt.Sprintf("  retention.ms=%d sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=%[1]d}\n", ms)
		}
	}
	c.write("configs.txt", text)
	return filepath.Join(c.dir, "configs.txt") + " log.retention.hours=168"
}

const dashboardOfAWeek = "brokers=3 disk=4TB replicas=3 disk.used=45% retention=7d"

// drawnCut is an exported change. It cuts orders, and may raise the retention of clicks.
type drawnCut struct {
	line               string
	steps              []string
	announced          map[string]int64 // the limits that it lowers, by TOPIC@KEY
	cutDay, restoreDay int              // both are 0 if the cut stays
}

func drawCut(r *rand.Rand, c *standInKafka) drawnCut {
	d := drawnCut{steps: []string{"cut", "restore"}, announced: map[string]int64{"orders@retention.ms": oneOfThese(r, dayMs, 2*dayMs)}}
	c.set("clicks@retention.ms", 3*dayMs)
	if r.IntN(2) == 0 {
		c.set("orders@retention.ms", 7*dayMs)
	}
	short := fmt.Sprintf("retention.ms=%d", d.announced["orders@retention.ms"])
	switch source := r.IntN(6); source {
	case 0:
		d.line, d.steps = dashboardOfAWeek+" --topic orders --with "+short, []string{""}
		return d
	case 1:
		d.line = dashboardOfAWeek + " --topic orders --with throughput=1.5x for=2d " + short
	default:
		today := "orders:retention=7d clicks:retention=3d"
		if source > 2 {
			today = c.listing()
		}
		d.line = today + " partitions=6 replicas=3 orders:throughput=1MB/s clicks:throughput=1MB/s --with throughput=2x for=2d clicks:retention=14d orders:" + short
		if r.IntN(2) == 0 {
			d.line, d.announced["orders@retention.bytes"] = d.line+" orders:retention.bytes=500GB", 500e9
		}
		d.steps = append(d.steps, "now")
	}
	if d.cutDay = oneOfThese(r, 0, 30); d.cutDay == 0 {
		d.steps = d.steps[:2]
	}
	d.restoreDay = d.cutDay + 9
	d.line += fmt.Sprintf(" in=%dd restore=9d", d.cutDay)
	return d
}

// disturb makes a change that the export could not know of.
func (c *standInKafka) disturb(r *rand.Rand) {
	other := oneOfThese(r, dayMs/2, 4*dayMs, 90*dayMs)
	switch r.IntN(4) {
	case 0:
		c.set(oneOfThese(r, "orders", "clicks", "clicks")+"@retention.ms", oneOfThese(r, other, -1))
	case 1:
		c.set("orders@retention.bytes", oneOfThese[int64](r, 1e9, 900e9))
	case 2:
		c.setDefaults(oneOfThese(r, "hours", "minutes", "ms"), other, other)
	case 3:
		c.setDefaults(oneOfThese(r, "hours", "minutes", "ms"), 7*dayMs, other)
	}
}

func TestGuardsNoStepOfAScriptDeletesMoreThanItSays(t *testing.T) {
	seed := uint64(0)
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		seed++
		r := rand.New(rand.NewPCG(222, seed))
		for range testsize.Pick(5, 30) {
			c := newCluster("orders", "clicks")
			d := drawCut(r, c)
			c.export(d.line)
			story, exported := d.line, map[string]int64{"orders@retention.ms": 7 * dayMs, "orders@retention.bytes": -1}
			for range 6 {
				if r.IntN(2) == 0 {
					c.disturb(r)
				}
				step, day := oneOfThese(r, d.steps...), oneOfThese(r, 0, max(d.cutDay-1, 0), d.cutDay, d.cutDay, max(d.restoreDay-1, 0), d.restoreDay, d.restoreDay, 400)
				isDue := map[string]bool{"": true, "now": true, "cut": d.cutDay <= day && day < d.restoreDay, "restore": day >= d.restoreDay}[step]
				arguments := step
				if !isDue && r.IntN(2) == 0 {
					arguments, isDue = step+" --force", true
				}
				before, own := c.limits(), c.overrides()
				output, _ := c.run(day, arguments)
				story += fmt.Sprintf("\nday %d, with %v and a default of %d: %s: %s", day, own, c.lowestDefault, arguments, output)
				for limit, after := range c.limits() {
					least := before[limit]
					if announced, isCut := d.announced[limit]; isCut && (step == "cut" || step == "") {
						least = min(least, announced)
						if value, isOwn := own[limit]; isOwn && value != exported[limit] {
							assert.Equal(t, before[limit], after, "somebody else has set %s: %s", limit, story)
						}
					}
					assert.GreaterOrEqual(t, after, least, "%s is lowered: %s", limit, story)
				}
				if !isDue {
					assert.Equal(t, own, c.overrides(), "it is the wrong day: %s", story)
				}
			}
		}
	})
}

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
		assert.Regexp(t, "2027-02-09.*fill the disks.*--force", c.expect(38, "restore", false, cut))
		c.expect(39, "restore", true, prepared)
		assert.Contains(t, c.expect(39, "restore", true, prepared), "Nothing to do")
		assert.Regexp(t, "deletes records.*--force", c.expect(39, "cut", false, prepared))
		c.expect(39, "cut --force", true, cut)

		c.setDefaults("hours", dayMs/2, dayMs/2)
		prepared["clicks@retention.ms"] = 7 * dayMs
		assert.Contains(t, c.expect(31, "restore --force", true, prepared), "the brokers' default is now 43200000")

		c.set("clicks@retention.ms", 30*dayMs)
		cut["clicks@retention.ms"], prepared["clicks@retention.ms"] = 30*dayMs, 30*dayMs
		assert.Contains(t, c.expect(0, "cut --force", false, cut), "clicks was left alone")
		require.NoError(t, os.Remove(filepath.Join(c.dir, "clicks")))
		assert.Contains(t, c.expect(39, "restore", false, prepared), "clicks was left alone")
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

		for _, day := range []int{3, 400} {
			assert.Regexp(c, "last day for the cut.*--force", c.expect(day, "cut", false, restored))
		}
		c.expect(2, "cut", true, cut)
	})
}

func TestExportFromAnOldScanHasNoPastDate(t *testing.T) {
	const snapshot = "../../docs/examples/snapshot.json" // of 2026-10-13
	for _, c := range []struct{ today, times, cutsOn, age string }{
		{"2026-10-13", "in=0 restore=9d", "2026-10-13", ""},
		{"2026-10-18", "in=0 restore=9d", "2026-10-18", "5 days old"},
		{"2027-01-01", "in=30d restore=9d", "2027-01-01", "80 days old"},
		{"2027-01-01", "in=0 restore=2027-01-20", "2027-01-01", "80 days old"},
		{"2027-01-01", "in=2027-02-01 restore=9d", "2027-02-01", "80 days old"},
	} {
		today, err := time.Parse(time.DateTime, c.today+" 18:00:00")
		require.NoError(t, err)
		t.Setenv("SOURCE_DATE_EPOCH", fmt.Sprint(today.Unix()))
		_, script, warnings := runIn(t, strings.Fields("export "+snapshot+" disk=900TB --with throughput=2x for=1d orders:retention=1d "+c.times)...)
		script = strings.ReplaceAll(script, "\n# ", " ")
		assert.Contains(t, script, "Cut on "+c.cutsOn, "%v: %s", c, warnings)
		assert.Equal(t, c.age, regexp.MustCompile(`\d+ days old`).FindString(script), c)
		assert.Equal(t, strings.Contains(c.times, "2027-01-20"), strings.Contains(script, "-ge 20270120"), c)
		for _, date := range regexp.MustCompile(`\b20\d\d-\d\d-\d\d\b`).FindAllString(script, -1) {
			assert.GreaterOrEqual(t, date, c.today, c)
		}
	}
}
