package kafkaconf

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const startupDump = `[2026-04-14 09:00:01,512] INFO KafkaConfig values: 
	authorizer.class.name = 
	log.cleanup.policy = [compact, delete]
	log.retention.hours = 36
	log.retention.ms = null
	ssl.key.password = [hidden]
	log.segment.bytes = 536870912
 (kafka.server.KafkaConfig)
`

func TestStartupDump(t *testing.T) {
	t.Parallel()
	prefixed := func(prefix string) string { return prefix + strings.ReplaceAll(startupDump, "\n", "\n"+prefix) }
	_, excerpt, _ := strings.Cut(startupDump, "\n")
	for name, text := range map[string]string{
		"plain":       startupDump,
		"excerpt":     excerpt,
		"Compose":     prefixed("\x1b[36mkafka-1  |\x1b[0m "),
		"journal":     prefixed("Apr 14 09:00:01 host kafka-server-start.sh[12]: "),
		"JSON":        fmt.Sprintf(`{"level":"INFO","message":%q}`, startupDump),
		"one line":    strings.Join(strings.Fields(startupDump), " "),
		"with client": startupDump + "[2026-04-14 09:00:02,000] INFO ProducerConfig values: \n\tcompression.type = none\n",
		"restarted":   startupDump + startupDump,
	} {
		r := parseText(t, text)
		assert.Equal(t, FormatBrokerLog, r.Format, name)
		assert.Equal(t, "log.cleanup.policy=compact,delete log.retention.hours=36 log.segment.bytes=536870912", listing(r.Read.Broker), name)
		assert.Empty(t, r.Warnings, name)
	}
	r := parseText(t, strings.Replace(startupDump, "36", "12", 1)+startupDump+"\tconfluent.tier.enable = true\nINFO Kafka version: 3.9.1 (x)\n")
	assert.Equal(t, "129600000", r.Read.Effective["retention.ms"].String())
	assert.Contains(t, texts(r.Warnings), "line 4: log.retention.hours='12' is not applied")
	assert.Contains(t, texts(r.Warnings), "confluent.tier.enable is not applied")
	assert.Equal(t, "3.9.1", r.KafkaVersion)
}

func TestSegmentEvents(t *testing.T) {
	t.Parallel()
	const head = "[2026-04-14 09:05:30,201] INFO [Log partition=a-b-3, dir=/d] "
	r := parseText(t, head+strings.Join([]string{
		"Rolled new log segment at offset 900 in 3 ms. (kafka.log.Log)",
		"Deleting segment LogSegment(baseOffset=0, size=11, lastModifiedTime=1) due to log retention time 7200000ms breach",
		"Deleting segment files LogSegment(baseOffset=0, size=11, lastModifiedTime=1)",
		"Deleting segment LogSegment(baseOffset=10, size=12, lastModifiedTime=1) due to local log retention size 5000 breach. Local log size",
		"Deleting segments due to log start offset 40 breach: LogSegment(baseOffset=20, size=13, x),LogSegment(baseOffset=30, size=14, x)",
		"Found deletable segments with base offsets [40] due to retention size in bytes 6000 breach",
		"Scheduling log segment [baseOffset 40, size 15] for deletion.",
		"Loading producer state till offset 0",
	}, "\n"+head)+"\nINFO Created log for partition c-0 in /d/c-0 with properties {cleanup.policy=\"compact,delete\", segment.ms=5} (kafka.log.LogManager)")
	assert.Empty(t, r.Warnings)
	size := int64(11)
	assert.Equal(t, SegmentEvent{
		Line: 2, Time: "2026-04-14 09:05:30,201", Kind: "delete", Topic: "a-b", Partition: 3, Dir: "/d", Size: &size, Reason: "retention.ms",
	}, r.Read.Events[1])
	var got []string
	for _, e := range r.Read.Events[2:] {
		got = append(got, fmt.Sprintf("%d %d %s", e.BaseOffset, *e.Size, e.Reason))
	}
	assert.Equal(t, []string{"10 12 local.retention.bytes", "20 13 log.start.offset", "30 14 log.start.offset", "40 15 retention.bytes"}, got)
	assert.Equal(t, "roll 900", fmt.Sprintf("%s %d", r.Read.Events[0].Kind, r.Read.Events[0].BaseOffset))
	require.Len(t, r.Read.Topics, 2)
	assert.Equal(t, "local.retention.bytes=5000 remote.storage.enable=true retention.bytes=6000 retention.ms=7200000", listing(r.Read.Topics[0].Config))
	assert.Equal(t, "cleanup.policy=compact,delete segment.ms=5", listing(r.Read.Topics[1].Config))
}

func TestDeletionIsListedOnce(t *testing.T) {
	t.Parallel()
	const segment = "LogSegment(baseOffset=0, size=1037120, lastModifiedTime=1776124800000)"
	for dir, partitionDir := range map[string]string{"/data": "/data/orders-0", `C:\data`: `C:\data\orders-0`, "/old": "/old"} {
		r, err := Parse([]byte("INFO [UnifiedLog partition=orders-0, dir="+dir+"] Deleting segment "+segment+" due to log retention time 10000ms breach\n"+
			"INFO [LocalLog partition=orders-0, dir="+partitionDir+"] Deleting segment files "+segment+"\n"), Options{})
		require.NoError(t, err)
		require.Len(t, r.Read.Events, 1, dir)
		assert.Equal(t, dir, r.Read.Events[0].Dir)
	}
}

func TestDumpsOfSeveralBrokers(t *testing.T) {
	t.Parallel()
	dump := func(id int, role string, hours int, ms string) string {
		return fmt.Sprintf("[2026-04-14 09:00:01,512] INFO KafkaConfig values: \n\tlog.retention.hours = %d\n\tlog.retention.ms = %s\n"+
			"\tnode.id = %d\n\tprocess.roles = [%s]\n", hours, ms, id, role)
	}
	month := dump(1, "broker", 720, "null")
	for name, test := range map[string]struct {
		next, retention string
		conflict        bool
	}{
		"shorter on another": {dump(2, "broker", 1, "null"), "3600000", true},
		"in another unit":    {dump(2, "broker", 720, "3600000"), "3600000", true},
		"longer on another":  {dump(2, "broker", 1000, "null"), "3600000000", false},
		"restarted":          {dump(1, "broker", 1, "null"), "3600000", false},
		"both restarted":     {dump(1, "broker", 1, "null") + dump(2, "broker", 1, "null"), "3600000", false},
		"controller":         {dump(9, "controller", 168, "null"), "2592000000", false},
	} {
		r := parseText(t, month+test.next)
		assert.Equal(t, test.retention, r.Read.Effective["retention.ms"].String(), name)
		assert.Equal(t, test.conflict, slices.ContainsFunc(r.Warnings, func(n Notice) bool { return n.Effect == Conflict }), name)
	}
}
