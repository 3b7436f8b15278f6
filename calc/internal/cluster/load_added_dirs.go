package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file adds log directories from the command line, and says where the partitions go that are created afterwards.

// AddDirKey is the step add_dir as a setting. Its value is PATH or PATH:SIZE, and applies to every broker.
const AddDirKey = "add_dir"

// scheduleAddedDir starts the steps with [Edits.AddDir], and the creation of the new topics. With placement=balanced, the brokers have
// that log directory from the start, because nobody balances before adding it.
func (l *loader) scheduleAddedDir() {
	if l.Edits.AddDir == "" || l.incomplete {
		return
	}
	var steps []Change
	dir, err := parseAddedDir(l.Edits.AddDir)
	for _, b := range l.Description.Brokers {
		own := dir
		if own.Size == 0 && len(b.Dirs) > 0 {
			own.Size = b.Dirs[len(b.Dirs)-1].Size
		}
		if err == nil && hasDir(&b, dir.Path) {
			err = &units.FieldError{Problem: fmt.Sprintf("is already a log directory of broker %d", b.ID), Hint: "use another path"}
		}
		if !slices.Contains(l.Description.realCluster.down(), b.ID) {
			steps = append(steps, Change{Do: placement.AddDir{Broker: b.ID, Dir: own}})
		}
	}
	if err != nil {
		l.reject("", err.At(AddDirKey, l.Edits.AddDir))
		return
	}
	if !l.Description.balanced {
		l.createAfter(steps)
		return
	}
	l.Description.Brokers = slices.Clone(l.Description.Brokers)
	for _, step := range steps {
		add := step.Do.(placement.AddDir)
		b := &l.Description.Brokers[slices.IndexFunc(l.Description.Brokers, func(b placement.BrokerSpec) bool { return b.ID == add.Broker })]
		b.Dirs = append(slices.Clip(b.Dirs), add.Dir)
	}
}

// AddedPath returns the path in a valid value of [AddDirKey].
func AddedPath(value string) string {
	dir, _ := parseAddedDir(value)
	return dir.Path
}

// sizeAddedDirs makes the log directories that steps add without a size as large as the smallest. They would otherwise never fill up.
func (l *loader) sizeAddedDirs() {
	smallest, isAssumed := BrokersOf(l.Description).SmallestDir(), false
	sized := func(dir placement.DirSpec) placement.DirSpec {
		if dir.Size == 0 && smallest > 0 {
			dir.Size, isAssumed = smallest, true
		}
		return dir
	}
	l.Description.Changes = slices.Clone(l.Description.Changes)
	for i, c := range l.Description.Changes {
		switch do := c.Do.(type) {
		case placement.AddDir:
			do.Dir = sized(do.Dir)
			l.Description.Changes[i].Do = do
		case placement.AddBroker:
			do.Broker.Dirs = convert(do.Broker.Dirs, sized)
			l.Description.Changes[i].Do = do
		}
	}
	if isAssumed {
		l.Description.assume("size", smallest.ShortText(), "A step adds a log directory without a size, so it is as large as the smallest one.")
	}
}

// scheduleLater starts the steps with the creation of [Edits.Later].
func (l *loader) scheduleLater() {
	hasChoice := slices.ContainsFunc(l.Description.Brokers, func(b placement.BrokerSpec) bool { return len(b.Dirs) > 1 })
	if l.Edits.Later != nil && hasChoice && !l.incomplete {
		l.Edits.created = l.Edits.Later
		l.Description.countsCreated = true
		l.createAfter(nil)
	}
}

// CreatedOnly returns a description with the topics of [Edits.Later] in place of the steps that create them. It is nil if other topics
// exist before, or if there are no such steps.
func CreatedOnly(d *Description) *Description {
	if !d.countsCreated || len(d.Topics) > 0 {
		return nil
	}
	created := *d
	created.Topics, created.Changes = nil, nil
	for _, c := range d.Changes {
		if do, creates := c.Do.(Create); creates {
			created.Topics = append(created.Topics, do.Topic)
		}
	}
	return &created
}

// createAfter starts the steps with some others, and then with the creation of the new topics.
func (l *loader) createAfter(steps []Change) {
	for i := range l.Description.Topics {
		if t := &l.Description.Topics[i]; slices.Contains(l.Edits.created, t.Name) {
			steps = append(steps, Change{Do: Create{Topic: *t}})
		}
	}
	l.Description.Topics = slices.DeleteFunc(l.Description.Topics, func(t Topic) bool { return slices.Contains(l.Edits.created, t.Name) })
	l.Description.Changes = append(steps, l.Description.Changes...)
}

// firstAddedDirs returns the number of steps that add a log directory before anything else happens.
func (d *Description) firstAddedDirs() int {
	for i, c := range d.Changes {
		if _, addsDir := c.Do.(placement.AddDir); !addsDir || c.At > 0 {
			return i
		}
	}
	return len(d.Changes)
}

// addedLater returns the number of a topic's partitions that wait for those steps. Kafka prefers the empty log directories for them.
func (r *runner) addedLater(t *Topic) int {
	if t.added == 0 || t.partial || r.d.firstAddedDirs() == 0 {
		return 0
	}
	return t.added
}

// createAdded creates the partitions of [runner.addedLater], and reports whether it could.
func (p *layout) createAdded() bool {
	before := slices.Clone(p.cluster.Dirs())
	for i, spec := range p.runner.specs {
		if n := p.runner.addedLater(p.topics[i]); n > 0 {
			if err := p.cluster.Apply(placement.AddPartitions{Topic: spec.Name, Partitions: spec.Partitions[len(spec.Partitions)-n:]}); err != nil {
				p.runner.problem(p.topics[i].Place, "%v", err)
				return false
			}
		}
	}
	p.note(0)
	p.noteCreated(before)
	return true
}

func parseAddedDir(text string) (placement.DirSpec, *units.FieldError) {
	path, size, isSized := strings.Cut(text, ":")
	dir := placement.DirSpec{Path: strings.TrimSuffix(path, "/")}
	if !strings.HasPrefix(dir.Path, "/") || strings.Contains(text, ",") {
		return dir, &units.FieldError{Problem: "is not one absolute path", Hint: "write add_dir=/data/c, or add_dir=/data/c:2TB with its size"}
	}
	if dir.Size, _ = units.ParseBytes(size); isSized && dir.Size < units.MiB {
		return dir, &units.FieldError{Problem: "does not end with the size of a disk", Hint: "specify one with a unit, as in add_dir=/data/c:2TB"}
	}
	return dir, nil
}

// NewReplicas says where the replicas go that are created on a broker after it has got a log directory, and those of [Edits.Later].
type NewReplicas struct {
	LastBroker int32       // the ID of the last one among Brokers
	Paths      []PathCount // the added log directories first; nil if there is nothing to say
	Brokers    int
	// Next is the number of further replicas on each of these brokers that certainly go to an added log directory. It is 0 if the
	// existing partitions are not known. MostNext is that of the broker with the most.
	Next, MostNext int
	// Assumed are the partition counts of the internal topics, unless the files show those.
	Assumed []core.Assumption
}

// PathCount is the number of new replicas in the log directories with one path.
type PathCount struct {
	Path  string
	Count int
	Added bool
}

// noteCreated counts the replicas that a step has created, for [NewReplicas].
func (p *layout) noteCreated(before []placement.Directory) {
	for i, d := range p.cluster.Dirs() {
		if p.runner.d.countsCreated || slices.ContainsFunc(p.addedDirs, func(add placement.AddDir) bool { return add.Broker == d.Broker }) {
			p.created[i] += d.Replicas - before[i].Replicas
		}
	}
}

// NewReplicasOf returns the new replicas of a result.
func NewReplicasOf(r *Result) (n NewReplicas) {
	added := map[int32][]string{}
	for _, add := range r.layout.addedDirs {
		added[add.Broker] = append(added[add.Broker], add.Dir.Path)
	}
	if r.layout.runner.d.countsCreated {
		for _, d := range r.Dirs {
			added[d.Broker] = []string{}
		}
	}
	inAdded, inOthers := map[int32]int{}, map[int32][]int{}
	for _, isAdded := range []bool{true, false} {
		for i, d := range r.Dirs {
			if added[d.Broker] == nil || d.Offline || slices.Contains(added[d.Broker], d.Path) != isAdded {
				continue
			}
			k := slices.IndexFunc(n.Paths, func(p PathCount) bool { return p.Path == d.Path && p.Added == isAdded })
			if k < 0 {
				k, n.Paths = len(n.Paths), append(n.Paths, PathCount{Path: d.Path, Added: isAdded})
			}
			n.Paths[k].Count += r.layout.created[i]
			n.LastBroker = d.Broker
			if isAdded {
				inAdded[d.Broker] = max(inAdded[d.Broker], d.Replicas)
			} else {
				inOthers[d.Broker] = append(inOthers[d.Broker], d.Replicas)
			}
		}
	}
	var leads []int
	for broker, counts := range inOthers {
		leads = append(leads, max(slices.Min(counts)-inAdded[broker], 0))
	}
	isUncounted := func(t *Topic) bool { return t.countAssumed || IsDiskUsage(t) }
	if n.Brokers = len(added); leads != nil && r.layout.addedDirs != nil && !slices.ContainsFunc(r.layout.topics, isUncounted) {
		n.Next = slices.Min(leads)
		n.MostNext = slices.Max(leads)
	}
	for _, t := range r.layout.topics {
		if t.internal() && n.Paths != nil {
			n.Assumed = append(n.Assumed, core.Assumption{Key: t.Name + ":partitions", Value: strconv.Itoa(t.Partitions),
				Why: "This is Kafka's default. Add the output of kafka-log-dirs.sh to count the partitions that exist."})
		}
	}
	return n
}
