package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// unevenBrokers returns what each command prints for two brokers with two disks. Broker 2 has 8 of its 10 replicas on one disk.
func unevenBrokers() map[string]string {
	const partitions = 10
	topics := fmt.Sprintf("Topic: clicks\tPartitionCount: %d\tReplicationFactor: 2\tConfigs: retention.ms=604800000\n", partitions)
	var replicas, brokers []string
	for id := range partitions {
		topics += fmt.Sprintf("\tTopic: clicks\tPartition: %d\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n", id)
		replicas = append(replicas, fmt.Sprintf(`{"partition":"clicks-%d","size":110000000000,"offsetLag":0,"isFuture":false}`, id))
	}
	for i, first := range []int{5, 8} {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"partitions":[%s],"error":null,"logDir":"/data1/kafka"},`+
			`{"partitions":[%s],"error":null,"logDir":"/data2/kafka"}]}`, i+1, strings.Join(replicas[:first], ","), strings.Join(replicas[first:], ",")))
	}
	configs := "All configs for topic clicks are:\n  retention.ms=604800000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=604800000}\n"
	for _, config := range []string{"cleanup.policy=delete", "retention.bytes=-1", "segment.bytes=1073741824", "segment.ms=604800000"} {
		configs += "  " + config + " sensitive=false synonyms={}\n"
	}
	return map[string]string{
		"kafka-topics.sh": topics, "kafka-configs.sh": configs, "echo": "node.id=2\n",
		"kafka-log-dirs.sh": "Querying brokers for log directories information\nReceived log directory information from brokers 1,2\n" +
			`{"brokers":[` + strings.Join(brokers, ",") + `],"version":1}` + "\n",
		"df": "Filesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 1000000000000 880000000000 120000000000 88% /data1\n" +
			"/dev/sdc 1000000000000 220000000000 780000000000 22% /data2\n",
	}
}

// sessionOf returns the terminal after some commands have run.
func sessionOf(t *testing.T, commands string) (text string) {
	for command := range strings.SplitSeq(commands, "\n") {
		program, _, _ := strings.Cut(command, " ")
		output, known := unevenBrokers()[program]
		require.True(t, known, command)
		text += "[kafka@kafka-b ~]$ " + strings.ReplaceAll(command, "HOST", "localhost") + "\n" + output
	}
	return text
}

func TestFromKafkasToolsToTheMoves(t *testing.T) {
	detail(t)
	p := showPasted(t, sessionOf(t, "kafka-log-dirs.sh --describe --bootstrap-server HOST:9092"))
	p.run(recordExports)
	p.waitFor("#request .script")
	p.pasteAt("#request [data-act=copy-command]", sessionOf(t, "echo node.id=2\ndf -B1 /data1/kafka /data2/kafka"))
	p.waitText("#sentence", "88 %")
	p.pasteAt("body", sessionOf(t, "kafka-topics.sh --describe\nkafka-configs.sh --describe --all --entity-type topics"))
	p.waitText("#disk-size", "Assumed disk size")
	p.typeOver(whatIf("each.disk"), "1 TB")
	p.waitText("#outputs", "kafka-configs")
	assert.Equal(t, 1, p.count("#request .script"), "the first step does not hide it")

	p.waitFor("#plan-moves")
	p.click("#plan-moves")
	p.waitText(curve, "55 %")
	p.click(".acts [data-act=export-open]")
	p.waitText("#balancing .figures", "330 GB")
	assert.Equal(t, 3, strings.Count(p.export("[data-act=export-step-save]"), `"/data2/kafka"`))
}

func TestOutputAddedToTheExportJoinsTheCluster(t *testing.T) {
	detail(t)
	p := showPasted(t, unevenBrokers()["kafka-log-dirs.sh"])
	p.run(recordExports)
	p.waitFor("#sentence + .ask #each-disk")
	p.pressOn("#sentence + .ask #each-disk", "500 GB"+kb.Enter)
	p.waitText("#disk-size .err", "already stores 880 GB")
	p.set(whatIf("each.disk"), "1 TB")
	p.waitText("#sentence", "88 %")
	p.click("#plan-moves")
	p.waitText(curve, "55 %")
	p.click(".acts [data-act=export-open]")
	p.waitFor(noRacks)
	p.click(noRacks)
	p.waitText("#export-collect", "kafka-topics.sh")
	p.assertFits("the export")
	p.set("#cluster-text", sessionOf(t, p.export("#export-collect [data-act=copy-command]")))
	p.click("#cluster-use")
	p.waitText("#balancing", "--execute")

	p.press(kb.Escape)
	p.waitValue(field("today.disk"), "1 TB")
	p.switchTo("running")
	p.waitText("#outputs .replaced", "kafka-log-dirs")
	assert.Contains(t, p.value("#running-text"), "kafka-topics.sh")
	p.click("#undo")
	p.switchTo("running")
	p.waitGone("#outputs .replaced")
	assert.NotContains(t, p.value("#running-text"), "kafka-topics.sh")
}
