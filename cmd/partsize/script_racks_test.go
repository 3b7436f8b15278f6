package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// outputWithRack returns what collect.sh prints for one of four brokers. Broker 2 has all 8 partitions, 1 and 3 half of them, and 4 none.
func outputWithRack(broker int, rack string) string {
	const partitions, gibibyte = 8, 1 << 30
	var listing, topics string
	sizes := map[int][]string{}
	for p := range partitions {
		leader := 1 + p%2*2
		topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %d\tReplicas: %[2]d,2\tIsr: %[2]d,2\n", p, leader)
		for _, id := range []int{leader, 2} {
			sizes[id] = append(sizes[id], fmt.Sprintf(`{"partition":"orders-%d","size":%d}`, p, int64(8*gibibyte)))
		}
		if broker == leader || broker == 2 {
			listing += fmt.Sprintf("\n/data/kafka/orders-%d:\ntotal %d\n", p, 8<<20)
			for n := range 8 {
				listing += fmt.Sprintf("-rw-r--r-- 1 k k %d 2026-03-%d 12:00:00.000000000 +0000 %020d.log\n", gibibyte, 23+n, (n+5)<<20)
			}
		}
	}
	var dirs []string
	for id := 1; id <= 4; id++ {
		dirs = append(dirs, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data/kafka","partitions":[%s]}]}`, id, strings.Join(sizes[id], ",")))
	}
	used := len(sizes[broker]) * 8 << 20
	return fmt.Sprintf("# partsize-collect/1\n== kafka-%d\n# 2026-03-30 12:00:00 UTC\n", broker) +
		fmt.Sprintf("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %d %d %d %d%% /data\n", 80<<20, used, 80<<20-used, len(sizes[broker])*10) +
		fmt.Sprintf("node.id=%d\n/data/kafka/:\ntotal 8\n-rw-r--r-- 1 k k 122 2026-01-01 12:00:00.000000000 +0000 meta.properties\n", broker) + listing +
		"\n# From /etc/kafka/server.properties\nlog.dirs=/data/kafka\nbroker.rack=" + rack + "\n\n" +
		"Topic: orders\tPartitionCount: 8\tReplicationFactor: 2\tConfigs: cleanup.policy=delete,retention.ms=604800000\n" + topics +
		"\nReceived log directory information from brokers 1,2,3,4\n" + `{"version":1,"brokers":[` + strings.Join(dirs, ",") + "]}\n# partsize-collect end\n"
}

func TestBalancingUsesTheRacksOfTheScript(t *testing.T) {
	export := func(racks ...string) (out, messages string) {
		dir := t.TempDir()
		for i, rack := range racks {
			require.NoError(t, os.WriteFile(filepath.Join(dir, fmt.Sprintf("%d.txt", i+1)), []byte(outputWithRack(i+1, rack)), 0o600))
		}
		out, messages, _ = runScript(t, dir, "partsize export 1.txt 2.txt 3.txt 4.txt placement=balanced --format reassignment")
		return out, messages
	}
	// In the second cluster, the empty broker 4 shares its rack with broker 1, so only the partitions of broker 3 can move there from 2.
	for _, racks := range [][]string{{"a", "b", "a", "b"}, {"a", "b", "c", "a"}} {
		out, messages := export(racks...)
		assert.NotContains(t, messages, "differ in")
		var plan struct{ Partitions []struct{ Replicas []int } }
		require.NoError(t, json.Unmarshal([]byte(out), &plan), messages)
		assert.True(t, slices.ContainsFunc(plan.Partitions, func(p struct{ Replicas []int }) bool { return slices.Contains(p.Replicas, 4) }), out)
		for _, p := range plan.Partitions {
			assert.NotEqual(t, racks[p.Replicas[0]-1], racks[p.Replicas[1]-1], out)
		}
	}

	const provided = "${strimzidir:/opt/kafka/init:rack.id}"
	for _, racks := range [][]string{{"a", "b", "a", ""}, {provided, provided, provided, provided}} {
		out, messages := export(racks...)
		assert.NotContains(t, out, "orders")
		assert.Contains(t, messages, "needs each broker's rack")
	}
}

// reportedOutputs writes the outputs of four brokers whose properties files have no rack, with further lines from the brokers' configs.
func reportedOutputs(t *testing.T, reports string) (dir string) {
	dir = t.TempDir()
	for id := 1; id <= 4; id++ {
		text := strings.NewReplacer("broker.rack=\n", "", "# partsize-collect end", reports+"# partsize-collect end").Replace(outputWithRack(id, ""))
		require.NoError(t, os.WriteFile(filepath.Join(dir, fmt.Sprintf("%d.txt", id)), []byte(text), 0o600))
	}
	return dir
}

func reportsOf(key string, values ...string) (lines string) {
	for i, value := range values {
		lines += fmt.Sprintf("# broker %d: %s=%s\n", i+1, key, value)
	}
	return lines
}

func TestMovesUseTheRacksThatAllBrokersReport(t *testing.T) {
	for racks, refusal := range map[string]string{
		"a b c b": "", "null null null null": "", "a b a a": "rack b would lose its last broker", "a b c null": "each broker's rack", "a b c": "each broker's rack",
	} {
		var pasted string
		for i, rack := range strings.Fields(racks) {
			pasted += fmt.Sprintf("All configs for broker %d are:\n  broker.rack=%s sensitive=false synonyms={}\n", i+1, rack)
		}
		withPaste := reportedOutputs(t, "")
		require.NoError(t, os.WriteFile(filepath.Join(withPaste, "5.txt"), []byte(pasted), 0o600))
		for dir, files := range map[string]string{
			reportedOutputs(t, reportsOf("broker.rack", strings.Fields(racks)...)): "1.txt 2.txt 3.txt 4.txt", withPaste: "1.txt 2.txt 3.txt 4.txt 5.txt",
		} {
			out, messages, code := runScript(t, dir, "partsize export "+files+" --with remove_broker=2 --format reassignment")
			assert.NotContains(t, messages, "share a rack", racks)
			assert.NotContains(t, messages, "not used", racks)
			if refusal != "" {
				assert.Empty(t, out, racks)
				assert.Contains(t, strings.Join(strings.Fields(messages), " "), refusal, racks)
				continue
			}
			assert.Zero(t, code, messages)
			assert.Equal(t, 8, strings.Count(out, `"topic"`), out)
			assert.NotRegexp(t, `"replicas":\[[\d,]*2`, out)
		}
	}
}

func TestMovesAvoidTheCordonThatTheScriptReports(t *testing.T) {
	const files = " 1.txt 2.txt 3.txt 4.txt "
	racks := reportsOf("broker.rack", "null", "null", "null", "null")
	for cordon, says := range map[string]string{"*": "Broker 4 is cordoned", "/data/kafka": "Broker 4 is cordoned", "": "may be new or retiring", "null": "may be new or retiring"} {
		dir := reportedOutputs(t, racks+reportsOf("cordoned.log.dirs", "", "", "", cordon))
		isOpen := strings.HasPrefix(says, "may")
		screen, messages, _ := runScript(t, dir, "partsize scan --details"+files)
		assert.Contains(t, strings.Join(strings.Fields(screen), " "), says)
		assert.Equal(t, isOpen, strings.Contains(screen, "empty-broker"), screen)
		assert.NotContains(t, messages, "default")

		out, messages, _ := runScript(t, dir, "partsize export"+files+"--with placement=balanced --format reassignment")
		assert.Equal(t, isOpen, regexp.MustCompile(`"replicas":\[[\d,]*4`).MatchString(out), "%s%s", out, messages)
	}
}
