package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file judges a recent fall of the traffic, which may be a weekend or the new level. The forecast expects it to end. A volume that
// fills up only in that case is unknown.

// decidingFall is the falls that keep a volume from filling up if they last.
type decidingFall struct {
	topics []*topic      // the one that saves most comes first
	saved  []units.Bytes // at the upper end, for each time of the forecast
}

// hasFallen reports whether the forecast of a topic expects a recent fall of its traffic to end.
func (t *topic) hasFallen() bool {
	return t.estimate.IfFallLasts != nil && t.rate.Source != sourceSetting && t.estimate.Throughput.Mean > 0
}

// ifFallLasts returns a copy of a replica whose topic has fallen, with the forecast at that level.
func (r replica) ifFallLasts() *replica {
	p, t, e := *r.partition, *r.partition.topic, *r.partition.topic.estimate
	fallen, mean := e.IfFallLasts, p.rate.Mean
	own := func(rate int64) estimate.PerDay { return scaled(mean, estimate.PerDay(rate), e.Throughput.Mean) }
	p.rate.Low, p.rate.Mean, p.rate.High = own(fallen.Low), own(fallen.Mean), own(fallen.High)
	e.Shape, t.estimate, p.topic, r.partition = fallen.Shape, &e, &t, &p
	return &r
}

// fallOn returns the falls that decide whether a volume fills up, or nil if it fills up in any case.
func (m *model) fallOn(v *volume) *decidingFall {
	f, fallen := m.newForecaster(), m.newForecaster()
	saved, byTopic := make([]units.Bytes, len(m.times)), map[*topic]units.Bytes{}
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			t := r.partition.topic
			if r.keepsSize() || !t.hasFallen() {
				continue
			}
			usual, lower := f.usageOf(r, &t.planned), fallen.usageOf(r.ifFallLasts(), &t.planned)
			for i := range saved {
				difference := (usual[i].high - usual[i].guess) - (lower[i].high - lower[i].guess)
				saved[i], byTopic[t] = sum(saved[i], difference), sum(byTopic[t], max(difference, 0))
			}
		}
	}
	if len(byTopic) == 0 {
		return nil
	}
	fall := &decidingFall{mainCauses(byTopic), saved}
	if !m.fitsAfter(fall, v, v.usage) {
		return nil
	}
	return fall
}

// fitsAfter reports whether a volume with the usage u has room until the horizon if some falls last. Those may be nil.
func (m *model) fitsAfter(fall *decidingFall, v *volume, u trajectory) bool {
	return fall != nil && m.reach(v.room(), func(i int) units.Bytes { return u[i].highest() - u[i].guess - fall.saved[i] }) == nil
}

// isNamedFall reports whether the doubt about a volume describes the fall of a topic.
func (m *model) isNamedFall(t *topic) bool {
	return slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.fall != nil && v.fall.topics[0] == t })
}

func (t *topic) recentFall() brief.RecentFall {
	return brief.RecentFall{Topic: t.Name, Ratio: t.estimate.Change.Ratio, For: t.estimate.Change.For}
}

// fallGap returns the gap for some topics whose falls decide a verdict.
func fallGap(topics []*topic) gap.Gap {
	var names []string
	for _, t := range topics {
		names = append(names, t.Name)
	}
	return gap.Gap{
		Missing: fmt.Sprintf("the future throughput of %s", firstOf(names, 2)), Of: names[0], Next: gap.Set(names[0], "topic.produce=RATE"), About: gap.Usage,
	}
}

// Fall is the recent falls of a cluster's traffic, for another question.
type Fall struct {
	brief.RecentFall // the largest
	Gap              gap.Gap
}

// Fall returns the falls that [Logs.IfFallsLast] assumes to last, or nil if there is none.
func (l *Logs) Fall() *Fall {
	m := l.model()
	if m == nil {
		return nil
	}
	lost := map[*topic]units.Bytes{}
	for _, t := range m.topics {
		if t.hasFallen() {
			lost[t] = written(max(t.estimate.Throughput.Mean-estimate.PerDay(t.estimate.IfFallLasts.Mean), 0), units.Day)
		}
	}
	if len(lost) == 0 {
		return nil
	}
	topics := mainCauses(lost)
	return &Fall{topics[0].recentFall(), fallGap(topics)}
}
