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

// addShortened adds the loss by settings that keep less than a topic does today. A comparison and a solved retention name their own.
func (a *Answer) addShortened(d *brief.Draft, q Question, o scenario.Omissions) {
	var brokers int
	var disk calc.Bytes
	solved := map[string]bool{}
	switch q.(type) {
	case Partition, Cluster, Service:
	case Compare:
		solved[o.Topics[o.Selected].Name] = true
	case Size:
		r := a.Detail.(*solver.Result)
		if !r.Fits {
			return
		}
		for _, t := range r.Topics {
			solved[t.Name] = t.Config != nil
		}
		if r.Brokers != nil && r.DiskBytes != nil {
			brokers, disk = *r.Brokers, *r.DiskBytes
		}
	default:
		return
	}
	cut := fit.CutOf(o, func(topic string) bool { return solved[topic] })
	a.shortenedTo = cut.Planned
	a.shortened = link.Override(a.shortened, cut.Today)
	if delta := cluster.DeltaOf(o.Description); delta != nil && o.Selected < 0 {
		for _, t := range delta.Topics() {
			solved[t.Name] = solved[t.Name] || t.Was != nil && fit.Deletes(t.Old, t.Log) != ""
		}
		cut = fit.CutOf(o, func(topic string) bool { return solved[topic] })
	}
	cut.AddTo(d, brokers, disk)
	a.namedLosses = link.Override(a.namedLosses, cut.Today)
}
