package remedy

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the candidates that make retention do what its settings say.

var appendTime = conf.MessageTimestampType.To(conf.LogAppendTime)

// UseAppendTime replaces the producers' timestamps.
func UseAppendTime(*Search) []Option {
	return []Option{{attempts: []conf.Edits{{appendTime}}, needsSpace: true}}
}

// DeleteOnTime shortens what keeps records past retention.ms.
func DeleteOnTime(s *Search) []Option {
	return []Option{{attempts: cumulative(s.lessDelay(s.Overstay()))}}
}

// DeleteLocallyOnTime shortens what keeps records past local.retention.ms.
func DeleteLocallyOnTime(s *Search) []Option {
	return []Option{{attempts: cumulative(s.lessDelay(s.LocalOverstay()))}}
}

// lessDelay returns a setting against each cause of an age, the largest first.
func (s *Search) lessDelay(o *outcome.Overstay) (settings conf.Edits) {
	for _, c := range o.Causes {
		switch {
		case c.Kind == outcome.WholeSegments && c.Time > tolerated(o.Retention):
			settings = append(settings, s.rollFor(o.Retention))
		case c.Kind == outcome.RetentionCheck:
			settings = append(settings, shorterTime(c.Key, c.Time, tolerated(o.Retention)))
		case c.Key == appendTime.Key && c.Time > 0:
			settings = append(settings, appendTime)
		}
	}
	return settings
}

// lessExcess returns a setting against each part that a replica stores on top of its retained data, the largest first. Each aims
// at want bytes.
func (s *Search) lessExcess(want units.Bytes) (settings conf.Edits) {
	for _, c := range s.SizeCauses() {
		switch c.Kind {
		case outcome.WholeSegments:
			settings = append(settings, s.segmentsWithin(want))
		case outcome.RetentionCheck, outcome.DeleteDelay:
			settings = append(settings, s.writesWithin(c.Key, c.Time, want))
		case outcome.Overhead:
		default:
			settings = append(settings, s.earlierFirstCheck(want))
		}
	}
	return settings
}

// segmentsWithin limits segments to want bytes. Where they outlast the retention time, it prefers [SegmentTime].
func (s *Search) segmentsWithin(want units.Bytes) conf.Edit {
	retention := outcome.LocalRetention(s.Log).Ms
	if size, _ := s.LargestSegment(); size > want && retention >= 0 && s.ActiveTime() > retention &&
		s.Simulated.Scenario.MostBytes(SegmentTime(retention)) <= want {
		if roll := s.rollFor(retention); !s.Refuses(conf.Edits{roll}) {
			return roll
		}
	}
	return s.smallerSegments(want)
}

// writesWithin shortens an interval, so that at most want bytes are written in it.
func (s *Search) writesWithin(key string, interval units.Millis, want units.Bytes) conf.Edit {
	volume := s.Simulated.Scenario.MostBytes(interval)
	if volume <= want {
		return conf.Edit{}
	}
	return shorterTime(key, interval, outcome.TimeFor(want, volume, min(interval, s.Simulated.Timeline.Until())))
}

// earlierFirstCheck shortens the time after a start in which nothing is deleted.
func (s *Search) earlierFirstCheck(want units.Bytes) conf.Edit {
	scenario := s.Simulated.Scenario
	delay := scenario.Broker().InitialTaskDelay
	retained, _ := s.Retained()
	row, _, _ := core.SettingOf("log.initial.task.delay.ms")
	if scenario.Version() < row.Since || scenario.MostBytes(delay)-retained <= want {
		return conf.Edit{}
	}
	return s.writesWithin(row.Key, delay, max(retained, want))
}

// RaiseSizeLimit makes room for the whole retention time.
func RaiseSizeLimit(s *Search) []Option {
	need := max(s.Simulated.Scenario.MeanBytes(s.Log.RetentionMs), s.Simulated.Scenario.MostBytes(s.Log.RetentionMs))
	return []Option{{attempts: []conf.Edits{{conf.RetentionBytes.ToText(s.roundUp(need))}}, needsSpace: true}}
}

// SegmentsWithinLimit makes segments smaller than the size limit.
func SegmentsWithinLimit(s *Search) []Option {
	limit := outcome.LocalRetention(s.Log).Bytes
	o := Option{attempts: []conf.Edits{{s.smallerSegments(limit / 8)}}}
	o.attempts = append(o.attempts, cumulative(s.lessExcess(limit/16))...)
	o.attempts = append(o.attempts, conf.Edits{s.smallerSegments(limit / 2)})
	return []Option{o}
}

// StayNearLimit reduces what Kafka stores on top of the size limit.
func StayNearLimit(s *Search) []Option {
	return []Option{{attempts: cumulative(s.lessExcess(outcome.LocalRetention(s.Log).Bytes / 16))}}
}

// CheckMoreOften shortens the time between two retention checks.
func CheckMoreOften(s *Search) []Option {
	interval := s.Simulated.Scenario.Broker().RetentionCheckInterval
	between := s.Simulated.Scenario.MostBytes(interval)
	retained, _ := s.Retained()
	want := outcome.TimeFor(min(retained, s.Peak.Log.Bytes)/8, between, min(interval, s.Simulated.Timeline.Until()))
	return []Option{either(shorterTime(outcome.CheckKey, interval, max(min(want, interval/2), outcome.Negligible/3)), shorterTime(outcome.CheckKey, interval, max(want/5, outcome.Negligible/3)))}
}

// StopGrowth removes the reason why a log never stops growing.
func StopGrowth(s *Search) []Option {
	limit := Option{lastResort: true}
	switch _, slow := s.SlowGrowth(); {
	case s.Growth == outcome.GrowthNoRetention && s.Log.TieredCopy():
		return []Option{either(conf.LocalRetentionMs.To(units.Day))}
	case slow:
		return nil
	case s.Growth == outcome.GrowthUniqueKeys:
		if given, _ := s.GivenRetention(); given != nil {
			policy := conf.CleanupPolicy.To(conf.Compact | conf.Delete)
			limit.attempts = []conf.Edits{{policy}, {policy, s.rollFor(s.Log.RetentionMs)}}
		}
	case s.Growth == outcome.GrowthNeverCleaned:
		return []Option{either(conf.MinCleanableDirtyRatio.ToText("0.5"))}
	case s.Growth == outcome.GrowthSlowUpload:
		faster := s.roundUp(outcome.Times(s.Simulated.Scenario.MeanBytes(units.Second), 2))
		switch key := outcome.UploadLimit(s.Simulated); key {
		case "remote.upload.latency": // larger segments need fewer uploads
			remote, _ := s.Simulated.Scenario.Remote()
			return []Option{s.largerSegments(int64(remote.UploadLatency/max(s.ActiveTime(), 1)) + 2)}
		case "remote.upload.rate":
			return []Option{either(conf.RemoteUploadRate.ToText(faster + "/s"))}
		default:
			return []Option{either(conf.Edit{Key: key, Value: faster})}
		}
	case s.Growth == outcome.GrowthNoRetention:
		limit.attempts = []conf.Edits{{conf.RetentionMs.To(7 * units.Day)}}
		limit.caveat = explain.OnlyTheDefault
	case s.Growth == outcome.GrowthNoPolicy:
		limit.attempts = []conf.Edits{{conf.CleanupPolicy.To(conf.Delete)}}
	}
	return []Option{limit}
}

// EnableTiering makes a local retention apply.
func EnableTiering(*Search) []Option {
	return []Option{either(conf.RemoteStorageEnable.To(true))}
}
