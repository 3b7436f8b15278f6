package answer

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
)

// addShortened adds the loss by settings that keep less than a topic does today. A comparison and a solved retention name their own,
// and the added topics have no records yet.
func (a *Answer) addShortened(d *brief.Draft, q Question, o scenario.Omissions, added []string) {
	var brokers int
	var disk calc.Bytes
	skipped := map[string]bool{}
	switch q.(type) {
	case Partition, Cluster, Service:
	case Compare:
		skipped[o.Topics[o.Selected].Name] = true
	case Size:
		r := a.Detail.(*solver.Result)
		if !r.Fits {
			return
		}
		for _, t := range r.Topics {
			skipped[t.Name] = t.Config != nil
		}
		if r.Brokers != nil && r.DiskBytes != nil {
			brokers, disk = *r.Brokers, *r.DiskBytes
		}
	default:
		return
	}
	for _, name := range added {
		skipped[name] = true
	}
	cut := fit.CutOf(o, func(topic string) bool { return skipped[topic] })
	a.shortenedTo = cut.Planned
	a.shortened = link.Override(a.shortened, cut.Today)
	if delta := cluster.DeltaOf(o.Description); delta != nil && o.Selected < 0 {
		for _, t := range delta.Topics() {
			skipped[t.Name] = skipped[t.Name] || t.Was != nil && fit.Deletes(t.Old, t.Log) != ""
		}
		cut = fit.CutOf(o, func(topic string) bool { return skipped[topic] })
	}
	cut.AddTo(d, brokers, disk)
	a.namedLosses = link.Override(a.namedLosses, cut.Today)
}
