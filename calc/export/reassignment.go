package export

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/output/advice"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// Reassignment returns a cluster's suggested moves as the JSON for kafka-reassign-partitions.sh. The most useful moves
// come first. files is what the cluster was read from, and may be nil. The output is incomplete unless the files
// confirm where each moved partition is.
func Reassignment(r *fleet.Result, files *inventory.Inventory) (o Output) {
	if len(r.Moves) == 0 {
		return o
	}
	replicas := r.MovedReplicas()
	var all []*advice.Assignment
	byPartition := map[placement.Partition]*advice.Assignment{} // the tool rejects a partition that is listed twice
	for _, m := range r.Moves {
		a := byPartition[m.Partition]
		if a == nil {
			ids := replicas[m.Partition]
			a = &advice.Assignment{Topic: m.Partition.Topic, Partition: m.Partition.Number, Replicas: ids,
				LogDirs: slices.Repeat([]string{"any"}, len(ids))}
			all, byPartition[m.Partition] = append(all, a), a
		}
		if i := slices.Index(a.Replicas, m.Broker); i >= 0 {
			a.LogDirs[i] = m.To
		}
	}
	lines := make([]string, len(all))
	for i, a := range all {
		line, _ := json.Marshal(a) // strings and numbers cannot fail
		lines[i] = "  " + string(line)
	}
	o.Text = `{"version":1,"partitions":[` + "\n" + strings.Join(lines, ",\n") + "\n]}\n" //text:no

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
