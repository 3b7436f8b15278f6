package cluster

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file has the data that is written only once: a backlog, and the load of a new topic.

// LoadedOnceIn returns the time in which a topic receives such data, or 0. A shorter retention deletes it while it is written.
func LoadedOnceIn(in core.Input) units.Millis {
	if load := in.TimedLoad(); load.Ends() && load.Num == 0 {
		return load.To - load.From
	}
	rate := in.Value(conf.BacklogRate)
	if rate.Zero() || rate.Records() || rate.PerSecond() >= maxRate { // at that rate, it is stored already
		return 0
	}
	return units.Millis(intmath.MulDivUp(int64(in.Value(conf.Backlog)), int64(rate.Per()), rate.Amount()))
}

// endBacklogs lets nothing follow the backlog of a topic that has no throughput.
func (l *loader) endBacklogs() {
	d := l.Description
	for i := range d.Topics {
		if t := &d.Topics[i]; !t.HasThroughput() && t.Present == nil && backlogOf(d, t) > 0 && !HasSetting(d, t, keyset.OwnRates...) {
			t.unset.produce = false
			d.assume("throughput", "0", "Nothing is written after the backlog. Set throughput for the traffic that follows it.")
		}
	}
}
