package rollout

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/units"
)

// This file says what must wait for the moves, and what happens if an operator stops halfway.

// SpaceDecides is the order of configs whose effect on the disks is unknown.
const SpaceDecides = "Apply a topic's configs before the reassignment only if they free space. Otherwise wait until it has ended."

// UploadFirst is the order of a change that turns on tiered storage, and takes away the room that today's records still need.
const UploadFirst = "The change fits if you upload first: enable tiering now, and export the rest from new files once the uploads have finished."

// MovesFirst is for the topics whose new configs need space, or "" without any.
func MovesFirst(topics []string) string {
	if topics == nil {
		return ""
	}
	return fmt.Sprintf("The new configs of %s need more space. Apply them only after the reassignment has ended.", cluster.TopicList(topics))
}

// ProducersLast is for the topics that are created before the moves, or "" without any.
func ProducersLast(topics []string) string {
	if topics == nil {
		return ""
	}
	return fmt.Sprintf("Start the producers of %s only after the reassignment has ended.", cluster.TopicList(topics))
}

// IsSooner reports whether a disk is full clearly sooner than before. Two simulations may round the same time differently.
func IsSooner(full, before units.Millis) bool { return full < before-before/50 }

// Filling is a disk that a part of a change fills.
type Filling struct {
	At      units.Millis
	IsDated bool // At rests on today's data and throughput
}

func (f *Filling) clause() string {
	if !f.IsDated {
		return "a disk fills up"
	}
	return fmt.Sprintf("a disk is full %s", When(f.At))
}

// WithoutTheRest is the warning of an export that has only a part of the change.
func (f *Filling) WithoutTheRest() string {
	return fmt.Sprintf("If you apply this export without the rest of the change, %s.", f.clause())
}

// AtTodaysThroughput is the warning of a change that fills a disk until its producers write less.
func (f *Filling) AtTodaysThroughput() string {
	return fmt.Sprintf("Lower the throughput first. If you apply this export at today's throughput, %s.", f.clause())
}

// AboveLimitAtTodaysThroughput is [Filling.AtTodaysThroughput] for a disk that only exceeds the usage limit.
func AboveLimitAtTodaysThroughput(peak string) string {
	return fmt.Sprintf("Lower the throughput first. If you apply this export at today's throughput, the fullest disk reaches %s.", peak)
}

func (f *Filling) afterStep() string { return fmt.Sprintf("After this step, %s.", f.clause()) }

// before starts a step with the warning. The filling may be nil.
func (f *Filling) before(step advice.Step) advice.Step {
	if f != nil {
		step.Text = textfmt.Sentences(f.afterStep(), step.Text)
	}
	return step
}

// Stops is when the first disk is full without the configs that follow the moves.
type Stops struct {
	Script        *Filling     // nil unless the commands before the moves bring that forward
	Before, Moved units.Millis // before the moves, and after them
}

// stops returns those of a change. If none were simulated, its configs are the same on both sides of the moves.
func (g *Guide) stops(c Configs) Stops {
	if c.Stops == nil {
		return Stops{Before: g.FullBefore, Moved: g.Full}
	}
	return *c.Stops
}

// scriptSteps returns the commands before the moves.
func (g *Guide) scriptSteps(c Configs) (steps []advice.Step) {
	step := advice.RunScript(c.Script)
	if c.HasSteps() {
		if steps = append(steps, advice.SaveScript(c.Script)); c.Before == "" {
			return steps
		}
		step = advice.Step{Text: "Make the changes that precede the move.", Code: c.Before}
	}
	step.Note = textfmt.Sentences(lossOf(c.Losing), ProducersLast(c.NewTopics))
	filling := g.stops(c).Script
	if filling != nil && g.Full == units.Never {
		step.Note = textfmt.Sentences("The move prevents the full disk, so do not delay it.", step.Note)
	}
	return append(steps, filling.before(step))
}

// moveSteps returns the steps of the moves, and then the configs that have waited for them.
func (g *Guide) moveSteps(c Configs) []advice.Step {
	m, stops := g.timedMoves(c), g.stops(c)
	m.Minimums = c.Minimums
	m.Requested = g.requested(c)
	if IsSooner(stops.Moved, stops.Before) {
		m.StartWarning = new(Filling).afterStep()
	}
	steps := m.Steps()
	if c.After == "" {
		return steps
	}
	last := advice.Step{
		Text: "Only when every move is complete, change the configs that have waited.", Code: c.After,
		Note: textfmt.Sentences("They come last, so that they cannot fill a disk while the move waits or runs.", lossOf(c.LosingAfter)),
	}
	if g.endsWayBack(c) {
		last.Note = textfmt.Sentences(last.Note, "This step ends the way back, because the earlier assignment can then fill a disk.")
	}
	if IsSooner(g.Full, stops.Moved) {
		last = (&Filling{At: g.Full, IsDated: true}).before(last)
	} else if c.NeedsDisks {
		last.Text = textfmt.Sentences("Unless you have enlarged the disks, this step can fill them.", last.Text)
	}
	return append(steps, last)
}

// endsWayBack reports whether the configs after the moves need more room than today's placement has. With a broker down, the steps offer
// no way back.
func (g *Guide) endsWayBack(c Configs) bool {
	mayOverfill := c.Grows && g.Now.Size == 0 || IsSooner(g.FullBefore, g.stops(c).Before)
	return mayOverfill && !g.Precautions.BrokerDown
}

func lossOf(topics []string) string {
	if topics == nil {
		return ""
	}
	return fmt.Sprintf("This can delete records of %s.", cluster.TopicList(topics))
}
