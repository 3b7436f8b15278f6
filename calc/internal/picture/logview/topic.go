package logview

import (
	"fmt"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/internal/question/why"
)

// Topic is everything that is known about the topic whose log is drawn.
type Topic struct {
	Simulated *core.Answer
	Surroundings

	Scan *scan.Result // of the cluster that has the topic; may be nil
	Name string       // in that cluster
}

// scanned returns the log that the scan has seen, to be continued with some settings. It may return nil.
func (t *Topic) scanned(s core.Scenario) *present.Log {
	if t.Scan == nil {
		return nil
	}
	return scan.PartitionLog(t.Scan, t.Name, s)
}

// NewStage returns the stage for the log that a topic has today. changed is the topic with other settings, or nil.
// Discard the stage if alive has returned false.
func NewStage(t, changed *Topic, alive func() bool) *Stage {
	source := t.scanned(t.Simulated.Scenario)
	switch {
	case source != nil:
		source.Run(alive)
	case t.isDrawable():
		source = present.Of(t.Simulated, why.Unexplained(t.Simulated), alive)
	default:
		source = &present.Log{Answer: *t.Simulated}
	}
	s := &Stage{}
	if !alive() {
		return s
	}
	s.Today = newLog(source, t.Surroundings)
	if source.Basis == present.Illustrated && t.Simulated.Scenario.Input().IsSet(conf.RetentionBytes) { // the invented throughput selects no units
		s.Today.units = answer.UnitsOf(t.Simulated)
	}
	if changed != nil && changed.isDrawable() && source.Basis != present.None {
		s.Today.Yield = alive
		s.try(t, changed)
	}
	return s
}

// Note says what the picture rests on, unless that is only the entered throughput.
func (l *Log) Note() string {
	source, in := l.source, l.answer.Scenario.Input()
	var note string
	switch {
	case source.Basis == present.None && l.Crowded != nil:
		return "No log is drawn, because the disk is so full that its usage decides when the service deletes records."
	case source.Basis == present.None && !l.isDrawable():
		return "No log is drawn, because the partition has too many remote segments at risk to list them."
	case source.Basis == present.None && in.HasThroughput():
		return "No log is drawn, because these settings do not lead to such a log. Check the measured size and the age."
	case source.Basis == present.None:
		return "Enter a write throughput or a measured size to see the log."
	case source.Basis == present.Illustrated:
		return fmt.Sprintf("An illustration at %s per day. Enter a throughput or a measured size to see your own log.", l.Size(source.Daily))
	case source.Basis == present.Listed && source.Undated:
		note = "The segments are those of the listing. It does not show their ages."
	case source.Basis == present.Listed:
		note = "The segments and their dates are those of the listing. The age of the first record is inferred."
	case source.Basis == present.Scanned:
		note = fmt.Sprintf("Partition %s, as scanned. Segment boundaries are inferred.", core.Printable(source.Partition))
	case !source.Stored:
		return ""
	case !in.IsSet(conf.PartitionSize) && !in.IsSet(conf.TopicSize):
		note = "The size and the segment boundaries are inferred from the age."
	case l.answer.Scenario.Log().Compact && source.Outlook == present.Continues:
		note = "Segment boundaries are inferred, and the measured data counts as not cleaned yet."
	case !in.IsSet(conf.OldestRecord) && !source.Undated:
		note = "The ages and the segment boundaries are inferred from the size."
	default:
		note = "Segment boundaries are inferred."
	}
	if config := l.answer.Scenario.Log(); config.TieredCopy() {
		note += " " + "Only the local log is drawn."
	}
	return note
}
