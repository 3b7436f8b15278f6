package solver

import (
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file solves for retention.bytes without a disk: the smallest limit that keeps each topic's retention time.

// limitsByTime reports whether the size limit has no disk or storage to fit.
func (s *solver) limitsByTime() bool {
	hasSpace := s.disk > 0 && s.service.PerBroker() || s.service.Option("storage") != ""
	return s.target == SizeLimit && !hasSpace
}

// chooseTimed keeps the varied topics that have a throughput and a retention time.
func (s *solver) chooseTimed() error {
	s.varied = slices.DeleteFunc(s.varied, func(i int) bool {
		t := &s.topics.Topics[i]
		retention, _ := cluster.LogOf(s.topics, t).LocalRetention()
		return retention < 0 || !s.written(t)
	})
	if len(s.varied) > 0 {
		return nil
	}
	key := "disk"
	if s.service.Limits.Scope == provider.ReservedStorage {
		key = "storage"
	}
	return scenario.InputError(key, "%[1]s is missing; set it, such as %[1]s=2TB, or set topic.produce and retention.ms for the limit that keeps that time", key)
}

// limitsThatKeepTime returns, by the index of each varied topic, the maximum bytes that one of its partitions receives within the
// retention time. horizon is the time that was simulated.
func (s *solver) limitsThatKeepTime() (limits map[int]units.Bytes, horizon units.Millis, err error) {
	// The simulation must cover a whole retention time. Today's limits would end it sooner, and today's data would count as written.
	unlimited := s.withSizeLimit(units.Unlimited)
	w, err := s.simulateSettled(unlimited)
	if err != nil {
		return nil, 0, err
	}
	limits = map[int]units.Bytes{}
	next := 0 // index in the workload, where a topic with a Count has that many entries
	for i, described := range unlimited.Topics {
		if slices.Contains(s.varied, i) {
			for _, profile := range w.Topics[next].Profiles {
				partition := w.Profiles[profile].Scenario
				retention, _ := partition.Log().LocalRetention()
				written := partition.MostBytes(retention)
				// MostBytes includes one more batch, which must not round 100MB up to 101MB.
				written -= written / 10_000
				limits[i] = max(limits[i], s.units.UpAsSetting(max(written, 1)))
			}
			if log := cluster.LogOf(unlimited, &described); log.TieredCopy() && 0 <= log.RetentionBytes && log.RetentionBytes < limits[i] {
				return nil, 0, scenario.InputError("retention.bytes", "retention.bytes=%s deletes records of topic %q before its local retention time ends; raise it to at least %s",
					log.RetentionBytes.ShortText(), described.Name, s.units.SettingUp(limits[i]))
			}
		}
		next += max(described.Count, 1)
	}
	return limits, unlimited.Horizon, nil
}

// sizeLimitsForTime gives each varied topic the limit that keeps its retention time, and then solves for the disk. The sizeLimit of the
// attempt is the largest of those limits.
func (s *solver) sizeLimitsForTime() (*attempt, error) {
	limits, horizon, err := s.limitsThatKeepTime()
	if err != nil {
		return nil, err
	}
	for i := range limits { // a partition also has the writes between two retention checks, and may have more today
		if t := &s.topics.Topics[i]; sizeKey(s.topics.TopicInput(t)) == "retention.bytes" {
			limits[i] = max(limits[i], s.units.UpAsSetting(fit.SmallestLimit(s.scenario, s.topics, t)))
		}
	}
	limited := *s
	limited.topics = s.withSizeLimits(func(i int) units.Bytes { return limits[i] })
	limited.topics.Horizon = horizon
	w, err := limited.simulate(limited.topics)
	if err != nil {
		return nil, err
	}
	a, err := limited.searchWith(w)
	if err == nil {
		a.sizeLimit = slices.Max(slices.Collect(maps.Values(limits)))
	}
	return a, err
}

// summarizeLimitsForTime puts the topic with the largest limit into the headline, and lists the limits of the others.
func (s *solver) summarizeLimitsForTime(r *Solution, a *attempt) {
	const mostNamed = 3
	var others []string
	for _, i := range s.varied {
		t := &a.topics.Topics[i]
		retention, size := cluster.LogOf(a.topics, t).LocalRetention()
		setting := sizeKey(a.topics.TopicInput(t)) + "=" + s.units.SettingUp(size)
		// The headline gets the first topic with the largest limit, or the last topic if none has it.
		if r.value.Value != "" || size < a.sizeLimit && i != s.varied[len(s.varied)-1] {
			others = append(others, t.Name+":"+setting)
			continue
		}
		r.value = brief.Solved{Sought: brief.SizeLimit, Value: setting, Time: retention}
		if len(a.topics.Topics) > 1 {
			r.value.Topics = cluster.TopicList([]string{t.Name})
		}
	}
	if others != nil {
		r.say(fmt.Sprintf("The other topics need %s.", textfmt.And(textfmt.First(others, mostNamed))))
	}
	if s.assumesEvenWrites(a) {
		r.only = append(r.only, brief.WithEvenWrites)
	}
	r.say("If a partition receives more, the size limit deletes records before their retention time ends.")
}
