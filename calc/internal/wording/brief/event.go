package brief

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file words the stages of a load or a cut that ends. Their times count from its start.

// Event is such a load, such a cut, or both.
type Event struct {
	Stages  usage.Stages
	Restore *Restore // nil without a shorter retention
	Limit   goal.Limit
	// Enlarged and MaxSize are as in [Bar], if autoscaling changes the sizes of the stages.
	Enlarged Enlargement
	MaxSize  units.Bytes

	LoadEnds units.Millis // 0 without a load
	Full     *FullAt      // nil unless the load takes a disk to its ceiling
	// Deletes is what a cut on a later day would delete of today's data, with all replicas, or 0.
	Deletes units.Bytes
	// BelowUntil is when the growth would take a disk above the limit if a cut without a load stayed, or 0.
	BelowUntil units.Millis
	// UntilSpace is the highest level of today's disks under a cut, until the restore. It is empty unless that waits for more space.
	UntilSpace Amount
	IsAtBest   bool // that cut counts on data which only disk.used shows
	OnlyCuts   bool // the change has nothing but that cut
	IsUndated  bool // the times at which records expire rest on an assumed retention

	// Leads reports that the headline is about the event. Only then has Anyway its dates.
	Leads  bool
	Anyway Anyway
}

// Anyway is when a disk passes the limit and reaches its ceiling, apart from an event. Each time may be Never.
type Anyway struct {
	Above     units.Millis
	Full      FullAt
	Within    units.Millis // the time to plan for
	IsAsToday bool         // Full is the date without the change too
}

// IsInTime reports whether a date is within the time to plan for, so that it counts for the status.
func (a Anyway) IsInTime() bool { return min(a.Above, a.Full.At) <= a.Within }

// Event returns the load or the cut that ends, or nil.
func (d *Draft) Event() *Event {
	if d.Change == nil {
		return nil
	}
	return d.Change.Event
}

// cutsWithLoad reports whether a cut waits for a later load.
func (e *Event) cutsWithLoad() bool {
	return e.Restore != nil && e.Restore.Planned > 0 && e.Restore.CutAt == e.Stages.Starts()
}

// Label names a stage.
func (e *Event) Label(w Words, s usage.Stage) string {
	switch s.Kind {
	case usage.StageToday:
		return w.Say("Today").String()
	case usage.StageStart:
		return w.Say("Load starts").String()
	case usage.StageCut:
		return w.Say("With the cut").String()
	case usage.StagePeak:
		return w.Say("Peak").String()
	case usage.StageSecondPeak:
		return w.Say("Second peak").String()
	case usage.StageRestore:
		if s.NeverFits {
			return w.Say("If restored").String()
		}
		return w.Say("Restore").String()
	}
	return w.Say("Afterwards").String()
}

// HidesTime reports whether the time of a stage rests on an assumed retention, or on disk space that has no day.
func (e *Event) HidesTime(s usage.Stage) bool {
	if e.Restore != nil && e.Restore.HasNoDay() {
		return s.At > 0
	}
	return e.IsUndated && (s.Kind == usage.StageAfter || s.Kind == usage.StageSecondPeak || s.Kind == usage.StagePeak && s.At != e.LoadEnds)
}

// Since returns the time from the start of the event until a stage, such as "7 d". It is "" if there is none to state.
func (e *Event) Since(s usage.Stage) string {
	if s.At <= e.Stages.Starts() || e.HidesTime(s) {
		return ""
	}
	return format.Date(s.At - e.Stages.Starts())
}

// When returns words such as "7 d after the start", without any date. They are empty for today.
func (e *Event) When(w Words, s usage.Stage) Phrase {
	switch since := e.Since(s); {
	case s.Kind == usage.StageStart:
		return Later{At: s.At}.Phrase(w)
	case s.Kind == usage.StageRestore && e.Restore.HasNoDay():
		return w.Say("once the space is added")
	case since == "":
		return Phrase{}
	case e.Stages.Starts() == 0:
		return w.Say("after %s", since)
	default:
		return w.Say("%s after the start", since)
	}
}

// refillOf returns the stage to which a restore leads, if one row has both: the restore itself still has the level of the cut. Beside a load,
// that is only so if the old retention never fits, because a low level would then invite the restore. Otherwise it returns nil.
func (e *Event) refillOf(s usage.Stage) *usage.Stage {
	i := slices.Index(e.Stages, s) + 1
	if s.Kind != usage.StageRestore || e.LoadEnds > 0 && !s.NeverFits || i == len(e.Stages) || e.Stages[i].Kind != usage.StageAfter {
		return nil
	}
	return &e.Stages[i]
}

// refilled returns words such as "refilled after 9 d". They are empty if that time is unknown.
func (e *Event) refilled(w Words, after usage.Stage) Phrase {
	if e.Since(after) == "" {
		return Phrase{}
	}
	return w.Say("refilled %s", e.When(w, after))
}

// Rows returns the stages as the bars of a screen. rising are the [Draft.Rows] of a usage that never stops rising, or nil. The first has
// the future without the change.
func (e *Event) Rows(w Words, rising []Bar) (rows []Bar) {
	for i, s := range e.Stages {
		row := Bar{Label: e.Label(w, s), Peak: s.Used, Size: s.Size, Aside: true, Note: e.note(w, s).String()}
		if e.Enlarged.Today > 0 {
			row.Size, row.Enlarged = e.MaxSize, Enlargement{Today: s.Size, AtPeak: s.Size}
		}
		switch s.Kind {
		case usage.StageToday:
			if row.IsRow = s.Used == 0; rising != nil {
				row.Note, row.HasDeadline = rising[0].Note, rising[0].HasDeadline
			}
		case usage.StageStart:
			if today := &rows[0]; today.Note == "" && today.Size > 0 && today.Size == row.Size && today.Share() == row.Share() { // one row says both
				today.Note = e.untilStart(w, s).String()
				continue
			}
		case usage.StageAfter:
			if e.refillOf(e.Stages[i-1]) != nil {
				restore := &rows[len(rows)-1]
				row.Label, row.Note = restore.Label, w.Join("; ", Text(restore.Note), e.refilled(w, s)).String()
				if e.UntilSpace.Size > 0 && !e.Restore.HasNoDay() {
					row.Note = e.noteOfNewDisks(w, e.Stages[i-1], s).String()
				}
				rows = rows[:len(rows)-1]
			}
		case usage.StagePeak, usage.StageCut:
			if row.Aside = false; e.Full != nil {
				row.Status = Fails
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// noteOfNewDisks has room for only one time: the first day of the restore if it has a date, or else when the disks reach the level of the row.
func (e *Event) noteOfNewDisks(w Words, restore, after usage.Stage) Phrase {
	when := e.refilled(w, after)
	if restore.Date != "" && e.hasDayOfRestore() {
		when = e.note(w, restore)
	}
	return w.Join(", ", w.Say("of new disks"), when)
}

func (e *Event) note(w Words, s usage.Stage) Phrase {
	switch {
	case s.Kind == usage.StageToday:
		return Phrase{}
	case s.Kind == usage.StageStart && e.cutsWithLoad():
		return w.Say("cut %s", e.start(w, s))
	case s.Kind == usage.StageStart:
		return e.start(w, s)
	case s.Kind == usage.StageCut && 0 < e.BelowUntil && e.BelowUntil <= e.Anyway.Within:
		return w.Say("if it stays, above %s after %s", e.Limit, format.RoundedDown(e.BelowUntil))
	case s.Kind == usage.StageCut && e.UntilSpace.Size > 0:
		return w.Say("of today's disks")
	case s.Likely > 0:
		return w.Join(", ", w.Say("upper bound"), Text(cmp.Or(s.Date, e.When(w, s).String())))
	}
	if s.Date != "" && s.Kind == usage.StageRestore && e.hasDayOfRestore() {
		return w.Say("from %s", s.Date)
	}
	if s.Date != "" && e.Stages.Starts() == 0 {
		return w.Say("on %s", s.Date)
	}
	return w.Join(", ", Text(s.Date), e.When(w, s))
}

// start returns words such as "on 2027-11-26" or "in 45 days".
func (e *Event) start(w Words, s usage.Stage) Phrase {
	return Later{s.At, s.Date}.Phrase(w)
}

func (e *Event) untilStart(w Words, s usage.Stage) Phrase {
	if e.cutsWithLoad() {
		return w.Say("until the cut %s", e.start(w, s))
	}
	return w.Say("until the load starts %s", e.start(w, s))
}

// BeforeSpace warns that a cut leaves today's disks above the limit.
func (e *Event) BeforeSpace(w Words) Part {
	return w.Say("in spite of the cut, today's disks reach %s before the restore. Add the space sooner, or cut more", e.UntilSpace.share())
}

// Apart returns the sentence about the dates that the disks have anyway, or nil.
func (e *Event) Apart(w Words) Part {
	a := e.Anyway
	var fact Part
	switch isAbove := 0 < a.Above && a.Above < a.Full.At; {
	case isAbove && a.Full.At != units.Never && a.Full.isFull() && a.Full.Ceiling.Proviso == usage.Always:
		fact = w.Say("a disk is above the %s limit after %s, and %s", e.Limit, format.Date(a.Above), a.Full)
	case isAbove && a.Full.At != units.Never:
		fact = w.Say("a disk is above the %s limit after %s, and %s", e.Limit, format.Date(a.Above), a.Full.on(w, w.Say("it")))
	case isAbove:
		fact = w.Say("a disk is above the %s limit after %s", e.Limit, format.Date(a.Above))
	case a.Full.At != units.Never:
		fact = a.Full.on(w, w.Say("a disk"))
	case a.Above == 0 && e.Stages.Starts() > 0:
		return w.Say("the usage is above the %s limit even before the load", e.Limit)
	default:
		return nil
	}
	switch {
	case e.LoadEnds > 0:
		return w.Say("apart from the load, %s", fact)
	case a.IsAsToday:
		return w.Say("with the old retention back, %s, as without the cut", fact)
	}
	return w.Say("with the old retention back, %s", fact)
}

// deciding returns the stage that the verdict is about: the peak of the load, or else the cut.
func (e *Event) deciding() usage.Stage {
	return *cmp.Or(e.Stages.Of(usage.StagePeak), e.Stages.Of(usage.StageCut))
}

// qualified adds to the level of that stage in which direction it may be wrong. isAtBest reports that it counts on all data following the cut.
func (e *Event) qualified(w Words, level string, isAtBest bool) Phrase {
	switch {
	case isAtBest || e.IsAtBest:
		return w.Say("%s at best", level)
	case e.deciding().Likely > 0:
		return w.Say("up to %s", level)
	}
	return w.Say("%s", level)
}

// isEventAtBest reports whether the level of an event that leads is only reached if all data follows its cut.
func (b *Brief) isEventAtBest() bool {
	return b.Event().Leads && b.belowLimit() != nil && !b.LevelIsEstimate
}

// PeakIsBound says why the peak of a load is above the level that a closer simulation has.
type PeakIsBound struct {
	Peak     usage.Stage
	Interval units.Millis
}

// Phrase returns the sentences.
func (p PeakIsBound) Phrase(w Words) Phrase {
	return w.Say("the peak is an upper bound, because the forecast adds up each topic's maximum within %s. A closer simulation peaks at %s",
		format.SpellOut(format.About(p.Interval)), format.Share(p.Peak.Likely, p.Peak.Size))
}

// Fact returns what the cut buys, or how high the load gets. isAtBest is as in [Event.qualified].
func (e *Event) Fact(w Words, isAtBest bool) Part {
	today, s := e.Stages[0], e.deciding()
	share, before := format.Share(s.Used, s.Size), format.Share(today.Used, today.Size)
	level := e.qualified(w, share, isAtBest)
	switch isAbove := e.Limit.Status(s.Used, s.Size) != OK; {
	case e.Full != nil:
		return FillsUp{Disk: w.Say("a disk"), FullAt: *e.Full}
	case s.Kind == usage.StageCut && e.OnlyCuts && s.Used < today.Used && share != before:
		return w.Say("the cut lowers the fullest disk from %s to %s, until you restore", before, level)
	case s.Kind == usage.StageCut && e.UntilSpace.Size > 0 && s.Used < today.Used && share != before:
		return w.Say("the cut lowers today's fullest disk from %s to %s", before, level)
	case s.Kind == usage.StageCut:
		return w.Say("with the cut, the fullest disk is at %s", level)
	case isAbove && s.Likely > 0:
		return w.Say("the load may take the fullest disk to %s, above the %s limit", share, e.Limit)
	case isAbove:
		return w.Say("the load takes the fullest disk to %s, above the %s limit", level, e.Limit)
	default:
		return w.Say("the load peaks at %s", level)
	}
}

// Alarm returns what takes a disk above the limit: the load, or else what happens anyway.
func (e *Event) Alarm(w Words) Part {
	if peak := e.Stages.Of(usage.StagePeak); peak != nil && e.Limit.Status(peak.Used, peak.Size) != OK {
		return e.Fact(w, false)
	}
	if apart := e.Apart(w); apart != nil {
		return apart
	}
	return w.Say("the usage is above the %s limit in spite of the change", e.Limit)
}

// LevelsOfSteps returns the fullest disk at the cut and at the restore, for the table of a script. Both are empty for disks without a size.
func (e *Event) LevelsOfSteps(w Words) (cut, restore Phrase) {
	share := func(s *usage.Stage) string { return format.Share(s.Used, s.Size) }
	before := cmp.Or(e.Stages.Of(usage.StageStart), e.Stages.Of(usage.StageToday))
	if before == nil || before.Used == 0 || before.Size == 0 {
		return cut, restore
	}
	if peak := e.Stages.Of(usage.StagePeak); peak != nil {
		cut = w.Say("%s, and %s at the peak", share(before), e.qualified(w, share(peak), false))
	} else if lowered := e.Stages.Of(usage.StageCut); lowered != nil {
		cut = w.Say("from %s to %s", share(before), e.qualified(w, share(lowered), false))
	}
	switch at, after := e.Stages.Of(usage.StageRestore), e.Stages.Of(usage.StageAfter); {
	case at != nil && e.refillOf(*at) != nil && e.UntilSpace.Size > 0:
		restore = w.Say("%s of the new disks", share(after))
	case at != nil && e.refillOf(*at) != nil:
		restore = w.Say("back at %s later", share(after))
	case at == nil || at.NeverFits: // the level at which such a restore starts says nothing of its harm
	case e.Stages.Of(usage.StageSecondPeak) != nil:
		restore = w.Say("%s, and %s at a second peak", share(at), share(e.Stages.Of(usage.StageSecondPeak)))
		if after != nil {
			restore = w.Say("%s, then %s, and %s later", share(at), share(e.Stages.Of(usage.StageSecondPeak)), share(after))
		}
	case after != nil:
		restore = w.Say("%s, and %s later", share(at), share(after))
	default:
		restore = w.Say("%s", share(at))
	}
	return cut, restore
}

// FillsAt sets [Event.Full], whose words then count from the load.
func (e *Event) FillsAt(at units.Millis, ceiling usage.Ceiling) {
	e.Full = &FullAt{At: at, Ceiling: ceiling, during: e.dayOfLoad(Words{}, at)}
}

// dayOfLoad returns words such as "on day 3 of the load".
func (e *Event) dayOfLoad(w Words, at units.Millis) string {
	starts := e.Stages.Starts()
	switch {
	case at > e.LoadEnds+units.Hour:
		return w.Say("%s after the load has ended", format.RoundedDown(at-e.LoadEnds)).String()
	case e.LoadEnds-starts <= units.Day:
		return w.Say("during the load").String()
	}
	return w.Say("on day %d of the load", int64((min(at, e.LoadEnds-1)-starts)/units.Day)+1).String()
}

// sayAsEvent is [headline.sayAsChange] for an event that leads. It reports whether the finding was a verdict on the disks.
func (h *headline) sayAsEvent(b *Brief) bool {
	e, f := b.Event(), &h.finding
	if e == nil {
		return false
	}
	if i := slices.IndexFunc(h.alerts, is[LaterLoss]); i >= 0 && e.Stages.Of(usage.StageStart) != nil {
		loss := h.alerts[i].(LaterLoss)
		loss.date = e.Stages.Of(usage.StageStart).Date
		h.alerts[i] = loss
	}
	if !e.Leads {
		return false
	}
	fact := f.Fact
	if growing, grows := fact.(StillGrowing); grows {
		fact = growing.Fact
	}
	verdict, isFit := f.Verdict.(Fit)
	hasLevel := isFit && is[Usage](fact) && fact.(Usage).Basis == Peak && (b.IfOtherDataStays.Size == 0 || e.LoadEnds == 0)
	if !hasLevel && !is[FillsUp](fact) && !is[FillsWithChange](fact) && !is[ObservedGrowth](fact) && !is[GrownTo](fact) {
		return false
	}
	h.isEvent = true
	f.Verdict, f.Then, f.Fact = nil, nil, e.Fact(h.Words, b.isEventAtBest())
	f.Also = slices.DeleteFunc(slices.Clone(f.Also), is[MoreFillUp])
	if peak := e.Stages.Of(usage.StagePeak); peak != nil && isFit && verdict.Status == OK && h.belowLimit == nil && !e.Anyway.IsInTime() {
		f.Fact = h.Say("the load fits at %s", e.qualified(h.Words, format.Share(peak.Used, peak.Size), false))
	}
	if below := h.belowLimit; below != nil && hasLevel {
		below.Until, below.followsLevel = cmp.Or(verdict.Until, fact.(Usage).Grown), e.LoadEnds > 0
	}
	if e.UntilSpace.Size > 0 { // the cut waits for no reassignment
		if h.clauses = slices.DeleteFunc(slices.Clone(h.clauses), is[NeedsReassignment]); is[AfterBalancing](f.When) {
			f.When = nil
		}
	} else if !is[FillsUp](f.Fact) {
		if is[AfterBalancing](f.When) { // the level comes first
			f.Fact, f.When = h.Join(" ", f.Fact, f.When), nil
		}
		h.joinReassignment()
	}
	if apart := e.Apart(h.Words); apart != nil && e.Anyway.IsInTime() {
		h.further = append(h.further, Text(format.SpellOut(h.Sentences(apart))))
	}
	return true
}

// Helps reports whether a change gains room or time, even if a disk still fills up.
func (b *Brief) Helps() bool {
	if e := b.Event(); e != nil && e.Stages.Of(usage.StageRestore) != nil {
		level := e.deciding()
		return e.Full == nil && e.Limit.Status(level.Used, level.Size) != Fails
	}
	full := b.LeadingDates().Full
	return b.Change != nil && b.Change.Deadline != nil && full.IsKnown && full.At > b.Change.Deadline.At && usage.Differ(full.At, b.Change.Deadline.At)
}

// LaterLoss is the alert for a cut that waits for a load.
type LaterLoss struct {
	At   units.Millis
	Loss Part

	date string // as it was typed, or ""
}

// Phrase returns words such as "in 45 days, the change deletes records older than 3 days".
func (l LaterLoss) Phrase(w Words) Phrase {
	return w.Say("%s, %s", Later{l.At, l.date}, l.Loss)
}

// GrowthComesFirst is a ceiling that a disk reaches before a load starts.
type GrowthComesFirst usage.Ceiling

// Phrase returns the sentence.
func (g GrowthComesFirst) Phrase(w Words) Phrase {
	if usage.Ceiling(g).IsThreshold() {
		return w.Say("the growth takes the disk to the threshold before the load starts")
	}
	return w.Say("the growth fills the disk before the load starts")
}
