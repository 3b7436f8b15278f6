package provider

import (
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sim"
)

// stages returns a topic as it starts, and as it is after each of its steps that changes the configuration. The service's limits apply
// to all of them.
func (r *Request) stages(t *Topic) []*Topic {
	all := []*Topic{t}
	if !t.Config.IsSet(conf.Steps) {
		return all
	}
	s, err := core.NewScenario(r.input(t))
	if err != nil {
		return all // the simulation or Kafka's validation reports it
	}
	first := logLimits(s.Log())
	for _, step := range s.Steps() {
		change, ok := step.Do.(sim.Configure)
		if !ok {
			continue
		}
		later := *t
		later.memo = nil // the cache of parsed settings has the first values
		for key, n := range logLimits(change.Log) {
			if n != first[key] {
				_ = later.Set(key.String(), strconv.FormatInt(n, 10)) // the scenario has validated it
			}
		}
		all = append(all, &later)
	}
	return all
}

// logLimits returns the settings that bound the size of a log.
func logLimits(log sim.LogConfig) map[conf.ID]int64 {
	return map[conf.ID]int64{
		conf.RetentionMs: int64(log.RetentionMs), conf.RetentionBytes: int64(log.RetentionBytes),
		conf.LocalRetentionMs: int64(log.LocalRetentionMs), conf.LocalRetentionBytes: int64(log.LocalRetentionBytes),
		conf.SegmentMs: int64(log.SegmentMs), conf.SegmentBytes: int64(log.SegmentBytes), conf.SegmentIndexBytes: int64(log.SegmentIndexBytes),
	}
}
