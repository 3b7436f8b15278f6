package answer

import (
	"context"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/export"
)

// warnOfUnbalanced says first how full the disks get if an export leaves the placement of new topics to Kafka, although its answer
// is for balanced replicas.
func (r *resolvedPlan) warnOfUnbalanced(ctx context.Context, e *Exported, format export.Format) {
	unassigned := r.answer != nil && r.answer.isBalanced()
	if r.guide != nil {
		unassigned = len(r.guide.Created) > 0 && format != KafkaTopics
	}
	if !unassigned || e.Text == "" || format == export.Properties {
		return
	}
	kafka, err := Ask(ctx, r.solved().with(conf.Edit{Key: "placement", Value: "kafka"}), Cluster{AnswerOnly: true})
	if err != nil || kafka.ofCluster().disks.Worst.Size == 0 {
		return
	}
	worst := kafka.ofCluster().disks.Worst
	warning := fmt.Sprintf("Kafka places these topics itself, so the fullest disk can reach %s.", Percent(worst.Peak, worst.Size))
	e.Warnings = slices.Insert(e.Warnings, 0, warning)
	e.Incomplete = e.Incomplete || worst.Peak >= worst.Size
}
