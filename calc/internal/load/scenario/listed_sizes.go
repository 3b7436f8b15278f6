package scenario

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
)

// enterListedSizes moves a value of disk with a size for each broker from some settings into the plan, because only that can hold one. It
// returns the other settings.
func (r *reader) enterListedSizes(settings []core.Pair) (others []core.Pair, isListed bool) {
	list := valueOf(settings, "disk")
	if r.in.Document == nil || planfile.DiskSizes(list) == nil {
		return settings, false
	}
	d := *r.in.Document
	d.Cluster = d.Cluster.With("disk", list)
	r.in.Document = &d
	return link.Pairs(settings).Without("disk"), true
}
