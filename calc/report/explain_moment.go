package report

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Moment describes the log at a point in time: its files, the sizes that tools report, and the next events.
type Moment struct {
	At    units.Millis
	Clock string
	Usage sim.Usage
	Total string // the total that ls -l prints, in KiB
	Files []File
	All   int64 // files in the directory
	Tools []Tool
	Next  []Upcoming
}

// State is the state of the segment that a file belongs to.
type State uint8

// The states.
const (
	NoState  State = iota
	Active         // being written
	Closed         // rolled and retained
	Deleted        // its files wait for removal
	Elsewise       // not a segment's file
)

// File is one line of a directory listing.
type File struct {
	Bytes string // in groups of three
	Zeros string // the name's leading zeros
	Name  string // the rest
	State State
	Note  string
	Gap   int64 // if positive, this line stands for that many omitted segments
}

// Tool is the size that a command-line tool reports.
type Tool struct {
	Name  string
	Size  string
	Exact string
	Note  string
}

// Upcoming is a future event.
type Upcoming struct {
	At    units.Millis
	In    string // from now
	State State
	What  string
	Key   string // the setting that causes it
}

// maxListed is the maximum number of segments in a full listing.
const maxListed = 700

// MomentOf describes the log at a point in time. The window sets the precision of the clock. If all is true,
// the listing includes every segment, up to a limit.
func MomentOf(l *Look, w Window, at units.Millis, all bool) (m Moment) {
	at = max(0, min(at, l.t.Until()))
	sim := l.At(at)
	m.At, m.Usage = at, sim.Usage()
	m.Clock = Clock(at, clockUnit(w))
	first, last := 1, 2
	if all {
		first, last = maxListed/2, maxListed/2
	}
	d := sim.DirectoryEnds(first, last)
	m.directory(d, m.collectUpcoming(sim.Clone(), l.t.Until(), len(d.Deleted), l.sizes()), first)
	m.tools(l.sizes())
	return m
}

// clockUnit returns the precision of times shown for a window.
func clockUnit(w Window) units.Millis {
	switch span := w.To - w.From; {
	case span <= 10*units.Second:
		return 1
	case span <= 4*units.Day:
		return units.Second
	}
	return units.Minute
}

func (m *Moment) tools(sizes format.Sizes) {
	u := m.Usage
	between := func(a, b units.Bytes) string {
		if a >= b {
			return "+" + space + sizes.Text(a-b)
		}
		return "−" + space + sizes.Text(b-a)
	}
	df := u.Allocated
	u.Allocated, u.Apparent = u.Allocated-u.Unlinked, u.Apparent-u.Unlinked
	m.Tools = []Tool{
		{"kafka-log-dirs", sizes.Text(u.Log), u.Log.Exact(), ".log files of live segments"},
		{"du", sizes.Text(u.Allocated), u.Allocated.Exact(), between(u.Allocated, u.Log) + ": indexes, files pending deletion and block rounding"},
		{"du --apparent-size", sizes.Text(u.Apparent), u.Apparent.Exact(), between(u.Apparent, u.Allocated) + ": preallocated (sparse) index files, minus block rounding"},
	}
	if u.Unlinked > 0 {
		m.Tools = append(m.Tools, Tool{"df", sizes.Text(df), df.Exact(), between(df, u.Allocated) + " compared with du: overwritten files that Kafka still holds open"})
	}
}

// maxUpcoming limits the events shown, and maxAhead the steps simulated to find them.
const (
	maxUpcoming = 5
	maxAhead    = 4000
)

// collectUpcoming gathers the next events, merging those of the same time and kind. It returns when each
// deleted segment's files are removed.
func (m *Moment) collectUpcoming(simulation *sim.Simulation, until units.Millis, waiting int, sizes format.Sizes) (removals map[units.Offset]units.Millis) {
	removals = map[units.Offset]units.Millis{}
	for range maxAhead {
		next, ok := simulation.Next()
		if !ok || next > until || len(m.Next) > maxUpcoming && waiting <= 0 {
			break
		}
		before := simulation.Usage()
		events := simulation.StepBefore(until+1, true)
		after := simulation.Usage()
		for i, e := range events {
			if e.Kind == sim.Remove {
				if _, seen := removals[e.Base]; !seen { // compaction reuses base offsets
					removals[e.Base] = e.At
				}
				waiting--
			}
			n := int64(1)
			if i > 0 && events[i-1].Kind == e.Kind && events[i-1].At == e.At {
				continue
			}
			for _, f := range events[i+1:] {
				if f.Kind == e.Kind && f.At == e.At {
					n++
				}
			}
			m.announce(e, n, before, after, sizes)
		}
	}
	if len(m.Next) > maxUpcoming {
		m.Next = m.Next[:maxUpcoming]
	}
	return removals
}

// announce adds an event that affects n segments.
func (m *Moment) announce(e sim.Event, n int64, before, after sim.Usage, sizes format.Sizes) {
	u := Upcoming{At: e.At, In: "in" + space + Span(e.At-m.At)} //text:yes
	switch e.Kind {
	case sim.Roll, sim.Replace:
		u.State, u.Key = Active, outcome.KeyOf(e.Reason)
		u.What = "The active segment rolls at offset " + Number(int64(e.Base))
	case sim.Delete:
		u.State, u.Key = Closed, outcome.KeyOf(e.Reason)
		u.What = fmt.Sprintf("Retention deletes %s (%s)", count(n, "segment", "segments"), sizes.Text(max(before.Log-after.Log, 0)))
	case sim.Remove:
		u.State, u.Key = Deleted, "file.delete.delay.ms"
		u.What = fmt.Sprintf("The files of %s are deleted, freeing %s", count(n, "segment", "segments"), sizes.Text(removed(&before, &after)))
	case sim.Cleaned:
		u.State, u.Key = Closed, outcome.KeyOf(e.Reason)
		u.What = "The log cleaner compacts the log from " + sizes.Text(before.Log) + " to " + sizes.Text(after.Log)
	case sim.Reject:
		u.What, u.Key = "Kafka rejects a write: "+string(e.Reason), ""
	case sim.Stop:
		u.What = "The broker stops"
	case sim.Start:
		u.What = "The broker starts"
	case sim.Copied:
		u.What = "Uploaded to remote storage up to offset " + Number(int64(e.Base))
	case sim.TopicGone:
		u.What = "The topic is deleted"
	case sim.DirGone:
		u.What = "The partition directory is deleted"
	case sim.KafkaFails:
		u.What = "Kafka fails"
	case sim.CopyStarted:
		u.What = fmt.Sprintf("The upload of %s starts", count(n, "segment", "segments"))
	case sim.CopyFinished:
		u.What = fmt.Sprintf("The upload of %s finishes", count(n, "segment", "segments"))
	case sim.RemoteDeleteStarted:
		u.What = fmt.Sprintf("The remote deletion of %s starts", count(n, "segment", "segments"))
		if e.Reason == sim.CopyFails {
			u.What = fmt.Sprintf("The upload of %s fails", count(n, "segment", "segments"))
		}
	case sim.RemoteDeleteFinished:
		u.What = fmt.Sprintf("The remote deletion of %s finishes", count(n, "segment", "segments"))
	case sim.RemoteDown:
		u.What = "Remote storage becomes unavailable"
	case sim.RemoteUp:
		u.What = "Remote storage recovers"
	}
	m.Next = append(m.Next, u)
}

// removed returns the space freed by a step that deleted files. The same step may have marked other segments
// for deletion.
func removed(before, after *sim.Usage) units.Bytes {
	return max(before.AwaitingAllocated-after.AwaitingAllocated, before.Allocated-after.Allocated, 0)
}

// directory lists the files in the order of ls. Omitted segments appear as a gap after the first ones.
func (m *Moment) directory(d sim.Directory, removals map[units.Offset]units.Millis, first int) {
	m.Total = Number(int64((m.Usage.Allocated - m.Usage.Unlinked + 1023) / 1024))
	if d.Gone {
		return
	}
	for i, f := range d.Deleted {
		if i == first {
			m.gap(d.DeletedLeft, Deleted)
		}
		note := ""
		if at, ok := removals[f.Base]; ok {
			note = "deleted in" + space + Span(at-m.At)
		}
		m.list(f, ".deleted", Deleted, note)
	}
	live := 0
	for _, f := range d.Segments {
		if f.Log >= 0 {
			live++
		}
	}
	n := 0
	for _, f := range d.Segments {
		if f.Log < 0 {
			m.list(f, "", Elsewise, "") // a snapshot alone
			continue
		}
		if n == first {
			m.gap(d.Left, Closed)
		}
		switch n++; n {
		case live:
			m.list(f, "", Active, "active") //text:yes
		case 1:
			m.list(f, "", Closed, "closed, oldest")
		default:
			m.list(f, "", Closed, "closed") //text:yes
		}
	}
	m.file(leaderEpochs, "", d.LeaderEpochCheckpoint, Elsewise, "")
	m.file("partition.metadata", "", d.PartitionMetadata, Elsewise, "")
	m.All += 2
}

// gap adds a line that stands for omitted files.
func (m *Moment) gap(left sim.Left, of State) {
	if left.Segments > 0 {
		m.Files = append(m.Files, File{Gap: left.Segments, State: of})
		m.All += left.Files
	}
}

const leaderEpochs = "leader-epoch-checkpoint"

// list adds the files of a base offset, sorted by name. The note is shown beside the .log file.
func (m *Moment) list(f sim.Files, suffix string, s State, note string) {
	base := fmt.Sprintf("%020d", f.Base)
	for _, file := range [...]struct {
		ext   string
		bytes units.Bytes
	}{{".index", f.Index}, {".log", f.Log}, {".snapshot", f.Snapshot}, {".timeindex", f.TimeIndex}, {".txnindex", f.TxnIndex}} {
		if file.bytes < 0 {
			continue
		}
		said := ""
		if file.ext == ".log" || f.Log < 0 {
			said = note
		}
		m.file(base+file.ext+suffix, base, file.bytes, s, said)
		m.All++
	}
}

func (m *Moment) file(name, base string, b units.Bytes, s State, note string) {
	if b < 0 {
		return
	}
	rest := name
	if base != "" {
		rest = strings.TrimLeft(base[:len(base)-1], "0") + name[len(base)-1:]
	}
	m.Files = append(m.Files, File{
		Bytes: Number(int64(b)), Zeros: name[:len(name)-len(rest)], Name: rest, State: s, Note: note,
	})
}
