package store

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file offers the scheduled changes that are possible in the open plan, with arguments that are valid there.

// hardware is what the arguments of a scheduled change depend on.
type hardware struct{ brokers, dirs, replicas int }

func (t *PlanTab) hardware() hardware {
	const assumedBrokers = 3
	brokers, _ := strconv.Atoi(cmp.Or(t.Document.Cluster.Get("brokers"), t.Document.Today.Get("brokers")))
	replicas, _ := strconv.Atoi(cmp.Or(ValuesOf(t.Document.Topics[0]).Get("replication.factor"), TopicDefaults(t.Document)("replication.factor")))
	return hardware{brokers: cmp.Or(brokers, assumedBrokers), dirs: t.Document.DisksPerBroker(), replicas: max(replicas, 1)}
}

// HasOneBroker reports whether the plan's cluster has no broker to lose.
func (t *PlanTab) HasOneBroker() bool {
	return t.hardware().brokers == 1 && t.Document.Question != "brokers"
}

// StepKinds returns the kinds of scheduled changes that the plan's brokers allow.
func (t *PlanTab) StepKinds() []link.StepKind {
	h := t.hardware()
	return slices.DeleteFunc(slices.Clone(link.StepKinds), func(kind link.StepKind) bool {
		switch kind.Name {
		case "lose":
			return h.brokers < 2
		case "reassign":
			return h.brokers <= h.replicas
		case "fail":
			return h.dirs < 2
		case "move":
			return t.movable() == nil
		}
		return false
	})
}

// NewStep returns a scheduled change whose arguments name the plan's own topics and brokers.
func (t *PlanTab) NewStep(kind, day string) link.Step {
	step, h, topic := link.NewStep(kind, day), t.hardware(), t.Document.Topics[0].Label()
	switch step.Kind {
	case "partitions", "delete":
		step.Args[0] = topic
	case "move":
		copy(step.Args, t.movable())
	case "reassign":
		var ids []string
		for id := h.brokers - h.replicas + 1; id <= h.brokers; id++ {
			ids = append(ids, strconv.Itoa(id))
		}
		step.Args[0], step.Args[1] = topic+"-0", strings.Join(ids, ",")
	case "create":
		step.Args[0], step.Args[2] = unusedName(t.topicsWithScheduled()), strconv.Itoa(h.replicas)
	}
	return step
}

// movable returns [view.PlanAnswer.Movable] of the last answer, because only that knows where the replicas are.
func (t *PlanTab) movable() []string {
	return cmp.Or(t.store.latest(view.PlanPanel), &view.PlanAnswer{}).Movable
}

// topicsWithScheduled returns the rows of the plan, and one for each topic that a scheduled change creates.
func (t *PlanTab) topicsWithScheduled() []view.Row {
	rows := slices.Clone(t.Document.Topics)
	for _, step := range link.ParseSteps(t.Document.Cluster.Get(link.ClusterSteps)) {
		if step.Kind == "create" {
			rows = append(rows, view.Row{Name: step.Args[0]})
		}
	}
	return rows
}
