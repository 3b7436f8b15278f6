package scan

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// excuseQuiet gives a volume its forecast if all its topics of unknown throughput are quiet and compacted, and cannot fill it.
func (m *model) excuseQuiet(v *volume) {
	_, peak := v.peak()
	if most, quiet := m.quietGrowth(v.unmeasured, m.horizon); quiet && v.total > 0 && sum(peak, most) < v.room() {
		v.quiet = v.unmeasured
		v.unmeasured = nil
	}
}

// keepsCompacting reports whether neither a what-if nor a fault changes how a topic is cleaned.
func (t *topic) keepsCompacting() bool {
	return t.planned == t.today && !t.any(func(p *partition) bool {
		return p.openTransaction || slices.ContainsFunc(p.replicas, func(r replica) bool { return r.stalled })
	})
}

// quietAssumptions names the topics that [model.excuseQuiet] has left out.
func (m *model) quietAssumptions() []calc.Assumption {
	list := m.topicsWhere(func(t *topic) bool {
		return slices.ContainsFunc(m.volumes, func(v *volume) bool { return slices.Contains(v.quiet, t.Name) })
	})
	if list == "" {
		return nil
	}
	return []calc.Assumption{{Key: "topic.produce", Why: brief.Words{}.Sentences(brief.QuietTopics(list))}}
}

// QuietGrowth returns the most that some topics can add to one log directory. ok is false unless all are quiet and compacted.
func (l *Logs) QuietGrowth(names []string, horizon calc.Millis) (total calc.Bytes, ok bool) {
	if m := l.model(); m != nil {
		return m.quietGrowth(names, horizon)
	}
	return 0, false
}

func (m *model) quietGrowth(names []string, horizon calc.Millis) (total calc.Bytes, ok bool) {
	for _, name := range names {
		most, quiet := m.QuietGrowth(name, horizon)
		if i, _ := m.TopicIndex(name); !quiet || !m.topics[i].keepsCompacting() {
			return 0, false
		}
		total = sum(total, most)
	}
	return total, true
}
