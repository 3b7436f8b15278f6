package answer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

const sixtyPercent = "brokers=6 disk=2TB disk.used=60% "

func TestBeforeIsTheTypedUsageForEveryChange(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(3, 1))
	shapes := []string{"", "volumes=3", "racks=3", "overhead=10%", "segment.bytes=100MB", "a:topic.size=20GB a:segment.bytes=100MB", "a:throughput=1kB/s"}
	for draw := range testsize.Pick(len(shapes), 4*len(shapes)) {
		brokers, used, shape := 4+r.IntN(12), float64(20+r.IntN(35)), shapes[draw%len(shapes)]
		today := fmt.Sprintf("brokers=%d disk=%dGB disk.used=%g%% replicas=2 retention=4d %s", brokers, 200<<r.IntN(6), used, shape)
		changes := []struct {
			settings string
			factor   float64
		}{
			{"throughput=1.25x", 1.25}, {"retention=2d", 0.5}, {"retention=5d", 1.25}, {"replicas=3", 1.5}, {"b:throughput=1B/s b:partitions=24", 1},
			{fmt.Sprintf("brokers=%d", brokers+1), float64(brokers) / float64(brokers+1)},
			{fmt.Sprintf("brokers=%d", brokers-1), float64(brokers) / float64(brokers-1)},
			{"survive=broker", float64(brokers) / float64(brokers-1)},
		}
		switch shape {
		case "racks=3": // the racks decide which brokers share the data
			changes = changes[:5]
		case "volumes=3": // Kafka fills the volumes of a replaced broker unevenly
			changes = changes[:7]
		}
		c := changes[r.IntN(len(changes))]
		b := change(t, today, c.settings)
		percent := func(label string) float64 {
			bar := barOf(t, b, label)
			return 100 * float64(bar.Peak) / float64(bar.Size)
		}
		assert.InDelta(t, used, percent("Before"), 1, "%s --with %s", today, c.settings)
		assert.InDelta(t, used*c.factor, percent("After"), 2, "%s --with %s", today, c.settings)
	}
}

func TestNothingDescribesTheUsageAsATopic(t *testing.T) {
	t.Parallel()
	const invented = `[Tt]he topic\s|topic:|topics? topic|topic-\d|\s\stopic +\d|without\sa\sname|oldest.record=\d|\d\d\s(partitions|replicas)|partitions=\d\d|retention.bytes=\d{4}`
	changes := []string{
		"b:throughput=9MB/s b:partitions=6", "retention=1d", "retention=20d", "throughput=2x", "brokers=4", "retention=-1", "replicas=4", "volumes=2",
		"segment.bytes=10MB", "retention.bytes=100GB", "survive=broker", "remote.storage.enable=true local.retention.ms=1d", "partitions=9",
	}
	r := rand.New(rand.NewPCG(4, 1))
	for _, more := range []string{"", "retention=3d", "retention=3d a:topic.size=1TB a:partitions=6 a:oldest.record=3d"} {
		settings := fmt.Sprintf("brokers=6 disk=2TB replicas=3 disk.used=%d%% %s", 70+r.IntN(20), more)
		today := answer.Load(answer.Input{Settings: pairs(settings)})
		check := func(a *answer.Answer) {
			var text strings.Builder
			require.NoError(t, a.Write(&text, answer.Text))
			assert.NotRegexp(t, invented, text.String())
		}
		questions := []answer.Question{answer.Cluster{}, answer.Size{For: sizing.Retention}, answer.Size{}, answer.Service{ID: "amazon-msk"}}
		for _, q := range questions[:testsize.Pick(1, len(questions))] {
			check(ask(t, today, q))
		}
		for _, with := range changes[:testsize.Pick(2, len(changes))] {
			changed := today.With(nil, pairs(with)...)
			a, err := answer.CompareClusters(t.Context(), today, changed)
			require.NoError(t, err, with)
			check(a)
			for _, format := range []export.Format{answer.KafkaTopics, export.Strimzi} {
				e, err := answer.ExportTopics(t.Context(), changed, nil, format)
				require.NoError(t, err, with)
				assert.NotRegexp(t, `(--topic|name:?) "?topic\b|--create[^#]*--topic a `, e.Text, with)
			}
		}
	}
}

func TestUsageIsTheTotalOfTodaysTopics(t *testing.T) {
	t.Parallel()
	const today = sixtyPercent + "replicas=3 "
	sheet := inventory.Source{Name: "a.csv", Data: []byte("topic,partitions,replicas,retention,size\na,6,3,2d,1036GB\n")}
	for _, b := range []answer.Brief{
		change(t, today+"a:throughput=2MB/s a:retention=2d", "a:retention=4d"),
		change(t, today+"a:topic.size=1036GB a:retention=2d", "a:retention=4d"),
		change(t, sixtyPercent, "a:retention=4d", sheet),
	} {
		assert.InEpsilon(t, 1.2e12+1036e9/6, float64(barOf(t, b, "After").Peak), 0.01, b.Question)
	}
	for settings, problem := range map[string]string{
		"a:topic.size=9TB":    `7.2\sTB in total, but the topics alone store 9\sTB`,
		"a:throughput=2MB/s":  "may or may not include topic a",
		"topic.size=1TB":      "names no topic",
		"today=still-growing": "use today=steady-state",
	} {
		_, err := answer.Ask(t.Context(), answer.Load(answer.Input{Settings: pairs(today + settings)}), answer.Cluster{})
		require.Error(t, err, settings)
		assert.Regexp(t, problem, strings.Join(strings.Fields(err.Error()), " "))
	}
}

func TestAnAssumedValueOfTodayIsNamedAndNeverOK(t *testing.T) {
	t.Parallel()
	for _, measured := range []string{"disk.used=40%", "topic.size=4800GB", "a:topic.size=4TB b:topic.size=800GB"} {
		for _, c := range []struct{ known, missing, change, named string }{
			{"replicas=3 partitions=60", "retention.ms=6d", "retention=5d", "retention"},
			{"replicas=3 partitions=60", "retention.ms=6d", "retention=7d", "retention"},
			{"replicas=3 partitions=60", "retention.ms=30d", "retention=31d", "retention"},
			{"retention=7d partitions=60", "replication.factor=2", "replicas=3", "replication"},
			{"retention=7d replicas=3 segment.bytes=128MiB", "partitions=60", "segment.bytes=1GiB", "partitions"},
			{"retention=7d replicas=3", "partitions=60", "retention.bytes=10GB", "partitions"},
		}[:testsize.Pick(1, 6)] {
			today := fmt.Sprintf("brokers=6 disk=2TB today=steady-state %s %s ", measured, c.known)
			question := today + "--with " + c.change
			key, _, _ := strings.Cut(c.missing, "=")
			b := change(t, today, c.change)
			assert.NotEqual(t, answer.StatusOK, b.Status, question)
			assert.Contains(t, b.Headline, c.named, question)
			assert.True(t, slices.ContainsFunc(b.Gaps, func(g answer.Gap) bool { return g.OfToday && strings.HasSuffix(g.Setting, key) }), question)
			assert.Equal(t, answer.StatusOK, change(t, today+c.missing, c.change).Status, question)
		}
	}
}

func TestAChangeNeedsOnlyTheValuesThatCanTurnIt(t *testing.T) {
	t.Parallel()
	const today, added = sixtyPercent + "today=steady-state ", "b:retention=3d b:partitions=6 b:throughput="
	for _, c := range []struct{ more, change, status, headline string }{
		{"", "throughput=1.2x", "ok", ""},
		{"", "brokers=5", "ok", ""},
		{"", added + "1MB/s", "ok", ""},
		{"", added + "4MB/s", "unknown", "replica"}, // 69 % with one replica, and 86 % with three
		{"", added + "8MB/s", "unknown", "replica"},
		{"replicas=3", added + "4MB/s", "tight", ""},
		{"replicas=3 disk.growth=15GB/d", added + "1MB/s", "fails", "full after 44"}, // 670 GB are left
		{"replicas=3 disk.growth=15GB/d", "brokers=12", "fails", "full after 18"},    // 1.4 TB at half the pace
		{"replicas=3 disk.growth=100MB/d", added + "1MB/s", "ok", ""},
	} {
		b := change(t, today+c.more, c.change)
		assert.Equal(t, c.status, b.Status, "%v: %s", c, b.Headline)
		assert.Contains(t, b.Headline, c.headline, c)
	}
}

func TestAPlanWithUsageHasTheFiguresOfCompare(t *testing.T) {
	t.Parallel()
	const cluster = sixtyPercent + "replication.factor=3 retention.ms=5d today=steady-state "
	const row, named = "a topic.produce=2MB/s partitions=6 retention.ms=2d ", "a:throughput=2MB/s a:partitions=6 a:retention=2d"
	for with, plan := range map[string]answer.Document{
		"a:retention=6d":                    typedPlan(cluster, row+"retention.ms=6d"),
		"throughput=1.5x":                   typedPlan(cluster+"throughput.factor=1.5x", row),
		"brokers=7":                         typedPlan(strings.Replace(cluster, "brokers=6", "brokers=7", 1), row),
		"retention=6d":                      typedPlan(strings.Replace(cluster, "5d", "6d", 1), row),
		"b:throughput=1MB/s b:partitions=6": typedPlan(cluster, row, "b topic.produce=1MB/s partitions=6"),
	} {
		plan.Baseline = new(typedPlan(cluster, row))
		want := change(t, cluster+named, with)
		saved, err := answer.DecodeDocument("plan.json", plan.Encode())
		require.NoError(t, err)
		written := answer.LinkOfDocument(plan)
		state, problems := link.Parse(link.Encode(slices.Concat(written.Options, written.Entered())))
		require.Empty(t, problems)
		for _, d := range []answer.Document{saved, answer.DocumentOfLink(state)} {
			got := askPlan(t, d).Brief()
			assert.Equal(t, want.Status, got.Status, with)
			assert.Equal(t, want.Transition, got.Transition, with)
		}
	}
}

func TestALostBrokerSpreadsTheUsageEvenly(t *testing.T) {
	t.Parallel()
	for _, replicas := range []string{"", "replicas=2", "replicas=3"} {
		lost := ask(t, answer.Load(answer.Input{Settings: pairs(sixtyPercent + replicas)}), answer.Cluster{}).Plan().Cases[1]
		assert.True(t, lost.Moves, replicas)
		assert.InEpsilon(t, 1.2e12*6/5, float64(lost.Disks[lost.Fullest].Peak), 0.01, replicas)
	}
}
