package formats

import (
	"errors"
	"maps"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// Segment has the file sizes of a segment. The size of a file that is not listed is nil.
type Segment struct {
	Dir   string `json:"dir,omitempty"` // "" if only one directory is listed
	Base  int64  `json:"base"`
	Log   *int64 `json:"log,omitempty"`
	Index *int64 `json:"index,omitempty"`
	Times *int64 `json:"timeindex,omitempty"`
	// Active tells whether this is the active segment. It is nil if the listing does not show that.
	Active *bool `json:"active,omitempty"`
	// The numbers of index entries are set if the time index has fewer, which means that batches had equal timestamps.
	OffsetEntries *int64 `json:"offset_entries,omitempty"`
	TimeEntries   *int64 `json:"time_entries,omitempty"`
	Approx        bool   `json:"approx,omitempty"` // the size of the .log file is rounded
}

// listing is the state of reading the output of ls -l.
type listing struct {
	file     *file
	segments map[string]map[int64]*Segment // by directory and base offset
	log, all int64
	inexact  bool // the sums are unknown
}

// readListing reads the output of ls -l for one or more partition directories.
func (f *file) readListing() error {
	l := listing{file: f, segments: map[string]map[int64]*Segment{}}
	err := checkLineCount(f.Full)
	if err == nil {
		for _, listed := range kafkaconf.ListedFiles(f.Text.Text) {
			l.add(listed)
		}
	}
	if err == nil && len(l.segments) == 0 {
		err = errors.New("the listing has no segment files such as 00000000000000000000.log; list a partition directory, or use du for a log directory")
	}
	l.finish()
	return err
}

func (l *listing) add(listed kafkaconf.ListedFile) {
	number, written := int(listed.Line), listed.Size
	stem, kind, _ := strings.Cut(listed.Name, ".")
	base, err := strconv.ParseInt(stem, 10, 64)
	isSegment := err == nil && len(stem) == 20 && base >= 0
	if written == "" {
		if isSegment {
			l.file.warn(kafkaconf.Incomplete, number, "skipped %s, because the line is not in the format of ls -l", safe(listed.Name))
			l.inexact = true
		}
		return
	}
	size, step, ok := kafkaconf.ParseListedSize(written, 1, false)
	if !ok {
		l.file.warn(kafkaconf.Incomplete, number, "skipped a line, because its size is not a number")
		l.inexact = true
		return
	}
	if step > 0 {
		l.file.warn(kafkaconf.Harmless, number, "%s is rounded (±%s)", written, humanize.Bytes(uint64(step/2)))
		l.inexact = true
	}
	if size > math.MaxInt64-l.all {
		l.file.warn(kafkaconf.Incomplete, number, "the sizes add up to more than %d bytes", int64(math.MaxInt64))
		l.inexact, l.all, l.log = true, 0, 0
	}
	l.all += size
	if !isSegment {
		return
	}
	// A snapshot belongs to the next segment, and a .deleted file to none.
	switch dir := listed.Dir; kind {
	case "log":
		s := l.segment(dir, base)
		s.Log, s.Approx = &size, step > 0
		l.log += size
	case "index":
		l.segment(dir, base).Index = &size
	case "timeindex":
		l.segment(dir, base).Times = &size
	}
}

func (l *listing) segment(dir string, base int64) *Segment {
	if l.segments[dir] == nil {
		l.segments[dir] = map[int64]*Segment{}
	}
	if l.segments[dir][base] == nil {
		l.segments[dir][base] = &Segment{Base: base}
	}
	return l.segments[dir][base]
}

// finish sorts the segments, finds the active ones, and adds up the size of each partition whose name is listed.
func (l *listing) finish() {
	for _, dir := range slices.Sorted(maps.Keys(l.segments)) {
		var all []Segment
		var sum int64
		for _, base := range slices.Sorted(maps.Keys(l.segments[dir])) {
			s := l.segments[dir][base]
			if len(l.segments) > 1 {
				s.Dir = dir
			}
			if s.entries(); s.Log != nil {
				sum += min(*s.Log, math.MaxInt64-sum)
			}
			all = append(all, *s)
		}
		if all[len(all)-1].isPreallocated() {
			for i := range all {
				all[i].Active = new(i == len(all)-1)
			}
		} else {
			l.inexact = true // the listing may be cut off
		}
		l.file.shape.Segments = append(l.file.shape.Segments, all...)
		if topic, partition, ok := partitionOf(path.Base(dir)); ok {
			l.file.doc.Sizes = append(l.file.doc.Sizes, inventory.Size{Dir: path.Dir(dir), Topic: topic, Partition: partition, Bytes: units.Bytes(sum)})
		} else {
			l.file.doc.Segments = true
			l.file.addRetired(dir, units.Bytes(sum), 0)
		}
	}
	if !l.inexact {
		l.file.shape.Log, l.file.shape.Apparent = &l.log, &l.all
	}
}

// Lengths of an entry of the offset index and of the time index.
//
// Kafka: OffsetIndex.ENTRY_SIZE, TimeIndex.ENTRY_SIZE.
const indexEntry, timeEntry = 8, 12

// entries counts the entries of trimmed indexes, if the time index has fewer.
func (s *Segment) entries() {
	if s.Index == nil || s.Times == nil || s.isPreallocated() {
		return
	}
	offsets, times := *s.Index/indexEntry, *s.Times/timeEntry
	if times < offsets {
		s.OffsetEntries, s.TimeEntries = &offsets, &times
	}
}

// isPreallocated reports whether both indexes have their full length, as those of the active segment do. That length is
// segment.index.bytes, rounded down to whole entries.
func (s *Segment) isPreallocated() bool {
	const minimum = 4096 // shorter indexes can match by chance
	return s.Index != nil && s.Times != nil && *s.Index >= minimum && *s.Times == *s.Index/timeEntry*timeEntry
}
