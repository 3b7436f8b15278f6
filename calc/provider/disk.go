package provider

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Limits of [PlayDisk].
const (
	maxDiskSteps = 200_000
	maxMarks     = 20_000
	diskBuckets  = 1024
)

// Cleaning is the kind of an event on an instance's disk: a deletion, or a change of write protection.
type Cleaning uint8

// The kinds.
const (
	Daily     Cleaning = iota + 1 // expired messages, once a day
	Periodic                      // expired messages, while the disk is above the first threshold
	Expired                       // expired messages, as soon as they are
	Forced                        // the oldest messages, expired or not
	Purge                         // up to a tenth of each partition, expired or not
	Protected                     // writes are blocked
	Released                      // writes are allowed again
)

//text:yes
var cleaningNames = [...]string{Daily: "daily", Periodic: "periodic", Expired: "expired", Forced: "forced", Purge: "purge",
	Protected: "write-protected", Released: "writable again"}

// String is a word for the kind.
func (c Cleaning) String() string { return cleaningNames[c] }

// Mark is one event on the disk.
type Mark struct {
	At       units.Millis
	Kind     Cleaning
	Segments int64 // deleted, of all partitions
	Freed    units.Bytes
	// FreedMost is the upper limit that the source allows for a [Purge]. For other kinds it equals Freed.
	FreedMost units.Bytes
	Used      units.Bytes // usage after the event
}

// Span is a time range with its minimum and maximum disk usage.
type Span struct {
	From, To units.Millis
	Used     sim.Range[units.Bytes]
}

// Line is a threshold.
type Line struct {
	Percent int64
	Bytes   units.Bytes
	Effect  Effect
	Action  string
}

// Kept is the effective retention of a topic.
type Kept struct {
	Topic      string
	Configured units.Millis // negative: no limit by time
	// Least is the age of the youngest record that was deleted, and Most is the highest age that a record reached.
	// Least is [units.Never] if nothing was deleted.
	Least, Most units.Millis
	Forced      int64 // segments deleted before they expired, in all partitions
}

// Disk is an instance's disk over time.
type Disk struct {
	Size    units.Bytes // 0: the service has no thresholds, as Serverless
	Lines   []Line      // from low to high
	Spans   []Span      // the envelope
	Marks   []Mark      // the first 20,000
	Counts  [Released + 1]int64
	Kept    []Kept // in the request's order
	Peak    sim.Moment
	Until   units.Millis
	Cut     bool // the simulation stopped after 200,000 steps
	Assumed []string

	topics      []diskTopic
	sizeless    bool // no disk size was specified, so no threshold is reached
	zoneAssumed bool // the time zone of the daily cleaning is assumed
}

// PeakPercent returns the peak usage as a percentage of the disk size, rounded down to one decimal.
func (d *Disk) PeakPercent() string { return percent(int64(d.Peak.Bytes), int64(d.Size)) }

// PlayDisk simulates an instance's disk by ApsaraMQ's rules, from time 0 ([core.Epoch]) to the horizon. Segments roll
// when they are full, only rolled segments are deleted, and disk usage decides when.
//
// Cloud storage: below 75 %, expired messages are deleted at 04:00 in time.zone. From 75 %, they are deleted every
// cleanup.period, oldest first, until usage is lower. From 85 %, the oldest rolled segments are deleted immediately.
// From 90 %, writes are blocked. Events at the same instant happen in this order.
//
// Local storage: expired messages are deleted every cleanup.period. From 83 %, each period also deletes up to a tenth
// of every partition, in whole segments. From 88 %, writes are blocked. Serverless: expired messages are deleted every
// period.
//
// The error is a [*units.FieldError] if the disk size or a topic's traffic is unknown, or if the service has no such
// cleanup. [Disk.Assumed] lists what the sources leave open.
func PlayDisk(r Request, horizon units.Millis) (*Disk, error) { return playDisk(r, horizon, true) }

// SimulateCleanup is [PlayDisk] with an optional disk size. Without one, it assumes that usage stays below all thresholds,
// and the result has no Size and no Lines.
func SimulateCleanup(r Request, horizon units.Millis) (*Disk, error) {
	return playDisk(r, horizon, false)
}

// playDisk implements [PlayDisk] and [SimulateCleanup]. needsSize makes a missing disk size an error.
func playDisk(r Request, horizon units.Millis, needsSize bool) (*Disk, error) {
	d := &Disk{Until: max(horizon, 1)}
	p := diskSim{d: d, plan: r.Plan().ID, nextPeriodic: units.Never}
	if !r.service().Cleans { // only ApsaraMQ deletes data by disk usage
		return nil, &units.FieldError{Key: "service", Value: r.service().ID, Problem: "has no known cleanup by disk usage", Nearest: apsaraMQ.ID}
	}
	disk, known := r.option("disk")
	if p.plan != "serverless" { // Serverless has no disk size, and so no thresholds
		if !known && needsSize {
			return nil, &units.FieldError{Key: "disk", Problem: "is required, because disk usage decides what is deleted", Hint: "specify the disk size of the whole instance, such as 900GB"}
		}
		d.Size, p.size = units.Bytes(disk), disk
	}
	zone, _ := r.option("time.zone")
	period, _ := r.option("cleanup.period")
	p.zone, p.period = units.Millis(zone), units.Millis(period)
	copies, _ := r.option("copies") // how often a record counts towards the disk: 1 or 3 by default
	stored, _ := r.option("stored") // bytes in each partition at the start
	for i := range r.Topics {
		t := &r.Topics[i]
		if err := r.untimed(t); err != nil {
			return nil, err
		}
		segment, _ := r.number(t, conf.SegmentBytes)
		overhead := usage.OverheadOf(t.Config.Given)
		retention, _ := r.number(t, conf.RetentionMs)
		// The simulation treats all partitions of a topic as equal, so a skewed topic counts with its average partition.
		d.topics = append(d.topics, diskTopic{
			written: newWritten(t.averagePartition(), stored), name: t.Name, parts: t.partitions(), copies: copies, overhead: overhead, segment: max(segment, 1),
			retention: units.Millis(retention), kept: Kept{Topic: t.Name, Configured: units.Millis(retention), Least: units.Never},
		})
	}
	d.sizeless = !known && p.plan != "serverless" // Serverless has no size that could be missing
	if !d.sizeless {                              // thresholds are percentages of the size, so without one they would all be at 0 bytes
		d.lines(r.service(), p.plan)
	}
	p.internal = r.bytesOnFullestDisk(&Ladder{Whose: "instance"}, noBytes)
	p.goOn = r.goOn
	if !p.play() { // it returns false if Request.Yield asks it to stop
		return nil, errStopped
	}
	d.assume(&r, p.plan)
	return d, nil
}

// errStopped reports that [Request.Yield] returned false.
const errStopped = stopped("the simulation was stopped")

// stopped is a constant error. With errors.New, package initialization would link the rules of all services into
// programs that do not use them.
type stopped string

func (s stopped) Error() string { return string(s) }

// assume lists what the simulation had to assume because the service's documents leave it open. It lists only what applies to
// the plan and its topics, and no option that the user has specified.
func (d *Disk) assume(r *Request, plan string) {
	for _, key := range []string{"time.zone", "cleanup.period"} {
		hasDailyCleanup := plan != "serverless" && plan != "local-storage"
		if key == "time.zone" && !hasDailyCleanup {
			continue // the time zone only decides when the cleanup at 04:00 runs
		}
		if o, _ := OptionOf(key); r.text(key) == "" {
			d.Assumed = append(d.Assumed, fmt.Sprintf("%s=%s: %s", key, o.Default, o.Assumed))
			d.zoneAssumed = d.zoneAssumed || key == "time.zone"
		}
	}
	for i := range r.Topics {
		if given := r.Topics[i].Config.Has(conf.SegmentBytes); !given {
			d.Assumed = append(d.Assumed, "segment.bytes=1GiB: the source says 1 GB, which may mean 10⁹ bytes (segment.bytes=1GB)")
			break // the assumption is the same for all topics
		}
	}
	// A user who has set a size limit (any value but -1) would expect it to apply.
	if slices.ContainsFunc(r.Topics, func(t Topic) bool { n, _ := r.number(&t, conf.RetentionBytes); return n >= 0 }) {
		d.Assumed = append(d.Assumed, "retention.bytes is not applied: the source describes only cleanup by time and by disk usage")
	}
	switch {
	case d.sizeless: // no threshold is reached, so the assumptions about them below do not apply
		d.Assumed = append(d.Assumed, "disk usage stays below the thresholds: no disk size is specified")
	case plan == "cloud-storage":
		d.Assumed = append(d.Assumed, "at 85 % usage, segments are deleted one by one until usage is lower: the source does not state how much is deleted")
	case plan == "local-storage":
		says := "every cleanup.period, 10 % of each partition is deleted, rounded down to whole segments: the source states neither the rounding nor the interval"
		if i := slices.IndexFunc(d.Marks, func(m Mark) bool { return m.Kind == Purge }); i >= 0 && d.Marks[i].FreedMost > d.Marks[i].Freed {
			// The rounding made a difference, so show how large it is.
			m := &d.Marks[i]
			says += fmt.Sprintf(". The first such cleanup frees %s and a full tenth would be %s, so %s to %s stay in use",
				r.size(m.Freed), r.size(m.FreedMost), r.size(m.Used-(m.FreedMost-m.Freed)), r.size(m.Used))
		}
		d.Assumed = append(d.Assumed, says)
	}
}

// lines sets the plan's thresholds, in bytes of this disk.
func (d *Disk) lines(s *Service, plan string) {
	for i := range s.Rules {
		rule := &s.Rules[i]
		if rule.Ladder == nil || !rule.holdsFor(plan) {
			continue
		}
		for _, g := range rule.Ladder.Rungs {
			d.Lines = append(d.Lines, Line{g.Percent, units.Bytes(intmath.MulDivUp(int64(d.Size), g.Percent, 100)), g.Effect, g.Action})
		}
	}
}
