package provider

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// tier returns a service's note on a tiered topic, or nil if the rule's condition does not hold.
func (r *Request) tier(rule *Rule, t *Topic) *Verdict {
	if rule.Tier.If == ifUnavailable {
		return r.localWithoutTiering(t) // the only condition that is about topics that are not tiered
	}
	if !r.tiered(t) {
		return nil
	}
	says := &Verdict{Sentence: rule.Says}
	// number resolves Kafka's default of -2 to the total retention, so a local limit that is not set equals the total one.
	local, _ := r.number(t, conf.LocalRetentionMs)
	localBytes, _ := r.number(t, conf.LocalRetentionBytes)
	switch rule.Tier.If {
	case IfSlow: // the active segment is not uploaded, so it outlasts a shorter local retention
		closes, ok := r.closes(t)
		if !ok || local < 0 || closes <= units.Millis(local) {
			return nil // the throughput is unknown, local retention is unlimited, or segments roll in time
		}
		says.explain(fmt.Sprintf("At this throughput a segment rolls after %s, so data stays on the disk longer than local.retention.ms=%s.",
			closes, units.Millis(local).Text()))
		says.Fixes = []Fix{set("segment.ms", units.Millis(local).Text())}
	case IfLocalWhole: // without a lower local limit, all data is stored twice
		whole, _ := r.number(t, conf.RetentionMs)
		wholeBytes, _ := r.number(t, conf.RetentionBytes)
		if local != whole || localBytes != wholeBytes {
			return nil
		}
	case IfLocalRaised: // a higher local limit does not download segments to the disk again
		old := r.previous(t)
		if old == nil {
			return nil // the topic is new, or the request is no change
		}
		was, _ := r.Before.number(old, conf.LocalRetentionMs)
		wasBytes, _ := r.Before.number(old, conf.LocalRetentionBytes)
		if !more(local, was) && !more(localBytes, wasBytes) {
			return nil
		}
	}
	return says // IfTiered has no further condition
}

// localWithoutTiering checks that a topic has no local retention unless the service has tiered storage.
func (r *Request) localWithoutTiering(t *Topic) *Verdict {
	const enable = conf.RemoteLogStorageSystemEnable
	// Only a value that is certainly an override, and differs from the default, can be rejected.
	keys := slices.DeleteFunc([]string{"local.retention.ms", "local.retention.bytes"}, func(key string) bool {
		value, given := t.Config.Given(key)
		mayBeDefault := slices.Contains(t.Inherited, key) || slices.Contains(t.MaybeInherited, key)
		return !given || isDefault(key, value) || mayBeDefault
	})
	// The keys are allowed if the service has tiered storage, which the broker setting states and a tiered topic implies.
	if enabled, _ := r.number(t, enable); len(keys) == 0 || enabled == 1 || r.tiered(t) {
		return nil
	}
	v := &Verdict{Sentence: fmt.Sprintf("%s rejects %s unless the service has tiered storage.", r.who(), textfmt.And(keys)), Fixes: []Fix{remove(keys)}}
	if _, known := t.Config.Given(enable.String()); known { // it is specified, and is not true
		return v
	}
	for i := range r.Topics {
		if r.tiered(&r.Topics[i]) {
			return nil // another tiered topic shows that the service has tiered storage
		}
	}
	v.Effect = Unknown
	v.Missing = []string{enable.String()}
	v.decisive = true // the service may reject the topic, so the summary must not accept it
	v.explain(fmt.Sprintf("Specify whether it has (%s).", enable))
	return v
}

// more reports whether limit a is higher than limit b. A negative limit is unlimited.
func more(a, b int64) bool {
	if b < 0 {
		return false
	}
	return a < 0 || a > b
}

// closes returns the time after which a segment rolls, by size or by segment.ms.
func (r *Request) closes(t *Topic) (units.Millis, bool) {
	if t.Traffic == nil || t.Traffic.Mean <= 0 {
		return 0, false
	}
	segment, _ := r.number(t, conf.SegmentBytes)
	ms, _ := r.number(t, conf.SegmentMs)
	return min(units.Millis(intmath.MulDivUp(segment, 1000, int64(t.Traffic.Mean))), units.Millis(ms)), true
}
