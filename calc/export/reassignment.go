package export

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/advice"
	"github.com/partsize/partsize/calc/internal/output/rollout"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// Reassignment returns a cluster's suggested moves as the JSON for kafka-reassign-partitions.sh. The most useful moves
// come first. files is what the cluster was read from, and may be nil. The output is incomplete unless the files
// confirm where each moved partition is.
//
// With placement=balanced, the moves are those that lead to that placement, also between brokers. There is then no text
// unless the files of the result confirm them.
func Reassignment(r *fleet.Result, files *inventory.Inventory) (o Output) {
	if g := rollout.Of(r); g != nil {
		o.Text, o.Warnings = g.Flat()
		o.Incomplete = g.Incomplete()
		return o
	}
	if down := cluster.DownBrokers(r); down != nil {
		o.fail("%s To replace the lost replicas instead, set placement=balanced.", rollout.Outage(down))
	}
	replicas := r.MovedReplicas()
	var all []advice.Assignment
	var blocked []placement.Partition
	halted := map[int32]bool{}            // a broker's later moves rely on its earlier ones
	rows := map[placement.Partition]int{} // the tool rejects a partition that is listed twice
	for _, m := range r.Moves {
		ids := replicas[m.Partition]
		if !cluster.IsMovable(r, m.Partition, ids) {
			halted[m.Broker] = true
			if !slices.Contains(blocked, m.Partition) {
				blocked = append(blocked, m.Partition)
			}
		}
		if halted[m.Broker] {
			continue
		}
		if _, listed := rows[m.Partition]; !listed {
			rows[m.Partition] = len(all)
			all = append(all, advice.Assignment{
				Topic: m.Partition.Topic, Partition: m.Partition.Number, Replicas: ids, LogDirs: slices.Repeat([]string{"any"}, len(ids)),
			})
		}
		if i := slices.Index(ids, m.Broker); i >= 0 {
			all[rows[m.Partition]].LogDirs[i] = m.To
		}
	}
	if blocked != nil {
		o.fail("Left out, because a replica is offline or being reassigned: %s. So are the later moves of the same brokers.",
			rollout.PartitionList(blocked))
	}
	if all == nil {
		return o
	}
	o.Text = advice.ReassignmentFile(all)
	if !confirms(files, r.Moves, replicas) {
		o.fail("Do not run this on a real cluster: the placement is simulated, so the file could move or remove replicas. " +
			"Add the output of kafka-topics.sh --describe and kafka-log-dirs.sh --describe, and remove steps that move replicas.")
	}
	if slices.ContainsFunc(r.Moves, func(m placement.LevelMove) bool { return !strings.HasPrefix(m.To, "/") }) {
		o.fail("Kafka needs absolute paths in log_dirs. Replace each path with the one that kafka-log-dirs.sh prints.")
	}
	o.warn("%s", advice.ExportedPlan)
	return o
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
