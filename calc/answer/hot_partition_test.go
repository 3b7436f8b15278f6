package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

// logDirsOfOrders returns the output of kafka-log-dirs.sh for brokers that each have one partition of some gigabytes.
func logDirsOfOrders(gigabytes ...int) string {
	var brokers []string
	for i, size := range gigabytes {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/d","error":null,"partitions":[`+
			`{"partition":"orders-%d","size":%d000000000,"offsetLag":0,"isFuture":false}]}]}`, i+1, i, size))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}"
}

func ordersKeptFor(partitions, days int, config string) string {
	return manifest("orders", fmt.Sprintf("partitions: %d, replicas: 1, config: {retention.ms: %d%s}", partitions, days*86_400_000, config))
}

func changeOf(before, after string) answer.Diff {
	return answer.Diff{Before: []inventory.Source{{Name: "old", Data: []byte(before)}}, After: []inventory.Source{{Name: "new", Data: []byte(after)}}}
}

func TestAnEvenSpreadDoesNotHideAMeasuredHotPartition(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	today := ordersKeptFor(3, 1, "")
	const longer = " partitions=6 retention.ms=3d"
	for name, askWith := range map[string]func(settings, sizes string) *answer.Answer{
		"before": func(settings, sizes string) *answer.Answer {
			return ask(t, loadAny(settings, sizes), changeOf(today, ordersKeptFor(6, 3, "")))
		},
		"before, with a throughput": func(settings, sizes string) *answer.Answer {
			return ask(t, loadAny(settings+" topic.produce=7.6MB/s", sizes), changeOf(today, ordersKeptFor(3, 3, "")))
		},
		"with": func(settings, sizes string) *answer.Answer {
			s := loadAny(settings, today, sizes)
			return ask(t, s, answer.Compare{With: s.With(nil, pairs(longer)...)})
		},
		"cluster": func(settings, sizes string) *answer.Answer {
			return ask(t, loadAny(settings+longer, today, sizes), answer.Cluster{})
		},
		"check": func(settings, sizes string) *answer.Answer {
			return ask(t, loadAny(settings+longer, today, sizes), answer.Service{ID: "apache-kafka"})
		},
		"simulate, with a throughput": func(settings, sizes string) *answer.Answer {
			return ask(t, loadAny(settings+" topic.produce=7.6MB/s retention.ms=3d", today, sizes), answer.Partition{})
		},
	} {
		hot := logDirsOfOrders(600, 30, 30)
		b := askWith("oldest.record=1d disk=1.5TB", hot).Brief()
		assert.Equal(t, "unknown", b.Status, name)
		assert.Regexp(t, `peaks at 1[12]\d %.*hot partitions`, b.Headline, name)
		assert.Equal(t, "ok", askWith("oldest.record=1d disk=1.5TB "+b.Gaps[0].Next, hot).Brief().Status, name)
		assert.Equal(t, "ok", askWith("oldest.record=1d disk=3TB", hot).Brief().Status, "%s: the hot partition fits", name)
		assert.Equal(t, "ok", askWith("oldest.record=1d disk=1.5TB", logDirsOfOrders(230, 220, 210)).Brief().Status, "%s: none is hot", name)
	}
}

func TestASolvedDiskIsDoubtedOnlyIfAHotPartitionFillsIt(t *testing.T) {
	t.Parallel()
	briefOf := func(gigabytes ...int) answer.Brief {
		s := loadAny("oldest.record=1d topic.produce=7.6MB/s retention.ms=3d", ordersKeptFor(3, 1, ""), logDirsOfOrders(gigabytes...))
		return ask(t, s, answer.Size{}).Brief()
	}
	assert.Equal(t, "ok", briefOf(250, 205, 205).Status)
	hot := briefOf(600, 30, 30)
	assert.Equal(t, "unknown", hot.Status)
	assert.Contains(t, strings.Join(hot.Findings, " "), "With an even spread, each broker needs")
}

func TestGuardsAScannedHotPartitionStaysHot(t *testing.T) {
	t.Parallel()
	var partitions []string
	for n, bytes := range []int64{36e9, 36e7, 36e7} { // written within the last hour, in records of 1 kB
		end := bytes / 1000
		partitions = append(partitions, fmt.Sprintf(`{"id":%d,"leader":%[1]d,"replicas":[%[1]d],"isr":[%[1]d],"readings":[[1791900590000,0,%[4]d,%[4]d,%[4]d000],[1791900600000,0,%[2]d,%[2]d,%[3]d]],`+
			`"max_timestamp":[%[5]d,1791900600000],"lookups":[[0,0,1791897000000]],"logs":[{"broker":%[1]d,"bytes":%[3]d}]}`, n, end, bytes, end-end/360, end-1))
	}
	var brokers []string
	for id := range 3 {
		brokers = append(brokers, fmt.Sprintf(`{"id":%d,"state":"running","log_dirs":[{"path":"/d"}]}`, id))
	}
	snapshot := fmt.Sprintf(`{"format":"partsize-snapshot/1","taken_at_ms":1791900600000,"brokers":[%s],"topics":[{"name":"a","partition_count":3,"config":{"retention.ms":"3600000"},"partitions":[%s]}]}`,
		strings.Join(brokers, ","), strings.Join(partitions, ","))
	version := func(partitions, hours int) string {
		return manifest("a", fmt.Sprintf("partitions: %d, replicas: 1, config: {retention.ms: %d}", partitions, hours*3_600_000))
	}
	for settings, isOpen := range map[string]bool{"disk=120GiB": true, "disk=120GiB a:skew=even": false} {
		s := loadAny(settings, snapshot)
		for _, q := range []answer.Question{changeOf(version(3, 1), version(6, 4)), answer.Compare{With: s.With(nil, pairs("a:partitions=6 a:retention.ms=4h")...)}} {
			gaps := fmt.Sprint(ask(t, s, q).Brief().Gaps)
			assert.Equal(t, isOpen, strings.Contains(gaps, "a:skew=even"), "%T %s: %s", q, settings, gaps)
		}
	}
}
