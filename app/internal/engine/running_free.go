package engine

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func init() { handle(view.FreeSpacePanel, (*job).freeSpace) }

// freeQuestion returns the question that the request's options ask, or a problem with the amount. Without a log directory or
// an amount, the question has nothing to free.
func (j *job) freeQuestion(s *scanned) (q answer.Scan, problem string) {
	d, text := s.toFree(j.Options.Get(view.RunningDir)), strings.TrimSpace(j.Options.Get(view.RunningFree))
	if d == nil || text == "" {
		return q, ""
	}
	amount, err := units.ParseBytes(text)
	if err != nil || amount <= 0 {
		return q, fmt.Sprintf("“%s” is not a size. Enter one such as 200GiB.", view.Clip(text))
	} else if _, err := strconv.Atoi(text); err == nil && amount < units.MiB {
		return q, fmt.Sprintf("Add a unit, such as %sGiB.", text)
	}
	return answer.Scan{Free: amount, On: d.Name}, ""
}

// toFree is [scanned.selected], but it includes an offline log directory that was listed.
func (s *scanned) toFree(name string) *answer.ScanLogDir {
	for i := range s.result.LogDirs {
		if d := &s.result.LogDirs[i]; d.Used == nil && d.Reserve != nil && (name == "" || name == d.Name) {
			return d
		}
	}
	return s.selected(name)
}

// freeSpace starts from the measured cluster, because that is what the commands change.
func (j *job) freeSpace() (v view.FreeSpace) {
	tried, invalid := j.scanned(answer.Scan{})
	if invalid != nil {
		return v
	}
	v.Changes = slices.DeleteFunc(tried.changes(), func(c view.RunningChange) bool { return !c.HasCommands() })
	s := *tried.measured
	q, problem := j.freeQuestion(&s)
	if d := s.toFree(j.Options.Get(view.RunningDir)); d != nil {
		v.Dir = d.Name
		if q.Free == 0 && problem == "" {
			q = answer.Scan{Free: answer.ScanAmount(s.result, d.Name), On: d.Name}
		}
	}
	for i := range s.result.LogDirs {
		if d := &s.result.LogDirs[i]; d.Used == nil && d.Reserve != nil {
			v.Offline = append(v.Offline, view.Choice{Value: d.Name, Label: labelOf(d)})
		}
	}
	if v.Problem = problem; q.Free == 0 {
		return v
	}
	a, invalid := j.scan(s.settings, q)
	if v.Amount = q.Free.ShortText(); invalid != nil {
		v.Problem = view.Sentence(invalid.Error())
		return v
	}
	s.result = a.Detail.(*answer.ScanResult)
	for _, step := range s.result.Target.First {
		v.First = append(v.First, view.RunningStep{Title: forPage(step.Text), Text: forPage(step.Note), Loss: step.Loss, Commands: step.Commands, Undo: step.Undo})
	}
	for i := range s.result.Free {
		v.Options = append(v.Options, s.freeOption(&s.result.Free[i], s.selected(q.On)))
	}
	// The options are in the order of their risk, so the one that lasts may be far down.
	if i := slices.IndexFunc(s.result.Free, func(o answer.ScanOption) bool { return o.Verdict == "fits" }); i > 0 {
		v.Lasting = fmt.Sprintf("The safest option comes first, but the disk can still fill up after it. The first that lasts for %s is “%s”.", view.Horizon(s.result.Horizon), s.result.Free[i].Title)
	}
	if v.Notes = s.result.Target.Notes; !reflect.DeepEqual(s.wayOut(), tried.measured.wayOut()) {
		v.Steps = s.wayOut()
	}
	return v
}

func (s *scanned) wayOut() (steps []view.RunningStep) {
	if s.result.Failure == nil {
		return nil
	}
	for _, stage := range s.result.Failure.Stages() {
		step := recoveryAction(stage.Step)
		for _, next := range stage.Then {
			step.Then = append(step.Then, recoveryAction(next))
		}
		for _, other := range stage.Others {
			step.Others = append(step.Others, recoveryAction(other))
		}
		steps = append(steps, step)
	}
	return steps
}

func recoveryAction(s answer.ScanStep) view.RunningStep {
	c := runningChange(answer.ScanChange{Note: s.Text, Commands: s.Commands, Undo: s.Undo, Move: s.Move})
	return view.RunningStep{Title: s.Title, Text: forPage(c.Note), Commands: c.Commands, Undo: c.Undo, Move: c.Move}
}

// runningChange gives the page only the steps of a move. One button would copy its list of commands, of which some must wait.
func runningChange(c answer.ScanChange) view.RunningChange {
	if c.Move.Steps == nil {
		return view.RunningChange{Settings: link.PairsOf(c.Settings), Note: c.Note, Loss: c.Loss, Commands: c.Commands, Undo: c.Undo, Check: c.Check}
	}
	v := view.RunningChange{Settings: link.PairsOf(c.Settings), Note: c.Move.Note, Loss: c.Loss}
	for _, step := range c.Move.Steps {
		v.Move.Steps = append(v.Move.Steps, view.BalancingStep(step))
	}
	for _, step := range c.Move.Back {
		v.Move.Back = append(v.Move.Back, view.BalancingStep(step))
	}
	return v
}

func (s *scanned) freeOption(o *answer.ScanOption, d *answer.ScanLogDir) view.FreeOption {
	v := view.FreeOption{
		RunningChange: runningChange(answer.ScanChange{Settings: o.Settings, Note: o.Note, Loss: o.Loss, Commands: o.Commands, Undo: o.Undo, Move: o.Move}),
		Title:         o.Title, Freed: s.size(o.Freed), Within: view.Capitalize(s.result.WithinText(o)),
		Unread: s.result.UnreadText(o), Deletes: o.Kind == "expired" || o.Kind == "retention",
	}
	if o.VolumeUsed != nil && d.Capacity != nil {
		after := *d
		after.Verdict, after.FullIn = o.Verdict, o.FullIn
		v.UsedAfter, v.FullIn = fmt.Sprintf("%s used", percentOrDash(o.VolumeUsed, d.Capacity)), s.when(&after)
	}
	return v
}
