package rollout

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Reassignment is the file for kafka-reassign-partitions.sh, with what its user must know and do.
type Reassignment struct {
	File       string // "" if there is nothing to export
	Warnings   []string
	Summary    string
	Steps      []advice.Step // nil unless the file may be run. The first has the file.
	Incomplete bool          // the steps do not lead to the simulated result
}

func (r *Reassignment) fail(warnings ...string) {
	r.Warnings = append(r.Warnings, warnings...)
	r.Incomplete = r.Incomplete || len(warnings) > 0
}

// Suggested returns the export of the moves that a result suggests within its brokers. files may be nil. growthFills is when
// disk.growth fills a disk, or [units.Never].
func Suggested(r *cluster.Result, files *inventory.Inventory, growthFills units.Millis) (o Reassignment) {
	if down := cluster.DownBrokers(r); down != nil {
		o.fail(textfmt.Sentences(Outage(down), "To replace the lost replicas instead, set placement=balanced."))
	}
	permits, replicas := cluster.PermitsOf(r), r.MovedReplicas()
	plan, leftOut := permitted(permits, r.Moves, replicas)
	if leftOut[permit.Unseen] != nil {
		o.fail(wholeListing)
		return o
	}
	if lost := leftOut[permit.NoBroker]; lost != nil {
		o.fail(fmt.Sprintf("Left out, because a replica is offline: %s.", partitionList(lost, mostLeftOut)))
	}
	isShort := len(leftOut) > 0
	delete(leftOut, permit.NoBroker)
	o.fail(leftOutWarnings(leftOut)...)
	if isShort {
		o.fail("The later moves of the same brokers are left out too.")
	}
	if plan == nil {
		return o
	}
	o.File = advice.ReassignmentFile(plan)
	if slices.ContainsFunc(r.Moves, func(m placement.LevelMove) bool { return !strings.HasPrefix(m.To, "/") }) {
		o.fail("Kafka needs absolute paths in log_dirs. Replace each path with the one that kafka-log-dirs.sh prints.")
	}
	if !confirms(files, r.Moves, replicas) {
		o.fail("Do not run this on a real cluster: the placement is simulated, so the file could move or remove replicas. " +
			"Add the output of kafka-topics.sh --describe and kafka-log-dirs.sh --describe, and remove steps that move replicas.")
		return o
	}
	full := growthFills
	for _, dir := range r.Dirs {
		full = min(full, dir.Crosses[len(cluster.Levels)-1])
	}
	moves := advice.Moves{Precautions: permits.Precautions(), Load: permits.Load(), FullIn: permits.FullIn(full)}
	if permits.IsReassigning() {
		moves.Others = advice.Running
	}
	o.Warnings = append(o.Warnings, moves.Warnings(cluster.UnitsOf(r))...)
	o.Steps = append([]advice.Step{saveStep(plan)}, moves.Steps()...)
	return o
}

// permitted returns the suggested moves of each broker up to the first that is forbidden, because later ones rely on it.
func permitted(permits *cluster.Permits, moves []placement.LevelMove, replicas map[placement.Partition][]int32) (
	plan []advice.Assignment, leftOut map[permit.Obstacle][]placement.Partition,
) {
	leftOut = map[permit.Obstacle][]placement.Partition{}
	halted := map[int32]bool{}
	rows := map[placement.Partition]int{} // the tool rejects a partition that is listed twice
	for _, m := range moves {
		if halted[m.Broker] {
			continue
		}
		ids := replicas[m.Partition]
		if obstacle := permits.Suggest(m, ids); obstacle != permit.None {
			halted[m.Broker] = true
			if !slices.Contains(leftOut[obstacle], m.Partition) {
				leftOut[obstacle] = append(leftOut[obstacle], m.Partition)
			}
			continue
		}
		if _, listed := rows[m.Partition]; !listed {
			rows[m.Partition] = len(plan)
			plan = append(plan, advice.Assignment{
				Topic: m.Partition.Topic, Partition: m.Partition.Number, Replicas: ids, LogDirs: slices.Repeat([]string{"any"}, len(ids)),
			})
		}
		if i := slices.Index(ids, m.Broker); i >= 0 {
			plan[rows[m.Partition]].LogDirs[i] = m.To
		}
	}
	return plan, leftOut
}

// confirms reports whether the files list the same replicas for each moved partition, and each moved replica in the log
// directory that it is moved from.
func confirms(files *inventory.Inventory, moves []placement.LevelMove, replicas map[placement.Partition][]int32) bool {
	if files == nil {
		return false
	}
	listed := map[string]map[int32][]int32{}
	for _, t := range files.Topics {
		listed[t.Name] = t.Replicas
	}
	type replica struct {
		placement.Partition
		broker int32
	}
	dirs := map[replica]string{}
	for _, s := range files.Sizes {
		if s.Broker != nil && !s.Future {
			dirs[replica{placement.Partition{Topic: s.Topic, Number: s.Partition}, *s.Broker}] = s.Dir
		}
	}
	return !slices.ContainsFunc(moves, func(m placement.LevelMove) bool {
		p := m.Partition
		return !slices.Equal(listed[p.Topic][p.Number], replicas[p]) || dirs[replica{p, m.Broker}] != m.From
	})
}
