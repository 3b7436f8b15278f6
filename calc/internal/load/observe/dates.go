package observe

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/units"
)

// This file handles the dates of a plain ls -l, which have no seconds and often no year.

// minCoarseSpan is the shortest time that dates without seconds measure. Their error is then below 2 %.
const minCoarseSpan = units.Hour

// dateYearless orders the dates without a year.
func (r *listingReader) dateYearless() {
	var files []*shell.File
	for _, d := range r.dirs {
		for i := range d.files {
			files = append(files, &d.files[i])
		}
	}
	shell.DateYearless(files)
}

// dropCoarseDates removes the dates that say too little without their seconds. It also removes the dates of all files outside
// the replicas, because their year may be made up.
func (l *listing) dropCoarseDates() {
	dated := false
	for _, dir := range l.logDirs {
		for i := range dir.replicas {
			log := &dir.replicas[i].log
			if coarseSpan(log) >= minCoarseSpan {
				dated = true
			} else if log.Bytes > 0 {
				removeDates(log)
			}
		}
		removeEntryDates(dir.other)
	}
	removeEntryDates(l.outside)
	if !dated {
		l.latest = 0
	}
}

// coarseSpan returns the time that the throughput of a log would be measured over, or 0 if a segment has no time.
func coarseSpan(log *snapshot.Log) units.Millis {
	if len(log.Segments) == 0 || slices.ContainsFunc(log.Segments, func(s snapshot.Segment) bool { return s.Modified <= 0 }) {
		return 0
	}
	oldest := log.Segments[0]
	// The first segment of a partition is created with the topic, which can be long before the first write.
	hasRolledFirst := oldest.Base == 0 && len(log.Segments) > 1 // 00000000000000000000.log is no longer the active segment
	if log.Created == 0 || hasRolledFirst {
		return log.ListedAt - oldest.Modified
	}
	return log.ListedAt - log.Created
}

func removeDates(log *snapshot.Log) {
	log.ListedAt, log.Created, log.Assigned = 0, 0, 0
	for i := range log.Segments {
		log.Segments[i].Modified = snapshot.None
	}
}

func removeEntryDates(entries []snapshot.Entry) {
	for i := range entries {
		entries[i].Modified = 0
	}
}
