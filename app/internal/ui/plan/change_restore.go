package plan

import (
	"strings"

	"github.com/partsize/partsize/app/internal/view"
)

// restorePairs returns the line that ends all shorter retentions, if a row has the first of them. Without one, it stays while it has a value.
func (v *View) restorePairs(row int) []pair {
	first, isCut := v.change.FirstCut()
	if row != first || !isCut && v.plan.Cluster.Get(view.RestoreKey) == "" {
		return nil
	}
	p := v.pair(view.ClusterRow, view.RestoreKey, view.RestoreLabel, "")
	p.Today.IsOutput, p.Today.Placeholder, p.Try.Placeholder = true, "", "never" //text:yes
	p.Try.Locked = p.Try.Locked || v.page.Store.IsLocked("retention.ms")
	switch isDelayed := strings.Trim(v.plan.Cluster.Get(view.StartKey), "0 d") != ""; {
	case p.Entry.Try == "" && isDelayed:
		p.Hint = "auto, 6d or a date. Without one, the cut starts today, before the load."
	case p.Entry.Try == "":
		p.Hint = "auto, 6d or a date. The cut starts today."
	case isDelayed && !strings.EqualFold(strings.TrimSpace(p.Entry.Try), "never"): //text:no
		p.Hint = "The cut starts with the load."
	default:
		p.Hint = "The cut starts today."
	}
	return []pair{p}
}
