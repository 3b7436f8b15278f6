package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The test in this file takes a cluster that uses under half of its disks, and changes one setting so that plain arithmetic
// shows a full disk. No form of the input and no command may then say "ok", and all must say it without the change.

// keyValues is a line of settings. A later value of a key replaces an earlier one.
type keyValues map[string]string

func keyValuesOf(format string, args ...any) keyValues {
	all := keyValues{}
	for field := range strings.FieldsSeq(fmt.Sprintf(format, args...)) {
		key, value, _ := strings.Cut(field, "=")
		all[key] = strings.ReplaceAll(value, "_", " ")
	}
	return all
}

func (s keyValues) with(more keyValues) keyValues {
	all := maps.Clone(s)
	maps.Copy(all, more)
	return all
}

// split returns the settings whose key matches, and the others.
func (s keyValues) split(matches func(key string) bool) (matching, others keyValues) {
	matching, others = keyValues{}, keyValues{}
	for key, value := range s {
		if matches(key) {
			matching[key] = value
		} else {
			others[key] = value
		}
	}
	return matching, others
}

// arguments writes the settings as key=value. A prefix such as "orders:" goes before those of a topic.
func (s keyValues) arguments(prefix string) (args []string) {
	for _, key := range slices.Sorted(maps.Keys(s)) {
		if isOfBrokers(key) {
			args = append(args, key+"="+s[key])
		} else {
			args = append(args, prefix+key+"="+s[key])
		}
	}
	return args
}

func isOfBrokers(key string) bool {
	return slices.Contains([]string{"brokers", "disk", "overhead"}, key) || strings.HasPrefix(key, "log.") || strings.HasPrefix(key, "remote.log.manager.")
}

// brokerDefaults names the key in server.properties for each topic setting of this test that has one.
var brokerDefaults = map[string]string{
	"partitions": "num.partitions", "replication.factor": "default.replication.factor", "cleanup.policy": "log.cleanup.policy",
	"retention.ms": "log.retention.ms", "retention.bytes": "log.retention.bytes", "local.retention.ms": "log.local.retention.ms",
	"segment.bytes": "log.segment.bytes", "file.delete.delay.ms": "log.segment.delete.delay.ms",
	"message.timestamp.type": "log.message.timestamp.type", "message.timestamp.after.max.ms": "log.message.timestamp.after.max.ms",
}

// An overfill is a cluster that fits, and a change after which it does not.
type overfill struct {
	name         string
	fits, change keyValues
}

func drawOverfills(r *rand.Rand) []overfill {
	const hour, day = 3_600_000, 86_400_000
	brokers, megabytes, retention := 3+r.IntN(3), 2+r.IntN(7), (1+r.IntN(2))*day
	partitions, rate := 2*brokers, megabytes*1_000_000
	copyBytes := rate * (retention / 1000) // one replica of each partition
	diskFor := func(clusterBytes int) int { return clusterBytes / brokers * 100 / 45 }

	plain := keyValuesOf("brokers=%d disk=%d partitions=%d replication.factor=3 topic.produce=%dMB/s retention.ms=%d segment.bytes=100000000",
		brokers, diskFor(3*copyBytes), partitions, megabytes, retention)
	single := plain.with(keyValuesOf("replication.factor=1 disk=%d", diskFor(copyBytes)))
	limited := plain.with(keyValuesOf("retention.ms=%d retention.bytes=%d", 20*day, copyBytes/partitions))
	tiered := plain.with(keyValuesOf("remote.storage.enable=true local.retention.ms=%d retention.ms=%d", retention, 20*day))
	// Kafka uploads one segment every 11 seconds whatever the quota, so these segments hold only a few seconds of a broker's writes.
	smallUploads := tiered.with(keyValuesOf("segment.bytes=%d partitions=%d topic.produce=%dMB/s local.retention.ms=%d retention.ms=%d disk=%d",
		4*rate, 8*brokers, megabytes*brokers, 2*hour, 2*day, diskFor(3*brokers*rate*7200)))
	records := plain.with(keyValuesOf("topic.produce=%drec/s record.value=1000", 1000*megabytes))
	future := plain.with(keyValuesOf("timestamp.shift=%dms message.timestamp.after.max.ms=%d message.timestamp.type=LogAppendTime", 3*retention, 365*day))

	return []overfill{
		{"retention", plain, keyValuesOf("retention.ms=%d", 3*retention)},
		{"unlimited retention", plain, keyValuesOf("retention.ms=-1")},
		{"throughput", plain, keyValuesOf("topic.produce=%dMB/s", 3*megabytes)},
		{"measured size", plain, keyValuesOf("topic.size=%d", 9*copyBytes)},
		{"overhead", plain, keyValuesOf("overhead=200%%")},
		{"daily pattern", plain, keyValuesOf("produce.daily=100,500")},
		{"scheduled change", plain, keyValuesOf("steps=5d_retention.ms=%d", 4*retention)},
		{"check interval", plain, keyValuesOf("log.retention.check.interval.ms=%d", 3*retention)},
		{"delete delay", plain, keyValuesOf("file.delete.delay.ms=%d", 3*retention)},
		{"unique keys", plain, keyValuesOf("cleanup.policy=compact")},
		{"replicas", single, keyValuesOf("replication.factor=3")},
		{"hot partition", single, keyValuesOf("skew=weights_500%s", strings.Repeat("_1", partitions-1))},
		{"record size", records, keyValuesOf("record.value=3000")},
		{"future timestamps", future, keyValuesOf("message.timestamp.type=CreateTime")},
		{"size limit", limited, keyValuesOf("retention.bytes=%d", 3*copyBytes/partitions)},
		{"partitions with a limit", limited, keyValuesOf("partitions=%d", 3*partitions)},
		{"local retention", tiered, keyValuesOf("local.retention.ms=%d", 3*retention)},
		{"no tiered storage", tiered, keyValuesOf("remote.storage.enable=false")},
		{"upload quota", smallUploads, keyValuesOf("remote.log.manager.copy.max.bytes.per.second=%d", rate/4)},
	}
}

// An inputForm writes settings in one way. It returns the name and the content of its file, if any, and the other arguments.
type inputForm func(s keyValues) (name, content string, args []string)

var inputForms = map[string]inputForm{
	"line":  func(s keyValues) (string, string, []string) { return "", "", s.arguments("") },
	"named": func(s keyValues) (string, string, []string) { return "", "", s.arguments("orders:") },
	"beside a quiet topic": func(s keyValues) (string, string, []string) {
		return "", "", append(s.arguments(""), "debug:topic.produce=10B/s", "debug:partitions=1", "debug:replication.factor=1", "debug:skew=even")
	},
	"spreadsheet": func(s keyValues) (string, string, []string) {
		others, columns := s.split(isOfBrokers)
		header, row := "topic", "orders"
		for _, key := range slices.Sorted(maps.Keys(columns)) {
			cell := columns[key]
			if strings.HasSuffix(key, ".ms") && cell != "-1" {
				cell += "ms"
			}
			header, row = header+","+key, row+","+strconv.Quote(cell)
		}
		return "topics.csv", header + "\n" + row + "\n", others.arguments("")
	},
	"manifest": func(s keyValues) (string, string, []string) {
		declared, others := s.split(func(key string) bool { return brokerDefaults[key] != "" || key == "remote.storage.enable" })
		partitions, _ := strconv.Atoi(declared["partitions"])
		replicas, _ := strconv.Atoi(declared["replication.factor"])
		delete(declared, "partitions")
		delete(declared, "replication.factor")
		return "orders.yaml", manifest("orders", partitions, replicas, declared.arguments("")...), others.arguments("")
	},
	"server.properties": func(s keyValues) (string, string, []string) {
		defaults, others := s.split(func(key string) bool { return brokerDefaults[key] != "" })
		content := "node.id=1\n"
		for _, key := range slices.Sorted(maps.Keys(defaults)) {
			content += brokerDefaults[key] + "=" + defaults[key] + "\n"
		}
		return "server.properties", content, others.arguments("")
	},
}

// write saves the form's file, and returns all its arguments.
func (form inputForm) write(t *testing.T, s keyValues) []string {
	name, content, args := form(s)
	if name == "" {
		return args
	}
	return append([]string{filepath.Join(tree(t, name, content), name)}, args...)
}

// statusOfLine returns the status of an answer. A refusal fails the test, because it would satisfy the first law for nothing.
func statusOfLine(t *testing.T, args ...string) string {
	exit, stdout, stderr := runIn(t, append(args, "--json")...)
	require.NotEqual(t, exitBad, exit, "%q\n%s", args, stderr)
	var got struct{ Brief struct{ Status string } }
	require.NoError(t, json.Unmarshal([]byte(stdout), &got))
	return got.Brief.Status
}

func TestOneSettingThatOverfillsADiskIsNeverOK(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	seed, _ := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64) // only make test-full sets it
	r := rand.New(rand.NewPCG(seed, 1))
	forms := slices.Sorted(maps.Keys(inputForms))
	commands := []string{"size", "cluster", "simulate", "check --service apache-kafka"}

	for _, o := range drawOverfills(r) {
		overfull := o.fits.with(o.change)
		for range testsize.Pick(1, 3) {
			formName, command := forms[r.IntN(len(forms))], commands[r.IntN(len(commands))]
			t.Run(o.name+"/"+formName+"/"+command, func(t *testing.T) {
				t.Parallel()
				for _, c := range []struct {
					settings keyValues
					isOK     bool
				}{{o.fits, true}, {overfull, false}} {
					args := append(strings.Fields(command), inputForms[formName].write(t, c.settings)...)
					status := statusOfLine(t, args...)
					assert.Equal(t, c.isOK, status == "ok", "%s: %q", status, args)
				}
			})
		}

		t.Run(o.name+"/compare", func(t *testing.T) {
			t.Parallel()
			args := slices.Concat([]string{"compare"}, o.fits.arguments(""), []string{"--with"}, o.change.arguments(""))
			assert.NotEqual(t, "ok", statusOfLine(t, args...), "%q", args)
		})

		// The user means the changed cluster, with one small topic as the exception.
		previous, _ := o.fits.split(func(key string) bool { return o.change[key] != "" && !isOfBrokers(key) })
		if command := commands[r.IntN(len(commands))]; len(previous) > 0 {
			t.Run(o.name+"/exception/"+command, func(t *testing.T) {
				t.Parallel()
				args := slices.Concat(strings.Fields(command), overfull.arguments(""), previous.arguments("debug:"))
				assert.NotEqual(t, "ok", statusOfLine(t, args...), "%q", args)
			})
		}
	}
}
