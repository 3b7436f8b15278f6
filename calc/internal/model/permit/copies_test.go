package permit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/units"
)

// written returns the ledger with the guarded move, whose partition receives 1 MB/s on broker 1.
func written(edit change) *Ledger {
	g := newGuarded()
	g.Traffic = Traffic{Mean: 1e6, Peak: 1e6, Known: true, Leader: new(int32(1))}
	edit(g)
	l := g.ledger()
	l.Add(g.Move)
	return l
}

func staysOnItsBroker(g *guarded) { g.To[0] = on(1, "/b") }

func TestOnlyFollowersInSyncUseTheThrottle(t *testing.T) {
	for name, c := range map[string]struct {
		edit        change
		least, back units.ByteRate
	}{
		"all are in sync":      {func(*guarded) {}, 3e6, 3e6},
		"one lags":             {func(g *guarded) { g.OutOfSync = []int32{3} }, 2e6, 3e6},
		"the old one is lost":  {func(g *guarded) { g.broker(1).State = Down }, 2e6, 3e6},
		"a replica is added":   {func(g *guarded) { g.To = append(g.To, on(1, "/a"), on(5, "/a")) }, 4e6, 0},
		"it stays on a broker": {staysOnItsBroker, 1e6, 1e6},
		"the topic is new":     {func(g *guarded) { g.From = nil }, 0, 0},
	} {
		l := written(c.edit)
		assert.Equal(t, c.least, l.Load().Least(), name)
		assert.Equal(t, c.back, l.Back().Load().Least(), name)
	}
	assert.False(t, written(func(*guarded) {}).Back().Load().UnknownLeader)
	assert.True(t, written(func(g *guarded) { g.Leader = nil }).Load().UnknownLeader)
	assert.True(t, written(func(g *guarded) { g.broker(1).State = Down }).Load().UnknownLeader, "a lost leader sends nothing")
	g := newGuarded()
	assert.Equal(t, int32(2), *Traffic{Leader: new(int32(2))}.after(g.Move).Leader, "a leader that stays sends the copies back")
}

func TestPausedRetentionFillsADisk(t *testing.T) {
	const s = units.Second
	nearlyFull := func(g *guarded) { g.broker(1).Dirs[0].Used = 999 * gb }
	for name, c := range map[string]struct {
		edit           change
		forecast, want units.Millis
	}{
		"retention runs between brokers": {nearlyFull, units.Never, units.Never},
		"the source grows":               {all(staysOnItsBroker, nearlyFull), units.Never, 1000 * s},
		"also without a forecast":        {all(staysOnItsBroker, nearlyFull), throttle.NoForecast, 1000 * s},
		"and beside other topics":        {all(staysOnItsBroker, nearlyFull), 1000 * s, 500 * s},
		"the copy grows too":             {staysOnItsBroker, units.Never, 400_000 * s},
		"a disk of unknown size":         {all(staysOnItsBroker, func(g *guarded) { g.broker(1).Dirs[0].Size, g.broker(1).Dirs[1].Size = 0, 0 }), units.Day, units.Day},
		"nothing is written":             {all(staysOnItsBroker, nearlyFull, func(g *guarded) { g.Mean = 0 }), units.Day, units.Day},
	} {
		assert.Equal(t, c.want, written(c.edit).FullIn(c.forecast), name)
	}
}
