package scan_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// expired empties a log, as retention does after a long pause.
func expired(p *snapshot.Partition) {
	end := p.Readings[2].End
	for i := range p.Readings {
		p.Readings[i] = snapshot.Reading{At: p.Readings[i].At, Start: end, End: end, Stable: end}
	}
	p.Lookups, p.Newest, p.Logs[0].Bytes = nil, nil, 0
}

// writtenAtSize gives the records of the scan's seconds another size.
func writtenAtSize(size units.Bytes) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		for i, last := 0, p.Readings[2]; i < 2; i++ {
			p.Readings[i].Bytes = last.Bytes - units.Bytes(last.End-p.Readings[i].End)*size
		}
	}
}

func (c *cluster) brief(t *testing.T, q answer.Question, settings ...string) answer.Brief {
	a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}, settings...), q)
	require.NoError(t, err)
	return a.Brief()
}

func TestUnseenTrafficIsBounded(t *testing.T) {
	const perDay = 86_400e6
	for name, c := range map[string]struct {
		topic
		tight, roomy units.Bytes // disks that the bound fills, and does not
		says         string
	}{
		"a retention of hours": {topic{age: 4*hour + units.Minute, config: "retention.ms=4h", history: true}, perDay, 2 * perDay, "less than a day"},
		"in a tiered topic":    {topic{age: 4 * hour, config: "remote.storage.enable=true local.retention.ms=4h"}, perDay, 4 * perDay, "less than a day"},
		"a rest":               {topic{age: 9 * hour, config: "retention.ms=2d", edit: silentFor(40 * hour)}, 2 * perDay, 6 * perDay, "nothing for 40 h"},
		"an empty log":         {topic{age: 2 * day, config: "retention.ms=1d", edit: expired}, perDay, 3 * perDay, "have expired"},
		"larger records":       {topic{age: 7 * day, history: true, edit: writtenAtSize(1200)}, 8 * perDay, 9 * perDay, "20 % larger"},
	} {
		c.name, c.rate = "t", 1e6
		tight := newCluster(1, 1, c.tight).add(c.topic)
		for _, q := range []answer.Question{answer.Scan{}, answer.Cluster{}} {
			b := tight.brief(t, q)
			assert.Equal(t, "unknown", b.Status, "%s: %T", name, q)
			assert.Contains(t, b.Cause, c.says, "%s: %T", name, q)
		}
		assert.Equal(t, scan.Fits, tight.scan(t, "t:topic.produce=0").LogDirs[0].Verdict, name)
		assert.Equal(t, scan.Fits, tight.scan(t, "horizon=1h").LogDirs[0].Verdict, name)
		assert.Equal(t, scan.Fits, newCluster(1, 1, c.roomy).add(c.topic).scan(t).LogDirs[0].Verdict, name)
	}
}

func TestWhatHidesNothing(t *testing.T) {
	for name, c := range map[string]topic{
		"retention.bytes caps the peak":    {age: 4 * hour, config: "retention.ms=4h retention.bytes=20GB", history: true},
		"a silence of over a week":         {age: 9 * hour, config: "retention.ms=30d", edit: silentFor(8 * day)},
		"a single load":                    {age: 9 * hour, config: "retention.ms=30d", young: true, edit: silentFor(day)},
		"empty for a retention of a week":  {age: 2 * day, edit: expired},
		"a few percent in the record size": {age: day, config: "retention.ms=1d", history: true, edit: writtenAtSize(1080)},
	} {
		c.name, c.rate = "t", 1e6
		assert.Equal(t, scan.Fits, newCluster(1, 1, 92e9).add(c).scan(t).LogDirs[0].Verdict, name)
	}
}

// The same 1 MB/s in other records fills no disk.
func TestRepackedRecordsAreNoRise(t *testing.T) {
	for _, c := range []struct {
		since units.Millis
		size  units.Bytes
	}{{6 * hour, 5 * recordBytes}, {day, recordBytes / 4}} {
		repack := func(p *snapshot.Partition) {
			from := p.Lookups[slices.IndexFunc(p.Lookups, func(l snapshot.Lookup) bool { return l.Time >= now-c.since })].Offset
			recount := func(o *units.Offset) { *o = min(*o, from) + max(*o-from, 0)*recordBytes/units.Offset(c.size) }
			for i := range p.Lookups {
				recount(&p.Lookups[i].Offset)
			}
			for i := range p.Readings {
				recount(&p.Readings[i].End)
				recount(&p.Readings[i].Stable)
			}
			recount(&p.Newest.Offset)
		}
		r := newCluster(1, 1, 8*86_400e6).add(topic{name: "t", rate: 1e6, age: 7 * day, history: true, edit: repack}).scan(t)
		assert.Equal(t, scan.Fits, r.LogDirs[0].Verdict, c.size)
		assert.InEpsilon(t, 1e6, *r.Topics[0].Produce, 0.02, c.size)
	}
}

// The log had a burst three days ago, so its next rise may end too. It gains 2 days per day, and has room for 3.5 more.
func TestRiseOfRestlessTrafficIsNoticedBeforeItAlarms(t *testing.T) {
	restless := func(age units.Millis) *cluster {
		return newCluster(1, 1, 11.5*86_400e6).add(topic{name: "orders", rate: 1e6, age: 7 * day, history: true, edit: func(p *snapshot.Partition) {
			risen(age, 3)(p)
			added := units.Offset(12 * 3600 * 1e6 / recordBytes)
			for i := range p.Lookups {
				if p.Lookups[i].Time < now-3*day {
					p.Lookups[i].Offset -= added
				}
				p.Lookups[i].Offset += added
			}
			for i := range p.Readings {
				r := &p.Readings[i]
				r.End, r.Stable, r.Bytes = r.End+added, r.End+added, r.Bytes+units.Bytes(added)*recordBytes
			}
			p.Newest.Offset, p.Logs[0].Bytes = p.Newest.Offset+added, p.Readings[2].Bytes
		}})
	}
	c := restless(6 * hour)
	d := c.scan(t).LogDirs[0]
	assert.Equal(t, scan.Fits, d.Verdict)
	require.NotNil(t, d.EarlyNotice)
	assert.Equal(t, scan.EarlyNotice{Topic: "orders", Change: scan.ChangeRise, FullIn: d.EarlyNotice.FullIn}, *d.EarlyNotice)
	assert.InEpsilon(t, int64(42*hour), int64(d.EarlyNotice.FullIn), 0.03)
	assert.Greater(t, slices.Max(d.Series.Lasting), *d.Capacity)
	b := c.brief(t, answer.Scan{})
	assert.Equal(t, "ok", b.Status)
	assert.Contains(t, b.Cause, "If the rise of orders lasts, /data/a on broker 1 is full in 4")

	d = restless(day).scan(t).LogDirs[0]
	require.Equal(t, scan.MayFill, d.Verdict)
	assert.Nil(t, d.EarlyNotice)
	assert.InEpsilon(t, int64(day), int64(*d.FullIn.Earliest), 0.03, "the time is that of a rise that lasts")
}
