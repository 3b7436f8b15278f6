package answer_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// Each broker may upload 7 MB/s.
const slowUploads = "remote.storage.enable=true local.retention.ms=1h retention.ms=2d disk=1TB segment.bytes=50MB " +
	"remote.log.manager.copy.max.bytes.per.second=7000000 "

func TestTheUploadQuotaCountsAtTheSpecifiedTotal(t *testing.T) {
	t.Parallel()
	for total, want := range map[string]string{"9MB/s": "ok", "30MB/s": "unknown"} {
		s := loadAny(slowUploads+"brokers=3 orders:topic.produce=3MB/s cluster.produce="+total, ordersKeptFor(6, 1, ""))
		assert.Equal(t, want, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief().Status, total)
	}
}

func TestTheUploadQuotaCountsWithHotPartitions(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	briefOf := func(gigabytes ...int) answer.Brief {
		s := loadAny(slowUploads+"partitions=6 topic.produce=15MB/s", ordersKeptFor(3, 1, ""), logDirsOfOrders(gigabytes...))
		return ask(t, s, answer.Cluster{AnswerOnly: true}).Brief()
	}
	assert.Equal(t, "ok", briefOf(9, 9, 9).Status)
	hot := briefOf(19, 4, 4)
	assert.Equal(t, "unknown", hot.Status)
	assert.Contains(t, hot.Headline, "hot partitions")
}

func TestAnExportWarnsOfTheUploadQuota(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for rate, warns := range map[string]bool{"9MB/s": false, "30MB/s": true} {
		s := loadAny(slowUploads + "brokers=3 partitions=6 topic.produce=" + rate)
		o, err := answer.Export(context.Background(), answer.Change{After: s}, export.KafkaConfigs)
		require.NoError(t, err)
		assert.Equal(t, warns, strings.Contains(strings.Join(o.Warnings, " "), "so the disks fill up"), rate)
	}
}
