package store

import "github.com/partsize/partsize/app/internal/view"

// dropIdleTimes clears the start of a load and the end of a cut, if an action has removed that load or cut. They would be refused.
func dropIdleTimes(plan, before *view.Document) {
	now, earlier := view.ChangeOf(plan), view.ChangeOf(before)
	if now == nil || earlier == nil {
		return
	}
	for key, find := range map[string]func(*view.Change) (int, bool){view.StartKey: (*view.Change).FirstDuration, view.RestoreKey: (*view.Change).FirstCut} {
		if plan.Cluster.Get(key) == "" {
			continue
		}
		_, had := find(earlier)
		if _, has := find(now); had && !has {
			plan.Cluster = plan.Cluster.Without(key)
		}
	}
}
