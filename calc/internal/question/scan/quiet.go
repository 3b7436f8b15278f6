package scan

import (
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// excuseQuiet gives a volume its forecast if its topics without a measured throughput cannot change the verdict. Each must be quiet and
// compacted, or small.
func (m *model) excuseQuiet(v *volume) {
	if v.total == 0 {
		return
	}
	_, peak := v.usage.peak()
	spare := v.room() - peak
	if spare <= 0 { // it fills up anyway, and a twentieth of the free space hardly changes when
		spare = v.usable / 20
	}
	var quiet []string
	small := map[*topic]bool{}
	// excuse takes the growth of some topics from the spare room, and reports whether it fits.
	excuse := func(names []string, mayBeCompacted bool) bool {
		for _, name := range names {
			i, _ := m.TopicIndex(name)
			if small[m.topics[i]] {
				continue
			}
			most, isSmall := m.smallGrowth(v, m.topics[i])
			if keys, isQuiet := m.quietGrowth([]string{name}, m.horizon); mayBeCompacted && isQuiet && (!isSmall || keys < most) {
				most = keys
				quiet = append(quiet, name)
			} else {
				small[m.topics[i]] = true
				if !isSmall {
					return false
				}
			}
			spare -= most
			if spare <= 0 {
				return false
			}
		}
		return true
	}
	if !excuse(v.unmeasured, peak < v.room()) {
		return
	}
	v.quiet = quiet
	v.small = maps.Clone(small)
	v.unmeasured = nil
	if excuse(v.assumedSteady(), false) {
		v.small = small
	}
}

// keepsCompacting reports whether neither a what-if nor a fault changes how a topic is cleaned.
func (t *topic) keepsCompacting() bool {
	return t.planned == t.today && !t.any(func(p *partition) bool {
		return p.openTransaction || slices.ContainsFunc(p.replicas, func(r replica) bool { return r.stalled })
	})
}

// quietAssumptions names the topics that [model.excuseQuiet] has left out.
func (m *model) quietAssumptions() []core.Assumption {
	list := m.topicsWhere(func(t *topic) bool {
		return slices.ContainsFunc(m.volumes, func(v *volume) bool { return slices.Contains(v.quiet, t.Name) })
	})
	if list == "" {
		return nil
	}
	return []core.Assumption{{Key: "topic.produce", Why: brief.Words{}.Sentences(brief.QuietTopics(list))}}
}

// QuietGrowth returns the most that some topics can add to one log directory. ok is false unless all are quiet and compacted.
func (l *Logs) QuietGrowth(names []string, horizon units.Millis) (total units.Bytes, ok bool) {
	if m := l.model(); m != nil {
		return m.quietGrowth(names, horizon)
	}
	return 0, false
}

func (m *model) quietGrowth(names []string, horizon units.Millis) (total units.Bytes, ok bool) {
	for _, name := range names {
		most, quiet := m.QuietGrowth(name, horizon)
		if i, _ := m.TopicIndex(name); !quiet || !m.topics[i].keepsCompacting() {
			return 0, false
		}
		total = sum(total, most)
	}
	return total, true
}
