package fit

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file finds when a retention that is shortened beside a load may return.

// Restore returns nil unless a change has a load that ends, and shortens a retention. It simulates the change with the old retention.
func (c *Cluster) Restore() *brief.Restore {
	delta := cluster.DeltaOf(c.input.Description)
	if delta == nil || delta.LoadEnds == 0 {
		return nil
	}
	var old []core.Pair
	var isAssumed bool
	replaced, longest := delta.LoadEnds, units.Day // when the old retention would have deleted the load too, and its longest time
	for _, t := range delta.Topics() {
		kept := t.Log
		if t.Deletes() {
			old, kept = append(old, c.oldRetention(t)...), t.Old
			isAssumed = isAssumed || t.RetentionAssumed
		}
		if time, _ := kept.LocalRetention(); t.IsTouched && limit.Expires(kept) && !limit.IsForever(time) {
			longest = max(longest, min(time, cluster.PlannedTime))
		}
	}
	if old == nil {
		return nil
	}
	r := &brief.Restore{LoadStarts: delta.LoadStarts, Lasts: delta.LoadEnds - delta.LoadStarts, After: delta.LoadExpires - delta.LoadStarts}
	if isAssumed || delta.Unknown != nil || c.Again == nil {
		return r
	}
	// The last segments of the load outlast its records, so the level counts only from half a retention later.
	replaced += longest + longest/2
	retry := c.Until(replaced + longest/2).Again(old)
	if retry == nil || retry.Placed == nil {
		return r
	}
	retry.Placed = retry.Placed.From(replaced)
	if worst, found := c.worstOf(retry); found {
		r.Level, r.Fits = brief.Amount{Bytes: worst.Peak, Size: worst.Size}, c.limit().Status(worst.Peak, worst.Size) == brief.OK
	}
	return r
}

// oldRetention returns the settings that give a topic today's retention limits.
func (c *Cluster) oldRetention(t cluster.TopicChange) []core.Pair {
	setting := func(key string, old, now int64) core.Pair {
		if old == now {
			return core.Pair{}
		}
		return core.Pair{Key: c.prefixOf(t.Topic) + key, Value: strconv.FormatInt(old, 10)}
	}
	return slices.DeleteFunc([]core.Pair{
		setting("retention.ms", int64(t.Old.RetentionMs), int64(t.Log.RetentionMs)),
		setting("retention.bytes", int64(t.Old.RetentionBytes), int64(t.Log.RetentionBytes)),
		setting("local.retention.ms", int64(t.Old.LocalRetentionMs), int64(t.Log.LocalRetentionMs)),
		setting("local.retention.bytes", int64(t.Old.LocalRetentionBytes), int64(t.Log.LocalRetentionBytes)),
	}, func(p core.Pair) bool { return p.Key == "" })
}
