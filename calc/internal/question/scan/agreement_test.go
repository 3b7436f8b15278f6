package scan_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// textOf returns the text of another question's answer for a snapshot, or its error.
func textOf(t *testing.T, c *cluster, q answer.Question, settings ...string) string {
	a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}, settings...), q)
	if err != nil {
		return err.Error()
	}
	var b bytes.Buffer
	require.NoError(t, a.Write(&b, answer.Text))
	return strings.Join(strings.Fields(a.Summary+" "+b.String()), " ")
}

// A young topic holds 1 of 7 days, so its size alone would suggest a seventh of its throughput.
func TestAllQuestionsAgreeOnASizeWithoutARate(t *testing.T) {
	young := topic{name: "t", rate: 1e5, age: day, young: true, edit: func(p *snapshot.Partition) {
		for i := range p.Readings {
			p.Readings[i].Bytes = snapshot.None
		}
	}}
	c := newCluster(1, 1, TiB).add(young)
	r := c.scan(t)
	assert.Equal(t, "size", *r.Topics[0].Source)
	assert.EqualValues(t, 1e5, *r.Topics[0].Produce)
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
		a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), q)
		require.NoError(t, err)
		assert.InEpsilon(t, int64(*r.LogDirs[0].Peak), int64(a.Fullest.Peak), 0.02, "%T", q)
	}

	young.edit = func(p *snapshot.Partition) { p.Readings, p.Lookups, p.Newest = nil, nil, nil }
	c = newCluster(1, 1, TiB).add(young)
	assert.Nil(t, c.scan(t).Topics[0].Produce)
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{}} {
		assert.Contains(t, textOf(t, c, q), "the scan did not see how old its records are", "%T", q)
		assert.NotContains(t, textOf(t, c, q, "t:oldest.record=1d"), "the scan did not see", "%T", q)
	}
}

func TestOtherQuestionsFindNoFaultInAHealthyTopic(t *testing.T) {
	for name, healthy := range map[string]topic{
		"idle": {age: day, edit: silentFor(3 * day)},
		"the traffic has dropped": {age: 29 * day, config: "retention.ms=30d", history: true, edit: func(p *snapshot.Partition) {
			for i := 1; i < len(p.Lookups); i++ {
				p.Lookups[i].Offset += (p.Readings[0].End - p.Lookups[i].Offset) / 4 * 3
			}
		}},
	} {
		healthy.name, healthy.rate, healthy.young = "t", 1e5, true
		c := newCluster(1, 1, TiB).add(healthy)
		r := c.scan(t)
		assert.Empty(t, found(r), name)
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{}} {
			assert.NotRegexp(t, `settings explain|empty partition`, textOf(t, c, q), "%s: %T", name, q)
		}
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
			a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), q)
			require.NoError(t, err)
			assert.GreaterOrEqual(t, a.Fullest.Peak, *r.LogDirs[0].Used, "%s: %T", name, q)
		}
	}
}

// Every question about a snapshot has the scan's peak, with its faults and its other data, unless a log settles later.
func TestAllQuestionsContinueTheSameLogs(t *testing.T) {
	testsize.Slow(t)
	for name, c := range map[string]topic{
		"a rise":                  {age: 7 * day, history: true, edit: risen(6*hour, 3)},
		"a stored timestamp":      {age: 5 * day, config: "retention.ms=1d message.timestamp.type=LogAppendTime", edit: futureRecord(900 * day)},
		"a purged topic":          {age: 20 * units.Second, config: "retention.ms=-1 segment.bytes=50MiB"},
		"before its compaction":   {age: hour, config: "cleanup.policy=compact", young: true},
		"a retention beyond 30 d": {age: 2 * day, config: "retention.ms=90d", young: true, history: true},
	} {
		c.name, c.rate = "t", 1e6
		cluster := newCluster(1, 1, 100*TiB).add(c)
		cluster.outside[[2]int32{1, 0}] = 30 * GiB
		want := *cluster.scan(t).LogDirs[0].VolumePeak
		s := load([]inventory.Source{cluster.file()})
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{}, answer.Compare{With: s}} {
			a, err := answer.Ask(t.Context(), s, q)
			require.NoError(t, err, "%s: %T", name, q)
			if name == "a retention beyond 30 d" {
				assert.InEpsilon(t, 90*86_400*1e6, int64(a.Fullest.Peak), 0.02, "every question goes on to the steady state")
			} else {
				assert.InEpsilon(t, int64(want), int64(a.Fullest.Peak), 0.002, "%s: %T", name, q)
			}
			said := a.Brief().Headline
			if _, isChange := q.(answer.Compare); isChange { // its headline is about the change
				said = a.Brief().Cause
			}
			assert.Equal(t, name == "a stored timestamp", strings.Contains(said, "future timestamp"), "%s: %T: %s", name, q, said)
		}
	}
}

func TestOtherQuestionsFailAtTheUpperEndAsAScanDoes(t *testing.T) {
	// Without a history, the throughput may be 20 % higher. At the mean, the log peaks at 90 %.
	c := newCluster(1, 1, 8*86_400e6).add(topic{name: "t", rate: 1e6, age: 2 * hour, young: true})
	require.Equal(t, scan.MayFill, c.scan(t).LogDirs[0].Verdict)
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
		a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), q)
		require.NoError(t, err)
		assert.Equal(t, "fails", a.Brief().Status, "%T", q)
		assert.Contains(t, a.Brief().Question, "upper end", "%T", q)
	}
}
