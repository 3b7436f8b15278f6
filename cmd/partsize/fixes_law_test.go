package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// overfullTopic is a topic of a command whose disks are too small.
type overfullTopic struct {
	name        string
	values      map[string]string // by key of overfullKeys
	isProtected bool              // no fix may cut it
}

var overfullKeys = []string{"partitions", "retention.ms", "retention.bytes", "throughput", "topic.size"}

// overfullCommands have disks that are too small for the first topic of [drawOverfull].
var overfullCommands = []struct {
	words         string
	hasThroughput bool
}{
	{"size disk=2TB", true},
	{"cluster brokers=3 disk=2TB", true},
	{"check --service msk brokers=3 disk=2TB", true},
	{"size --service msk", true}, // the answer may add brokers by itself
	{"size --service msk brokers=3", true},
	{"size brokers=3 disk=1TB", false},
	{"size disk=500GB volumes=4", true},
	{"cluster brokers=3 disk=500GB volumes=4", true},
}

// drawOverfull returns a large topic and up to three others.
func drawOverfull(r *rand.Rand, hasThroughput bool) (topics []overfullTopic) {
	retention, limit := fmt.Sprint(6+r.IntN(4), "d"), fmt.Sprint(600+r.IntN(300), "GB")
	names := []string{"orders", "clicks", "logs", "app-x-repartition", "_audit"}
	r.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	for i, name := range names[:1+r.IntN(3)] {
		t := overfullTopic{name, map[string]string{"partitions": fmt.Sprint(2 + r.IntN(3))}, name[0] == '_' || strings.HasSuffix(name, "-repartition")}
		if i > 0 && r.IntN(3) == 0 {
			retention, limit = fmt.Sprint(1+r.IntN(5), "d"), fmt.Sprint(1+r.IntN(50), "GB")
		}
		switch {
		case !hasThroughput:
			t.values["retention.bytes"] = limit
		case i == 0 || r.IntN(3) == 0:
			t.values["throughput"], t.values["retention.ms"] = fmt.Sprint(28+r.IntN(8), "MB/s"), retention
		default:
			t.values["throughput"], t.values["retention.ms"] = fmt.Sprint(10+r.IntN(90), "kB/s"), retention
		}
		topics = append(topics, t)
	}
	if hasThroughput && r.IntN(3) == 0 { // it keeps everything, and is too small to be the problem
		topics = append(topics, overfullTopic{"ledger", map[string]string{"partitions": "3", "retention.ms": "-1", "topic.size": "3GB"}, true})
	}
	return topics
}

// sharedValue returns the value that all topics have for a key, or "".
func sharedValue(topics []overfullTopic, key string) string {
	if slices.ContainsFunc(topics, func(t overfullTopic) bool { return t.values[key] != topics[0].values[key] }) {
		return ""
	}
	return topics[0].values[key]
}

// writeOverfull returns topics as a table, as settings with names, or with the shared retention as a setting without a name.
func writeOverfull(t *testing.T, topics []overfullTopic, form int) (words string) {
	if form == 0 {
		table := "topic," + strings.Join(overfullKeys, ",") + "\n"
		for _, topic := range topics {
			table += topic.name
			for _, key := range overfullKeys {
				table += "," + topic.values[key]
			}
			table += "\n"
		}
		return fileWith(t, "topics.csv", table)
	}
	for _, key := range overfullKeys {
		if shared := sharedValue(topics, key); form == 1 && shared != "" && strings.HasPrefix(key, "retention.") {
			words += fmt.Sprintf(" %s=%s", key, shared)
			continue
		}
		for _, topic := range topics {
			if value := topic.values[key]; value != "" {
				words += fmt.Sprintf(" %s:%s=%s", topic.name, key, value)
			}
		}
	}
	return words
}

// Each printed fix is added to its command. The promised result follows, and no topic loses records unless the fix names it, or the user
// gave all topics that one value.
func TestPrintedFixesKeepTheirPromise(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(3, 96) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			command := overfullCommands[seed%len(overfullCommands)]
			topics := drawOverfull(rand.New(rand.NewPCG(uint64(seed), 107)), command.hasThroughput)
			line := command.words + " replicas=3 " + writeOverfull(t, topics, seed/len(overfullCommands)%3)
			t.Log(line, topics)
			before := briefOfLine(t, line)
			if !slices.ContainsFunc(before.Fixes, isNeededByService) {
				require.NotEqual(t, "ok", string(before.Status), before.Headline)
			}
			// A service's disks have a maximum, and a cluster with an unlimited topic has no peak.
			if !strings.Contains(line, "--service") && (strings.HasPrefix(line, "size") || topics[len(topics)-1].name != "ledger") {
				require.NotEmpty(t, before.Fixes, before.Headline)
			}
			for _, fix := range before.Fixes {
				if len(fix.Settings) == 0 { // no setting says how topics are created
					continue
				}
				checkCuts(t, topics, fix)
				checkPromise(t, fix, line+" "+strings.Join(fix.Settings, " "))
				if last := len(fix.Settings) - 1; last > 0 && strings.Contains(fix.Settings[0], ":retention.ms=") {
					fewer := briefOfLine(t, line+" "+strings.Join(fix.Settings[:last], " "))
					assert.Equal(t, before.Status, fewer.Status, "%v cuts a topic needlessly", fix.Settings)
				}
			}
		})
	}
}

// A fix for a pull request is about the topics in its files, and not about a topic with the settings of the command line.
func TestFixesOfAPullRequestKeepTheirPromise(t *testing.T) {
	t.Parallel()
	const manifest = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: orders\n" +
		"spec:\n  partitions: 12\n  replicas: 3\n  config:\n    retention.ms: %d\n"
	const table = "topic,replicas,retention.ms\norders,3,%d\n" // its partition count follows the brokers
	for name, file := range map[string]string{"orders.yaml": manifest, "topics.csv": table} {
		old, now := fileWith(t, name, fmt.Sprintf(file, 604_800_000)), fileWith(t, name, fmt.Sprintf(file, 2_592_000_000))
		line := "compare " + now + " --before " + old + " throughput=1MB/s brokers=3 disk=1TB"
		fixes := briefOfLine(t, line).Fixes
		require.Len(t, fixes, 3, name)
		_, comment, _ := runWords(t, line+" --format md")
		for _, fix := range fixes {
			checkPromise(t, fix, line+" "+strings.Join(fix.Settings, " "))
			assert.Contains(t, comment, fix.Settings[0])
		}
		if file == manifest {
			assert.Equal(t, []string{"brokers=12"}, fixes[2].Settings, "some brokers of ten or eleven have four replicas")
		}
	}
}

// isNeededByService reports whether a fix only repeats settings that the answer already has.
func isNeededByService(fix answer.Fix) bool {
	return fix.Effect == "the service then accepts the topics"
}

func checkCuts(t *testing.T, topics []overfullTopic, fix answer.Fix) {
	for _, setting := range fix.Settings {
		key, _, _ := strings.Cut(setting, "=")
		name, rest, isNamed := strings.Cut(key, ":")
		if isNamed {
			key = rest
		}
		if key != "retention.ms" && key != "retention.bytes" {
			continue
		}
		assert.True(t, fix.DeletesRecords, setting)
		assert.True(t, isNamed || len(topics) == 1 || sharedValue(topics, key) != "", "%s cuts topics that it does not name", setting)
		for _, topic := range topics {
			assert.False(t, topic.isProtected && (!isNamed || name == topic.name), "%s cuts %s", setting, topic.name)
		}
	}
}

var (
	promisedShare   = regexp.MustCompile(`(?:peaks at|the limits allow) (\d+)\s%`)
	promisedBrokers = regexp.MustCompile(`^(?:after a reassignment, )?(\d+)\sbrokers`)
	promisedDisk    = regexp.MustCompile(`^(?:after a reassignment, )?([\d,]+\sGiB)`)
)

// checkPromise runs a command line that has a fix, and compares the result with the effect of the fix.
func checkPromise(t *testing.T, fix answer.Fix, line string) {
	assert.NotContains(t, strings.Join(fix.Settings, " "), "horizon=", "it would stay set, and hide a later full disk")
	if until := promisedTime.FindStringSubmatch(fix.Effect); until != nil && !strings.Contains(line, "horizon=") {
		line += " horizon=" + until[1] + until[2]
	}
	_, out, _ := runWords(t, line+" --json")
	var result struct {
		Brief   answer.Brief
		Brokers any // a number in the result of size
	}
	require.NoError(t, json.Unmarshal([]byte(out), &result))
	after := result.Brief
	about := fmt.Sprintf("%v (%s): %s", fix.Settings, fix.Effect, after.Headline)
	assert.NotEqual(t, "fails", string(after.Status), about)

	share, brokers, disk := promisedShare.FindStringSubmatch(fix.Effect), promisedBrokers.FindStringSubmatch(fix.Effect), promisedDisk.FindStringSubmatch(fix.Effect)
	switch {
	case brokers != nil:
		assert.Equal(t, brokers[1], fmt.Sprint(result.Brokers), about)
	case disk != nil:
		assert.Contains(t, after.Headline+after.Cause, disk[1], about)
	case isNeededByService(fix):
		assert.NotContains(t, after.Headline, fix.Settings[0], about)
	case share == nil:
		assert.Fail(t, "the fix promises nothing", about)
	case !slices.ContainsFunc(after.Bars, func(bar answer.Bar) bool { return !bar.Aside }):
		assert.Regexp(t, share[1]+`\s%`, after.Headline, about)
	default:
		promised, _ := strconv.Atoi(share[1])
		highest := 0
		for _, bar := range after.Bars {
			if !bar.Aside {
				highest = max(highest, int(bar.Peak*100/bar.Size))
			}
		}
		assert.InDelta(t, promised, highest, 1, about)
	}
}

var promisedTime = regexp.MustCompile(`^for (?:the next )?(\d+)\s([yd])\w* only`)
