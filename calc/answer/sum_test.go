package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

func TestTheScreenHasThePlansSum(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, c := range []struct {
		settings string
		question answer.Question
		want     []string // the first lines
	}{
		{"topic.produce=20000/s record.value=500 topic.peak=60000/s topic.peak.hours=4 brokers=6", answer.Size{},
			[]string{"topic 18.14 TB", "Daily peak 6.05 TB", "Record overhead 0.53 TB", "Average per disk 4.12 TB"}},
		{"topic.produce=100/s record.value=100 retention.ms=90d brokers=3", answer.Size{}, []string{"topic 233.28 GB", "Record overhead 163.30 GB"}},
		{"topic.produce=1000/s record.value=1kB compression.ratio=4:1 brokers=3", answer.Size{}, []string{"topic 453.60 GB"}},
		{"topic.produce=1MB/s retention.bytes=10GB brokers=3", answer.Size{}, []string{"topic 180.00 GB"}},
		{"topic.produce=10MB/s disk=8TB", answer.Size{}, []string{"topic 18.14 TB"}},
		{"topic.produce=10MB/s disk=8TB brokers=6 survive=broker", answer.Cluster{}, []string{"topic 18.14 TB", "Average per disk 3.02 TB"}},
		{"topic.produce=15MB/s disk=8TB brokers=6 produce.growth=5% horizon=1y", answer.Cluster{SameBrokers: true},
			[]string{"topic 27.22 TB", "Average per disk 4.54 TB", "Growth 3.63 TB"}},
		{"topic.produce=1MB/s remote.storage.enable=true local.retention.ms=1d brokers=3", answer.Size{}, []string{"topic 259.20 GB"}},
	} {
		a := ask(t, load(c.settings+" partitions=6 replication.factor=3"), c.question)
		var screen strings.Builder
		assert.NoError(t, answer.Terminal{}.Write(&screen, a))
		for i, line := range a.Plan().Breakdown {
			if i < len(c.want) {
				assert.Equal(t, c.want[i], line.Label+" "+line.Value, c.settings)
			}
			if line.Kind != "peak" && line.Kind != "writes" && !strings.HasPrefix(line.Value, "0.00") {
				assert.Contains(t, screen.String(), line.Value, c.settings)
			}
		}
	}
}

func TestEveryQuestionHasTheUnitsOfTheThroughput(t *testing.T) {
	t.Parallel()
	for rate, unit := range map[string]string{"1MB/s": "GB", "80GB/d": "GB", "1000/s": "GB", "1MiB/s": "GiB"} {
		s := load("topic.produce=" + rate + " retention.ms=1d partitions=3 replication.factor=3 brokers=3")
		for _, q := range []answer.Question{
			answer.Size{}, answer.Partition{}, answer.Cluster{}, answer.Service{ID: "apache-kafka"},
			answer.Compare{With: s.With(nil, pairs("retention.ms=2d")...)},
		} {
			assert.Contains(t, ask(t, s, q).Brief().Headline, " "+unit, "%s %T", rate, q)
		}
	}
}

func TestTheLineBelowTheHeadlineShowsWhatWasUnderstood(t *testing.T) {
	t.Parallel()
	s := load("topic.produce=2000000/d record.value=500 compression.ratio=0.25 topic.peak=100/s topic.peak.hours=1.5 retention.ms=48h brokers=1 max.disk.usage=70%")
	assert.Equal(t, "2 million records/d of 500 B each on average, compressed 4:1, a peak of 100 records/s for 1 hour 30 minutes a day, 2 days of retention, "+
		"1 partition × 1 replica, on 1 broker; disks at most 70 % full", ask(t, s, answer.Size{}).Brief().Question)
}
