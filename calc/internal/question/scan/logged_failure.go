package scan

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file has the failed log directories that a broker's log shows.

// WriteFailed is the ID of the finding for a failed log directory in a broker's log.
const WriteFailed = "write-failed"

// failedWrites returns the logged failures of log directories after which the input shows no recovery.
func (m *model) failedWrites() (failed []observe.Incident) {
	for _, i := range m.in.Incidents {
		if i.Kind == observe.DirFailed {
			failed = append(failed, i)
		}
	}
	return failed
}

// hasFailedWrite reports whether one of the failed writes is known to be from the broker b.
func (m *model) hasFailedWrite(b *snapshot.Broker) bool {
	return slices.ContainsFunc(m.failedWrites(), func(i observe.Incident) bool {
		if i.Broker == nil || b.ID < 0 { // without both IDs, the log can be matched only with a single broker
			return len(m.Brokers) == 1
		}
		return *i.Broker == b.ID
	})
}

// logShowsFailure reports whether a log shows a failure that may still last.
func (m *model) logShowsFailure() bool { return m.failedWrites() != nil || m.logShowsFullDisk() }

// logShowsFullDisk reports whether a log shows a disk that may still be full. A segment that recovery has emptied shows only that a disk
// was full at that start, so it counts only if the input has nothing else about the brokers.
func (m *model) logShowsFullDisk() bool {
	return slices.ContainsFunc(m.in.Incidents, func(i observe.Incident) bool {
		return i.NoSpace || i.Kind == observe.Emptied && len(m.Brokers) == 0
	})
}

// loggedDirs returns the log directories that the logs report as failed.
func (m *model) loggedDirs() (dirs []string) {
	for _, i := range m.failedWrites() {
		for _, dir := range i.Dirs {
			dirs = appendNew(dirs, dir)
		}
	}
	return dirs
}

// hasFullVolume reports whether a volume that may be on some broker was measured as full. With nil, any broker counts.
func (m *model) hasFullVolume(broker *int32) bool {
	for i := range m.Brokers {
		b := &m.Brokers[i]
		if (broker == nil || b.ID < 0 || b.ID == *broker) && slices.ContainsFunc(placesOf(b), m.isFull) {
			return true
		}
	}
	return false
}

// writeFailed returns the finding for the first failed log directory in the logs, or nil.
func (m *model) writeFailed() *Finding {
	failed := m.failedWrites()
	// A volume that was measured as full already reports the lack of space. It does not explain another I/O error, which keeps its finding.
	failed = slices.DeleteFunc(failed, func(i observe.Incident) bool { return i.NoSpace && m.hasFullVolume(i.Broker) })
	if len(failed) == 0 {
		return nil
	}
	first := failed[0]
	f := &Finding{
		ID: WriteFailed, Broker: first.Broker, Title: "A log directory has failed",
		Cause:    "Kafka takes a log directory offline after an I/O error, until the broker restarts.",
		Evidence: fmt.Sprintf("%s shows the failure, and no start after it.", lineName(first.Place)),
		Next:     "Follow the recovery steps. If the broker has started since, add its newer log.",
	}
	switch dirs := core.Printable(firstOf(first.Dirs, 2)); {
	case first.NoSpace && m.hasFullVolume(nil): // that volume is on another broker, which the headline names next
		f.Title = fmt.Sprintf("Broker %d has run out of disk space", *first.Broker)
	case first.NoSpace && dirs == "":
		f.Title = "A broker has run out of disk space"
	case first.NoSpace:
		f.Title = fmt.Sprintf("A broker has run out of disk space in %s", dirs)
	case dirs != "":
		f.Title = fmt.Sprintf("A broker has taken %s offline", dirs)
	}
	if first.Dirs != nil {
		f.Path = &first.Dirs[0]
	}
	if first.Error != "" && !first.NoSpace { // the title already names a lack of space
		f.Title = fmt.Sprintf("%s (%s)", f.Title, core.Printable(first.Error))
	}
	if first.At > 0 { // the line has a time
		f.Evidence = fmt.Sprintf("%s shows the failure on %s, and no start after it.", lineName(first.Place), loggedDate(first))
	}
	return f
}

// loggedDate returns the time of an incident as its log has it.
func loggedDate(i observe.Incident) string {
	return time.UnixMilli(int64(i.At)).UTC().Format("2006-01-02 15:04") //text:no
}

// lineName names a line of a file at the start of a sentence.
func lineName(p inventory.Place) string {
	if p.File == "-" || p.File == "" { // a pipe, or the text on the page
		return fmt.Sprintf("Line %d of the input", p.Line)
	}
	return fmt.Sprintf("%s:%d", p.File, p.Line)
}

// afterCheck returns the first recovery step. If no full volume confirms a logged failure, the log may be old, so the step begins with a
// check that the log directory is still offline.
func (m *model) afterCheck(step Step) Step {
	failed := m.failedWrites()
	if failed == nil || m.hasFullVolume(nil) {
		return step
	}
	where := cmp.Or(core.Printable(firstOf(m.loggedDirs(), 2)), "the log directory")
	check := "It is offline if the broker is down, or if kafka-log-dirs.sh shows its error."
	if failed[0].At > 0 {
		check = sentences(fmt.Sprintf("It failed on %s.", loggedDate(failed[0])), check)
	}
	step.Title = fmt.Sprintf("Check that %s is still offline. If so, %s", where, brief.Title(step.Title).Phrase(brief.Words{}))
	step.Text = sentences(check, step.Text)
	return step
}

const (
	// lastWrites is how close to its logged failure the last write in a log directory is.
	lastWrites = units.Minute
	// Time zones differ by a multiple of zoneStep, up to mostZonesApart.
	zoneStep       = 30 * units.Minute
	mostZonesApart = 14 * units.Hour
)

// isWrittenSince reports whether dated listings show later writes in all the log directories that an incident may be about. That dismisses
// the incident, so every doubt gives false.
func isWrittenSince(s *snapshot.Snapshot, i observe.Incident) bool {
	type dirID struct{ broker, dir int32 }
	// ListedAt is the last write that a listing shows in a log directory.
	written := map[dirID]units.Millis{}
	for _, t := range s.Topics {
		for _, p := range t.Partitions {
			for _, log := range p.Logs {
				written[dirID{log.Broker, log.Dir}] = max(written[dirID{log.Broker, log.Dir}], log.ListedAt)
			}
		}
	}
	seen := map[string]bool{}
	for _, b := range s.Brokers {
		mayBeAny := b.ID < 0 && len(s.Brokers) == 1 // the only broker, from a listing without an ID
		// Another broker's writes prove nothing. A log without a broker ID may be from any broker, so all of them are checked.
		if i.Broker != nil && b.ID != *i.Broker && !mayBeAny {
			continue
		}
		if b.UTCOffset == nil { // its dates cannot be compared with the log's
			return false
		}
		for k, d := range b.LogDirs {
			if i.Dirs != nil && !slices.Contains(i.Dirs, path.Clean(d.Path)) { // an incident without paths may be about any
				continue
			}
			// A start that fails on a full disk writes too, so a later write proves a recovery only with the most room that a volume reserves
			// for a start.
			if d.Usable != nil && *d.Usable < maxVolumeReserve {
				return false
			}
			// The log's times have no zone. They are probably in that of the listing, unless its last write is the failure in another zone.
			later := written[dirID{b.ID, int32(k)}] + units.Millis(*b.UTCOffset)*units.Minute - i.At
			// For example, a last write 2 h after the failure can be the failure itself, in a zone 2 h apart. The match allows a write from
			// lastWrites before the failure to 10 s after it.
			mayBeInOtherZone := later <= mostZonesApart && (later+lastWrites)%zoneStep <= lastWrites+10*units.Second
			if later <= lastWrites || mayBeInOtherZone {
				return false
			}
			seen[path.Clean(d.Path)] = true
		}
	}
	// A line without a time cannot be ordered. Every directory that it names must have later writes, or at least one if it names none.
	return i.At > 0 && len(seen) >= max(len(i.Dirs), 1)
}
