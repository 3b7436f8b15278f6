package plan

import "github.com/partsize/partsize/app/internal/view"

// restorePairs returns the line that ends all shorter retentions, if a row has the first of them. Without one, it stays while it has a value.
func (v *View) restorePairs(row int) []pair {
	first, isCut := v.change.FirstCut()
	if row != first || !isCut && v.plan.Cluster.Get(view.RestoreKey) == "" {
		return nil
	}
	p := v.pair(view.ClusterRow, view.RestoreKey, view.RestoreLabel, "")
	p.Today.IsOutput, p.Today.Placeholder, p.Try.Placeholder = true, "", "never" //text:yes
	p.Try.Locked = p.Try.Locked || v.page.IsLocked("retention.ms")
	p.Hint = "auto, or a time such as 6d"
	return []pair{p}
}
