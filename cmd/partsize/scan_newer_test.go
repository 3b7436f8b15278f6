package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// storedReplicas has the size in GiB of each replica, by broker, counted from 1, and by name.
type storedReplicas []map[string]int

func randomReplicas(random *rand.Rand) storedReplicas {
	brokers := storedReplicas{{}, {}, {}}
	for _, name := range []string{"a-0", "a-1", "a-2", "b-0", "b-1"} {
		for _, i := range random.Perm(3)[:1+random.IntN(2)] {
			brokers[i][name] = 1 + random.IntN(99)
		}
	}
	return brokers
}

func (s storedReplicas) logDirs() string {
	var brokers []string
	for i, replicas := range s {
		partitions := map[string]any{}
		for name, size := range replicas {
			partitions[name] = map[string]int{"size": size << 30}
		}
		list, _ := json.Marshal(partitions)
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":%s}]}`, i+1, list))
	}
	return "Querying brokers for log directories information\n" + `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n"
}

func (s storedReplicas) du(broker int) string {
	text := "4.0K\t/data/meta.properties\n"
	for _, name := range []string{"a-0", "a-1", "a-2", "b-0", "b-1"} {
		if size := s[broker-1][name]; size > 0 {
			text += fmt.Sprintf("%dG\t/data/%s\n", size, name)
		}
	}
	return text
}

func (s storedReplicas) df(broker int) string {
	used := 1
	for _, size := range s[broker-1] {
		used += size
	}
	return fmt.Sprintf("Filesystem 1G-blocks Used Available Use%% Mounted on\n/dev/sdb 1000 %d %d %d%% /data\n", used, 1000-used, used/10)
}

func (s storedReplicas) ls(broker int) string {
	const date = " 2026-03-09 01:10:00.000000000 +0000 "
	text := "/data:\n-rw-r--r-- 1 k k 9" + date + "replication-offset-checkpoint\n"
	for _, name := range []string{"a-0", "a-1", "a-2", "b-0", "b-1"} {
		if size := s[broker-1][name]; size > 0 {
			text += fmt.Sprintf("\n/data/%s:\n-rw-r--r-- 1 k k %d%s00000000000000000000.log\n", name, size<<30, date)
		}
	}
	return text
}

// usageOf returns the bytes in replicas and on the volume of each log directory.
func usageOf(r *answer.ScanResult) map[string]string {
	usage := map[string]string{}
	for _, d := range r.LogDirs {
		if usage[d.Name] = d.Used.String(); d.VolumeUsed != nil {
			usage[d.Name] += " of " + d.VolumeUsed.String()
		}
	}
	return usage
}

func TestNewerOutputReplacesOlder(t *testing.T) {
	t.Parallel()
	ofEachBroker := func(print func(storedReplicas, int) string) func(storedReplicas, string) []string {
		return func(s storedReplicas, when string) (files []string) {
			for id := 1; id <= 3; id++ {
				files = append(files, fmt.Sprintf("%s/broker-%d.txt", when, id), print(s, id))
			}
			return files
		}
	}
	for name, filesOf := range map[string]func(s storedReplicas, when string) []string{
		"kafka-log-dirs": func(s storedReplicas, when string) []string { return []string{when, s.logDirs()} },
		"du":             ofEachBroker(storedReplicas.du),
		"df":             ofEachBroker(storedReplicas.df),
		"ls":             ofEachBroker(storedReplicas.ls),
		"one session": func(s storedReplicas, when string) []string {
			text := "Last login: Mon Mar  9 01:00:00 2026\n"
			for id := 1; id <= 3; id++ {
				text += fmt.Sprintf("kafka@jump:~$ echo node.id=%d; ./usage.sh\nnode.id=%[1]d\n%s%s", id, s.du(id), s.df(id))
			}
			return []string{when, text}
		},
	} {
		for seed := range uint64(6) {
			random := rand.New(rand.NewPCG(seed, 85))
			older, newer := filesOf(randomReplicas(random), "older"), filesOf(randomReplicas(random), "newer")
			want, _ := mustScan(t, newer...)
			got, _ := mustScan(t, append(older, newer...)...)
			require.Len(t, want.LogDirs, 3, name)
			assert.Equal(t, usageOf(want), usageOf(got), "%s, seed %d", name, seed)
			assert.Regexp(t, "newer.*: replaces the earlier output of .* in older", strings.Join(got.Warnings, "\n"), name)
			if name != "df" {
				assert.Equal(t, plannedSizes(t, newer...), plannedSizes(t, append(older, newer...)...), "%s, seed %d", name, seed)
			}
		}
	}
}

// plannedSizes returns the size of each topic in a plan that starts from some files. Its saved files must give the same.
func plannedSizes(t *testing.T, files ...string) map[string]string {
	var sources []inventory.Source
	for i := 0; i < len(files); i += 2 {
		sources = append(sources, inventory.Source{Name: files[i], Data: []byte(files[i+1])})
	}
	var sizes [2]map[string]string
	for i := range sizes {
		plan, err := answer.Load(answer.Input{Files: sources, Read: formats.ReadFiles}).NewDocument()
		require.NoError(t, err)
		sizes[i], sources = map[string]string{}, plan.Files
		for _, row := range plan.Topics {
			sizes[i][row.Name] = row.Today.Get("topic.size")
		}
	}
	assert.Equal(t, sizes[0], sizes[1])
	return sizes[0]
}

func TestNewerOutputReplacesOnlyWhatItShows(t *testing.T) {
	t.Parallel()
	whole, ofOneTopic := storedReplicas{{"a-0": 10, "b-0": 30}, {}}, storedReplicas{{}, {"a-0": 11}}
	r, _ := mustScan(t, "1", whole.logDirs(), "2", ofOneTopic.logDirs())
	assert.Equal(t, map[string]string{"/data on broker 1": "30 GiB", "/data on broker 2": "11 GiB"}, usageOf(r))
	assert.Contains(t, r.Warnings[0], "2: replaces part of the earlier output")

	r, _ = mustScan(t, "session", whole.logDirs()+storedReplicas{{"b-0": 30}, {"a-0": 11}}.logDirs())
	assert.Equal(t, map[string]string{"/data on broker 1": "30 GiB", "/data on broker 2": "11 GiB"}, usageOf(r))
}

func TestNewerTopicsReplaceOlder(t *testing.T) {
	t.Parallel()
	rest := []string{"sizes", logDirsOf(1e9, 1e9), "", "disk=1TB", "", "topic.produce=1kB/s"}
	offline := strings.NewReplacer("Leader: 1", "Leader: none", "retention.ms=864000000", "retention.ms=-1,retention.bytes=5").Replace(twoPartitions)
	r, brief := mustScan(t, append(rest, "older", offline, "newer", twoPartitions)...)
	assert.Equal(t, "ok", brief.Status)
	assert.Equal(t, []any{10 * units.Day, units.Bytes(-1)}, []any{*r.Topics[0].RetentionMs, *r.Topics[0].RetentionBytes})
	assert.Contains(t, r.Warnings, "newer: replaces the earlier output of kafka-topics.sh in older")

	withID := func(id, retention string) string {
		return strings.NewReplacer("\tPartitionCount", "\tTopicId: "+id+"\tPartitionCount", "864000000", retention).Replace(twoPartitions)
	}
	_, brief = mustScan(t, append(rest, "a", withID("JWbqbXnLQvOGnbTV2yhcyA", "864000000"), "b", withID("q1Sh-9_ISia_zwGINzRvyQ", "1000000"))...)
	assert.Equal(t, "unknown", brief.Status, "the files may show two clusters")
}
