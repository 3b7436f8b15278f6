package observe

import (
	"cmp"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the levels that an output of another tool hides: ls takes the place of kafka-log-dirs.sh, and both that of du.

// shownDir is the replicas that one output shows in a log directory.
type shownDir struct {
	inventory.Place // of the first
	broker          *int32
	sizes           []inventory.Size
	bytes           units.Bytes
}

// noteSuperseded adds a notice for each log directory in which an output shows clearly more than the snapshot has.
func (r *reading) noteSuperseded(b *builder, m *matcher, inv *inventory.Inventory) {
	type key struct {
		file, dir string
		broker    int32
	}
	var dirs []*shownDir
	byKey, noted := map[key]*shownDir{}, map[int]bool{}
	for _, s := range inv.Sizes {
		if s.Dir == "" || s.Future || kindOf(s.Topic) == snapshot.KindStray { // only current replicas with a log directory are compared
			continue
		}
		k := key{s.File, s.Dir, *cmp.Or(s.Broker, new(int32(-1)))}
		if byKey[k] == nil {
			byKey[k] = &shownDir{Place: s.Place, broker: s.Broker}
			dirs = append(dirs, byKey[k])
		}
		byKey[k].sizes = append(byKey[k].sizes, s)
		byKey[k].bytes = intmath.Add(byKey[k].bytes, s.Bytes)
	}
	for _, n := range inv.Warnings {
		if n.Kind == kafkaconf.EarlierUsage {
			noted[r.rowAt(n.Place)] = true
		}
	}
	stored := b.storedBytes()
	for _, d := range dirs {
		row := r.rowAt(d.Place)
		if row < 0 || noted[row] {
			continue
		}
		// A replaced output, such as the first of two runs of du, was compared when it was replaced.
		if r.rows[row].State == inventory.OutputReplaced || r.rows[row].problem != nil {
			continue
		}
		if d.broker == nil && r.rows[row].Broker != nil { // du names no broker, so it has that of its output
			d.broker = r.rows[row].Broker
		} else if i := slices.IndexFunc(m.outputs, func(out *hostRun) bool { return slices.Contains(out.rows, row) }); d.broker == nil && i >= 0 && m.outputs[i].listing != nil {
			d.broker = new(m.ids[m.outputs[i]])
		}
		at, found := b.dirOf(d, stored)
		if found && d.bytes-d.bytes/10 > stored[at.broker][at.dir] { // du -h rounds up by as much as a tenth
			name := newer.Dir(at.broker, b.brokers[at.broker].LogDirs[at.dir].Path)
			inv.Warnings = append(inv.Warnings, inventory.Notice{
				Text: newer.Showed(name, d.bytes), Place: d.Place, Effect: kafkaconf.Harmless, Kind: kafkaconf.EarlierUsage, Subject: name, AtMost: d.bytes,
			})
		}
	}
	r.noteReportedLevels(b, inv)
}

// noteReportedLevels adds a notice for each volume that is fuller in the last output of kafka-log-dirs.sh than in that of df.
func (r *reading) noteReportedLevels(b *builder, inv *inventory.Inventory) {
	type brokerMount struct {
		broker int32
		mount  string
	}
	seen := map[brokerMount]bool{}
	for _, reported := range slices.Backward(inv.LogDirs) {
		broker := b.broker(reported.Broker)
		i := slices.IndexFunc(broker.LogDirs, func(d snapshot.LogDir) bool { return d.Path == reported.Path && d.Mount != "" })
		if i < 0 || reported.Total <= 0 || seen[brokerMount{broker.ID, broker.LogDirs[i].Mount}] {
			continue
		}
		dir := broker.LogDirs[i]
		seen[brokerMount{broker.ID, dir.Mount}] = true
		percent := func(usable, total units.Bytes) int64 { return intmath.MulDiv(int64(total-usable), 100, int64(total)) }
		level := earlierUsage{row: r.rowAt(reported.Place), mount: dir.Mount, used: reported.Total - reported.Usable, total: reported.Total}
		if level.row < 0 || percent(reported.Usable, reported.Total) <= percent(*dir.Usable, *dir.Total)+samePercent {
			continue
		}
		for _, n := range r.earlierNotice(level, broker) {
			inv.Warnings = slices.DeleteFunc(inv.Warnings, func(other inventory.Notice) bool { // the level includes the replicas
				return other.Kind == n.Kind && other.Subject == n.Subject && r.rowAt(other.Place) == level.row
			})
			inv.Warnings = append(inv.Warnings, n)
		}
	}
}

// dirIndex identifies a log directory of the snapshot.
type dirIndex struct{ broker, dir int32 }

// dirOf returns the log directory that has most of some replicas. Among equals, it is the one that stores most.
func (b *builder) dirOf(d *shownDir, stored map[int32][]units.Bytes) (best dirIndex, found bool) {
	shared := map[dirIndex]int{}
	for _, s := range d.sizes {
		if p := b.partitions[partitionName{s.Topic, s.Partition}]; p != nil {
			for _, log := range p.Logs {
				if d.broker == nil || log.Broker == *d.broker {
					shared[dirIndex{log.Broker, log.Dir}]++
				}
			}
		}
	}
	if len(shared) == 0 {
		return best, false
	}
	return slices.MaxFunc(slices.Collect(maps.Keys(shared)), func(x, y dirIndex) int {
		return cmp.Or(cmp.Compare(shared[x], shared[y]), cmp.Compare(stored[x.broker][x.dir], stored[y.broker][y.dir]), cmp.Compare(y.broker, x.broker), cmp.Compare(y.dir, x.dir))
	}), true
}
