//go:build linux

package main

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This file has stand-ins for Kafka's tools, against which tests run exported scripts. They open no connection.

// fakeLogin starts both. If the file login exists, they need it as their client config. If the file TOOL.fails exists, the tool fails.
const fakeLogin = `#!/bin/sh
echo "$*" >> calls
if [ -f "${0##*/}.fails" ]; then echo 'Timed out waiting for a node assignment.'; exit 1; fi
case "$*" in *'--command-config login'*) ;; *) [ ! -f login ] || exit 1 ;; esac
`

// fakeConfigs stands for kafka-configs.sh. An override is the file TOPIC@KEY. As in Kafka, no synonym shows the brokers' retention time.
const fakeConfigs = fakeLogin + `while [ $# -gt 0 ]; do
  case $1 in --entity-type) type=$2 ;; --entity-name) topic=$2 ;; --add-config) add=$2 ;; --delete-config) delete=$2 ;; esac
  shift
done
[ "$type" = topics ] || exec cat brokers
[ -f "$topic" ] || exit 1
if [ -n "$add$delete" ]; then
  [ ! -f read-only ] || exit 1
  case $add in *\[*) add=$(echo "$add" | sed 's/\[\([a-z]*\),\([a-z]*\)]/\1+\2/') ;; esac
  IFS=,
  for config in $add; do
    value=${config#*=}
    case $value in *+*) value="${value%+*},${value#*+}" ;; "$config") exit 1 ;; esac
    echo "$value" > "$topic@${config%=*}"
  done
  for key in $delete; do rm "$topic@$key" || exit 1; done
  exit 0
fi
echo "All configs for topic $topic are:"
for file in default@*; do
  key=${file#*@} synonyms=''
  [ ! -f "$topic@$key" ] || file=$topic@$key
  read -r value < "$file"
  [ "$file" = "default@$key" ] || synonyms=DYNAMIC_TOPIC_CONFIG:$key=$value
  echo "  $key=$value sensitive=false synonyms={$synonyms}"
done
`

// fakeTopics stands for kafka-topics.sh. A topic is a file with its partition count. All have three replicas.
const fakeTopics = fakeLogin + `for argument; do
  case $flag in --topic) topic=$argument ;; --partitions) count=$argument ;; esac
  flag=$argument
done
[ ! -f "$topic" ] || read -r had < "$topic"
case "$*" in
*--describe*) [ -z "$had" ] || printf 'Topic: %s\tPartitionCount: %s\tReplicationFactor: 3\n' "$topic" "$had"; exit 0 ;;
*--create*) [ -z "$had" ] || exit 1 ;;
esac
[ "$count" -gt "${had:-0}" ] || exit 1
echo "$count" > "$topic"
for argument; do
  [ "$flag" != --config ] || echo "${argument#*=}" > "$topic@${argument%=*}"
  flag=$argument
done
`

const (
	exportEpoch = "1798761600" // 2027-01-01
	dayMs       = int64(24 * time.Hour / time.Millisecond)
	noLimit     = int64(math.MaxInt64)
)

// standInKafka is the state of those stand-ins, with a saved script.
type standInKafka struct {
	*testing.T
	dir, tools, path, script string
	shell, environment       []string
	lowestDefault            int64 // of retention.ms
}

// forEachShell runs a test with sh, dash, and BusyBox as the shell and as all standard programs.
func forEachShell(t *testing.T, test func(t *testing.T, newCluster func(topics ...string) *standInKafka)) {
	t.Setenv("SOURCE_DATE_EPOCH", exportEpoch)
	for _, name := range []string{"sh", "dash", "busybox"} {
		t.Run(name, func(t *testing.T) {
			program := installedProgram(t, name)
			shell, path := []string{program}, os.Getenv("PATH")
			if name == "busybox" {
				shell, path = []string{program, "sh"}, t.TempDir()
				require.NoError(t, exec.Command(program, "--install", "-s", path).Run())
			}
			test(t, func(topics ...string) *standInKafka {
				c := &standInKafka{T: t, dir: t.TempDir(), tools: t.TempDir(), shell: shell, path: path, environment: []string{"BOOTSTRAP_SERVER=unused"}}
				require.NoError(t, os.WriteFile(filepath.Join(c.tools, "kafka-configs.sh"), []byte(fakeConfigs), 0o700))
				require.NoError(t, os.WriteFile(filepath.Join(c.tools, "kafka-topics.sh"), []byte(fakeTopics), 0o700))
				for _, topic := range topics {
					c.set(topic, 6)
				}
				c.write("default@cleanup.policy", "delete\n")
				c.set("default@delete.retention.ms", dayMs)
				c.set("default@min.compaction.lag.ms", 0)
				c.set("default@retention.bytes", -1)
				c.set("default@segment.bytes", 1<<30)
				c.setDefaults("hours", 7*dayMs, 7*dayMs)
				return c
			})
		})
	}
}

// installedProgram returns the path of a program. Only CI must have it.
func installedProgram(t *testing.T, name string) string {
	program, err := exec.LookPath(name)
	if err != nil && os.Getenv("CI") == "" {
		t.Skip("SKIPPED: " + name + " is not installed")
	}
	require.NoError(t, err)
	return program
}

func (c *standInKafka) read(name string) string {
	text, _ := os.ReadFile(filepath.Join(c.dir, name)) // it is empty without the file
	return strings.TrimSpace(string(text))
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

// overrides returns the numbers among those of all topics, by TOPIC@KEY.
func (c *standInKafka) overrides() map[string]int64 {
	all := map[string]int64{}
	files, _ := filepath.Glob(filepath.Join(c.dir, "*@*"))
	for _, file := range files {
		if name := filepath.Base(file); !strings.HasPrefix(name, "default@") && !strings.HasSuffix(name, "@cleanup.policy") {
			var err error
			all[name], err = strconv.ParseInt(c.read(name), 10, 64)
			require.NoError(c, err)
		}
	}
	return all
}

// state returns everything that a script can change.
func (c *standInKafka) state() string {
	return fmt.Sprint(c.overrides(), c.read("state@cleanup.policy"), c.read("orders"), c.read("fraud"))
}

// limits returns the retention limits that apply to three topics, on the broker that keeps the least.
func (c *standInKafka) limits() map[string]int64 {
	all, own := map[string]int64{}, c.overrides()
	for _, topic := range []string{"orders", "clicks", "state"} {
		for key, inherited := range map[string]int64{"@retention.ms": c.lowestDefault, "@retention.bytes": -1} {
			if all[topic+key] = cmp.Or(own[topic+key], inherited); all[topic+key] < 0 || c.read(topic+"@cleanup.policy") == "compact" {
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
	c.write("change.sh", script)
}

// runCommand runs a command some days after the export. Its sh is the shell of the test.
func (c *standInKafka) runCommand(day int, line string) (output string, succeeds bool) {
	today := time.Date(2027, 1, 1+day, 0, 0, 0, 0, time.UTC).Format("20060102")
	command := exec.Command(c.shell[0], slices.Concat(c.shell[1:], []string{"-c", "date() { echo " + today + `; }; sh() { shift; . ./change.sh; }; ` + line})...)
	command.Dir, command.Env = c.dir, append([]string{"PATH=" + c.tools + ":" + c.path}, c.environment...)
	out, err := command.CombinedOutput()
	return string(out), err == nil
}

func (c *standInKafka) expect(day int, arguments string, succeeds bool, overrides map[string]int64) (output string) {
	c.Helper()
	output, ok := c.runCommand(day, "sh change.sh "+arguments)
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
