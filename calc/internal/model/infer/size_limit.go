package infer

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Limited is a topic that gets a size limit.
type Limited struct {
	Log sim.LogConfig
	// Between is what its hottest partition receives between two deletions; 0 if the throughput is unknown.
	Between units.Bytes
}

// LimitedOf returns the topic whose hottest partition has a scenario.
func LimitedOf(s core.Scenario) Limited {
	t := Limited{Log: s.Log()}
	if s.Input().HasThroughput() {
		t.Between = limit.WithoutStoredData(s).MostBytes(limit.Window(t.Log, s.Broker().RetentionCheckInterval))
	}
	return t
}

// Replica returns the most that a replica stores under a size limit, with its indexes and partly used blocks.
func (t Limited) Replica(size units.Bytes) units.Bytes {
	const block, filesPerSegment = 4096, 4
	logs := size + t.Between + t.Log.SegmentBytes
	indexes := logs / max(t.Log.IndexIntervalBytes, block) * (sim.OffsetIndexEntry + sim.TimeIndexEntry)
	blocks := logs / t.Log.SegmentBytes * filesPerSegment * block
	replica := size + t.Between + limit.WholeSegments(t.Log, 1) + indexes + blocks
	if t.Log.Compact { // the log cleaner can copy all of it before the old files are removed
		return 2 * replica
	}
	return replica
}

// LargestSizeLimit returns the largest retention.bytes, to within 0.2 %, that all partitions of some topics can reach without
// [usage.Fullest.Scaled] exceeding most. It returns 0 if there is none. topics are keyed by their index in the evaluation.
func LargestSizeLimit(e *usage.Evaluation, topics map[int]Limited, survive usage.Failure, most units.Bytes) units.Bytes {
	return LargestWithin(most, func(size units.Bytes) (units.Bytes, bool) {
		replicas := map[int]units.Bytes{}
		for i, t := range topics {
			replicas[i] = t.Replica(size)
		}
		worst, err := e.WithSizes(replicas).Worst(usage.LogDir, survive)
		return worst.Scaled, err == nil
	})
}

// LargestWithin is [LargestSizeLimit] for any rule, such as a reservation. needs returns the storage that a limit needs.
func LargestWithin(most units.Bytes, needs func(size units.Bytes) (units.Bytes, bool)) units.Bytes {
	if least, ok := needs(1); !ok || least > most {
		return 0
	}
	size, _ := Highest(int64(units.GiB), int64(most), most, func(size int64) (units.Bytes, bool) { return needs(units.Bytes(size)) })
	return units.Bytes(size)
}
