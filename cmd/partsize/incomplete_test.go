package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// drawnTopic has one segment of 1 GiB per interval in each of its replicas.
type drawnTopic struct {
	name            string
	replicas        [][]int // of each partition
	segments, first int     // first is the number of deleted segments
	interval        time.Duration
	retention       time.Duration
}

// drawTopics returns topics that fit three brokers with 400 GiB. If failing, one of them keeps its records for 90 d instead.
func drawTopics(random *rand.Rand, failing bool) (topics []drawnTopic) {
	for i := range 2 + random.IntN(3) {
		t := drawnTopic{name: fmt.Sprint("t", i), segments: 4 + random.IntN(8), first: 50 * random.IntN(2), interval: time.Hour}
		t.retention = time.Duration(t.segments) * t.interval
		replication := 1 + random.IntN(2)
		for range 1 + random.IntN(2) {
			t.replicas = append(t.replicas, random.Perm(3)[:replication])
		}
		topics = append(topics, t)
	}
	if failing {
		topics[random.IntN(len(topics))].retention = 90 * 24 * time.Hour
	}
	return append(topics, drawnTopic{"wide", [][]int{{0, 1}, {1, 2}}, 3, 9, time.Hour, 3 * time.Hour})
}

// toolOutput returns the names and contents of everything that an operator can collect from such a cluster.
func toolOutput(topics []drawnTopic) (files []string) {
	now := time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC)
	line := func(mode string, size int64, age time.Duration, name string) string {
		return fmt.Sprintf("%s 1 kafka kafka %d %s %s\n", mode, size, now.Add(-age).Format("2006-01-02 15:04:05.000000000 -0700"), name)
	}
	var described, configs string
	var brokers []string
	for _, t := range topics {
		setting := fmt.Sprint("retention.ms=", t.retention.Milliseconds())
		described += fmt.Sprintf("Topic: %s\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: %s\n", t.name, len(t.replicas), len(t.replicas[0]), setting)
		for p, ids := range t.replicas {
			list := strings.ReplaceAll(strings.Trim(fmt.Sprint(ids), "[]"), " ", ",")
			described += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: %d\tReplicas: %s\tIsr: %[4]s\n", t.name, p, ids[0], list)
		}
		configs += fmt.Sprintf("All configs for topic %s are:\n", t.name)
		for _, s := range []string{"cleanup.policy=delete", "segment.bytes=1073741824", setting, "retention.bytes=-1"} {
			configs += fmt.Sprintf("  %s sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:%[1]s}\n", s)
		}
	}
	for id := range 3 {
		top, logs, du, used := "/data:\ntotal 8\n", "", "", int64(0)
		var sizes []string
		for _, t := range topics {
			for p, ids := range t.replicas {
				if !slices.Contains(ids, id) {
					continue
				}
				name, size := fmt.Sprint(t.name, "-", p), int64(t.segments)*gib
				top, logs = top+line("drwxr-xr-x", 4096, 0, name), logs+fmt.Sprintf("\n/data/%s:\ntotal %d\n", name, size>>10)
				for n := range t.segments {
					logs += line("-rw-r--r--", gib, time.Duration(t.segments-1-n)*t.interval, fmt.Sprintf("%020d.log", (t.first+n)*1000))
				}
				logs, du, used = logs+line("-rw-r--r--", 8, 0, "leader-epoch-checkpoint"), du+fmt.Sprintf("%d\t/data/%s\n", size>>10, name), used+size
				sizes = append(sizes, fmt.Sprintf(`{"partition":%q,"size":%d,"offsetLag":0,"isFuture":false}`, name, size))
			}
		}
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, id, strings.Join(sizes, ",")))
		df := fmt.Sprintf("Filesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %d %d %d 9%% /data\n", 400*gib, used, 400*gib-used)
		name := fmt.Sprint("broker-", id)
		files = append(files, name+"-ls.txt", top+line("-rw-r--r--", 8, 0, "replication-offset-checkpoint")+logs, name+"-df.txt", df, name+"-du.txt", du)
	}
	return append(files, "topics.txt", described, "configs.txt", configs, "server.properties", "log.dirs=/data\nlog.retention.hours=2\n",
		"log-dirs.txt", `{"version":1,"brokers":[`+strings.Join(brokers, ",")+"]}\n")
}

// throughputs returns the settings that state the throughput of each topic.
func throughputs(topics []drawnTopic) (settings []string) {
	for _, t := range topics {
		perSecond := int64(len(t.replicas)) * gib / int64(t.interval.Seconds())
		settings = append(settings, "", fmt.Sprintf("%s:topic.produce=%dB/s", t.name, perSecond))
	}
	return settings
}

// damage removes some files, and cuts the output of tools at a line or within one.
func damage(random *rand.Rand, files []string) (damaged []string) {
	odds := 3 + random.IntN(8)
	for pair := range slices.Chunk(files, 2) {
		content := pair[1]
		switch cut := random.IntN(len(content) + 1); random.IntN(odds) {
		case 0:
			continue
		case 1:
			content = content[:strings.LastIndexByte(content[:cut], '\n')+1]
		case 2:
			content = content[:cut]
		}
		damaged = append(damaged, pair[0], content)
	}
	return damaged
}

func TestScanGivesNoAllClearForDamagedFiles(t *testing.T) {
	t.Parallel()
	clusters := testsize.Pick(1, 60)
	for seed := range uint64(clusters) {
		fitting := drawTopics(rand.New(rand.NewPCG(seed, 1)), false)
		_, brief := mustScan(t, toolOutput(fitting)...)
		if brief.Status == "unknown" { // these logs show a few hours, and the daily peak may be up to ten times as high
			require.Contains(t, brief.Gaps[0].Missing, "the daily peak of", "seed %d", seed)
			require.True(t, slices.ContainsFunc(brief.Bars, func(b answer.Bar) bool { return 10*b.Used >= b.Size }), "seed %d: %s", seed, brief.Headline)
			_, brief = mustScan(t, append(toolOutput(fitting), throughputs(fitting)...)...)
		}
		require.Equal(t, "ok", brief.Status, "seed %d: %s", seed, brief.Headline)
		random := rand.New(rand.NewPCG(seed, 1))
		files := toolOutput(drawTopics(random, true))
		_, brief = mustScan(t, files...)
		require.Equal(t, "fails", brief.Status, "seed %d: %s", seed, brief.Headline)
		answers := 0
		for range 25 {
			damaged := damage(random, files)
			if a, err := scanTexts(t, answer.Scan{SkipUnreadable: random.IntN(2) == 0}, damaged...); err == nil {
				answers++
				require.Contains(t, []string{"fails", "unknown"}, a.Brief().Status, "seed %d: %s\n%s", seed, a.Summary, strings.Join(damaged, "\n"))
			}
		}
		require.Positive(t, answers, "seed %d", seed)
	}
}

// A pull request fills the disks of production. The files of other environments, in any order, must not hide that.
func TestDiffGivesNoAllClearForOtherEnvironments(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(40, 1))
	layouts := []func(env, limit string) []string{
		func(env, limit string) []string {
			return []string{env + ".tfvars", "limit = " + limit, "main.tf", topicModule}
		},
		func(env, limit string) []string {
			return []string{env + "/main.tf", moduleCall(limit), "modules/m/main.tf", topicModule}
		},
		func(env, limit string) []string {
			return []string{env + ".properties", "log.retention.bytes=" + limit, "a.yaml", manifest("orders", 12, 3)}
		},
		func(env, limit string) []string {
			return []string{env + ".yaml", strings.Replace(topicPatch, "ms: 5", "bytes: "+limit, 1), "a.yaml", manifest("orders", 12, 3)}
		},
	}
	for range 40 {
		layout := layouts[random.IntN(len(layouts))]
		files := layout("prod", "«5368709120|53687091200»")
		for _, env := range []string{"dev", "staging", "uat"} {
			if random.IntN(2) == 0 {
				files = append(files, layout(env, fmt.Sprint(int64(1+4*random.IntN(2))*gib))...)
			}
		}
		r := edited(t, files, "brokers=3", "disk=200GiB")
		require.NotEqual(t, exitDone, r.exit, "%s\n%s", r.Headline, files)
	}
}
