package main

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
)

func TestTheTitleOfAReportNamesThePurchase(t *testing.T) {
	t.Parallel()
	const today = "compare brokers=6 disk=2TB disk.used=70% retention=7d replicas=3 --format md --with "
	for change, want := range map[string]string{
		"disk=3TB":                                                       "disk size 2 TB → 3 TB",
		"retention=14d throughput=2x brokers=12":                         "throughput 1x → 2x, 12 brokers and 1 more change",
		"retention=6d restore=auto brokers=9 disk=3TB":                   "retention time 7 days → 6 days and back, 9 brokers, disks of 3 TB (deletes records)",
		"throughput=3x for=4d in=30d retention=3d restore=auto disk=3TB": "3 times the throughput for 4 days, disks of 3 TB and 1 more change (deletes records)",
	} {
		_, report, _ := runIn(t, strings.Fields(today+change)...)
		title, _, _ := strings.Cut(report, "\n")
		assert.Equal(t, "# Kafka storage: "+want, strings.ReplaceAll(title, "\u00a0", " "))
	}
}

func TestALongTitleKeepsItsEnd(t *testing.T) {
	t.Parallel()
	topic := strings.Repeat("orders.", 8) + "v1"
	for _, purchase := range []string{"", " disk=5TB"} {
		line := "compare brokers=6 disk=4TB replicas=3 disk.used=60% T:throughput=7MB/s T:retention=7d T:partitions=24 --format md " +
			"--with T:throughput=3x T:for=4d in=30d T:retention=3d restore=auto" + purchase
		_, report, _ := runIn(t, strings.Fields(strings.ReplaceAll(line, "T:", topic+":"))...)
		title, _, _ := strings.Cut(report, "\n")
		assert.Regexp(t, `and \d more changes? \(deletes records\)$`, title)
		assert.Equal(t, purchase != "", strings.Contains(title, "disks of 5"), title)
		assert.LessOrEqual(t, utf8.RuneCountInString(title), len("# ")+100, title)
	}
}
