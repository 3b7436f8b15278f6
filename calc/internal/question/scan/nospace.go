package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

// This file has the full disks that a broker's log shows.

// WriteFailed is the ID of the finding for "No space left on device" in a broker's log.
const WriteFailed = "write-failed"

// failedWrites returns the writes that have failed on a full disk since their broker's last start.
func (m *model) failedWrites() (failed []observe.Incident) {
	for _, i := range m.in.Incidents {
		if i.Kind == observe.NoSpace {
			failed = append(failed, i)
		}
	}
	return failed
}

// hasFailedWrite reports whether one of the failed writes is known to be a broker's.
func (m *model) hasFailedWrite(b *snapshot.Broker) bool {
	return slices.ContainsFunc(m.failedWrites(), func(i observe.Incident) bool {
		if i.Broker == nil || b.ID < 0 {
			return len(m.Brokers) == 1
		}
		return *i.Broker == b.ID
	})
}

// logShowsFullDisk reports whether a log shows a full disk that may still be full. Emptied segments are old news once the
// input shows the brokers.
func (m *model) logShowsFullDisk() bool {
	emptied := slices.ContainsFunc(m.in.Incidents, func(i observe.Incident) bool { return i.Kind == observe.Emptied })
	return m.failedWrites() != nil || emptied && len(m.Brokers) == 0
}

// writeFailed returns the finding for a failed write, or nil. A volume that was measured as full needs none.
func (m *model) writeFailed() *Finding {
	failed := m.failedWrites()
	if failed == nil {
		return nil
	}
	for i := range m.Brokers {
		if slices.ContainsFunc(placesOf(&m.Brokers[i]), m.isFull) {
			return nil
		}
	}
	first := failed[0]
	return &Finding{
		ID: WriteFailed, Broker: first.Broker, Title: "A broker has run out of disk space",
		Cause:    "Kafka takes a log directory offline when a write fails, until the broker restarts.",
		Evidence: fmt.Sprintf("%s:%d shows a failed write, and no start after it.", first.File, first.Line),
		Next:     "Follow the recovery steps. If the broker has started since, add its newer log.",
	}
}
