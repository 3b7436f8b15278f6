package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// decided is what a user acts on.
type decided struct {
	Disk      float64 `json:"disk_bytes"`
	Brokers   any     `json:"brokers"`
	Retention float64 `json:"retention_ms"`
	Brief     struct {
		Status string
		Fixes  []struct{ Settings []string }
	}
}

func decidedBy(t *testing.T, args []string) (d decided, fixKeys []string) {
	exit, stdout, stderr := runIn(t, append(args, "--json")...)
	require.NotEqual(t, exitBad, exit, "%q\n%s", args, stderr)
	require.NoError(t, json.Unmarshal([]byte(stdout), &d))
	for _, fix := range d.Brief.Fixes {
		for _, setting := range fix.Settings {
			key, _, _ := strings.Cut(setting, "=")
			fixKeys = append(fixKeys, key)
		}
	}
	return d, fixKeys
}

// twinsWithTinyTopic returns a cluster in each form of input, without and with a topic of about 1 MB that has no limit.
func twinsWithTinyTopic(t *testing.T, r *rand.Rand) map[string][2][]string {
	file := func(name, text string) []string {
		path := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		return []string{path}
	}
	typed := func(cluster, tiny string) [2][]string {
		return [2][]string{strings.Fields(cluster), strings.Fields(cluster + " _schemas:partitions=1 _schemas:replicas=3 " + tiny)}
	}
	const hardware, compacted = " brokers=3 disk=1TB", "_schemas:cleanup.policy=compact "
	rates := fmt.Sprintf("a:throughput=%dkB/s b:throughput=300kB/s retention=3d partitions=6 replicas=3", 1000+r.IntN(800)) + hardware
	sheet := fmt.Sprintf("topic,partitions,replicas,cleanup.policy,retention.ms,size\na,6,3,delete,259200000,%dGB\nb,6,3,delete,259200000,90GB\n", 900+r.IntN(600))
	script, err := os.ReadFile(caseFile(t, "size/script-with-schemas", "broker-1.txt"))
	require.NoError(t, err)
	schemas := regexp.MustCompile(`(?m)^\S*_schemas-0:\n(.+\n)*\n|^All configs for topic _schemas.*\n(  .*\n)*|\{"partition":"_schemas-0"[^}]*\},|^[^{\n]*_schemas.*\n`)
	return map[string][2][]string{
		"compacted": typed(rates, compacted+"_schemas:throughput=5kB/d"),
		"unlimited": typed(rates, "_schemas:retention=-1 _schemas:throughput=5kB/d"),
		"usage":     typed(fmt.Sprintf("disk.used=%d%% replicas=3 retention=3d", 40+r.IntN(20))+hardware, compacted+"_schemas:topic.size=3MB"),
		"sheet": {
			append(file("a.csv", sheet), strings.Fields(hardware)...),
			append(file("a.csv", sheet+"_schemas,1,3,compact,,3MB\n"), strings.Fields(hardware)...),
		},
		"script":   {file("broker-1.txt", schemas.ReplaceAllString(string(script), "")), file("broker-1.txt", string(script))},
		"snapshot": typed("../../docs/examples/snapshot.json", compacted+"_schemas:throughput=5kB/d _schemas:replicas=1"),
	}
}

func TestANegligibleTopicDecidesNothing(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(5, 1))
	const added = "compare today=steady-state --with new:partitions=6 new:replicas=2 new:throughput="
	questions := []string{
		added + "9MB/s new:retention=7d", added + "1MB/s new:retention=1d --for disk", added + "10kB/s new:retention=1d",
		added + "2MB/s --for retention --topic new", added + "3MB/s new:retention=5d --for brokers", "cluster", "cluster today=steady-state",
		"compare today=steady-state --with throughput=1.1x",
	}
	for form, twins := range twinsWithTinyTopic(t, r) {
		if form == "snapshot" && !testsize.Full() {
			continue
		}
		for _, question := range questions[:testsize.Pick(2, len(questions))] {
			t.Run(form+" "+question, func(t *testing.T) {
				words := strings.Fields(question)
				want, wantFixes := decidedBy(t, slices.Concat(words[:1], twins[0], words[1:]))
				got, gotFixes := decidedBy(t, slices.Concat(words[:1], twins[1], words[1:]))
				assert.Equal(t, want.Brief.Status, got.Brief.Status)
				assert.Equal(t, wantFixes, gotFixes)
				assert.InDelta(t, want.Disk, got.Disk, want.Disk/100)
				assert.InDelta(t, want.Retention, got.Retention, want.Retention/50)
				if count, isSolved := want.Brokers.(float64); isSolved {
					assert.Equal(t, count, got.Brokers)
				}
			})
		}
	}
}

func TestAnUnlimitedTopicThatAddsUpIsNotNegligible(t *testing.T) {
	t.Parallel()
	const cluster = "cluster a:throughput=1MB/s retention=3d partitions=6 replicas=3 brokers=3 disk=1TB b:throughput=30kB/s "
	for _, endless := range []string{"b:retention=-1", "b:cleanup.policy=compact"} {
		assert.NotEqual(t, "ok", statusOfLine(t, strings.Fields(cluster+endless)...), endless)
	}
}
