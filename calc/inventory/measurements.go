package inventory

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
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
	m.dropOlderSizes()
	if len(inv.Files) < 2 {
		return
	}
	type filePair struct{ old, next string }
	warnings := map[filePair]int{} // index in inv.Warnings
	inv.Sizes = replaceRepeated(inv.Sizes, func(s Size) (replicaID, string, bool) {
		if s.Broker == nil {
			return replicaID{}, "", false
		}
		return replicaID{*s.Broker, s.Partition, s.Topic, s.Future}, s.File, true
	}, func(old, next Size) {
		if old.Bytes == next.Bytes {
			return
		}
		pair := filePair{old.File, next.File}
		if _, warned := warnings[pair]; !warned {
			warnings[pair] = len(inv.Warnings)
			m.warn(kafkaconf.Harmless, next.Place, "%s-%d on broker %d: the size %s overrides %s from %s; of a replica in both files, the last size is used",
				textfmt.Clip(next.Topic, 80), next.Partition, *next.Broker, next.Bytes, old.Bytes, old.FileName())
		}
		n := &inv.Warnings[warnings[pair]]
		*n = replacedMeasurement(*n, old.Place, intmath.Add(n.AtMost, max(old.Bytes-next.Bytes, 0)))
	})
	inv.LogDirs = replaceRepeated(inv.LogDirs, func(d LogDir) (LogDir, string, bool) {
		return LogDir{Broker: d.Broker, Path: d.Path}, d.File, true
	}, func(old, next LogDir) {
		if old.Total != next.Total || old.Error != next.Error { // the reader has warned of an error
			m.disagree(replacedMeasurement(Notice{Place: next.Place, Key: "disk"}, old.Place, 0),
				"broker %d: the size or state of the log directory %s overrides that from %s", next.Broker, textfmt.Clip(next.Path, 80), old.FileName())
		}
	})
	inv.Loads = replaceRepeated(inv.Loads, func(l Load) (int32, string, bool) { return l.Broker, l.File, true }, func(old, next Load) {
		if old.Used != next.Used || old.Capacity != next.Capacity {
			freed := intmath.Add(max(old.Used-next.Used, 0), gain(old.Capacity, next.Capacity))
			m.disagree(replacedMeasurement(Notice{Place: next.Place}, old.Place, freed),
				"broker %d: the disk usage and capacity override those from %s", next.Broker, old.FileName())
		}
	})
	inv.Rates = replaceRepeated(inv.Rates, func(r Rate) (string, string, bool) { return r.Topic, r.File, true }, func(old, next Rate) {
		n := Notice{Place: next.Place, Key: "topic.produce", Subject: next.Topic, Effect: kafkaconf.Harmless, Kind: kafkaconf.Override, Other: old.Place}
		if old.BytesPerSecond > next.BytesPerSecond {
			n.Effect = kafkaconf.Conflict
		}
		m.disagree(n, "topic %s: the throughput %s/s overrides %s/s from %s; files are not added up, so query the sum over all brokers",
			textfmt.Clip(next.Topic, 80), units.Bytes(next.BytesPerSecond).Decimal(), units.Bytes(old.BytesPerSecond).Decimal(), old.FileName())
	})
}

// replacedMeasurement completes the notice of a measurement that shows some more free space than the one that it replaces.
func replacedMeasurement(n Notice, old Place, freed units.Bytes) Notice {
	n.Effect, n.Kind, n.Other, n.AtMost = kafkaconf.Harmless, kafkaconf.Override, old, freed
	if freed > 0 {
		n.Effect = kafkaconf.Conflict
	}
	return n
}

// gain returns by how much a capacity has grown. A capacity of 0 is unknown.
func gain(old, next units.Bytes) units.Bytes {
	if old == 0 {
		return 0
	}
	return max(next-old, 0)
}
