package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

// datedJSON has the fields of any answer that say whether and when a disk is full.
type datedJSON struct {
	Headline string
	Normal   *datedCase
	Failures []datedCase
	Disk     *struct {
		Full *units.Millis `json:"full_t_ms"`
	}
	Brief answer.Brief
}

type datedCase struct {
	WithinLimit bool `json:"within_limit"`
	Full        bool
}

func datesOf(t *testing.T, a *answer.Answer) (j datedJSON) {
	jsonOf(t, a, &j)
	return j
}

func TestTheDatesOfAGrowthAreNumbers(t *testing.T) {
	t.Parallel()
	// 600 GB are left below the limit, and 1,400 GB in all.
	j := datesOf(t, ask(t, load("brokers=6 disk=4TB disk.used=2.6TB disk.growth=15GB/day"), answer.Size{}))
	assert.InEpsilon(t, 1400./15, float64(j.Brief.Full.At)/float64(units.Day), 0.01)
	assert.InEpsilon(t, 600./15, float64(j.Brief.AboveLimit.At)/float64(units.Day), 0.01)
	assert.Equal(t, j.Brief.Headline, j.Headline)
	assert.Equal(t, &datedCase{Full: true}, j.Normal)
}

func TestADateIsNullIfNeverAndAbsentIfUnknown(t *testing.T) {
	t.Parallel()
	const topic = "brokers=3 replicas=3 partitions=3 retention=2d "
	for settings, want := range map[string]string{
		"disk=4TB throughput=2MB/s":                        `^null null$`,
		"disk=400GB throughput=2MB/s":                      `^null \d+$`,
		"disk=200GB throughput=2MB/s":                      `^\d+ \d+$`,
		"throughput=2MB/s":                                 `^ $`,
		"disk=4TB":                                         `^ $`,
		"disk=4TB throughput=2MB/s cleanup.policy=compact": `^ $`,
		"disk=600GB throughput=2MB/s brokers=4 partitions=4 survive=broker": `^null null$`,
		"disk=300GB throughput=2MB/s brokers=4 partitions=4 survive=broker": `^ \d+$`,
		"disk=4000TB throughput=2MB/s retention=forever":                    `^ $`,
	} {
		for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}} {
			var j struct{ Brief map[string]json.RawMessage }
			jsonOf(t, ask(t, load(topic+settings), q), &j)
			assert.Regexp(t, want, string(j.Brief["full_t_ms"])+" "+string(j.Brief["above_limit_t_ms"]), "%T %s", q, settings)
		}
	}
}

const spokenTime = `((?:[\d.]+ (?:year|month|day|hour|minute|second)s? ?)+)`

var (
	statesFull  = regexp.MustCompile(`(?:full|blocks writes|may fill up) (?:after|within|in) (?:about )?` + spokenTime)
	statesAbove = regexp.MustCompile(`above (?:the \d+ % (?:usage )?limit|\d+ %) (?:after|in) ` + spokenTime)
)

// spokenRange returns the times that a date in a headline can stand for: it may be rounded to its last unit.
func spokenRange(t *testing.T, text string) (low, high float64) {
	units := map[string]units.Millis{"year": 365 * units.Day, "month": 30 * units.Day, "day": units.Day, "hour": units.Hour, "minute": units.Minute, "second": 1000}
	var sum, unit float64
	for words := strings.Fields(text); len(words) > 0; words = words[2:] {
		n, err := strconv.ParseFloat(words[0], 64)
		require.NoError(t, err)
		unit = float64(units[strings.TrimSuffix(words[1], "s")])
		sum += n * unit
	}
	return 0.98*sum - unit/2, 1.02*sum + unit
}

// drawDated returns a question about a new or a running cluster, which may grow, be at a service, or change.
func drawDated(t *testing.T, r *rand.Rand) (string, *answer.Answer) {
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	in := answer.Input{Service: pick("", "", "", "aiven", "msk")}
	today := "brokers=3 replicas=3 disk=1TB " + pick("", "", "", "max.disk.usage=70% ")
	change := pick("", "", "retention=6d", "throughput=1.5x", "throughput=3x for=2d", "disk=2TB")
	var q answer.Question = answer.Cluster{}
	if r.IntN(2) == 0 {
		today += fmt.Sprintf("partitions=6 retention=4d throughput=%dkB/s %s", 1000+r.IntN(3000), pick("", "", "produce.growth=5%", "topic.peak=5MB/s"))
		q = []answer.Question{q, answer.Partition{}}[r.IntN(2)]
	} else {
		today += fmt.Sprintf("disk.used=%d%% disk.growth=%dMB/day %s", 30+r.IntN(62), 100<<r.IntN(8), pick("retention=4d", "retention=4d oldest.record=4d"))
		q = []answer.Question{q, answer.Size{}}[r.IntN(2)]
		if _, solves := q.(answer.Size); solves && change == "" {
			today, _, _ = strings.Cut(today, "retention")
		} else {
			q = answer.Cluster{}
		}
	}
	in.Settings = pairs(today)
	name, s := fmt.Sprintf("%T %s --service=%s --with %s", q, today, in.Service, change), answer.Load(in)
	if change == "" {
		return name, ask(t, s, q)
	}
	a, err := answer.CompareClusters(t.Context(), s, s.With(nil, pairs(change)...))
	require.NoError(t, err, name)
	return name, a
}

func TestTheDatesAgreeWithTheHeadlineAndTheOtherFields(t *testing.T) {
	t.Parallel()
	stated := 0
	for seed := range testsize.Pick(40, 300) {
		name, a := drawDated(t, rand.New(rand.NewPCG(189, uint64(seed))))
		j := datesOf(t, a)
		b := j.Brief
		about := fmt.Sprintf("%s\n%s: %s %v %v", name, b.Status, b.Headline, b.Full, b.AboveLimit)
		for pattern, date := range map[*regexp.Regexp]answer.Date{statesFull: b.Full, statesAbove: b.AboveLimit} {
			if said := pattern.FindStringSubmatch(b.Headline); said != nil {
				low, high := spokenRange(t, said[1])
				assert.True(t, date.IsKnown && low <= float64(date.At) && float64(date.At) <= high, about)
				stated++
			}
		}
		never := answer.Date{IsKnown: true, At: units.Never}
		isSoon := func(d answer.Date) bool { return d.IsKnown && d.At < 360*units.Day }
		assert.False(t, b.Full == never && b.Status != "ok" && b.Status != "tight", about)
		assert.False(t, b.AboveLimit == never && b.Status != "ok", about)
		assert.False(t, isSoon(b.Full) && (b.Status == "ok" || b.Status == "tight"), about)
		assert.False(t, isSoon(b.AboveLimit) && b.AboveLimit.At > 0 && b.Status == "ok", about)
		assert.False(t, b.Full.IsKnown && b.AboveLimit.IsKnown && b.AboveLimit.At > b.Full.At, about)
		if j.Normal != nil {
			assert.NotContains(t, j.Headline, "No solution", about)
			assert.Equal(t, isSoon(b.Full), j.Normal.Full, about)
			for _, c := range append(j.Failures, *j.Normal) {
				assert.False(t, isSoon(b.AboveLimit) && c.WithinLimit, about)
			}
		}
		if j.Disk != nil && j.Disk.Full != nil {
			assert.LessOrEqual(t, b.Full.At, *j.Disk.Full, about)
		}
		assert.Equal(t, a.Brief().Full, b.Full, about)
	}
	assert.Greater(t, stated, testsize.Pick(10, 75), "headlines with a date")
}
