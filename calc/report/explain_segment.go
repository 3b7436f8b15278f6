package report

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Stay explains why a segment or record is still on disk at a point in time, and when it is deleted.
type Stay struct {
	Choices []Choice // the segments that can be selected
	Base    units.Offset
	Record  units.Offset // −1 if the question is about a segment
	Fate    Record
	Answer  Words // the summary
	Facts   Words // size and timestamps of the segment, while it is on disk
	Steps   []StayStep
	Phases  []PhaseRow // ranges for any retention check timing; empty if there is no such range
}

// PhaseRow is the earliest, simulated and latest time of an event.
type PhaseRow struct{ Label, Early, At, Late string }

// Choice is a selectable segment.
type Choice struct {
	Base  units.Offset
	Label string
}

// StayStep is an event in a segment's life or, if Now is set, its current state.
type StayStep struct {
	At    units.Millis
	Now   bool
	Words Words
	Key   string // the setting that decides
}

// asked is the number of oldest segments that are offered as choices.
const asked = 6

// StayOf explains a record at a point in time. If record is −1, it explains the segment with the given base
// offset, or the oldest segment if that one does not exist. yield may be nil; it is called periodically. ok
// is false if yield returns false or there is nothing to explain.
func StayOf(a *core.Answer, look *Look, at units.Millis, base, record units.Offset, yield func() bool) (s Stay, ok bool) {
	at = max(0, min(at, a.Timeline.Until()))
	s.Record = record
	if record >= 0 {
		if s.Fate, ok = RecordOf(a, look, record, yield); !ok {
			return s, false
		}
		base = s.Fate.Base
	}
	simulation := look.At(at).Clone()
	if l, ok := simulation.SegmentOf(record); ok && record >= 0 {
		base, s.Fate.Base = l.Base, l.Base // a cleaning may have merged the record's segment into an older one
	}
	lives, gap, left := simulation.LivesBut(asked + 1)
	if l, there := simulation.LifeOf(base); there && left > 0 && l.Base > lives[gap-1].Base {
		if l.Base < lives[gap].Base {
			lives = slices.Insert(lives, gap, l) // the omitted segments before it cannot block its deletion
		} else if !l.Active {
			lives = simulation.Lives()
		}
	}
	lives = slices.DeleteFunc(lives, func(l sim.Life) bool { return l.Replaced })
	if len(lives) == 0 && record < 0 && base < 0 {
		return s, false
	}
	it := s.choose(lives, base)
	switch {
	case record >= 0:
	case base >= 0 && it.Base != base:
		// A past or future segment is traced by its first record. If it never exists, fall back to the oldest.
		if s.Fate, ok = RecordOf(a, look, base, yield); ok && s.Fate.Base == base {
			break
		}
		fallthrough
	default:
		if len(lives) == 0 {
			return s, false
		}
		if s.Fate, ok = fateOf(a, look, simulation, it, yield); !ok {
			return s, false
		}
	}
	s.Base = s.Fate.Base
	there := it.Base == s.Base && len(lives) > 0
	if there {
		s.facts(it, outcome.SizesOf(a))
	} else {
		s.Choices = append(s.Choices, Choice{s.Base, Number(int64(s.Base)) + ", not on disk at this time"})
	}
	written := s.Fate.Appended != units.Never && at >= s.Fate.Appended
	if there && written && simulation.Config().Compact && !it.Deleted && at < s.Fate.Unreadable.At {
		if !s.compactedAnswer(simulation, it, yield) {
			return s, false
		}
	} else {
		s.overstay(a)
		s.answer(at, a.Timeline.Until())
	}
	s.now(a, simulation, at, lives, it, there)
	s.addEvents(at, simulation.Config().Compact, outcome.SizesOf(a))
	return s, true
}

// choose fills in Choices and returns the selected segment.
func (s *Stay) choose(lives []sim.Life, base units.Offset) (it sim.Life) {
	listed, waiting, found := 0, 0, false
	for _, l := range lives {
		if l.Deleted {
			if waiting++; waiting > asked && l.Base != base {
				continue
			}
		}
		label := "closed" //text:yes
		switch {
		case l.Deleted:
			label = "pending file deletion"
		case l.Active:
			label = "active" //text:yes
		case l.Dirty:
			label = "closed, dirty"
		case listed == 0:
			label = "closed, oldest"
		}
		if !l.Deleted && !l.Active && listed >= asked && l.Base != base {
			continue
		}
		if !l.Deleted {
			if listed == 0 && !found {
				it = l
			}
			listed++
		}
		if l.Base == base && (!found || !l.Deleted) {
			it, found = l, true
		}
		s.Choices = append(s.Choices, Choice{l.Base, Number(int64(l.Base)) + ", " + label})
	}
	return it
}

// fateOf traces a segment that is on disk.
func fateOf(a *core.Answer, look *Look, sim *sim.Simulation, it sim.Life, yield func() bool) (r Record, ok bool) {
	r = Record{Offset: it.Base, Appended: it.First, Base: it.Base, Closed: it.First, Past: units.Never, Deleted: fixed(units.Never)}
	p := newRecordTracker(a, look, &r, yield)
	if it.Active {
		r.Closed = units.Never
		if !p.close(sim) {
			return r, false
		}
	}
	if it.Deleted {
		r.Deleted = fixed(it.Gone)
		p.delay = it.Due - it.Gone
	}
	if !p.delete(sim) {
		return r, false
	}
	if it.Deleted {
		r.Unreadable, r.Back = r.Deleted, fixed(p.gone)
		return r, true
	}
	ok = p.bound()
	return r, ok
}

// facts describes the segment's size and timestamps.
func (s *Stay) facts(it sim.Life, sizes format.Sizes) {
	s.Facts.say("Segment " + Number(int64(it.Base)) + " contains " + sizes.Text(it.Bytes) + " of records.")
	if it.First != units.Never {
		s.Facts.say(" Its first record was written at " + Clock(it.First, units.Second) + ".")
		if !it.Deleted {
			s.Facts.say(" Its newest timestamp is " + Clock(it.Newest, units.Second) + ".")
		}
	}
}

// name names the record or segment in question.
func (s *Stay) name() string {
	if s.Record >= 0 {
		return "Record " + Number(int64(s.Record))
	}
	return "Segment " + Number(int64(s.Base))
}

// overstay starts the answer with the reason why a record stays readable much longer than the retention time.
func (s *Stay) overstay(a *core.Answer) {
	r, w := &s.Fate, &s.Answer
	c, stay := outcome.ConfigAt(a, r.Appended+1), r.Unreadable.At-r.Appended
	if s.Record < 0 || r.Unreadable.At == units.Never || !c.Delete || c.Compact || !outcome.FarBeyond(stay, c.RetentionMs) {
		return
	}
	w.say(s.name() + " stays readable for ")
	w.figure(Span(stay))
	w.say(" in total, although ")
	w.key("retention.ms")
	w.say(" is " + Span(c.RetentionMs) + ". ")
	excess := stay - c.RetentionMs
	switch active := min(r.Closed-r.Appended, excess); {
	case a.Scenario.MostAhead() > excess/2:
		w.say("Timestamps are up to " + Span(a.Scenario.MostAhead()) + " in the future, and retention is measured from them. ")
	case r.Past < r.Deleted.At && r.Deleted.At-r.Past > excess/2:
		w.say("It waits " + Span(r.Deleted.At-r.Past) + " for the next retention check. ")
	case active > excess/2 && r.ClosedBy != sim.ByRetention:
		w.say("Its segment stays active for another " + Span(r.Closed-r.Appended) + " (")
		w.key(outcome.RollKey(c, r.ClosedBy))
		w.say("), and Kafka deletes a segment only when its newest record has expired. ")
	case active > excess/2:
		w.say("Kafka deletes a segment only when its newest record has expired. ")
	}
}

// answer states when the record becomes unreadable and when its disk space is freed.
func (s *Stay) answer(at, until units.Millis) {
	r, w := &s.Fate, &s.Answer
	unreadable, freed := Clock(r.Unreadable.At, units.Second), Clock(r.Back.At, units.Second)
	switch {
	case r.Unreadable.At == units.Never:
		w.say(s.name() + " is still readable when the simulation ends at " + Span(until) + ".")
	case at >= r.Unreadable.At:
		w.say(s.name() + " became unreadable at ")
		w.figure(unreadable)
		w.say(", " + Span(at-r.Unreadable.At) + " before the selected time.")
	case r.Appended != units.Never && at < r.Appended:
		w.say(s.name() + " is not written yet. It will be readable until ")
		w.figure(unreadable)
		w.say(".")
	default:
		w.say(s.name() + " is readable until ")
		w.figure(unreadable)
		w.say(".")
	}
	switch {
	case r.Back.At == units.Never && r.Unreadable.At == units.Never:
	case r.Back.At == units.Never:
		w.say(" Its disk space is not freed before the simulation ends.")
	case at >= r.Back.At:
		w.say(" Its disk space was freed at ")
		w.figure(freed)
		w.say(".")
	default:
		w.say(" Its disk space is freed at ")
		w.figure(freed)
		w.say(", in " + Span(r.Back.At-at) + ".")
	}
	for _, p := range []struct {
		label string
		Phased
	}{{"Unreadable", r.Unreadable}, {"Space freed", r.Back}} {
		if p.Bounds && p.Early < p.Late {
			s.Phases = append(s.Phases, PhaseRow{p.label, Clock(p.Early, units.Second), Clock(p.At, units.Second), Clock(p.Late, units.Second)})
		}
	}
}

// now adds the step that explains the current state.
func (s *Stay) now(a *core.Answer, sim *sim.Simulation, at units.Millis, lives []sim.Life, it sim.Life, there bool) {
	step := StayStep{At: at, Now: true}
	r, w := &s.Fate, &step.Words
	w.say("Now: ")
	switch {
	case r.Appended != units.Never && at < r.Appended:
		w.say("not written yet.")
	case at >= r.Back.At || !there:
		w.say("no longer on the local disk.")
	case it.Deleted:
		w.say("the segment was deleted " + Span(at-it.Gone) + " ago. Its files remain on disk with the suffix .deleted.")
		step.Key = "file.delete.delay.ms"
	case at >= r.Unreadable.At:
		w.say("the record is below the log start offset. It uses disk space until the whole segment is below that offset and a retention check runs.")
		step.Key = outcome.CheckKey
	case it.Active && it.First == units.Never:
		w.say("the active segment is empty. Kafka always keeps an active segment.")
	case sim.Config().Compact:
		s.compactedNow(&step, sim, it)
	case sim.CheckAt(at+1) > it.Base:
		if r.Past <= at {
			w.say("the segment has been eligible for deletion for " + Span(at-r.Past) + ".")
		} else {
			w.say("the segment is eligible for deletion.")
		}
		w.say(" The retention check runs every " + Span(a.Scenario.Broker().RetentionCheckInterval) + ".")
		step.Key = outcome.CheckKey
	case it.Active:
		w.say("the segment has been active since " + Clock(it.First, units.Second) + ". It is not deleted until it rolls or all of its records expire.")
		step.Key = "segment.bytes"
		if r.Closed != units.Never && outcome.KeyOf(r.ClosedBy) != "" {
			step.Key = outcome.KeyOf(r.ClosedBy)
		}
	default:
		s.kept(&step, at, lives, it, sim, outcome.SizesOf(a))
	}
	s.Steps = append(s.Steps, step)
}

// kept explains which retention setting keeps a closed segment.
func (s *Stay) kept(step *StayStep, at units.Millis, lives []sim.Life, it sim.Life, sim *sim.Simulation, sizes format.Sizes) {
	w, c := &step.Words, sim.Config()
	local := outcome.LocalRetention(c)
	switch {
	case !c.Delete:
		w.say("retention does not apply, because ")
		w.key("cleanup.policy")
		w.say(" does not include delete.")
		step.Key = "cleanup.policy"
		return
	case local.Ms < 0 && local.Bytes < 0:
		w.say("the segment is never deleted, because ")
		w.key("retention.ms")
		w.say(" and ")
		w.key("retention.bytes")
		w.say(" are both unlimited.")
		return
	}
	if local.Ms >= 0 {
		step.Key = local.MsKey
		if first, blocked := blocker(at, local.Ms, lives, it); blocked {
			w.say("the segment has expired, but Kafka deletes segments in order, and segment " + Number(int64(first.Base)) + " has not expired.")
			sayAge(w, at-first.Newest, local.Ms)
		} else if at-it.Newest > local.Ms {
			w.say("the segment has expired, but it is above the high watermark or not yet uploaded to remote storage.")
		} else {
			w.say("the segment has not expired.")
			sayAge(w, at-it.Newest, local.Ms)
		}
	} else {
		step.Key = local.BytesKey
		w.say("the segment is within the retention size.")
	}
	if local.Bytes >= 0 {
		w.say(" The log size is " + sizes.Text(sim.Usage().Log) + ". Deleting up to this segment would leave less than the retention size of " + settingText(sizes, local.Bytes) + ".")
	}
}

// sayAge compares the age of a segment's newest record with the retention time.
func sayAge(w *Words, age, limit units.Millis) {
	if age < 0 {
		w.say(" Its newest timestamp is " + Span(-age) + " in the future, and the retention time of " + Span(limit) + " starts then.")
		return
	}
	is, retention := Spans(age, limit)
	w.say(" Its newest record is " + is + " old, and the retention time is " + retention + ".")
}

// blocker returns an older segment that has not expired and therefore keeps an expired one.
func blocker(at, ms units.Millis, lives []sim.Life, it sim.Life) (first sim.Life, blocked bool) {
	if at-it.Newest <= ms {
		return first, false
	}
	for _, l := range lives {
		if !l.Deleted && l.Base < it.Base && at-l.Newest <= ms {
			return l, true
		}
	}
	return first, false
}

// addEvents adds the life cycle events in order. For a segment, it adds only future events.
func (s *Stay) addEvents(at units.Millis, compacted bool, sizes format.Sizes) {
	r := &s.Fate
	add := func(when units.Millis, says, key string) {
		if when == units.Never || s.Record < 0 && when <= at {
			return
		}
		step := StayStep{At: when, Key: key}
		step.Words.figure(Clock(when, units.Second))
		step.Words.say(": " + says)
		s.Steps = append(s.Steps, step)
	}
	if s.Record >= 0 && compacted {
		add(r.Appended, "the record is written to the active segment.", "")
	} else if s.Record >= 0 {
		add(r.Appended, "the record is written to segment "+Number(int64(r.Base))+".", "")
	}
	if r.ClosedBy != "" {
		add(r.Closed, "the segment rolls.", outcome.KeyOf(r.ClosedBy))
	}
	if r.Unreadable.At < r.Deleted.At && r.Unreadable.At < r.Back.At {
		add(r.Unreadable.At, "the record becomes unreadable, because the log start offset passes it or the topic is deleted.", "")
	}
	if r.Past < r.Deleted.At {
		add(r.Past, "the segment becomes eligible for deletion.", outcome.KeyOf(r.DeletedBy))
	}
	says := "a retention check deletes the segment. Its records become unreadable, and its files are renamed to .deleted."
	if r.Unreadable.At != r.Deleted.At {
		says = "a retention check deletes the local segment. Its files are renamed to .deleted."
	}
	if compacted {
		add(r.Deleted.At, "the log cleaner deletes the segment. Its files are renamed to .deleted.", outcome.KeyOf(r.DeletedBy))
	} else {
		add(r.Deleted.At, says, outcome.CheckKey)
	}
	says = "the segment's files are deleted."
	if r.Freed > 0 {
		says = "the segment's files are deleted, freeing " + sizes.Text(r.Freed) + " in total."
	}
	add(r.Back.At, says, "file.delete.delay.ms")
	stable.Sort(s.Steps, func(a, b StayStep) int { return cmp.Compare(a.At, b.At) })
}

// Asked parses a reference to a record: an offset, a simulated time, or an age such as "2h ago". A time
// selects the newest record written by then. problem is a message for the user if the text is invalid.
func Asked(a *core.Answer, look *Look, at units.Millis, text string) (o units.Offset, problem string) {
	end := a.Timeline.LogEnd()
	text = strings.TrimSpace(text)
	digits := strings.NewReplacer(space, "", "\u202f", "", " ", "", ",", "").Replace(text)
	if n, err := strconv.ParseInt(digits, 10, 64); err == nil && n >= 0 {
		if units.Offset(n) >= end {
			return -1, fmt.Sprintf("Offset %s is not written within the simulated time. The log ends at offset %s.", Number(n), Number(int64(end)))
		}
		return units.Offset(n), ""
	}
	when, age := text, false
	for _, word := range [...]string{"ago", "old"} {
		if before, ok := strings.CutSuffix(when, word); ok {
			when, age = before, true
		}
	}
	if after, ok := strings.CutPrefix(when, "-"); ok {
		when, age = after, true
	}
	t, err := units.ParseMillis(when)
	if err != nil {
		return -1, "Enter an offset (4199168), a time (3h 6min) or an age (2h ago)."
	}
	if age {
		t = at - t
	}
	switch {
	case t < 0:
		return -1, "That time is before the simulation starts."
	case t > a.Timeline.Until():
		return -1, "The simulation ends at " + Clock(a.Timeline.Until(), units.Second) + "."
	}
	_, _, last, _ := look.At(t).Offsets()
	if last == 0 {
		return -1, "No records have been written by that time."
	}
	return last - 1, ""
}
