package inventory

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// replicaID identifies a replica on a known broker.
type replicaID struct {
	broker, partition int32
	topic             string
	future            bool
}

// replaceRepeated keeps one measurement of each thing that several files measure: the last. key returns false for a
// measurement whose subject is unknown. replaced is called for each measurement that is dropped.
func replaceRepeated[T any, K comparable](all []T, key func(T) (k K, file string, ok bool), replaced func(old, next T)) []T {
	type entry struct {
		index int
		file  string
	}
	kept, known := all[:0], map[K]entry{}
	for _, next := range all {
		k, file, ok := key(next)
		if old, again := known[k]; ok && again && old.file != file {
			replaced(kept[old.index], next)
			kept[old.index], known[k] = next, entry{old.index, file}
			continue
		}
		if ok {
			known[k] = entry{len(kept), file}
		}
		kept = append(kept, next)
	}
	return slices.Clip(kept)
}

// mergeMeasurements applies the rule for files that disagree to sizes, log directories, loads and rates.
func (m *merger) mergeMeasurements() {
	inv := &m.inv
	if len(inv.Files) < 2 {
		return
	}
	type filePair struct{ old, next string }
	warned := map[filePair]bool{}
	inv.Sizes = replaceRepeated(inv.Sizes, func(s Size) (replicaID, string, bool) {
		if s.Broker == nil {
			return replicaID{}, "", false
		}
		return replicaID{*s.Broker, s.Partition, s.Topic, s.Future}, s.File, true
	}, func(old, next Size) {
		if pair := (filePair{old.File, next.File}); old.Bytes != next.Bytes && !warned[pair] {
			warned[pair] = true
			m.disagree(next.Place, "%s-%d on broker %d: the size %s overrides %s from %s; of a replica in both files, the last size is used",
				textfmt.Clip(next.Topic, 80), next.Partition, *next.Broker, next.Bytes, old.Bytes, old.File)
		}
	})
	inv.LogDirs = replaceRepeated(inv.LogDirs, func(d LogDir) (LogDir, string, bool) {
		return LogDir{Broker: d.Broker, Path: d.Path}, d.File, true
	}, func(old, next LogDir) {
		if old.Total != next.Total || old.Error != next.Error {
			m.disagree(next.Place, "broker %d: the size or state of the log directory %s overrides that from %s",
				next.Broker, textfmt.Clip(next.Path, 80), old.File)
		}
	})
	inv.Loads = replaceRepeated(inv.Loads, func(l Load) (int32, string, bool) { return l.Broker, l.File, true }, func(old, next Load) {
		if old.Used != next.Used || old.Capacity != next.Capacity {
			m.disagree(next.Place, "broker %d: the disk usage and capacity override those from %s", next.Broker, old.File)
		}
	})
	inv.Rates = replaceRepeated(inv.Rates, func(r Rate) (string, string, bool) { return r.Topic, r.File, true }, func(old, next Rate) {
		m.disagree(next.Place, "topic %s: the throughput %s/s overrides %s/s from %s; files are not added up, so query the sum over all brokers",
			textfmt.Clip(next.Topic, 80), calc.Bytes(next.BytesPerSecond).Decimal(), calc.Bytes(old.BytesPerSecond).Decimal(), old.File)
	})
}

// disagree warns that files disagree, unless there are too many such warnings.
func (m *merger) disagree(at Place, format string, args ...any) {
	if m.conflicts++; m.conflicts <= maxConflicts {
		m.warn(at, format, args...)
	}
}
