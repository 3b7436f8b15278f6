package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file finds a disk.growth that no log is known to explain, but that a retention may end. No verdict counts on that end.

// PossibleEnd is the end of such a growth.
type PossibleEnd struct {
	After units.Millis // the longest retention time
	Topic string       // the largest topic whose oldest record would show it; "" for the data of disk.used
}

// PossibleEndOf returns the end of a daily growth of some disks, if today's logs may be younger than their retention time. ok is false if
// they are not, or if a throughput or an age shows it.
func (d *Description) PossibleEndOf(daily usage.DailyGrowth, disks int) (end PossibleEnd, ok bool) {
	today := beforeChange(d)
	if today.usageSetting.Key == "" || PartsOfGrowth(d).Endless > 0 {
		return end, false
	}
	var stored, largest units.Bytes
	var kept units.Millis // today
	planned := TopicsByName(d)
	for i := range today.Topics {
		t := &today.Topics[i]
		if !IsUserTopic(t) || t.size == nil || t.size.Bytes == 0 || specifiedThroughput(t).isSpecified {
			continue
		}
		log := LogOf(today, t)
		if today.isEndless(t) {
			return end, false
		}
		if _, hasSizeLimit := limit.OfReplica(log); hasSizeLimit || log.RemoteStorage || t.size.Age > 0 || !today.mayBeYoung(t) {
			continue
		}
		retention, _ := log.LocalRetention()
		kept = max(kept, retention)
		if now := planned[t.Name]; now != nil {
			changed := LogOf(d, now)
			if !limit.Expires(changed) {
				return end, false
			}
			retention, _ = changed.LocalRetention()
		}
		end.After = max(end.After, kept, retention)
		stored = intmath.Add(stored, t.size.AllReplicas())
		if t.size.AllReplicas() > largest {
			if largest, end.Topic = t.size.AllReplicas(), t.Name; IsDiskUsage(t) {
				end.Topic = ""
			}
		}
	}
	full := bytesTimes(measured.PerDay(daily).In(kept), int64(disks))
	return end, stored > 0 && stored < full && end.After < min(GrowthTime(d), PlannedTime)
}
