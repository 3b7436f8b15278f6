package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file words what a service does to a disk that reaches its [usage.Ceiling].

// isFull reports whether nothing but a full disk ends the time.
func (f FullAt) isFull() bool { return f.Ceiling.Action == usage.Fills }

// when returns the time alone. It is empty if the ceiling is reached from the start.
func (f FullAt) when(w Words) Part {
	switch {
	case f.Now:
		return w.Say("today")
	case f.At == 0:
		return nil
	case f.Within:
		return w.Say("within %s", f.At)
	}
	return f.after(w, format.Date(f.At))
}

// Acted is an action in the few words of a label.
type Acted usage.Action

// Phrase returns words such as "writes blocked".
func (a Acted) Phrase(w Words) Phrase {
	return w.Say([...]string{
		usage.Fills:            "full",
		usage.Outgrows:         "outgrown",
		usage.BlocksWrites:     "writes blocked",
		usage.StopsProducers:   "producers stopped",
		usage.DeletesRecords:   "early deletion",
		usage.MayDeleteRecords: "early deletion",
		usage.DeletesOrBlocks:  "threshold reached",
		usage.CutsRetention:    "retention cut",
	}[a])
}

// action returns the clause for a disk, without a time.
func (f FullAt) action(w Words, disk Part) Phrase {
	c := f.Ceiling
	if c.Action == usage.Outgrows {
		return w.Say("%s outgrows its maximum of %s", disk, format.Disk(w.Units, c.Largest))
	}
	return w.Say([...]string{
		usage.BlocksWrites:     "%s blocks writes",
		usage.StopsProducers:   "%s stops the producers",
		usage.DeletesRecords:   "%s deletes unexpired records",
		usage.MayDeleteRecords: "%s can delete unexpired records",
		usage.DeletesOrBlocks:  "%s deletes records or blocks writes",
		usage.CutsRetention:    "%s cuts the retention",
	}[c.Action], c.Service)
}

// on returns the clause for a disk, such as "broker 1 is full after 22 h" or "Aiven blocks writes after 10 d".
func (f FullAt) on(w Words, disk Part) Phrase {
	fact := w.Say("%s is %s", disk, f.state(w))
	if !f.isFull() {
		fact = w.Join(" ", f.action(w, disk), f.when(w))
	}
	return w.Join(", ", fact, proviso(f.Ceiling))
}

// proviso is the condition of a ceiling. Its phrase is empty if there is none.
type proviso usage.Ceiling

func (p proviso) Phrase(w Words) Phrase {
	switch p.Proviso {
	case usage.UnlessAutoscaler:
		return w.Say("unless autoscaling enlarges the disks")
	case usage.UnlessEnlarged:
		return w.Say("unless %s enlarges it in time", p.Service)
	case usage.UnlessTrimmed:
		return w.Say("unless it can trim tiered topics")
	case usage.IfDynamicRetention:
		return w.Say("if dynamic retention is on")
	case usage.IfLongPause:
		return w.Say("if autoscaling pauses for %s between steps", inHours(usage.LongPause))
	}
	return Phrase{}
}

// sentence returns the condition for the line below its date.
func (p proviso) sentence(w Words) Phrase {
	switch p.Proviso {
	case usage.UnlessEnlarged:
		return w.Say("the date applies unless %s enlarges the disk in time", p.Service)
	case usage.UnlessTrimmed:
		return w.Say("the date applies unless %s can trim tiered topics", p.Service)
	}
	return w.Say("the date applies %s", p)
}

// AtThreshold is the sentences below the date of a threshold: its level, and the date of the full disk if only an option makes the service act.
type AtThreshold struct {
	Ceiling usage.Ceiling
	Disk    Part
	Full    units.Millis // 0 or Never unless it matters
}

// Phrase returns them. It is empty for any other ceiling.
func (t AtThreshold) Phrase(w Words) Phrase {
	var level, otherwise Part
	switch c := t.Ceiling; {
	case c.Percent > 0:
		level = w.Say("its threshold is %d %% usage", c.Percent)
	case c.Free > 0:
		level = w.Say("its threshold is %s of free space", c.Free)
	}
	if t.Full > 0 && t.Full != units.Never {
		otherwise = w.Say("without that option, %s", FillsUp{Disk: t.Disk, At: t.Full})
	}
	return Several{level, otherwise}.Phrase(w)
}

// ActsFirst is what a service does before a disk is full.
type ActsFirst usage.Ceiling

// Phrase returns the sentences.
func (a ActsFirst) Phrase(w Words) Phrase {
	acts := FillsUp{Ceiling: usage.Ceiling(a)}
	return Several{w.Say("before a disk is full, %s", acts), AtThreshold{Ceiling: acts.Ceiling}}.Phrase(w)
}

// Reaches reports whether a bar that decides the status is at the threshold of a service.
func (d *Draft) Reaches(c usage.Ceiling) bool {
	return slices.ContainsFunc(d.Bars, func(bar Bar) bool { return !bar.Aside && c.IsReached(bar.Peak, bar.Size) })
}

// Several is sentences that follow each other. Each may be nil.
type Several []Part

// Phrase returns them.
func (s Several) Phrase(w Words) Phrase { return Text(w.Sentences(s...)).Phrase(w) }

// nearThreshold is a disk that stays just below the threshold of its service.
type nearThreshold struct {
	ceiling usage.Ceiling
	room    units.Bytes // between the peak and the threshold
}

// Phrase returns the room, and what the service does at its threshold.
func (n nearThreshold) Phrase(w Words) Phrase {
	level := w.Say("%d %% usage", n.ceiling.Percent)
	if n.ceiling.Percent == 0 {
		level = w.Say("%s of free space", n.ceiling.Free)
	}
	acts := FillsUp{Ceiling: n.ceiling}
	return Several{w.Say("the peak is only %s below the threshold of %s", n.room, level), w.Say("at that threshold, %s", acts)}.Phrase(w)
}

// AddNearThreshold names the threshold of a service if no disk reaches it, and one comes within 5 % of its size. The date of a
// growth names it already.
func (d *Draft) AddNearThreshold(c usage.Ceiling) {
	if !c.IsThreshold() || d.ReachesCeiling || d.UsesGrowth || d.Reaches(c) {
		return
	}
	var nearest *nearThreshold
	for _, bar := range d.Bars {
		room := c.Of(bar.Size) - max(bar.Peak, bar.Used)
		if !bar.Aside && 0 < room && room <= bar.Size/20 && (nearest == nil || room < nearest.room) {
			nearest = &nearThreshold{c, room}
		}
	}
	if nearest != nil {
		d.Add(Entry{Rank: Risk, Says: *nearest})
	}
}
