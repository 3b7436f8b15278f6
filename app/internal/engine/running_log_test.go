package engine_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
)

// openTopic opens the log of a topic of the running cluster.
func (p *page) openTopic(name string) {
	p.Open(p.Running.ScannedAddress(0))
	require.True(p.t, p.Handover.LoadScannedTopic())
	p.Open(p.Running.ScannedAddress(slices.Index(p.Partition.Topic.Names, name)))
	require.True(p.t, p.Handover.LoadScannedTopic())
}

func (p *page) scannedLog() (*view.Log, map[string]string) {
	withFiles := func(r *view.Request) { *r = p.Handover.WithScannedLog(*r) }
	parts := map[string]string{}
	for id, markup := range get(p, view.FramePanel, withFiles).Parts {
		parts[id] = plain(view.Plain(regexp.MustCompile(`<[^>]+>`).ReplaceAllString(markup, "")))
	}
	return get(p, view.LogPanel, withFiles), parts
}

func TestEveryScannedTopicOpensItsLog(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	p := open(t, "v=1&view=running")
	p.openTopic("audit")
	for _, name := range p.Partition.Topic.Names {
		p.openTopic(name)
		p.Partition.SetTry("segment.ms", "1h")
		log, parts := p.scannedLog()
		assert.Contains(t, log.Note, "Partition "+name+"-")
		assert.Equal(t, "now", parts[view.PartClock], name)
		assert.Contains(t, parts[view.PartTryTotal], strings.Split(parts[view.PartTodayTotal], ",")[0], name)
		assert.NotContains(t, p.Address(), name)
	}
}

func TestAFutureTimestampHoldsBackLaterSegments(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	p := open(t, "v=1&view=running")
	p.openTopic("audit")
	log, parts := p.scannedLog()
	assert.Contains(t, plain(log.Finding.Headline), "future timestamp")
	assert.Contains(t, parts[view.PartWhy], "holds back all later segments")
	assert.Regexp(t, `^135 GiB`, parts[view.PartTodayTotal])

	p.Partition.SetTry("retention.ms", "1h")
	log, parts = p.scannedLog()
	assert.Nil(t, log.Try.Figures, "the finding stays the headline")
	assert.NotContains(t, parts[view.PartTryTotal], "falls")
	p.Partition.SetTry("retention.ms", "")
	p.Partition.SetTry("retention.bytes", "20GiB")
	_, parts = p.scannedLog()
	assert.Regexp(t, `falls to 2[01]\.\d GiB`, parts[view.PartTryTotal])
}

const oneListing = `total 1331300
-rw-r--r-- 1 kafka kafka 524288000 2026-03-02 09:00 00000000000004000000.log
-rw-r--r-- 1 kafka kafka 209715200 2026-03-03 09:00 00000000000004500000.log
-rw-r--r-- 1 kafka kafka 524288000 2026-03-05 09:00 00000000000004700000.log
-rw-r--r-- 1 kafka kafka 104857600 2026-03-05 21:00 00000000000005200000.log
`

func TestAListingShowsItsOwnSegments(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"", "$ ls -l /data/orders-3\n"} {
		p := open(t, "v=1&view=running")
		files := []view.File{{Data: []byte(command + oneListing)}}
		require.True(t, view.ListsSegments(files))
		p.Running.Open(files)
		require.True(t, scanned(p, view.SizesPanel).OnePartition)
		p.openTopic("orders")
		log, parts := p.scannedLog()
		assert.Equal(t, "unknown", log.Finding.Status)
		assert.Regexp(t, `500 MiB.*4000000.log.*200 MiB.*4500000.log.*500 MiB`, parts[view.PartToday])
		assert.Contains(t, parts[view.PartWhy], "do not show the topic")
		for retention, want := range map[string]string{"4d": "stays for another 12 h", "1d": "its deletions cannot be predicted"} {
			p.Set("retention.ms", retention)
			log, parts = p.scannedLog()
			assert.Equal(t, retention == "1d", log.Finding != nil, "the headline must not call an overdue segment expected")
			assert.Contains(t, parts[view.PartWhy], want)
		}

		again := open(t, p.Address())
		assert.True(t, again.ShowsRunning() && again.Running.Forgotten)
		assert.Empty(t, again.Running.Files, "the example must not take their place")
	}
}

func TestAChangeOfAStoredLinkIsTriedAtItsCursor(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&produce=1MiB/s&horizon=2d&at=1d&change=retention.ms%3D1h")
	_, parts := p.scannedLog()
	assert.Regexp(t, `^84\.\d GiB in 85 segments; falls to 4\.\d+ GiB in 1 min 30 s`, parts[view.PartTryTotal])
}

func TestNoAgeIsInventedForFilesWithoutOne(t *testing.T) {
	t.Parallel()
	const sizes = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[{"partition":"orders-0","size":1363148800}]}]}]}`
	for text, want := range map[string]string{sizes: "1.27 GiB in 2 segments", regexp.MustCompile(`03-.. ..:00`).ReplaceAllString(oneListing, "03-05 09:00"): "1.27 GiB in 4 segments"} {
		p := open(t, "v=1&view=running")
		p.Running.Open([]view.File{{Data: []byte(text)}})
		p.openTopic("orders")
		_, parts := p.scannedLog()
		assert.Equal(t, want, parts[view.PartTodayTotal])
		assert.Empty(t, p.Text("oldest.record"))
	}
}

func TestALimitAboveTheDefaultDeletesRecordsOfAListing(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&view=running")
	p.Running.Open([]view.File{{Data: []byte(strings.Replace(oneListing, "03-02", "02-20", 1))}})
	p.openTopic("orders")
	p.Partition.SetTry("retention.ms", "8d")
	log, parts := p.scannedLog()
	assert.True(t, log.Try.LosesData)
	assert.Contains(t, parts[view.PartTryTotal], "the next retention check leaves 800 MiB")
}

func TestAPlannedRetentionIsTriedOnTheMeasuredLog(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&view=sizing&topic.size=20GB&measured.retention.ms=7d&retention.ms=2d").logOf(0)
	assert.Equal(t, "7d", p.Text("retention.ms"))
	assert.True(t, get(p, view.LogPanel).Try.LosesData)
}
