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

func (s *Store) hardware() hardware {
	const assumedBrokers = 3
	brokers, _ := strconv.Atoi(cmp.Or(s.Plan.Cluster.Get("brokers"), s.Plan.Today.Get("brokers")))
	replicas, _ := strconv.Atoi(cmp.Or(ValuesOf(s.Plan.Topics[0]).Get("replication.factor"), TopicDefaults(s.Plan)("replication.factor")))
	return hardware{brokers: cmp.Or(brokers, assumedBrokers), dirs: s.Plan.DisksPerBroker(), replicas: max(replicas, 1)}
}

// HasOneBroker reports whether the plan's cluster has no broker to lose.
func (s *Store) HasOneBroker() bool { return s.hardware().brokers == 1 && s.Plan.Question != "brokers" }

// StepKinds returns the kinds of scheduled changes that the plan's brokers allow.
func (s *Store) StepKinds() []link.StepKind {
	h := s.hardware()
	return slices.DeleteFunc(slices.Clone(link.StepKinds), func(kind link.StepKind) bool {
		switch kind.Name {
		case "lose":
			return h.brokers < 2
		case "reassign":
			return h.brokers <= h.replicas
		case "fail":
			return h.dirs < 2
		case "move":
			return s.movable() == nil
		}
		return false
	})
}

// NewStep returns a scheduled change whose arguments name the plan's own topics and brokers.
func (s *Store) NewStep(kind, day string) link.Step {
	step, h, topic := link.NewStep(kind, day), s.hardware(), s.Plan.Topics[0].Label()
	switch step.Kind {
	case "partitions", "delete":
		step.Args[0] = topic
	case "move":
		copy(step.Args, s.movable())
	case "reassign":
		var ids []string
		for id := h.brokers - h.replicas + 1; id <= h.brokers; id++ {
			ids = append(ids, strconv.Itoa(id))
		}
		step.Args[0], step.Args[1] = topic+"-0", strings.Join(ids, ",")
	case "create":
		step.Args[0], step.Args[2] = unusedName(s.topicsWithScheduled()), strconv.Itoa(h.replicas)
	}
	return step
}

// movable returns [view.Plan.Movable] of the last answer, because only that knows where the replicas are.
func (s *Store) movable() []string { return cmp.Or(latest(s, view.PlanPanel), &view.Plan{}).Movable }

// topicsWithScheduled returns the rows of the plan, and one for each topic that a scheduled change creates.
func (s *Store) topicsWithScheduled() []view.Row {
	rows := slices.Clone(s.Plan.Topics)
	for _, step := range link.ParseSteps(s.Plan.Cluster.Get(link.ClusterSteps)) {
		if step.Kind == "create" {
			rows = append(rows, view.Row{Name: step.Args[0]})
		}
	}
	return rows
}
