package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file selects the first step for a disk that is too full. No step deletes a record that has not expired. cause_steps.go has
// the steps of the causes, and more_room.go those that make room for data that stays.

const (
	// byHand is how long a step is assumed to take that a person carries out.
	byHand = units.Hour
	// noticeableWait is the time from which a step says how long it takes. Someone who sees no effect may cut a healthy topic next.
	noticeableWait = 10 * units.Minute
	// nearlyFull is the usage, in thousandths, from which a disk without a forecast can be full at any time.
	nearlyFull = 950
)

// adviser finds the steps for one log directory.
type adviser struct {
	result  *Result
	w       brief.Words
	d       *LogDir
	causes  []cause
	planner *planner
	plan    func() *Balanced
	need    units.Bytes // to stay within the usage limit
	// mayDelete reports that --free has asked, so a step has its commands even if they remove expired records or older values.
	mayDelete bool
	room      *FirstStep // see [adviser.makeRoom]
}

func (r *Result) newAdviser(d *LogDir, causes []cause, plan func() *Balanced, progress Progress) *adviser {
	a := &adviser{result: r, w: brief.Words{Units: r.Units}, d: d, causes: causes, plan: func() *Balanced { return nil }}
	if plan != nil {
		a.plan = sync.OnceValue(plan)
	}
	a.planner = &planner{forecaster: r.model.newForecaster(), dir: d.dir.withNeighbors(), need: Amount(r, d.Name), progress: progress}
	if c := blamedOf(causes); c != nil {
		a.planner.blamed = c.topic
	}
	if d.Capacity != nil {
		a.need = r.peakToHold(d) - r.model.limit().Of(*d.Capacity)
	}
	return a
}

// WithFirstStep returns a copy of a result of [Forecast] with the first step, if there is one. A failure has its recovery steps instead,
// and a what-if its effect. plan may be nil or return nil, and balancing then gets an estimate. The error is [ErrStopped].
func WithFirstStep(r *Result, plan func() *Balanced, progress Progress) (*Result, error) {
	if r.Failure != nil || len(r.WhatIf) > 0 || len(r.LogDirs) == 0 {
		return r, nil
	}
	with, d := *r, r.pressed()
	a := r.newAdviser(cmp.Or(d, r.fullestBy((*LogDir).used)), r.causes, plan, progress)
	// d is the log directory that is too full, or nil. Without one, only balancing can be worth a step.
	if d != nil && r.showsNothingOn(d) && d.permille() < nearlyFull {
		return r, nil // there is time to ask for evidence, also on a service without a shell
	} else if d != nil {
		with.FirstStep = a.firstStep()
	} else if step := a.balancing(); step != nil && !r.model.isMoving() {
		with.FirstStep = step.finished()
	}
	if a.planner.stopped {
		return nil, ErrStopped
	}
	return &with, nil
}

// showsNothingOn reports whether the input says nothing about what fills a disk, not even for the brokers that may have it.
func (r *Result) showsNothingOn(d *LogDir) bool {
	return d.Replicas == 0 && r.causes == nil && r.model.isPartial(d.dir.volume) && r.model.candidateDirs(d.dir.volume) == nil
}

// firstStep returns the first of these that is enough: a pending deletion, which needs no work; the step of the blamed cause; the step of a
// smaller cause. If none is enough, it returns the step of the blamed cause, or one that makes room if no cause is blamed. A larger disk
// comes after the step of any large cause. The result is nil if evidence is missing, and there is time to collect it.
func (a *adviser) firstStep() *FirstStep {
	if a.result.model.overfillOf(a.d) > 0 {
		return a.endOverfill().finished()
	} else if a.d.flood() != nil {
		return a.checkFlood().finished()
	}
	// An output of collect.sh that is cut off can still show a cause, such as a stray replica. Its missing part may forbid the step.
	if a.result.model.hasBrokenFile(a.d.dir.Broker) {
		return a.buyTime()
	}
	// A cause is enough if the most that it explains (peak) is at least what the disk must lose (need).
	if i := slices.IndexFunc(a.causes, func(c cause) bool { return c.finding.isPending() && c.peak >= a.need }); i >= 0 {
		return a.withPrecautions(a.awaitCheck(&a.causes[i]), &a.causes[i])
	}
	var own, other *FirstStep // of the blamed cause, and of another large one that frees space in time
	var otherCause *cause
	for i := range a.causes {
		c := &a.causes[i]
		mayBeEnough := c.blamed || c.peak >= a.need
		if !mayBeEnough && c.large == nil {
			continue
		}
		switch step := a.stepOf(c); {
		case step.enough && mayBeEnough:
			return a.withPrecautions(a.withFallback(step), c)
		case c.blamed:
			own = step
		case c.large != nil && other == nil && a.removesInTime(step, c):
			other, otherCause = step, c
		}
	}
	done := blamedOf(a.causes)
	switch {
	case own == nil && a.result.needsEvidence(a.d): // collect.sh would show the cause, so a disk size would be a guess
		return a.buyTime()
	case own == nil && other == nil: // no fault is to blame, so the data needs more room
		own = a.makeRoom()
		if own.Kind == FirstEnlarge && a.awaitsRetention() {
			return a.buyTime()
		}
	case other != nil && (own == nil || own.Kind == FirstEnlarge):
		own, done = other, otherCause
		own.Note = sentences(own.Note, a.whatRemains(own))
	case other != nil && other.Kind != FirstBalance: // balancing that is not enough only postpones a larger disk
		own.Note = sentences(own.Note, "That alone is not enough, so remove the other cause too. Scan again before you enlarge the disk.")
	case own.Kind != FirstEnlarge: // a step that enlarges the disk needs no note to do so
		own.Note = sentences(own.Note, a.whatRemains(own))
	}
	if t := a.result.risenTopic(a.d); t != nil && own.Kind == FirstEnlarge {
		own = a.checkProducers(t, own)
	}
	return a.withPrecautions(own, done)
}

// removesInTime reports whether a step removes its cause, and is no slower than a larger disk where that matters. Moves only make room,
// unless the placement is the cause.
func (a *adviser) removesInTime(step *FirstStep, c *cause) bool {
	makesRoom := slices.Contains([]string{FirstEnlarge, FirstMove, FirstLocal}, step.Kind) || step.Kind == FirstBalance && c.class != classPlacement
	return !makesRoom && !step.freesNothing && (step.within <= byHand || !a.mayFillWithin(step.within))
}

// whatRemains returns the note for a step that is not enough. It has no disk size if the step frees space, because the forecast still
// counts that space.
func (a *adviser) whatRemains(step *FirstStep) string {
	if t := a.result.risenTopic(a.d); t != nil {
		return fmt.Sprintf("That alone is not enough, so also check why the producers of %s write more, or enlarge the disk.", t.Name)
	} else if step.freesNothing && a.result.unknownRetentions() == nil {
		return fmt.Sprintf("That alone is not enough, so also enlarge %s.", a.largerDisks())
	}
	return "That alone is not enough, so also enlarge the disk. Scan again after this step for its size."
}

// awaitsRetention reports whether the input that shows an unknown retention comes before a larger disk. It does if the scan asks for
// that input, or if the disk may well be large enough.
func (a *adviser) awaitsRetention() bool {
	mayBeLargeEnough := a.d.Verdict != Fills && !a.result.isAboveLimit(*a.d)
	return a.result.unknownRetentions() != nil && (mayBeLargeEnough || RequestOf(a.result) != nil)
}

// withFallback adds more room as the fallback of a step that depends on an application.
func (a *adviser) withFallback(step *FirstStep) *FirstStep {
	if step.mayFail {
		step.fallBackOn(a.makeRoom(), "if that does not help, %s") //text:yes
	}
	return step
}

// fallBackOn makes another step the fallback. The message has the condition with its arguments, and then %s for that step.
func (s *FirstStep) fallBackOn(room *FirstStep, message string, args ...any) {
	if w := (brief.Words{}); room.Text != "" {
		s.fallback = brief.Step{Type: room.typed, For: w.Sentences(w.Say(message, append(args, brief.Title(room.Text))...))}
	}
}

// mayFillWithin reports whether the disk can be full before some time has passed.
func (a *adviser) mayFillWithin(wait units.Millis) bool {
	if earliest := a.d.FullIn.Earliest; earliest != nil {
		return *earliest < wait
	}
	if latest := a.d.FullIn.Latest; latest != nil && *latest < wait {
		return true
	}
	return a.d.Verdict != Fits && a.d.permille() >= nearlyFull
}

// buyTime returns the step for a disk whose cause is unknown, or nil if it can wait for the evidence.
func (a *adviser) buyTime() *FirstStep {
	if a.d.permille() < nearlyFull && !a.mayFillWithin(byHand) {
		return nil
	}
	step := &FirstStep{Kind: FirstEnlarge, Text: "Throttle or pause the producers, or enlarge the disk, before you look for the cause."}
	return step.finished()
}

// withPrecautions adds what a disk needs that is about to be full. done is the cause that the step removes, or nil.
func (a *adviser) withPrecautions(step *FirstStep, done *cause) *FirstStep {
	isNearlyFull := a.d.permille() >= nearlyFull
	if a.mayFillWithin(step.within) {
		step.Text = sentences("Throttle or pause the producers first.", step.Text)
	}
	if isNearlyFull {
		step.Note = sentences(step.Note, a.smallerGains(done))
	}
	return step.finished()
}

// finished returns the step with the note and the lists that its JSON needs.
func (s *FirstStep) finished() *FirstStep {
	s.noteAlone = s.Note
	s.Note = sentences(s.Note, s.fallback.For)
	s.Settings = append([]string{}, s.Settings...)
	s.Commands = append([]string{}, s.Commands...)
	s.Undo = append([]string{}, s.Undo...)
	return s
}

// stepsBeforeOptions returns what the ways to free space begin with: the step of the cause, and the deletions that are still pending.
func (a *adviser) stepsBeforeOptions() []FirstStep {
	steps := []FirstStep{}
	a.mayDelete = true
	for i := range a.causes {
		c := &a.causes[i]
		// A small cause must be enough by itself. On a disk within the usage limit (need <= 0), every cause would be, so none counts.
		isNeeded := c.blamed || c.finding.isPending() || a.need > 0 && c.peak >= a.need
		if !isNeeded && c.large == nil {
			continue
		}
		step := a.stepOf(c)
		if !isNeeded && (step.Kind == FirstBalance || !a.removesInTime(step, c)) { // the options include moves
			continue
		}
		isOption := step.Kind == FirstMove || step.Kind == FirstLocal // the ways to free space list these themselves
		if !isOption && step.Text != "" && !slices.ContainsFunc(steps, func(other FirstStep) bool { return other.Text == step.Text }) {
			steps = append(steps, *step.finished())
		}
	}
	return steps
}

// withoutRepeats reduces the steps that precede some options to their checks, if an option deletes the same expired records.
func withoutRepeats(steps []FirstStep, options []Option) []FirstStep {
	kept := []FirstStep{}
	for _, s := range steps {
		isRepeated := slices.ContainsFunc(options, func(o Option) bool { return o.Kind == KindExpired && slices.Contains(o.Topics, s.expires) })
		if !isRepeated {
			kept = append(kept, s)
		} else if s.checks != "" {
			kept = append(kept, *(&FirstStep{Kind: FirstCheck, Text: s.checks}).finished())
		}
	}
	return kept
}

// Remedy returns the first step of a result of [WithFirstStep] in the form that the first screen and the page show, or nil.
func Remedy(r *Result) *brief.Remedy {
	s := r.FirstStep
	if s == nil {
		return nil
	}
	remedy := &brief.Remedy{
		Text: s.Text, Loss: s.Loss, Note: s.Note, Balances: s.typed == balancedSetting, InFree: s.free > 0,
		Step: brief.Step{Type: s.typed, For: sentences(s.Text, s.Loss, cmp.Or(s.onScreen, s.noteAlone))}, Fallback: s.fallback, Settles: s.settles,
	}
	if remedy.Balances {
		remedy.Step.For = sentences(remedy.Step.For, "To plan them, pass this setting and the same input to partsize cluster.")
	}
	if s.Kind == FirstWait { // the later scan also closes the gap that asks for one
		remedy.Settles = scanAfterIt
	}
	if s.asks { // the output of its commands is further input for the scan
		remedy.Command = strings.Join(s.Commands, "\n")
	} else {
		remedy.Check = strings.Join(s.Commands, "\n")
	}
	if d := r.pressed(); d != nil && len(r.Topics) > 0 { // the ways to free space change topics, so they need some
		remedy.Free = cmp.Or(s.free, Amount(r, d.Name))
		remedy.On = d.Name
	}
	return remedy
}

// freeStep returns the flags that list the ways to free a size in a log directory.
func (r *Result) freeStep(d *LogDir, size units.Bytes) string {
	step := "--free " + r.Units.SettingUp(size)
	if usual, _ := r.target(""); usual != d && d.Broker != nil { // it is online, so there is no error
		step += " --on " + d.at.flag()
	}
	return step
}
