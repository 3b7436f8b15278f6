package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// This file decides between a snapshot and the brokers' logs. The newer of the two says whether a broker runs.

const (
	// justScanned is the age up to which a snapshot is newer than any log, whatever the log's time zone is.
	justScanned = units.Minute
	// mostBehindUTC is how much earlier than in UTC a local time can be.
	mostBehindUTC = 12 * units.Hour
)

// withNewestEvidence returns the input without the failures that precede its scan or listing, and without the states of brokers that
// a later line of a log contradicts.
func withNewestEvidence(in Input) Input {
	if in.Incidents == nil {
		return in
	}
	// A listing with later writes shows that the failed log directory is back online.
	in.Incidents = slices.DeleteFunc(slices.Clone(in.Incidents), func(i observe.Incident) bool {
		return i.Kind == observe.DirFailed && isWrittenSince(in.Cluster.Snapshot, i)
	})
	if in.Cluster.BootstrapServer == "" { // only a scan knows the states of brokers
		return in
	}
	s := *in.Cluster.Snapshot // a copy, because the caller shares the original
	s.Brokers = slices.Clone(s.Brokers)
	// A scan that has just run is newer than every log, although a log in a zone ahead of UTC can have later times. in.Now is 0 if the
	// present time is unknown.
	isLive := in.Now > 0 && max(in.Now-s.TakenAt, s.TakenAt-in.Now) < justScanned
	var kept []observe.Incident
	outdated := false
	for _, i := range in.Incidents {
		isNewer := !isLive && i.At > s.TakenAt
		var b *snapshot.Broker
		if i.Broker != nil {
			b = s.Broker(*i.Broker)
		} else if len(s.Brokers) == 1 { // a log that does not show its broker can only be from this one
			b = &s.Brokers[0]
		}
		switch {
		// A start is no failure, so it is not kept. If it follows a scan that found the broker stopped, the recovery steps would be for a
		// broker that may run again. The state becomes unknown, and a gap prevents an all-clear.
		case i.Kind == observe.Started:
			if isNewer && b != nil && b.State == snapshot.Stopped {
				b.State = ""
				outdated = true
				missing := fmt.Sprintf("a scan since %s has started again", brokerName(b))
				in.Gaps = append(slices.Clip(in.Gaps), gap.Gap{Missing: missing, Next: gap.Advise("a new snapshot of partsize scan")})
			}
		// A scan shows only whether a log directory is online, so it cannot contradict other incidents, such as an emptied segment.
		case i.Kind != observe.DirFailed:
			kept = append(kept, i)
		// The scan reports the failure itself, so the line would repeat it. A log without a known broker may be from any that has failed.
		case b != nil && showsFailure(*b), b == nil && slices.ContainsFunc(s.Brokers, showsFailure):
		case isNewer: // the failure came after the scan, so the scan's states and free space no longer hold
			kept = append(kept, i)
			outdated = true
			forgetRunning(s.Brokers)
			if b != nil {
				forgetFreeSpace(b)
			}
		// Any other failure is dropped, because the scan has found no failure since. It gets a warning if that order is uncertain: the line
		// has no time, or a local one. 09:00 in a log can be 21:00 UTC, and so after a scan at 15:00 UTC.
		case !isLive && (i.At == 0 || i.At > s.TakenAt-mostBehindUTC):
			in.Warnings = append(slices.Clip(in.Warnings),
				i.Prefix("a log directory failed, possibly after the snapshot; if the broker is down, do not start it, and scan again"))
		}
	}
	in.Incidents = kept
	if outdated {
		in.Cluster = estimate.New(&s)
		in.Memo = nil // its simulations are of the replaced cluster
	}
	return in
}

func showsFailure(b snapshot.Broker) bool {
	return b.State == snapshot.Stopped || slices.ContainsFunc(b.LogDirs, func(d snapshot.LogDir) bool { return d.Error != "" })
}

// forgetRunning leaves it open whether brokers run. If one has filled up, others may have too.
func forgetRunning(brokers []snapshot.Broker) {
	for i := range brokers {
		if brokers[i].State == snapshot.Running {
			brokers[i].State = ""
		}
	}
}

// forgetFreeSpace removes what the scan has measured of a broker's volumes. It keeps the figures of df.
func forgetFreeSpace(b *snapshot.Broker) {
	b.LogDirs = slices.Clone(b.LogDirs)
	for i := range b.LogDirs {
		if d := &b.LogDirs[i]; d.Mount == "" {
			d.Total, d.Usable = nil, nil
		}
	}
}
