package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/input/gap"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/brief"
)

// request returns the one input that tells most about files that decide no verdict, or nil if every gap must stay in view.
func (r *Result) request(gaps []gap.Gap) *brief.Request {
	m := r.model
	if r.AtRisk || r.Failure != nil || m.BootstrapServer != "" || len(m.in.Gaps) > 0 || len(gaps) == 0 || len(r.LogDirs) == 0 {
		return nil
	}
	if f := r.mainFinding(); f != nil && f.ID == CleanerStalled && f.fact != nil && len(f.Commands) > 0 {
		return &brief.Request{
			Question: "Has the log cleaner failed?", Help: "Run this on the broker, in the directory that has server.log.",
			Next: gap.Run(cleanerErrors),
		}
	}
	const question = "How soon could the disks be full?"
	onlySizes := m.total == 0 && !slices.ContainsFunc(r.Topics, func(t Topic) bool { return valueOf(t.Produce) > 0 || t.Oldest != nil })
	unsized := slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Capacity == nil })
	wholeCluster := m.brokersWithoutSizes() == nil && !m.notGiven(snapshot.GapBroker, nil)
	switch first := gaps[0]; {
	case unsized && m.unlistedReplicas() == nil:
		return &brief.Request{
			Question: "How full are the disks?", Help: "This needs the disk size per broker, or the output of df.", Next: gap.Set("", "disk=SIZE"),
		}
	case onlySizes && wholeCluster && m.unlistedReplicas() == nil && len(r.LogDirs[0].Unmeasured) > 0:
		return &brief.Request{
			Question: question, Help: "This needs the write throughput of all topics, before replication.",
			Next: gap.Set("", cluster.TotalKey+"=RATE"),
		}
	case len(gaps) > 1 && (first.Next.Kind == gap.Command || first.Next.Kind == gap.KafkaTool):
		return &brief.Request{Question: question, Help: fmt.Sprintf("This command shows %s.", first.Missing), Next: first.Next}
	}
	return nil
}
