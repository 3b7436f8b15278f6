package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

// screenOfPaste returns the first screen of a scan on one line, and its answer.
func screenOfPaste(t *testing.T, text string, settings ...string) (string, *answer.Answer) {
	t.Helper()
	a := askPaste(t, answer.Scan{Remedy: true}, text, nil, settings...)
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	return strings.Join(strings.Fields(screen.String()), " "), a
}

func TestGuardsANearlyFullVolumeWithholdsAnAllClear(t *testing.T) {
	t.Parallel()
	for _, device := range []string{"/dev/sdc", "none"} {
		for _, mount := range []string{"/meta", "/var/log", "/"} {
			for used, want := range map[int]string{94: answer.StatusOK, 95: answer.StatusUnknown, 100: answer.StatusUnknown} {
				row := fmt.Sprintf("%s 100G %dG %dG %[2]d%% %[4]s\n", device, used, 100-used, mount)
				screen, a := screenOfPaste(t, "node.id=1\n"+pastedDf("$", 21)+row+pastedCluster(20), "topic.produce=250kB/s")
				assert.Equal(t, want, a.Brief().Status, screen)
				assert.Contains(t, screen, fmt.Sprintf("%d %%", used))
			}
		}
	}
}

func TestEverySizeOfAPasteIsAFact(t *testing.T) {
	t.Parallel()
	const (
		volume   = "$ du -xah -d2 /data | sort -h | tail\n9G\t/data/kafka/orders-0\n9G\t/data/kafka/orders-1\n30G\t/data/kafka\n60G\t/data/logs\n90G\t/data\n"
		replicas = "$ du -sh /data/kafka/* | sort -h | tail -2\n9G\t/data/kafka/orders-0\n9G\t/data/kafka/orders-1\n"
		cut      = "$ kafka-topics.sh --describe | head -2\nTopic: orders\tPartitionCount: 9\tReplicationFactor: 1\tConfigs: retention.ms=1000\n" +
			"\tTopic: orders\tPartition: 5\tLeader: 1\tReplicas: 1\tIsr: 1\n"
	)
	df := pastedDf("k@a:~$", 90)
	onHost := func(text string) string { return strings.ReplaceAll(text, "$ ", "k@a:~$ ") }
	for text, want := range map[string]string{
		df + onHost("$ du -sh /data/app/*\n12G\t/data/app/data\n70G\t/data/app/logs\n"): "/data/app/logs (70 GiB) and /data/app/data (12 GiB)",
		df + onHost("$ du -sh /data/kafka-logs\n20G\t/data/kafka-logs\n"):               "/data/kafka-logs (20 GiB)",
		df + onHost("$ du -sh *\n63G\tlogs\n9.9G\tkafka-logs\n"):                        "logs (63 GiB)",
		df + onHost(volume+replicas):                                                    "Check who uses /data/logs (60 GiB)",
		df + "/dev/sdc 100G 17G 83G 17% /data2\n" + onHost(replicas):                    "/data2 (17 %)",
		df + onHost(replicas+cut):                                                       "orders 18 GiB",
	} {
		screen, _ := screenOfPaste(t, text)
		assert.Contains(t, screen, want, text)
	}
	moved := df + onHost(volume) + pastedDf("k@a:~$", 30) + onHost(replicas)
	screen, _ := screenOfPaste(t, moved)
	assert.NotContains(t, screen, "/data/logs", "the newer df has outdated it")
}

// collectedWithOpenFiles returns an output of collect.sh for a disk of 100 GiB that has a replica of 20 GiB, and is 90 % full.
func collectedWithOpenFiles(open ...string) string {
	return `# partsize-collect/1
== kafka-1
# 2026-10-13 14:10:00 UTC
Filesystem 1024-blocks Used Available Capacity Mounted on
/dev/sdb 104857600 94371840 10485760 90% /data
node.id=1
/data/kafka/:
total 8
-rw-r--r-- 1 kafka kafka 122 2026-01-01 00:00:00.000000001 +0000 meta.properties
drwxr-xr-x 2 kafka kafka 4096 2026-10-13 14:00:00.000000001 +0000 orders-0

/data/kafka/orders-0:
total 20971520
-rw-r--r-- 1 kafka kafka 21474836480 2026-10-13 14:09:00.000000001 +0000 00000000000000009000.log

` + strings.Join(open, "\n") + `
# From /etc/kafka/server.properties
log.dirs=/data/kafka
# failed: kafka-topics: TimeoutException
# partsize-collect end
`
}

func TestGuardsOfADeletedFileThatIsStillOpen(t *testing.T) {
	t.Parallel()
	open := func(gib, descriptor int64, name string) string {
		return fmt.Sprintf("# open: %d bytes, /proc/2481/fd/%d, %s (deleted)", gib<<30, descriptor, name)
	}
	const log, segment, loss = "/data/logs/kafkaServer.out", "/data/kafka/orders-0/00000000000000000000.log", "loses the records"

	screen, a := screenOfPaste(t, collectedWithOpenFiles(open(70, 1, log), open(70, 2, log), open(40, 3, "/var/log/other.log")))
	assert.Contains(t, a.Brief().Headline, "a deleted file that is still open uses 70 GiB")
	assert.Contains(t, screen, "Restart process 2481, to free the deleted "+log+" (70 GiB).")
	assert.NotRegexp(t, `other\.log|/proc/|truncate|`+loss, screen)

	screen, _ = screenOfPaste(t, collectedWithOpenFiles(open(70, 1, segment+".deleted")))
	assert.NotContains(t, screen, loss, "Kafka has given that segment up")

	for _, files := range [][]string{{open(70, 1, segment)}, {open(69, 1, log), open(1, 2, segment)}, {open(1, 2, segment)}} {
		screen, _ = screenOfPaste(t, collectedWithOpenFiles(files...))
		assert.Contains(t, screen, "A restart of broker 1 "+loss+" in the segment "+segment)
		assert.NotContains(t, screen, "Restart process")
	}
}

func TestAStepThatFreesNearlyEverything(t *testing.T) {
	t.Parallel()
	const du = "$ du -sh /data/kafka/*\n90G\t/data/kafka/a-0.49f3fc97c2994a22b50864a766fcfc97-stray\n1M\t/data/kafka/b-0\n"
	screen, _ := screenOfPaste(t, pastedDf("$", 90)+du)
	assert.Contains(t, screen, "brings the disk to less than 1 %")
}

func TestAShortenedDuBesideACompleteListingOmitsNothing(t *testing.T) {
	t.Parallel()
	_, listing, _ := strings.Cut(collectedWithOpenFiles(), "node.id=1\n")
	listing, _, _ = strings.Cut(listing, "# From")
	const du = "$ du -xah -d2 /data | sort -h | tail\n20G\t/data/kafka/orders-0\n20G\t/data/kafka\n"
	for ls, warns := range map[string]bool{"": true, "$ ls -lR --full-time /data/kafka/\n" + listing: false} {
		_, a := screenOfPaste(t, pastedDf("$", 21)+ls+du)
		assert.Equal(t, warns, strings.Contains(fmt.Sprint(a.Warnings), "only some replicas"), ls)
	}
}
