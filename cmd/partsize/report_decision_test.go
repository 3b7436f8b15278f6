package main

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
)

func markdownOf(t *testing.T, line string) string { return outputIn(t, nil, line+" --format md") }

func TestAReportHasADeadlineOnlyIfTheChangeMeetsIt(t *testing.T) {
	t.Parallel()
	const cluster = "compare brokers=6 disk=4TB replicas=3 retention=7d "
	const sale = "today=steady-state disk.used=45% --with throughput=3x for=4d "
	for change, want := range map[string]string{
		// 12 and 32 points of 4 TB are 160 and 426 days of 3 GB.
		"disk.used=68% disk.growth=3GB/day --with disk=6TB":    `Deadline: by 2027-06-10, in 160 days\..*68 % today.*limit after 160 days, and is full after 426 days`,
		"disk.used=85% --with disk=6TB":                        `Deadline: now\..*85 % today`,
		sale + "retention=4d":                                  `Deadline: before the load starts\..*Without the shorter retention.* after 2 days 1\d hours`,
		sale + "in=10months disk=6TB":                          `Deadline: before the load starts on 2027-10-28, in 10 months\.`,
		sale + "disk=6TB":                                      `Deadline: before the load starts\..*Without the new disks`,
		"disk.used=70% --with retention=9d disk=6TB":           `Deadline: by 2027-01-0\d, in .*, if the rest of the change is made today\.`,
		"disk.used=50% racks=3 survive=broker --with disk=6TB": `Deadline: now\..*After a lost broker today, the fullest disk would need 10\d %`,
	} {
		assert.Regexp(t, want, markdownOf(t, cluster+change), change)
	}
	for _, change := range []string{
		"disk.used=50% --with disk=6TB",                          // nothing needs it
		"disk.used=85% --with throughput=2x",                     // it only harms
		"disk.used=68% disk.growth=3GB/day --with retention=8d",  // likewise
		"disk.used=30% --with throughput=2x for=1d retention=4d", // the load fits without the cut
	} {
		report := markdownOf(t, cluster+change)
		assert.NotContains(t, report, "Deadline", change)
		assert.Regexp(t, `reaches \d+ % today`, report, change)
	}
}

func TestAChangeThatIsTooFullListsItsFixesAndThoseThatCutTheTrafficLast(t *testing.T) {
	t.Parallel()
	rows := tableOf(markdownOf(t, "compare brokers=6 disk=4TB replicas=3 retention=7d disk.used=45% --with throughput=4x for=5d"), "Option")
	var order string
	for _, row := range rows[2:] {
		assert.Contains(t, row["Option"], "With this change: ")
		order += map[bool]string{true: "c", false: "-"}[strings.Contains(row["Note"], "cuts the traffic")]
	}
	assert.Regexp(t, `^-+c+$`, order)
}

func TestAReportNamesDisksAsTheyAreBought(t *testing.T) {
	t.Parallel()
	const cluster = "compare brokers=6 replicas=3 retention=7d disk.used=70% disk.price=0.08 "
	for _, change := range []string{"disk=8TB log.dirs=4 --with disk=20TB", "disk=2TB volumes=4 --with disk=5TB"} {
		assert.Contains(t, markdownOf(t, cluster+change), "# Kafka storage: 4 disks of 2 TB → 5 TB\n")
	}
	row := tableOf(markdownOf(t, cluster+"disk=4TB log.dirs=2 --with throughput=3x"), "Option")[2]
	each := numberIn(t, severalDisks.FindStringSubmatch(strings.TrimPrefix(row["Option"], "With this change: "))[2])
	assert.InDelta(t, 12*(each-2)*1e12/(1<<30)*0.08, numberIn(t, row["Extra per month"]), 1, "the price is that of the size which it names")
}

func TestALostBrokerInAReportNeedsAKnownReplicationFactor(t *testing.T) {
	t.Parallel()
	const cluster = "brokers=6 racks=3 disk=4TB disk.used=58% "
	assert.NotContains(t, markdownOf(t, "size "+cluster), "lost broker")
	assert.Contains(t, rowWith(t, markdownOf(t, "size replicas=3 "+cluster), "A lost broker"), "116 %") // the other broker of its rack gets it all
	assert.NotContains(t, markdownOf(t, "compare "+cluster+"--with disk=4.4TB"), "failed broker")
	assert.Regexp(t, `failed broker.*\(10[56] %\)`, markdownOf(t, "compare replicas=3 "+cluster+"--with disk=4.4TB"))
	assert.NotContains(t, markdownOf(t, "compare replicas=3 "+cluster+"--with disk=6TB"), "failed broker")
}

func TestAReportFitsIntoATicket(t *testing.T) {
	t.Parallel()
	report := func(topics int) string {
		table := "topic,partitions,replicas,size,retention\n"
		for i := range topics {
			table += fmt.Sprintf("payments.settlement.events.v%d,6,3,%dGB,7d\n", i, 14_000/topics)
		}
		return markdownOf(t, "compare "+fileWith(t, "topics.csv", table)+" brokers=6 disk=4TB today=steady-state --with retention=10d disk=5TB")
	}
	few, some, many := report(3), report(4), report(400)
	assert.Equal(t, 3, strings.Count(few, "--add-config retention.ms=864000000"))
	assert.Regexp(t, "The change has 4 commands. `partsize export`.* Enlarge the disks first.", some)
	assert.Contains(t, some, "[Open this answer]")
	assert.Contains(t, many, "no link, because it would make the report too long")
	assert.LessOrEqual(t, utf8.RuneCountInString(many), 30_000)
}

func TestAReportOfAScanSaysWhenItsTimesStart(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"scan %s", "cluster %s", "compare %s --with disk=80GiB"} {
		assert.Contains(t, markdownOf(t, fmt.Sprintf(line, repository+"/docs/examples/kafka-2.txt")), "Written on 2027-01-01. The cluster was scanned on 2026-10-13", line)
	}
}

func TestAReportTellsItsAuthorHowToRemoveItsCondition(t *testing.T) {
	t.Parallel()
	const change = "compare brokers=6 disk=4TB replicas=3 disk.used=60% --format md --with disk=6TB"
	_, report, stderr := runIn(t, strings.Fields(change)...)
	assert.Contains(t, report, "if today's usage has stopped growing")
	assert.Contains(t, stderr, "today=steady-state")
	_, _, stderr = runIn(t, strings.Fields(strings.Replace(change, "--with", "today=steady-state --with", 1))...)
	assert.Empty(t, stderr)
}

func TestGuardsAnUndoWarnsOfALossUnlessTodaysRetentionIsKnownToBeLonger(t *testing.T) {
	t.Parallel()
	topics := fileWith(t, "topics.txt", "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n")
	const loses = "this deletes any records that only the new value keeps"
	for today, caution := range map[string]string{"orders:retention=7d": "deleted records do not return", "orders:retention=1h": loses, "": loses} {
		_, _, stderr := runIn(t, strings.Fields("export "+topics+" "+today+" --with orders:retention=1d")...)
		assert.Regexp(t, `To restore the old setting \(`+caution+`\): .* --delete-config retention\.ms`, stderr, today)
	}
}
