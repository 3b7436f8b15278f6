package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A script must not go on after "A disk is full after 8 days".
func TestGuardsAFullDiskExitsWithOneInEveryFormat(t *testing.T) {
	t.Parallel()
	const (
		planned  = " throughput=10MB/s partitions=12 replicas=3 brokers=3 retention=3d" // 2.6 TB on each broker
		measured = " brokers=3 disk.used=1500GB disk.growth=2GB/day"                    // 2.2 TB after a year
	)
	topic := manifest("a", 3, 3, "retention.ms=259200000")
	pullRequest := "compare " + fileWith(t, "a.yaml", topic+manifest("b", 1, 1, oneDay)) + " --before " + fileWith(t, "a.yaml", topic)
	for line, c := range map[string]struct{ formats, field string }{
		"simulate" + planned: {formats: "text json md csv"},
		"cluster" + planned:  {formats: "text json md csv"},
		"cluster" + measured: {formats: "text json md csv"},
		"size" + planned:     {formats: "text json md"},
		"size" + measured:    {formats: "text json md"},
		"compare" + planned + " DISK --with retention=80h":          {formats: "text json md"},
		"compare" + measured + " DISK --with new:throughput=10kB/s": {formats: "text json md"},
		"check" + planned:                                                  {"text json md", "unsafe"},
		"check --service amazon-msk" + planned:                             {"text json md", "breach"},
		"check --service amazon-msk" + measured:                            {"text json md", "breach"},
		pullRequest + " brokers=3 a:throughput=10MB/s b:throughput=10kB/s": {"text json md", "fails"},
	} {
		if !strings.Contains(line, "DISK") {
			line += " DISK"
		}
		for disk, want := range map[string]int{"disk=1600GiB": exitFinding, "disk=8000GiB": exitDone} {
			for format := range strings.FieldsSeq(c.formats) {
				args := strings.Fields(strings.Replace(line, "DISK", disk, 1) + " --format " + format)
				exit, stdout, stderr := runIn(t, args...)
				require.Equal(t, want, exit, "%s\n%s%s", args, stdout, stderr)
				if format != "json" {
					continue
				}
				var answer map[string]any
				require.NoError(t, json.Unmarshal([]byte(stdout), &answer))
				assert.Equal(t, want == exitFinding, jsonAt(answer, "brief.status") == "fails", args)
				if c.field != "" {
					assert.Equal(t, want == exitFinding, answer[c.field], args)
				}
			}
		}
	}
}

func TestTheFieldForTheExitCodeFollowsTheStatus(t *testing.T) {
	t.Parallel()
	fewerPartitions := "compare " + fileWith(t, "a.yaml", manifest("a", 2, 3, oneDay)) + " --before " + fileWith(t, "a.yaml", manifest("a", 4, 3, oneDay))
	for line, field := range map[string]string{
		fewerPartitions: "fails",
		"scan " + repository + "/docs/examples/snapshot.json": "at_risk",
	} {
		exit, stdout, _ := runIn(t, strings.Fields(line+" --json")...)
		var answer map[string]any
		require.NoError(t, json.Unmarshal([]byte(stdout), &answer))
		assert.Equal(t, exitFinding, exit, line)
		assert.Equal(t, true, answer[field], line)
	}
}

func TestAnExportAndAPictureOfAFullDiskExitWithZero(t *testing.T) {
	t.Parallel()
	const change = " throughput=10MB/s partitions=12 replicas=3 brokers=3 retention=1d disk=2TB --with retention=3d"
	for _, command := range []string{"export", "export --format md", "render compare"} {
		exit, _, stderr := runIn(t, strings.Fields(command+change)...)
		assert.Equal(t, exitDone, exit, "%s\n%s", command, stderr)
	}
}
