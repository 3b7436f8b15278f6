package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts about the time between a change and its new steady state.

// Transition is the fullest disk of a comparison over time.
type Transition struct {
	*usage.Transition
	Settles bool // otherwise the usage still grows at the end of the simulation
	// GrownPeak is the peak of a load that ends with disk.growth, or 0.
	GrownPeak   units.Bytes
	GrownPeakAt units.Millis
}

// OldRecordsStay is the cause of a usage that is higher on the way than where it settles.
type OldRecordsStay struct {
	HighestAt units.Millis
	Uploaded  bool // the change turns on tiered storage
}

// Phrase returns the sentence.
func (o OldRecordsStay) Phrase(w Words) Phrase {
	if o.Uploaded {
		return w.Say("today's records stay on the brokers until they are uploaded")
	}
	if o.HighestAt == 0 {
		return w.Say("today's records stay until they expire")
	}
	return w.Say("today's records stay until they expire, so the usage is highest after about %s", format.About(o.HighestAt))
}

// EnoughLater is the disk of a broker that is enough once today's records have left it.
type EnoughLater struct {
	Disk     string
	After    units.Millis // 0 if it is not known
	Uploaded bool         // as in [OldRecordsStay]
	OfLoad   bool         // the records are those of a load that ends
}

// Phrase returns the sentence.
func (e EnoughLater) Phrase(w Words) Phrase {
	enough := w.Say("%s per broker is enough once today's records have expired", e.Disk)
	if e.Uploaded {
		enough = w.Say("%s per broker is enough once today's records are uploaded", e.Disk)
	} else if e.OfLoad {
		enough = w.Say("%s per broker is enough once the records of the load have expired", e.Disk)
	}
	if e.After == 0 {
		return enough
	}
	return w.Say("%s, after about %s", enough, format.About(e.After))
}

// BrokersAfterUploads is the number of brokers that is enough once today's records are in remote storage.
type BrokersAfterUploads int

// Phrase returns the sentence.
func (n BrokersAfterUploads) Phrase(w Words) Phrase {
	if n == 1 {
		return w.Say("one broker is enough once the uploads have finished")
	}
	return w.Say("%d brokers are enough once the uploads have finished", int(n))
}

// AboveFor is the time that a disk spends above the maximum usage, before it falls without any action.
type AboveFor struct {
	Limit   goal.Limit
	Time    units.Millis // 0 if it is not known
	Highest Amount       // empty unless today's data moves to other disks, and the headline has the settled level
}

// Phrase returns words such as "the usage stays above 80 % for 2 days".
func (a AboveFor) Phrase(w Words) Phrase {
	stays := w.Say("the usage stays above %s", a.Limit)
	if a.Highest.Size > 0 {
		stays = w.Say("the usage starts at %s, and stays above %s", format.Share(a.Highest.Bytes, a.Highest.Size), a.Limit)
	}
	if a.Time == 0 {
		return w.Say("%s until today's records expire", stays)
	}
	return w.Say("%s for about %s", stays, format.About(a.Time))
}

// FirstClimbs is the highest level of a disk whose usage then falls.
type FirstClimbs Amount

// Phrase returns words such as "a disk first climbs to 86 %".
func (c FirstClimbs) Phrase(w Words) Phrase {
	return w.Say("a disk first climbs to %s", format.Share(c.Bytes, c.Size))
}

// IfStartsEmpty is the condition of a comparison that lacks today's data of some topics. Topics is "" if the cluster has no others.
type IfStartsEmpty struct {
	Topics  string
	Several bool
}

// Phrase returns the condition.
func (c IfStartsEmpty) Phrase(w Words) Phrase {
	switch {
	case c.Topics == "":
		return w.Say("if it starts empty")
	case c.Several:
		return w.Say("if %s start empty", c.Topics)
	}
	return w.Say("if %s starts empty", c.Topics)
}

// FewerPartitions is a change that Kafka refuses.
type FewerPartitions struct{ Topics string }

// Phrase returns the alert.
func (f FewerPartitions) Phrase(w Words) Phrase {
	return w.Say("Kafka cannot reduce the partitions of %s, so this needs a new topic", f.Topics)
}

// NeedsNewTopic reports whether the answer says [FewerPartitions].
func (d *Draft) NeedsNewTopic() bool {
	return slices.ContainsFunc(d.entries, func(e Entry) bool { return slices.ContainsFunc(e.Alerts, is[FewerPartitions]) })
}
