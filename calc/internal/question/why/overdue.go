package why

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// overdue answers for a listing whose oldest closed segments have outlasted the retention time that was specified.
func (t *Topic) overdue() *Finding {
	if !t.expiresByTime() || !t.isSet(conf.RetentionMs) || t.Log.Compact || t.Log.RemoteStorage || t.isSet(conf.MeasuredRetentionMs) || t.hasSteps() {
		return nil
	}
	check := t.scenario().Broker().RetentionCheckInterval
	allowed := intmath.Add(t.Log.RetentionMs, limit.Patience(t.Log.RetentionMs, check))
	fact := explain.Overdue{Retention: t.Log.RetentionMs}
	for _, log := range t.Listed {
		for _, segment := range log.Segments[:max(len(log.Segments)-1, 0)] { // the last one is active
			age := log.ListedAt - segment.Modified
			if segment.Modified <= 0 || age <= allowed {
				break // Kafka deletes no segment after one that it keeps
			}
			fact.Segments++
			fact.Bytes += segment.Bytes
			fact.Age = max(fact.Age, age)
		}
	}
	if fact.Segments == 0 {
		return nil
	}
	fact.Causes.Hypotheses = slices.DeleteFunc(suspects(explain.OverrideOrCompaction, explain.FutureRecord, explain.Stalled), t.rulesOut)
	fact.Causes.Topic = t.shellName()
	if t.hasDisk() { // its verdict leads
		return &Finding{Note: fact}
	}
	f := say(Doubt, fact)
	f.Bars = []brief.Bar{} // the simulation assumes that retention works
	return f
}
