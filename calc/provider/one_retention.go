package provider

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file is about plans that have one retention time for the whole instance.

// SharedRetention is the retention time of such an instance, if its topics ask for different ones. The zero value is none.
type SharedRetention struct {
	Value     string // the longest that a topic asks for
	IsDefault bool   // nobody has specified it
}

// OneRetention returns the rule by which the plan has one retention time for all topics, or nil.
func (r *Request) OneRetention() *Rule {
	s := r.service()
	for i := range s.Rules {
		if rule := &s.Rules[i]; rule.isShared() && rule.holdsFor(r.Plan().ID) {
			return rule
		}
	}
	return nil
}

func (r *Rule) isShared() bool { return r.Fixed != nil && r.Fixed.Shared }

// ShareRetention gives all topics the longest of their retention times, if the plan has only one. [Request.Measure] and [Check] call it.
func (r *Request) ShareRetention() SharedRetention {
	r.shared = SharedRetention{}
	if len(r.Topics) < 2 || r.OneRetention() == nil {
		return r.shared
	}
	var longest SharedRetention
	var most int64
	differ := false
	for i := range r.Topics {
		t := &r.Topics[i]
		if !r.followsInstance(t) {
			continue
		}
		text, _ := r.setting(t, "retention.ms")
		own, _ := r.parseNumber(t, "retention.ms")
		differ = differ || longest.Value != "" && own != most
		if longest.Value == "" || more(own, most) || own == most && t.Config.IsSet(conf.RetentionMs) {
			longest, most = SharedRetention{Value: text, IsDefault: !t.Config.IsSet(conf.RetentionMs)}, own
		}
	}
	if differ {
		r.shared = longest
	}
	return r.shared
}

// followsInstance reports whether the retention time of an instance applies to a topic. Kafka and Kafka Streams look after their own.
func (r *Request) followsInstance(t *Topic) bool { return r.about(Deleting, t) && !t.protected() }

// ownRetention returns the retention time that a topic asks for.
func (r *Request) ownRetention(t *Topic) int64 {
	alone := *r
	alone.shared = SharedRetention{}
	retention, _ := alone.parseNumber(t, "retention.ms")
	return retention
}

// boundOfShared is [Request.bound] for the retention time of the instance. Only a topic that asks for a value beyond the bound is blamed.
func (r *Request) boundOfShared(rule *Rule, t *Topic) *Verdict {
	if ofInstance, _ := r.number(t, conf.RetentionMs); ofInstance >= rule.Bound.Least && ofInstance <= rule.Bound.Most {
		return nil
	}
	alone, own := *r, *t
	alone.shared, own.memo = SharedRetention{}, nil // the cache has the value of the instance
	if retention := r.ownRetention(t); retention >= 0 && retention < rule.Bound.Least && more(int64(r.LongestRetention()), rule.Bound.Most) {
		return nil // it gets the longer time of another topic
	}
	return alone.bound(rule, &own)
}

// cutAlone rejects a change that shortens the retention time of a topic, while the instance needs a longer one.
func (r *Request) cutAlone(t *Topic) *Verdict {
	if r.Before == nil || r.shared.Value == "" || !r.followsInstance(t) {
		return nil
	}
	old := r.Before.topicFor(t)
	if r.Before.onlyStated && r.statesChangeOf("retention.ms") {
		old = r.previous(t)
	} else if old == nil || r.Before.onlyStated {
		return nil // the topic is new, or its retention time is not part of the change
	}
	was, own := r.Before.ownRetention(old), r.ownRetention(t)
	if ofInstance, _ := r.number(t, conf.RetentionMs); !more(was, own) || own == ofInstance {
		return nil
	}
	v := stating("One topic cannot have a shorter retention.", "A shorter retention for the instance would delete records of the other topics too.")
	v.Fixes = []Fix{set("retention.ms", units.Millis(was).Text())}
	return v
}

// PlansWithOwnRetention returns the sentence that names the plans on which each topic has its own retention time.
func (r *Request) PlansWithOwnRetention() string {
	var others []string
	for _, p := range r.service().Plans {
		if !slices.Contains(r.OneRetention().Plans, p.ID) {
			others = append(others, "plan="+p.ID)
		}
	}
	return fmt.Sprintf("A retention time per topic needs %s.", textfmt.Or(others))
}

// LongestRetention returns the longest retention time that a topic asks for, which is negative if it is unlimited.
func (r *Request) LongestRetention() units.Millis {
	var longest int64
	for i := range r.Topics {
		if t := &r.Topics[i]; r.followsInstance(t) && more(r.ownRetention(t), longest) {
			longest = r.ownRetention(t)
		}
	}
	return units.Millis(longest)
}
