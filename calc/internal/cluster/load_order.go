package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
)

// addOrder notes what the input says about the order in which its topics are created.
// Existing topics precede new ones. They are sorted, so that the order of the input changes no figure.
func (l *loader) addOrder() {
	if len(l.Inventory.Topics) == 0 && (!l.Sorted || l.Description.pinned || len(l.Description.Changes) > 0) {
		return // a seed and steps refer to the placement in the listed order
	}
	topics := make([]*Topic, len(l.Description.Topics))
	for i := range topics {
		topics[i] = &l.Description.Topics[i]
	}
	slices.SortFunc(topics, compareShapes)
	var located, assigned, added []string
	for _, t := range topics {
		switch {
		case slices.Contains(usage.InternalTopics, t.Name):
		case t.Dirs != nil:
			located = append(located, t.Name)
		case t.Assignment != nil:
			assigned = append(assigned, t.Name)
		default:
			added = append(added, t.Name)
		}
	}
	for _, name := range located { // their order changes nothing, so each is a group
		l.Description.order = append(l.Description.order, []string{name})
	}
	l.Description.order = append(l.Description.order, assigned, added)
}

// compareShapes sorts topics by what no fix changes. Their names decide only between topics of the same shape.
func compareShapes(a, b *Topic) int {
	return cmp.Or(
		cmp.Compare(b.Partitions, a.Partitions),
		cmp.Compare(b.Replication, a.Replication),
		cmp.Compare(b.Produce.PerSecond(), a.Produce.PerSecond()),
		cmp.Compare(a.Name, b.Name))
}

// creationOrder returns the indexes of the topics in the order in which the description's seed creates them.
func (r *runner) creationOrder() []int {
	return r.cluster.CreationOrder(r.d.Seed, len(r.topics), func(i int) string { return r.topics[i].Name })
}

// mixesTopics is [usage.Cluster.MixesTopics] for all topics of the run.
func (r *runner) mixesTopics() bool {
	unlocated := 0
	for _, t := range r.topics {
		if t.Dirs == nil && !slices.Contains(usage.InternalTopics, t.Name) {
			unlocated++
		}
	}
	return r.cluster.MixesTopics(unlocated)
}

// create creates the topics of the changes from first to last, which may arrive in one request. The changes are counted
// from 1, and 0 stands for the initial topics.
func (r *runner) create(c *placement.Cluster, first, last int) error {
	var specs []placement.TopicSpec
	var added []placement.AddPartitions
	if first == 0 { // most topics are initial ones
		specs, added = slices.Grow(specs, len(r.topics)), slices.Grow(added, len(r.topics))
	}
	for i, spec := range r.specs {
		if t := r.topics[i]; first <= t.born && t.born <= last && !t.partial {
			initial, request := usage.SplitAdded(spec, cmp.Or(r.addedLater(t), t.drawnAdded(spec.Assignment)))
			if specs = append(specs, initial); r.addedLater(t) == 0 {
				added = append(added, request)
			}
		}
	}
	r.tick(len(specs))
	if err := usage.CreateTopics(c, r.d.Seed, specs); err != nil {
		return err
	}
	return usage.AddPartitions(c, added)
}

// initialPartitions returns [usage.Topic.Initial].
func (t *Topic) initialPartitions() int {
	if t.added == 0 {
		return 0
	}
	return max(t.Partitions-t.added, 0)
}

// drawnAdded returns the number of added partitions that an assignment, which may be nil, leaves to the controller.
func (t *Topic) drawnAdded(assignment [][]int32) int {
	if t.added == 0 { // an assignment that is too short is then a mistake
		return 0
	}
	return usage.AddedTo(t.Partitions, t.initialPartitions(), assignment)
}

// lastCreatedWith returns the index of the last of the consecutive changes that create topics at the time of change i.
func (r *runner) lastCreatedWith(i int) int {
	for changes := r.d.Changes; i+1 < len(changes) && changes[i+1].At == changes[i].At; i++ {
		if _, creates := changes[i+1].Do.(Create); !creates {
			break
		}
	}
	return i
}
