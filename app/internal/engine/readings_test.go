package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

func TestAPastedSeriesContinuesAfterItsEnd(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const plan = "partitions=1&replication.factor=3&brokers=3&disk=2TB&retention.ms="
	for _, series := range []string{
		"time,MB/s\n2026-04-14 00:00:00,10\n2026-04-14 12:00:00,10\n",
		"time,MB/s\n2026-04-14 00:00:00,20\n2026-04-14 12:00:00,0\n", // it ends at night
		"time,MB/s\n2026-04-14 00:00:00,0\n2026-04-14 12:00:00,20\n", // it ends at the peak
	} {
		for retention, want := range map[string]string{"7d": answer.StatusFails, "1d": answer.StatusOK} {
			p := open(t, plan+retention)
			assert.Contains(t, p.paste(series).Warnings[0], "its last day repeats")
			assert.Equal(t, want, get(open(t, p.Link()), view.BriefPanel).Status, p.Link())

			p = open(t, "view=cluster&c-source=scenario&"+plan+retention)
			read := p.readForPlan(series)
			p.Plan.AddTopics(p.Plan.PastedTopics(read, nil), p.Plan.PastedFields(read))
			require.Contains(t, p.Link(), "produce.series")
			assert.Equal(t, want, p.plan().Status, p.Link())
			assert.Equal(t, want, open(t, p.Link()).plan().Status, p.Link())
		}
	}
}

func TestAPastedSeriesRepeatsForAnyLaterRetention(t *testing.T) {
	t.Parallel()
	// 100 days at the average are 864 GB, and twice that at the last rate.
	for disk, want := range map[string]string{"800GB": answer.StatusFails, "1200GB": answer.StatusOK} {
		p := open(t, "partitions=1&replication.factor=3&brokers=3&retention.ms=1d&disk="+disk)
		p.paste("time,kB/s\n2026-04-14 00:00:00,0\n2026-04-14 12:00:00,200\n")
		p.Set("retention.ms", "100d")
		assert.Equal(t, want, get(open(t, p.Link()), view.BriefPanel).Status, p.Link())
	}
}

func TestAStoredLinkKeepsTheHorizonOfItsSeries(t *testing.T) {
	t.Parallel()
	p := open(t, "partitions=1&replication.factor=3&brokers=3&disk=2TB&retention.ms=7d&produce.series=0:10MB/s,12h:10MB/s&horizon=1d")
	assert.Equal(t, answer.StatusOK, get(p, view.BriefPanel).Status)
}

func TestAProductInTheDiskFieldIsNotOneDisk(t *testing.T) {
	t.Parallel()
	const plan = "view=cluster&c-source=scenario&partitions=1&replication.factor=3&brokers=3&retention.ms=7d&topic.produce=2.3MB/s"
	for dirs, want := range map[string]string{"1": answer.StatusUnknown, "2": answer.StatusUnknown, "4": answer.StatusFails} {
		p := open(t, plan)
		p.Plan.Enter(view.LogDirs, dirs)
		p.Plan.Enter("disk", "4x1TB")
		assert.Equal(t, want, p.plan().Status, dirs)
		assert.Equal(t, want, open(t, p.Link()).plan().Status, p.Link())
	}
}
