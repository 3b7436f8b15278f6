package brief

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file has the parts about the time between a change and its new steady state.

// Transition is the fullest disk of a comparison over time.
type Transition struct {
	*usage.Transition
	Settles bool // otherwise the usage still grows at the end of the simulation
}

// OldRecordsStay is the cause of a usage that is higher on the way than where it settles.
type OldRecordsStay struct{ HighestAt calc.Millis }

// Phrase returns the sentence.
func (o OldRecordsStay) Phrase(w Words) Phrase {
	if o.HighestAt == 0 {
		return w.Say("today's records stay until they expire")
	}
	return w.Say("today's records stay until they expire, so the usage is highest after about %s", format.About(o.HighestAt))
}

// AboveFor is the time that a disk spends above the maximum usage, before it falls without any action.
type AboveFor struct {
	Limit       Limit
	From, Until calc.Millis
}

// Phrase returns words such as "it stays above 80 % for 2 days".
func (a AboveFor) Phrase(w Words) Phrase {
	if a.From == 0 {
		return w.Say("it stays above %s for about %s", a.Limit, format.About(a.Until))
	}
	return w.Say("it is above %s for about %s, starting in %s", a.Limit, format.About(a.Until-a.From), format.About(a.From))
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
