package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// kafkaTools are shell functions that print what Kafka's tools do for [twoPartitions].
const kafkaTools = `kafka_topics() { printf '%s' "$TOPICS"; }
kafka_configs() {
	echo 'All configs for topic orders are:'
	for config in cleanup.policy=delete retention.bytes=-1 retention.ms=864000000 segment.bytes=1073741824 segment.ms=604800000; do
		echo "  $config sensitive=false synonyms={}"
	done
}
kafka_log_dirs() { printf '%s' "$SIZES"; }
`

// brokerOnDisk creates a log directory with both partitions, and returns the output of kafka-log-dirs.sh for it.
func brokerOnDisk(t *testing.T, dir string) string {
	start := time.Date(2026, 3, 9, 0, 0, 0, 0, time.UTC)
	write := func(name string, size, hour int) {
		path, at := filepath.Join(dir, name), start.Add(time.Duration(hour)*time.Hour)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, make([]byte, size), 0o600))
		require.NoError(t, os.Chtimes(path, at, at))
	}
	write("replication-offset-checkpoint", 9, 4)
	for partition := range 2 {
		for segment := range 4 {
			write(fmt.Sprintf("orders-%d/%020d.log", partition, segment*100), 8192, segment+1)
		}
	}
	return fmt.Sprintf(`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":%q,"error":null,"partitions":[`+
		`{"partition":"orders-0","size":32768},{"partition":"orders-1","size":32768}]}]}]}`+"\n", dir)
}

// People who run the single commands get the same all-clear as with collect.sh.
func TestTheOutputOfSingleCommandsCanBePasted(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("SKIPPED: the commands are those of GNU")
	}
	t.Parallel()
	topics := strings.NewReplacer("ReplicationFactor: 2", "ReplicationFactor: 1", "1,2", "1", "2,1", "1", "Leader: 2", "Leader: 1").Replace(twoPartitions)
	sessions := map[string]func(block string, run func(string) string) string{
		"only the output": func(block string, run func(string) string) string { return run(block) },
		"a prompt for each command": func(block string, run func(string) string) string {
			text := "Last login: Mon Mar  9 04:00:00 2026 from 10.0.0.1\n"
			for command := range strings.SplitSeq(block, "\n") {
				text += "[kafka@kafka-a ~]$ " + command + "\n" + run(command)
			}
			return text + "[kafka@kafka-a ~]$ "
		},
		"pasted at one prompt": func(block string, run func(string) string) string {
			return "kafka@kafka-a:~$ " + block + "\n" + run(block) + "kafka@kafka-a:~$ "
		},
	}
	for _, name := range []string{"data", "it's $HOME; my data"} {
		dir := filepath.Join(t.TempDir(), name)
		sizes := brokerOnDisk(t, dir)
		run := func(block string) string {
			block = strings.NewReplacer("kafka-topics.sh", "kafka_topics", "kafka-configs.sh", "kafka_configs", "kafka-log-dirs.sh", "kafka_log_dirs").Replace(block)
			command := exec.CommandContext(t.Context(), "sh", "-ec", kafkaTools+block)
			command.Env = append(os.Environ(), "TOPICS="+topics, "SIZES="+sizes)
			output, err := command.CombinedOutput()
			require.NoError(t, err, "%s: %s", block, output)
			// The usage of the real disk would decide the answer.
			return dfFigures.ReplaceAllString(string(output), " 1000000000 100000 999900000 1% ")
		}
		for style, session := range sessions {
			df := fmt.Sprintf("Filesystem Size Used Avail Use%% Mounted on\n/dev/sdb 1.0G 100K 1.0G 1%% %s\n", dir)
			quoted := "'" + strings.ReplaceAll(dir, "'", `'\''`) + "/'"
			const describe, configs = "kafka-topics.sh --describe", "kafka-configs.sh --describe --all --entity-type topics"
			for first, blocks := range map[string][]string{
				sizes: {"echo node.id=1\ndf -B1 " + quoted, describe + "\n" + configs, "echo node.id=1\nls -lR --full-time " + quoted},
				df:    {"ls -lR --full-time " + quoted + "\n" + configs, "kafka-log-dirs.sh --describe\n" + describe},
			} {
				files := []string{"first", first}
				for i, block := range blocks {
					_, brief := mustScan(t, files...)
					require.NotNil(t, brief.Request, "%s: %s", name, style)
					assert.True(t, brief.Request.Script, "%s: %s", name, style)
					assert.Empty(t, brief.Request.Command, "%s: %s", name, style)
					files = append(files, fmt.Sprint("paste ", i+1), session(block, run))
				}
				r, brief := mustScan(t, files...)
				assert.Nil(t, brief.Request, "%s: %s", name, style)
				assert.Equal(t, "ok", brief.Status, "%s: %s: %v %v", name, style, brief.Gaps, r.Warnings)
				require.Len(t, r.LogDirs, 1)
				assert.Equal(t, dir, r.LogDirs[0].Path)
			}
		}
	}
}

var dfFigures = regexp.MustCompile(` \d+ +\d+ +\d+ +\d+% `)
