package provider

import (
	"fmt"
	"math"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Stay explains why a record is still on the disk, or when it was deleted.
type Stay struct {
	Still   bool
	Because string // a sentence
	Closes  units.Millis
	Expires units.Millis // when the newest record of its segment is older than the retention; [units.Never] without one
	Gone    units.Millis // when the last partition's segment is deleted; [units.Never] if it is not, within the simulation
	// Between is the range of deletion times over all time zones. It is empty unless the daily cleanup deletes the
	// record and time.zone is not specified.
	Between sim.Range[units.Millis]

	// The topic's segments at that time, of all its partitions.
	Open, Closed, Eligible int64 // Closed ones have not expired
}

// Why explains whether a record written at one time is still on the disk at another. The error is a [*units.FieldError]
// for an unknown topic or a time outside the simulation.
func (d *Disk) Why(topic string, record, at units.Millis) (Stay, error) {
	var t *diskTopic
	for i := range d.topics {
		if d.topics[i].name == topic {
			t = &d.topics[i]
		}
	}
	switch {
	case t == nil:
		return Stay{}, &units.FieldError{Key: "topic", Value: topic, Problem: "unknown topic"}
	case at < record || at > d.Until:
		return Stay{}, &units.FieldError{Key: "at", Value: at.Text(), Problem: fmt.Sprintf("must be between the record's write time and the end of the simulation (%s)", d.Until)}
	}
	// The record is the last byte that its partition has received at that time. With 1 GiB segments, it is still in segment 0 when
	// exactly 1 GiB is written. The segment rolls when it is full, and Closes is math.MaxInt64 if it never is.
	segment := max(t.by(record)-1, 0) / t.segment
	s := Stay{Closes: t.when((segment + 1) * t.segment), Expires: units.Never, Gone: units.Never}
	if t.retention >= 0 && s.Closes < math.MaxInt64-t.retention { // otherwise it never rolls, or never expires
		s.Expires = s.Closes + t.retention
	}
	// The history counts the deleted segments of all partitions. Find the cleanup that deleted this one in the last of them.
	i := sort.Search(len(t.history), func(i int) bool { return t.history[i].deleted >= (segment+1)*t.parts })
	by := Cleaning(0)
	if i < len(t.history) {
		s.Gone, by = t.history[i].at, t.history[i].kind
	}
	s.Still = at < s.Gone
	s.Between = sim.Range[units.Millis]{Low: 1} // empty
	if d.zoneAssumed && by == Daily && s.Gone-s.Expires <= units.Day {
		// Only the daily cleanup at 04:00 depends on the time zone. If the zone is assumed, that cleanup can be at any time in the day
		// after the expiry. No range is given for a later deletion, which has missed a daily cleanup and would lie outside the range.
		s.Between = sim.Range[units.Millis]{Low: s.Expires, High: s.Expires + units.Day}
	}
	// The cases follow a segment's life: deleted already, still active, within retention, or expired and waiting.
	switch {
	case !s.Still:
		s.Because = fmt.Sprintf("The record was deleted at %s, %s after it was written (%s cleanup).", s.Gone, s.Gone-record, by)
	case at < s.Closes && s.Closes == math.MaxInt64:
		s.Because = "The record is in the active segment, which never fills up at this throughput. Only rolled segments are deleted."
	case at < s.Closes:
		s.Because = fmt.Sprintf("The record is in the active segment, which will not roll until %s. Only rolled segments are deleted.", s.Closes)
	case at < s.Expires && s.Expires == units.Never:
		s.Because = "The topic has no time limit on retention."
	case at < s.Expires:
		s.Because = fmt.Sprintf("The record's segment rolled at %s. With retention.ms=%s, the segment expires at %s.", s.Closes, t.retention.Text(), s.Expires)
	case s.Gone == units.Never:
		s.Because = fmt.Sprintf("The record's segment expired at %s. No cleanup runs before the simulation ends.", s.Expires)
	default:
		s.Because = fmt.Sprintf("The record's segment expired at %s. It will be deleted at %s (%s cleanup).", s.Expires, s.Gone, by)
	}
	s.count(t, at)
	if !s.Between.Empty() && at >= s.Expires { // before the expiry, the answer is the same in every time zone
		s.Because += fmt.Sprintf(" This assumes 04:00 UTC. In any time zone, it is deleted between %s and %s.", s.Between.Low, s.Between.High)
	}
	if d.sizeless { // no disk size was specified, so no threshold was simulated
		s.Because += " This assumes that disk usage stays below the thresholds for early cleanup."
	}
	return s, nil
}

// ExplainRecord is [Disk.Why] for a request, which need not have a disk size. It simulates until the record is deleted,
// for up to ten years.
func ExplainRecord(r Request, topic string, record, at units.Millis) (Stay, error) {
	const longest = 3650 * units.Day
	explain := func(horizon units.Millis) (Stay, error) {
		d, err := SimulateCleanup(r, min(horizon, longest))
		if err != nil {
			return Stay{}, err
		}
		return d.Why(topic, record, at)
	}
	horizon := max(r.Horizon(), at)
	s, err := explain(horizon)
	// A longer simulation adds nothing if the deletion is known, or if the record does not expire within the longest one.
	if err != nil || s.Gone != units.Never || s.Expires >= longest {
		return s, err
	}
	// The record outlasts the first simulation. Simulate again until after its expiry, and the daily cleanup that follows within a day.
	return explain(max(horizon, s.Expires+2*units.Day))
}

// count counts the topic's segments at a time.
func (s *Stay) count(t *diskTopic, at units.Millis) {
	gone := int64(0)
	if i := sort.Search(len(t.history), func(i int) bool { return t.history[i].at > at }); i > 0 {
		gone = t.history[i-1].deleted
	}
	expired := max(t.expired(at), gone) // a forced cleanup also deletes segments that have not expired
	s.Open, s.Closed, s.Eligible = t.parts, t.closed(at)-expired, expired-gone
}

// Segments describes the segment counts in a sentence.
func (s *Stay) Segments() string {
	return fmt.Sprintf("At that time the topic has %s, %s within retention, and %s awaiting cleanup.",
		textfmt.Count(s.Open, "active segment", "active segments"), textfmt.Count(s.Closed, "rolled segment", "rolled segments"),
		textfmt.Count(s.Eligible, "expired segment", "expired segments"))
}
