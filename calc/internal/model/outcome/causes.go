package outcome

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file splits an excess of time or bytes into its causes.

// CauseKind is a reason why a log keeps more than its retention.
type CauseKind uint8

// The reasons. Those from RemoteOutage on block deletion, and no setting of the topic shortens them.
const (
	NoCause CauseKind = iota
	WholeSegments
	RetentionCheck
	FutureTimestamp
	MergedSegments
	DeleteDelay
	Overhead
	RemoteOutage
	HeldWatermark
	BrokerRestart
	SlowUpload
	EarlierConfig
	LateFirstCheck
)

// Cause is one contribution to an excess.
type Cause struct {
	Kind  CauseKind
	Key   string       // the setting responsible, or ""
	Time  units.Millis // the delay, if it is one
	Bytes units.Bytes  // per replica, if the excess is a size
}

// Negligible is the time by which records may outlive even the shortest retention without a finding.
const Negligible = 30 * units.Second

// FarBeyond reports whether an age exceeds a retention time by more than a quarter.
func FarBeyond(age, retention units.Millis) bool {
	return retention >= 0 && age-retention > max(retention/4, Negligible)
}

// Overstay is records that outlive a retention time by more than a quarter.
type Overstay struct {
	Age, Retention units.Millis
	Causes         []Cause      // the largest first; each has its share of the excess
	Active         units.Millis // the longest time for which a segment is active; a size limit or a cleaning can make its share smaller
}

// Main returns the largest cause, with its whole time.
func (o *Overstay) Main() Cause {
	main := o.Causes[0]
	if main.Kind == WholeSegments {
		main.Time = o.Active
	}
	return main
}

// Overstay returns how readable records outlive retention.ms, or nil if they do not.
func (o *Outcome) Overstay() *Overstay {
	s := o.Simulated.Scenario
	if k, stats, cleaned := o.Cleaner(); cleaned {
		if !o.Log.Delete || o.Log.RetentionMs != s.Log().RetentionMs {
			return nil
		}
		return o.overstay(o.Log.RetentionMs, stats.OldestRecord, "log.cleaner.backoff.ms", k.Backoff)
	}
	c := ConfigAt(o.Simulated, o.Ages.MostAt)
	if !c.Delete || c.Compact || o.Growth != GrowthEnds && o.Growth != GrowthThroughput || o.Ages.Readable.Empty() {
		return nil
	}
	if remote, tiered := s.Remote(); tiered && c.TieredCopy() {
		return o.overstay(c.RetentionMs, o.Ages.Readable.High, "remote.log.manager.task.interval.ms", remote.TaskInterval)
	}
	interval := s.Broker().RetentionCheckInterval
	if ConfigAt(o.Simulated, o.Ages.MostAt-interval).RetentionMs != c.RetentionMs {
		return nil // the records were retained under an earlier, longer limit
	}
	return o.overstay(c.RetentionMs, o.Ages.Readable.High, CheckKey, interval)
}

// AgeStillRises reports whether a longer simulation may find an older record: the age is highest at the end of this one, or in the
// last of the first few merged segments, which differ in length.
func (o *Outcome) AgeStillRises() bool {
	const fewSegments = 3
	if o.Ages.Readable.Empty() {
		return false
	}
	until, merging := o.Simulated.Timeline.Until(), o.Ages.Readable.High-o.Log.RetentionMs
	isUnconfirmed := o.Log.Compact && until-o.Ages.MostAt < merging && (until-o.Log.RetentionMs)/fewSegments < merging
	return o.Ages.MostAt >= until || isUnconfirmed
}

// LocalOverstay returns how the local segments of a tiered log outlive local.retention.ms, or nil if they do not.
func (o *Outcome) LocalOverstay() *Overstay {
	s, local := o.Simulated.Scenario, LocalRetention(o.Log)
	if local.MsKey != "local.retention.ms" || o.Growth != GrowthEnds || o.Log != s.Log() || len(s.Outages()) > 0 || o.Ages.AtDeletion.Empty() {
		return nil
	}
	return o.overstay(local.Ms, o.Ages.AtDeletion.High, CheckKey, s.Broker().RetentionCheckInterval)
}

// overstay ranks the causes of an age. intervalKey names the task that deletes expired segments.
func (o *Outcome) overstay(retention, age units.Millis, intervalKey string, interval units.Millis) *Overstay {
	excess := age - retention
	if !FarBeyond(age, retention) || o.IsPurged() {
		return nil
	}
	ahead := min(o.Simulated.Scenario.MostAhead(), excess)
	active := o.ActiveTime()
	if reason, _ := TopReason(o.Counts.RollsBy); reason == sim.ByRetention {
		active = 0 // the whole log expires before a segment fills
	}
	// Uneven traffic keeps some segments active for longer than the average, up to segment.ms.
	segment := min(max(active, excess-ahead-min(interval, excess)), o.Log.SegmentMs, excess)
	active = min(active, o.longestRoll().active, age)
	rest := Cause{Kind: o.blocker()}
	_, stats, cleaned := o.Cleaner()
	if cleaned {
		active = stats.LongestActive
	}
	if cleaned && stats.Cleanings > 0 {
		segment = min(segment, stats.LongestActive)
		rest = Cause{Kind: MergedSegments, Key: "segment.bytes"}
	}
	rest.Time = excess - min(excess, intmath.Add(segment+ahead, interval))
	causes := []Cause{
		{Kind: WholeSegments, Key: o.LongestRollKey(), Time: segment},
		{Kind: RetentionCheck, Key: intervalKey, Time: interval},
		{Kind: FutureTimestamp, Key: "message.timestamp.type", Time: ahead},
		rest,
	}
	stable.Sort(causes, func(a, b Cause) int { return cmp.Compare(b.Time, a.Time) })
	return &Overstay{Age: age, Retention: retention, Causes: causes, Active: max(segment, active)}
}

// blocker returns the cause of an excess that no interval or segment size explains.
func (o *Outcome) blocker() CauseKind {
	switch s := o.Simulated.Scenario; {
	case len(s.Outages()) > 0:
		return RemoteOutage
	case schedules[sim.HighWatermark](s):
		return HeldWatermark
	case schedules[sim.Restart](s):
		return BrokerRestart
	case o.Log.TieredCopy():
		return SlowUpload
	case s.MostAhead() > 0:
		return FutureTimestamp
	case o.Log != s.Log():
		return EarlierConfig
	}
	return LateFirstCheck
}

func schedules[A sim.Action](s core.Scenario) bool {
	return slices.ContainsFunc(s.Steps(), func(step sim.Step) bool {
		_, is := step.Do.(A)
		return is
	})
}

// SizeCauses lists what a replica stores on top of its retained data, the largest first.
func (o *Outcome) SizeCauses() []Cause {
	s, u := o.Simulated.Scenario, o.Simulated.Timeline.AtPeak()
	segment, rollKey := o.LargestSegment()
	if full, key := o.fullSegment(); full < segment {
		segment, rollKey = full, key
	}
	interval, delay := s.Broker().RetentionCheckInterval, o.Log.FileDeleteDelayMs
	causes := []Cause{
		{Kind: WholeSegments, Key: rollKey, Bytes: min(segment, o.Peak.Log.Bytes)},
		{Kind: RetentionCheck, Key: CheckKey, Time: interval, Bytes: s.MostBytes(interval)},
		{Kind: DeleteDelay, Key: "file.delete.delay.ms", Time: delay, Bytes: s.MostBytes(delay)},
	}
	records := u.Log + u.AwaitingLog
	retained, _ := o.Retained()
	explained := retained
	for _, c := range causes {
		explained = intmath.Add(explained, c.Bytes)
	}
	rest := Cause{Kind: o.blocker(), Bytes: max(records-explained, 0)}
	// The peak can lie before a change that lowers the retention, or until the check after it has freed the space.
	earlier := ConfigAt(o.Simulated, o.Peak.Allocated.At-limit.Window(o.Log, interval))
	if then, _ := RetainedBy(o.Simulated, earlier); then-retained > rest.Bytes/2 {
		rest.Kind = EarlierConfig
	}
	causes = append(causes, Cause{Kind: Overhead, Bytes: u.Allocated - records}, rest)
	stable.Sort(causes, func(a, b Cause) int { return cmp.Compare(b.Bytes, a.Bytes) })
	return causes
}
