//go:build linux

package main

import (
	"fmt"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the law of exported scripts: whenever a step is run, and whatever has changed since the export, it does no more than the plan.

const dashboardOfAWeek = "brokers=3 disk=4TB replicas=3 disk.used=45% retention=7d"

// drawnChange is an exported change. It cuts orders, and may raise the retention of clicks, let state delete, and create fraud.
type drawnChange struct {
	line      string
	commands  []string         // in their order
	announced map[string]int64 // the limits that it lowers, by TOPIC@KEY
	creates   bool
	// The cut and its load start at some hour of their day. lasts is the hours until the restore, or 0 if the cut stays.
	cutDay, cutHour, lasts int
}

// restoreDay is the first day on which every hour is late enough, whatever the hour of the cut.
func (d drawnChange) restoreDay() int { return d.cutDay + 1 + (d.lasts+23)/24 }

// drawChange exports one of the kinds of change, which take turns.
func drawChange(r *rand.Rand, c *standInKafka, turn int) drawnChange {
	d := drawnChange{announced: map[string]int64{"orders@retention.ms": oneOfThese(r, dayMs/4, dayMs/2)}, cutHour: oneOfThese(r, 0, 9, 23, 23)}
	c.set("clicks@retention.ms", 3*dayMs)
	c.write("state@cleanup.policy", "compact\n")
	c.set("state@retention.ms", 30*dayMs)
	if r.IntN(2) == 0 {
		c.set("orders@retention.ms", 7*dayMs)
	}
	short := fmt.Sprintf("retention.ms=%d", d.announced["orders@retention.ms"])
	d.cutDay, d.lasts = oneOfThese(r, 0, 30), oneOfThese(r, 18, 40, 48, 9*24)
	times := fmt.Sprintf(" for=4h in=%dd restore=%dh", d.cutDay, d.lasts)
	d.commands = []string{"sh change.sh cut", "sh change.sh restore"}
	switch turn % 6 {
	case 0:
		d.line, d.commands, d.cutDay, d.lasts = dashboardOfAWeek+" --topic orders --with "+short, []string{"sh change.sh"}, 0, 0
	case 1:
		d.line = dashboardOfAWeek + " --topic orders --with throughput=1.5x " + short + times
	case 2:
		d.line = c.unevenBrokers() + " --with placement=balanced clicks:retention=4d orders:throughput=1.5x orders:" + short + times
		if r.IntN(3) == 0 {
			d.line, d.lasts = c.unevenBrokers()+" --with placement=balanced clicks:retention=4d", 0
		}
		d.commands = c.stepsOfReassignment(d.line)
		if d.lasts > 0 {
			require.Contains(c, d.commands[len(d.commands)-1], "restore", "the cut never ends: %s", d.line)
		}
	default:
		today, changesPolicy := c.listing(), turn%6 == 3 || r.IntN(3) == 0
		if changesPolicy {
			today = "orders:retention=7d clicks:retention=3d state:cleanup.policy=compact state:retention=30d state:throughput=1kB/s state:topic.keys=1000"
		}
		d.line = today + " partitions=6 replicas=3 orders:throughput=1MB/s clicks:throughput=1MB/s " +
			"--with orders:throughput=2x clicks:retention=14d orders:" + short + strings.Replace(times, "for=", "orders:for=", 1)
		if changesPolicy {
			d.line, d.announced["state@retention.ms"] = d.line+" state:cleanup.policy=compact,delete", 30*dayMs
		}
		if d.creates = turn%6 == 4 || r.IntN(3) == 0; d.creates {
			d.line += " fraud:throughput=1kB/s fraud:partitions=12 fraud:replicas=3 fraud:retention=30d"
		}
		if r.IntN(2) == 0 {
			d.line, d.announced["orders@retention.bytes"] = d.line+" orders:retention.bytes=500GB", 500e9
		}
		if d.cutDay > 0 {
			d.commands = append([]string{"sh change.sh now"}, d.commands...)
		}
	}
	c.export(d.line)
	return d
}

// unevenBrokers returns the arguments for orders and clicks on three brokers, of which the last is empty.
func (c *standInKafka) unevenBrokers() string {
	var topics string
	logs := make([][]string, 3)
	for topic, days := range []int64{7, 3} {
		name := []string{"orders", "clicks"}[topic]
		topics += fmt.Sprintf("Topic: %s\tPartitionCount: 6\tReplicationFactor: 1\tConfigs: retention.ms=%d\n", name, days*dayMs)
		for n := range 6 {
			topics += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: %[3]d\tReplicas: %[3]d\tIsr: %[3]d\n", name, n, 1+n%2)
			logs[n%2] = append(logs[n%2], fmt.Sprintf(`{"partition":"%s-%d","size":50000000000,"offsetLag":0,"isFuture":false}`, name, n))
		}
	}
	var brokers []string
	for i, partitions := range logs {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, i+1, strings.Join(partitions, ",")))
	}
	c.write("topics.txt", topics)
	c.write("dirs.json", `{"version":1,"brokers":[`+strings.Join(brokers, ",")+"]}\n")
	return filepath.Join(c.dir, "topics.txt") + " " + filepath.Join(c.dir, "dirs.json") + " racks=1 disk=1TB today=steady-state"
}

var changesConfigs = regexp.MustCompile(`(?m)^ +(sh change\.sh .*|kafka-configs\.sh .*)$`)

// stepsOfReassignment returns those of its commands that change configs.
func (c *standInKafka) stepsOfReassignment(line string) (commands []string) {
	exit, _, steps := runIn(c.T, strings.Fields("export "+line+" --format reassignment")...)
	require.Zero(c, exit, "%s: %s", line, steps)
	for _, match := range changesConfigs.FindAllStringSubmatch(steps, -1) {
		commands = append(commands, match[1])
	}
	require.NotEmpty(c, commands, steps)
	return commands
}

// disturb makes a change that the export could not know of.
func (c *standInKafka) disturb(r *rand.Rand) {
	other := oneOfThese(r, dayMs/8, 4*dayMs+1, 90*dayMs)
	switch r.IntN(7) {
	case 0, 1:
		c.set(oneOfThese(r, "orders", "clicks", "clicks")+"@retention.ms", oneOfThese(r, other, -1))
	case 2:
		c.set("orders@retention.bytes", oneOfThese[int64](r, 1e9, 900e9))
	case 3:
		c.setDefaults(oneOfThese(r, "hours", "minutes", "ms"), dayMs/8, dayMs/8)
	case 4:
		c.setDefaults(oneOfThese(r, "hours", "minutes", "ms"), 7*dayMs, oneOfThese(r, dayMs/8, 90*dayMs))
	case 5:
		c.set(oneOfThese(r, "state@retention.ms", "state@retention.bytes"), dayMs/24)
	case 6:
		if c.read("fraud") == "" { // as a producer creates it, or somebody in a hurry
			c.set("fraud", oneOfThese[int64](r, 1, 12))
		}
	}
}

func TestGuardsNoStepOfAScriptDoesMoreThanThePlan(t *testing.T) {
	seed := uint64(0)
	forEachShell(t, func(t *testing.T, newCluster func(...string) *standInKafka) {
		seed++
		r := rand.New(rand.NewPCG(233, seed))
		for turn := range testsize.Pick(6, 36) {
			c := newCluster("orders", "clicks", "state")
			d := drawChange(r, c, turn)
			story := d.line
			for range r.IntN(4) {
				c.disturb(r)
			}
			for n := range 7 {
				command := oneOfThese(r, d.commands...)
				if n < len(d.commands) {
					command = d.commands[n]
				} else if r.IntN(2) == 0 {
					c.disturb(r)
				}
				story += c.checkStep(r, d, command, story)
			}
		}
	})
}

// checkStep runs a command at some time, and returns the next line of the story.
func (c *standInKafka) checkStep(r *rand.Rand, d drawnChange, command, story string) string {
	isCut, isRestore := strings.HasSuffix(command, " cut"), strings.HasSuffix(command, " restore")
	day, hour := oneOfThese(r, 0, d.cutDay, d.cutDay, d.cutDay, max(d.cutDay-1, 0), d.restoreDay(), 400), oneOfThese(r, 0, 9, 23)
	if isRestore {
		day = oneOfThese(r, d.cutDay, d.restoreDay()-2, d.restoreDay()-1, d.restoreDay()-1, d.restoreDay(), 400)
	}
	isWrongTime := isCut && (day < d.cutDay || day >= d.restoreDay()) || isRestore && 24*day+hour < 24*d.cutDay+d.cutHour+d.lasts
	if isWrongTime && r.IntN(3) == 0 {
		command, isWrongTime = command+" --force", false
	}
	before, own, state := c.limits(), c.overrides(), c.state()
	output, succeeds := c.runCommand(day, command)
	line := fmt.Sprintf("\nday %d at %d, with %s and a default of %d: %s: %s", day, hour, state, c.lowestDefault, command, output)
	story += line

	exported := map[string]int64{"orders@retention.ms": 7 * dayMs, "orders@retention.bytes": -1, "state@retention.ms": 30 * dayMs}
	for limit, after := range c.limits() {
		least := before[limit]
		if announced, isLowered := d.announced[limit]; isLowered && !isRestore {
			least = min(least, announced)
			if value, isOwn := own[limit]; isOwn && value != exported[limit] {
				assert.Equal(c, before[limit], after, "somebody else has set %s: %s", limit, story)
			}
		}
		assert.GreaterOrEqual(c, after, least, "%s is lowered: %s", limit, story)
	}
	if isWrongTime {
		assert.Equal(c, state, c.state(), "it is the wrong time for a cut at %d: %s", d.cutHour, story)
	}
	if isRestore && day >= d.restoreDay() {
		assert.NotContains(c, output, "--force", "its day has come: %s", story)
	}
	if d.creates && succeeds && strings.HasPrefix(command, d.commands[0]) {
		assert.Equal(c, fmt.Sprint("12 ", 30*dayMs), c.read("fraud")+" "+c.read("fraud@retention.ms"), "the new topic is not as planned: %s", story)
	}
	return line
}

func TestShellCheckAcceptsTheScripts(t *testing.T) {
	shellCheck := installedProgram(t, "shellcheck")
	var scripts []string
	r := rand.New(rand.NewPCG(233, 0))
	t.Setenv("SOURCE_DATE_EPOCH", exportEpoch)
	for turn := range testsize.Pick(6, 18) {
		c := &standInKafka{T: t, dir: t.TempDir()}
		drawChange(r, c, turn)
		scripts = append(scripts, filepath.Join(c.dir, "change.sh"))
	}
	findings, err := exec.Command(shellCheck, scripts...).CombinedOutput()
	assert.NoError(t, err, "%s", findings)
}
